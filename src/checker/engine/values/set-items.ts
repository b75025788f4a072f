/** Adds items to a set and iterates over them, for all three set representations. */

import { assert } from "../../../base/support/index.ts";
import type { Type } from "../../../language/ir/index.ts";
import type { Address, Value } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { cellOf, countedLoop, hold, load, put, scalar } from "../code/values.ts";
import type { SetType, Shapes } from "../layout/shapes.ts";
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

/** How a loop visits the items of a collection. */
export interface Visiting {
  /** A multi-cell item may not be in memory yet: its `ordinal` is available, and its `before` code materializes it. */
  readonly lazy?: boolean;
  /** The body does nothing for variants of any other case, so the loop may skip them. */
  readonly onlyCase?: number | undefined;
  /** The body may leave the loop, or have an effect that a later failure does not undo. */
  readonly mayStop?: boolean;
}

/** The ordinals from `first` up to, but excluding, `end`. */
interface Ordinals {
  readonly first: number;
  readonly end: number;
}

/** The values of one case of a variant have consecutive ordinals. */
function ordinalsOf(shapes: Shapes, item: Type, onlyCase: number | undefined): Ordinals | undefined {
  if (onlyCase === undefined || item.kind !== "variant") return undefined;
  const sizes = item.cases.map(({ fields }) => shapes.product(fields.map(({ type }) => type)));
  const first = sizes.slice(0, onlyCase).reduce((sum, size) => sum + size, 0);
  return { first, end: first + sizes[onlyCase]! };
}

/** Runs `body` for every item of a held set, in order. */
export function eachInSet(routine: Routine, set: Value, body: (item: Value) => Code, visiting: Visiting = {}): Code {
  const { lazy = false, onlyCase } = visiting;
  const { type } = set;
  assert(type.kind === "set", "a set has items");
  const form = routine.unit.shapes.setForm(type);
  if (form.kind === "list") return eachListed(routine, set, type.item, body);
  const wanted = routine.unit.features.skippedItems ? ordinalsOf(routine.unit.shapes, type.item, onlyCase) : undefined;
  if (form.kind === "row") return eachInRow(routine, set, type.item, form.max, body, lazy, wanted);
  if (form.bits === 0) return [];
  if (form.cells === 1) return eachBit(routine, type.item, cellOf(set), 0, body, lazy);
  assert(set.form === "stored", "a multi-cell value is in memory");
  const { at } = set;
  // The first and the last word may also hold items of other cases, which the body ignores.
  const [first, end] = wanted ? [wanted.first >>> 5, Math.ceil(wanted.end / 32)] : [0, form.cells];
  return countedLoop(routine, i32.const(first), i32.const(end), (word) => {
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
  wanted: Ordinals | undefined,
): Code {
  assert(collection.form === "stored", "a multi-cell value is in memory");
  if (max === 0) return [];
  const { at } = collection;
  const [base, found] = [routine.local(), routine.local()];
  const again = new Label("row");
  const ordinal = i32.sub(local.get(found), i32.const(1));
  const made = itemOf(routine, unrank(routine, item, ordinal), ordinal, lazy);
  const cell = local.tee(found, i32.load(local.get(base)));
  // An empty cell is 0, so it is below every range.
  const isWanted = wanted
    ? i32.ltU(i32.sub(cell, i32.const(wanted.first + 1)), i32.const(wanted.end - wanted.first))
    : cell;
  const start = i32.add(at.base, i32.const(at.offset));
  const hasMore = i32.geU(local.tee(base, i32.sub(local.get(base), i32.const(4))), start);
  return [
    max < minCellsForBinarySearch || !routine.unit.features.skippedItems
      ? local.set(base, i32.add(at.base, i32.const(at.offset + 4 * (max - 1))))
      : [local.set(base, start), advanceToLastAbove(base, max, wanted?.first ?? 0)],
    loop(again, [
      when(isWanted, [made.before, body(made.value)]),
      jumpIf(wanted ? i32.and(hasMore, i32.leU(local.get(found), i32.const(wanted.end))) : hasMore, again),
    ]),
  ];
}

/** In a shorter row, the loop visits the empty cells too. */
const minCellsForBinarySearch = 8;

/**
 * Advances the local `base` from the first of `cells` descending cells to the last one that exceeds `limit`, if any
 * does. It is a binary search without branches.
 */
function advanceToLastAbove(base: number, cells: number, limit: number): Code {
  const code: Code[] = [];
  for (let left = cells; left > 1; left -= left >> 1) {
    const bytes = 4 * (left >> 1);
    const isAbove = i32.gtU(i32.load(local.get(base), bytes), i32.const(limit));
    code.push(local.set(base, i32.add(local.get(base), i32.mul(isAbove, i32.const(bytes)))));
  }
  return code;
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
