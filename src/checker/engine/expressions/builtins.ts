/** Compiles the language's built-in functions. */

import { assert, unreachable } from "../../../base/support/index.ts";
import type { Expr, Type } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import type { Address, Value } from "../code/representation.ts";
import type { Routine, Scope } from "../code/routine.ts";
import { after, cellOf, clearCells, constant, hold, load, part, put, scalar, stored, truth } from "../code/values.ts";
import { isWide, joinTypes, type SetType, type Shapes } from "../layout/shapes.ts";
import { absolute, combineBits, sumWithin } from "../values/arithmetic.ts";
import { closureOf } from "../values/closure.ts";
import { convert, convertInto, fits } from "../values/conversion.ts";
import { addLow, boundsOf, clamped, fromWide, maxCell, wideOf } from "../values/integers.ts";
import { eachItem, sizeCode } from "../values/items.ts";
import { insertSorted, positionOf, removeAt } from "../values/lists.ts";
import { tagOf } from "../values/ordinals.ts";
import { addItem } from "../values/set-items.ts";
import { combineSets, copyOf, withItem, withoutItem } from "../values/sets.ts";
import { subsetsOf } from "../values/subsets.ts";
import { type Code, i32, i64, local, select } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";

type BuiltinCall = Extract<Expr, { kind: "builtin" }>;

export function builtin(expr: BuiltinCall, scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const values = expr.arguments.map((argument) => evaluate(argument, scope));
  const [first, second] = values;
  assert(first, "a built-in function has arguments");
  switch (expr.name) {
    case "len": {
      const held = hold(routine, first);
      return scalar({ kind: "int", low: 0, high: largest(held.value.type, scope) }, [
        held.before,
        sizeCode(routine, held.value),
      ]);
    }
    case "min":
    case "max":
      return first.type.kind === "set" ? extremeOf(expr.name, first, scope) : extreme(expr.name, values, scope);
    case "abs":
      return absolute(first, scope);
    case "subsets":
      return subsetsOf(first, scope);
    case "isQuorum": {
      assert(second, "`isQuorum` has two arguments");
      const [part_, all] = [hold(routine, first), hold(routine, second)];
      const members = expr.isSubset
        ? { before: [], value: part_.value }
        : hold(routine, combineSets(routine, "intersect", part_.value, all.value));
      const twice = i32.shl(sizeCode(routine, members.value), i32.const(1));
      return truth([part_.before, all.before, members.before, i32.gtS(twice, sizeCode(routine, all.value))]);
    }
    case "sum": {
      const held = hold(routine, first);
      const { item } = held.value.type.kind === "set" ? held.value.type : { item: undefined };
      const { low, high } = item?.kind === "int" ? item : { low: 0, high: 0 };
      const maxCount = item ? shapes.space(item) : 0;
      const times = (bound: number): number => (bound === 0 ? 0 : bound * maxCount);
      const sum = sumWithin(routine, { low: Math.min(0, times(low)), high: Math.max(0, times(high)) });
      return after([held.before, sum.start, eachItem(routine, held.value, sum.add)], sum.value);
    }
    case "index":
      return numberOf(first, expr.arguments[0]!.type, scope);
    case "memberAt":
      return memberAt(expr.type, first, scope);
    case "head":
    case "last": {
      const held = hold(routine, first);
      const { type } = held.value;
      assert(type.kind === "seq", "`head` and `last` take a sequence");
      const missing = when(i32.eqz(tagOf(held.value)), routine.fail());
      if (held.value.form === "scalar") return after([held.before, missing], { ...held.value, type: type.item });
      if (expr.name === "head") return after([held.before, missing], part(routine, held.value, type.item, 1));
      const cells = shapes.cells(type.item);
      const base = routine.local();
      const distance = i32.mul(i32.sub(tagOf(held.value), i32.const(1)), i32.const(4 * cells));
      const start = local.set(base, i32.add(held.value.at.base, distance));
      const at = { base: local.get(base), offset: held.value.at.offset + 4 };
      const item: Value = cells === 1 ? scalar(type.item, load(at)) : stored(type.item, at, [], held.value.changes);
      return after([held.before, missing, start], item);
    }
    case "tail":
      return tail(first, scope);
    case "indexOf":
      return indexOf(first, second!, scope);
    case "concat":
      return concat(first, second!, scope);
    case "bitAnd":
    case "bitOr":
    case "bitXor":
      return combineBits(expr.name, first, second!, scope);
    case "closure":
      return closureOf(routine, first);
    case "toSet":
      return toSet(first, scope);
    case "append":
    case "insert":
      assert(second, "`append` and `insert` have two arguments");
      return add(first, second, scope);
    case "remove":
      assert(second, "`remove` has two arguments");
      return remove(first, second, scope);
    default:
      return unreachable(expr.name);
  }
}

function largest(type: Type, { routine }: Scope): number {
  const { shapes } = routine.unit;
  if (type.kind === "set") return Math.min(type.max ?? maxCell, shapes.space(type.item), maxCell);
  if (type.kind === "map") return shapes.space(type.key);
  return type.kind === "seq" || type.kind === "bag" ? type.max : 0;
}

function extreme(name: "min" | "max", values: readonly Value[], { routine }: Scope): Value {
  const bounds = values.map(boundsOf);
  const pick = name === "min" ? Math.min : Math.max;
  const type: Type = {
    kind: "int",
    low: pick(...bounds.map(({ low }) => low)),
    high: pick(...bounds.map(({ high }) => high)),
  };
  if (isWide(type) || values.some((value) => isWide(value.type))) return extremeWide(name, values, type, routine);
  const best = routine.local();
  const code = values.map((value, at) => {
    if (at === 0) return local.set(best, cellOf(value));
    const held = hold(routine, value);
    const cell = cellOf(held.value);
    const better = name === "min" ? i32.ltS(cell, local.get(best)) : i32.gtS(cell, local.get(best));
    return [held.before, local.set(best, select(cell, local.get(best), better))];
  });
  return scalar(type, [code, local.get(best)]);
}

function extremeWide(name: "min" | "max", values: readonly Value[], type: Type, routine: Routine): Value {
  const [best, other] = [routine.local("i64"), routine.local("i64")];
  const better = (name === "min" ? i64.ltS : i64.gtS)(local.get(other), local.get(best));
  const code = values.map((value, at) => {
    if (at === 0) return local.set(best, wideOf(value));
    return [local.set(other, wideOf(value)), when(better, local.set(best, local.get(other)))];
  });
  return after(code, fromWide(routine, type, local.get(best)));
}

/** Returns the minimum or maximum of a set of integers. Fails if the set is empty. */
function extremeOf(name: "min" | "max", set: Value, { routine }: Scope): Value {
  const { shapes } = routine.unit;
  assert(set.type.kind === "set", "the argument is a set");
  const { item } = set.type;
  const held = hold(routine, set);
  const missing = when(i32.eqz(sizeCode(routine, held.value)), routine.fail());
  if (item.kind !== "int") return after([held.before, routine.fail()], constant({ kind: "int", low: 0, high: 0 }, 0));
  if (shapes.isScalar(set.type)) {
    const cell = cellOf(held.value);
    const ordinal = name === "min" ? i32.ctz(cell) : i32.sub(i32.const(31), i32.clz(cell));
    if (isWide(item)) return after([held.before, missing], fromWide(routine, item, addLow(item, ordinal)));
    return scalar(item, [held.before, missing, i32.add(ordinal, i32.const(item.low))]);
  }
  // Items are enumerated in ascending order.
  const at = routine.temporary(shapes.cells(item));
  const seen = routine.local();
  const code = eachItem(routine, held.value, (one) => {
    const take = convertInto(routine, at, one, item);
    return name === "max" ? take : when(i32.eqz(local.get(seen)), [take, local.set(seen, i32.const(1))]);
  });
  const before = [held.before, missing, local.set(seen, i32.const(0)), code];
  return shapes.isScalar(item) ? scalar(item, [before, load(at)]) : stored(item, at, before);
}

/**
 * Returns the index of a member of the ordered `type`. The value's own type may include other process types, because a
 * membership test binds a comprehension's names to parts of the tested value.
 */
function numberOf(member: Value, type: Type, { routine }: Scope): Value {
  const { shapes } = routine.unit;
  if (type.kind === "symmetric") {
    const first = type.firstIndex;
    const bounds: Type = { kind: "int", low: first, high: first + type.members.length - 1 };
    return scalar(bounds, i32.add(cellOf(member), i32.const(first)));
  }
  assert(type.kind === "process", "only members have an index");
  const [kind] = type.kinds;
  assert(kind, "a process value has a process type");
  const shift = kind.firstIndex - shapes.firstOf(kind);
  const bounds: Type = { kind: "int", low: kind.firstIndex, high: kind.firstIndex + kind.members.length - 1 };
  if (member.form === "scalar" && member.constant !== undefined) {
    const number = member.constant + shift;
    return constant({ kind: "int", low: number, high: number }, number);
  }
  return scalar(bounds, shift === 0 ? cellOf(member) : i32.add(cellOf(member), i32.const(shift)));
}

function memberAt(type: Type, number: Value, { routine }: Scope): Value {
  const { shapes } = routine.unit;
  const held = hold(routine, number);
  const [low, first, count] =
    type.kind === "symmetric"
      ? [type.firstIndex, 0, type.members.length]
      : ((): [number, number, number] => {
          assert(type.kind === "process", "only members have an index");
          const [kind] = type.kinds;
          assert(kind, "a process value has a process type");
          return [kind.firstIndex, shapes.firstOf(kind), kind.members.length];
        })();
  if (held.value.form === "scalar" && held.value.constant !== undefined) {
    const at = held.value.constant - low;
    if (at >= 0 && at < count) return constant(type, first + at);
  }
  const cell = isWide(held.value.type) ? clamped(routine, held.value) : cellOf(held.value);
  const index = hold(routine, scalar(type, i32.sub(cell, i32.const(low))));
  const position = cellOf(index.value);
  const missing = when(i32.geU(position, i32.const(count)), routine.fail());
  return scalar(type, [
    held.before,
    index.before,
    missing,
    first === 0 ? position : i32.add(position, i32.const(first)),
  ]);
}

function tail(sequence: Value, { routine }: Scope): Value {
  const held = hold(routine, sequence);
  const { type } = held.value;
  assert(type.kind === "seq", "`tail` takes a sequence");
  const missing = when(i32.eqz(tagOf(held.value)), routine.fail());
  if (held.value.form === "scalar")
    return scalar(type, [held.before, missing, i32.sub(tagOf(held.value), i32.const(1))]);
  const copy = copyOf(routine, held.value);
  return stored(type, copy.at, [
    held.before,
    missing,
    copy.before,
    removeAt(routine, copy.at, type.item, i32.const(0)),
  ]);
}

function indexOf(sequence: Value, item: Value, { routine }: Scope): Value {
  const { type } = sequence;
  const [list, held] = [hold(routine, sequence), hold(routine, item)];
  if (type.kind !== "seq" || type.item.kind === "never")
    return after([list.before, held.before, routine.fail()], constant({ kind: "int", low: 1, high: 1 }, 1));
  const test = fits(routine, held.value, type.item);
  const same = hold(routine, convert(routine, held.value, type.item));
  const position = routine.local();
  return scalar({ kind: "int", low: 1, high: Math.max(1, type.max) }, [
    list.before,
    held.before,
    test ? when(i32.eqz(test), routine.fail()) : [],
    same.before,
    local.set(position, i32.add(positionOf(routine, list.value, type.item, same.value), i32.const(1))),
    when(i32.eqz(local.get(position)), routine.fail()),
    local.get(position),
  ]);
}

function concat(left: Value, right: Value, { routine }: Scope): Value {
  const { shapes } = routine.unit;
  // An operand of type `never` has already failed.
  if (left.type.kind !== "seq") return left;
  if (right.type.kind !== "seq") return right;
  const item = joinTypes(left.type.item, right.type.item);
  const type: Type = { kind: "seq", item, max: left.type.max + right.type.max };
  const at = routine.temporary(shapes.cells(type));
  const held = hold(routine, right);
  const code = [
    convertInto(routine, at, left, type),
    held.before,
    right.type.item.kind === "never" ? [] : eachItem(routine, held.value, (one) => push(routine, at, one, item)),
  ];
  return shapes.isScalar(type) ? scalar(type, [code, load(at)]) : stored(type, at, code);
}

/** Appends a held item to the sequence at `at`, which must have space for it. */
function push(routine: Routine, at: Address, item: Value, type: Type): Code {
  const base = routine.local();
  return [
    local.set(base, i32.add(at.base, i32.mul(load(at), i32.const(4 * routine.unit.shapes.cells(type))))),
    convertInto(routine, { base: local.get(base), offset: at.offset + 4 }, item, type),
    put(at, i32.add(load(at), i32.const(1))),
  ];
}

function toSet(collection: Value, { routine }: Scope): Value {
  const { shapes } = routine.unit;
  const { type } = collection;
  if (type.kind === "set" || type.kind === "never") return collection;
  assert(type.kind === "seq" || type.kind === "bag", "`toSet` takes a collection");
  const held = hold(routine, collection);
  const result: SetType = { kind: "set", item: type.item, max: type.max };
  const form = shapes.setForm(result);
  const at = routine.temporary(form.cells);
  const code = [
    held.before,
    clearCells(at, form.cells),
    eachItem(routine, held.value, (item) => addItem(routine, at, result, item)),
  ];
  return shapes.isScalar(result) ? scalar(result, [code, load(at)]) : stored(result, at, code);
}

function add(collection: Value, item: Value, scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const { type } = collection;
  assert(type.kind === "set" || type.kind === "seq" || type.kind === "bag", "items are added only to collections");
  const inner = joinTypes(type.item, item.type);
  if (type.kind === "set") {
    const max = maxItemsOf(type, inner, shapes);
    const wide: SetType = max === undefined ? { kind: "set", item: inner } : { kind: "set", item: inner, max: max + 1 };
    return withItem(routine, convert(routine, collection, wide), convert(routine, item, inner));
  }
  const wide = { kind: type.kind, item: inner, max: type.max + 1 } as const;
  const at = routine.temporary(Math.max(1, shapes.cells(wide)));
  const held = hold(routine, convert(routine, item, inner));
  const copied: Code = [convertInto(routine, at, collection, wide), held.before];
  if (type.kind === "bag") {
    const code = [copied, insertSorted(routine, at, wide.max, inner, held.value, true)];
    return shapes.isScalar(wide) ? scalar(wide, [code, load(at)]) : stored(wide, at, code);
  }
  const code = [copied, push(routine, at, held.value, inner)];
  return shapes.isScalar(wide) ? scalar(wide, [code, load(at)]) : stored(wide, at, code);
}

/** Returns an upper bound on the size of a set, if one is known or its representation needs one. */
function maxItemsOf(type: SetType, inner: Type, shapes: Shapes): number | undefined {
  if (type.item.kind === "never") return 0;
  if (type.max !== undefined) return type.max;
  const form = shapes.setForm({ kind: "set", item: inner });
  return form.kind === "list" ? form.max : undefined;
}

/** The unchanged collection. The item is still evaluated, because that may fail. */
function afterItem(routine: Routine, collection: Value, item: Value): Value {
  const held = hold(routine, collection);
  return after([held.before, hold(routine, item).before], held.value);
}

/** Removes an item. From a bag or sequence, removes one occurrence. */
function remove(collection: Value, item: Value, scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const { type } = collection;
  if (type.kind === "never") return collection;
  if (type.kind === "set")
    return type.item.kind === "never" ? afterItem(routine, collection, item) : withoutItem(routine, collection, item);
  assert(type.kind === "seq" || type.kind === "bag", "items are removed only from collections");
  const held = hold(routine, item);
  const test = fits(routine, held.value, type.item);
  const same = hold(routine, convert(routine, held.value, type.item));
  const copy = copyOf(routine, collection);
  const position = routine.local();
  const whole: Value = shapes.isScalar(type) ? scalar(type, load(copy.at), true) : stored(type, copy.at);
  const taking = [
    same.before,
    local.set(position, positionOf(routine, whole, type.item, same.value)),
    when(i32.geS(local.get(position), i32.const(0)), removeAt(routine, copy.at, type.item, local.get(position))),
  ];
  const code = [copy.before, held.before, test ? when(test, taking) : taking];
  return shapes.isScalar(type) ? scalar(type, [code, load(copy.at)]) : stored(type, copy.at, code);
}
