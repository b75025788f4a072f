/** Notes on the inputs in a trace that the model's view of it does not explain. */

import type { Envelope } from "../../checker/interpreter/index.ts";
import { isExcludedRequest } from "./code/inputs.ts";
import { hasFieldsOf } from "./code/message-forms.ts";
import type { CodeNode } from "./code/node.ts";
import type { Divergence, ProductEvent } from "./product/product-state.ts";
import type { RoundInbox } from "./product/rounds.ts";
import { exactText } from "./purity/exact-text.ts";

/** Notes the last request that a domain excludes, or the last message that is not in canonical form. */
export function inputNotes({ pair, event }: Divergence): readonly { readonly label: string; readonly text: string }[] {
  let at = event ? { pair, event } : pair.from;
  for (; at; at = at.pair.from) {
    const text = remarkOn(at.event);
    if (text !== undefined) return [{ label: "note", text: `in step ${at.pair.depth + 1}, ${text}` }];
  }
  return [];
}

function remarkOn(event: ProductEvent): string | undefined {
  if (event.kind === "round")
    return event.shares
      .flatMap(({ node, input }) =>
        event.received
          .filter(({ to }) => node.isCalled(to))
          .map((one) => formText(node, one, (input.inbox as RoundInbox)[one.message.name]![one.from]!)),
      )
      .find((text) => text !== undefined);
  if (event.kind !== "code") return undefined;
  const { node, input, received } = event;
  if (received) return formText(node, received, input);
  return isExcludedRequest(input)
    ? `an argument of ${input.type} is outside its domain, so the code must decline the request; if no caller can make it, add \`assumeValid: ["${input.type}"]\` to the process${node.isProgram ? " in a protocol definition, and pass that file instead of the model" : ""}`
    : undefined;
}

function formText(node: CodeNode, envelope: Envelope, given: object): string | undefined {
  const canonical = node.canonicalFieldsOf(envelope);
  if (!canonical || hasFieldsOf(canonical, given)) return undefined;
  const fields = Object.fromEntries(Object.entries(given).filter(([name]) => Object.hasOwn(canonical, name)));
  const [sent, other] = [fields, canonical].map((one) => exactText(one, { aliases: false }));
  return `${node.name} receives ${envelope.message.name} as it was sent: ${sent}, not ${other}`;
}
