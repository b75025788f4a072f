/** Chooses the values of the parameters for which the prover looks for a counterexample to induction. */
import { distinct } from "../../base/support/index.ts";
import { evaluateSize, type Model, parametersIn, type Sizes } from "../../language/ir/index.ts";

export type Values = ReadonlyMap<string, number>;

/** The most processes of one type that are tried. Some bugs need seven nodes. */
const maxProcesses = 8;

export const keyOf = (values: Values): string => [...values.values()].join();

export class Instances {
  readonly defaults: Values;
  /** The parameters that the number of processes depends on. */
  readonly counts: readonly string[];
  readonly #sizes: Sizes;

  constructor({ sizes, processes }: Model) {
    this.#sizes = sizes!;
    this.defaults = new Map(
      sizes!.parameters.flatMap((one) => (one.kind === "arbitrary" ? [[one.name, one.value]] : [])),
    );
    this.counts = [...new Set(processes.flatMap((kind) => parametersIn(sizes!.boundsOf(kind)?.high ?? 0)))];
  }

  /** The instances with up to two processes of each type, smallest first. */
  tiny(): readonly Values[] {
    return distinct([this.#near(1, 1), this.#near(2, 1), this.#near(2, 2)], keyOf);
  }

  /** The instances that most counterexamples fit in, smallest first. */
  small(): readonly Values[] {
    return distinct([...this.tiny(), this.#near(3, 2), this.defaults], keyOf);
  }

  /** The instances with two processes of each type, one other parameter at 2, and the rest at 1. */
  narrow(): readonly Values[] {
    const others = [...this.defaults.keys()].filter((name) => !this.counts.includes(name));
    return others.map((name) => this.#moved(this.#near(2, 1), name, 2));
  }

  /** The default instance with one parameter at its value in `values`, for each parameter. */
  eachTowards(values: Values): readonly Values[] {
    return [...values].map(([name, value]) => this.#moved(this.defaults, name, value));
  }

  /** Further instances. The numbers of processes grow first, because growing all parameters at once takes too long. */
  large(): readonly Values[] {
    const grown = Array.from({ length: maxProcesses - 2 }, (_, at) => this.#near(at + 3, 1));
    const withMore = [4, 5, 7].map((count) => this.#near(count, 2));
    const others = [...this.defaults].filter(([name]) => !this.counts.includes(name));
    const eachGrown = [1, 3].flatMap((more) =>
      others.map(([name, value]) => this.#moved(this.#near(2, 2), name, value + more)),
    );
    const known = new Set(this.small().map(keyOf));
    return distinct([...grown, this.#near(3, 3), ...withMore, ...eachGrown], keyOf).filter(
      (values) => !known.has(keyOf(values)),
    );
  }

  /** The instances with one parameter closer to 1. */
  smallerThan(values: Values, name: string): readonly Values[] {
    const value = values.get(name)!;
    const candidates = [...new Set([1, 2, value >> 1, value - 1])].filter((one) => one >= 1 && one < value);
    return candidates.map((one) => new Map(values).set(name, one)).filter((one) => this.isAllowed(one));
  }

  isAllowed(values: Values): boolean {
    return this.#sizes.assumptions.every(({ condition }) => evaluateSize(condition, values) === true);
  }

  /** The allowed values that are closest to these targets. */
  closest(targetOf: (parameter: string) => number): Values {
    let values = this.defaults;
    const names = [...this.defaults.keys()];
    // An assumption such as `N > 3 * F` can hold back one parameter until another has moved.
    for (const name of [...names, ...names]) values = this.#moved(values, name, targetOf(name));
    return values;
  }

  /** The allowed values that are closest to `count` for the numbers of processes, and to `other` for the rest. */
  #near(count: number, other: number): Values {
    return this.closest((name) => (this.counts.includes(name) ? count : other));
  }

  #moved(values: Values, name: string, target: number): Values {
    const direction = Math.sign(values.get(name)! - target);
    for (let distance = 0; distance < 64; distance++) {
      const next = new Map(values).set(name, target + direction * distance);
      if (this.isAllowed(next)) return next;
    }
    return values;
  }
}
