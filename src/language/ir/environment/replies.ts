/**
 * Implements the setting `dropsReplies` of `fault crash` and `fault restart`. Each affected caller has an incarnation
 * number. A request carries its sender's number, and a reply that of its request. Handlers accept a reply only if it has
 * the receiver's current number, and a generated handler drops the others. The number counts the crashes. If there can
 * be more crashes than messages in flight, a crash instead moves to the lowest number that no such message carries.
 *
 * The range of the numbers, and which of the two rules applies, thus depend on the capacity, which a proof leaves open.
 * So for a proof, the range has any length, and a crash moves to any number that no such message carries. Both rules do
 * that. Discarding the replies in flight at a crash would not be enough, because the server may answer after the
 * restart.
 */
import type { Span } from "../../../base/source/index.ts";
import { type Expression, nodesIn, type Statement } from "../../syntax/tree.ts";
import type { Declared } from "../declarations/declare.ts";
import {
  assignment,
  type Condition,
  comparison,
  conjunctionOf,
  literalOf,
  localOf,
  negation,
  plus,
  readOf,
  self,
} from "../model/builders.ts";
import type { Expr, Local, Message, Stmt, Variable } from "../model/model.ts";
import { roomOf } from "../model/network-room.ts";
import { highestIncarnation, incarnationFieldsOf, isTrackedReply, replyField, requestField } from "../model/replies.ts";
import { bool, integer, type ProcessKind, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { named, nameList } from "../names/name-lists.ts";
import type { Names } from "../names/names.ts";
import type { Scope } from "../names/scope.ts";
import { evaluateConstant } from "../program/constants.ts";
import { operation } from "../program/size-expressions.ts";

/** A crash or restart fault that drops replies. */
export interface DroppingFault {
  readonly callers: readonly ProcessKind[];
  readonly total: number | undefined;
  /** The names of the replies. */
  readonly replies: readonly string[];
  /** The value of the setting. */
  readonly span: Span;
}

/** For each handler of a message, the names of the messages that it sends, and of those that go back to the sender. */
function handlersIn(
  code: Declared["code"],
): readonly { readonly received: string; readonly sent: readonly string[]; readonly answers: readonly string[] }[] {
  return code.flatMap(({ node }) => {
    if (node.kind !== "handler" || node.event.kind !== "message") return [];
    const { message, from } = node.event;
    const sends = (nodesIn(node.body) as readonly unknown[] as readonly Statement[]).filter(
      (one) => one.kind === "reply" || one.kind === "send" || one.kind === "broadcast",
    );
    const answers = sends.filter(
      (one) => one.kind === "reply" || (one.to?.kind === "name" && one.to.name === from?.text),
    );
    const namesOf = (list: typeof sends) => list.map((one) => one.message.name.text);
    return { received: message.text, sent: namesOf(sends), answers: namesOf(answers) };
  });
}

/** Evaluates `dropsReplies`, which is a list of messages, or True for all that handlers send back to the callers. */
export function listedReplies(
  context: Context,
  { names, code }: Declared,
  node: Expression,
  callers: readonly ProcessKind[],
): readonly string[] {
  const isToCaller = ({ to }: Message) => to.kinds.some((kind) => callers.includes(kind));
  const isList = node.kind === "set" || nameList(node).some(({ text }) => names.messages.has(text));
  const isOn = isList ? undefined : evaluateConstant(node, names);
  if (typeof isOn === "boolean") {
    const handlers = handlersIn(code);
    const replied = handlers.flatMap(({ answers }) => answers);
    const replies = [...names.messages.values()].filter((one) => replied.includes(one.name) && isToCaller(one));
    if (isOn && replies.length === 0)
      context.report("drops-replies", node.span, "no handler uses `reply` to answer a process that can crash", {
        hint: "answer each request with `reply` in its handler, or remove `dropsReplies`",
      });
    const followUps = handlers.flatMap(({ received, answers }) => (replied.includes(received) ? answers : []));
    // As in Paxos, where `on Promise { reply Accept }` is a new request, which a restarted acceptor does receive.
    const unclear = isOn ? replies.find(({ name }) => followUps.includes(name)) : undefined;
    if (unclear)
      context.report("drops-replies", node.span, `${unclear.name} answers a reply, so it may be a new request`, {
        hint: "list the messages that are replies to calls, as in `dropsReplies: {M}`",
      });
    return isOn ? replies.map(({ name }) => name) : [];
  }
  const listed = nameList(node).flatMap((name) => named(context, names.messages, name, "message"));
  for (const { name } of listed.filter((message) => message.isNotice || !isToCaller(message)))
    context.report("drops-replies", node.span, `${name} is not a reply to a process that this fault affects`, {
      hint: "list the messages that answer the requests of the processes in `of`",
    });
  return [...names.messages.values()].filter((one) => listed.includes(one)).map(({ name }) => name);
}

/**
 * Declares the incarnation numbers, and adds their fields to the requests and replies. It replaces entries of
 * `names.messages`, so it must run before anything keeps them.
 */
export function declareIncarnations(
  context: Context,
  { names, code }: Declared,
  faults: readonly DroppingFault[],
  add: (caller: ProcessKind, type: Type, span: Span) => Variable,
): void {
  const [first, second] = faults;
  if (!first) return;
  const { replies, span } = first;
  if (second && String(second.replies) !== String(replies))
    context.report("drops-replies", second.span, "`fault crash` and `fault restart` must drop the same replies", {
      expected: `{${replies.join(", ")}}`,
    });
  const requests = handlersIn(code).flatMap(({ received, sent }) =>
    sent.some((name) => replies.includes(name)) ? received : [],
  );
  const all = [...names.messages.values()];
  const tracked = all.filter(({ name }) => requests.includes(name) || replies.includes(name));
  const crashes = faults.reduce((sum, { total = Infinity }) => sum + total, 0);
  const highest = Math.min(crashes, maxInFlight(names, tracked));
  names.hidden.reusesIncarnations = highest < crashes;
  rejectUnsupported(context, names, tracked, highest, span);
  const type = integer(0, Number.isFinite(highest) ? highest : 0);
  context.sizes?.bounds.set(type, { low: 0, high: operation("max", 0, { parameter: highestIncarnation }) });
  for (const message of tracked) {
    const added = [
      ...(requests.includes(message.name) ? [requestField] : []),
      ...(replies.includes(message.name) ? [replyField] : []),
    ];
    for (const { name } of message.fields.filter((field) => added.includes(field.name)))
      context.report("drops-replies", message.span, `\`dropsReplies\` adds a field \`${name}\` to ${message.name}`, {
        hint: "rename or remove the field that has this name",
      });
    const fields = [...message.fields, ...added.map((name) => ({ name, type, isGenerated: true as const }))];
    names.messages.set(message.name, { ...message, fields });
  }
  const isAnswered = (kind: ProcessKind) => replies.some((name) => names.messages.get(name)!.to.kinds.includes(kind));
  for (const caller of new Set(faults.flatMap(({ callers }) => callers.filter(isAnswered))))
    names.hidden.incarnations.set(caller, add(caller, type, span));
}

/** An upper bound on the number of different envelopes of these messages between one process and all others. */
function maxInFlight(names: Names, messages: readonly Message[]): number {
  const processes = names.everyone().kinds.flatMap(({ members }) => members).length;
  return names.networks.reduce((sum, one) => {
    const { id, each, needsMarks, maxDuplicates } = one;
    const held = (roomOf(one) ?? Infinity) + (needsMarks ? maxDuplicates : 0);
    const carried = messages.filter(({ network }) => network === id).length;
    return carried === 0 ? sum : sum + held * (each ? 2 * carried * processes : 1);
  }, 0);
}

function rejectUnsupported(context: Context, names: Names, tracked: readonly Message[], highest: number, span: Span) {
  const inRounds = tracked.find(({ network }) => names.networks[network]?.discipline === "synchronous");
  if (inRounds)
    context.report(
      "drops-replies",
      span,
      `\`dropsReplies\` cannot apply to ${inRounds.name}, which is sent in rounds`,
      {
        hint: "carry requests and replies on a network that is not synchronous",
      },
    );
  else if (highest === Infinity)
    context.report("drops-replies", span, "`dropsReplies` needs a `total`, because a `network set` keeps every reply", {
      hint: "give the fault a `total`, or carry requests and replies on a `network unordered`",
    });
  const notice = tracked.find(({ isNotice }) => isNotice);
  if (notice)
    context.report("drops-replies", span, "`dropsReplies` cannot apply to a message that `on disconnect` sends", {
      hint: "a notice is not a request; use another message type there",
    });
}

/** The statements that start a new incarnation of `self`. */
export function nextIncarnation(context: Context, names: Names, kind: ProcessKind): readonly Stmt[] {
  const variable = names.hidden.incarnations.get(kind);
  if (!variable) return [];
  const { type, span } = variable;
  const owner = self(kind, span);
  if (!context.sizes && !names.hidden.reusesIncarnations)
    return [assignment(variable, owner, plus(readOf(variable, owner, span), literalOf(1, span), span), span)];
  const local = context.local("incarnation", type);
  const isUnused = [...names.messages.values()].flatMap((message) =>
    incarnationFieldsOf(message, [kind]).map(({ position, end }) => {
      const fields = message.fields.map((_field, at) => (at === position ? localOf(local, span) : undefined));
      return negation({ kind: "sent", inFlight: true, message, fields, [end]: owner, type: bool, span }, span);
    }),
  );
  const domain: Expr = { kind: "domain", of: type, type: { kind: "set", item: type }, span };
  const [binder, where] = [{ local, domain }, conjunctionOf(isUnused, span)];
  const moveTo = (number: Expr): Stmt[] => [assignment(variable, owner, number, span)];
  return context.sizes
    ? [{ kind: "pick", binders: [binder], where, body: moveTo(localOf(local, span)), span }]
    : moveTo({ kind: "choose", binder, where, type, span });
}

function fieldOf(content: Local, name: string, span: Span): Expr {
  const { type } = (content.type as Extract<Type, { kind: "record" }>).fields.find((field) => field.name === name)!;
  return { kind: "field", record: localOf(content, span), name, type, span };
}

/** The values of the generated fields of a message that is sent to `to`. */
export function generatedFields(context: Context, scope: Scope, message: Message, to: Expr, span: Span): Expr[] {
  const { self: kind, names, sender, content } = scope;
  return message.fields
    .filter(({ isGenerated }) => isGenerated)
    .map(({ name }) => {
      if (name === requestField) {
        const variable = kind && names.hidden.incarnations.get(kind);
        return variable ? readOf(variable, self(kind, span), span) : literalOf(0, span);
      }
      if (content && to.kind === "local" && to.local === sender) return fieldOf(content, requestField, span);
      context.report("drops-replies", span, `\`dropsReplies\` cannot tell which request this ${message.name} answers`, {
        hint: `send it with \`reply\` in the handler of the request, or list only the other replies: \`dropsReplies: {M}\``,
      });
      return context.poison(span);
    });
}

/** The condition that a received reply answers a request of the current incarnation of `self`, or with `isStale`, not. */
export function incarnationCheck(
  names: Names,
  kind: ProcessKind,
  { message, content }: { readonly message: Message; readonly content: Local },
  isStale = false,
): readonly Condition[] {
  const variable = names.hidden.incarnations.get(kind);
  if (!variable || !isTrackedReply(message)) return [];
  const { span } = variable;
  const current = readOf(variable, self(kind, span), span);
  return [
    {
      condition: comparison(isStale ? "!=" : "=", fieldOf(content, replyField, span), current, span),
      blocked: `it answers a request from ${isStale ? "after" : "before"} the last crash`,
    },
  ];
}

/** What `msg` stands for in a handler: the content without its generated fields and its ghosts. */
export function declaredContent(context: Context, { fields }: Message, content: Local, span: Span): Local {
  const declared = fields.filter(({ isGenerated, isGhost }) => !isGenerated && !isGhost);
  if (declared.length === fields.length) return content;
  const type: Type = { kind: "record", fields: declared };
  const values = declared.map(({ name }) => ({ name, value: fieldOf(content, name, span) }));
  return { ...context.local(content.name, type), standsFor: { kind: "record", fields: values, type, span } };
}
