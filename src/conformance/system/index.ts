/** Checks a real system against a model, by calling one handler for each action and comparing what the system shows. */
export { type Binding, bindSystem, requireAnswers, SetupError } from "./binding.ts";
export { checkSystem, type Method, type SystemOutcome, type Unfinished } from "./check.ts";
export type { SystemFailure } from "./explanation.ts";
export { type CallGuard, type CallOptions, type CallResult, defaultTimeout, type GuardedWork } from "./guarded-call.ts";
export { qualifiedName, undrivableConstruct } from "./model-interface.ts";
export { Positions } from "./positions.ts";
export { ProgramRunner } from "./program-system.ts";
export { systemSkeleton } from "./skeleton.ts";
export { statisticsOf } from "./statistics.ts";
export { TooManyCandidates } from "./transitions.ts";
export { systemTypes } from "./type-writer.ts";
