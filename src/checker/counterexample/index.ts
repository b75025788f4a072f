/** Traces and counterexamples: building, explaining, minimizing, saving and replaying them. */

export {
  AbstractMachine,
  asTemporal,
  conditionsOf,
  type FairnessViolation,
  validateFairnessViolation,
} from "./abstract-fairness.ts";
export { asRun } from "./as-run.ts";
export { holdsOn, type Reaching } from "./behaviours/behaviour.ts";
export { valueOfPrefix } from "./behaviours/finite-prefix.ts";
export { isTimelockBeyondBounds } from "./behaviours/hidden-timelock.ts";
export {
  type LabelledStep,
  type Numbering,
  traceOfLasso,
  traceOfPath,
  validateTemporalTrace,
} from "./behaviours/lasso.ts";
export { reachingBySearch } from "./behaviours/reaching.ts";
export { timelockFailure, timelockIn } from "./behaviours/timelock.ts";
export { lastState, stateAt, stateBeforeLast, type Trace } from "./behaviours/trace.ts";
export { type BlockedAction, blockedActions } from "./blocked.ts";
export { eventsOf } from "./client-events.ts";
export { forgeryText } from "./counted-forgeries.ts";
export { type Coverage, CoverageCounter, type CoveredPoint, coverageOf, type Gap } from "./coverage.ts";
export { recordMarks } from "./coverage-marks.ts";
export { decisionsOf, type StepDecisions } from "./decisions.ts";
export { mentionsParameter } from "./disabled-code.ts";
export { encodeFinding } from "./encode-finding.ts";
export { executedOn } from "./executed.ts";
export { culprits, explain } from "./explain.ts";
export { type Explanation, explainFinding, formulaText } from "./explanation.ts";
export { failingProperties } from "./failing-property.ts";
export {
  type FormattedTrace,
  formatTrace,
  inFlightTexts,
  type Row,
  type Snapshot,
  valuesByOwner,
} from "./formatted-trace.ts";
export { type FullNetwork, fullNetworkHint, fullNetworkOf } from "./full-network.ts";
export { namedFullNetworks } from "./full-networks.ts";
export type { RefinementExplanation } from "./image.ts";
export { encodeTrace, type ItfDocument, recordedNames, type TraceOrigin } from "./itf/document.ts";
export { readDocument, storedDocument } from "./itf/file.ts";
export { decodeValue, encodeValue } from "./itf/values.ts";
export { exceedsOnlyObjects } from "./linearizability.ts";
export { sameEnvelope, sameLabel } from "./match.ts";
export { isTraced, minimize, minimizeQuickly, type Traced } from "./minimize.ts";
export { ModelTraffic, messagesOn } from "./model-traffic.ts";
export type { LastWrite, Origins } from "./origins.ts";
export { type Closure, stateReads } from "./reads.ts";
export { reorder } from "./reorder.ts";
export { type Replay, replay, violationOnSteps } from "./replay.ts";
export { modelToReplay, replaySteps, withSavedSamples } from "./replay-steps.ts";
export { extendedTrace, retraceOn } from "./retrace.ts";
export { runLines } from "./run-to-cut.ts";
export { type RunResult, runScenario } from "./scenario.ts";
export type { ScenarioViolation } from "./scenario-violations.ts";
export { differences } from "./text/changes.ts";
export { oneLine } from "./text/expressions.ts";
export { actionText, actor, arrow, messageText } from "./text/label.ts";
export { literalFormatter, valueFormatter } from "./text/show.ts";
export { type MessageData, markLate, Traffic } from "./traffic.ts";
export { couldFail, dependsOnRules, invariantsThatCannotFail, isDenialOf } from "./trivial.ts";
export {
  countsRepresentatives,
  type Finding,
  findingKind,
  isWitness,
  mayHaveShorterTraces,
  type PropertyResult,
  type ReachedCapacity,
  type Statistics,
  type SymmetryUse,
  type Verdict,
  verdictKind,
} from "./verdict.ts";
export { actionsUnusedOnPurpose, type Vacuity, vacuityOf } from "./warnings.ts";
