/** Finds the `sent` queries that can miss a message because it was sent to a Byzantine process, and so discarded. */
import type { Diagnostic } from "../../../base/source/index.ts";
import type { Expr, Model } from "../model/model.ts";
import { allCodeIn } from "../model/traversal.ts";
import { Influences, type Query } from "./influence.ts";
import { type Byzantine, suspectsOf } from "./queries.ts";

/** Warns if a `send` can leave no trace at all. If it may lose only some of its receivers, a remark states the limit. */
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
  const queries = [
    // A missing message cannot make a claim true that only gains from more messages.
    ...claims.flatMap((formula) => influences.onFormula(formula)).filter(({ direction }) => direction !== 1),
    ...[...model.behaviours.atoms, ...model.constraints].flatMap((formula) => influences.onFormula(formula)),
    ...code.flatMap((one) => (one.kind === "sent" && one.from?.kind === "self" ? influences.onCode(one) : [])),
  ].map(({ query }) => query);
  for (const query of queries) {
    const { message, span } = query;
    const losses = code.flatMap((send) =>
      send.kind === "send" && send.message === message && send.to.kind !== "self" && isSuspect(byzantine, send.to)
        ? [mayVanish(send.to)]
        : [],
    );
    if (losses.includes(true))
      warnings.set(query, {
        rule: "no-effect",
        span,
        message: `sending ${message.name} to a Byzantine process has no effect on \`sent\`, because the message is discarded`,
        hint: "record what is sent in a field or a `ghost`; to leave out those messages, add `to q` for q in `correct(…)`",
      });
    else if (losses.some((loss) => loss === undefined || query.to))
      remarks.add(`\`sent\` omits ${message.name} to Byzantine processes`);
  }
  return { warnings: [...warnings.values()], remarks: [...remarks] };
}

const isOnlySelf = (set: Expr): boolean => set.kind === "set" && set.items.every(({ kind }) => kind === "self");

/** Whether the fault can affect a process, or a member of a set of processes. */
function isSuspect(byzantine: Byzantine, receivers: Expr): boolean {
  const { type } = receivers;
  const suspects = suspectsOf(byzantine, type.kind === "set" ? type.item : type);
  if (receivers.kind === "member") return suspects.includes(receivers.name);
  return suspects.length > 0;
}
