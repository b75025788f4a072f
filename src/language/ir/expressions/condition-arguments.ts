/**
 * Passes conditions to definitions by name. Given `define stable(p: Bool) = always (p => always p)`, the call
 * `stable(n.decided)` becomes a call of a copy, `stable(n) = always (n.decided => always n.decided)`. A condition that the
 * definition uses only in the state of the call is passed by value, and needs no copy.
 */

import { spanText } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import { localOf } from "../model/builders.ts";
import { isTemporal } from "../model/mentions.ts";
import type { Define, Expr, Local } from "../model/model.ts";
import { comparesWith, reaches, usesInOtherStates } from "../model/other-states.ts";
import { boundBy, mapParts, partsOf } from "../model/parts.ts";
import type { Context } from "../names/context.ts";
import { shorten } from "./expected.ts";
import { variesWithState } from "./frozen-names.ts";

type Call = Extract<Expr, { kind: "apply" }>;

/**
 * Substitutes the conditions that `call` must pass by name. Only the first `written` arguments are in the source text.
 * `lowerBody` lowers the definition again, with other locals for their parameters.
 */
export function withConditionsByName(
  context: Context,
  call: Call,
  written: number,
  lowerBody: (parameters: readonly Local[]) => Expr,
): Call {
  const { define } = call;
  const byName = call.arguments.map((value, at) => isPassedByName(context, define, define.parameters[at]!, value));
  if (!byName.includes(true)) return call;
  const passed = new Map<Local, Expr>();
  const locals = define.parameters.map((parameter, at): Local => {
    const value = call.arguments[at]!;
    // New locals keep the two calls in `f(1, f(2, p))` apart, since one now runs inside the other.
    const local = at < written ? context.local(parameter.name, parameter.type) : parameter;
    if (byName[at]) return { ...local, standsFor: closed(context, value, passed), isCondition: true };
    passed.set(local, value);
    return local;
  });
  const body = lowerBody(locals);
  const copy: Define = { ...define, id: context.number(), parameters: [...passed.keys()], body };
  return { ...call, define: copy, arguments: [...passed.values()] };
}

/** Also reports if the substitution makes the definition compare the condition with itself. */
function isPassedByName(context: Context, define: Define, parameter: Local, value: Expr): boolean {
  if (parameter.type.kind !== "bool") return false;
  // Recursion would need a copy for each depth. `checkFrozenNames` and the temporal translator reject such calls.
  if (define.body.kind === "recurse" || reaches(value, (part) => part.kind === "recurse" && !part.target()))
    return false;
  if (isTemporal(value)) return true;
  const uses = variesWithState(value) ? usesInOtherStates(parameter, [define.body]) : [];
  const comparison = uses.find((use) => comparesWith(use, value))?.comparison;
  if (comparison) {
    const text = shorten(spanText(value.span));
    context.reportAmbiguity({
      rule: "frozen-name",
      span: value.span,
      message: `\`${define.name}\` reads this condition where it uses it, so it may compare \`${text}\` with itself`,
      hint: `to pass its current value, write \`forall value in {${text}}:\` before the call, and pass \`value\`; to read it in each state, write out the body of \`${define.name}\``,
      related: [{ span: comparison.span, message: "the comparison is here" }],
    });
  }
  return uses.length > 0;
}

/** Replaces what `condition` takes from the caller (locals, `self` and inboxes) by new parameters, which it adds to `passed`. */
function closed(context: Context, condition: Expr, passed: Map<Local, Expr>): Expr {
  const bound = new Set<number>();
  const parameters = new Map<unknown, Local>();
  const parameterFor = (key: unknown, name: string, value: Expr): Expr => {
    const local = cached(parameters, key, () => context.local(name, value.type));
    passed.set(local, value);
    return localOf(local, value.span);
  };
  const close = (expr: Expr): Expr => {
    if (expr.kind === "self") return parameterFor("self", "self", expr);
    if (expr.kind === "inbox") return parameterFor(expr.message, "inbox", expr);
    if (expr.kind === "local" && !bound.has(expr.local.id)) return parameterFor(expr.local.id, expr.local.name, expr);
    for (const { id } of boundBy(expr)) bound.add(id);
    return partsOf(expr).length > 0 ? mapParts(expr, close) : expr;
  };
  return close(condition);
}
