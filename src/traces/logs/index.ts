/** Trace validation: checks the log of a running system against a model. */

export { actionName, faultActionKinds, labelText, refusalLines, untakenActionNames } from "./action-text.ts";
export type { AssumedFault } from "./assumed-faults.ts";
export { byzantineNodes } from "./byzantine.ts";
export { conform } from "./conformance.ts";
export { explainEvent, type ModelEvent } from "./event.ts";
export { FittedMachine, ModelLimit, Refitted } from "./fitted-machine.ts";
export type { Item } from "./log/items.ts";
export { spanOfLine } from "./log/log-errors.ts";
export { allLoggedVariables, isAlwaysLogged } from "./log/logged.ts";
export { declarationHint, looseMatchText } from "./logged-requests.ts";
export { boundingParameters, fittedParameters } from "./model/bounds.ts";
export { allowOmittingAddedKeys, defaultEntries } from "./model/default-entries.ts";
export {
  fixedLimitText,
  furtherKeyTypes,
  outgrownLimit,
  outgrownTypesIn,
  rebuiltKeyType,
  valuesIn,
} from "./model/enumerated-limits.ts";
export { extendedMembers } from "./model/further-members.ts";
export { withoutBounds, withoutGhosts } from "./model/lean-model.ts";
export { splitTemporalProperty, type UnevaluatedProperty } from "./model/log-properties.ts";
export { isIgnored, type LogEvent, loggedNameOf, type Mapping, readMapping, requiresFinish } from "./model/mapping.ts";
export { mappingTypes } from "./model/type-writer.ts";
export { withWidenedChoices } from "./model/widened-choices.ts";
export { isSizedBy, limitText, withWidenedTypes } from "./model/widened-types.ts";
export { firstWidenedUse, type WidenedUse } from "./model/widened-uses.ts";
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
