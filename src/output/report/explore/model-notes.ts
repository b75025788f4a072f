/** The notes of a passing exploration about its model: what the code exercised, and at which sizes. */

import type { ExploredModel } from "../../../explore/index.ts";
import { plural } from "../text/numbers.ts";

export function modelNotes(model: ExploredModel): readonly string[] {
  const { name, exercised, neverExercised, hidden, keys, lifted } = model;
  const actions = plural(exercised.length + neverExercised.length, "action");
  const instances = keys === undefined ? "" : ` for ${plural(keys, "key")}`;
  const listed = (label: string, items: readonly string[]) =>
    items.length > 0 ? [`${label}: ${items.join(", ")}`] : [];
  return [
    `conforms to ${name}${instances}, and exercises ${exercised.length} of its ${actions}`,
    ...listed(
      "never exercised",
      neverExercised.map((action) => (hidden.includes(action) ? `${action} (not visible in \`as\`)` : action)),
    ),
    ...listed(
      "bounds raised to fit the code",
      lifted.map(({ name, from, to }) => `${name} ${from} → ${to}`),
    ),
  ];
}
