/**
 * Reports about code, logs and histories. This is a separate entry point so that checking a model does not load them.
 */

export { type Assumptions, assumptionFields } from "./code/assumptions.ts";
export { codeWarningChecks, codeWarningLines, warningDetailLines } from "./code/code-warnings.ts";
export { divergenceExtent, repairSuggestions } from "./code/divergence.ts";
export { declaredProperties, hasAssertions } from "./code/model-properties.ts";
export { firstUndecidedReason, stoppedWhileLoading, undecidedByStop } from "./code/stopped-checks.ts";
export {
  type BranchKind,
  type CodeCoverage,
  type CoveredBranch,
  type CoveredFile,
  type CoveredFunction,
  codeCoverageJson,
  codeCoverageLcov,
  codeCoverageText,
  type Hits,
} from "./compare/code-coverage.ts";
export {
  type ComparisonResult,
  comparisonContent,
  comparisonResult,
  comparisonText,
} from "./compare/comparison.ts";
export type { NamedSearch } from "./compare/comparison-checks.ts";
export { type DesignResult, designWarnings } from "./compare/design.ts";
export { type EmptySearch, extentOf, raiseFieldOf, type SearchExtent } from "./compare/search-extent.ts";
export {
  hasSeveralSearches,
  type InapplicableSearch,
  type SearchesResult,
  type SkippedSearch,
  searchesContent,
  searchesJson,
  searchesResult,
  searchesText,
} from "./compare/searches.ts";
export type { AssumedFaultItem } from "./conform/assumptions.ts";
export { keysChecks, keysVerdict } from "./conform/keys-checks.ts";
export {
  exampleHints,
  exampleReasons,
  exampleSteps,
  furthestTitle,
  groupTitle,
  type KeysReport,
  type KeyTotals,
  logsName,
} from "./conform/keys-examples.ts";
export type { KeyFailures } from "./conform/keys-json.ts";
export { keysContent } from "./conform/keys-text.ts";
export { type LogReport, logSummary } from "./conform/log-summary.ts";
export { loggedNameLines, reasonLines } from "./conform/reasons.ts";
export { conformanceContent, conformanceText } from "./conform/trace.ts";
export { logChecks, logVerdict } from "./conform/trace-checks.ts";
export { type ConformanceReport, itemName } from "./conform/trace-lines.ts";
export type { LogWarningItem } from "./conform/warnings.ts";
export {
  type Exploration,
  explorationContent,
  explorationDetails,
  explorationJson,
  explorationText,
  failingCases,
  failureText,
  isSample,
  traceRemarks,
  verdictText,
} from "./explore/exploration.ts";
export { explorationChecks } from "./explore/exploration-checks.ts";
export {
  answerText,
  type ExploredTrace,
  effectText,
  exploredTrace,
  methodText,
  sourcesOf,
} from "./explore/exploration-trace.ts";
export { requestParts } from "./explore/http-text.ts";
export type { ShownStep } from "./explore/idle-stretches.ts";
export { anomalyContent, historyContent, historyText } from "./history/history.ts";
export { historyChecks } from "./history/history-checks.ts";
export { historyJson } from "./history/history-json.ts";
export type { HistoryReport } from "./history/history-outcome.ts";
export { historyTimeline, maxSections, sectionOf } from "./history/history-timeline.ts";
export { anomalyReasons } from "./history/isolation-anomaly.ts";
export { simulatedChecks } from "./simulate/simulated-checks.ts";
export { failedRunContent, failureTitle, modelReasons } from "./simulate/simulated-failure.ts";
export {
  type SimulatedRuns,
  simulatedRunsContent,
  simulatedRunsJson,
  simulatedRunsText,
} from "./simulate/simulated-runs.ts";
export { runName, sizeStatistics, sizeText, validatedRuns } from "./simulate/simulated-sizes.ts";
