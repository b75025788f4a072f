/** Adds items to a set and iterates over them, for all three set representations. */

import { assert } from "../../../base/support/index.ts";
import type { Type } from "../../../language/ir/index.ts";
import type { Address, Value } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { cellOf, countedLoop, hold, load, put, scalar } from "../code/values.ts";
import type { SetType } from "../layout/shapes.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { jumpIf, Label, loop, when } from "../wasm/structure.ts";
import { eachListed, insertSorted } from "./lists.ts";
import { rank, unrank } from "./ordinals.ts";
import { addToRow } from "./row-sets.ts";

export const bit = (ordinal: Code): Code => i32.shl(i32.const(1), ordinal);
export const wordOf = (ordinal: Code): Code => i32.shl(i32.shrU(ordinal, i32.const(5)), i32.const(2));

/** Adds an item to the set at `at`. The item must have exactly the set's item type. */
export function addItem(routine: Routine, at: Address, type: SetType, item: Value): Code {
  const form = routine.unit.shapes.setForm(type);
  if (form.kind === "list") {
    const held = hold(routine, item);
    return [held.before, insertSorted(routine, at, form.max, type.item, held.value, false)];
  }
  if (form.kind === "row") return addToRow(routine, at, form.max, rank(routine, item));
  if (form.cells === 1) return put(at, i32.or(load(at), bit(rank(routine, item))));
  const ordinal = routine.local();
  const address = { base: i32.add(at.base, wordOf(local.get(ordinal))), offset: at.offset };
  return [local.set(ordinal, rank(routine, item)), put(address, i32.or(load(address), bit(local.get(ordinal))))];
}

/** Runs `body` for every item of a held set, in order. See `eachItem` for `lazy`. */
export function eachInSet(routine: Routine, set: Value, body: (item: Value) => Code, lazy = false): Code {
  const { type } = set;
  assert(type.kind === "set", "a set has items");
  const form = routine.unit.shapes.setForm(type);
  if (form.kind === "list") return eachListed(routine, set, type.item, body);
  if (form.kind === "row") return eachInRow(routine, set, type.item, form.max, body, lazy);
  if (form.bits === 0) return [];
  if (form.cells === 1) return eachBit(routine, type.item, cellOf(set), 0, body, lazy);
  assert(set.form === "stored", "a multi-cell value is in memory");
  const { at } = set;
  return countedLoop(routine, i32.const(0), i32.const(form.cells), (word) => {
    const base = routine.local();
    const mask = i32.load(i32.add(at.base, i32.shl(word, i32.const(2))), at.offset);
    return [
      local.set(base, i32.shl(word, i32.const(5))),
      eachBit(routine, type.item, mask, local.get(base), body, lazy),
    ];
  });
}

/** Iterates over a set in row form. It goes backwards, because the smallest item is last. */
function eachInRow(
  routine: Routine,
  collection: Value,
  item: Type,
  max: number,
  body: (item: Value) => Code,
  lazy: boolean,
): Code {
  assert(collection.form === "stored", "a multi-cell value is in memory");
  if (max === 0) return [];
  const { at } = collection;
  const [base, found] = [routine.local(), routine.local()];
  const again = new Label("row");
  const ordinal = i32.sub(local.get(found), i32.const(1));
  const made = itemOf(routine, unrank(routine, item, ordinal), ordinal, lazy);
  return [
    local.set(base, i32.add(at.base, i32.const(at.offset + 4 * (max - 1)))),
    loop(again, [
      when(local.tee(found, i32.load(local.get(base))), [made.before, body(made.value)]),
      jumpIf(
        i32.geU(local.tee(base, i32.sub(local.get(base), i32.const(4))), i32.add(at.base, i32.const(at.offset))),
        again,
      ),
    ]),
  ];
}

/** Iterates over the set bits of one cell. `first` is the ordinal of bit 0. */
function eachBit(
  routine: Routine,
  item: Type,
  mask: Code,
  first: Code | 0,
  body: (item: Value) => Code,
  lazy = false,
): Code {
  const rest = routine.local();
  const again = new Label("bits");
  const low = i32.ctz(local.get(rest));
  const ordinal = first === 0 ? low : i32.add(first, low);
  const made = itemOf(routine, unrank(routine, item, ordinal), ordinal, lazy);
  return [
    local.set(rest, mask),
    when(
      local.get(rest),
      loop(again, [
        made.before,
        body(made.value),
        jumpIf(local.tee(rest, i32.and(local.get(rest), i32.sub(local.get(rest), i32.const(1)))), again),
      ]),
    ),
  ];
}

/**
 * Prepares an unranked item for the loop body. A scalar is always held, since that is cheaper than unranking it again.
 */
function itemOf(
  routine: Routine,
  made: Value,
  ordinal: Code,
  lazy: boolean,
): { readonly before: Code; readonly value: Value } {
  if (made.form === "scalar") return hold(routine, scalar(made.type, made.code));
  const value = { ...made, ordinal };
  return lazy ? { before: [], value } : hold(routine, value);
}
