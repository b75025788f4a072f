/** State-space exploration: breadth-first search, random walks, liveness checking and profiling. */

export { AbstractSteps } from "./compiled/abstract-steps.ts";
export type {
  CompiledSearchOptions,
  Engine,
  LevelObserver,
  LevelPause,
  ObservedLevel,
  Resources,
  SearchEvidence,
} from "./compiled/engine.ts";
export { searchCompiled } from "./compiled/search.ts";
export { type PackedExpansion, type PackedState, Stepper } from "./compiled/stepper.ts";
export { type Attempt, savedAttempt } from "./disk/checkpoint.ts";
export { type DiskSearchOptions, searchOnDisk } from "./disk/search.ts";
export { type SearchStorage, StorageError } from "./disk/storage.ts";
export { addCutCounts } from "./generic/cut-counts.ts";
export { failureAt } from "./generic/orbits.ts";
export type { Limit, Outcome, Path, SearchStatistics, Violation } from "./generic/outcome.ts";
export { type SearchOptions, search } from "./generic/search.ts";
export type { Evaluation, PropertyOutline, Searchable } from "./generic/searchable.ts";
export { StoredSearch } from "./generic/stored-search.ts";
export type { Worker } from "./generic/worker.ts";
export {
  type AbstractBehaviour,
  AbstractEngine,
  Annotations,
  type BuiltGraph,
  buildCompiledGraph,
  buildGraph,
  type CaseWorkers,
  type CutSearch,
  FairCore,
  type FinitePrefix,
  type Formula,
  findBehaviour,
  findDecidingPrefix,
  findOpenCuts,
  GraphDraft,
  type GraphSize,
  type GraphStep,
  graphBuildBytes,
  holdsByCore,
  isSatisfiedByStates,
  isTriviallyTrue,
  type Lasso,
  type LassoSearch,
  outside,
  ParallelCaseSearch,
  type Permutation,
  permanentStates,
  planSearches,
  Reachability,
  refinedGraph,
  StateGraph,
  searchCases,
  shiftFor,
  stateWhere,
  subgraphWhere,
  withFewestFaults,
} from "./liveness/index.ts";
export { type PartProfile, type Profile, profileStates } from "./profile/profile.ts";
export { createTaskHandler, type StartWorker, type Task } from "./task.ts";
export { createGenerator, type Generator } from "./walks/generator.ts";
export type { WalkReport } from "./walks/messages.ts";
export type { SmallerSearch } from "./walks/routed-walks.ts";
export {
  randomWalks,
  type SimulationOptions,
  type SimulationResult,
  type WalkStatistics,
  walkBlocks,
  walksPerBlock,
} from "./walks/simulate.ts";
export type { WalkSource } from "./walks/walk-runner.ts";
export { type PartWalks, walkedStates, walkedWords } from "./walks/walked-states.ts";
