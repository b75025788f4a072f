/** Finds the properties that say less when they are evaluated on a run than in the model as it was written. */

import { spanText, wordsOfText } from "../../../base/source/index.ts";
import type { Expr, Model, Variable } from "../../../language/ir/index.ts";
import { summaryOf, variablesOf } from "../../matching/index.ts";
import { exceededTypes } from "./exceeded-types.ts";
import { limitsOf } from "./formula-limits.ts";
import { missedValues } from "./missed-values.ts";
import type { RaisedBound } from "./raised-bounds.ts";

/**
 * A property whose limit was raised, that misses the further values of a widened type, or that depends on a ghost with
 * a choice of initial values, of which a path has only one.
 */
export interface WeakenedProperty {
  readonly name: string;
  readonly reason: string;
  readonly advice: string;
}

/** `widened` names types as `limitText` does. `howToFix` says how the user can keep a bound from being raised. */
export function weakenedProperties(
  model: Model,
  lifted: readonly RaisedBound[],
  widened: readonly string[],
  howToFix: (bound: RaisedBound) => string,
): readonly WeakenedProperty[] {
  const { properties, behaviours, parameters } = model;
  const chosen = chosenGhostsBehind(model);
  const exceeded = exceededTypes(model, widened);
  return properties.flatMap(({ name, formula }): readonly WeakenedProperty[] => {
    const weakened = (how: string, advice: string) => [{ name, reason: `${name} ${how}`, advice }];
    const words = limitsOf(formula).flatMap((span) => wordsOfText(spanText(span)));
    // A parameter such as `{ limit: Max }` is shown as its source text.
    for (const { name, shown } of parameters.toReversed()) if (words.includes(name)) words.push(...wordsOfText(shown));
    const bound = lifted.find((one) => one.to > one.from && words.includes(one.name));
    if (bound)
      return weakened(
        `was evaluated with ${bound.name} raised to ${bound.to}`,
        `if that limit is a rule, ${howToFix(bound)}`,
      );
    const ghost = chosenIn(formula, chosen);
    if (ghost !== undefined)
      return weakened(
        `was evaluated with only one initial value of the ghost \`${ghost}\``,
        "keep a ghost entry for each value, and quantify over them",
      );
    // A `forall` around `always` has been expanded in `formula`.
    const written = behaviours.properties.find((one) => one.name === name)?.written?.();
    const missed = missedValues(exceeded, written ?? formula);
    if (!missed) return [];
    return weakened(
      `ranges over only the declared values of ${missed.type}, which the run exceeds`,
      "quantify over the stored values, or size the type with a bounding parameter",
    );
  });
}

/** Maps each ghost that may depend on the choice of a ghost's initial value to the name of the latter. */
function chosenGhostsBehind({ variables, actions }: Model): ReadonlyMap<Variable, string> {
  const ghosts = variables.filter(({ storage }) => storage === "ghost");
  const chosen = new Map(ghosts.filter(({ initial }) => initial.mode === "choice").map((one) => [one, one.name]));
  // The iteration also visits the entries that it adds.
  for (const [source, name] of chosen) {
    const readers = actions.filter(({ body }) => variablesOf(body).has(source));
    for (const ghost of ghosts) {
      const depends =
        variablesOf(ghost.initial.value).has(source) || readers.some((action) => summaryOf(action).writes.has(ghost));
      if (depends && !chosen.has(ghost)) chosen.set(ghost, name);
    }
  }
  return chosen;
}

const chosenIn = (formula: Expr, chosen: ReadonlyMap<Variable, string>): string | undefined =>
  [...chosen].find(([ghost]) => variablesOf(formula).has(ghost))?.[1];
