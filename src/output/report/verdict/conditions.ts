/** Words what a claim of progress rests on, if a bound cuts steps without fairness while the claim is open. */
import { groupBy } from "../../../base/support/index.ts";
import type { PropertyResult, Verdict } from "../../../checker/counterexample/index.ts";

/** `if ask stops`, or undefined if the claim holds without a condition. */
export function conditionOf({ ifStops }: Pick<PropertyResult, "ifStops"> = {}): string | undefined {
  if (!ifStops) return undefined;
  return ifStops.length === 1
    ? `if ${ifStops[0]} stops`
    : `if ${ifStops.slice(0, -1).join(", ")} and ${ifStops.at(-1)} stop`;
}

/** One text for each condition: `Served, Drains, if ask stops`. */
export function conditionalClaims({ properties }: Pick<Verdict, "properties">): readonly string[] {
  const conditional = properties.filter(({ ifStops }) => ifStops);
  return [...groupBy(conditional, conditionOf)].map(([condition, claims]) =>
    [...new Set(claims.map(({ name }) => name)), condition].join(", "),
  );
}
