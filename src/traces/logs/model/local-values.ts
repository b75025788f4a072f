/** Finds what a value is computed from, through the locals of some code. */
import { groupBy } from "../../../base/support/index.ts";
import {
  type Action,
  allCodeIn,
  bindingsOf,
  type Code,
  type CodeHolder,
  calledBodyOf,
  childrenOf,
  type Expr,
  isExpr,
  isFixed,
} from "../../../language/ir/index.ts";
import { limitOf } from "./enumerated-limits.ts";

/** For a use of a local, the values that it is given and the collections that it ranges over. Empty for other code. */
export type LocalValues = (code: Code) => readonly Expr[];

export function localValuesIn(holder: CodeHolder, parameters: Action["parameters"] = []): LocalValues {
  const bindings = groupBy(
    [...allCodeIn(holder).flatMap(bindingsOf), ...parameters.map(({ local, domain }) => ({ local, value: domain }))],
    ({ local }) => local.id,
  );
  return (code) => (code.kind === "local" ? (bindings.get(code.local.id) ?? []).map(({ value }) => value) : []);
}

/** `value` and what it is computed from without a range check. Indices and capped values do not count. */
export function sourcePartsOf(value: Expr, valuesOf: LocalValues): readonly Expr[] {
  const parts = new Set([value]);
  for (const part of parts) {
    if (isCapped(part)) continue;
    if (["checked", "read", "index", "field"].includes(part.kind)) continue;
    // A fixed domain counts only where its element is used, so `W` is no source of `sum(m[w] for w in W)`.
    const domains: readonly Code[] = "binders" in part ? part.binders.map(({ domain }) => domain).filter(isFixed) : [];
    const operands = childrenOf(part).filter((one) => !domains.includes(one));
    for (const inner of [...operands, ...calledBodyOf(part), ...valuesOf(part)].filter(isExpr)) parts.add(inner);
  }
  return [...parts];
}

/** Whether the value stays within its type however large its operands are. */
const isCapped = (expr: Expr): boolean =>
  expr.type.kind === "bool" ||
  (expr.kind === "arithmetic" && expr.operator === "mod") ||
  (expr.kind === "builtin" &&
    expr.name === "min" &&
    expr.arguments.some((one) => isFixed(one) && limitOf(one.type) === limitOf(expr.type)));
