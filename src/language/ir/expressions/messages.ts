/** Lowers message values and the message queries `sent(…)`, `inFlight(…)`, `copies(…)` and `inbox(M)`. */
import { closest, didYouMean, type Span, spanText } from "../../../base/source/index.ts";
import type { Expression, MessageValue } from "../../syntax/tree.ts";
import { recordedQuery } from "../byzantine/records.ts";
import type { Expr, Message } from "../model/model.ts";
import { readOfOmittedField } from "../model/omitted-fields.ts";
import { includes } from "../model/relations.ts";
import { isTrackedReply } from "../model/replies.ts";
import { bool, integer, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Scope } from "../names/scope.ts";
import { coerce, expression, typed, wrongCount } from "./expected.ts";
import { readGhostField } from "./ghost-fields.ts";
import { optionAsValueHint } from "./option-hints.ts";
import { inboxWithinSide } from "./partitions.ts";

export function findMessage(context: Context, scope: Scope, value: MessageValue): Message | undefined {
  const message = scope.names.messages.get(value.name.text);
  if (message) return message;
  const near = closest(value.name.text, scope.names.messages.keys());
  context.report(
    "unknown-name",
    value.name.span,
    `unknown message \`${value.name.text}\``,
    didYouMean(near, value.name.span),
  );
  return undefined;
}

const withOmittedFields = (message: Message): Message =>
  message.omittedFields ? { ...message, fields: [...message.fields, ...message.omittedFields] } : message;

/** Lowers the given fields, in the message's declaration order. Reports unknown and duplicate fields. */
export const messageFields = (
  context: Context,
  scope: Scope,
  message: Message,
  value: MessageValue,
): (Expr | undefined)[] =>
  givenFields(context, scope, withOmittedFields(message), value).slice(0, message.fields.length);

/** The value of a ghost field may read anything, like an assignment to a ghost. */
function givenFields(context: Context, scope: Scope, message: Message, value: MessageValue): (Expr | undefined)[] {
  const fields: (Expr | undefined)[] = message.fields.map(() => undefined);
  for (const given of value.fields) {
    const { text, span } = given.name;
    const index = message.fields.findIndex((field) => field.name === text);
    const type = message.fields[index]?.type;
    if (!type) {
      const known = message.fields.map((field) => field.name);
      const near = closest(text, known);
      context.report("unknown-field", span, `${message.name} has no field \`${text}\``, {
        ...(known.length > 0 ? { expected: known.join(", ") } : {}),
        ...didYouMean(near, span),
      });
      continue;
    }
    if (fields[index]) context.report("duplicate-name", span, `the field \`${text}\` is given twice`);
    const node: Expression = given.value ?? { kind: "name", name: text, span };
    const inner: Scope = message.fields[index]!.isGhost ? { ...scope, reads: "everything", ghosts: true } : scope;
    const item = typed(context, inner, node, type, `the field \`${text}\``, given.value ? "" : `${text}: `);
    fields[index] = coerce(context, item, type, `the field \`${text}\``, includes(type, item.type));
  }
  return fields;
}

/** Lowers the declared fields of a message that is sent, and reports any that are missing. */
export function completeFields(context: Context, scope: Scope, sent: Message, value: MessageValue): Expr[] {
  const declared = sent.fields.filter(({ isGenerated }) => !isGenerated);
  const message = withOmittedFields({ ...sent, fields: declared });
  const fields = givenFields(context, scope, message, value);
  const missing = message.fields.filter((_, i) => !fields[i]).map((field) => field.name);
  if (missing.length > 0) {
    context.report(
      "missing-field",
      value.span,
      `${message.name} is missing ${missing.map((name) => `\`${name}\``).join(", ")}`,
      {
        expected: `${message.name} { ${message.fields.map((field) => field.name).join(", ")} }`,
      },
    );
  }
  return fields.slice(0, declared.length).map((field) => field ?? context.poison(value.span));
}

type Query = Extract<Expression, { kind: "sent" }>;

export function sentExpression(context: Context, scope: Scope, node: Query): Expr {
  const query = queryExpression(context, scope, node);
  let isOmitted = false;
  for (const value of [node.message, node.before]) {
    const message = value && scope.names.messages.get(value.name.text);
    if (!message) continue;
    for (const { text, span } of value.fields.map(({ name }) => name)) {
      if (!withOmittedFields(message).fields.some(({ name, isGhost }) => isGhost && name === text)) continue;
      readGhostField(context, scope, message, text, span);
      isOmitted ||= message.omittedFields !== undefined;
    }
  }
  return isOmitted ? readOfOmittedField(query.type, node.span) : query;
}

function queryExpression(context: Context, scope: Scope, node: Query): Expr {
  const { span } = node;
  const message = findMessage(context, scope, node.message);
  if (!message) return context.poison(span);
  context.queriedMessages.add(message);
  if (node.inFlight) {
    if (scope.usage) scope.usage.inFlight = true;
    if (!scope.inFlight) reportInFlightOutsideProperty(context, span, node.copies ? "`copies`" : "`inFlight`");
  } else if (scope.names.hidden.attacker?.messages.includes(message)) {
    context.report("attacker", span, `\`sent\` would miss the ${message.name} messages that the attacker forges`, {
      hint: "receive the message in a handler; properties can use `inFlight(…)` for messages that were really sent",
    });
  } else if (isTrackedReply(message)) {
    context.report("drops-replies", span, `\`sent\` would also see the ${message.name} replies that a crash drops`, {
      hint: "receive the reply in a handler; properties can use `inFlight(…)`",
    });
  } else if (!node.before && scope.names.networks[message.network]?.discipline !== "set") {
    context.report(
      "sent-needs-set",
      span,
      `\`sent\` requires ${message.name} to be on a \`network set\`, which keeps every sent message`,
      scope.inFlight
        ? {
            hint: `to test whether it is currently in the network, write \`${spanText(span).replace("sent", "inFlight")}\``,
          }
        : { hint: "record what this process has sent or received in a field; properties can use `inFlight(…)`" },
    );
  }
  // No message in flight has a field outside its type, so asking for such a value is false, not a model error.
  const fieldsOf = (asked: Message, value: MessageValue) =>
    messageFields(context, scope, asked, value).map((field) =>
      node.inFlight && field?.kind === "checked" ? field.operand : field,
    );
  const fields = fieldsOf(message, node.message);
  const from = node.from && typed(context, scope, node.from, message.from, "the sender");
  const to = node.to && typed(context, scope, node.to, message.to, "the receiver");
  const query = {
    kind: "sent",
    ...(node.inFlight && { inFlight: node.inFlight }),
    message,
    fields,
    from,
    to,
    span,
  } as const;
  if (node.before) {
    const later = findMessage(context, scope, node.before);
    if (!later) return context.poison(span);
    const before = { message: later, fields: fieldsOf(later, node.before) };
    return checkOrder(context, scope, node, message, later) ? { ...query, before, type: bool } : context.poison(span);
  }
  // The type has no upper bound, so that it holds for every capacity and number of processes.
  return node.copies
    ? { ...query, copies: true, type: integer(0, Infinity) }
    : recordedQuery(context, scope.names, { ...query, type: bool });
}

/** Whether `first before later` has a meaning in this query. Reports it if not. */
function checkOrder(context: Context, scope: Scope, node: Query, first: Message, later: Message): boolean {
  const refuse = (problem: string, hint: string): boolean => {
    context.report("message-order", node.span, problem, { hint });
    return false;
  };
  if (node.copies || !node.inFlight)
    return refuse(
      `\`before\` is not allowed in \`${node.copies ? "copies" : "sent"}\``,
      `to test the order of messages on a \`network fifo\`, write \`inFlight(${first.name} before ${later.name})\``,
    );
  const unordered = [first, later].find(({ network }) => scope.names.networks[network]?.discipline !== "fifo");
  if (unordered)
    return refuse(
      `\`before\` requires ${unordered.name} to be on a \`network fifo\`, which keeps messages in order`,
      `to test whether both are in flight, write \`inFlight(${first.name}) and inFlight(${later.name})\``,
    );
  if (first.network !== later.network)
    return refuse(
      `${first.name} and ${later.name} are on different networks, so neither is before the other`,
      "list both in the `carries` of one `network fifo`",
    );
  return true;
}

/** Lowers `inFlight(M)` or `copies(M)`, which is parsed as a call, if the model does not define that name itself. */
export const inFlightCall =
  (name: "inFlight" | "copies") =>
  (context: Context, scope: Scope, node: Extract<Expression, { kind: "call" }>): Expr => {
    const [only] = node.arguments;
    if (only?.kind !== "name" || node.arguments.length > 1) {
      context.report("argument-count", node.span, `\`${name}\` takes a single message name`, {
        expected: `${name}(M { field: e } from p to q)`,
      });
      return context.poison(node.span);
    }
    const message = { name: { text: only.name, span: only.span }, fields: [], span: only.span };
    const query: Query = { kind: "sent", inFlight: true, message, span: node.span };
    return sentExpression(context, scope, name === "copies" ? { ...query, copies: true } : query);
  };

export function reportInFlightOutsideProperty(context: Context, span: Span, subject: string): void {
  context.report("in-flight-read", span, `${subject} inspects the network, which only properties may do`, {
    hint: "a process can see only the messages that it sends and receives; record them in a field",
  });
}

/** The record type of a received message, used for `msg` and for inbox entries. */
export const receivedType = (message: Message): Type => ({ kind: "record", fields: message.fields });

export function inboxExpression(context: Context, scope: Scope, node: Extract<Expression, { kind: "call" }>): Expr {
  const [only] = node.arguments;
  if (only?.kind !== "name" || node.arguments.length > 1) return wrongCount(context, node, "inbox(Message)");
  const message = findMessage(context, scope, {
    name: { text: only.name, span: only.span },
    fields: [],
    span: only.span,
  });
  if (!message) return context.poison(node.span);
  if (!scope.inbox) {
    context.report("inbox-outside-round", node.span, "`inbox` is allowed only in `on round`");
    return context.poison(node.span);
  }
  if (scope.names.networks[message.network]?.discipline !== "synchronous") {
    context.report(
      "inbox-outside-round",
      node.span,
      `\`inbox\` requires ${message.name} to be on a synchronous network`,
      {
        hint: `receive it with \`on ${message.name}\`, or list it in the \`carries\` of the synchronous network`,
      },
    );
    return context.poison(node.span);
  }
  if (scope.self && !message.to.kinds.includes(scope.self))
    context.warn({
      rule: "no-effect",
      span: node.span,
      message: `${message.name} is not sent to ${scope.self.name}, so it never arrives in this inbox`,
      hint: `add ${scope.self.name} to the \`to\` of the message`,
    });
  scope.inbox.add(message);
  const type: Type = { kind: "map", key: message.from, value: { kind: "option", item: receivedType(message) } };
  return inboxWithinSide(context, scope, { kind: "inbox", message, type, span: node.span });
}

/** Lowers the destination of a message, which is a process or a set of processes. */
export function receivers(context: Context, scope: Scope, message: Message, node: Expression): Expr {
  const to = expression(context, scope, node, message.to);
  const one = to.type.kind === "process" || to.type.kind === "never";
  const many = to.type.kind === "set" && (to.type.item.kind === "process" || to.type.item.kind === "never");
  const type = to.type.kind === "set" ? to.type.item : to.type;
  if ((!one && !many) || !includes(message.to, type)) {
    context.report("type-mismatch", to.span, `${message.name} cannot be sent to this destination`, {
      expected: message.to.kinds.map((kind) => kind.name).join(" or "),
      ...optionAsValueHint(to, message.to),
    });
  }
  return to;
}
