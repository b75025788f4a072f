/** Names actions, and says why one is not enabled, in the same words for logs and for explored code. */

import { spanText } from "../../base/source/index.ts";
import { shorten } from "../../base/support/index.ts";
import type { Label, Refusal, Value } from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";

type Show = (value: Value) => string;

/** The kinds of action that reports leave out when they list what was never taken. */
export const faultActionKinds: ReadonlySet<Action["kind"]> = new Set([
  "crash",
  "restart",
  "loss",
  "duplication",
  "disconnect",
  "partition",
  "heal",
  "pause",
  "resume",
]);

/** Returns a name such as `Server.timeout` or `restart`. */
export const actionName = ({ name, process }: Action): string => (process ? `${process.name}.${name}` : name);

/** The maximum number of characters shown of a guard. */
const maxGuardLength = 40;

/**
 * Names the actions that were not taken, except faults. Actions that share a name are counted separately, and
 * distinguished by their guards.
 */
export function untakenActionNames(actions: readonly Action[], isTaken: (action: Action) => boolean): string[] {
  const takenNames = new Set(actions.filter(isTaken).map(actionName));
  const names = actions.flatMap((action) => {
    if (faultActionKinds.has(action.kind) || isTaken(action)) return [];
    const name = actionName(action);
    if (!takenNames.has(name)) return [name];
    const guard = action.guard && spanText(action.guard.span).replace(/\s+/g, " ");
    if (guard === undefined) return [`${name} without a guard`];
    return [`${name} when ${shorten(guard, maxGuardLength)}`];
  });
  return [...new Set(names)];
}

/** For example, `s1: vote(c2)`. */
export function labelText({ self, action, parameters }: Label, show: Show): string {
  const who = self === undefined ? action.name : `${self}: ${action.name}`;
  return parameters.length === 0 ? who : `${who}(${parameters.map(({ value }) => show(value)).join(", ")})`;
}

/**
 * Returns a line with the reason, and an indented line for each value that explains it. A map is left out if one of its
 * entries is listed: `rows` beside `rows[id]`. So is a condition that the reason already states.
 */
export function refusalLines({ label, reason, values, failure }: Refusal, show: Show): readonly string[] {
  const relevant = values.filter(
    ({ text, type }) => type?.kind !== "map" || !values.some((one) => one.text.startsWith(`${text}[`)),
  );
  return [
    `${labelText(label, show)} ${failure?.kind === "assertion" ? "fails an assertion" : "is not enabled"}: ${reason}`,
    ...relevant.flatMap(({ text, value }) => {
      const name = text.replace(/\s+/g, " ");
      if (typeof value !== "boolean" || !name.includes(" ")) return `  ${name} = ${show(value)}`;
      const fact = `${name} is ${value}`;
      return fact === reason.replace(/\s+/g, " ") ? [] : `  ${fact}`;
    }),
  ];
}
