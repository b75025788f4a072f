/** Reports the messages that their receiver has no handler for, since nothing would ever react to them. */
import type { Action, Message, Model } from "../model/model.ts";
import { allCodeIn } from "../model/traversal.ts";
import type { ProcessKind } from "../model/types.ts";
import type { Context } from "../names/context.ts";

/** Whether the text of a process can name a message. That of `A.Server` can name `A.Put` and `A.B.Put`, but not `Put`. */
const canName = ({ name }: ProcessKind, message: Message): boolean =>
  message.name.startsWith(name.slice(0, name.lastIndexOf(".") + 1));

/** Leaves out what only the handlers of a component's unused operations send: without a `Get`, there is no `Got`. */
function messagesInUse({ actions, byzantine, attacker }: Model): ReadonlySet<Message> {
  const used = new Set<Message>();
  const isUsed = ({ receives }: Action): boolean =>
    !receives?.message.span.component || used.has(receives.message) || Boolean(byzantine ?? attacker);
  for (let before = -1; before < used.size; ) {
    before = used.size;
    for (const code of allCodeIn(actions.filter(isUsed))) if (code.kind === "send") used.add(code.message);
  }
  return used;
}

/**
 * `sent` has the messages that any code sends. Rounds read a message without a handler. On a `network set`, so do `sent`
 * and an attacker, and `mayIgnore` says which receivers need not react.
 */
export function checkReceivers(
  context: Context,
  model: Model,
  sent: ReadonlySet<Message>,
  mayIgnore: (receiver: ProcessKind, message: Message) => boolean,
): void {
  for (const message of sent)
    for (const kind of message.to.kinds) {
      if (model.actions.some(({ receives, process }) => receives?.message === message && process === kind)) continue;
      const isForeign = !canName(kind, message);
      const discipline = isForeign ? undefined : model.networks[message.network]?.discipline;
      if (discipline === "synchronous") continue;
      if (discipline === "set" && (context.queriedMessages.has(message) || mayIgnore(kind, message))) continue;
      if (message.span.component && !messagesInUse(model).has(message)) continue;
      const text = `${message.name} is sent to ${kind.name}, which has no handler for it`;
      const hint = isForeign
        ? "a component receives only its own messages; include it in the model that calls it, and send those, or add a handler in a variant"
        : `add \`on ${message.name} { … }\` to ${kind.name}`;
      if (discipline !== "set") context.report("unhandled-message", message.span, text, { hint });
      else
        context.reportAmbiguity({
          rule: "unhandled-message",
          span: message.span,
          message: `${text}, and no \`sent\` reads it`,
          hint: `${hint}; its body may be empty`,
        });
    }
}
