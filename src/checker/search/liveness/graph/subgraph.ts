/**
 * Returns the subgraph of the states in which `atom` is true. Steps to other states become cut-off steps. The remaining
 * states are renumbered, because the liveness search assumes that every state of a graph is reachable.
 */
import { GraphDraft, StateGraph } from "./graph.ts";

export function subgraphWhere(graph: StateGraph, atom: number): StateGraph {
  const { offsets, orbits, valuations } = graph;
  const numbers = new Uint32Array(graph.size + 1);
  let states = 0;
  for (let state = 1; state <= graph.size; state++)
    if (graph.isTrue(graph.valuation[state] as number, atom)) numbers[state] = ++states;
  const draft = new GraphDraft(
    { states, steps: graph.steps.length, hasMore: false },
    graph.labels,
    0,
    orbits?.annotations,
  );
  for (const state of graph.initial) if (numbers[state]) draft.initial.push(numbers[state]);
  for (let state = 1; state <= graph.size; state++) {
    if (numbers[state] === 0) continue;
    draft.startState();
    for (let step = offsets[state] as number; step < (offsets[state + 1] as number); step++) {
      if (orbits) draft.orbits!.ofStep[draft.stepCount] = orbits.ofStep[step] as number;
      draft.addStep(numbers[graph.target(step)] as number, graph.label(step));
    }
  }
  const valuation = graph.valuation.filter((_row, state) => state === 0 || numbers[state] !== 0);
  return new StateGraph(draft.finish(), { valuation, valuations });
}
