/** Generates range checks, and conversions between the representations of compatible types. */

import { assert, InternalError } from "../../../base/support/index.ts";
import { haveSameValues, type Type } from "../../../language/ir/index.ts";
import { type Address, offsetBy, type Value } from "../code/representation.ts";
import type { Routine, Scope } from "../code/routine.ts";
import {
  after,
  cellOf,
  clearCells,
  constant,
  copyCells,
  hold,
  part,
  put,
  scalar,
  stored,
  write,
} from "../code/values.ts";
import { type SetType, type Shapes, sortedFields } from "../layout/shapes.ts";
import { type Code, drop, i32, local } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { asInteger, isBetween } from "./integers.ts";
import { eachItem, sizeCode } from "./items.ts";
import { fillUnusedRows, usedRows } from "./map-rows.ts";
import { caseParts, tagOf, tupleParts } from "./ordinals.ts";
import { addItem } from "./set-items.ts";

/** Whether every value of `inner` is also a value of `whole`. The two must be the same kind of type. */
function isWithin(whole: Type, inner: Type): boolean {
  if (whole === inner || inner.kind === "never") return true;
  switch (whole.kind) {
    case "bool":
    case "variant":
    case "symmetric":
      return true;
    case "int":
      return inner.kind === "int" && whole.low <= inner.low && inner.high <= whole.high;
    case "process":
      return inner.kind === "process" && inner.kinds.every((kind) => whole.kinds.includes(kind));
    case "record":
      return (
        inner.kind === "record" &&
        inner.fields.every(({ name, type }) => {
          const other = whole.fields.find((field) => field.name === name);
          return other !== undefined && isWithin(other.type, type);
        })
      );
    case "tuple":
      return inner.kind === "tuple" && inner.items.every((item, at) => isWithin(whole.items[at] ?? item, item));
    case "option":
      return inner.kind === "option" && isWithin(whole.item, inner.item);
    case "set":
      return (
        inner.kind === "set" &&
        isWithin(whole.item, inner.item) &&
        (whole.max === undefined || (inner.max ?? Number.POSITIVE_INFINITY) <= whole.max)
      );
    case "map":
      return inner.kind === "map" && haveSameValues(whole.key, inner.key) && isWithin(whole.value, inner.value);
    case "seq":
    case "bag":
      return inner.kind === whole.kind && isWithin(whole.item, inner.item) && inner.max <= whole.max;
    case "never":
      return false;
  }
}

const both = (left: Code | undefined, right: Code | undefined): Code | undefined => {
  if (!left) return right;
  if (!right) return left;
  return when(left, right, i32.const(0), "i32");
};

/** Tests whether a held value belongs to `type`. Returns undefined if it always does. */
export function fits(routine: Routine, value: Value, type: Type): Code | undefined {
  const { shapes } = routine.unit;
  const from = value.type;
  if (isWithin(type, from)) return undefined;
  switch (type.kind) {
    case "int":
      return isBetween(value, type.low, type.high);
    case "process": {
      const tests = shapes
        .segments(type)
        .map(({ first, count: members }) => i32.ltU(i32.sub(cellOf(value), i32.const(first)), i32.const(members)));
      return tests.reduce((sum, test) => i32.or(sum, test));
    }
    case "record": {
      assert(from.kind === "record", "both are records");
      return from.fields.reduce<Code | undefined>((sum, { name }) => {
        const target = type.fields.find((field) => field.name === name);
        const { offset, type: inner } = shapes.fieldOffset(from, name);
        return both(sum, target && fits(routine, part(routine, value, inner, offset), target.type));
      }, undefined);
    }
    case "tuple":
      return tupleParts(routine, value).reduce<Code | undefined>(
        (sum, item, at) => both(sum, fits(routine, item, type.items[at] ?? item.type)),
        undefined,
      );
    case "option": {
      const [payload] = caseParts(routine, value, 1);
      const inner = payload && fits(routine, payload, type.item);
      return inner && when(tagOf(value), inner, i32.const(1), "i32");
    }
    case "map": {
      assert(from.kind === "map", "both are maps");
      if (!haveSameValues(from.key, type.key)) return i32.const(0);
      const cells = shapes.cells(from.value);
      return usedRows(shapes, from)
        .map((key) => part(routine, value, from.value, key * cells))
        .reduce<Code | undefined>((sum, item) => both(sum, fits(routine, item, type.value)), undefined);
    }
    case "set":
    case "seq":
    case "bag":
      return fitsCollection(routine, value, type);
    case "never":
      return i32.const(0);
    case "bool":
    case "variant":
    case "symmetric":
      return undefined;
  }
}

function fitsCollection(routine: Routine, value: Value, type: Extract<Type, { kind: "set" | "seq" | "bag" }>): Code {
  const from = value.type;
  assert(from.kind === type.kind, "both are the same kind of collection");
  const fine = routine.local();
  const size = sizeCode(routine, value);
  const limited = type.max !== undefined && (from.max === undefined || from.max > type.max);
  const enough = limited ? i32.leS(size, i32.const(type.max ?? 0)) : i32.const(1);
  const items = isWithin(type.item, from.item)
    ? []
    : eachItem(routine, value, (item) => {
        const test = fits(routine, item, type.item);
        return test ? local.set(fine, i32.and(local.get(fine), test)) : [];
      });
  return [local.set(fine, enough), items, local.get(fine)];
}

/**
 * Adapts an argument to its parameter's type. `None` and empty collections have the item type `never`, but the body may
 * access their items as it would for any value of the parameter's type. Integers are passed unchanged, even if they are
 * out of range.
 */
export function asParameter(routine: Routine, value: Value, type: Type): Value {
  return holdsNever(value.type) && isWithin(type, value.type) ? convert(routine, value, type) : value;
}

function holdsNever(type: Type): boolean {
  switch (type.kind) {
    case "never":
      return true;
    case "option":
    case "set":
    case "seq":
    case "bag":
      return holdsNever(type.item);
    case "map":
      return holdsNever(type.value);
    case "record":
      return type.fields.some((field) => holdsNever(field.type));
    case "tuple":
      return type.items.some(holdsNever);
    case "bool":
    case "int":
    case "process":
    case "symmetric":
    case "variant":
      return false;
  }
}

/** Converts a value to the representation of `type`. The value must fit. */
export function convert(routine: Routine, value: Value, type: Type): Value {
  const { shapes } = routine.unit;
  if (value.type.kind === "int" && type.kind === "int") return asInteger(routine, value, type);
  if (shapes.key(value.type) === shapes.key(type)) {
    if (value.form === "scalar" || shapes.ordinalKey(value.type) === shapes.ordinalKey(type)) return { ...value, type };
    return stored(type, value.at, value.before, value.changes);
  }
  const shifted = shiftBits(routine, value, type);
  if (shifted) return shifted;
  const cells = shapes.cells(type);
  const at = routine.temporary(Math.max(1, cells));
  const before = convertInto(routine, at, value, type);
  if (cells === 1) return scalar(type, [before, i32.load(at.base, at.offset)]);
  return stored(type, at, before);
}

/** Converts a set in row form to a longer or shorter row, in which it must fit. */
function rowsToRows(shapes: Shapes, value: Value, type: SetType, at: Address): Code | undefined {
  const from = value.type;
  if (from.kind !== "set" || value.form === "scalar") return undefined;
  const [source, goal] = [shapes.setForm(from), shapes.setForm(type)];
  if (source.kind !== "row" || goal.kind !== "row") return undefined;
  if (shapes.ordinalKey(from.item) !== shapes.ordinalKey(type.item)) return undefined;
  const shared = Math.min(source.cells, goal.cells);
  return [copyCells(at, value.at, shared), clearCells(offsetBy(at, 4 * shared), goal.cells - shared)];
}

/** Converts between one-cell bitsets whose items start at different numbers, with a shift. */
function shiftBits(routine: Routine, value: Value, type: Type): Value | undefined {
  const { shapes } = routine.unit;
  const from = value.type;
  if (type.kind !== "set" || from.kind !== "set" || shapes.cells(type) !== 1) return undefined;
  // The set is empty, but its evaluation may fail.
  if (from.item.kind === "never")
    return value.form === "scalar" && value.repeatable ? constant(type, 0) : scalar(type, cellOf(value));
  const lowest = (item: Type): number | undefined => {
    if (item.kind === "int") return item.low;
    if (item.kind !== "process") return undefined;
    const segments = shapes.segments(item);
    return segments.length === 1 ? segments[0]?.first : undefined;
  };
  if (shapes.cells(from) !== 1 || from.item.kind !== type.item.kind) return undefined;
  const [a, b] = [lowest(from.item), lowest(type.item)];
  if (a === undefined || b === undefined) return undefined;
  const code = cellOf(value);
  const by = a - b;
  const moved = by > 0 ? i32.shl(code, i32.const(by)) : by < 0 ? i32.shrU(code, i32.const(-by)) : code;
  const isRepeatable = value.form === "scalar" && value.repeatable;
  const empty = [isRepeatable ? [] : drop(code), i32.const(0)];
  return scalar(type, Math.abs(by) > 31 ? empty : moved, isRepeatable);
}

/** Writes a value in the representation of `type`. */
export function convertInto(routine: Routine, at: Address, value: Value, type: Type): Code {
  const { shapes } = routine.unit;
  const from = value.type;
  if (shapes.key(from) === shapes.key(type)) return write(routine, at, { ...value, type });
  if (from.kind === "int" && type.kind === "int") return write(routine, at, asInteger(routine, value, type));
  const shifted = shiftBits(routine, value, type);
  if (shifted) return write(routine, at, shifted);
  const held = hold(routine, value);
  const cells = shapes.cells(type);
  if (from.kind === "never") return [held.before, clearCells(at, cells)];
  const inner = (): Code => {
    const whole = held.value;
    switch (type.kind) {
      case "record": {
        assert(from.kind === "record", "both are records");
        return sortedFields(type.fields).map(({ name, type: target }) => {
          const source = shapes.fieldOffset(from, name);
          const goal = shapes.fieldOffset(type, name);
          const item = part(routine, whole, source.type, source.offset);
          return convertInto(routine, offsetBy(at, 4 * goal.offset), item, target);
        });
      }
      case "tuple": {
        let offset = 0;
        return tupleParts(routine, whole).map((item, position) => {
          const target = type.items[position] ?? item.type;
          const code = convertInto(routine, offsetBy(at, 4 * offset), item, target);
          offset += shapes.cells(target);
          return code;
        });
      }
      case "option": {
        const [payload] = caseParts(routine, whole, 1);
        assert(payload, "options have a payload");
        return when(
          tagOf(whole),
          [put(at, i32.const(1)), convertInto(routine, offsetBy(at, 4), payload, type.item)],
          clearCells(at, cells),
        );
      }
      case "map": {
        assert(from.kind === "map", "both are maps");
        // The value does not fit, so this code follows a test that always fails.
        if (!haveSameValues(from.key, type.key)) return routine.fail();
        const width = shapes.cells(type.value);
        // The two types may number the keys differently, but in the same order.
        const sources = usedRows(shapes, from);
        const rows = usedRows(shapes, type).map((row, position) => {
          const item = part(routine, whole, from.value, sources[position]! * shapes.cells(from.value));
          return convertInto(routine, offsetBy(at, 4 * row * width), item, type.value);
        });
        return [fillUnusedRows(routine, at, type), rows];
      }
      case "set": {
        const rows = rowsToRows(shapes, whole, type, at);
        if (rows) return rows;
        return [
          clearCells(at, cells),
          eachItem(routine, whole, (item) => addItem(routine, at, type, convert(routine, item, type.item))),
        ];
      }
      case "seq":
      case "bag": {
        const width = shapes.cells(type.item);
        const index = routine.local();
        const target = routine.local();
        return [
          clearCells(at, cells),
          put(at, tagOf(whole)),
          local.set(index, i32.const(0)),
          eachItem(routine, whole, (item) => [
            local.set(target, i32.add(at.base, i32.mul(local.get(index), i32.const(4 * width)))),
            convertInto(routine, { base: local.get(target), offset: at.offset + 4 }, item, type.item),
            local.set(index, i32.add(local.get(index), i32.const(1))),
          ]),
        ];
      }
      case "never":
        // No value fits, so this code follows a test that always fails.
        return [];
      case "bool":
      case "int":
      case "process":
      case "symmetric":
      case "variant":
        throw new InternalError(`cannot convert a value of kind ${from.kind} to ${type.kind}`);
    }
  };
  return [held.before, inner()];
}

/** Converts a value to the representation of `type`, and fails if it does not fit. */
export function check(value: Value, type: Type, { routine }: Scope): Value {
  const held = hold(routine, value);
  const test = fits(routine, held.value, type);
  if (!test) return convert(routine, value, type);
  const checking = [held.before, when(i32.eqz(test), routine.fail())];
  // A type such as `Map<Int, Bool>` has no representation.
  return after(
    checking,
    Number.isFinite(routine.unit.shapes.cells(type)) ? convert(routine, held.value, type) : held.value,
  );
}
