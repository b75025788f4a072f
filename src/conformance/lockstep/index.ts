/** Lock-step: exhaustively compares an implementation with its model, in every reachable product state. */

export { accountOfParting, briefAccountOfParting, type PartingAccount } from "./account.ts";
export { isActiveStep } from "./activity.ts";
export { calmStory } from "./calm-story.ts";
export { Calls } from "./code/calls.ts";
export { comparedFields } from "./code/compared-fields.ts";
export { actionInputs } from "./code/inputs.ts";
export { conspiraciesOf, corrupted, problemWithLiars, processesOf } from "./code/liars.ts";
export { type Membership, nodesOf, parametersOf } from "./code/membership.ts";
export { CodeNode } from "./code/node.ts";
export {
  abandonPrograms,
  type Conversation,
  endProgram,
  hasSilentProgram,
  programProcess,
  type Reply,
} from "./code/program.ts";
export { Values } from "./code/values.ts";
export { type CodeAndModel, type ComparisonOutcome, compareWithModel } from "./comparison.ts";
export { problemWithCode, problemWithMessages, problemWithPlay } from "./configuration.ts";
export type { LegacyOptions } from "./legacy-statistics.ts";
export { modelNamesOf, sendersOf } from "./model-names.ts";
export { ModelSide } from "./model-side.ts";
export type { Sides, Successor } from "./outcome.ts";
export { askersOf, OutsideInputs } from "./outside-input.ts";
export type { Happening, Parting, Share, StatePair } from "./pairs.ts";
export { type Pausable, pollingRunner, type Runner, type RunResult, runToEnd, type Stop } from "./pausable.ts";
export { guardProtocol, restoreGlobals } from "./purity/guard.ts";
export { loadingWithHooks } from "./purity/interception.ts";
export { problemWithReplayFormat, savedTestText } from "./saved-test.ts";
export type { PartingScene } from "./scene.ts";
export { Successors } from "./successors.ts";
export { traceHeaderOf } from "./trace-header.ts";
export { kindTypes } from "./type-writer.ts";
