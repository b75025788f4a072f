/**
 * Liveness checking: builds state graphs and decides whether temporal formulas hold in all their fair behaviours.
 *
 * The safety search records the graph, since a second pass costs more than the whole analysis that follows. That pass
 * is used only where recording is impossible, as with `--exact`, `--disk`, constraints or symmetry. The graph is the
 * same either way, and for any number of workers. If memory runs out, the edges are discarded and the search goes on,
 * so a temporal property never makes an invariant inconclusive.
 *
 * A step that a bound cuts counts as enabled, although it might not have changed the state. So every reported lasso is
 * real, but one can be missed, which `open-cuts.ts` detects. A timelock is a model error, because a model in which time
 * stops satisfies claims about timers vacuously.
 */

export { AbstractEngine } from "./abstract-engine.ts";
export { findBehaviour, holdsByCore, planSearches, searchCases } from "./decide.ts";
export { FairCore } from "./fairness/fair-core.ts";
export type { Lasso } from "./fairness/lasso.ts";
export { type LassoSearch, withFewestFaults } from "./fewest-faults.ts";
export { type FinitePrefix, findDecidingPrefix } from "./finite-prefix.ts";
export { isSatisfiedByStates } from "./formulas/ever-true.ts";
export { type Formula, isTriviallyTrue } from "./formulas/formula.ts";
export { Reachability, stateWhere } from "./formulas/reach.ts";
export { Annotations, type Permutation } from "./graph/annotations.ts";
export { type BuiltGraph, buildGraph } from "./graph/build.ts";
export { buildCompiledGraph, graphBuildBytes } from "./graph/compiled-graph.ts";
export {
  GraphDraft,
  type GraphSize,
  type GraphStart,
  type GraphStep,
  outside,
  StateGraph,
  shiftFor,
} from "./graph/graph.ts";
export { createGraphHandler, type GraphTask } from "./graph/graph-worker.ts";
export { type RecordedPiece, Recording } from "./graph/recording.ts";
export { subgraphWhere } from "./graph/subgraph.ts";
export { type CutSearch, findOpenCuts } from "./open-cuts.ts";
export { type CasesTask, type CaseWorkers, createCaseHandler, ParallelCaseSearch } from "./parallel-cases.ts";
export { permanentStates } from "./permanent-state.ts";
export { type AbstractBehaviour, refinedGraph } from "./refined-graph.ts";
