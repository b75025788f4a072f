/**
 * Reports about code, logs and histories. This is a separate entry point so that checking a model does not load them.
 */
export {
  type ComparisonResult,
  comparisonJson,
  comparisonResult,
  comparisonText,
  comparisonWords,
} from "./comparison.ts";
export { anomalyWords, historyText, historyWords, objectTitle } from "./history.ts";
export { historyChecks } from "./history-checks.ts";
export { historyJson } from "./history-json.ts";
export type { HistoryAccount } from "./history-outcome.ts";
export { historyTimeline, mostSections, sectionOf } from "./history-timeline.ts";
export { partingExtent, repairWords } from "./parting.ts";
export { simulatedChecks } from "./simulated-checks.ts";
export { failedRunWords, failureTitle } from "./simulated-failure.ts";
export {
  type SimulatedRuns,
  simulatedRunsJson,
  simulatedRunsText,
  simulatedRunsWords,
} from "./simulated-runs.ts";
export { firstOpenReason, stoppedWhileLoading } from "./stopped-checks.ts";
export { conformanceText, conformanceWords, reasonLines } from "./trace.ts";
export { logChecks, logVerdict, stoppedOutcome } from "./trace-checks.ts";
export { conformanceJson } from "./trace-json.ts";
export { type ConformanceAccount, itemName } from "./trace-lines.ts";
