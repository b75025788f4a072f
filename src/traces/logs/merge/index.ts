/** Merges the logs that the nodes of one run have written in Lockstep's format. */

export { type Merged, type MergedLine, mergeTraces } from "./merge-traces.ts";
export { notOneRun, Unmergeable } from "./unmergeable.ts";
