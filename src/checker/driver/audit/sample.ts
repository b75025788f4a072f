/**
 * Chooses the states that an audit compares. The interpreter has time for a few dozen, so the much faster engine first
 * expands a few hundred, and ranks them by the actions and branches that they use.
 */
import {
  createGenerator,
  type LevelObserver,
  type PackedState,
  type Generator as Random,
  type Stepper,
} from "../../search/index.ts";

export const sameWords = (one: Uint32Array, other: Uint32Array): boolean => one.every((word, at) => word === other[at]);

/** Removes a random item from a list, whose order changes. */
export function takeRandom<T>(list: T[], random: Random): T {
  const at = random(list.length);
  const item = list[at]!;
  list[at] = list.at(-1)!;
  list.pop();
  return item;
}

/** Returns up to `count` of the items, chosen at random. */
export function chooseAtMost<T>(count: number, items: readonly T[], random: Random): readonly T[] {
  const rest = [...items];
  return items.length <= count ? items : Array.from({ length: count }, () => takeRandom(rest, random));
}

const statesPerLevel = 8;
/** A deeper level is sampled with the probability `denseLevels / depth`. */
const denseLevels = 128;
/** Only the start of a larger level is sampled, because the level may be on disk. */
const maxPosition = 100_000;

/** Copies a few states of each level of a search to `kept`. Walks alone would miss the states behind a rare step. */
export function levelSampler(wordCount: number, kept: Uint32Array[]): LevelObserver {
  const random = createGenerator(0, 1);
  return ({ depth, size, chunks }) => {
    if (random(depth) >= denseLevels) return "continue";
    const positions = Array.from({ length: statesPerLevel }, () => random(Math.min(size, maxPosition)));
    let offsets = [...new Set(positions)].map((position) => position * wordCount);
    for (const chunk of chunks()) {
      for (const at of offsets) if (at < chunk.length) kept.push(chunk.slice(at, at + wordCount));
      offsets = offsets.map((at) => at - chunk.length).filter((at) => at >= 0);
      if (offsets.length === 0) break;
    }
    return "continue";
  };
}

/** The cost of expanding a state, besides that of its transitions. */
const transitionsPerExpansion = 4;
/** A transition costs one more for each this many words of a state. */
const wordsPerTransition = 64;

export class Sample {
  /** The first state that was seen with each id. */
  readonly seen = new Map<PackedState["id"], PackedState>();
  /** Later states with one of those ids, but with other words. The search takes each for the first. */
  readonly merged: PackedState[] = [];
  /** The expanded states that were the first to hit a coverage mark, or a combination of marks, and the rest. */
  readonly #ranks: readonly PackedState[][] = [[], [], []];
  readonly #marks = new Set<number>();
  readonly #combinations = new Set<number>();
  /** The states that were seen but not expanded. */
  readonly #waiting: PackedState[] = [];
  readonly #stepper: Stepper;
  readonly #random: Random;
  #transitions = 0;

  constructor(stepper: Stepper, random: Random) {
    this.#stepper = stepper;
    this.#random = random;
  }

  /**
   * Expands states for about `transitions` steps, and returns them with the most informative first. It takes one walk of
   * up to `depth` steps from an initial state, then expands states from the search's levels, and then walks on from
   * states that it has seen.
   */
  explore(
    initial: readonly PackedState[],
    ofLevels: readonly Uint32Array[],
    depth: number,
    transitions: number,
  ): readonly PackedState[] {
    this.#waiting.push(...initial.filter(this.#isNew));
    // The first walk may use the whole allowance, because it is the only one that is likely to reach a final state.
    this.#walk(depth, transitions);
    const endOfLevels = this.#transitions + transitions / 2;
    for (const rest = [...ofLevels]; rest.length > 0 && this.#transitions < endOfLevels; ) {
      const state = this.#stepper.identify(takeRandom(rest, this.#random));
      if (this.#isNew(state)) this.#postpone(this.#expand(state));
    }
    while (this.#waiting.length > 0 && this.#transitions < transitions) this.#walk(depth, transitions);
    return this.#ranks.flat();
  }

  #walk(depth: number, transitions: number): void {
    let state = this.#waiting.length > 0 ? takeRandom(this.#waiting, this.#random) : undefined;
    for (let steps = 1; state; steps++) {
      const next = this.#expand(state);
      const continues = next.length > 0 && steps <= depth && this.#transitions < transitions;
      state = continues ? takeRandom(next, this.#random) : undefined;
      this.#postpone(next);
    }
  }

  #postpone(states: readonly PackedState[]): void {
    for (const state of states) this.#waiting.push(state);
  }

  /** Ranks a state, and returns its new successors. */
  #expand(state: PackedState): PackedState[] {
    const { successors = [], transitions, marks } = this.#stepper.expand(state.words);
    this.#transitions += transitionsPerExpansion + transitions * (1 + state.words.length / wordsPerTransition);
    const marksBefore = this.#marks.size;
    let combination = 0;
    for (let at = marks.indexOf(1); at >= 0; at = marks.indexOf(1, at + 1)) {
      this.#marks.add(at);
      combination = (Math.imul(combination, 1021) + at + 1) | 0;
    }
    const rank = this.#ranks[this.#marks.size > marksBefore ? 0 : this.#combinations.has(combination) ? 2 : 1]!;
    rank.splice(this.#random(rank.length + 1), 0, state);
    this.#combinations.add(combination);
    return successors.filter(this.#isNew);
  }

  readonly #isNew = (state: PackedState): boolean => {
    const first = this.seen.get(state.id);
    if (!first) this.seen.set(state.id, state);
    else if (!sameWords(first.words, state.words)) this.merged.push(state);
    return !first;
  };
}
