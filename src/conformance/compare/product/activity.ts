/** Identifies the steps in which the code takes an action of the model. A check without such a step proves nothing. */
import { type Action, allCodeIn } from "../../../language/ir/index.ts";
import type { Successor } from "./outcome.ts";

/** Whether a process declares the action, as opposed to a fault or the clock. */
export const isDeclared = ({ kind }: Action): boolean => kind === "action" || kind === "step" || kind === "handler";

/** Whether this is a step of the code that matches a round, or an action that a process declares. */
export const isActiveStep = ({ event, ways }: Successor & { readonly kind: "pair" }): boolean =>
  event.kind === "round" ||
  (event.kind === "code" && ways.some(({ steps }) => steps.some(({ label }) => isDeclared(label.action))));

/** Whether the action only sends, and the code has sent that again. On a `network set`, such a step changes nothing. */
export function isRetransmission(action: Action, resent: ReadonlySet<string>): boolean {
  const code = action.receives ? [] : allCodeIn([action]);
  return (
    !code.some(({ kind }) => kind === "assign") &&
    code.some((one) => one.kind === "send" && resent.has(one.message.name))
  );
}
