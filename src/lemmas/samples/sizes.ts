/** Chooses the sizes at which the search samples states, and at which it checks induction. */
import { distinct } from "../../base/support/index.ts";
import type { Model } from "../../language/ir/index.ts";
import type { Values } from "../../prover/index.ts";
import { Instances, keyOf } from "../../prover/induction/index.ts";
import type { Sort } from "../clauses/index.ts";

/** How a size differs from the start. */
interface Growth {
  /** What is added to the numbers of members, and to all other parameters. */
  readonly members?: number;
  readonly numbers?: number;
  /** The number of members of each type that has majorities. */
  readonly voters?: number;
}

/** The search starts from the default size, but with no more members of a type, and no greater limit of a range. */
const maxStart = 3;
const toOne = -Number.MAX_SAFE_INTEGER;

export class Sizes {
  readonly #instances: Instances;
  readonly #counts: readonly string[];
  readonly #voters: readonly string[];
  readonly #ranges: readonly string[];

  /** `model` is lowered for a proof. */
  constructor(model: Model, sorts: readonly Sort[]) {
    const parametersOf = (test: (sort: Sort) => boolean) => sorts.filter(test).flatMap(({ parameters }) => parameters);
    this.#instances = new Instances(model);
    this.#counts = [...this.#instances.counts, ...parametersOf(({ kind }) => kind !== "number")];
    this.#voters = parametersOf(({ hasQuorums }) => hasQuorums);
    this.#ranges = parametersOf(({ kind }) => kind === "number");
  }

  /** The start, and the start with longer ranges. */
  first(): readonly Values[] {
    return this.#grown([{}, { numbers: 1 }]);
  }

  /**
   * Smallest first. Majorities of three or four have coincidences that majorities of five lack, and so have short
   * ranges.
   */
  sampled(): readonly Values[] {
    return this.#grown([
      { members: toOne, numbers: toOne },
      { members: -1 },
      {},
      { numbers: 1 },
      { members: 1, voters: 3 },
      { members: 1, numbers: 1 },
      this.#voters.length > 0 ? { voters: 5, numbers: 1 } : { members: 2 },
      { numbers: 2 },
      { members: -1, numbers: 3 },
    ]);
  }

  /** Sizes in which no parameter, and no product of two, is a linear function of the others. */
  independent(): readonly Values[] {
    const start = this.first()[0]!;
    const grown = (by: (name: string) => number) => this.#instances.closest((name) => start.get(name)! + by(name));
    const each = [...start.keys()].map((one) => grown((name) => (name === one ? 1 : 0)));
    const uneven = grown((name) => 2 - ([...start.keys()].indexOf(name) % 2));
    return distinct([start, ...each, grown(() => 1), uneven], keyOf);
  }

  /** Where to look for a counterexample to lemmas about these sorts, cheapest first. Other types stay small. */
  further(sorts: readonly Sort[]): readonly Values[] {
    const own = sorts.flatMap(({ parameters }) => parameters);
    const growths: readonly Growth[] = [
      { members: -1 },
      { members: toOne, numbers: toOne },
      { numbers: 1 },
      { members: 1 },
      { voters: 5 },
      { members: 1, numbers: 1 },
      { numbers: 3 },
      { members: 2 },
      { voters: 7 },
      { members: 4 },
    ];
    return this.#grown(
      growths,
      (name) =>
        own.includes(name) ||
        this.#instances.counts.includes(name) ||
        ![...this.#ranges, ...this.#counts].includes(name),
    );
  }

  #grown(growths: readonly Growth[], mayGrow: (parameter: string) => boolean = () => true): readonly Values[] {
    const sizes = growths.map(({ members = 0, numbers = 0, voters }) =>
      this.#instances.closest((name) => {
        if (voters && this.#voters.includes(name)) return voters;
        const isCount = this.#counts.includes(name);
        const declared = this.#instances.defaults.get(name)!;
        const start = isCount || this.#ranges.includes(name) ? Math.min(maxStart, declared) : declared;
        return mayGrow(name) ? Math.max(Math.min(1, start), start + (isCount ? members : numbers)) : start;
      }),
    );
    return distinct(sizes, keyOf);
  }
}
