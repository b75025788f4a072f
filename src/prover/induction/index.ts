/** Proves claims by induction, and explains a failure with a counterexample that the interpreter has confirmed. */

export { provableClaimsOf } from "./claims.ts";
export { induce } from "./induce.ts";
export { actionName } from "./obligations.ts";
export * from "./result.ts";
