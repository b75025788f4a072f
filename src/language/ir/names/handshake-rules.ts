/** What is refused about messages on a network of `capacity 0`: a step has one sender and one receiver, and is the sender's. */
import type { Span } from "../../../base/source/index.ts";
import { isHandshake, offersIn } from "../model/handshakes.ts";
import type { Message } from "../model/model.ts";
import type { Context } from "./context.ts";
import type { Names } from "./names.ts";

export function checkOffers(context: Context, names: Names): void {
  for (const { kind, receives, body, rounds = [] } of names.actions) {
    for (const { message, to, span } of offersIn(names, [...body, ...rounds.flatMap((round) => round.body)])) {
      const refuse = (why: string, hint: string) =>
        context.report("handshake", span, `${message.name} is a handshake: ${why}`, { hint });
      const later = "note in a field that it is due, and send it in an action of its own";
      if (to.type.kind === "set")
        refuse("it has one receiver", `write \`send ${message.name} to p\`, in a step for each`);
      else if (kind === "round" || kind === "restart") refuse(`a ${kind} can't wait for its receiver`, later);
      else if (isHandshake(names, receives?.message))
        refuse(`a step has only one, and this one has ${receives?.message.name} already`, later);
    }
  }
}

/** For whatever speaks of the delivery of a message as a step: fairness, `enabled`, `taken`, scenarios. */
export function checkIsDelivered(context: Context, names: Names, message: Message | undefined, span: Span): void {
  if (!isHandshake(names, message)) return;
  context.report("handshake", span, `${message?.name} is a handshake: receiving it is no step of its own`, {
    hint: "name the action that sends it",
  });
}
