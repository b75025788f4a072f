/** The statistics of a lock-step search that only the JSON report has. */

import type { ComparisonOutcome } from "../../../../conformance/compare/index.ts";
import type { Model } from "../../../../language/ir/index.ts";

interface Statistics extends Pick<ComparisonOutcome, "counts"> {
  /** Absent for a `system`. */
  readonly goal?: Pick<ComparisonOutcome["goal"], "reached" | "longest">;
}

/** The statistics of several searches together: sums of the counts, and maxima of the lengths. */
export function combinedStatistics(all: readonly Statistics[]): Statistics {
  const sum = (numberOf: (one: Statistics) => number) => all.reduce((total, one) => total + numberOf(one), 0);
  const taken = new Map<string, number>();
  for (const action of all.flatMap(({ counts }) => counts.actions))
    taken.set(action.name, (taken.get(action.name) ?? 0) + action.taken);
  return {
    counts: {
      stutters: sum(({ counts }) => counts.stutters),
      interrupted: sum(({ counts }) => counts.interrupted),
      depth: Math.max(...all.map(({ counts }) => counts.depth)),
      actions: Array.from(taken, ([name, times]) => ({ name, taken: times })),
    },
    goal: {
      reached: sum(({ goal }) => goal?.reached ?? 0),
      longest: Math.max(...all.map(({ goal }) => goal?.longest ?? 0)),
    },
  };
}

/** These fields of `lockstep` in the JSON document. */
export function statisticsFields({ counts, goal }: Statistics, model: Model, contractRules: number): object {
  const ghosts = model.variables.filter(({ storage }) => storage === "ghost").map(({ name }) => name);
  const because = "ghost variables exist only in the model, and no action reads them";
  return {
    ...counts,
    settled: goal?.reached ?? 0,
    settledWithin: goal?.longest ?? 0,
    duties: contractRules,
    outside: ghosts.length === 0 ? [] : [{ name: ghosts.join(", "), because }],
  };
}
