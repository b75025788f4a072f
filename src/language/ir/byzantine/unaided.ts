/**
 * Derives `Action.unaided`: the condition under which a step is possible although Byzantine processes stay silent. It
 * is the guard with `sent` restricted to the network. A step for which it is false is not required by fairness, and
 * does not prevent a deadlock. If it is taken, it still satisfies its fairness conditions.
 */
import { cached } from "../../../base/support/index.ts";
import { comparison, conjunctionOf, readOf } from "../model/builders.ts";
import type { Action, Define, Expr, Network } from "../model/model.ts";
import { mapParts, partsOf } from "../model/parts.ts";
import { allCodeIn, type Code } from "../model/traversal.ts";
import { bool } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { type Evidence, evidenceIn } from "./evidence.ts";
import { type Byzantine, influencesOfForging, isForgeable, preconditionsOf } from "./queries.ts";

export function withUnaidedConditions(
  context: Context,
  byzantine: Byzantine,
  actions: readonly Action[],
  networks: readonly Network[],
): readonly Action[] {
  const influences = influencesOfForging(byzantine);
  const evidence = evidenceIn(context, actions, networks);
  return actions.map((action) => {
    const { span } = action;
    const { preconditions } = preconditionsOf(action);
    const silenced = silencer(context, byzantine, action, evidence);
    const affected = preconditions.filter((condition) => influences.onCode(condition).length > 0);
    const conditions = action.rounds ? silentRound(byzantine, action, networks) : affected.map(silenced);
    if (conditions.length === 0) return action;
    const { variable } = byzantine;
    const emptySet: Expr = { kind: "set", items: [], type: variable.type, span };
    const allAreCorrect = comparison("=", readOf(variable, undefined, span), emptySet, span);
    const unaided = anyOf([allAreCorrect, conjunctionOf(conditions, span)]);
    return { ...action, unaided };
  });
}

const anyOf = (operands: readonly Expr[]): Expr => ({
  kind: "logic",
  operator: "or",
  operands,
  type: bool,
  span: operands[0]!.span,
});

/** Returns a function that rewrites an expression of `action` so that `sent` sees only the network. */
function silencer(context: Context, byzantine: Byzantine, action: Action, evidence: Evidence): (expr: Expr) => Expr {
  const defines = new Map<Define, Define>();
  const silenced = (written: Expr): Expr => {
    const parts = new Map(partsOf(written).map((part) => [part, silenced(part)]));
    const isSame = [...parts].every(([before, after]) => before === after);
    const expr = isSame ? written : mapParts(written, (part) => parts.get(part)!);
    if (expr.kind === "sent" && isForgeable(byzantine, expr)) return { ...expr, inFlight: true };
    if (expr.kind !== "apply") return expr;
    const define = cached(defines, expr.define, () => {
      const body = silenced(expr.define.body);
      return body === expr.define.body ? expr.define : { ...expr.define, id: context.number(), body };
    });
    if (define === expr.define) return expr;
    const shown = evidence(expr, action);
    return shown.length === 0 ? { ...expr, define } : anyOf([...shown, { ...expr, define }]);
  };
  return silenced;
}

/** The condition that a round completes with no forged message in any inbox. There is none if it always does. */
function silentRound({ forges }: Byzantine, action: Action, networks: readonly Network[]): readonly Expr[] {
  const { id, rounds = [], span } = action;
  const canBlock = (code: Code): boolean =>
    code.kind === "require" ||
    (code.kind === "pick" && (!!code.where || code.binders.some(({ domain }) => domain.kind !== "domain"))) ||
    (code.kind === "send" && networks[code.message.network]?.overflow === "block");
  const readsForgeries = rounds.some(({ reads }) => reads.some((message) => forges.includes(message)));
  if (!readsForgeries || !allCodeIn(rounds).some(canBlock)) return [];
  // The copy is not an action of the model, so it has an id that none of those has.
  const silent: Action = { ...action, id: -1 - id, rounds: rounds.map((one) => ({ ...one, ignoresForgeries: true })) };
  return [{ kind: "enabled", actions: () => [silent], type: bool, span }];
}
