/** Stands in for `../induction/index.ts` until that exports `induce`. Then import from there, and delete this file. */
import { type Induction, type InductionEnvironment, type InductionRequest, SolverError } from "../induction/result.ts";

export * from "../induction/result.ts";

export const induce = (_request: InductionRequest, _environment: InductionEnvironment): Promise<Induction> =>
  Promise.reject(new SolverError("this build has no induction"));
