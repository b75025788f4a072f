/**
 * A *caller* is a process that stands for any user of a specification: it has no fields, assigns to nothing, and can
 * send each of its messages at any time. If an implementation refines the specification with such a caller, it does so
 * with every real user, because all that a user sends is something that the caller can send.
 */
import type { Span } from "../../../base/source/index.ts";
import type { Action, Binder, Expr, Message, Model, Stmt } from "../model/model.ts";
import { includes } from "../model/relations.ts";
import { allCodeIn } from "../model/traversal.ts";
import { cardinality } from "../model/type-facts.ts";
import type { ProcessKind, Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { type OtherSide, observationsIn, writtenCodeOf } from "./observations.ts";

export function isCaller({ variables, actions, messages }: Model, kind: ProcessKind): boolean {
  const own = actions.filter(({ process, kind: form }) => process === kind && form !== "restart");
  return (
    !variables.some(({ process }) => process === kind) &&
    !allCodeIn(own).some((code) => code.kind === "assign") &&
    sentBy(messages, kind).every((message) => sendsFreely(own, kind, message))
  );
}

export const sentBy = (messages: readonly Message[], kind: ProcessKind): readonly Message[] =>
  messages.filter(({ from }) => from.kinds.includes(kind));

/** Whether `sender` can send `message` in every state, with any fields, to any one receiver. A `bound` may limit that. */
const sendsFreely = (actions: readonly Action[], sender: ProcessKind, message: Message): boolean =>
  message.to.kinds.every((receiver) =>
    actions.some(
      ({ kind, process, guard, parameters, body }) =>
        kind === "action" && process === sender && !guard && onlySends(body, parameters, message, receiver),
    ),
  );

function onlySends(body: readonly Stmt[], chosen: readonly Binder[], message: Message, receiver: ProcessKind): boolean {
  const [only, ...others] = body;
  if (!only || others.length > 0) return false;
  if (only.kind === "pick") return !only.where && onlySends(only.body, [...chosen, ...only.binders], message, receiver);
  if (only.kind !== "send" || only.message !== message) return false;
  const unused = new Map(chosen.map(({ local, domain }) => [local, domain]));
  const takesAll = (value: Expr, type: Type): boolean => {
    if (value.kind === "checked") return takesAll(value.operand, type);
    if (value.kind !== "local")
      return cardinality(type) === 1 && includes(type, value.kind === "domain" ? value.of : value.type);
    const domain = unused.get(value.local);
    return unused.delete(value.local) && domain?.kind === "domain" && includes(domain.of, type);
  };
  return (
    chosen.every(({ domain }) => domain.kind === "domain") &&
    takesAll(only.to, { kind: "process", kinds: [receiver] }) &&
    only.fields.every((value, at) => takesAll(value, message.fields[at]!.type))
  );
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
    (kind) => replaceable.includes(kind) || (sentBy(abstract.messages, kind).length > 0 && isCaller(abstract, kind)),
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
        if (message.from.kinds.includes(kind) && !sendsFreely(names.actions, kind, message))
          report(
            `${subject}, but here it cannot send every ${name} at any time`,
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
      model.properties.flatMap(({ abstraction, formula }) => (abstraction ? formula : [])),
    ];
    // Ghost updates count, because the mapping can read ghosts.
    for (const { what, span, hint } of observationsIn(context, code, other, ({ kind }) => kind === "assert"))
      context.report("refinement", span, `${subject}, so the implementation cannot ${what}`, {
        hint: hint ?? "a real user has other fields and actions; only its messages are the same",
      });
  }
}
