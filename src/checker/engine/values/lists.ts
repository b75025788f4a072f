/**
 * Operations on the list representation, which is used for sequences, bags (sorted, with duplicates) and sets whose
 * items have too many values for a bitset (sorted, without duplicates):
 *
 *     | length | item 0 | item 1 | ... | zeros up to the capacity |
 */
import type { Type } from "../../../language/ir/index.ts";
import { type Address, addressCode, offsetBy, type Value } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { clearCells, countedLoop, hold, load, put, sameCells, scalar, stored, write } from "../code/values.ts";
import { type Code, i32, local, memory } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";
import { compareOrder } from "./order.ts";
import { tagOf } from "./ordinals.ts";

/** Returns the item at an address. */
function itemAt(routine: Routine, type: Type, at: Address, changes = false): Value {
  if (!routine.unit.shapes.isScalar(type)) return stored(type, at, [], changes);
  return scalar(type, i32.load(at.base, at.offset));
}

/** Tests two held values with the same representation for equality. */
export function equality(routine: Routine, left: Value, right: Value): Code {
  if (left.form === "scalar" && right.form === "scalar") return i32.eq(left.code, right.code);
  if (left.form === "stored" && right.form === "stored") {
    return sameCells(routine, left.at, right.at, routine.unit.shapes.cells(left.type));
  }
  return i32.eq(
    left.form === "scalar" ? left.code : load(left.at),
    right.form === "scalar" ? right.code : load(right.at),
  );
}

/** Inserts a held item into the sorted list at `at`. A duplicate is inserted only if `repeats` is set. */
export function insertSorted(
  routine: Routine,
  at: Address,
  max: number,
  type: Type,
  item: Value,
  repeats: boolean,
): Code {
  const cells = routine.unit.shapes.cells(type);
  const width = 4 * cells;
  const [cursor, end, order] = [routine.local(), routine.local(), routine.local()];
  const [search, found, done] = [new Label("search"), new Label("found"), new Label("done")];
  const here: Address = { base: local.get(cursor), offset: at.offset + 4 };
  return block(done, [
    local.set(cursor, at.base),
    local.set(end, i32.add(at.base, i32.mul(load(at), i32.const(width)))),
    block(
      found,
      loop(search, [
        jumpIf(i32.eq(local.get(cursor), local.get(end)), found),
        local.set(order, compareOrder(routine, itemAt(routine, type, here), item)),
        repeats ? [] : jumpIf(i32.eqz(local.get(order)), done),
        jumpIf(repeats ? i32.geS(local.get(order), i32.const(0)) : i32.gtS(local.get(order), i32.const(0)), found),
        local.set(cursor, i32.add(local.get(cursor), i32.const(width))),
        cells === 0 ? jump(found) : jump(search),
      ]),
    ),
    // A list can be full only if its capacity was estimated.
    when(i32.geS(load(at), i32.const(max)), routine.capacityOverflow("items")),
    cells === 0
      ? []
      : memory.copy(addressCode(offsetBy(here, width)), addressCode(here), i32.sub(local.get(end), local.get(cursor))),
    write(routine, here, item),
    put(at, i32.add(load(at), i32.const(1))),
  ]);
}

/** Computes the zero-based index of a held item in a held list, or −1 if it is absent. */
export function positionOf(routine: Routine, list: Value, type: Type, item: Value): Code {
  const cells = routine.unit.shapes.cells(type);
  const position = routine.local();
  const index = routine.local();
  const base = routine.local();
  if (list.form === "scalar") return i32.sub(i32.gtS(list.code, i32.const(0)), i32.const(1));
  const [search, done] = [new Label("search"), new Label("done")];
  const here: Address = { base: local.get(base), offset: list.at.offset + 4 };
  const candidate = hold(routine, itemAt(routine, type, here));
  return [
    local.set(position, i32.const(-1)),
    local.set(index, i32.const(0)),
    local.set(base, list.at.base),
    block(
      done,
      loop(search, [
        jumpIf(i32.geS(local.get(index), load(list.at)), done),
        candidate.before,
        when(equality(routine, candidate.value, item), [local.set(position, local.get(index)), jump(done)]),
        local.set(base, i32.add(local.get(base), i32.const(4 * cells))),
        local.set(index, i32.add(local.get(index), i32.const(1))),
        jump(search),
      ]),
    ),
    local.get(position),
  ];
}

/** Removes the item at `position` (zero-based and repeatable) from the list at `at`, and shifts the rest down. */
export function removeAt(routine: Routine, at: Address, type: Type, position: Code): Code {
  const cells = routine.unit.shapes.cells(type);
  const width = 4 * cells;
  const [cursor, end] = [routine.local(), routine.local()];
  const here: Address = { base: local.get(cursor), offset: at.offset + 4 };
  if (cells === 0) return put(at, i32.sub(load(at), i32.const(1)));
  return [
    local.set(cursor, i32.add(at.base, i32.mul(position, i32.const(width)))),
    put(at, i32.sub(load(at), i32.const(1))),
    local.set(end, i32.add(at.base, i32.mul(load(at), i32.const(width)))),
    memory.copy(addressCode(here), addressCode(offsetBy(here, width)), i32.sub(local.get(end), local.get(cursor))),
    clearCells({ base: local.get(end), offset: at.offset + 4 }, cells),
  ];
}

/** Runs `body` for every item of a held list, in storage order. */
export function eachListed(routine: Routine, collection: Value, item: Type, body: (item: Value) => Code): Code {
  const { shapes } = routine.unit;
  const cells = shapes.cells(item);
  if (collection.form === "scalar") {
    // The items have no cells, so only their number matters.
    if (cells > 0) return [];
    return countedLoop(routine, i32.const(0), tagOf(collection), () => body(stored(item, routine.at(0))));
  }
  const { at } = collection;
  return countedLoop(routine, i32.const(0), tagOf(collection), (index) => {
    const base = routine.local();
    const start = local.set(base, i32.add(at.base, i32.mul(index, i32.const(4 * cells))));
    const cursor = { base: local.get(base), offset: at.offset + 4 };
    if (!shapes.isScalar(item)) return [start, body(stored(item, cursor, [], collection.changes))];
    const held = hold(routine, scalar(item, i32.load(cursor.base, cursor.offset)));
    return [start, held.before, body(held.value)];
  });
}
