/** Reports of `explore`. This is a separate entry point so that checking a model does not load them. */

export {
  explorationDetails,
  explorationEvidence,
  failureText,
  traceRemarks,
  wholeEvidence,
} from "./exploration.ts";
export { explorationChecks, judgedChecks } from "./exploration-checks.ts";
export {
  type Exploration,
  type ExplorationRecord,
  explorationRecord,
  failingCases,
  isSample,
  summarizeExploration,
} from "./exploration-summary.ts";
export {
  answerText,
  type ExploredTrace,
  effectText,
  exploredTrace,
  methodText,
  sourcesOf,
} from "./exploration-trace.ts";
export { requestParts } from "./http-text.ts";
export type { ShownStep } from "./idle-stretches.ts";
export { withSettledParts } from "./missing-parts.ts";
