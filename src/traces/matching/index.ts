/** Step matching: finds the model steps that explain one step of an implementation. */

export { summaryOf } from "./action-summary.ts";
export { bindersOf, choicesOf, integerTypesIn, isLarge, largePicksOf } from "./choice-domains.ts";
export { exactRule } from "./exact-rule.ts";
export { type NodeAction, NodeActions, nodeAction } from "./node-actions.ts";
export {
  ChoiceHints,
  type Doubt,
  historyKey,
  type ObservingMachine,
  type OpenModel,
  withObservedChoices,
} from "./observed-choices.ts";
export type { SentMessage } from "./outbox.ts";
export type { Row } from "./parameters.ts";
export {
  defaultMaxMatchStates,
  type MatchOutcome,
  type MatchProblem,
  type Observe,
  type Path,
} from "./problem.ts";
export { eachRead, readsBeyondVariables, variablesOf } from "./reads.ts";
export { hasDataParameter, isForPeer, missingArgumentOf, requestFieldsOf } from "./request-fields.ts";
export {
  initiatorOf,
  type LooseMatch,
  RequestRule,
  type RequestSettings,
  type StepInput,
} from "./request-rule.ts";
export { findMatches, findNearMisses } from "./search.ts";
export {
  declarationOf,
  labelsOf,
  nextInSequence,
  type Sequences,
  sequencesProblem,
  sequenceText,
  withoutLabels,
} from "./sequences.ts";
export type { TargetValue } from "./target-value.ts";
export { unchecked } from "./trends.ts";
export { differingParts, type PartDifference } from "./value-parts.ts";
