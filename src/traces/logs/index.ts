/** Trace validation: checks the log of a running system against a model. */

export { actionName, faultActionKinds, labelText, refusalLines, untakenActionNames } from "./action-text.ts";
export type { AssumedFault } from "./assumed-faults.ts";
export { brokenRules } from "./broken-rules.ts";
export { byzantineNodes } from "./byzantine.ts";
export { conform } from "./conformance.ts";
export { explainEvent, type ModelEvent } from "./event.ts";
export { FaultBudgets, isAboutFaultsOnly } from "./fault-assumptions.ts";
export { FittedMachine, ModelLimit, Refitted } from "./fitted-machine.ts";
export type { Item } from "./log/items.ts";
export { LineOrigins } from "./log/line-origins.ts";
export { allLoggedVariables, isAlwaysLogged } from "./log/logged.ts";
export { passedLimitOf } from "./log-witness.ts";
export { declarationHint } from "./logged-requests.ts";
export { allowOmittingAddedKeys, defaultEntries } from "./model/default-entries.ts";
export { extendedMembers } from "./model/further-members.ts";
export { largerSizes, triedInVainText, valuesIn } from "./model/larger-sizes.ts";
export { isObservation, withoutGhosts } from "./model/lean-model.ts";
export { logProperties, splitTemporalProperty, type UnevaluatedProperty } from "./model/log-properties.ts";
export { isIgnored, type LogEvent, loggedNameOf, type Mapping, readMapping, requiresFinish } from "./model/mapping.ts";
export { withWidenedChoices } from "./model/open-choices.ts";
export { brokenRuleText, exceedsSize, isBoundsError, OutOfBounds, overflowText } from "./model/out-of-bounds.ts";
export { RaisedBounds } from "./model/raised-bounds.ts";
export { mappingTypes } from "./model/type-writer.ts";
export {
  ConversionError,
  dataText,
  type NameResolver,
  readFields,
  throwTypeMismatch,
  toModelValue,
} from "./model-value.ts";
export { type Conformance, type ConformanceOutcome, type ConformancePhase, type Stop, verdictOf } from "./outcome.ts";
export type { InvariantReport } from "./path-check.ts";
export { type ConformanceRequest, defaultLimits } from "./prepare-search.ts";
export { type BlockedEvent, type Prefix, type Rejection, selectReasons } from "./rejection.ts";
export type { Remedy } from "./remedies.ts";
export { mismatchedParameters, type RequestedAction } from "./requested-action.ts";
export { missingActions } from "./required-actions.ts";
export type { SearchNode } from "./search-node.ts";
export { choiceDomainsOf, countedNames, iteratedDomainsOf, namesOf, variesWith } from "./sizes/dimensions.ts";
export { exceededSizeText } from "./sizes/exceeded-size.ts";
export { growProblem } from "./sizes/grow.ts";
export { boundingParameters, growthCandidates } from "./sizes/growth-candidates.ts";
export { largeKeyAdvice } from "./sizes/large-keys.ts";
export { typesIn, typesOfVariables } from "./sizes/sized-types.ts";
export { type ModelSource, withoutBounds } from "./witness/instance.ts";
