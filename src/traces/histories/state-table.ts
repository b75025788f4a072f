/**
 * Interns an object's states as small integers and caches the transitions between them, so that the search compares
 * only numbers. A V8 map holds at most 2^24 entries, so the table uses as many maps as it needs.
 */
import { canonical, type Datum } from "./datum.ts";
import type { Effect } from "./sequential-object.ts";

const entriesPerMap = 2 ** 23;
const maxCached = 2 ** 16;
/** The approximate memory cost of a state, excluding its text. */
const bytesPerState = 120;

/** Returned by `next` if the effect is not valid in the state. */
export const noState = -1;

/** The states that a search has encountered, identified by number. */
export interface States {
  readonly initial: number;
  /** Memory used, roughly. */
  readonly bytes: number;
  state(number: number): Datum;
  /** Returns the state that results from applying `effect` to `state`, or `noState`. */
  next(state: number, effect: number): number;
  /** Returns false only for states from which the remaining operations cannot be linearized. True is inconclusive. */
  isViable(state: number): boolean;
}

export class StateTable implements States {
  readonly initial: number;
  readonly #viabilityTest: ((state: Datum) => boolean) | undefined;
  readonly #viability: boolean[] = [];
  readonly #states: Datum[] = [];
  readonly #maps: Map<string, number>[] = [new Map()];
  readonly #effects: readonly Effect[];
  readonly #mapCapacity: number;
  /** A direct-mapped cache of transitions. Each entry is three words: state, effect, next state. */
  readonly #cache: Int32Array;
  readonly #cacheMask: number;
  #characters = 0;

  constructor(
    effects: readonly Effect[],
    initial: Datum,
    viabilityTest?: (state: Datum) => boolean,
    mapCapacity = entriesPerMap,
  ) {
    this.#viabilityTest = viabilityTest;
    this.#effects = effects;
    this.#mapCapacity = mapCapacity;
    const cached = Math.min(maxCached, 2 ** Math.ceil(Math.log2(64 * (effects.length + 1))));
    this.#cache = new Int32Array(3 * cached).fill(noState);
    this.#cacheMask = cached - 1;
    this.initial = this.number(initial);
  }

  /** The approximate memory used by all states. */
  get bytes(): number {
    return this.#states.length * bytesPerState + 4 * this.#characters;
  }

  isViable(state: number): boolean {
    if (!this.#viabilityTest) return true;
    this.#viability[state] ??= this.#viabilityTest(this.state(state));
    return this.#viability[state];
  }

  state(number: number): Datum {
    return this.#states[number] ?? null;
  }

  number(state: Datum): number {
    // Long strings are common, and a leading quote is enough to distinguish them from other values without escaping.
    const key = typeof state === "string" ? `"${state}` : canonical(state);
    for (const map of this.#maps) {
      const found = map.get(key);
      if (found !== undefined) return found;
    }
    let last = this.#maps.at(-1);
    if (!last || last.size >= this.#mapCapacity) {
      last = new Map();
      this.#maps.push(last);
    }
    last.set(key, this.#states.length);
    this.#characters += key.length;
    return this.#states.push(state) - 1;
  }

  next(state: number, effect: number): number {
    const at = 3 * (((Math.imul(state, 0x9e3779b1) ^ Math.imul(effect, 0x85ebca6b)) >>> 12) & this.#cacheMask);
    if (this.#cache[at] === state && this.#cache[at + 1] === effect) return this.#cache[at + 2] ?? noState;
    const before = this.state(state);
    const after = this.#effects[effect]?.apply(before);
    const next = after === undefined ? noState : after === before ? state : this.number(after);
    this.#cache[at] = state;
    this.#cache[at + 1] = effect;
    this.#cache[at + 2] = next;
    return next;
  }
}
