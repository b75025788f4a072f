/** Compiles the expressions that bind variables over domains: `∀`, `∃`, `count`, `sum`, and set and sequence comprehensions. */
import { Set as ImmutableSet, List } from "immutable";
import { conjunctsOf, type Expr } from "../../../language/ir/index.ts";
import { sumOf } from "../expressions/operators.ts";
import type { Code, Context } from "./context.ts";
import { inputsOf, union } from "./inputs.ts";
import { compileLoops, type Items, noItems } from "./loops.ts";

const oneItem: Items = [true];

type Quantifier = Extract<Expr, { kind: "quantifier" }>;

/** `∃ x ∈ T: sent(M { f: x }) ∧ …`. The interpreter takes the candidates from the messages, as `T` may be too large to list. */
function seeksSentValue({ quantifier, binders: [binder, ...others], body }: Quantifier): boolean {
  const [first] = conjunctsOf(body);
  if (quantifier !== "exists" || binder?.domain.kind !== "domain" || others.length > 0 || first?.kind !== "sent")
    return false;
  return first.fields.some((field) => field?.kind === "local" && field.local.id === binder.local.id);
}

export function compileQuantifier(context: Context, expr: Quantifier): Code {
  if (seeksSentValue(expr)) return context.interpret(expr);
  const body = context.compile(expr.body);
  const isExists = expr.quantifier === "exists";
  const decisive = compileLoops(context, expr.binders, {
    code: (scope) => (body(scope) === isExists ? oneItem : noItems),
    inputs: inputsOf(expr.body),
    stopsEarly: true,
  });
  return (scope) => decisive(scope).length > 0 === isExists;
}

export function compileComprehension(
  context: Context,
  expr: Extract<Expr, { kind: "setOf" | "sequenceOf" | "aggregate" }>,
): Code {
  const isCount = expr.kind === "aggregate" && expr.operator === "count";
  const item = isCount ? undefined : expr.value;
  const where = expr.where && context.compile(expr.where);
  const value = item && context.compile(item);
  const collect = compileLoops(context, expr.binders, {
    code: (scope) => (where && !where(scope) ? noItems : value ? [value(scope)] : oneItem),
    inputs: union([expr.where, item].flatMap((part) => (part ? [inputsOf(part)] : []))),
    stopsEarly: false,
  });
  if (isCount) return (scope) => collect(scope).length;
  const emptySet = ImmutableSet(noItems);
  return (scope) => {
    const items = collect(scope);
    context.meter.charge(items.length);
    if (expr.kind === "aggregate") return sumOf(items as readonly number[], expr, scope);
    if (expr.kind === "sequenceOf") return List(items);
    return items.length === 0 ? emptySet : ImmutableSet(items);
  };
}
