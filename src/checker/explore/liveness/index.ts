/** Liveness checking: builds state graphs and decides whether temporal formulas hold in all their fair behaviours. */

export { AbstractEngine } from "./abstract-engine.ts";
export { type Beginning, findBeginning } from "./beginning.ts";
export { type Behaviour, type Decision, decide, findBehaviour, foresee, holdsByCore } from "./decide.ts";
export { FairCore } from "./fairness/core.ts";
export type { FairCondition } from "./fairness/fair.ts";
export type { Lasso } from "./fairness/lasso.ts";
export type { Exchange } from "./formulas/alike.ts";
export { isEverTrue } from "./formulas/ever.ts";
export { type Formula, isTrueByForm } from "./formulas/formula.ts";
export { Reach, type ReachFormula, stateWhere } from "./formulas/reach.ts";
export { Annotations, type Permutation } from "./graph/annotations.ts";
export { type BuiltGraph, buildGraph, type Labelled } from "./graph/build.ts";
export { bytesOfWriting, type CompiledGraph, type GraphEngine, writeCompiledGraph } from "./graph/compiled-graph.ts";
export { beginExpanding, type GraphTask } from "./graph/expander.ts";
export {
  GraphDraft,
  type GraphSize,
  type GraphStep,
  outside,
  StateGraph,
  type StepLabel,
  shiftFor,
} from "./graph/graph.ts";
export { insideOf } from "./graph/inside.ts";
export type { Pause } from "./graph/pause.ts";
export { type RecordedPiece, Recording } from "./graph/recording.ts";
export { type AbstractBehaviour, refinedGraph } from "./refined-graph.ts";
export { beginCases, type CasesTask, type CaseWorkers, SideBySide } from "./side-by-side.ts";
export { firstForEver } from "./standstill.ts";
