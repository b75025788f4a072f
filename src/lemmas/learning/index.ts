/** Learns clauses that separate a counterexample to induction from the reachable states. */

export { Evidence, type Snapshot } from "./evidence.ts";
export { Learner } from "./learner.ts";
export { Quorums } from "./quorums.ts";
export type { ClauseSize, Level, Template } from "./template.ts";
