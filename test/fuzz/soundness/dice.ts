/**
 * Where random models get their chances from: a generator asks for numbers one after the other, and the same seed gives the
 * same answers. The numbers come from fast-check, without its bias towards small and extreme values, which would make most
 * models trivial.
 */
import fc from "fast-check";

export class Dice {
  readonly #below: (most: number) => number;
  /** In a swarm: by maker, what its weight is multiplied by. */
  #tastes: Map<string, number> | undefined;
  /** How many makers are at work. */
  #depth = 0;

  /** `below(n)` gives one of 0..n-1, all equally likely. */
  constructor(below: (most: number) => number) {
    this.#below = below;
  }

  /** One of low..high; of very many, one near their ends. */
  between(low: number, high: number): number {
    if (high - low < 2 ** 31 - 1) return low + this.#below(high - low + 1);
    return this.chance(50) ? low + this.#below(1000) : high - this.#below(1000);
  }

  /** True in so many cases out of a hundred. */
  chance(percent: number): boolean {
    return this.#below(100) < percent;
  }

  one<T>(list: readonly T[]): T {
    const item = list[this.#below(list.length)];
    if (item === undefined) throw new Error("there is nothing to choose from");
    return item;
  }

  /** Every item with its own chance. */
  some<T>(list: readonly T[], percent: number): T[] {
    return list.filter(() => this.chance(percent));
  }

  /**
   * From now on some makers are all but left out and some preferred, the same ones each time: what needs much of one thing and none of
   * another is seldom drawn from a fixed mix (Groce and others, "Swarm testing", 2012).
   */
  swarm(): void {
    this.#tastes = new Map();
  }

  #taste(maker: string): number {
    // One that is preferred may call itself for ever.
    if (!this.#tastes || this.#depth > 6) return 1;
    const taste = this.#tastes.get(maker) ?? this.one([1, 30, 30, 150]);
    this.#tastes.set(maker, taste);
    return taste;
  }

  /** One of the makers, by weight; when it makes nothing, another one. The last resort is `otherwise`. */
  made<T>(makers: readonly (readonly [weight: number, make: () => T | undefined])[], otherwise: () => T): T {
    let rest = makers
      .map(([weight, make], at) => [weight * this.#taste(`${at} of ${makers.length}`), make] as const)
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

/** Models are made small by their own means, so nothing is remembered for shrinking, which takes `fc.gen` most of its time. */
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

/** Whatever `make` makes of random numbers. */
export const madeWithDice = <T>(make: (dice: Dice) => T): fc.Arbitrary<T> => new Rolls().map(make);

/** Number `run` of what `make` makes of `seed`. */
export function rolled<T>(make: (dice: Dice) => T, seed: number, run: number): T {
  return fc.sample(madeWithDice(make), { seed: (Math.imul(seed, 1_000_003) + run) | 0, numRuns: 1 })[0] as T;
}
