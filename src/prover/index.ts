/** Proves safety properties for all sizes, by induction. It does no I/O: the caller supplies the solver. */

export * from "./driver/index.ts";
export { actionName, type ClaimResult, type InductionCounterexample, SolverError } from "./induction/index.ts";
