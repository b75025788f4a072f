/**
 * Reads and updates parts of values: record fields, items of sequences and maps, and slices. Accessing a part that does
 * not exist is a model error.
 */
import { type Map as ImmutableMap, List } from "immutable";
import { assert, InternalError, type Span, spanText } from "../../../base/source/index.ts";
import type { Expr, PathStep } from "../../../language/ir/index.ts";
import { fail, type ShownValue } from "../states/failure.ts";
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

/** Evaluates `collection[index]`. `expr` is that expression, for error messages. */
export function at(collection: Value, index: Value, expr: Expr, scope: Scope): Value {
  if (collection instanceof MapOrBag && collection.kind === "bag") return collection.entries.get(index, 0);
  return item(collection, index, expr.span, () => contributingValues(expr, scope), scope);
}

function item(collection: Value, index: Value, span: Span, values: () => readonly ShownValue[], scope: Scope): Value {
  const { text } = scope.universe.order;
  if (collection instanceof MapOrBag) {
    const value = collection.entries.get(index);
    if (value === undefined)
      fail("missing", `${spanText(span)} does not exist: ${text(index)} is not a key of the map`, span, values());
    return value;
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
export function change(value: Value, path: readonly PathStep[], part: Value, scope: Scope): Value {
  const [step, ...rest] = path;
  if (!step) return part;
  if (step.kind === "field") {
    const changed = rest.length === 0 ? part : change(fieldOf(value, step.name), rest, part, scope);
    if (List.isList(value)) return value.set(Number(step.name), changed);
    return (value as ImmutableMap<string, Value>).set(step.name, changed);
  }
  const index = evaluate(step.index, scope);
  const shown = () => [{ text: spanText(step.index.span), value: index }];
  const inner = item(value, index, step.span, shown, scope);
  const changed = rest.length === 0 ? part : change(inner, rest, part, scope);
  if (value instanceof MapOrBag) return value.with(index, changed);
  return (value as List<Value>).set((index as number) - 1, changed);
}

/** The part of `value` at `path`. */
export function follow(value: Value, path: readonly PathStep[], scope: Scope): Value {
  let part = value;
  for (const step of path) {
    if (step.kind === "field") part = fieldOf(part, step.name);
    else part = item(part, evaluate(step.index, scope), step.span, () => [], scope);
  }
  return part;
}
