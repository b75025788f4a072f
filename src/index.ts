/** `import { … } from "lockstep"`: what the package offers to programs and tests. */

export type { ModelOptions } from "./cli/invocation/jobs.ts";
export { type CheckOptions, type CheckResult, check } from "./cli/library/check.ts";
export type { WithChecks } from "./cli/library/code-checks.ts";
export { type LoadedModel, type LoadOptions, load } from "./cli/library/load.ts";
export { lockstep } from "./cli/library/lockstep.ts";
export type { Mistake, ModelText } from "./cli/library/model-file.ts";
export { program } from "./cli/library/program.ts";
export { type SimulateOptions, type SimulateResult, simulate } from "./cli/library/simulate.ts";
export type { ModelState, ModelStep, ModelTrace } from "./cli/library/state-data.ts";
export type { ModelEvent } from "./conform/index.ts";
export {
  type Ask,
  type Call,
  type Client,
  type Effects,
  effectsOf,
  type Goal,
  type Kind,
  type Me,
  type Model,
  type Options,
  type Own,
  type Process,
  type Processes,
  type Protocol,
  type Report,
  type Rules,
  rules,
  type Some,
  type Step,
  type Turn,
  type Workload,
} from "./lockstep/index.ts";
export type { CheckItem } from "./report/index.ts";
export { isSame, type PersistentMap, persistentMap } from "./runtime/index.ts";
