/** Withdraws the warning that `on restart` can block, if a search finds that a restart is possible in every state. */
import { type Diagnostic, encloses } from "../../../base/source/index.ts";
import { type Action, allCodeIn, bool, type Expr, type Model, mapParts } from "../../../language/ir/index.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { reaches } from "./reachability.ts";

/** A warning stays if that search stops at a limit. */
export async function withoutRefutedRestartWarnings(
  warnings: readonly Diagnostic[],
  model: Model,
  watch: CheckerSupervisor,
): Promise<readonly Diagnostic[]> {
  const refuted = new Set(warnings.filter(({ rule }) => rule === "restart-guard"));
  for (const restart of model.actions.filter(({ kind }) => kind === "restart")) {
    const own = [...refuted].filter(({ span }) =>
      allCodeIn(restart.body).some((code) => span && encloses(span, code.span)),
    );
    if (own.length === 0) continue;
    const { name, span } = restart;
    const blocks = await reaches(
      model,
      { name, kind: "reachable", formula: isBlocked(restart), cites: [], span },
      watch,
    );
    if (blocks !== false) for (const warning of own) refuted.delete(warning);
  }
  return warnings.filter((one) => !refuted.has(one));
}

/** The condition that the fault lets some member restart, but its code does not. */
function isBlocked(restart: Action): Expr {
  const { conditions, span } = restart;
  const kind = restart.process!;
  const operands = kind.members.map((name): Expr => {
    const process: Expr = { kind: "member", name, type: { kind: "process", kinds: [kind] }, span };
    const ofMember = (expr: Expr): Expr => (expr.kind === "self" ? process : mapParts(expr, ofMember));
    const enabled: Expr = { kind: "enabled", actions: () => [restart], process, type: bool, span };
    const disabled: Expr = { kind: "not", operand: enabled, type: bool, span };
    return {
      kind: "logic",
      operator: "and",
      operands: [...conditions.map(({ condition }) => ofMember(condition)), disabled],
      type: bool,
      span,
    };
  });
  return { kind: "logic", operator: "or", operands, type: bool, span };
}
