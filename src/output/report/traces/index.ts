/** Reports about logs and histories. This is a separate entry point so that checking a model does not load them. */

export { moreMemoryAdvice } from "../verdict/memory-advice.ts";
export { anomalyContent, historyContent, historyText } from "./histories/history.ts";
export { historyChecks } from "./histories/history-checks.ts";
export { historyJson } from "./histories/history-json.ts";
export type { HistoryReport } from "./histories/history-outcome.ts";
export { historyTimeline, maxSections, sectionOf } from "./histories/history-timeline.ts";
export { anomalyReasons } from "./histories/isolation-anomaly.ts";
export type { AssumedFaultItem } from "./logs/assumptions.ts";
export { keysChecks, keysVerdict } from "./logs/keys-checks.ts";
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
export { keysContent } from "./logs/keys-text.ts";
export { type LogReport, type LogSummary, logSummary } from "./logs/log-summary.ts";
export { loggedNameLines, reasonLines } from "./logs/reasons.ts";
export type { LogWarningItem } from "./logs/remarks.ts";
export { conformanceContent, conformanceText } from "./logs/trace.ts";
export { logChecks, logVerdict } from "./logs/trace-checks.ts";
export { type ConformanceReport, itemName } from "./logs/trace-lines.ts";
