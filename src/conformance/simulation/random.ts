/** Seeded random choices for simulations. */
import { sfc32 } from "../../base/random/index.ts";

/** A deterministic source of random values: the same seed always gives the same sequence. */
export interface Random {
  /** Returns a number in `[0, 1)`. */
  fraction(): number;
  /** Returns an integer in `[low, high]`. */
  between(low: number, high: number): number;
  chance(probability: number): boolean;
  pick<Item>(items: readonly Item[]): Item;
  /**
   * Derives a separate generator. Each part of a simulation has its own, so an extra draw in one part does not affect
   * the others.
   */
  fork(): Random;
}

const warmUp = 12;

export function createRandom(seed: number): Random {
  const next = sfc32([seed, Math.floor(seed / 2 ** 32), 0x9e3779b9], warmUp);
  const fraction = () => next() / 2 ** 32;
  const between = (low: number, high: number) => low + Math.floor(fraction() * (high - low + 1));
  return {
    fraction,
    between,
    chance: (probability) => fraction() < probability,
    pick: (items) => {
      const item = items[between(0, items.length - 1)];
      if (item === undefined) throw new RangeError("cannot pick from an empty list");
      return item;
    },
    fork: () => createRandom(next() * 2 ** 20 + (next() >>> 12)),
  };
}
