/** First-order terms, and their text for an SMT solver. This module knows nothing about models. */

export { outerConditionIn, replaced } from "./cases.ts";
export { withClauses } from "./clauses.ts";
export { smtlibOf } from "./smtlib.ts";
export * from "./terms.ts";
export { weakened } from "./weaken.ts";
export { witness } from "./witness.ts";
