/** Liveness checking: builds state graphs and decides whether temporal formulas hold in all their fair behaviours. */

export { AbstractEngine } from "./abstract-engine.ts";
export { type FinitePrefix, findDecidingPrefix } from "./beginning.ts";
export { type Behaviour, type Decision, decide, findBehaviour, holdsByCore, planSearches } from "./decide.ts";
export { FairCore } from "./fairness/core.ts";
export type { FairCondition } from "./fairness/fair.ts";
export type { Lasso } from "./fairness/lasso.ts";
export type { MemberSwap } from "./formulas/alike.ts";
export { isEverTrue } from "./formulas/ever.ts";
export { type Formula, isTriviallyTrue } from "./formulas/formula.ts";
export { Reachability, type ReachFormula, stateWhere } from "./formulas/reach.ts";
export { Annotations, type Permutation } from "./graph/annotations.ts";
export { type BuiltGraph, buildGraph, type LabelledSystem } from "./graph/build.ts";
export { buildCompiledGraph, type CompiledGraph, type GraphEngine, graphBuildBytes } from "./graph/compiled-graph.ts";
export { createGraphHandler, type GraphTask } from "./graph/expander.ts";
export {
  GraphDraft,
  type GraphSize,
  type GraphStep,
  outside,
  StateGraph,
  type StepLabel,
  shiftFor,
} from "./graph/graph.ts";
export { subgraphWhere } from "./graph/inside.ts";
export type { Pause } from "./graph/pause.ts";
export { type RecordedPiece, Recording } from "./graph/recording.ts";
export { type AbstractBehaviour, refinedGraph } from "./refined-graph.ts";
export { type CasesTask, type CaseWorkers, createCaseHandler, ParallelCaseSearch } from "./side-by-side.ts";
export { firstPermanentState } from "./standstill.ts";
