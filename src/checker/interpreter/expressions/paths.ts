/**
 * Reads and updates parts of values: record fields, items of sequences and maps, and slices. Accessing a part that does
 * not exist is a model error.
 */

import { type Map as ImmutableMap, List } from "immutable";
import { type Span, spanText } from "../../../base/source/index.ts";
import { assert, InternalError } from "../../../base/support/index.ts";
import { type Expr, type PathStep, type Type, typeAt } from "../../../language/ir/index.ts";
import { fail, ModelFailure, type ShownValue } from "../states/failure.ts";
import { findTypeMismatch } from "../values/domains.ts";
import { type CaseValue, MapOrBag, type Value } from "../values/values.ts";
import { contributingValues } from "./contributing-values.ts";
import { evaluate, type Scope } from "./scope.ts";

export function fieldOf(value: Value, name: string): Value {
  const part = List.isList(value) ? value.get(Number(name)) : (value as ImmutableMap<string, Value>).get(name);
  if (part === undefined) throw new InternalError(`no field ${name}`);
  return part;
}

export function caseFieldOf(expr: Extract<Expr, { kind: "caseField" }>, scope: Scope): Value {
  const { operand, name } = expr;
  const value = evaluate(operand, scope) as CaseValue;
  assert(operand.type.kind === "variant", "only variants have case fields");
  const position = operand.type.cases[value.index]!.fields.findIndex((field) => field.name === name);
  if (position < 0)
    fail(
      "missing",
      `${spanText(operand.span)} is ${value.tag}, which has no field ${name}`,
      expr.span,
      contributingValues(expr, scope),
    );
  return value.arguments.get(position)!;
}

/** Evaluates `collection[key]`. `expr` is that expression, for error messages. */
export function at(collection: Value, key: Value, expr: Extract<Expr, { kind: "index" }>, scope: Scope): Value {
  const index = scope.evaluator.symbolic?.key(collection, key) ?? key;
  if (collection instanceof MapOrBag && collection.kind === "bag") return collection.entries.get(index, 0);
  return item(collection, expr.collection.type, index, expr.span, () => contributingValues(expr, scope), scope);
}

function item(
  collection: Value,
  type: Type,
  index: Value,
  span: Span,
  values: () => readonly ShownValue[],
  scope: Scope,
): Value {
  const { text } = scope.universe.order;
  if (collection instanceof MapOrBag) {
    const value = collection.entries.get(index) ?? scope.evaluator.symbolic?.entry(collection, index);
    if (value !== undefined) return value;
    const { rest } = collection;
    if (rest && !findTypeMismatch(rest.keys, index, scope.universe.order)) return rest.value;
    const message = `${spanText(span)} does not exist: ${text(index)} is not a key of the map`;
    const exceeded = type.kind === "map" ? findTypeMismatch(type.key, index, scope.universe.order)?.type : undefined;
    const excessiveValue = numberOfKey(index);
    throw new ModelFailure({
      kind: "error",
      rule: "missing",
      message,
      span,
      values: values(),
      exceeded,
      excessiveValue,
    });
  }
  const list = collection as List<Value>;
  const position = index as number;
  if (position < 1 || position > list.size) {
    const length = list.size === 0 ? "the sequence is empty" : `the valid indices are 1..${list.size}`;
    fail("missing", `${spanText(span)} does not exist: the index is ${position}, but ${length}`, span, values());
  }
  return list.get(position - 1)!;
}

/** Returns the items `low..high` (1-based, inclusive), clamped to the sequence. */
export function slice(sequence: Value, low: number, high: number): Value {
  const start = Math.max(1, low);
  return (sequence as List<Value>).slice(start - 1, Math.max(start - 1, high));
}

/** Returns a copy of `value` with the part at `path` replaced by `part`. */
export function change(value: Value, type: Type, path: readonly PathStep[], part: Value, scope: Scope): Value {
  const [step, ...rest] = path;
  if (!step) return part;
  const within = rest.length === 0 ? type : typeAt(type, step);
  if (step.kind === "field") {
    const changed = rest.length === 0 ? part : change(fieldOf(value, step.name), within, rest, part, scope);
    if (List.isList(value)) return value.set(Number(step.name), changed);
    return (value as ImmutableMap<string, Value>).set(step.name, changed);
  }
  const key = evaluate(step.index, scope);
  const index = scope.evaluator.symbolic?.key(value, key) ?? key;
  const shown = () => [{ text: spanText(step.index.span), value: index }];
  const inner = item(value, type, index, step.span, shown, scope);
  const changed = rest.length === 0 ? part : change(inner, within, rest, part, scope);
  if (value instanceof MapOrBag) return value.with(index, changed);
  return (value as List<Value>).set((index as number) - 1, changed);
}

/** An integer key, or the number in the name of a member, which the universe may not have. */
function numberOfKey(key: Value): number | undefined {
  if (typeof key === "number") return key;
  const digits = typeof key === "string" ? /\d+$/.exec(key) : null;
  return digits ? Number(digits[0]) : undefined;
}
