/**
 * Lowers an ad hoc expression against a finished model. It is evaluated on a single trace, so it may use everything
 * that a scenario may, including member names.
 */
import type { Phase } from "../../base/source/index.ts";
import type { Expression } from "../syntax/tree.ts";
import { expression } from "./expressions/expected.ts";
import { checkFrozenNames } from "./expressions/frozen-names.ts";
import { usesLinearizable } from "./histories/usage.ts";
import type { Expr } from "./model/model.ts";
import type { Context } from "./names/context.ts";
import type { Names } from "./names/names.ts";
import { propertyScope } from "./names/scope.ts";

export function lowerQuery(context: Context, names: Names, node: Expression): Phase<Expr> {
  const value = expression(context, { ...propertyScope(names, "step"), literalMembers: true }, node);
  if (context.diagnostics.length === 0) checkFrozenNames(context, value);
  context.runPostponed();
  for (const entry of names.histories.values()) {
    if (!entry || entry.monitor || !usesLinearizable(value, entry.history)) continue;
    context.report("usage", node.span, `this check does not track whether \`${entry.history.name}\` is linearizable`, {
      hint: "also check a property that uses `linearizable` on this history",
    });
  }
  const diagnostics = context.finalErrors();
  context.rollBack(0);
  // Imports are lowered once, so the next query would not see their errors.
  if (diagnostics.length > 0) context.imported.clear();
  return diagnostics.length > 0 ? { diagnostics } : { value, diagnostics };
}
