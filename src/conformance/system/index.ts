/** Checks a real system against a model, by calling one handler for each action and comparing what the system shows. */
export { type Binding, bindSystem, requireAnswers, SetupError } from "./binding.ts";
export { checkSystem, type SystemOutcome, type Unfinished } from "./check.ts";
export type { Method } from "./check-input.ts";
export { LifecycleError } from "./driver.ts";
export type { SystemFailure } from "./explanation.ts";
export type { Finding } from "./findings.ts";
export {
  type CallGuard,
  type CallOptions,
  type CallResult,
  defaultTimeout,
  type GuardedWork,
} from "./guarded-call.ts";
export type { KnownFailure, KnownResult } from "./known-failures.ts";
export { isProcessFault, qualifiedName, shortestName, undrivableConstruct } from "./model-interface.ts";
export type { FilePoint, Hold, OperationCounts, OwnedServer } from "./owned-server.ts";
export { Positions } from "./positions.ts";
export { ProgramRunner } from "./program-system.ts";
export { systemSkeleton } from "./skeleton.ts";
export { statisticsOf } from "./statistics.ts";
export { TooManyCandidates } from "./transitions.ts";
export { systemTypes } from "./type-writer.ts";
