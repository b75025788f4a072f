/**
 * A deliberately naive breadth-first search of a reference model, which computes the same statistics as the checker.
 */
import type { Label } from "./actions.ts";
import type { Twin } from "./model.ts";
import { keyOf, type Notes, type State } from "./state.ts";

export interface Edge {
  readonly label: Label;
  readonly to: number;
}

export interface Node {
  readonly state: State;
  /** Initial states have depth 1. */
  readonly depth: number;
  readonly isInside: boolean;
  edges: readonly Edge[];
  /** Steps that are cut by a bound. */
  cuts: readonly Label[];
  /** Labels of branches that end in a model error or a failed assertion. */
  failures: readonly Label[];
}

export interface Graph {
  readonly nodes: readonly Node[];
  readonly starts: readonly number[];
  /** Statistics as the checker reports them. `states` counts only states inside the constraints. */
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  readonly cut: number;
  readonly notes: Notes;
}

/** Returns undefined if the state limit is exceeded, or the number of transitions exceeds 12 times that limit. */
export function explore(twin: Twin, inside: (state: State) => boolean, most: number): Graph | undefined {
  const notes: Notes = { orderShows: false, budget: { left: 60 * most } };
  const nodes: Node[] = [];
  const numbers = new Map<string, number>();
  let [transitions, cut, states, depth] = [0, 0, 0, 0];
  const arrive = (state: State, level: number): number => {
    transitions += 1;
    const key = keyOf(state);
    const known = numbers.get(key);
    if (known !== undefined) {
      if (!nodes[known]!.isInside) cut += 1;
      return known;
    }
    const isInside = inside(state);
    numbers.set(key, nodes.length);
    if (isInside) {
      states += 1;
      depth = level;
    } else cut += 1;
    return nodes.push({ state, depth: level, isInside, edges: [], cuts: [], failures: [] }) - 1;
  };
  const starts = twin.starts().map((state) => arrive(state, 1));
  for (const node of nodes) {
    if (states > most || transitions > most * 12) return undefined;
    if (!node.isInside) continue;
    const steps = twin.steps(node.state, notes);
    node.cuts = steps.flatMap(({ kind, label }) => (kind === "cut" ? [label] : []));
    node.failures = steps.flatMap(({ kind, label }) => (kind === "failed" ? [label] : []));
    cut += node.cuts.length;
    node.edges = steps.flatMap((step) =>
      step.kind === "to" ? [{ label: step.label, to: arrive(step.to, node.depth + 1) }] : [],
    );
  }
  return { nodes, starts: [...new Set(starts)], states, transitions, depth, cut, notes };
}
