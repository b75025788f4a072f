/**
 * Resolves references to actions in formulas: `enabled(timeout)`, `taken(Server.on Vote)`, or `enabled(s.timeout)` for
 * a process s.
 */

import type { Span } from "../../../base/source/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import { conjunctionOf, domainOf, isIn } from "../model/builders.ts";
import { isTemporal } from "../model/mentions.ts";
import type { Action, Expr } from "../model/model.ts";
import { codeTriedBy } from "../model/tried-code.ts";
import { bool, type ProcessKind } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { rejectHandshakeDelivery } from "../names/handshake-rules.ts";
import type { Names } from "../names/names.ts";
import { findLocal, type Scope } from "../names/scope.ts";
import { qualifiedAt } from "../program/component-names.ts";
import { expression } from "./expected.ts";

/** Returns the referenced actions (lazily, since they may not be lowered yet) and the process that takes them. */
export function actionReference(
  context: Context,
  scope: Scope,
  node: Expression,
): { actions: () => readonly Action[]; process?: Expr } {
  const { names } = scope;
  let kinds: readonly ProcessKind[] = scope.self ? [scope.self] : [];
  let process: Expr | undefined = scope.self && {
    kind: "self",
    type: { kind: "process", kinds: [scope.self] },
    span: node.span,
  };
  let name: string | undefined;
  if (node.kind === "name") name = node.name;
  else if (node.kind === "field") {
    name = node.on ? `on ${node.field.text}` : node.field.text;
    const owner =
      node.object.kind === "name" && !findLocal(scope, node.object.name)
        ? names.kinds.get(node.object.name)
        : undefined;
    if (owner) {
      kinds = [owner];
      process = undefined;
    } else {
      process = expression(context, scope, node.object);
      if (isTemporal(process))
        context.report("temporal", process.span, "a temporal formula cannot select the process of an action", {
          hint: "move the condition outwards: `if … then taken(p.a) else taken(q.a)`",
        });
      kinds = process.type.kind === "process" ? process.type.kinds : [];
    }
  }
  const wanted = name;
  // In a component, a plain name can mean an action of a process and a top-level action, whose name is qualified.
  const topLevel = wanted && qualifiedAt(wanted, node.span);
  const actions = (): readonly Action[] => {
    const all = [...new Set([wanted, topLevel])]
      .flatMap((text) => names.actionsNamed(text ?? ""))
      .filter((action) => (action.process ? kinds.includes(action.process) : action.name === topLevel));
    // `p.reset` does not also mean a top-level `reset`.
    const own = all.filter(({ process }) => process !== undefined);
    return node.kind === "field" && own.length > 0 ? own : all;
  };
  context.postpone(() => {
    rejectHandshakeDelivery(context, names, actions()[0]?.receives?.message, node.span);
    if (wanted === undefined || actions().length === 0) {
      context.report("unknown-action", node.span, "unknown action", {
        expected: "`action`, `P.action` or `P.on Message`",
      });
    } else if (node.kind === "field" && actions().every((action) => !action.process)) {
      context.warn({
        rule: "no-effect",
        span: node.object.span,
        message: `this has no effect, because \`${wanted}\` belongs to no process, so all its steps count`,
        hint: `write only \`${wanted}\`; to refer to the steps of one process, declare the action in that process`,
      });
    }
  });
  return { actions, process };
}

/** `enabled(node)`. If the process can have several types, only the actions of its actual type count. */
export function enabledExpression(context: Context, scope: Scope, node: Expression, span: Span): Expr {
  const { actions: all, process } = actionReference(context, scope, node);
  const enabled = (actions: () => readonly Action[]): Expr => {
    const expr = { kind: "enabled", actions, process, type: bool, span } as const;
    context.postpone(() => rejectEnabledCycle(context, scope.names, expr));
    return expr;
  };
  if (process?.type.kind !== "process" || process.type.kinds.length === 1) return enabled(all);
  const operands = process.type.kinds.map((kind) => {
    const hasType = isIn(process, domainOf({ kind: "process", kinds: [kind] }, span), span);
    return conjunctionOf([hasType, enabled(() => all().filter((action) => (action.process ?? kind) === kind))], span);
  });
  return { kind: "logic", operator: "or", operands, type: bool, span };
}

/** Reports an `enabled(a)` that is evaluated again while evaluating `a`. */
function rejectEnabledCycle(context: Context, names: Names, enabled: Extract<Expr, { kind: "enabled" }>): void {
  if (codeTriedBy(names, [enabled]).some((code) => code.kind === "enabled" && code.actions === enabled.actions))
    context.report("recursion", enabled.span, "whether this action is enabled depends on itself", {
      hint: "name the intended condition with `define`, and use that instead",
    });
}
