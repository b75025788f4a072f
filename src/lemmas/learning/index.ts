/** Learns clauses that separate a counterexample to induction from the reachable states. */

export { Learner } from "./learner.ts";
export { Quorums } from "./quorums.ts";
export type { Level } from "./template.ts";
