/** An expression that comes when the model is finished, and is about one path: it may say what a scenario may. */
import type { Phase } from "../../base/source/index.ts";
import type { Expression } from "../syntax/tree.ts";
import { expression } from "./expressions/expected.ts";
import { asks } from "./histories/unread.ts";
import type { Expr } from "./model/model.ts";
import type { Context } from "./names/context.ts";
import type { Names } from "./names/names.ts";
import { propertyScope } from "./names/scope.ts";

export function lowerQuery(context: Context, names: Names, node: Expression): Phase<Expr> {
  const value = expression(context, { ...propertyScope(names, "step"), literalMembers: true }, node);
  context.runPostponed();
  for (const entry of names.histories.values()) {
    if (!entry || entry.monitor || !asks(value, entry.history)) continue;
    context.report("usage", node.span, `this check does not track whether \`${entry.history.name}\` is linearizable`, {
      hint: "check a property that asks for it",
    });
  }
  const diagnostics = [...context.diagnostics];
  context.takeBack(0);
  return diagnostics.length > 0 ? { diagnostics } : { value, diagnostics };
}
