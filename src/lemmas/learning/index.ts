/** Learns clauses that separate a counterexample to induction from the reachable states. */

export { Learner } from "./learner.ts";
export { type Level, levelsFor } from "./levels.ts";
export { Quorums } from "./quorums.ts";
