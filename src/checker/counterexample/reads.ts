/** Finds the parts of a formula that read the state, whose values are worth showing to the user. */

import { spanText } from "../../base/source/index.ts";
import {
  asWritten,
  type Binder,
  boundBy,
  type Expr,
  isTemporal,
  isTooLargeToBuild,
  mentions,
  partsOf,
  type StateRead,
} from "../../language/ir/index.ts";
import type { Machine, State, Value } from "../interpreter/index.ts";
import { type Frame, substitutedText } from "./text/expressions.ts";

/** An expression with bindings for its free variables, so that it can be evaluated in any state. */
export interface Closure {
  readonly expression: Expr;
  readonly scope: Frame;
}

const limits = { reads: 16, visits: 5000 };

/**
 * Returns the state reads of these formulas, keyed by text such as `b1.value`. Quantifiers are expanded over their
 * domains in `state`.
 */
export function stateReads(
  formulas: readonly Closure[],
  machine: Machine,
  state: State,
  old?: State,
): ReadonlyMap<string, Closure> {
  const found = new Map<string, Closure>();
  // Variables bound by a comprehension or a pattern have no single value.
  const open = new Set<number>();
  let visits = 0;
  const isEnough = () => found.size >= limits.reads || ++visits > limits.visits;

  function visit(lowered: Expr, scope: Frame): void {
    if (isEnough()) return;
    const expression = asWritten(lowered);
    const isWhole = isWorthShowing(expression) || isBuiltIn(expression);
    if (isWhole && !isHiddenRead(expression) && !isTemporal(expression) && !mentions(expression, open))
      found.set(substitutedText(expression, scope, machine), { expression, scope });
    else if (expression.kind === "quantifier") each(expression.binders, expression.body, scope);
    else if (expression.kind === "apply" && isTemporal(expression)) enter(expression, scope);
    else if (!isBuiltIn(expression) && expression.kind !== "old") {
      for (const { id } of boundBy(expression)) open.add(id);
      for (const part of partsOf(expression)) visit(part, scope);
    }
  }

  function each([binder, ...rest]: readonly Binder[], body: Expr, scope: Frame): void {
    if (!binder) visit(body, scope);
    if (!binder || mentions(binder.domain, open)) return;
    visit(binder.domain, scope);
    for (const item of machine.items(binder.domain, state, old, scope.bindings, scope.self) ?? []) {
      if (isEnough()) return;
      each(rest, body, { ...scope, bindings: new Map(scope.bindings).set(binder.local.id, item) });
    }
  }

  function enter(call: Expr & { kind: "apply" }, { bindings, self }: Frame): void {
    if (call.arguments.some(isTemporal)) return;
    const inner = frameOfCall(call, (part) => machine.value(part, state, old, bindings, self));
    if (inner) visit(call.define.body, inner);
  }

  for (const { expression, scope } of formulas) visit(expression, scope);
  return found;
}

/** Binds the parameters of a define for a call. Undefined if an argument cannot be evaluated. */
export function frameOfCall(
  call: Expr & { kind: "apply" },
  evaluate: (part: Expr) => Value | undefined,
): Frame | undefined {
  const bindings = new Map<number, Value>();
  for (const [index, parameter] of call.define.parameters.entries()) {
    const argument = call.arguments[index];
    const value = argument && evaluate(argument);
    if (value === undefined) return undefined;
    bindings.set(parameter.id, value);
  }
  const self = call.self && evaluate(call.self);
  return { bindings, self: typeof self === "string" ? self : undefined };
}

/**
 * Whether this is a built-in such as `sent Vote` or `partitioned(p, q)`, which reads the state through nodes that have
 * no source text of their own.
 */
export const isBuiltIn = (expression: Expr): boolean =>
  expression.kind === "sent" ||
  expression.kind === "enabled" ||
  (!isTemporal(expression) &&
    partsOf(expression).some((part) => isHiddenRead(part) || (part.span === expression.span && !isStateless(part))));

/** Whether the value is worth showing: the expression reads the state and is not a constant. */
export const isWorthShowing = (expression: Expr): boolean =>
  ([
    "read",
    "field",
    "index",
    "valueOf",
    "caseField",
    "apply",
    "aggregate",
    "fold",
    "slice",
    "old",
    "builtin",
    "choose",
  ].includes(expression.kind) ||
    (expression.kind === "sent" && expression.copies === true)) &&
  !isStateless(expression) &&
  !isTooLargeToBuild(expression);

/** Whether this is a read of a hidden variable whose name does not appear in the source text. */
export const isHiddenRead = (expression: Expr) =>
  expression.kind === "read" &&
  expression.variable.role !== "field" &&
  !spanText(expression.span).includes(expression.variable.name);

export function isStateless(expression: Expr): boolean {
  switch (expression.kind) {
    case "read":
    case "inbox":
    case "sent":
    case "enabled":
    case "urgent":
    case "apply":
    case "old":
    case "choose":
    case "setOf":
    case "mapOf":
    case "sequenceOf":
      return false;
    default:
      // The remaining kinds read the state only through their parts.
      return partsOf(expression satisfies Exclude<Expr, StateRead>).every(isStateless);
  }
}
