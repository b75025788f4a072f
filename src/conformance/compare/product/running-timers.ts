/**
 * Computes the running timers of a product state: those started on a path to it, and not since fired or cleared by a
 * crash. The search does not track timers that are model actions, since those are always available, but the fault-free
 * run needs them.
 */

import { Interner, PairMemo } from "../../../base/row-search/index.ts";
import { cached } from "../../../base/support/index.ts";
import type { CodeNode, Input, StepEffects } from "../code/node.ts";
import { deliveredText, type RunningTimer, timersOf } from "../code/timers.ts";
import type { ProductEvent, ProductState } from "./product-state.ts";

/** What an event does to the timers of one node. */
interface TimerEffect {
  readonly node: number;
  /** Whether all of its timers are cleared first. */
  readonly clears: boolean;
  /** The `deliveredText` of the input. One timer with this text has fired. */
  readonly fired: string;
  /** The timers that it starts or stops. */
  readonly changed: readonly RunningTimer[];
}

/** Numbers the effects of events on timers. An event without any has the id 0. */
export class TimerEffects {
  readonly #nodes: readonly CodeNode[];
  readonly #effects = new Interner<readonly TimerEffect[]>();
  readonly #bySteps = new WeakMap<StepEffects, number>();

  constructor(nodes: readonly CodeNode[]) {
    this.#nodes = nodes;
    this.#intern([]);
  }

  idOf(event: ProductEvent): number {
    switch (event.kind) {
      case "model":
        return 0;
      case "crash":
        return this.#intern([{ node: this.#nodes.indexOf(event.node), clears: true, fired: "", changed: [] }]);
      case "round":
        return this.#intern(event.shares.map(({ node, input, effects }) => this.#effectOf(node, input, effects)));
      case "code":
        return cached(this.#bySteps, event.effects!, () =>
          this.#intern([this.#effectOf(event.node, event.input, event.effects!)]),
        );
    }
  }

  get(id: number): readonly TimerEffect[] {
    return this.#effects.values[id]!;
  }

  #effectOf(code: CodeNode, input: Input, { interrupted, steps, after }: StepEffects): TimerEffect {
    const node = this.#nodes.indexOf(code);
    if (interrupted) return { node, clears: true, fired: "", changed: [] };
    const text = deliveredText(input);
    // An input from another sender stands only for a timer that is not tracked.
    const isOther = input.from !== code.name && after.timers.some((timer) => deliveredText(timer) === text);
    const fired = isOther ? "" : text;
    return { node, clears: input.type === "restart", fired, changed: timersOf(code, steps) };
  }

  #intern(effects: readonly TimerEffect[]): number {
    const texts = effects.map(({ node, clears, fired, changed }) => `${node} ${clears} ${fired} ${keyOf(changed)}`);
    return this.#effects.idOf(texts.join("\n"), () => effects);
  }
}

/** The id of the empty list of timers. */
export const noTimers = 0;

/** Numbers the sets of running timers of all nodes. The initial one has the id 0. */
export class RunningTimers {
  readonly effects: TimerEffects;
  readonly #lists = new Interner<readonly RunningTimer[]>();
  readonly #all = new Interner<readonly number[]>();
  readonly #after = new PairMemo((running, effect) => this.#apply(running, effect));
  readonly #known = new WeakMap<ProductState, number>();

  /** `first` holds the timers that run after starting all nodes whose start only sets timers. */
  constructor(effects: TimerEffects, first: readonly (readonly RunningTimer[])[]) {
    this.effects = effects;
    this.#listOf([]);
    this.#intern(first.map((timers) => this.#listOf(timers)));
  }

  /** Whether any set that was computed so far has a timer. */
  get hasTimers(): boolean {
    return this.#lists.values.length > 1;
  }

  /** Returns the timers in a list. */
  list(id: number): readonly RunningTimer[] {
    return this.#lists.values[id]!;
  }

  /** Returns the id of each node's list of timers. */
  get(running: number): readonly number[] {
    return this.#all.values[running]!;
  }

  /** `effect` is an id from `TimerEffects`. */
  after(running: number, effect: number): number {
    return effect === 0 ? running : this.#after.get(running, effect);
  }

  /** Whether every timer of the set `some` also runs in the set `all`, whatever its duration. */
  includes(all: number, some: number): boolean {
    return this.get(some).every((list, at) => {
      const others = this.list(this.get(all)[at]!);
      return this.list(list).every(({ text }) => others.some((other) => other.text === text));
    });
  }

  /** Returns the running timers at the end of a product state's path. */
  along(state: ProductState): number {
    // Walk back to the nearest product state with a cached result.
    const path: ProductState[] = [];
    let at = state;
    for (; at.from && !this.#known.has(at); at = at.from.pair) path.push(at);
    let running = this.#known.get(at) ?? 0;
    for (const one of path.toReversed()) {
      running = this.after(running, this.effects.idOf(one.from!.event));
      this.#known.set(one, running);
    }
    return running;
  }

  #apply(running: number, effect: number): number {
    const lists = [...this.get(running)];
    for (const { node, clears, fired, changed } of this.effects.get(effect)) {
      const before = clears ? [] : this.list(lists[node]!);
      const expired = before.find(({ input }) => deliveredText(input) === fired);
      const kept = before.filter((timer) => timer !== expired);
      const timers = new Map([...kept, ...changed].map((timer) => [timer.text, timer]));
      lists[node] = this.#listOf([...timers.values()].filter(({ after }) => after !== null));
    }
    return this.#intern(lists);
  }

  #listOf(timers: readonly RunningTimer[]): number {
    const sorted = timers.toSorted((one, other) => (one.text < other.text ? -1 : 1));
    return this.#lists.idOf(keyOf(sorted), () => sorted);
  }

  #intern(lists: readonly number[]): number {
    return this.#all.idOf(lists.join(), () => lists);
  }
}

const keyOf = (timers: readonly RunningTimer[]): string =>
  timers.map(({ text, after }) => `${text}@${JSON.stringify(after)}`).join();
