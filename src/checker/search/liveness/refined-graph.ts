/**
 * Relabels a state graph with the fairness conditions of the abstract model that it refines. The atoms of a state say
 * which abstract conditions are enabled in it, and the events of a step say which it takes. The graph's own fairness is
 * unchanged, so the result can be searched for a fair behaviour whose image is unfair in the abstract model.
 */

import { assert } from "../../../base/support/index.ts";
import { TupleSet } from "../../../base/tuples/index.ts";
import type { Lasso } from "./fairness/lasso.ts";
import { type GraphStep, StateGraph, type StepLabel, shiftFor } from "./graph/graph.ts";

/** Fairness information about the abstract model. An image is a number that identifies an abstract state. */
export interface AbstractBehaviour {
  /** Returns the image of the states that have this valuation. */
  imageOf(valuation: number): number;
  /**
   * With symmetry reduction: returns the image of a step's successor before canonicalization, given the step's
   * annotation.
   */
  imageAfter?(annotation: number): number;
  /**
   * Returns the indices of the conditions that have an enabled non-stuttering step, including steps that a bound cuts
   * off.
   */
  enabled(image: number): readonly number[];
  /** Returns the indices of the conditions that a step between two different images takes. */
  taken(before: number, after: number): readonly number[];
}

interface RefinedGraph {
  /** The relabelled graph. Its atoms and events are indices of the abstract model's fairness conditions. */
  readonly graph: StateGraph;
  /** Maps a lasso of this graph back to the original graph. */
  original(lasso: Lasso): Lasso;
}

export function refinedGraph(graph: StateGraph, abstract: AbstractBehaviour, conditions: number): RefinedGraph {
  const images = Array.from(graph.valuations, (_row, valuation) => abstract.imageOf(valuation));
  const words = Math.ceil(conditions / 32);
  const valuations = images.map((image) => {
    const row = new Uint32Array(words);
    for (const at of abstract.enabled(image)) row[at >>> 5] = ((row[at >>> 5] as number) | (1 << (at & 31))) >>> 0;
    return row;
  });
  const labels = new Labels(graph.labels);
  const wide = new Uint16Array(graph.steps.length);
  const pairs = new TupleSet(2);
  const pair = new Uint32Array(2);
  const taken: Taken[] = [];
  const nothing = labels.taking([]);
  const imageAfter = (step: number): number =>
    (graph.orbits && abstract.imageAfter?.(graph.orbits.ofStep[step] as number)) ??
    (images[graph.valuation[graph.target(step)] as number] as number);
  for (let state = 1; state <= graph.size; state++) {
    const before = images[graph.valuation[state] as number] as number;
    const end = graph.offsets[state + 1] as number;
    for (let step = graph.offsets[state] as number; step < end; step++) {
      const after = graph.target(step) === 0 ? before : imageAfter(step);
      let events = nothing;
      if (after !== before) {
        pair[0] = before;
        pair[1] = after;
        const number = pairs.intern(pair);
        taken[number] ??= labels.taking(abstract.taken(before, after));
        events = taken[number];
      }
      wide[step] = labels.numberOf(graph.label(step), events);
    }
  }
  const shape = { ...encoded(graph, wide, labels.all.length), labels: labels.all, orbits: graph.orbits };
  return {
    graph: new StateGraph(shape, { valuation: graph.valuation, valuations }),
    original: ({ initial, prefix, loop }) => {
      const back = (step: GraphStep): GraphStep => ({ ...step, label: labels.original(step.label) });
      return { initial, prefix: prefix.map(back), loop: loop.map(back) };
    },
  };
}

/** A set of events, and for each original label the number of the label that combines the two. */
interface Taken {
  readonly events: readonly number[];
  readonly numbers: number[];
}

/** Interns pairs of an original label and a set of events. */
class Labels {
  readonly all: StepLabel[] = [];
  readonly #from: readonly StepLabel[];
  readonly #originals: number[] = [];
  readonly #taken = new Map<string, Taken>();

  constructor(from: readonly StepLabel[]) {
    this.#from = from;
  }

  taking(events: readonly number[]): Taken {
    const taken = this.#taken.get(events.join()) ?? { events, numbers: [] };
    this.#taken.set(events.join(), taken);
    return taken;
  }

  numberOf(label: number, { events, numbers }: Taken): number {
    const known = numbers[label];
    if (known !== undefined) return known;
    const number = this.all.push({ fair: [], ...this.#from[label], events }) - 1;
    this.#originals.push(label);
    assert(number < 2 ** 16, "labels fit into 16 bits");
    numbers[label] = number;
    return number;
  }

  original(label: number): number {
    return this.#originals[label] ?? 0;
  }
}

/** Encodes the graph's steps with new labels. A label shares a word with its target if both fit. */
function encoded(graph: StateGraph, labels: Uint16Array, count: number) {
  const { initial, size, offsets } = graph;
  const shift = shiftFor(size, count);
  const steps = new Uint32Array(graph.steps.length);
  for (let step = 0; step < steps.length; step++) {
    const target = graph.target(step);
    steps[step] = shift === undefined ? target : ((target << shift) | (labels[step] as number)) >>> 0;
  }
  return { initial, size, offsets, steps, shift: shift ?? 0, wide: shift === undefined ? labels : undefined };
}
