/** Chooses the sizes at which the search samples states, and at which it checks induction. */
import type { Model } from "../../language/ir/index.ts";
import type { Values } from "../../prover/index.ts";
import { Instances, keyOf } from "../../prover/induction/index.ts";
import type { Sort } from "../clauses/index.ts";

export interface Sizes {
  /** Smallest first. */
  readonly sampled: readonly Values[];
  /** Lemmas must be inductive at all of these before their proof is tried. The first finds most counterexamples. */
  readonly checked: readonly Values[];
  /** Those to add, in turn, if that proof fails. */
  readonly larger: readonly Values[];
}

/** The search starts from the default size, but with no more members of a type, and no greater limit of a range. */
const maxStart = 3;

export function sizesOf(model: Model, sorts: readonly Sort[]): Sizes {
  const instances = new Instances(model);
  const parametersOf = (test: (sort: Sort) => boolean) => sorts.filter(test).flatMap(({ parameters }) => parameters);
  const counts = [...instances.counts, ...parametersOf(({ kind }) => kind !== "number")];
  const [voters, ranges] = [parametersOf(({ hasQuorums }) => hasQuorums), parametersOf(({ kind }) => kind === "number")];
  const start = (name: string) => Math.min(maxStart, instances.defaults.get(name)!);
  /** Any other parameter, such as the limit of a `bound`, grows like a range, but is never lowered. */
  const grown = (moreMembers: number, moreNumbers: number, voterCount = 0) =>
    instances.closest((name) => {
      if (voterCount > 0 && voters.includes(name)) return voterCount;
      if (counts.includes(name)) return Math.max(1, start(name) + moreMembers);
      const value = ranges.includes(name) ? start(name) : instances.defaults.get(name)!;
      return Math.max(Math.min(1, value), value + moreNumbers);
    });
  const ones = instances.closest(() => 1);
  const distinct = (all: readonly Values[]) => [...new Map(all.map((one) => [keyOf(one), one])).values()];
  const checked = distinct([grown(0, 0), grown(-1, 0), ones, grown(0, 1), grown(1, 1)]);
  return {
    // Majorities of three or four have coincidences that majorities of five lack, and so have short ranges.
    sampled: distinct([ones, grown(-1, 0), grown(0, 0), grown(0, 1), grown(1, 1), grown(0, 1, 5), grown(0, 2), grown(-1, 3)]),
    checked,
    larger: distinct([...checked, grown(2, 0), grown(0, 3), grown(0, 0, 7), grown(4, 0)]).slice(checked.length),
  };
}
