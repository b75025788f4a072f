/**
 * Computes the running timers of a product state: those started on the path that first reached it, and not since fired
 * or cleared by a crash. The search does not track timers that are model actions, since those are always available, but
 * the fault-free run needs them.
 */

import { cached } from "../../base/source/index.ts";
import { canonicalText } from "../protocol/runtime/index.ts";
import type { CodeNode, Input, StepEffects } from "./code/node.ts";
import { type RunningTimer, timersOf } from "./code/timers.ts";
import type { ProductState } from "./product-state.ts";

type Running = readonly (readonly RunningTimer[])[];

export class RunningTimers {
  readonly #nodes: readonly CodeNode[];
  /** The timers that run initially, after starting all nodes whose start only sets timers. */
  readonly #first: Running;
  readonly #known = new WeakMap<ProductState, Running>();
  readonly #timers = new Map<StepEffects, readonly RunningTimer[]>();

  constructor(nodes: readonly CodeNode[], first: Running) {
    this.#nodes = nodes;
    this.#first = first;
  }

  in(pair: ProductState): Running {
    // Walk back to the nearest product state with a cached result.
    const path: ProductState[] = [];
    for (let at: ProductState | undefined = pair; at && !this.#known.has(at); at = at.from?.pair) path.push(at);
    for (const one of path.toReversed()) this.#known.set(one, this.#after(one));
    return this.#known.get(pair)!;
  }

  #timersOf(node: CodeNode, effects: StepEffects): readonly RunningTimer[] {
    return cached(this.#timers, effects, () => timersOf(node, effects.steps));
  }

  #after({ from }: ProductState): Running {
    if (!from) return this.#first;
    const before = this.#known.get(from.pair)!;
    const { event } = from;
    if (event.kind === "model") return before;
    if (event.kind === "crash") return before.with(this.#nodes.indexOf(event.node), []);
    const taken = event.kind === "round" ? event.shares : [event];
    return taken.reduce((running, { node, input, effects }) => {
      const at = this.#nodes.indexOf(node);
      if (effects?.interrupted) return running.with(at, []);
      const fired = input.type === "restart" ? [] : withoutFired(running[at]!, input);
      return running.with(at, effects ? restarted(fired, this.#timersOf(node, effects)) : fired);
    }, before);
  }
}

function withoutFired(timers: readonly RunningTimer[], { from: _itself, ...input }: Input): readonly RunningTimer[] {
  const text = timers.length === 0 ? "" : canonicalText(input, "a timer");
  return timers.filter((timer) => timer.text !== text);
}

const restarted = (before: readonly RunningTimer[], started: readonly RunningTimer[]): readonly RunningTimer[] => {
  const timers = new Map([...before, ...started].map((timer) => [timer.text, timer]));
  return [...timers.values()].filter(({ after }) => after !== null);
};
