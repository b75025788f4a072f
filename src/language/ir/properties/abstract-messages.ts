/**
 * The messages of an abstract model. In an image, its `network set` holds the envelopes of the concrete messages with
 * the same names. This file reports every difference between the two models that would hide an envelope from the image.
 */
import type { Span } from "../../../base/source/index.ts";
import { suspectsOf } from "../byzantine/queries.ts";
import { receivedType } from "../expressions/messages.ts";
import { localOf } from "../model/builders.ts";
import type { Binder, Expr, Message, Model, Network } from "../model/model.ts";
import { includes, showType } from "../model/relations.ts";
import { bool, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";

interface Problem {
  readonly text: string;
  readonly hint: string;
}

/** Reports the messages of `abstract` that the refining model, whose `refines` is at `span`, cannot supply. */
export function checkAbstractMessages(context: Context, names: Names, abstract: Model, span: Span): void {
  for (const message of abstract.messages) {
    const own = names.messages.get(message.name);
    if (own) context.listener?.unified(receivedType(message), receivedType(own));
    const problem = problemOf(names, abstract, message, own);
    if (problem)
      context.report("refinement", span, `${abstract.name} has the message ${message.name}, ${problem.text}`, {
        hint: problem.hint,
        related: [message, ...(own ? [own] : [])].map((one) => ({ span: one.span, message: "declared here" })),
      });
    else
      for (const [at, { name, type }] of message.fields.entries()) {
        const reason = `\`${name}\` of ${message.name} must have the same type as in ${abstract.name}`;
        context.sizes?.requireSameBounds(type, own!.fields[at]!.type, reason, own!.span);
      }
  }
}

const keepsEverything = (network: Network | undefined): boolean =>
  network?.discipline === "set" && network.capacity === undefined;

const areSame = (one: Type, other: Type): boolean => includes(one, other) && includes(other, one);

function problemOf(names: Names, abstract: Model, message: Message, own: Message | undefined): Problem | undefined {
  const hint = setHint(message);
  if (!keepsEverything(abstract.networks[message.network]))
    return { text: "which it does not keep on an unlimited `network set`", hint };
  if (!own) return { text: "but this model has none of that name", hint: "copy its declaration into this model" };
  return deliveryProblemOf(names, own) ?? declarationProblemOf(message, own);
}

const setHint = ({ name }: Message): string =>
  `declare \`network set carries ${name}\` in both models, without a capacity`;

/** Why the network would not hold exactly the envelopes of `own` that can be received. */
export function deliveryProblemOf({ networks, hidden }: Names, own: Message): Problem | undefined {
  const { attacker, byzantine } = hidden;
  if (!keepsEverything(networks[own.network]))
    return { text: "which this model does not keep on an unlimited `network set`", hint: setHint(own) };
  if (own.fields.some(({ isGenerated }) => isGenerated))
    return { text: "to which `dropsReplies` adds a field here", hint: "list only other replies in `dropsReplies`" };
  if (attacker?.messages.includes(own))
    return { text: "which the attacker can forge here", hint: "restrict the attacker to other messages" };
  if (byzantine && [own.from, own.to].some((end) => suspectsOf({ variable: byzantine }, end).length > 0))
    return {
      text: "whose sender or receiver can be Byzantine here",
      hint: "the network does not show what a Byzantine process sends or receives; restrict the fault with `of`",
    };
  return undefined;
}

const columnsOf = ({ from, to, fields }: Message): Message["fields"] => [
  { name: "from", type: from },
  { name: "to", type: to },
  ...fields,
];

function declarationProblemOf(message: Message, own: Message): Problem | undefined {
  const [theirs, ours] = [columnsOf(message), columnsOf(own)];
  const list = ({ fields }: Message) => `{ ${fields.map(({ name }) => name).join(", ")} }`;
  if (list(message) !== list(own))
    return {
      text: `whose fields are ${list(message)} there, but ${list(own)} here`,
      hint: "declare the same fields in both models, in the same order",
    };
  const at = theirs.findIndex(({ type }, column) => !areSame(type, ours[column]!.type));
  if (at < 0) return undefined;
  const [there, here] = [showType(theirs[at]!.type), showType(ours[at]!.type)];
  return {
    text: `whose \`${theirs[at]!.name}\` is ${there} there, but ${here === there ? "another type of that name" : here} here`,
    hint:
      at < 2
        ? "write the same `from` and `to` in both declarations"
        : "declare the same type in both models, or map it in the `with` clause",
  };
}

/**
 * For each message of `abstract`, the set of the envelopes of its namesake. They end the mapping, so that analyses see
 * what an image depends on. The evaluators copy the envelopes instead, since most possible ones are never sent.
 */
export function envelopeSets(context: Context, names: Names, abstract: Model, span: Span): readonly Expr[] {
  return abstract.messages.map(({ name }): Expr => {
    const message = names.messages.get(name)!;
    const binders = columnsOf(message).map(
      ({ name, type }): Binder => ({
        local: context.local(name, type),
        domain: { kind: "domain", of: type, type: { kind: "set", item: type }, span },
      }),
    );
    const items = binders.map(({ local }) => localOf(local, span));
    const [from, to, ...fields] = items;
    const value: Expr = { kind: "tuple", items, type: { kind: "tuple", items: items.map(({ type }) => type) }, span };
    const where: Expr = { kind: "sent", inFlight: true, message, fields, from, to, type: bool, span };
    return { kind: "setOf", value, binders, where, type: { kind: "set", item: value.type }, span };
  });
}
