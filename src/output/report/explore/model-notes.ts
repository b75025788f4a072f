/** What a passing exploration says about its model: what the code has taken, and at which sizes. */

import type { ExploredModel } from "../../../explore/index.ts";
import { listFact } from "../summary/facts.ts";
import { plural } from "../text/numbers.ts";

export function modelFacts(model: ExploredModel): Record<"checked" | "within", string | undefined> {
  const { name, exercised, neverExercised, keys, lifted } = model;
  const actions = plural(exercised.length + neverExercised.length, "action");
  const instances = keys === undefined ? "" : ` for ${plural(keys, "key")}`;
  return {
    checked: `conforms to ${name}${instances}, and takes ${exercised.length} of its ${actions}`,
    within: listFact(
      "bounds raised to fit the code",
      lifted.map(({ name, from, to }) => `${name} ${from} → ${to}`),
    ),
  };
}
