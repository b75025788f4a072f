/** Finds the atoms and events that are constant across a graph, so that formulas can be simplified. */

import type { StateGraph } from "../graph/graph.ts";
import type { ConstantLookup } from "./formula.ts";

const cache = new WeakMap<StateGraph, ConstantLookup>();

export function constantsIn(graph: StateGraph): ConstantLookup {
  const known = cache.get(graph) ?? findConstants(graph);
  cache.set(graph, known);
  return known;
}

function findConstants({ valuations, labels }: StateGraph): ConstantLookup {
  const [first = new Uint32Array()] = valuations;
  const everywhere = first.slice();
  const somewhere = first.slice();
  for (const row of valuations)
    for (let word = 0; word < row.length; word++) {
      everywhere[word] = (everywhere[word] as number) & (row[word] as number);
      somewhere[word] = (somewhere[word] as number) | (row[word] as number);
    }
  const taken = new Set(labels.flatMap(({ events }) => events));
  return (of, number) => {
    if (of === "taken") return taken.has(number) ? undefined : false;
    const isIn = (row: Uint32Array) => ((row[number >>> 5] ?? 0) & (1 << (number & 31))) !== 0;
    if (isIn(everywhere)) return true;
    return isIn(somewhere) ? undefined : false;
  };
}
