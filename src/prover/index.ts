/** Proves safety and progress for all sizes. It does no I/O: the caller supplies the solver. */

export * from "./driver/index.ts";
export {
  actionName,
  type ClaimResult,
  isProgress,
  type ProgressExample,
  type ProgressGap,
  QueryCutShort,
  SolverError,
  type UndecidedClaim,
} from "./induction/index.ts";
