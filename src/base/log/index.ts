/** The log format for running systems (see `docs/traces.md`): the types of its lines, and a writer. */
export type * from "./trace-event.ts";
export {
  loggedVariablesOf,
  /** @deprecated Use `loggedVariablesOf`. Release 7ab3765 exported it under this name. */
  loggedVariablesOf as variablesTold,
} from "./trace-event.ts";
export { createTraceLog, mergeClocks, type TraceLog } from "./trace-log.ts";
