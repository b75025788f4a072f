/** Reports of `explore`. This is a separate entry point so that checking a model does not load them. */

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
} from "./exploration.ts";
export { explorationChecks, judgedChecks } from "./exploration-checks.ts";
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
