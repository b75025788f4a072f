/**
 * Predicts what calls do in the model, for the search for conflicts. It follows only the first choice of each step, so it
 * is cheaper than `Positions`, and can guide a run but not judge it. A search repeats many steps, so they are cached.
 */
import { cached } from "../../base/support/index.ts";
import type { State, Value } from "../../checker/interpreter/index.ts";
import { type Call, callKey } from "./calls.ts";
import type { Transitions } from "./transitions.ts";

/** A state in which no urgent action is enabled. */
export interface Node {
  readonly state: State;
  readonly key: string;
  readonly edges: Map<string, Edge | undefined>;
}

export interface Edge {
  readonly source: Node;
  readonly target: Node;
  readonly isEnabled: boolean;
  readonly answer: Value | undefined;
}

const maxCachedEdges = 5000;
const maxAutomaticSteps = 100;

export class Predictions {
  readonly #transitions: Transitions;
  readonly #nodes = new Map<string, Node>();
  #edges = 0;

  constructor(transitions: Transitions) {
    this.#transitions = transitions;
  }

  nodeOf(state: State): Node {
    const { key } = this.#transitions.describe(state);
    return cached(this.#nodes, key, () => ({ state, key, edges: new Map() }));
  }

  /** Returns undefined if the call is impossible, meets a bound, or makes the model fail. */
  edgeOf(source: Node, call: Call): Edge | undefined {
    const key = callKey(call, this.#transitions.machine);
    if (source.edges.has(key)) return source.edges.get(key);
    if (++this.#edges % maxCachedEdges === 0) this.#nodes.clear();
    const edge = this.#follow(source, call);
    source.edges.set(key, edge);
    return edge;
  }

  #follow(source: Node, call: Call): Edge | undefined {
    const transitions = this.#transitions;
    const effects = transitions.effectsOf(source.state, call);
    if (!("length" in effects) || !effects[0]) return undefined;
    const [{ step, answer }] = effects;
    if (!step) return { source, target: source, isEnabled: false, answer };
    for (let [state, left] = [step.target, maxAutomaticSteps]; left > 0; left--) {
      const steps = transitions.automaticSteps(state);
      if (!("length" in steps) || transitions.constraintOf([{ state, steps, effects, pending: [] }])) break;
      if (!steps[0]) return { source, target: this.nodeOf(state), isEnabled: true, answer };
      state = steps[0].target;
    }
    return undefined;
  }
}
