/**
 * Finds the states from which an atom holds permanently: in the state and in every state reachable from it by
 * steps that are not ignored. A step that a bound cut off has an unknown target, so the atom is assumed to become false
 * there.
 */
import { outside, type StateGraph } from "./graph/graph.ts";

/** Returns them in breadth-first order. */
export function permanentStates(
  graph: StateGraph,
  atom: number,
  isIgnored: (events: readonly number[], target: number) => boolean,
): ReadonlySet<number> {
  const { size, offsets, valuation, labels } = graph;
  const isTrue = graph.valuations.map((_row, number) => graph.isTrue(number, atom));
  const lasting: number[] = [];
  for (let state = 1; state <= size; state++) if (isTrue[valuation[state] as number]) lasting.push(state);
  const left = new Set(lasting);
  const sources = new Map<number, number[]>();
  const ended: number[] = [];
  for (const state of lasting) {
    for (let step = offsets[state] as number; step < (offsets[state + 1] as number); step++) {
      const target = graph.target(step);
      if (target === state || isIgnored(labels[graph.label(step)]!.events, target)) continue;
      if (target === outside || !isTrue[valuation[target] as number]) {
        if (left.delete(state)) ended.push(state);
        break;
      }
      const known = sources.get(target);
      if (known) known.push(state);
      else sources.set(target, [state]);
    }
  }
  for (let state = ended.pop(); state !== undefined; state = ended.pop())
    for (const source of sources.get(state) ?? []) if (left.delete(source)) ended.push(source);
  return left;
}
