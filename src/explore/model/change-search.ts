/**
 * Searches a model, breadth first, for the paths that explain one change of a projection under one rule.
 *
 * A change matches one visible step, or a sequence that the user has declared. If it could match any number of steps,
 * only reachability would be checked: a model with a retry would allow every transition.
 */

import type { Pausable } from "../../base/row-search/index.ts";
import { groupBy } from "../../base/support/index.ts";
import { equal, type State, type Step } from "../../checker/interpreter/index.ts";
import type { Action, Property } from "../../language/ir/index.ts";
import type { FittedMachine } from "../../traces/logs/index.ts";
import { historyKey, type TargetValue } from "../../traces/matching/index.ts";
import { hasValues } from "./projections.ts";
import type { Rule } from "./rules.ts";

export interface Change {
  /** The states in which the model may be before the change. */
  readonly starts: readonly State[];
  /** The values that `as` shows after the change. */
  readonly targets: readonly TargetValue[];
  /** The targets whose variables make a step visible: all of them, or none in the search for the past of a seeded key. */
  readonly tracked: readonly TargetValue[];
  /** Whether `as` did not show some of the targets before the change, so that the starts may differ in them. */
  readonly showsMore?: boolean;
  /** A further condition on the last state. */
  readonly isEnd?: (state: State) => boolean;
}

export interface PathNode {
  readonly state: State;
  /** The result of `Machine.key`. */
  readonly key: string;
  /** The first state of the path, and the text of its tracked values. Initial states may differ in those. */
  readonly origin: { readonly state: State; readonly text: string };
  /** The position in the rule. */
  readonly position: number;
  /** The first property that the path violates. */
  readonly violated: Property | undefined;
  /** The steps that lead here. The first one is on a shortest path, unless this is a start. */
  readonly edges: { readonly from: PathNode; readonly step: Step; readonly isVisible: boolean }[];
  readonly depth: number;
}

export interface SearchLimits {
  readonly maxStates: number;
  /** Whether the search goes on after the shortest paths. */
  readonly findsAll: boolean;
}

/** An action with a wide choice can lead to the same states again and again, so steps count towards the limit too. */
const maxStepsPerState = 10;

export class ChangeSearch {
  readonly rule: Rule;
  /** The last nodes of the paths that explain the change. */
  readonly ends: PathNode[] = [];
  /** The first path that has the right values but violates a property. */
  violation: { readonly property: Property; readonly end: PathNode } | undefined;
  /** Whether every path has been tried. */
  isExhausted = false;
  readonly #fitted: FittedMachine;
  readonly #change: Change;
  readonly #nodes = new Map<string, PathNode>();
  #steps = 0;
  readonly #queue: PathNode[] = [];
  /** Whether a step on a path may give a shown variable a value that is neither the old nor the new one. */
  readonly #hasUnknownValues: boolean;

  constructor(fitted: FittedMachine, change: Change, rule: Rule) {
    const { machine } = fitted;
    const { starts, tracked, showsMore = false } = change;
    this.#fitted = fitted;
    this.#change = change;
    this.rule = rule;
    this.#hasUnknownValues = rule.values === "any" || showsMore;
    for (const state of starts) {
      const text = tracked.map(({ variable, owner }) => machine.show(state.get(variable, owner))).join();
      const origin = { state, text };
      this.#add({ state, key: machine.key(state), origin, position: 0, violated: undefined, edges: [], depth: 0 });
    }
  }

  /** The states that have been reached, nearest first. */
  get states(): State[] {
    return this.#queue.map(({ state }) => state);
  }

  /** A path stops at the first state that explains the change, because the search for the next change starts there. */
  *run({ maxStates, findsAll }: SearchLimits): Pausable<this> {
    const queue = this.#queue;
    const limit = queue.length + maxStates;
    for (let start = 0; start < queue.length; ) {
      const open = queue.slice(start).filter((node) => !this.#endsAt(node));
      start = queue.length;
      for (const node of open) {
        const isOverBudget = queue.length > limit || this.#steps > maxStepsPerState * limit;
        if (isOverBudget || (this.ends.length > 0 && !findsAll)) return this;
        for (const action of this.#fitted.machine.model.actions) {
          this.#take(node, action);
          yield;
        }
      }
    }
    this.isExhausted = true;
    return this;
  }

  #add(node: PathNode): void {
    const key = `${node.position} ${node.violated !== undefined} ${node.origin.text} ${historyKey(this.#fitted.machine, node.state)}${node.key}`;
    const known = this.#nodes.get(key);
    if (known) known.edges.push(...node.edges);
    else {
      this.#nodes.set(key, node);
      this.#queue.push(node);
    }
  }

  #take(from: PathNode, action: Action): void {
    const fitted = this.#fitted;
    const { origin } = from;
    for (const step of this.#stepsOf(from, action)) {
      const { target: state } = step;
      this.#steps++;
      const isVisible = this.#change.tracked.some(
        ({ variable, owner }) => !equal(state.get(variable, owner), from.state.get(variable, owner)),
      );
      const positions = this.rule.next(from.position, action, isVisible);
      const hasThirdValue = isVisible && this.rule.values === "ends" && !hasValues(state, this.#change.tracked);
      if (positions.length === 0 || hasThirdValue) continue;
      const key = fitted.machine.key(state);
      const violated = from.violated ?? (key === from.key ? undefined : this.#violatedByStep(from, state));
      for (const position of positions) {
        const edges = [{ from, step, isVisible }];
        this.#add({ state, key, origin, position, violated, edges, depth: from.depth + 1 });
      }
    }
  }

  /**
   * Invariants must hold after hidden steps too. Only a state between the visible steps of one change is exempt, since
   * the code performs those at once.
   */
  #violatedByStep({ state: old, origin }: PathNode, state: State): Property | undefined {
    const { tracked } = this.#change;
    const isShown =
      hasValues(state, tracked) ||
      tracked.every(({ variable, owner }) => equal(state.get(variable, owner), origin.state.get(variable, owner)));
    return violatedProperty(this.#fitted, state, old) ?? (isShown ? violatedProperty(this.#fitted, state) : undefined);
  }

  #stepsOf({ state, origin }: PathNode, action: Action) {
    const { targets } = this.#change;
    if (this.#hasUnknownValues) return this.#fitted.take(state, action, targets, false, true).steps;
    // A variable that already has its new value can only change back to the old one.
    const otherValues = targets.map((one) =>
      hasValues(state, [one]) ? { ...one, value: origin.state.get(one.variable, one.owner) } : one,
    );
    return this.#fitted.take(state, action, otherValues).steps;
  }

  /** Whether the path explains the change. Records it in `ends`, or in `violation` if only a property prevents that. */
  #endsAt(end: PathNode): boolean {
    const { targets, isEnd } = this.#change;
    if (!this.rule.accepts(end.position) || !hasValues(end.state, targets) || isEnd?.(end.state) === false)
      return false;
    const property = end.violated ?? violatedProperty(this.#fitted, end.state);
    if (property) this.violation ??= { property, end };
    else this.ends.push(end);
    return !property;
  }
}

/** The first invariant that is false in `state` or has a model error. With `old`, the first such step invariant. */
export function violatedProperty(fitted: FittedMachine, state: State, old?: State): Property | undefined {
  return fitted.machine.model.properties.find((property) => {
    if (property.kind !== (old ? "step invariant" : "invariant")) return false;
    const evaluation = fitted.machine.property(property, state, old);
    if ("value" in evaluation) return !evaluation.value;
    fitted.checkFailure(evaluation.failure);
    return true;
  });
}

/** The visible actions of a shortest path to a node. */
export function visibleActions(end: PathNode): readonly Action[] {
  const actions: Action[] = [];
  for (let node = end; node.depth > 0; node = node.edges[0]!.from)
    if (node.edges[0]!.isVisible) actions.push(node.edges[0]!.step.label.action);
  return actions.reverse();
}

/** The actions of all shortest paths to some nodes. Those that lead from one state to the same next one are in one list. */
export function actionsLeadingTo(ends: readonly PathNode[]): readonly (readonly Action[])[] {
  const actions: Action[][] = [];
  const nodes = new Set(ends);
  for (const { edges, depth } of nodes)
    for (const [from, alike] of groupBy(
      edges.filter((edge) => edge.from.depth < depth),
      (edge) => edge.from,
    )) {
      actions.push(alike.map(({ step }) => step.label.action));
      nodes.add(from);
    }
  return actions;
}
