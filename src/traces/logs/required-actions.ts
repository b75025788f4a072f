/** Finds the actions that a mapping requires to occur, and that a log lacks. */

import type { Action, Model } from "../../language/ir/index.ts";
import { actionName } from "./action-text.ts";
import { nodeActionKinds } from "./event-parser.ts";
import type { Mapping } from "./model/mapping.ts";

/**
 * `logged` has the `actionName` of each action that the log's events stand for. A listed name needs an event of any
 * process, and `required: true` needs one of each process that has such an action.
 */
export function missingActions(
  { actions }: Model,
  { required, silent }: Mapping,
  logged: ReadonlySet<string>,
): readonly string[] {
  const isLogged = (action: Action): boolean => logged.has(actionName(action));
  const names = new Set(actions.filter(isLogged).map(({ name }) => name));
  if (required !== true) return [...new Set(required || [])].filter((name) => !names.has(name));
  const missing = actions
    .filter(
      ({ name, kind, isForgery }) => nodeActionKinds.has(kind) && !isForgery && !Object.hasOwn(silent ?? {}, name),
    )
    .filter((action) => !isLogged(action));
  return [...new Set(missing.map((action) => (names.has(action.name) ? actionName(action) : action.name)))];
}
