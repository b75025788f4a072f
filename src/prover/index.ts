/**
 * Proves safety and progress for all sizes. It does no I/O: the caller supplies the solver.
 *
 * A mistake in the encoding is a false proof, and nothing verifies the encoding at run time. So all that the solver
 * knows about sizes, sums, majorities and indices are axioms, which are ordinary terms that a test evaluates on finite
 * sets. It sees no arrays or data types. A counterexample comes from an instance of the same encoding at a small size,
 * and the interpreter must confirm it.
 *
 * A failing expression has an arbitrary value, which is sound only if the run ends there. So without `noModelError`, a
 * proof covers each run up to its first model error, and errors in claims and ghost updates are always excluded.
 */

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
