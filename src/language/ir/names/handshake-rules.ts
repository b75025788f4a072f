/**
 * Checks the restrictions on handshakes (messages on a network with `capacity 0`). A step can contain one handshake
 * with one receiver, and it counts as the sender's step.
 */
import type { Span } from "../../../base/source/index.ts";
import { handshakeSendsIn, isHandshake } from "../model/handshakes.ts";
import type { Message } from "../model/model.ts";
import type { Context } from "./context.ts";
import type { Names } from "./names.ts";

export function checkHandshakeSends(context: Context, names: Names): void {
  for (const { kind, receives, body, rounds = [] } of names.actions) {
    for (const { message, to, span } of handshakeSendsIn(names, [...body, ...rounds.flatMap((round) => round.body)])) {
      const refuse = (why: string, hint: string) =>
        context.report("handshake", span, `${message.name} is a handshake, so ${why}`, { hint });
      const deferHint = "record in a field that it must be sent, and send it from a separate action";
      if (to.type.kind === "set")
        refuse(
          "it must have a single receiver",
          `write \`send ${message.name} to p\`, with a separate step for each receiver`,
        );
      else if (kind === "round" || kind === "restart")
        refuse(`it cannot be sent in a ${kind}, which cannot wait for the receiver`, deferHint);
      else if (isHandshake(names, receives?.message))
        refuse(
          `it cannot be sent in this step, which already contains the handshake ${receives?.message.name}`,
          deferHint,
        );
    }
  }
}

/** Reports a reference to the delivery of a handshake as a step, in fairness, `enabled`, `taken` or a scenario. */
export function rejectHandshakeDelivery(
  context: Context,
  names: Names,
  message: Message | undefined,
  span: Span,
): void {
  if (!isHandshake(names, message)) return;
  context.report("handshake", span, `${message?.name} is a handshake, so receiving it is not a separate step`, {
    hint: "refer to the action that sends it",
  });
}
