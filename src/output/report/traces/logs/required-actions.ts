/** The check that a log of either format has the actions that its mapping requires. */

import type { Model } from "../../../../language/ir/index.ts";
import { type Mapping, missingActions } from "../../../../traces/logs/index.ts";

export const requiredName = "required actions";

/** Says which of them the log lacks. Undefined if it has all. */
export function missingActionsText(
  model: Model,
  mapping: Mapping,
  logged: ReadonlySet<string>,
  hasSkippedMessages = false,
): string | undefined {
  const missing = missingActions(model, mapping, logged).map((name) => `\`${name}\``);
  if (missing.length === 0) return undefined;
  const remedy = hasSkippedMessages
    ? "look for a renamed message among the skipped lines"
    : "check a run that logs every required action";
  const { required, silent } = mapping;
  const wanted = Array.isArray(required)
    ? required
    : model.actions.map(({ name }) => name).filter((name) => !silent?.[name]);
  const present = [...new Set(wanted)].filter(
    (name) => missingActions(model, { required: [name] }, logged).length === 0,
  );
  const declaration = `required: [${present.map((name) => JSON.stringify(name)).join(", ")}]`;
  return `the log has no ${missing.join(", ")}; ${remedy}, or write \`${declaration}\` in the mapping`;
}
