/**
 * Checks the liveness half of a refinement. The safety check shows that each step of the model maps to a step of the
 * abstract model; this one shows that the abstract model's fairness conditions are met too. For each such condition, it
 * searches for a fair behaviour that does not meet it.
 */

import { InternalError, type Supervisor } from "../../../base/support/index.ts";
import {
  type Fairness,
  type Model,
  type Property,
  renamableParts,
  type TrackedMembers,
} from "../../../language/ir/index.ts";
import {
  asTemporal,
  conditionsOf,
  type Finding,
  type Numbering,
  type PropertyResult,
  type Trace,
  traceOfLasso,
  traceOfPath,
  validateFairnessViolation,
} from "../../counterexample/index.ts";
import type { Machine } from "../../interpreter/index.ts";
import {
  type AbstractBehaviour,
  type FairCore,
  findBehaviour,
  holdsByCore,
  type Lasso,
  type ParallelCaseSearch,
  planSearches,
  refinedGraph,
  type StateGraph,
} from "../../search/index.ts";
import { excludedIn, withOpenCuts } from "./open-claims.ts";
import { clearestCounterexample } from "./shown-lassos.ts";

/** Returns the refinements whose abstract model has fairness conditions. */
export const fairRefinements = ({ properties }: Model): readonly Property[] =>
  properties.filter((property) => property.kind === "refinement" && conditionsOf(property).length > 0);

/** The context shared by all refinements of a model. */
interface RefinementContext {
  readonly graph: StateGraph;
  readonly core: FairCore;
  readonly numbering: Numbering;
  readonly watch: Supervisor;
  readonly followed: TrackedMembers | undefined;
  readonly workersOn?: (graph: StateGraph) => Promise<ParallelCaseSearch | undefined>;
  /** Whether to look for the steps that a bound cuts while a condition is open. Not in a partial graph. */
  readonly hasCuts?: boolean;
}

export async function decideAbstractFairness(
  machine: Machine,
  refinement: Property,
  abstract: AbstractBehaviour,
  { graph, core, numbering, watch, followed, workersOn, hasCuts }: RefinementContext,
): Promise<{ readonly verdict: PropertyResult; readonly finding?: Finding; readonly open?: "formula" }> {
  const { name } = refinement;
  const conditions = conditionsOf(refinement);
  const coreGraph = await core.stepsOf(graph, watch);
  const refinedCore = coreGraph && watch.cancellable(() => refinedGraph(coreGraph, abstract, conditions.length));
  const formulas: Formula[] = [];
  const open: { readonly condition: Fairness; readonly formula: Formula }[] = [];
  const { members } = renamableParts(refinement.abstraction!.model.behaviours).fairness;
  for (const [at, condition] of conditions.entries()) {
    if (followed && !followed.has(members[at]!)) continue;
    const formula = fairnessFormula(condition, at);
    formulas.push(formula);
    if (!refinedCore || !(await holdsByCore(refinedCore.graph, formula, core, watch)))
      open.push({ condition, formula });
  }
  if (open.length === 0 && !hasCuts) return { verdict: { name, verdict: "holds" } };
  const refined = watch.cancellable(() => refinedGraph(graph, abstract, conditions.length));
  const shared = { sideBySide: open.length > 0 ? await workersOn?.(refined.graph) : undefined };
  planSearches(
    refined.graph,
    open.map(({ formula }) => [formula, true]),
    shared,
  );
  const traceOf = (lasso: Lasso): Trace => traceOfLasso(refined.original(lasso), machine, numbering);
  const { fairness } = machine.model.behaviours;
  const common = { graph: refined.graph, conditions: fairness, watch, shared };
  for (const { condition, formula } of open) {
    const found = await findBehaviour(refined.graph, formula, true, fairness, watch, shared);
    if (found.kind === "large") return { verdict: { name, verdict: "unknown" }, open: "formula" };
    if (found.kind === "stopped") return { verdict: { name, verdict: "unknown" } };
    if (found.kind === "none") continue;
    const shown = await clearestCounterexample(found.lasso, { ...common, formula }, (lasso) => {
      const trace = traceOf(lasso);
      const problem = validateFairnessViolation(trace, refinement, condition, machine);
      if (problem !== undefined)
        throw new InternalError(`a behaviour was reported to violate the fairness of ${name}, but ${problem}`);
      return trace;
    });
    const finding: Finding = {
      kind: "liveness",
      property: asTemporal(refinement),
      unmetFairness: { refinement, condition },
      ...shown,
    };
    return { verdict: { name, verdict: "violated" }, finding };
  }
  const traceToCut = (path: Omit<Lasso, "loop">): Trace =>
    traceOfPath(refined.original({ ...path, loop: [] }), machine, numbering);
  const cutSearch = { ...common, isExcluded: excludedIn(graph, machine.model), traceOf: traceToCut };
  return await withOpenCuts(name, hasCuts ? formulas.map((formula) => ({ ...cutSearch, formula })) : []);
}

type Formula = Parameters<typeof findBehaviour>[1];

/**
 * The temporal formula for a fairness condition. Weak fairness is `□◇¬enabled ∨ □◇taken`; strong fairness is
 * `◇□¬enabled ∨ □◇taken`.
 */
function fairnessFormula({ strength }: Fairness, at: number): Formula {
  const disabled: Formula = { kind: "not", operand: { kind: "state", atom: at } };
  const infinitelyOften = (operand: Formula): Formula => ({ kind: "always", operand: { kind: "eventually", operand } });
  const taken = infinitelyOften({ kind: "taken", event: at });
  const off: Formula =
    strength === "weak"
      ? infinitelyOften(disabled)
      : { kind: "eventually", operand: { kind: "always", operand: disabled } };
  return { kind: "or", operands: [off, taken] };
}
