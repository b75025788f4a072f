/** The possible outcomes of an event in a product state: a successor, a cut at the model's bounds, or a divergence. */
import type { State } from "../../checker/interpreter/index.ts";
import type { Protocol } from "../protocol/definition/index.ts";
import { Complaint, complaintOf } from "../protocol/runtime/index.ts";
import type { Calls } from "./code/calls.ts";
import { cargoAfter } from "./code/cargo.ts";
import type { Forgeries } from "./code/forgeries.ts";
import type { CodeNode, NodeState } from "./code/node.ts";
import type { Values } from "./code/values.ts";
import type { Explained } from "./model/adversary.ts";
import type { ModelSide } from "./model-side.ts";
import type { Happening, Parting, StatePair } from "./pairs.ts";

export interface Sides {
  readonly nodes: readonly CodeNode[];
  readonly model: ModelSide;
  /** The model with larger bounds, consulted only when the model cannot follow. */
  readonly unbounded: () => ModelSide | undefined;
  readonly values: Values;
  readonly calls: Calls;
  readonly waits?: Protocol["waits"];
  readonly forgeries?: Forgeries | undefined;
  readonly within?: Protocol["within"];
}

/** Evaluates the definition's `within` on the product state after one node has moved. */
export function standingOf(
  { within, nodes, model }: Sides,
  pair: StatePair,
  mover: number,
  after: NodeState,
): boolean | "edge" {
  if (!within) return true;
  const memories = new Map<string, unknown>();
  for (const [at, { up, memory }] of pair.nodes.with(mover, after).entries())
    if (up && !model.isByzantine(pair.states[0]!, nodes[at]!)) memories.set(nodes[at]!.name, memory);
  try {
    return within(memories, nodes[0]!.me.parameters);
  } catch (problem) {
    throw complaintOf("the definition", problem, "within(…)");
  }
}

/** Returns the shared memory as the code sees it. */
export const sharedIn = (
  { model, values }: Sides,
  { states: [state] }: Pick<StatePair, "states">,
): object | undefined => model.memory.shown(state!, (type, value) => values.write(type, value));

export type Successor =
  /** A successor state, with every way in which the model can follow. */
  | {
      readonly kind: "pair";
      readonly pair: StatePair;
      readonly happening: Happening;
      readonly ways: readonly Explained[];
    }
  /** An input without any effect. */
  | { readonly kind: "nothing"; readonly happening: Happening }
  /** `count` steps exceed the model's bounds. */
  | {
      readonly kind: "cut";
      readonly count: number;
      readonly happening?: Happening;
      readonly ways?: readonly Explained[];
    }
  /** A message would have to be lost, but the model has no such fault. */
  | { readonly kind: "unsent"; readonly happening: Happening }
  | { readonly kind: "parting"; readonly parting: Parting };

/** The classification of a step that the model does not follow. */
export type Unfollowed = "nothing" | "unsent" | "cut" | "parting";

export function leftOf(pair: StatePair, happening: Happening, why: Unfollowed): Successor {
  if (why === "parting") return { kind: why, parting: { pair, happening } };
  return why === "cut" ? { kind: why, count: 1, happening } : { kind: why, happening };
}

/** Builds the successor product state. Model states that violate a constraint are not explored further. */
export function reachedBy(
  model: ModelSide,
  pair: StatePair,
  happening: Happening,
  found: readonly Explained[],
  nodes: readonly NodeState[],
): Successor {
  const inside = found.filter(({ state }) => model.isInside(state));
  const [first] = inside;
  if (!first) return { kind: "cut", count: 1, happening, ways: found };
  const states = model.sight.distinct(inside).map(({ state }) => state);
  const from = { pair, happening, steps: first.steps };
  const sent = happening.kind === "code" ? (happening.deed?.meant ?? happening.deed?.sent) : undefined;
  const cargo = cargoAfter(pair.cargo, sent ?? [], first.state, model.mail);
  const next = { nodes, states, cargo, waiting: pair.waiting, depth: pair.depth + 1, from };
  return { kind: "pair", pair: next, happening, ways: found };
}

export const still = (state: State): Explained => ({ state, steps: [] });

/** Returns an `ImplementationError`, so that it can be reported with the path to it, and rethrows any other error. */
export function complaintIn(problem: unknown): Complaint {
  if (problem instanceof Complaint) return problem;
  throw problem;
}
