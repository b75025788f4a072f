/**
 * Audits the state graph on which temporal properties are decided. For each sampled state, the graph must have what the
 * interpreter computes: the value of each atom, the target and the label of each step, and the fairness conditions of
 * each refined model. It reads the graph itself, so it does not matter which module or how many workers built that.
 */

import { spanText } from "../../../base/source/index.ts";
import type { SlicedWork } from "../../../base/support/index.ts";
import { type Expr, labelKey, type Property, type StepLabel } from "../../../language/ir/index.ts";
import { AbstractMachine, conditionsOf, type LabelledStep, oneLine } from "../../counterexample/index.ts";
import { asSearchable, type Label, type Machine, type State } from "../../interpreter/index.ts";
import {
  type AbstractBehaviour,
  type BuiltGraph,
  createGenerator,
  type GraphStep,
  outside,
} from "../../search/index.ts";
import { abandonAtLimit, type Budget } from "./budget.ts";
import { disagree, evaluationText, stepText } from "./disagreement.ts";
import { chooseAtMost } from "./sample.ts";
import { maxComparedSteps, packingWork } from "./search-audit.ts";

/** The shares of the budget. Atoms alone are cheap, so they are compared in further states. */
const shares = { states: 0.4, atoms: 0.1 };

/** A graph that the engine has built, with what the interpreter needs to compute its entries. */
interface AuditedGraph extends BuiltGraph<State> {
  readonly atoms: readonly Expr[];
  readonly labelOf: (from: State, step: LabelledStep) => StepLabel;
  readonly abstract: ReadonlyMap<Property, AbstractBehaviour>;
  readonly representativeOf?: (state: State) => State;
  readonly wordCount: number;
}

/** A refined model with fairness, as the engine and as the interpreter see it. */
interface Refined {
  readonly refinement: Property;
  readonly compiled: AbstractBehaviour;
  readonly interpreted: AbstractMachine;
}

/** A state of the graph. With symmetry reduction, it is its orbit's representative. */
interface Vertex {
  readonly state: State;
  readonly number: number;
}

export class GraphAudit {
  readonly #machine: Machine;
  readonly #built: AuditedGraph;
  readonly #budget: Budget;
  readonly #packingWork: number;
  readonly #refined: readonly Refined[];
  readonly #random = createGenerator(0, 2);

  constructor(machine: Machine, built: AuditedGraph, budget: Budget) {
    this.#machine = machine;
    this.#built = built;
    this.#budget = budget;
    this.#packingWork = packingWork(built.wordCount);
    this.#refined = [...built.abstract].map(([refinement, compiled]) => ({
      refinement,
      compiled,
      interpreted: new AbstractMachine(machine, refinement),
    }));
  }

  /** `sampled` unpacks states that satisfy the constraints. Returns how many were compared in full. */
  *run(sampled: readonly (() => State)[], minStates: number): SlicedWork<number> {
    const compare = (unpack: () => State): void => this.#compareVertex(this.#vertexOf(unpack()));
    const compared = yield* this.#budget.each(sampled, shares.states, compare, minStates);
    const compareAtoms = (unpack: () => State): void => this.#compareAtoms(this.#vertexOf(unpack()));
    yield* this.#budget.each(sampled.slice(compared), shares.atoms, compareAtoms);
    return compared;
  }

  #vertexOf(reached: State): Vertex {
    this.#budget.spend(this.#packingWork);
    const state = this.#built.representativeOf?.(reached) ?? reached;
    return { state, number: this.#numberOf(state) };
  }

  #numberOf(state: State): number {
    this.#budget.spend(this.#packingWork);
    return (
      this.#built.numberOf(state) ??
      disagree(this.#machine, state, {
        subject: "whether a state is reachable",
        interpreter: ["reaches it"],
        engine: ["does not have it in the state graph"],
      })
    );
  }

  #compareAtoms({ state, number }: Vertex): void {
    const { graph } = this.#built;
    for (const [at, atom] of this.#built.atoms.entries()) {
      const [result, value] = [this.#machine.evaluate(atom, state), graph.isTrue(graph.valuation[number]!, at)];
      if ("failure" in result) abandonAtLimit(result.failure);
      if ("failure" in result || result.value !== value)
        disagree(this.#machine, state, {
          subject: `the condition \`${oneLine(spanText(atom.span))}\` of a temporal property`,
          interpreter: [evaluationText(result)],
          engine: [evaluationText({ value })],
        });
    }
  }

  #compareVertex(vertex: Vertex): void {
    const [machine, { graph }, { state, number }] = [this.#machine, this.#built, vertex];
    this.#compareAtoms(vertex);
    const { steps, cuts, failures } = machine.expand(state);
    for (const { failure } of failures) abandonAtLimit(failure);
    const expected: readonly LabelledStep[] = [...steps, ...cuts.map((label) => ({ label }))];
    const [start, end] = [graph.offsets[number]!, graph.offsets[number + 1]!];
    if (end - start !== expected.length)
      disagree(machine, state, {
        subject: "the number of steps in the state graph",
        interpreter: [`${expected.length}`],
        engine: [`${end - start}`],
      });
    const unmatched = expected.map((_step, at) => graph.stepAt(start + at));
    for (const refined of this.#refined) this.#compareAbstractFairness(refined, vertex);
    for (const { label, target } of chooseAtMost(maxComparedSteps, expected, this.#random)) {
      const step = this.#matchingStep(state, label, target, unmatched);
      unmatched.splice(unmatched.indexOf(step), 1);
      if (!target) continue;
      for (const refined of this.#refined) this.#compareAbstractFairness(refined, vertex, { target, step });
      // A state that fails the constraints is in the graph, but never in the sample.
      const inside = asSearchable(machine).inside(target);
      if ("value" in inside && !inside.value) this.#compareAtoms(this.#vertexOf(target));
    }
  }

  /** Finds the step of the graph that stands for a step of the interpreter. A cut step has no target. */
  #matchingStep(state: State, label: Label, target: State | undefined, steps: readonly GraphStep[]): GraphStep {
    const { graph, numberOf } = this.#built;
    const number = target ? this.#numberOf(target) : outside;
    const expected = this.#built.labelOf(state, { label, target });
    // With symmetry reduction, the step's renaming must also turn the successor into its representative.
    const hasTarget = (step: GraphStep): boolean =>
      step.target === number &&
      (!target || !graph.orbits || numberOf(target, graph.orbits.annotations.renaming(step.annotation!)) === number);
    const key = labelKey(expected);
    const match = steps.find((step) => labelKey(graph.labels[step.label]!) === key && hasTarget(step));
    if (match) return match;
    const nearest = steps.find(hasTarget);
    return disagree(this.#machine, state, {
      subject: `the step ${stepText(this.#machine, label)} in the state graph`,
      interpreter: nearest ? [this.#labelText(expected)] : target ? ["has the successor", target] : ["cuts it"],
      engine: [nearest ? this.#labelText(graph.labels[nearest.label]!) : "has no such step"],
    });
  }

  #labelText({ fair, events, isAided, fault }: StepLabel): string {
    const { fairness } = this.#machine.model.behaviours;
    const names = [
      ...fair.map((at) => `the fairness of \`${fairness[at]!.name}\``),
      ...events.map((at) => `\`taken\` number ${at + 1}`),
      ...(fault && !isAided ? [`a fault (${fault})`] : []),
    ];
    return `counts for ${names.join(", ") || "no fairness condition"}${isAided ? ", but needs a forged message" : ""}`;
  }

  /** Compares the conditions of a refined model that are enabled in a state, or else those that a step from it takes. */
  #compareAbstractFairness(
    { refinement, compiled, interpreted }: Refined,
    { state, number }: Vertex,
    edge?: { readonly target: State; readonly step: GraphStep },
  ): void {
    const { valuation, orbits } = this.#built.graph;
    const [before, after] = [interpreted.numberOf(state), interpreted.numberOf(edge?.target ?? state)];
    // A mapping that fails is a model error of the safety search.
    if (before === undefined || after === undefined) return;
    const image = compiled.imageOf(valuation[number]!);
    const imageAfter = ({ target, annotation }: GraphStep): number =>
      (orbits && compiled.imageAfter?.(annotation!)) ?? compiled.imageOf(valuation[target]!);
    const expected = edge ? interpreted.taken(before, after) : interpreted.enabled(before);
    const found = edge ? compiled.taken(image, imageAfter(edge.step)) : compiled.enabled(image);
    if (expected.length === found.length && expected.every((at) => found.includes(at))) return;
    const describe = (positions: readonly number[]): readonly (string | State)[] => {
      const names = positions.map((at) => `\`${conditionsOf(refinement)[at]!.name}\``).join(", ") || "none";
      return edge ? [`takes ${names} in the step to`, edge.target] : [`enables ${names}`];
    };
    disagree(this.#machine, state, {
      subject: `the fairness conditions of \`${refinement.name}\``,
      interpreter: describe(expected),
      engine: describe(found),
    });
  }
}
