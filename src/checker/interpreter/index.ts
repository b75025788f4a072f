/** The interpreter, which defines the semantics of the language: it computes the states and steps of a typed model. */

export { is, isCollection, List, Map as ImmutableMap, Set as ImmutableSet } from "immutable";
/** The immutable collections that values are built from. */
export { idleRedelivery } from "./actions/cut-trial.ts";
export { fullNetworksIn } from "./actions/expand.ts";
export { contentOf, requirementsOf } from "./actions/instances.ts";
export { trueInEveryState, valuesInAnyState } from "./any-state.ts";
export { ChoiceSolver, type Solution } from "./choice-solver.ts";
export { meetsClaim } from "./claims.ts";
export { createMachine } from "./create-machine.ts";
export { readsPast } from "./expressions/memoize.ts";
export type { Observer } from "./expressions/observer.ts";
export { IncrementalEvaluator } from "./incremental-evaluator.ts";
export type { Forged } from "./inspection/forgeries.ts";
export { type Assignment, Inspector, type Moment, type Question, type Source } from "./inspector.ts";
export type * from "./machine.ts";
export { createObjectRunner } from "./object-runner.ts";
export { asSearchable } from "./searchable.ts";
export type { Changes } from "./states/changes.ts";
export { exceedsCapacity, isEvaluatorLimit } from "./states/failure.ts";
export { crossesPartition, failedLinks } from "./states/partition.ts";
export { storedEnvelopes } from "./states/state.ts";
export type * from "./states/steps.ts";
export { type Constraints, valuesNearZero } from "./symbolic/constraints.ts";
export type { MadeChoice } from "./symbolic/execution.ts";
export { newIntegersOf, type ObservedStep, type SolvedChoices } from "./symbolic/observation.ts";
export { mapTerms, type Term, Unsupported } from "./symbolic/terms.ts";
export { maxEnumeratedValues } from "./values/domains.ts";
export { entrySummer, maxSmallSize } from "./values/sharing.ts";
export {
  bagValue,
  commonPrefix,
  equal,
  isSubset,
  MapOrBag,
  type MapValue,
  mapValue,
  none,
  recordValue,
  setValue,
  some,
  type Value,
  type Variant,
  variant,
} from "./values/values.ts";
