/** Finds the `sent` queries that can miss a message because it was sent to a Byzantine process, and so discarded. */
import type { Diagnostic } from "../../../base/source/index.ts";
import type { Action, Expr, Model } from "../model/model.ts";
import { expressionsOf } from "../model/parts.ts";
import { allCodeIn, codeOf, eachStatement, isExpr } from "../model/traversal.ts";
import { Influences, type Query } from "./influence.ts";
import { type Byzantine, preconditionsOf, suspectsOf } from "./queries.ts";

/**
 * Warns if a `send` can leave no trace at all. A remark states the limit instead if it may lose only some of its
 * receivers, or if the query may be about the asking process's own messages.
 */
export function discardedMessages(
  model: Model,
  byzantine: Byzantine,
): { readonly warnings: readonly Diagnostic[]; readonly remarks: readonly string[] } {
  const { atOnce = Infinity, who } = model.faults.find(({ kind }) => kind === "byzantine")!;
  const code = allCodeIn(model.actions);
  /** Whether all receivers may be Byzantine. Undefined for a computed set. */
  const mayVanish = (to: Expr): boolean | undefined => {
    if (to.type.kind === "process") return true;
    const others = to.kind === "setOperation" && to.operator === "minus" && isOnlySelf(to.right) ? to.left : undefined;
    const all = others ?? to;
    if (all.kind !== "domain" || all.of.kind !== "process") return undefined;
    const count = all.of.kinds.flatMap(({ members }) => members).length - (others ? 1 : 0);
    return count <= Math.min(who ? Infinity : atOnce, suspectsOf(byzantine, all.of).length);
  };
  const warnings = new Map<Query, Diagnostic>();
  const remarks = new Set<string>();
  const influences = new Influences(
    ({ inFlight, to }, _isFromCorrect, isToCorrect) => !inFlight && !isToCorrect && (!to || isSuspect(byzantine, to)),
  );
  const claims = [...model.properties.map(({ formula }) => formula), ...model.terminal];
  const inFormulas = [
    // A missing message cannot make a claim true that only gains from more messages.
    ...claims.flatMap((formula) => influences.onFormula(formula)).filter(({ direction }) => direction !== 1),
    ...[...model.behaviours.atoms, ...model.constraints].flatMap((formula) => influences.onFormula(formula)),
  ].map(({ query }) => ({ query, isOfReceiver: false }));
  // A missing message can disable any step that asks for it, such as one that verifies a Byzantine leader's certificate.
  const inActions = model.actions.flatMap((action) =>
    expressionsIn(action)
      .flatMap((expr) => influences.onCode(expr))
      .map(({ query }) => ({ query, isOfReceiver: isAskedByReceiver(query, action) })),
  );
  for (const { query, isOfReceiver } of [...inFormulas, ...inActions]) {
    const { message, span } = query;
    if (isOfReceiver && message.to.kinds.flatMap(({ members }) => members).length === 1) continue;
    const losses = code.flatMap((send) =>
      send.kind === "send" && send.message === message && send.to.kind !== "self" && isSuspect(byzantine, send.to)
        ? [mayVanish(send.to)]
        : [],
    );
    if (losses.includes(true) && !isOfReceiver)
      warnings.set(query, {
        rule: "sent-and-fault",
        span,
        message: `sending ${message.name} to a Byzantine process has no effect on \`sent\`, because the message is discarded`,
        hint: "record what is sent in a field or a `ghost`; to leave out those messages, add `to self`, or `to q` for q in `correct(…)`",
      });
    else if (losses.some((loss) => loss !== false || query.to))
      remarks.add(`\`sent\` omits ${message.name} to Byzantine processes`);
  }
  return { warnings: [...warnings.values()], remarks: [...remarks] };
}

function expressionsIn(action: Action): readonly Expr[] {
  const found: Expr[] = [];
  for (const code of codeOf(action))
    if (isExpr(code)) found.push(code);
    else eachStatement([code], (statement) => void found.push(...expressionsOf(statement)));
  return found;
}

/**
 * Whether a query without `to` is likely to be about the messages to the process that asks: that process is the only
 * receiver, is handling such a message, or is singled out by a condition such as `self = leader`.
 */
function isAskedByReceiver({ message, from, to }: Query, action: Action): boolean {
  const { process, receives } = action;
  if (to || from?.kind === "self" || !process || !message.to.kinds.includes(process)) return false;
  return (
    receives?.message === message ||
    (message.to.kinds.length === 1 && process.members.length === 1) ||
    allCodeIn(preconditionsOf(action).preconditions).some(
      (code) => code.kind === "compare" && code.operator === "=" && [code.left.kind, code.right.kind].includes("self"),
    )
  );
}

const isOnlySelf = (set: Expr): boolean => set.kind === "set" && set.items.every(({ kind }) => kind === "self");

/** Whether the fault can affect a process, or a member of a set of processes. */
function isSuspect(byzantine: Byzantine, receivers: Expr): boolean {
  const { type } = receivers;
  const suspects = suspectsOf(byzantine, type.kind === "set" ? type.item : type);
  if (receivers.kind === "member") return suspects.includes(receivers.name);
  return suspects.length > 0;
}
