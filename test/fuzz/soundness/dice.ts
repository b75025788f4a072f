/**
 * The source of randomness for the model generators; the same seed gives the same sequence. The numbers come from
 * fast-check, without its bias towards small and extreme values, which would make most models trivial.
 */
import fc from "fast-check";

export class Dice {
  readonly #below: (most: number) => number;
  /** In swarm mode, the weight multiplier of each generator. */
  #multipliers: Map<string, number> | undefined;
  /** Nesting depth of `made` calls. */
  #depth = 0;

  /** `below(n)` returns a uniformly distributed integer in 0..n-1. */
  constructor(below: (most: number) => number) {
    this.#below = below;
  }

  /** An integer in low..high. For a huge range, it is close to one of the ends. */
  between(low: number, high: number): number {
    if (high - low < 2 ** 31 - 1) return low + this.#below(high - low + 1);
    return this.chance(50) ? low + this.#below(1000) : high - this.#below(1000);
  }

  /** True with the given probability. */
  chance(percent: number): boolean {
    return this.#below(100) < percent;
  }

  one<T>(list: readonly T[]): T {
    const item = list[this.#below(list.length)];
    if (item === undefined) throw new Error("cannot choose from an empty list");
    return item;
  }

  /** Keeps each item independently with the given probability. */
  some<T>(list: readonly T[], percent: number): T[] {
    return list.filter(() => this.chance(percent));
  }

  /**
   * Turns on swarm testing (Groce et al., "Swarm testing", 2012): for the rest of this model, some generators are
   * nearly disabled and others are favoured. A fixed mix rarely produces cases that need a lot of one feature and none
   * of another.
   */
  swarm(): void {
    this.#multipliers = new Map();
  }

  /** Whether generators are nested so deeply that a recursive one should return a constant. */
  get isDeep(): boolean {
    return this.#depth > 40;
  }

  #multiplier(maker: string): number {
    // A favoured recursive generator might never terminate, so deep calls use the plain weights.
    if (!this.#multipliers || this.#depth > 6) return 1;
    const multiplier = this.#multipliers.get(maker) ?? this.one([1, 30, 30, 150]);
    this.#multipliers.set(maker, multiplier);
    return multiplier;
  }

  /** Calls a generator chosen by weight. If it returns undefined, tries another, and finally `otherwise`. */
  made<T>(makers: readonly (readonly [weight: number, make: () => T | undefined])[], otherwise: () => T): T {
    let rest = makers
      .map(([weight, make], at) => [weight * this.#multiplier(`${at} of ${makers.length}`), make] as const)
      .filter(([weight]) => weight > 0);
    while (rest.length > 0) {
      let at = this.#below(rest.reduce((sum, [weight]) => sum + weight, 0));
      const chosen = rest.find(([weight]) => {
        at -= weight;
        return at < 0;
      });
      this.#depth += 1;
      const result = chosen?.[1]();
      this.#depth -= 1;
      if (result !== undefined) return result;
      rest = rest.filter((maker) => maker !== chosen);
    }
    return otherwise();
  }
}

/**
 * An arbitrary without shrinking. Models have their own shrinkers, and `fc.gen` spends most of its time recording
 * shrink data.
 */
class Rolls extends fc.Arbitrary<Dice> {
  generate(random: fc.Random): fc.Value<Dice> {
    const own = random.clone();
    return new fc.Value(new Dice((most) => (most <= 1 ? 0 : own.nextInt(0, most - 1))), undefined);
  }

  canShrinkWithoutContext(_value: unknown): _value is Dice {
    return false;
  }

  shrink(): fc.Stream<fc.Value<Dice>> {
    return fc.Stream.nil();
  }
}

/** Wraps a generator as a fast-check arbitrary. */
export const madeWithDice = <T>(make: (dice: Dice) => T): fc.Arbitrary<T> => new Rolls().map(make);

/** The value that `make` generates for the given seed and run number. */
export function rolled<T>(make: (dice: Dice) => T, seed: number, run: number): T {
  return fc.sample(madeWithDice(make), { seed: (Math.imul(seed, 1_000_003) + run) | 0, numRuns: 1 })[0] as T;
}
