/** State-space exploration: breadth-first search, random walks, liveness checking and profiling. */

export { AbstractSteps } from "./compiled/abstract-steps.ts";
export type { CompiledOutcome, CompiledSearchOptions, Engine, Resources } from "./compiled/engine.ts";
export type { ExpandRequest, Report } from "./compiled/parallel-expander.ts";
export { searchCompiled } from "./compiled/search.ts";
export {
  type AbstractBehaviour,
  AbstractEngine,
  Annotations,
  type Beginning,
  type Behaviour,
  type BuiltGraph,
  buildGraph,
  bytesOfWriting,
  type CaseWorkers,
  type CompiledGraph,
  type Decision,
  decide,
  type Exchange,
  type FairCondition,
  FairCore,
  type Formula,
  findBeginning,
  findBehaviour,
  firstForEver,
  foresee,
  GraphDraft,
  type GraphEngine,
  type GraphSize,
  type GraphStep,
  holdsByCore,
  insideOf,
  isEverTrue,
  isTrueByForm,
  type Labelled,
  type Lasso,
  outside,
  type Pause,
  type Permutation,
  Reach,
  type ReachFormula,
  refinedGraph,
  SideBySide,
  StateGraph,
  type StepLabel,
  shiftFor,
  stateWhere,
  writeCompiledGraph,
} from "./liveness/index.ts";
export {
  type ActionProfile,
  type PartProfile,
  type Profile,
  type ProfileOptions,
  type PropertyProfile,
  profileStates,
} from "./profile/profile.ts";
export { NumberedRows } from "./search/numbered-rows.ts";
export type { Figures, Limit, Outcome, Path, PropertyVerdict, Violation } from "./search/outcome.ts";
export { type Progress, type SearchOptions, search } from "./search/search.ts";
export type { Answer, Edge, FailedStep, PropertyOutline, Searchable } from "./search/searchable.ts";
export { type Endable, Ended } from "./search/stretches.ts";
export type { Worker } from "./search/worker.ts";
export {
  randomWalks,
  type Simulated,
  type SimulationOptions,
  type SimulationResult,
  type WalkFigures,
  type WalkStatistics,
} from "./simulation/simulate.ts";
export { beginTask, type StartWorker, type Task } from "./task.ts";
