/** Finds the properties that say less when they are evaluated on a run than in the model as it was written. */

import { spanText, wordsOfText } from "../../../base/source/index.ts";
import {
  type Code,
  childrenOf,
  type Expr,
  type Model,
  type Polarity,
  polarityOf,
  type Variable,
} from "../../../language/ir/index.ts";
import { summaryOf, variablesOf } from "../../matching/index.ts";
import { exceededTypes } from "./exceeded-types.ts";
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
  const { properties, behaviours } = model;
  const chosen = chosenGhostsBehind(model);
  const exceeded = exceededTypes(model, widened);
  return properties.flatMap(({ name, formula }): readonly WeakenedProperty[] => {
    const weakened = (how: string, advice: string) => [{ name, reason: `${name} ${how}`, advice }];
    const words = limitsOf(formula, [true]).flatMap(({ span }) => wordsOfText(spanText(span)));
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

/**
 * Returns the constants within which a formula requires a value to stay, although its type goes beyond them. So `Max`
 * is one in `n <= Max` and in `n > Max => isApproved` if `n` is a `0..Max + 1`, but not if it is a `0..Max`. It is
 * one in `n < Max` and `n != Max` for both types. `wanted` has the truth values of `code` that may help the whole
 * formula to hold.
 */
function limitsOf(code: Code, wanted: readonly boolean[]): readonly Expr[] {
  if (code.kind === "compare" && /^[<>]/.test(code.operator)) {
    const { operator, left, right } = code;
    return wanted.flatMap((one) => {
      const isStrict = operator.endsWith("=") !== one;
      return operator.startsWith("<") === one ? limitsIn(left, right, isStrict) : limitsIn(right, left, isStrict);
    });
  }
  if (code.kind === "compare" && wanted.includes(code.operator !== "="))
    return [...limitsIn(code.left, code.right, true), ...limitsIn(code.right, code.left, true)];
  const memberships: readonly string[] = wanted.map((one) => (one ? "in" : "notin"));
  if (code.kind === "setOperation" && memberships.includes(code.operator) && code.right.kind === "range")
    return [...limitsIn(code.right.low, code.left), ...limitsIn(code.left, code.right.high)];
  return childrenOf(code).flatMap((part, at) => {
    const polarity = polarityOfPart(code, part, at);
    return limitsOf(part, polarity === "none" ? [true, false] : wanted.map((one) => one === (polarity === "positive")));
  });
}

/**
 * The side of `low <= high`, or of `low < high` if `isStrict`, that is such a constant. A lower limit gets looser only
 * if it is negative. The end of a type is a limit only for a variable: a quantified index or count grows with its type.
 */
function limitsIn(low: Expr, high: Expr, isStrict = false): readonly Expr[] {
  const [below, above] = [low.type, high.type];
  const gap = Number(isStrict && variablesOf([low, high]).size > 0);
  if (below.kind !== "int" || above.kind !== "int" || below.high + gap <= above.low) return [];
  return above.low === above.high ? [high] : below.low === below.high && below.low < 0 ? [low] : [];
}

function polarityOfPart(code: Code, part: Code, at: number): Polarity {
  if (code.kind === "logic" || code.kind === "not") return polarityOf(code, at);
  if (code.kind === "quantifier" || code.kind === "letIn") return part === code.body ? "positive" : "none";
  if (code.kind === "if") return part === code.condition ? "none" : "positive";
  return code.kind === "match" && part !== code.subject ? "positive" : "none";
}
