/** Identifies the steps in which the code takes an action of the model. A check without such a step proves nothing. */
import { type Action, allCodeIn } from "../../../language/ir/index.ts";
import type { Successor } from "./outcome.ts";
import type { ProductEvent } from "./product-state.ts";

/** Whether a process declares the action, as opposed to a fault or the clock. */
export const isDeclared = ({ kind }: Action): boolean => kind === "action" || kind === "step" || kind === "handler";

/** Whether this is a step of the code that matches a round, or an action that a process declares. */
export const isActiveStep = ({ event, ways }: Successor & { readonly kind: "pair" }): boolean =>
  event.kind === "round" ||
  (event.kind === "code" && ways.some(({ steps }) => steps.some(({ label }) => isDeclared(label.action))));

/** Names the message of a step that matches no action, with the request or the timer that has caused it. */
export const resendsOf = (event: ProductEvent): readonly string[] =>
  event.kind === "code" && !event.received
    ? [...new Set(event.effects?.sent.map(({ message }) => `${message.name} ${event.input.type}`))]
    : [];

/**
 * Whether the action only sends, and the code has sent that again. On a `network set`, such a step changes nothing. It
 * does not count if its input asks for another of `actions`.
 */
export function isRetransmission(action: Action, actions: readonly Action[], resent: ReadonlySet<string>): boolean {
  const code = action.receives ? [] : allCodeIn([action]);
  const sent = code.flatMap((one) => (one.kind === "send" ? one.message.name : []));
  const isOwn = (text: string): boolean =>
    sent.some((message) => text.startsWith(`${message} `)) &&
    actions.every(({ name }) => name === action.name || !text.endsWith(` ${name}`));
  return !code.some(({ kind }) => kind === "assign") && [...resent].some(isOwn);
}
