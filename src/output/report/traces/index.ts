/** Reports about logs and histories. This is a separate entry point so that checking a model does not load them. */

export { moreMemoryAdvice } from "../verdict/memory-advice.ts";
export { anomalyContent, hintOf, historyEvidence, summarizeHistory } from "./histories/history.ts";
export { historyChecks, historyText } from "./histories/history-checks.ts";
export { type HistoryRecord, historyRecord } from "./histories/history-json.ts";
export type { HistoryReport } from "./histories/history-outcome.ts";
export { historyTimeline, maxSections, sectionOf } from "./histories/history-timeline.ts";
export { anomalyReasons } from "./histories/isolation-anomaly.ts";
export type { AssumedFaultItem } from "./logs/assumptions.ts";
export { keysChecks, warningsOfKeys } from "./logs/keys-checks.ts";
export {
  exampleHints,
  exampleReasons,
  exampleSteps,
  furthestTitle,
  groupTitle,
  type KeysReport,
  type KeyTotals,
  logsName,
  timeSuffix,
} from "./logs/keys-examples.ts";
export type { KeyFailures } from "./logs/keys-json.ts";
export { summarizeKeys } from "./logs/keys-text.ts";
export { type LogRecord, type LogReport, type LogSummary, logSummary, logText } from "./logs/log-summary.ts";
export { loggedNameLines, reasonLines } from "./logs/reasons.ts";
export type { LogWarningItem } from "./logs/remarks.ts";
export { logFailureContent, summarizeLog } from "./logs/trace.ts";
export { logChecks, warningsOfLog } from "./logs/trace-checks.ts";
export { type ConformanceReport, itemName } from "./logs/trace-lines.ts";
