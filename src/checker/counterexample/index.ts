/** Traces and counterexamples: building, explaining, minimizing, saving and replaying them. */
export {
  AbstractMachine,
  asTemporal,
  conditionsOf,
  type OwedAccount,
  problemWithFairness,
} from "./abstract-fairness.ts";
export { type Account, account, formulaText } from "./account.ts";
export { asRun } from "./as-run.ts";
export { valueFrom } from "./behaviours/beginning.ts";
export { holdsOn, type Reaching } from "./behaviours/behaviour.ts";
export { type Numbering, problemWith, traceOfLasso } from "./behaviours/lasso.ts";
export { reachingBySearch } from "./behaviours/reaching.ts";
export { standstill, timelockIn } from "./behaviours/timelock.ts";
export { lastState, stateAt, stateBeforeLast, type Trace } from "./behaviours/trace.ts";
export { type BlockedAction, blockedActions } from "./blocked.ts";
export { eventsOf } from "./client-events.ts";
export { type Coverage, CoverageCounter, type CoveredPoint, coverageOf, type Gap } from "./coverage.ts";
export { watched } from "./coverage-marks.ts";
export { executedOn } from "./executed.ts";
export { culprits, explain } from "./explain.ts";
export { type FullNetwork, fullNetworkHint, fullNetworkOf } from "./full-network.ts";
export type { ImageAccount } from "./image.ts";
export { encodeTrace, type ItfDocument, type TraceOrigin } from "./itf/document.ts";
export { readDocument, storedDocument } from "./itf/file.ts";
export { decodeValue, encodeValue } from "./itf/values.ts";
export { sameEnvelope } from "./match.ts";
export { minimise, type Traced } from "./minimise.ts";
export { type Closure, stateReads } from "./reads.ts";
export { reorder } from "./reorder.ts";
export { replay } from "./replay.ts";
export { extendedTrace, retraceOn } from "./retrace.ts";
export { type RunResult, runScenario } from "./scenario.ts";
export { inFlightTexts, type Row, type Snapshot, type Story, tell, valuesByOwner } from "./story.ts";
export { differences } from "./text/changes.ts";
export { oneLine } from "./text/expressions.ts";
export { actionText, actor, arrow, messageText } from "./text/label.ts";
export { shower, writer } from "./text/show.ts";
export { couldFail } from "./trivial.ts";
export {
  type Finding,
  findingKind,
  type PropertyResult,
  type Statistics,
  type SymmetryUse,
  type Verdict,
  verdictKind,
} from "./verdict.ts";
export { warningsOf } from "./warnings.ts";
