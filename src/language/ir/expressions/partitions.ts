/** Applies `fault partition` to the ways of receiving a message. */
import type { Span } from "../../../base/source/index.ts";
import { comparison, conjunctionOf, domainOf, isIn, localOf, negation, readOf, self } from "../model/builders.ts";
import type { Expr, Message } from "../model/model.ts";
import { bool, type ProcessKind, type ProcessType } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import type { Scope } from "../names/scope.ts";

export type Side = NonNullable<Names["hidden"]["side"]>;

/** Whether a partition of these processes can separate a sender of `message` from a process of the type `receiver`. */
export const canSeparate = ({ kinds }: ProcessType, message: Message, receiver: ProcessKind): boolean =>
  kinds.includes(receiver) &&
  message.from.kinds.some((sender) => kinds.includes(sender) && !(sender === receiver && sender.single));

/** The condition that a partial partition has cut the link between the two processes. */
export function isFailedLink({ variable, of }: Side, one: Expr, other: Expr, span: Span): Expr {
  // The pair of a process that the fault never affects would not be comparable with a link. This test of it is false.
  const isAffected = ({ type }: Expr): boolean =>
    type.kind === "process" && type.kinds.some((kind) => of.kinds.includes(kind));
  if (!isAffected(one) || !isAffected(other))
    return conjunctionOf(
      [one, other].map((end) => isIn(end, domainOf(of, span), span)),
      span,
    );
  const link: Expr = {
    kind: "tuple",
    items: [one, other],
    type: { kind: "tuple", items: [one.type, other.type] },
    span,
  };
  return isIn(link, readOf(variable, undefined, span), span);
}

/** The condition that no partition separates the two processes. */
export function canCommunicate(side: Side, sender: Expr, receiver: Expr, span: Span): Expr {
  if (side.isPartial) return negation(isFailedLink(side, sender, receiver, span), span);
  const cutOff = readOf(side.variable, undefined, span);
  const separated = domainOf(side.of, span);
  const free = (process: Expr) => negation(isIn(process, separated, span), span);
  const together = comparison("=", isIn(sender, cutOff, span), isIn(receiver, cutOff, span), span);
  return { kind: "logic", operator: "or", operands: [together, free(sender), free(receiver)], type: bool, span };
}

/** The inbox without the messages from the other side of a partition. It is empty in a process that is no receiver. */
export function inboxWithinSide(context: Context, scope: Scope, inbox: Extract<Expr, { kind: "inbox" }>): Expr {
  const { side } = scope.names.hidden;
  const { message, type, span } = inbox;
  if (!scope.self || type.kind !== "map") return inbox;
  const none: Expr = { kind: "construct", caseIndex: 0, arguments: [], type: type.value, span };
  const mapOf = (valueAt: (sender: Expr) => Expr): Expr => {
    const local = context.local("sender", message.from);
    const key = localOf(local, span);
    return {
      kind: "mapOf",
      key,
      value: valueAt(key),
      binders: [{ local, domain: domainOf(message.from, span) }],
      type,
      span,
    };
  };
  if (!message.to.kinds.includes(scope.self)) return mapOf(() => none);
  if (!side || !canSeparate(side.of, message, scope.self)) return inbox;
  const receiver = self(scope.self, span);
  return mapOf((sender) => ({
    kind: "if",
    condition: canCommunicate(side, sender, receiver, span),
    then: { kind: "index", collection: inbox, index: sender, type: type.value, span },
    otherwise: none,
    type: type.value,
    span,
  }));
}
