/**
 * Collects reachable states with short random walks of the compiled engine. Variety matters more than speed: states are
 * grouped by how often each action led to them, and again by a summary of their contents. Most walks resume from a
 * random group, so rare states get their share.
 */
import { cached } from "../../base/support/index.ts";
import { toPlain } from "../../checker/driver/index.ts";
import {
  assembleProbe,
  type Layout,
  openProbe,
  type Probe,
  withSufficientCapacity,
} from "../../checker/engine/index.ts";
import { createMachine, type State } from "../../checker/interpreter/index.ts";
import type { Expr, Model } from "../../language/ir/index.ts";
import { Unsupported } from "../../prover/encoding/index.ts";
import { initialStatesOf } from "../../prover/induction/index.ts";
import type { Budget } from "../budget/index.ts";
import type { Cells } from "../clauses/index.ts";

export interface Sample {
  readonly cells: Cells;
  /** The cells of the state before it. An initial state has its own. */
  readonly before: Cells;
}

export interface WalkRequest {
  /** Its invariants are checked in each state. */
  readonly model: Model;
  /** A value made of Booleans, which are the cells. */
  readonly observed: Expr;
  summaryOf(cells: Cells): Uint8Array;
  readonly count: number;
  /** Returns a number below `limit`. */
  random(limit: number): number;
  readonly budget: Budget;
}

interface Entry extends Sample {
  readonly words: Uint32Array;
  /** How often each action was taken on the way here, up to `maxCounted`. */
  readonly counts: Uint8Array;
}

const maxCounted = 6;
const [freshLength, resumedLength] = [30, 5];

/** `violated`: a state violates an invariant, or a step has a model error. */
export async function walk(request: WalkRequest): Promise<readonly Sample[] | "violated"> {
  const { states } = initialStatesOf(createMachine(request.model));
  if (states.length === 0) return [];
  const { walker } = await withSufficientCapacity(request.model, async (layout) => {
    const walker = new Walker(layout, states, request);
    await walker.run();
    return walker.crowded === undefined ? { walker } : { kind: "crowded", crowded: walker.crowded };
  });
  return walker.isViolated ? "violated" : [...walker.seen.values()].map(({ cells, before }) => ({ cells, before }));
}

function hashOf(words: ArrayLike<number>): number {
  let [high, low] = [1, 7];
  for (let at = 0; at < words.length; at++) {
    high = Math.imul(high ^ words[at]! ^ (high >>> 15), 0x85ebca6b);
    low = Math.imul(low + words[at]! + (low >>> 13), 0xc2b2ae35);
  }
  return (high >>> 0) * 2 ** 20 + (low >>> 12);
}

class Groups {
  readonly #byKey = new Map<number, Entry[]>();
  readonly #lists: Entry[][] = [];

  add(key: Uint8Array, entry: Entry): void {
    cached(this.#byKey, hashOf(key), () => this.#lists[this.#lists.push([]) - 1]!).push(entry);
  }

  /** Each group is equally likely. */
  pick(random: WalkRequest["random"]): Entry | undefined {
    const list = this.#lists[random(this.#lists.length)];
    return list?.[random(list.length)];
  }
}

class Walker {
  readonly seen = new Map<number, Entry>();
  crowded: number | undefined;
  isViolated = false;
  readonly #layout: Layout;
  readonly #initial: readonly State[];
  readonly #request: WalkRequest;
  readonly #probe: Probe;
  readonly #byHistory = new Groups();
  readonly #bySummary = new Groups();
  /** The current state, a random one of its successors so far, and their number. */
  #current: Uint32Array = new Uint32Array();
  readonly #next: Uint32Array;
  #successors = 0;
  #isInside = true;

  constructor(layout: Layout, initial: readonly State[], request: WalkRequest) {
    this.#layout = layout;
    this.#initial = initial;
    this.#request = request;
    this.#next = new Uint32Array(layout.wordCount);
    const violate = () => {
      this.isViolated = true;
    };
    this.#probe = openProbe(
      assembleProbe(layout, [...layout.model.properties.keys()], { observed: request.observed }),
      {
        emit: () => this.#offer(),
        crowded: (network) => {
          this.crowded = network;
        },
        violated: violate,
        failed: violate,
        fail: violate,
      },
    );
  }

  async run(): Promise<void> {
    const { count, random, budget } = this.#request;
    const isOver = () => this.seen.size >= count || this.isViolated || this.crowded !== undefined;
    for (let stale = 0; !isOver() && stale < 100 + this.seen.size / 10; ) {
      await budget.check();
      const known = this.seen.size;
      const groups = [undefined, this.#byHistory, this.#byHistory, this.#bySummary][Math.min(3, random(8))];
      const resumed = groups?.pick(random);
      let entry = resumed ?? this.#start();
      const weights = this.#probe.actions.map(() => 10 ** random(3));
      for (let left = resumed ? resumedLength : freshLength; entry && left > 0 && !isOver(); left--)
        entry = this.#step(entry, [...weights]);
      stale = this.seen.size > known ? 0 : stale + 1;
    }
  }

  #start(): Entry | undefined {
    const state = this.#initial[this.#request.random(this.#initial.length)]!;
    const words = this.#layout.encode(toPlain(this.#layout, state));
    this.#request.budget.spend("step", 30);
    if (words instanceof Uint32Array) return this.#visit(words, true);
    this.crowded = words.crowded;
    return undefined;
  }

  #offer(): void {
    const { successor } = this.#probe;
    const isSame = successor.every((word, at) => word === this.#current[at]);
    if (isSame || this.#request.random(++this.#successors) > 0) return;
    this.#next.set(successor);
    this.#isInside = this.#probe.inside() === 1;
  }

  /** Takes a random step that changes the state. Undefined if there is none, or if a constraint ends the walk. */
  #step(from: Entry, weights: number[]): Entry | undefined {
    this.#current = from.words;
    this.#successors = 0;
    this.#probe.load(from.words);
    for (let total = weights.reduce((sum, weight) => sum + weight, 0); total > 0; ) {
      let action = 0;
      for (let rest = this.#request.random(total); rest >= weights[action]!; action++) rest -= weights[action]!;
      this.#probe.actions[action]!();
      this.#request.budget.spend("step", 1 + this.#successors / 4);
      if (this.crowded !== undefined) return undefined;
      if (this.#successors > 0) return this.#visit(this.#next, this.#isInside, from, action);
      total -= weights[action]!;
      weights[action] = 0;
    }
    return undefined;
  }

  #visit(words: Uint32Array, isInside: boolean, from?: Entry, action = 0): Entry | undefined {
    const key = hashOf(words);
    if (!this.seen.has(key)) {
      const counts = from?.counts.slice() ?? new Uint8Array(this.#probe.actions.length);
      if (from) counts[action] = Math.min(maxCounted, counts[action]! + 1);
      const cells = this.#observe(words);
      const entry = { words: words.slice(), counts, cells, before: from?.cells ?? cells };
      this.seen.set(key, entry);
      if (isInside) this.#byHistory.add(counts, entry);
      if (isInside) this.#bySummary.add(this.#request.summaryOf(cells), entry);
    }
    return isInside ? this.seen.get(key) : undefined;
  }

  #observe(words: Uint32Array): Cells {
    this.#probe.load(words);
    for (const check of this.#probe.properties.values()) check();
    const values = this.#probe.observe();
    if (!values) throw new Unsupported("a definition that has no value in a reachable state");
    this.#request.budget.spend("cell", values.length + 500);
    const cells = new Int32Array((values.length + 31) >> 5);
    for (let at = 0; at < values.length; at++) cells[at >> 5]! |= values[at]! << at;
    return cells;
  }
}
