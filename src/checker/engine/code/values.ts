/**
 * Operations that are common to values of all types: reading, writing, copying and comparing cells. A one-cell value is
 * code that leaves it on the stack; any other value is in memory.
 */

import { assert } from "../../../base/support/index.ts";
import type { Type } from "../../../language/ir/index.ts";
import { isWide } from "../layout/shapes.ts";
import { type Code, i32, i64, local, memory, v128 } from "../wasm/instructions.ts";
import { jumpIf, Label, loop, when } from "../wasm/structure.ts";
import { type Address, addressCode, offsetBy, type Scalar, type Stored, type Value } from "./representation.ts";
import type { Routine } from "./routine.ts";

export const scalar = (type: Type, code: Code, repeatable = false): Scalar => ({
  form: "scalar",
  type,
  code,
  repeatable,
});
export const constant = (type: Type, value: number): Scalar => ({
  form: "scalar",
  type,
  code: i32.const(value),
  repeatable: true,
  constant: value,
});
export const fromLocal = (type: Type, index: number): Scalar => scalar(type, local.get(index), true);
export const stored = (type: Type, at: Address, before: Code = [], changes = false): Stored => ({
  form: "stored",
  type,
  before,
  at,
  changes,
});

export const boolean: Type = { kind: "bool" };
export const truth = (code: Code): Value => scalar(boolean, code);

export const load = ({ base, offset }: Address): Code => i32.load(base, offset);
export const put = ({ base, offset }: Address, value: Code): Code => i32.store(base, value, offset);

/** Returns code for the single cell of a value. */
export function cellOf(value: Value): Code {
  assert(!isWide(value.type), "a wide integer does not fit in one cell");
  return value.form === "scalar" ? value.code : [value.before, load(value.at)];
}

/** Prepends code to the evaluation of a value. */
export function after(before: Code, value: Value): Value {
  // The ordinal is dropped, because code that used it would skip `before`.
  if (value.form === "stored") return stored(value.type, value.at, [before, value.before], value.changes);
  return scalar(value.type, [before, value.code]);
}

/** Makes a value repeatable ("held"): once `before` has run, the returned value can be read any number of times. */
export function hold(routine: Routine, value: Value): { readonly before: Code; readonly value: Value } {
  if (value.form === "stored") {
    if (routine.unit.shapes.isScalar(value.type)) return hold(routine, scalar(value.type, cellOf(value)));
    return { before: value.before, value: { ...value, before: [] } };
  }
  if (value.repeatable) return { before: [], value };
  const index = routine.local();
  return { before: local.set(index, value.code), value: fromLocal(value.type, index) };
}

/** Like `hold`, but also copies the value if later changes to the state could affect it. */
export function keep(routine: Routine, value: Value): { readonly before: Code; readonly value: Value } {
  const held = hold(routine, value);
  if (held.value.form === "scalar" || !held.value.changes) return held;
  const cells = routine.unit.shapes.cells(value.type);
  const at = routine.temporary(cells);
  return { before: [held.before, copyCells(at, held.value.at, cells)], value: stored(value.type, at) };
}

/** Returns the part of a held value that starts at cell `offset`. */
export function part(routine: Routine, value: Value, type: Type, offset: number): Value {
  const { shapes } = routine.unit;
  if (value.form === "scalar") {
    if (shapes.cells(type) === 0) return stored(type, routine.at(0));
    return { ...value, type };
  }
  const at = offsetBy(value.at, 4 * offset);
  if (shapes.isScalar(type)) return scalar(type, [value.before, load(at)], value.before.length === 0 && !value.changes);
  return stored(type, at, value.before, value.changes);
}

/** Copies and comparisons of up to this many cells are unrolled. */
const maxUnrolledCells = 96;

export function copyCells(to: Address, from: Address, cells: number): Code {
  if (cells === 0) return [];
  if (cells > maxUnrolledCells) return memory.copy(addressCode(to), addressCode(from), i32.const(4 * cells));
  const code: Code[] = [];
  let cell = 0;
  for (; cell + 4 <= cells; cell += 4)
    code.push(v128.store(to.base, v128.load(from.base, from.offset + 4 * cell), to.offset + 4 * cell));
  for (; cell + 1 < cells; cell += 2) {
    const value = i64.load(from.base, from.offset + 4 * cell);
    code.push(i64.store(to.base, value, to.offset + 4 * cell));
  }
  if (cell < cells) code.push(put(offsetBy(to, 4 * cell), load(offsetBy(from, 4 * cell))));
  return code;
}

export function clearCells(to: Address, cells: number): Code {
  if (cells === 0) return [];
  if (cells > maxUnrolledCells) return memory.fill(addressCode(to), i32.const(0), i32.const(4 * cells));
  const code: Code[] = [];
  let cell = 0;
  for (; cell + 1 < cells; cell += 2) code.push(i64.store(to.base, i64.const(0), to.offset + 4 * cell));
  if (cell < cells) code.push(put(offsetBy(to, 4 * cell), i32.const(0)));
  return code;
}

/** A long comparison tests this many cells at a time. It can then end early, and its operands fit in registers. */
const cellsPerTest = 16;

/** Compares at least two cells without branching. The last load overlaps the one before it if necessary. */
function sameFewCells(left: Address, right: Address, cells: number): Code {
  const [width, { load: read, xor, or }] = cells < 8 ? ([2, i64] as const) : ([4, v128] as const);
  const difference = Array.from({ length: Math.ceil(cells / width) }, (_none, at) => {
    const offset = 4 * Math.min(at * width, cells - width);
    return xor(read(left.base, left.offset + offset), read(right.base, right.offset + offset));
  }).reduce((some, one) => or(some, one));
  return width === 2 ? i64.eqz(difference) : i32.eqz(v128.anyTrue(difference));
}

/** Generates code without a loop that tests two cell ranges for equality. */
export function sameCellsUnrolled(left: Address, right: Address, cells: number): Code {
  if (cells === 0) return i32.const(1);
  if (cells === 1) return i32.eq(load(left), load(right));
  if (cells < 2 * cellsPerTest) return sameFewCells(left, right, cells);
  const rest = sameCellsUnrolled(
    offsetBy(left, 4 * cellsPerTest),
    offsetBy(right, 4 * cellsPerTest),
    cells - cellsPerTest,
  );
  return when(sameFewCells(left, right, cellsPerTest), rest, i32.const(0), "i32");
}

/** Generates code that tests two cell ranges for equality. */
export function sameCells(routine: Routine, left: Address, right: Address, cells: number): Code {
  if (cells <= maxUnrolledCells) return sameCellsUnrolled(left, right, cells);
  const [a, b, end, same] = [routine.local(), routine.local(), routine.local(), routine.local()];
  const again = new Label("compare");
  return [
    local.set(a, addressCode(left)),
    local.set(b, addressCode(right)),
    local.set(end, i32.add(local.get(a), i32.const(4 * cells))),
    loop(again, [
      local.set(same, i32.eq(i32.load(local.get(a)), i32.load(local.get(b)))),
      local.set(a, i32.add(local.get(a), i32.const(4))),
      local.set(b, i32.add(local.get(b), i32.const(4))),
      jumpIf(i32.and(local.get(same), i32.ltU(local.get(a), local.get(end))), again),
    ]),
    local.get(same),
  ];
}

/** Generates code that stores a value whose representation exactly matches the destination's. */
export function write(routine: Routine, to: Address, value: Value): Code {
  const cells = routine.unit.shapes.cells(value.type);
  // There is nothing to store, but the evaluation may fail.
  if (cells === 0) return hold(routine, value).before;
  if (cells === 1) return put(to, cellOf(value));
  assert(value.form === "stored", "a multi-cell value is in memory");
  return [value.before, copyCells(to, value.at, cells)];
}

/** Returns the value of a type whose cells are all 0. */
export function zero(routine: Routine, type: Type): Value {
  const cells = routine.unit.shapes.cells(type);
  if (cells === 1) return constant(type, 0);
  const at = routine.temporary(cells);
  return stored(type, at, clearCells(at, cells));
}

/** Generates `for (index = from; index < to; index += 1) body`. */
export function countedLoop(routine: Routine, from: Code, to: Code, body: (index: Code) => Code): Code {
  const index = routine.local();
  const end = routine.local();
  const again = new Label("count");
  return [
    local.set(index, from),
    local.set(end, to),
    when(
      i32.ltS(local.get(index), local.get(end)),
      loop(again, [
        body(local.get(index)),
        jumpIf(i32.ltS(local.tee(index, i32.add(local.get(index), i32.const(1))), local.get(end)), again),
      ]),
    ),
  ];
}

/** Runs `body` with the position of each set bit of the local `bits` in the local `position`. Leaves `bits` zero. */
export function eachBit(bits: number, position: number, body: Code): Code {
  const again = new Label("next bit");
  return when(
    local.get(bits),
    loop(again, [
      local.set(position, i32.ctz(local.get(bits))),
      body,
      jumpIf(local.tee(bits, i32.and(local.get(bits), i32.sub(local.get(bits), i32.const(1)))), again),
    ]),
  );
}
