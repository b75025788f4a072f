/** Finds the properties and assertions that depend on a ghost with a choice of initial values, of which a path has only one. */

import { type Code, type Model, observingAssertionsOf, type Variable } from "../../../language/ir/index.ts";
import { summaryOf, variablesOf } from "../../matching/index.ts";

export interface WeakenedProperty {
  readonly name: string;
  readonly reason: string;
  readonly advice: string;
}

export function weakenedProperties(model: Model): readonly WeakenedProperty[] {
  const chosen = chosenGhostsBehind(model);
  const claims = [
    ...model.properties.map(({ name, formula }) => ({ name, code: [formula] })),
    { name: "an assertion", code: observingAssertionsOf(model.actions) },
  ];
  return claims.flatMap(({ name, code }) => {
    const ghost = chosenIn(code, chosen);
    if (ghost === undefined) return [];
    const reason = `${name} was evaluated with only one initial value of the ghost \`${ghost}\``;
    return { name, reason, advice: "keep a ghost entry for each value, and quantify over them" };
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

const chosenIn = (code: readonly Code[], chosen: ReadonlyMap<Variable, string>): string | undefined =>
  [...chosen].find(([ghost]) => variablesOf(code).has(ghost))?.[1];
