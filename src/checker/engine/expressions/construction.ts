/** Compiles constructors and literals: cases, records, tuples, sequences, sets and bags. */

import { assert } from "../../../base/support/index.ts";
import type { Expr, Type } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import { offsetBy, type Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { after, cellOf, clearCells, constant, hold, put, scalar, stored } from "../code/values.ts";
import { joinTypes, type SetType, sortedFields } from "../layout/shapes.ts";
import { convert, convertInto } from "../values/conversion.ts";
import { insertSorted } from "../values/lists.ts";
import { rank as rankOf } from "../values/ordinals.ts";
import { addItem } from "../values/set-items.ts";
import { i32 } from "../wasm/instructions.ts";

export function construct(expr: Extract<Expr, { kind: "construct" }>, scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const values = expr.arguments.map((argument) => evaluate(argument, scope));
  if (expr.type.kind === "option") {
    const [payload] = values;
    if (!payload) return constant({ kind: "option", item: { kind: "never" } }, 0);
    const type: Type = { kind: "option", item: payload.type };
    if (shapes.cells(type) === 1) return after(hold(routine, payload).before, constant(type, 1));
    const at = routine.temporary(shapes.cells(type));
    // Write the payload before the tag, because computing it may still read an earlier value at this address.
    return stored(type, at, [convertInto(routine, offsetBy(at, 4), payload, payload.type), put(at, i32.const(1))]);
  }
  const { type } = expr;
  assert(type.kind === "variant", "only variants and options have cases");
  if (shapes.isScalar(type)) return constant(type, expr.caseIndex);
  const at = routine.temporary(shapes.cells(type));
  const held = values.map((value) => hold(routine, value));
  let offset = 1;
  const fields = type.cases[expr.caseIndex]?.fields ?? [];
  const writes = held.map(({ value }, position) => {
    const target = fields[position]?.type ?? value.type;
    const code = convertInto(routine, offsetBy(at, 4 * offset), value, target);
    offset += shapes.cells(target);
    return code;
  });
  const clear = clearCells(offsetBy(at, 4 * offset), shapes.cells(type) - offset);
  return stored(type, at, [held.map(({ before }) => before), writes, clear, put(at, i32.const(expr.caseIndex))]);
}

export function record(expr: Extract<Expr, { kind: "record" }>, scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const held = expr.fields.map(({ name, value }) => ({ name, ...hold(routine, evaluate(value, scope)) }));
  const fields = held.map(({ name, value }) => ({ name, type: value.type }));
  const type: Type = { kind: "record", fields };
  const before = held.map((field) => field.before);
  if (shapes.isScalar(type)) {
    const only = held.find(({ value }) => shapes.cells(value.type) === 1);
    assert(only, "a one-cell record has a one-cell field");
    return scalar(type, [before, cellOf(only.value)]);
  }
  const at = routine.temporary(shapes.cells(type));
  let offset = 0;
  const writes = sortedFields(fields).map(({ name, type: inner }) => {
    const source = held.find((field) => field.name === name);
    assert(source, "every field has a value");
    const code = convertInto(routine, offsetBy(at, 4 * offset), source.value, inner);
    offset += shapes.cells(inner);
    return code;
  });
  return stored(type, at, [before, writes]);
}

export function tupleOrSequence(kind: "tuple" | "sequence", items: readonly Expr[], scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const held = items.map((item) => hold(routine, evaluate(item, scope)));
  const types = held.map(({ value }) => value.type);
  const item = types.reduce(joinTypes, { kind: "never" });
  const type: Type = kind === "tuple" ? { kind: "tuple", items: types } : { kind: "seq", item, max: items.length };
  const before = held.map((one) => one.before);
  if (shapes.isScalar(type)) {
    if (kind === "sequence") return after(before, constant(type, items.length));
    const only = held.find(({ value }) => shapes.cells(value.type) === 1);
    assert(only, "a one-cell tuple has a one-cell item");
    return scalar(type, [before, cellOf(only.value)]);
  }
  const at = routine.temporary(shapes.cells(type));
  let offset = kind === "tuple" ? 0 : 1;
  const writes = held.map(({ value }) => {
    const target = kind === "tuple" ? value.type : item;
    const code = convertInto(routine, offsetBy(at, 4 * offset), value, target);
    offset += shapes.cells(target);
    return code;
  });
  return stored(type, at, [before, writes, kind === "tuple" ? [] : put(at, i32.const(items.length))]);
}

export function setOfItems(items: readonly Expr[], scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const values = items.map((item) => evaluate(item, scope));
  const item = values.map((value) => value.type).reduce(joinTypes, { kind: "never" });
  const type: SetType = { kind: "set", item, max: items.length };
  if (values.length === 0) return constant(type, 0);
  const form = shapes.setForm(type);
  if (form.kind === "bits" && form.cells === 1) {
    return values
      .map((value) => convert(routine, value, item))
      .reduce<Value>((set, value) => withOne(set, value, scope), constant(type, 0));
  }
  const held = values.map((value) => hold(routine, value));
  const at = routine.temporary(form.cells);
  return stored(type, at, [
    held.map(({ before }) => before),
    clearCells(at, form.cells),
    held.map(({ value }) => addItem(routine, at, type, convert(routine, value, item))),
  ]);
}

function withOne(set: Value, value: Value, { routine }: Scope): Value {
  const bit = i32.shl(i32.const(1), rankOf(routine, value));
  if (set.form === "scalar" && set.constant === 0) return scalar(set.type, bit);
  return scalar(set.type, i32.or(cellOf(set), bit));
}

export function bagOf(items: readonly Expr[], scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const held = items.map((item) => hold(routine, evaluate(item, scope)));
  const item = held.map(({ value }) => value.type).reduce(joinTypes, { kind: "never" });
  const type: Type = { kind: "bag", item, max: items.length };
  if (shapes.isScalar(type))
    return after(
      held.map(({ before }) => before),
      constant(type, items.length),
    );
  const at = routine.temporary(shapes.cells(type));
  return stored(type, at, [
    held.map(({ before }) => before),
    clearCells(at, shapes.cells(type)),
    held.map(({ value }) => {
      const one = hold(routine, convert(routine, value, item));
      return [one.before, insertSorted(routine, at, items.length, item, one.value, true)];
    }),
  ]);
}
