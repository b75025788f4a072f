/** The log format for running systems (see `docs/reference/formats.md`): the types of its lines, and a writer. */
export { actionNamedBy } from "./request-name.ts";
export type * from "./trace-event.ts";
// `variablesTold` is deprecated: it is the name under which release 7ab3765 exported this function.
export { loggedVariablesOf, loggedVariablesOf as variablesTold } from "./trace-event.ts";
export { createTraceLog, mergeClocks, type TraceLog } from "./trace-log.ts";
