/**
 * A *caller* is a process that stands for any user of a specification: it has no fields, assigns to nothing, and can
 * send each of its messages at any time. If an implementation refines the specification with such a caller, it does so
 * with every real user, because all that a user sends is something that the caller can send.
 */
import type { Span } from "../../../base/source/index.ts";
import type { Action, Binder, Expr, Message, Model, Size, Stmt } from "../model/model.ts";
import { partsOf } from "../model/parts.ts";
import { includes } from "../model/relations.ts";
import { allCodeIn } from "../model/traversal.ts";
import { cardinality } from "../model/type-facts.ts";
import type { ProcessKind, Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { operation } from "../program/size-expressions.ts";
import type { SizeRecorder } from "../program/size-recorder.ts";
import { type OtherSide, observationsIn, writtenCodeOf } from "./observations.ts";

/** Why `kind` is not a caller. Undefined if it is one. */
export function callerProblemOf({ variables, actions, messages }: Model, kind: ProcessKind): string | undefined {
  const own = actions.filter(({ process, kind: form }) => process === kind && form !== "restart");
  const field = variables.find(({ process }) => process === kind);
  if (field) return `it has the field \`${field.name}\``;
  const assigning = own.find((action) => allCodeIn([action]).some((code) => code.kind === "assign"));
  if (assigning) return `\`${assigning.name}\` assigns to a variable`;
  return sentBy(messages, kind)
    .map((message) => sendingProblemOf(own, kind, message))
    .find(Boolean);
}

export const sentBy = (messages: readonly Message[], kind: ProcessKind): readonly Message[] =>
  messages.filter(({ from }) => from.kinds.includes(kind));

/**
 * Why `sender` cannot send `message` in every state, with any fields, to any one receiver. A `bound` may limit that.
 * If it can, `sizes` keeps a proof to the sizes at which that is still true.
 */
function sendingProblemOf(
  actions: readonly Action[],
  sender: ProcessKind,
  message: Message,
  sizes?: SizeRecorder,
): string | undefined {
  const sending = actions.filter(
    (one) =>
      one.kind === "action" &&
      one.process === sender &&
      allCodeIn([one]).some((code) => code.kind === "send" && code.message === message),
  );
  if (sending.length === 0) return `no action sends ${message.name}`;
  for (const receiver of message.to.kinds) {
    const limitOf = ({ guard, body, parameters }: Action, recorder?: SizeRecorder) =>
      guard ? "has a guard" : limitIn(body, parameters, message, receiver, recorder);
    // The one with the most parameters is likeliest to be free at other sizes too.
    const [free] = sending.filter((one) => !limitOf(one)).sort((a, b) => b.parameters.length - a.parameters.length);
    if (!free) return sending.map((one) => `\`${one.name}\` ${limitOf(one)}`).join(", and ");
    if (sizes) limitOf(free, sizes);
  }
  return undefined;
}

/** What keeps `body` from sending every `message` to every `receiver`. */
function limitIn(
  body: readonly Stmt[],
  chosen: readonly Binder[],
  message: Message,
  receiver: ProcessKind,
  sizes: SizeRecorder | undefined,
): string | undefined {
  const only = body.length === 1 ? body[0] : undefined;
  if (only?.kind === "pick")
    return only.where ? "has a `where`" : limitIn(only.body, [...chosen, ...only.binders], message, receiver, sizes);
  if (only?.kind !== "send") return "does more than send it";
  const reason = `a caller must be able to send every ${message.name}`;
  const unused = new Map(chosen.map(({ local, domain }) => [local, typeOfDomain(domain, reason, sizes)]));
  for (const [{ name }, type] of unused) if (!type) return `does not take \`${name}\` from a type or a constant range`;
  const takesAll = (value: Expr, type: Type): boolean => {
    if (value.kind === "checked") return takesAll(value.operand, type);
    if (value.kind !== "local") {
      sizes?.pinType(type, reason, message.span);
      return cardinality(type) === 1 && includes(type, value.kind === "domain" ? value.of : value.type);
    }
    const domain = unused.get(value.local);
    if (domain) sizes?.requireSameBounds(domain, type, reason, message.span);
    return domain !== undefined && unused.delete(value.local) && includes(domain, type);
  };
  if (!takesAll(only.to, { kind: "process", kinds: [receiver] })) return `has no parameter for any ${receiver.name}`;
  const field = message.fields.find(({ type }, at) => !takesAll(only.fields[at]!, type));
  return field && `has no parameter for every value of \`${field.name}\``;
}

/** The type whose values `domain` has, if it is a type or a constant range that is not empty. */
function typeOfDomain(domain: Expr, reason: string, sizes: SizeRecorder | undefined): Type | undefined {
  if (domain.kind !== "range") return domain.kind === "domain" ? domain.of : undefined;
  const [from, to] = [domain.low.type, domain.high.type];
  if (from.kind !== "int" || to.kind !== "int") return undefined;
  if (from.low !== from.high || to.low !== to.high || from.low > to.high) return undefined;
  const type = { ...from, high: to.high };
  const [low, high] = [sizeOf(domain.low), sizeOf(domain.high)];
  if (low === undefined || high === undefined) sizes?.pinAll(reason, domain.span);
  else {
    sizes?.bounds.set(type, { low, high });
    sizes?.assume(operation(">=", high, low), domain.span);
  }
  return type;
}

function sizeOf(expr: Expr): Size | undefined {
  if (expr.kind === "literal") return expr.size ?? expr.value;
  if (expr.kind !== "arithmetic") return undefined;
  const [left, right] = [sizeOf(expr.left), sizeOf(expr.right)];
  return left === undefined || right === undefined ? undefined : operation(expr.operator, left, right);
}

/**
 * Reports what would keep the refining model from replacing `abstract` for the users that its callers stand for.
 * `span` is in the `refines`. `replaceable` has the processes that count as callers at any size.
 */
export function checkCallers(
  context: Context,
  names: Names,
  abstract: Model,
  replaceable: readonly ProcessKind[],
  span: Span,
): void {
  const report = (text: string, hint: string, at: Span): void =>
    context.report("refinement", span, text, { hint, related: [{ span: at, message: "declared here" }] });
  // A process that only receives may just as well be a server whose work is done by actions outside it.
  const callers = abstract.processes.filter(
    (kind) =>
      replaceable.includes(kind) || (sentBy(abstract.messages, kind).length > 0 && !callerProblemOf(abstract, kind)),
  );
  for (const kind of callers) {
    const subject = `${kind.name} stands for any user of ${abstract.name}`;
    context.callers.set(kind, subject);
    for (const { process, urgent, rounds, span: at } of names.actions) {
      const blocking = process === kind && urgent ? at : rounds?.find((one) => one.process === kind)?.span;
      if (blocking)
        report(
          `${subject}, but here ${rounds ? "rounds wait" : "time waits"} for it`,
          `a user may act at any moment or never; remove ${rounds ? "its `on round`" : "`urgent`"}`,
          blocking,
        );
    }
    for (const message of names.messages.values()) {
      const { name } = message;
      const sends = names.senders.get(name)?.has(kind);
      if (abstract.messages.some((one) => one.name === name)) {
        const problem =
          message.from.kinds.includes(kind) && sendingProblemOf(names.actions, kind, message, context.sizes);
        if (problem)
          report(
            `${subject}, but here it cannot send every ${name} at any time: ${problem}`,
            `copy its actions from ${abstract.name}; to keep the search small, give them a \`bound\` and no guard`,
            message.span,
          );
      } else if (sends || message.to.kinds.includes(kind))
        report(
          `${subject}, but here it ${sends ? "sends" : "can receive"} ${name}, which ${abstract.name} does not have`,
          `add ${name} to ${abstract.name}, or leave ${kind.name} out of its \`${sends ? "from" : "to"}\``,
          message.span,
        );
    }
    for (const field of names.fields.get(kind)?.values() ?? [])
      if (field.storage === "shared")
        report(`${subject}, but here it shares \`${field.name}\``, "send the value in a message", field.span);
  }
  const timed = abstract.variables.find(({ role }) => role === "timer") ?? abstract.actions.find((one) => one.urgent);
  if (timed && callers.length > 0)
    report(
      `${abstract.name} has a caller and depends on time, but a refinement does not keep two clocks in step`,
      "replace its timers and urgent actions by actions that can happen at any moment",
      timed.span,
    );
}

/** Reports where the rest of `model`, or its mapping, learns more about a caller than the messages that it has sent. */
export function checkObservedCallers(context: Context, model: Model): void {
  for (const [caller, subject] of context.callers) {
    const isOwn = ({ process }: { readonly process?: ProcessKind }): boolean => process === caller;
    const other: OtherSide = { hasProcess: (kind) => kind === caller, hasVariable: isOwn, hasAction: isOwn };
    const code = [
      writtenCodeOf(model.actions.filter((one) => !isOwn(one))),
      model.variables.flatMap((one) => (isOwn(one) ? [] : one.initial.value)),
      model.initially,
      // In a chain, the middle model may give the caller fields. Nothing else there can read them.
      model.properties
        .flatMap(({ abstraction, formula }) => (abstraction ? partsOf(formula) : []))
        .filter((item) => item.kind !== "apply" || !isOwn(item.define)),
    ];
    // Ghost updates count, because the mapping can read ghosts.
    for (const { what, span, hint } of observationsIn(context, code, other, ({ kind }) => kind === "assert"))
      context.report("refinement", span, `${subject}, so the implementation cannot ${what}`, {
        hint: hint ?? "a real user has other fields and actions; only its messages are the same",
      });
  }
}
