/** Finds the actions that a mapping requires to occur, and that a log lacks. */

import type { Model } from "../../language/ir/index.ts";
import { nodeActionKinds } from "./event-parser.ts";
import type { Mapping } from "./model/mapping.ts";

/** `logged` has the names of the actions that the log's events stand for. */
export function missingActions(
  model: Model,
  { required, silent }: Mapping,
  logged: ReadonlySet<string>,
): readonly string[] {
  const all = model.actions.flatMap(({ name, kind, isForgery }) =>
    nodeActionKinds.has(kind) && !isForgery && !Object.hasOwn(silent ?? {}, name) ? name : [],
  );
  return [...new Set(required === true ? all : required || [])].filter((name) => !logged.has(name));
}
