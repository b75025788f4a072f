/** Compiles types and integer ranges that are used as sets. */
import { cardinality, type Expr, type Type } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import { addressCode, offsetBy, type Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { after, cellOf, clearCells, constant, hold, load, put, scalar, stored, zero } from "../code/values.ts";
import { isWide, maxBits, type SetType } from "../layout/shapes.ts";
import { eachOf } from "../values/enumeration.ts";
import { eachInteger, rangeType } from "../values/integers.ts";
import { addItem } from "../values/set-items.ts";
import { i32, memory } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";

/** A set with more cells than this is filled with a single `memory.fill`. */
const maxUnrolledFill = 32;

/** Builds the set of all values of a type. */
export function domain(of: Type, { routine }: Scope): Value {
  const { shapes } = routine.unit;
  const valueCount = cardinality(of);
  if (valueCount > maxBits) {
    // Too many values to enumerate. This is a model error, as in the interpreter.
    const none = zero(routine, { kind: "set", item: of, max: 1 });
    return after(routine.fail(), none);
  }
  const bits: SetType = { kind: "set", item: of };
  const type: SetType = shapes.setForm(bits).kind === "bits" ? bits : { ...bits, max: valueCount };
  const form = shapes.setForm(type);
  if (form.kind !== "bits") {
    const at = routine.temporary(form.cells);
    const fill = eachOf(routine, of, (item) => addItem(routine, at, type, item));
    return stored(type, at, [clearCells(at, form.cells), fill]);
  }
  if (!shapes.isDense(of)) {
    const at = routine.temporary(form.cells);
    const fill = [clearCells(at, form.cells), eachOf(routine, of, (item) => addItem(routine, at, type, item))];
    return form.cells === 1 ? scalar(type, [fill, i32.load(at.base, at.offset)]) : stored(type, at, fill);
  }
  const word = (at: number): number => {
    const bits = Math.min(32, form.bits - 32 * at);
    return bits <= 0 ? 0 : bits === 32 ? -1 : 2 ** bits - 1;
  };
  if (form.cells === 1) return constant(type, word(0));
  const at = routine.temporary(form.cells);
  const last = form.cells - 1;
  if (form.cells > maxUnrolledFill) {
    const full = memory.fill(addressCode(at), i32.const(255), i32.const(4 * last));
    return stored(type, at, [full, put(offsetBy(at, 4 * last), i32.const(word(last)))]);
  }
  return stored(
    type,
    at,
    Array.from({ length: form.cells }, (_none, cell) => put(offsetBy(at, 4 * cell), i32.const(word(cell)))),
  );
}

/** Builds the set `low..high`, which is empty if `low` is greater than `high`. */
export function range(expr: Extract<Expr, { kind: "range" }>, scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const low = hold(routine, evaluate(expr.low, scope));
  const high = hold(routine, evaluate(expr.high, scope));
  const item = rangeType(low.value, high.value);
  const type: SetType = { kind: "set", item };
  const form = shapes.setForm(type);
  const before = [low.before, high.before];
  const isNarrow = !isWide(low.value.type) && !isWide(high.value.type);
  if (form.kind === "bits" && form.cells === 1 && isNarrow) {
    const size = i32.sub(cellOf(high.value), cellOf(low.value));
    const ones = i32.shrU(i32.const(-1), i32.sub(i32.const(31), size));
    const placed = i32.shl(ones, i32.sub(cellOf(low.value), i32.const(item.low)));
    const none = i32.ltS(cellOf(high.value), cellOf(low.value));
    return scalar(type, [before, when(none, i32.const(0), placed, "i32")]);
  }
  const at = routine.temporary(form.cells);
  const fill = eachInteger(routine, low.value, high.value, (number) => addItem(routine, at, type, number));
  const code = [before, clearCells(at, form.cells), fill];
  return form.cells === 1 ? scalar(type, [code, load(at)]) : stored(type, at, code);
}
