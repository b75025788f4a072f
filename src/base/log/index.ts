/** The log of a running system, as `docs/traces.md` describes it: what its lines say, and what writes them. */
export type * from "./trace-event.ts";
export { variablesTold } from "./trace-event.ts";
export { createTraceLog, mergeClocks, type TraceLog } from "./trace-log.ts";
