/** The log format for running systems (see `docs/traces.md`): the types of its lines, and a writer. */
export type * from "./trace-event.ts";
export { loggedVariablesOf } from "./trace-event.ts";
export { createTraceLog, mergeClocks, type TraceLog } from "./trace-log.ts";
