/**
 * Returns the graph with only the steps that start in `states`, which is enough for behaviours that stay within them.
 */
import type { BitSet } from "./bit-set.ts";
import { StateGraph } from "./graph.ts";

export function stepsFrom(states: BitSet, graph: StateGraph): StateGraph {
  const { initial, size, labels, shift, valuation, valuations } = graph;
  const offsets = new Uint32Array(size + 2);
  const inAll = (state: number) => [graph.offsets[state] as number, graph.offsets[state + 1] as number] as const;
  let count = 0;
  for (let state = 1; state <= size; state++) {
    offsets[state] = count;
    if (!states.has(state)) continue;
    const [start, end] = inAll(state);
    count += end - start;
  }
  offsets[size + 1] = count;
  const steps = new Uint32Array(count);
  const wide = graph.wide && new Uint16Array(count);
  const orbits = graph.orbits && { ...graph.orbits, ofStep: new Uint32Array(count) };
  states.each((state) => {
    const [start, end] = inAll(state);
    steps.set(graph.steps.subarray(start, end), offsets[state]);
    if (graph.wide) wide?.set(graph.wide.subarray(start, end), offsets[state]);
    if (graph.orbits) orbits?.ofStep.set(graph.orbits.ofStep.subarray(start, end), offsets[state]);
  });
  return new StateGraph({ initial, size, labels, offsets, steps, shift, wide, orbits }, { valuation, valuations });
}
