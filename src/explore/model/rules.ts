/**
 * The rules for the visible steps that may explain one change of `as`. A step is visible if it changes a variable that
 * `as` shows, and hidden otherwise. Every rule allows any number of hidden steps.
 */
import { closest } from "../../base/source/index.ts";
import type { Action, Model } from "../../language/ir/index.ts";
import { actionName } from "../../traces/logs/index.ts";

/** A nondeterministic automaton that reads the actions of a path. It starts at position 0. */
export interface Rule {
  /**
   * The values that the shown variables may have along the path.
   * - `ends`: all have their old values, or all have their new ones
   * - `mixed`: each part of each variable has its old or its new value
   * - `any`: no restriction
   */
  readonly values: "ends" | "mixed" | "any";
  next(position: number, action: Action, isVisible: boolean): readonly number[];
  accepts(position: number): boolean;
}

/** The options of `explore` that select the rules. */
export interface RuleOptions {
  readonly strict: boolean;
  readonly sequences?: readonly (readonly string[])[];
}

const anyActions = { next: () => [0], accepts: () => true };

export const oneStep: Rule = { ...anyActions, values: "ends" };
export const severalSteps: Rule = { ...anyActions, values: "mixed" };
/** Plain reachability. It never accepts a change, but finds the sequence that a report suggests. */
export const anySteps: Rule = { ...anyActions, values: "any" };

const withoutPlus = (item: string): string => item.replace(/\+$/, "");

const isNamedBy = (item: string | undefined, action: Action): boolean =>
  item !== undefined && [action.name, actionName(action)].includes(withoutPlus(item));

/** The rule for an entry of the option `sequences`. A position is the number of items that have been matched. */
export const declaredSequence = (items: readonly string[]): Rule => ({
  values: "any",
  next(position, action, isVisible) {
    const previous = items[position - 1];
    const stays = !isVisible || (previous?.endsWith("+") && isNamedBy(previous, action));
    return [...(isNamedBy(items[position], action) ? [position + 1] : []), ...(stays ? [position] : [])];
  },
  accepts: (position) => position === items.length,
});

const maxListedRepetitions = 3;

/** Writes actions as an entry of `sequences`. A long run of one action becomes `name+`. */
export function declarationOf(actions: readonly Action[]): readonly string[] {
  const runs: string[][] = [];
  for (const name of actions.map(actionName))
    if (runs.at(-1)?.[0] === name) runs.at(-1)!.push(name);
    else runs.push([name]);
  return runs.flatMap((run) => (run.length > maxListedRepetitions ? `${run[0]}+` : run));
}

/** Describes the first item of `sequences` that names no action. */
export function sequencesProblem(sequences: readonly (readonly string[])[], model: Model): string | undefined {
  const unknown = sequences.flat().find((item) => !model.actions.some((action) => isNamedBy(item, action)));
  if (unknown === undefined) return undefined;
  const names = [...new Set(model.actions.map(({ name }) => name))];
  const suggestion = closest(withoutPlus(unknown), names);
  const hint = suggestion === undefined ? `it has ${names.join(", ")}` : `did you mean \`${suggestion}\`?`;
  return `\`sequences\` names \`${unknown}\`, which is not an action of ${model.name}; ${hint}`;
}
