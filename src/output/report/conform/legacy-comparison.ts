/** What release 0f38c42 reported of a lock-step run, beyond what is reported otherwise. */

import type { ComparisonOutcome } from "../../../conformance/lockstep/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { count } from "../text/numbers.ts";

/** The part of the goal check that `--progress` leaves out. */
export function legacyGoalOmission(progress = 1): { readonly name: string; readonly reason: string } | undefined {
  if (progress === 1) return undefined;
  return progress === 0
    ? { name: "reaches its goal", reason: "`--progress 0` leaves it out" }
    : { name: "reaches its goal from every pair", reason: `\`--progress ${progress}\` checks one pair in ${progress}` };
}

/** The note of `--left-out`. */
export function legacyNotes({ legacy }: ComparisonOutcome): readonly string[] {
  if (legacy.actions.every(({ left }) => left === undefined)) return [];
  const partly = legacy.actions.flatMap(({ name, left, possible = 0 }) =>
    left ? `${name} ${count(left)} of ${count(possible)}` : [],
  );
  return [`steps of the model that the code leaves out: ${partly.join(", ") || "none"}`];
}

/** Fields of `lockstep` in the JSON document. */
export function legacyFields({ legacy, goal }: ComparisonOutcome, model: Model, contractRules: number): object {
  const ghosts = model.variables.filter(({ storage }) => storage === "ghost").map(({ name }) => name);
  const because = "ghosts, the model's own memory: no action reads them";
  return {
    ...legacy,
    settled: goal.reached,
    settledWithin: goal.longest,
    duties: contractRules,
    outside: ghosts.length === 0 ? [] : [{ name: ghosts.join(", "), because }],
  };
}

/** Fields of `lockstep.violation`. */
export const legacyViolationFields = ({ rows }: NonNullable<ComparisonOutcome["account"]>): object => ({ steps: rows });
