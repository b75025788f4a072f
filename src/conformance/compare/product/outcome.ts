/** The possible outcomes of an event in a product state: a successor, a cut at the model's bounds, or a divergence. */

import type { State } from "../../../checker/interpreter/index.ts";
import type { Protocol } from "../../protocol/definition/index.ts";
import { ImplementationError, wrapThrown } from "../../protocol/runtime/index.ts";
import type { CallResult, Calls } from "../code/calls.ts";
import { type ExtraPayloads, extraPayloadsAfter, withoutSynchronous } from "../code/extra-payloads.ts";
import type { Forgeries } from "../code/forgeries.ts";
import type { CodeNode, Input } from "../code/node.ts";
import type { NodeState } from "../code/node-state.ts";
import type { Values } from "../code/values.ts";
import type { ReadRecorder } from "../memo/read-recorder.ts";
import type { Explained } from "../model/adversary.ts";
import type { Bound } from "../model/bound.ts";
import type { LargerModels } from "./larger-models.ts";
import type { ModelSide } from "./model-side.ts";
import type { Divergence, ProductEvent, ProductState } from "./product-state.ts";

export interface Sides {
  readonly nodes: readonly CodeNode[];
  readonly model: ModelSide;
  /** The models with larger bounds, consulted only when the model cannot follow. */
  readonly unbounded: () => LargerModels<ModelSide> | undefined;
  /** In a walk, whose `model` has raised bounds: the model with those that the code was told. */
  readonly declared?: () => ModelSide;
  readonly values: Values;
  readonly calls: Calls;
  readonly waits?: Protocol["waits"];
  readonly forgeries?: Forgeries | undefined;
  readonly within?: Within | undefined;
  /** Records what the machines of both models read. The transition tables need it. */
  readonly recorder?: ReadRecorder;
}

/** The answer of the definition's `within`. */
export type WithinResult = boolean | "edge";

/** Evaluates the definition's `within` on the product state in which the node `mover` has reached `after`. */
export type Within = (pair: ProductState, mover: number, after: NodeState) => WithinResult;

/** Adapts the definition's `within` to product states. */
export const withinOf =
  (within: NonNullable<Protocol["within"]>, nodes: readonly CodeNode[], model: ModelSide): Within =>
  (pair, mover, after) => {
    const memories = new Map<string, unknown>();
    for (const [at, { up, memory }] of pair.nodes.with(mover, after).entries())
      if (up && !model.isByzantine(pair.states[0]!, nodes[at]!)) memories.set(nodes[at]!.name, memory);
    try {
      const answer = within(memories, nodes[0]!.me.parameters);
      return answer === "edge" ? answer : Boolean(answer);
    } catch (problem) {
      throw wrapThrown("the definition", problem, "within(…)");
    }
  };

/** Returns the shared memory as the code sees it. */
export const sharedIn = (
  { model, values }: Pick<Sides, "model" | "values">,
  { states: [state] }: Pick<ProductState, "states">,
): object | undefined => model.memory.shown(state!, (type, value) => values.write(type, value));

export const startOf = ({ name }: CodeNode): Input => ({ type: "start", from: name });

/** Returns the results of a node's first start in this state of the model, one for each choice of readings. */
export function firstStartsOf(sides: Sides, node: CodeNode, state: State): readonly CallResult[] {
  const [first, shared] = [node.first(), sharedIn(sides, { states: [state] })];
  return node.readings
    .choices("start", first.history, state)
    .map((readings) => sides.calls.take(node, first, startOf(node), shared, readings));
}

export type Successor =
  /** A successor state, with every way in which the model can follow. */
  | {
      readonly kind: "pair";
      readonly pair: ProductState;
      readonly event: ProductEvent;
      readonly ways: readonly Explained[];
    }
  /** An input without any effect. */
  | { readonly kind: "nothing"; readonly event: ProductEvent }
  /** `count` steps exceed `bound`. */
  | {
      readonly kind: "cut";
      readonly count: number;
      readonly bound: Bound;
      readonly event?: ProductEvent;
      readonly ways?: readonly Explained[];
    }
  /** A message would have to be lost, but the model has no such fault. */
  | { readonly kind: "unsent"; readonly event: ProductEvent }
  | { readonly kind: "divergence"; readonly divergence: Divergence };

/** The classification of a step that the model does not follow. For a cut step, it is the bound. */
export type Unfollowed = "nothing" | "unsent" | "divergence" | Bound;

export function unfollowedSuccessor(pair: ProductState, event: ProductEvent, why: Unfollowed): Successor {
  if (why === "divergence") return { kind: why, divergence: { pair, event } };
  return typeof why === "string" ? { kind: why, event } : { kind: "cut", count: 1, bound: why, event };
}

/** Counts the model's own cut steps by their bound. `cuts` has one entry for each step. */
export const cutSuccessors = (cuts: readonly Bound[]): readonly Successor[] =>
  [...new Set(cuts)].map((bound) => ({ kind: "cut", count: cuts.filter((one) => one === bound).length, bound }));

/** Builds the successor product state. Model states that violate a constraint are not explored further. */
export function reachedBy(
  model: ModelSide,
  pair: ProductState,
  event: ProductEvent,
  found: readonly Explained[],
  nodes: readonly NodeState[],
): Successor {
  const inside = found.filter(({ state }) => model.satisfiesConstraints(state));
  const [first] = inside;
  if (!first)
    return { kind: "cut", count: 1, bound: model.cutCauses.ofConstraints(found[0]!.state)!, event, ways: found };
  model.cutCauses.noteDrops(first.steps);
  const states = model.projection.distinct(inside).map(({ state }) => state);
  const from = { pair, event, steps: first.steps };
  const payload = payloadsAfter(model, pair, event, first.state);
  const next = { nodes, states, payload, waiting: pair.waiting, depth: pair.depth + 1, from };
  return { kind: "pair", pair: next, event, ways: found };
}

function payloadsAfter(model: ModelSide, pair: ProductState, event: ProductEvent, state: State): ExtraPayloads {
  const mail = model.inFlightMessages;
  if (event.kind === "round") {
    const sent = event.shares.flatMap(({ effects }) => effects.sent);
    return extraPayloadsAfter(withoutSynchronous(pair.payload, pair.states[0]!, mail), sent, state, mail);
  }
  const sent = event.kind === "code" ? (event.effects?.intendedSends ?? event.effects?.sent) : undefined;
  return extraPayloadsAfter(pair.payload, sent ?? [], state, mail);
}

/** Appends an event without an effect to the path of a product state. It may still fire or stop a timer. */
export const afterIdleEvent = (pair: ProductState, event: ProductEvent): ProductState => ({
  ...pair,
  depth: pair.depth + 1,
  from: { pair, event, steps: [] },
});

export const withoutSteps = (state: State): Explained => ({ state, steps: [] });

/**
 * Returns `problem` if it is an error in the code under test, which is reported with its trace. Rethrows any other
 * error.
 */
export function asImplementationError(problem: unknown): ImplementationError {
  if (problem instanceof ImplementationError) return problem;
  throw problem;
}
