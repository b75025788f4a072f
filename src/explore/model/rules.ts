/**
 * The rules for the visible steps that may explain one change of `as`. A step is visible if it changes a variable that
 * `as` shows, and hidden otherwise. Every rule allows any number of hidden steps.
 */
import type { Action } from "../../language/ir/index.ts";
import { nextInSequence } from "../../traces/matching/index.ts";

/** A nondeterministic automaton that reads the actions of a path. It starts at position 0. */
export interface Rule {
  /**
   * The values that the shown variables may have along the path.
   * - `ends`: all have their old values, or all have their new ones
   * - `any`: no restriction
   */
  readonly values: "ends" | "any";
  next(position: number, action: Action, isVisible: boolean): readonly number[];
  accepts(position: number): boolean;
}

const anyActions = { next: () => [0], accepts: () => true };

export const oneStep: Rule = { ...anyActions, values: "ends" };
/** Plain reachability. It never accepts a change, but finds the sequence that a report suggests. */
export const anySteps: Rule = { ...anyActions, values: "any" };

/** The rule for an entry of the option `sequences`. A position is the number of items that have been matched. */
export const declaredSequence = (items: readonly string[]): Rule => ({
  values: "any",
  next: (position, action, isVisible) => nextInSequence(items, position, action, isVisible),
  accepts: (position) => position === items.length,
});
