/**
 * Represents integers as i32 or i64, according to the bounds of their types. An integer that does not fit in one cell
 * is stored in two cells in memory. Integers are limited to ±(2⁵³ − 1); as in the interpreter, a larger result is a
 * model error.
 */

import { assert } from "../../../base/support/index.ts";
import type { Type } from "../../../language/ir/index.ts";
import type { Value } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { cellOf, constant, countedLoop, hold, scalar, stored } from "../code/values.ts";
import { isWide } from "../layout/shapes.ts";
import { type Code, i32, i64, local, select } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";

export type Bounds = Extract<Type, { kind: "int" }>;

export const minCell = -(2 ** 31);
export const maxCell = 2 ** 31 - 1;
/** The largest integer. The smallest is its negation. */
export const maxInteger = Number.MAX_SAFE_INTEGER;

export function boundsOf(value: Value): Bounds {
  if (value.type.kind === "int") return value.type;
  assert(value.type.kind === "never", "the value is an integer");
  return { kind: "int", low: 0, high: 0 };
}

/** Clamps bounds to the integer range. */
export const withinIntegers = ({ low, high }: { readonly low: number; readonly high: number }): Bounds => ({
  kind: "int",
  low: Math.max(low, -maxInteger),
  high: Math.min(high, maxInteger),
});

export function constantInteger(routine: Routine, value: number): Value {
  const type: Bounds = { kind: "int", low: value, high: value };
  return isWide(type) ? fromWide(routine, type, i64.const(value)) : constant(type, value);
}

/** Returns code for an integer as an i64. */
export function wideOf(value: Value): Code {
  if (!isWide(value.type)) {
    if (value.form === "scalar" && value.constant !== undefined) return i64.const(value.constant);
    return i64.extendS(cellOf(value));
  }
  assert(value.form === "stored", "a wide integer is in memory");
  return [value.before, i64.load(value.at.base, value.at.offset)];
}

/** Converts an i64 to a value of a type whose range contains it. */
export function fromWide(routine: Routine, type: Type, code: Code): Value {
  if (!isWide(type)) return scalar(type, i32.wrap(code));
  const at = routine.temporary(2);
  return stored(type, at, i64.store(at.base, code, at.offset));
}

/** Returns code for an integer as an i32, saturating at the ends of the range. */
export function clamped(routine: Routine, value: Value): Code {
  if (!isWide(value.type)) return cellOf(value);
  const wide = routine.local("i64");
  const atLeastMin = select(local.get(wide), i64.const(minCell), i64.gtS(local.get(wide), i64.const(minCell)));
  const atMostMax = select(local.get(wide), i64.const(maxCell), i64.ltS(local.get(wide), i64.const(maxCell)));
  return [local.set(wide, wideOf(value)), local.set(wide, atLeastMin), i32.wrap(atMostMax)];
}

/** Tests whether a held integer is in `low..high`, whose ends may be infinite. Returns undefined if it always is. */
export function isBetween(value: Value, low: number, high: number): Code | undefined {
  const from = boundsOf(value);
  if (from.high < low || from.low > high) return i32.const(0);
  const ends = { low: from.low < low ? low : undefined, high: from.high > high ? high : undefined };
  if (isWide(from)) {
    const above = ends.low === undefined ? undefined : i64.geS(wideOf(value), i64.const(ends.low));
    const below = ends.high === undefined ? undefined : i64.leS(wideOf(value), i64.const(ends.high));
    return above && below ? i32.and(above, below) : (above ?? below);
  }
  const cell = cellOf(value);
  if (ends.low !== undefined && ends.high !== undefined)
    return i32.leU(i32.sub(cell, i32.const(low)), i32.const(high - low));
  if (ends.low !== undefined) return i32.geS(cell, i32.const(low));
  return ends.high === undefined ? undefined : i32.leS(cell, i32.const(high));
}

type Comparison = "eq" | "ltS" | "leS" | "gtS" | "geS";

/** Compares two integers. */
export function compareIntegers(how: Comparison, left: Value, right: Value): Code {
  if (isWide(left.type) || isWide(right.type)) return i64[how](wideOf(left), wideOf(right));
  return i32[how](cellOf(left), cellOf(right));
}

/** Computes an integer's offset from its type's lower bound. The offset must be below 2³². */
export function offsetFromLow(value: Value): Code {
  const { low } = boundsOf(value);
  if (isWide(value.type)) return i32.wrap(i64.sub(wideOf(value), i64.const(low)));
  return low === 0 ? cellOf(value) : i32.sub(cellOf(value), i32.const(low));
}

/** Adds an unsigned offset to the type's lower bound. */
export const addLow = (type: Bounds, distance: Code): Code => i64.add(i64.extendU(distance), i64.const(type.low));

/** Converts an integer to another type whose range contains it. */
export function asInteger(routine: Routine, value: Value, type: Type): Value {
  if (isWide(value.type) === isWide(type)) {
    // A known ordinal counts from the lower bound of the old type.
    const isRenumbered = value.form === "stored" && type.kind === "int" && boundsOf(value).low !== type.low;
    return isRenumbered ? stored(type, value.at, value.before, value.changes) : { ...value, type };
  }
  if (!isWide(type)) return scalar(type, i32.wrap(wideOf(value)));
  return fromWide(routine, type, wideOf(value));
}

/** The maximum size of a range to enumerate. As in the interpreter, a larger one is a model error. */
const maxRangeSize = 2 ** 20;

/** Returns the type of the integers between two held integers. */
export const rangeType = (low: Value, high: Value): Bounds => {
  const first = boundsOf(low).low;
  return { kind: "int", low: first, high: Math.max(first, boundsOf(high).high) };
};

/** Runs `body` for every integer between two held integers, inclusive. The range may be empty. */
export function eachInteger(routine: Routine, low: Value, high: Value, body: (item: Value) => Code): Code {
  const type = rangeType(low, high);
  const possible = type.high - type.low + 1;
  const isNarrow = !isWide(low.type) && !isWide(high.type) && type.high < maxCell;
  if (isNarrow && possible <= maxRangeSize) {
    return countedLoop(routine, cellOf(low), i32.add(cellOf(high), i32.const(1)), (number) =>
      body(scalar(type, number, true)),
    );
  }
  const { check, count, itemAt } = indexedRange(routine, low, high);
  const visit = (index: Code): Code => {
    const item = itemAt(index);
    return [item.before, body(item.value)];
  };
  return [check, countedLoop(routine, i32.const(0), count, visit)];
}

interface IndexedRange {
  /** Fails if the range is too large to enumerate. */
  readonly check: Code;
  /** Valid after `check`. */
  readonly count: Code;
  readonly itemAt: (index: Code) => ReturnType<typeof hold>;
}

/** Numbers the integers between two held integers, inclusive, from 0. */
export function indexedRange(routine: Routine, low: Value, high: Value): IndexedRange {
  const size = routine.local("i64");
  return {
    check: [
      local.set(size, i64.add(i64.sub(wideOf(high), wideOf(low)), i64.const(1))),
      when(i64.gtS(local.get(size), i64.const(maxRangeSize)), routine.fail()),
    ],
    count: select(i32.const(0), i32.wrap(local.get(size)), i64.ltS(local.get(size), i64.const(0))),
    itemAt: (index) => hold(routine, fromWide(routine, rangeType(low, high), i64.add(wideOf(low), i64.extendU(index)))),
  };
}
