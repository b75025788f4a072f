/**
 * Computes the running timers of a product state: those started on the path that first reached it, and not since fired
 * or cleared by a crash. The search does not track timers that are model actions, since those are always available, but
 * the fault-free run needs them.
 */

import { cached } from "../../base/source/index.ts";
import { dataText } from "../protocol/runtime/index.ts";
import type { CodeNode, Deed, Input } from "./code/node.ts";
import { type RunningTimer, timersOf } from "./code/timers.ts";
import type { StatePair } from "./pairs.ts";

type Running = readonly (readonly RunningTimer[])[];

export class RunningTimers {
  readonly #nodes: readonly CodeNode[];
  /** The timers that run initially, after starting all nodes whose start only sets timers. */
  readonly #first: Running;
  readonly #known = new WeakMap<StatePair, Running>();
  readonly #timers = new Map<Deed, readonly RunningTimer[]>();

  constructor(nodes: readonly CodeNode[], first: Running) {
    this.#nodes = nodes;
    this.#first = first;
  }

  in(pair: StatePair): Running {
    // Walk back to the nearest product state with a cached result.
    const way: StatePair[] = [];
    for (let at: StatePair | undefined = pair; at && !this.#known.has(at); at = at.from?.pair) way.push(at);
    for (const one of way.toReversed()) this.#known.set(one, this.#after(one));
    return this.#known.get(pair)!;
  }

  #timersOf(node: CodeNode, deed: Deed): readonly RunningTimer[] {
    return cached(this.#timers, deed, () => timersOf(node, deed.steps));
  }

  #after({ from }: StatePair): Running {
    if (!from) return this.#first;
    const before = this.#known.get(from.pair)!;
    const { happening } = from;
    if (happening.kind === "model") return before;
    if (happening.kind === "crash") return before.with(this.#nodes.indexOf(happening.node), []);
    const taken = happening.kind === "round" ? happening.shares : [happening];
    return taken.reduce((running, { node, input, deed }) => {
      const at = this.#nodes.indexOf(node);
      if (deed?.interrupted) return running.with(at, []);
      const fired = input.type === "restart" ? [] : withoutFired(running[at]!, input);
      return running.with(at, deed ? restarted(fired, this.#timersOf(node, deed)) : fired);
    }, before);
  }
}

function withoutFired(timers: readonly RunningTimer[], { from: _itself, ...input }: Input): readonly RunningTimer[] {
  const text = timers.length === 0 ? "" : dataText(input, "a timer");
  return timers.filter((timer) => timer.text !== text);
}

const restarted = (before: readonly RunningTimer[], started: readonly RunningTimer[]): readonly RunningTimer[] => {
  const timers = new Map([...before, ...started].map((timer) => [timer.text, timer]));
  return [...timers.values()].filter(({ after }) => after !== null);
};
