/**
 * Encodes a typed model in first-order logic. A proof is only as sound as this module and `logic`. Each file imports
 * only from those listed above it:
 * - `shapes`, `values`, `quantifiers`: types and symbolic values
 * - `arithmetic`, `counting`, `collections`: their operations, and all axioms
 * - `types`, `state`, `networks`: the parts of a model
 * - `builtins`, `expressions`, `errors`: expressions
 * - `run`, `independence`, `loops`, `statements`: code
 * - `system`: initial states, steps and properties
 * - `temporal`, `ranks`, `fairness`, `tail`: temporal properties and deadlocks
 */

export type { Evaluator } from "./expressions.ts";
export { agree, Fairness } from "./fairness.ts";
export { refuse, Unsupported, withWorkLimit, workSoFar } from "./limits.ts";
export { valuesOf } from "./quantifiers.ts";
export type { Condition, Rank } from "./ranks.ts";
export type { ErrorMode } from "./run.ts";
export { frameOf, type State, slotOf, withLocal } from "./state.ts";
export { System, type Transition } from "./system.ts";
export { isPropertyDefined, type Position, type Tail, tailsOf } from "./tail.ts";
export { casesOf, Types } from "./types.ts";
export { expect, fieldOf, isCase, payloadOf, type Value } from "./values.ts";
