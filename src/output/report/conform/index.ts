/**
 * Reports about code, logs and histories. This is a separate entry point so that checking a model does not load them.
 */

export { type Assumptions, assumptionFields } from "./assumptions.ts";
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
} from "./code-coverage.ts";
export {
  type ComparisonResult,
  comparisonContent,
  comparisonResult,
  comparisonText,
} from "./comparison.ts";
export type { NamedSearch } from "./comparison-checks.ts";
export { divergenceExtent, repairSuggestions } from "./divergence.ts";
export { type Exploration, explorationContent, explorationJson, explorationText, traceRemarks } from "./exploration.ts";
export { explorationChecks } from "./exploration-checks.ts";
export {
  answerText,
  type ExploredTrace,
  effectText,
  exploredTrace,
  methodText,
  sourcesOf,
} from "./exploration-trace.ts";
export { anomalyContent, historyContent, historyText, objectTitle } from "./history.ts";
export { historyChecks } from "./history-checks.ts";
export { historyJson } from "./history-json.ts";
export type { HistoryReport } from "./history-outcome.ts";
export { historyTimeline, maxSections, sectionOf } from "./history-timeline.ts";
export { type EmptySearch, extentOf, raiseFieldOf, type SearchExtent } from "./search-extent.ts";
export {
  hasSeveralSearches,
  type SearchesResult,
  type SkippedSearch,
  searchesContent,
  searchesJson,
  searchesResult,
  searchesText,
} from "./searches.ts";
export { simulatedChecks } from "./simulated-checks.ts";
export { failedRunContent, failureTitle, modelReasons } from "./simulated-failure.ts";
export {
  type SimulatedRuns,
  simulatedRunsContent,
  simulatedRunsJson,
  simulatedRunsText,
} from "./simulated-runs.ts";
export { runName, sizeStatistics, sizeText, validatedRuns } from "./simulated-sizes.ts";
export { firstUndecidedReason, stoppedWhileLoading, undecidedByStop } from "./stopped-checks.ts";
export { conformanceContent, conformanceText, reasonLines } from "./trace.ts";
export { logChecks, logVerdict, stoppedOutcome } from "./trace-checks.ts";
export { conformanceJson } from "./trace-json.ts";
export { type ConformanceReport, itemName } from "./trace-lines.ts";
