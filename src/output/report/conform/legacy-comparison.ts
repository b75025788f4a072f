/** Parts of the lock-step report that exist only for compatibility with release 0f38c42. */

import type { ComparisonOutcome } from "../../../conformance/lockstep/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { count } from "../text/numbers.ts";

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

/** Legacy fields of `lockstep` in the JSON document. */
export function legacyFields({ legacy, goal }: ComparisonOutcome, model: Model, contractRules: number): object {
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
