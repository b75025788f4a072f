/** Parts of the lock-step report that exist only for compatibility with release 0f38c42. */

import type { ComparisonOutcome } from "../../../../conformance/compare/index.ts";
import type { Model } from "../../../../language/ir/index.ts";
import { count } from "../../text/numbers.ts";

/** Describes the part of the goal check that `--progress` skips, if any. */
export function legacyGoalOmission(progress = 1): { readonly name: string; readonly reason: string } | undefined {
  if (progress === 1) return undefined;
  return progress === 0
    ? { name: "reaches its goal", reason: "`--progress 0` skips it" }
    : {
        name: "reaches its goal from every product state",
        reason: `\`--progress ${progress}\` checks only one product state in ${progress}`,
      };
}

/** The note printed for `--left-out`. */
export function legacyNotes({ legacy }: ComparisonOutcome): readonly string[] {
  if (legacy.actions.every(({ left }) => left === undefined)) return [];
  const partly = legacy.actions.flatMap(({ name, left, possible = 0 }) =>
    left ? `${name} ${count(left)} of ${count(possible)}` : [],
  );
  return [`model steps that the code never takes: ${partly.join(", ") || "none"}`];
}

interface LegacyStatistics extends Pick<ComparisonOutcome, "legacy"> {
  readonly goal: Pick<ComparisonOutcome["goal"], "reached" | "longest">;
}

/** The statistics of several searches together: sums of the counts, and maxima of the lengths. */
export function combinedLegacyStatistics(all: readonly LegacyStatistics[]): LegacyStatistics {
  const sum = (numberOf: (one: LegacyStatistics) => number) => all.reduce((total, one) => total + numberOf(one), 0);
  const taken = new Map<string, number>();
  for (const action of all.flatMap(({ legacy }) => legacy.actions))
    taken.set(action.name, (taken.get(action.name) ?? 0) + action.taken);
  return {
    legacy: {
      stutters: sum(({ legacy }) => legacy.stutters),
      interrupted: sum(({ legacy }) => legacy.interrupted),
      depth: Math.max(...all.map(({ legacy }) => legacy.depth)),
      actions: Array.from(taken, ([name, times]) => ({ name, taken: times })),
    },
    goal: { reached: sum(({ goal }) => goal.reached), longest: Math.max(...all.map(({ goal }) => goal.longest)) },
  };
}

/** Legacy fields of `lockstep` in the JSON document. */
export function legacyFields({ legacy, goal }: LegacyStatistics, model: Model, contractRules: number): object {
  const ghosts = model.variables.filter(({ storage }) => storage === "ghost").map(({ name }) => name);
  const because = "ghost variables exist only in the model, and no action reads them";
  return {
    ...legacy,
    settled: goal.reached,
    settledWithin: goal.longest,
    duties: contractRules,
    outside: ghosts.length === 0 ? [] : [{ name: ghosts.join(", "), because }],
  };
}

/** Legacy fields of `lockstep.violation`. */
export const legacyViolationFields = ({ rows }: NonNullable<ComparisonOutcome["explanation"]>): object => ({
  steps: rows,
});
