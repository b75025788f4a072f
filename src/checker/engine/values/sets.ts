/** Compiles operations on sets and bags: membership, insertion, removal, union, intersection, difference and subset. */

import { assert } from "../../../base/support/index.ts";
import { haveSameKeys, type Type } from "../../../language/ir/index.ts";
import type { Address, Value } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { cellOf, clearCells, countedLoop, hold, load, put, scalar, stored, write } from "../code/values.ts";
import { combineMaxSizes, joinTypes, type SetType } from "../layout/shapes.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { convert, fits } from "./conversion.ts";
import { eachItem, itemTypeOf, sizeCode } from "./items.ts";
import { equality, insertSorted, positionOf, removeAt } from "./lists.ts";
import { rank } from "./ordinals.ts";
import { isInRow, removeFromRow } from "./row-sets.ts";
import { addItem, bit, wordOf } from "./set-items.ts";

type Bag = Extract<Type, { kind: "bag" }>;

/** Bitsets with more cells than this are combined in a loop instead of unrolled code. */
const maxUnrolledCells = 32;

/** Returns the set with an item added. The item must have exactly the set's item type. */
export function withItem(routine: Routine, set: Value, item: Value): Value {
  assert(set.type.kind === "set", "items are added to sets");
  const { shapes } = routine.unit;
  if (shapes.isScalar(set.type) && shapes.setForm(set.type).kind === "bits") {
    return scalar(set.type, i32.or(cellOf(set), bit(rank(routine, item))));
  }
  const copy = copyOf(routine, set);
  return stored(set.type, copy.at, [copy.before, addItem(routine, copy.at, set.type, item)]);
}

export function copyOf(routine: Routine, value: Value): { readonly before: Code; readonly at: Address } {
  const at = routine.temporary(Math.max(1, routine.unit.shapes.cells(value.type)));
  return { before: write(routine, at, value), at };
}

/** Returns the set with an item removed. The item's type may have a different range. */
export function withoutItem(routine: Routine, set: Value, item: Value): Value {
  assert(set.type.kind === "set", "the collection is a set");
  const { shapes } = routine.unit;
  const { type } = set;
  const form = shapes.setForm(type);
  const held = hold(routine, item);
  const fit = fits(routine, held.value, type.item);
  const goal = (): Value => convert(routine, held.value, type.item);
  if (form.kind === "bits" && form.cells === 1) {
    const mask = bit(rank(routine, goal()));
    const code = i32.and(cellOf(set), i32.xor(fit ? when(fit, mask, i32.const(0), "i32") : mask, i32.const(-1)));
    return scalar(type, [held.before, code]);
  }
  const copy = copyOf(routine, set);
  let removal: Code;
  if (form.kind === "list") {
    const position = routine.local();
    const found = hold(routine, goal());
    removal = [
      found.before,
      local.set(position, positionOf(routine, stored(type, copy.at), type.item, found.value)),
      when(i32.geS(local.get(position), i32.const(0)), removeAt(routine, copy.at, type.item, local.get(position))),
    ];
  } else if (form.kind === "row") removal = removeFromRow(routine, copy.at, form.max, rank(routine, goal()));
  else {
    const ordinal = routine.local();
    const address = { base: i32.add(copy.at.base, wordOf(local.get(ordinal))), offset: copy.at.offset };
    removal = [
      local.set(ordinal, rank(routine, goal())),
      put(address, i32.and(load(address), i32.xor(bit(local.get(ordinal)), i32.const(-1)))),
    ];
  }
  return stored(type, copy.at, [copy.before, held.before, fit ? when(fit, removal) : removal]);
}

/** Tests whether a collection contains an item. */
export function hasItem(routine: Routine, collection: Value, item: Value): Code {
  const { shapes } = routine.unit;
  const { type } = collection;
  if (type.kind === "never") return i32.const(0);
  const itemType = itemTypeOf(type);
  if (itemType.kind === "never") return i32.const(0);
  const held = hold(routine, item);
  const whole = hold(routine, collection);
  const fit = fits(routine, held.value, itemType);
  const same = (): Value => convert(routine, held.value, itemType);
  const test = (): Code => {
    if (type.kind === "set") {
      const form = shapes.setForm(type);
      if (form.kind === "row" && whole.value.form === "stored")
        return isInRow(routine, whole.value.at, form.max, rank(routine, same()));
      if (form.kind === "bits") {
        if (whole.value.form === "scalar")
          return i32.and(i32.shrU(whole.value.code, rank(routine, same())), i32.const(1));
        const ordinal = routine.local();
        const { at } = whole.value;
        return [
          local.set(ordinal, rank(routine, same())),
          i32.and(
            i32.shrU(i32.load(i32.add(at.base, wordOf(local.get(ordinal))), at.offset), local.get(ordinal)),
            i32.const(1),
          ),
        ];
      }
    }
    const found = hold(routine, same());
    return [found.before, i32.geS(positionOf(routine, whole.value, itemType, found.value), i32.const(0))];
  };
  return [held.before, whole.before, fit ? when(fit, test(), i32.const(0), "i32") : test()];
}

/** Compiles `union`, `intersect` and `minus` on sets, whose item types may have different ranges. */
export function combineSets(
  routine: Routine,
  operator: "union" | "intersect" | "minus",
  left: Value,
  right: Value,
): Value {
  assert(left.type.kind === "set" && right.type.kind === "set", "sets are combined with sets");
  const { shapes } = routine.unit;
  const [a, b] = [left.type, right.type];
  const joined = joinTypes(a, b);
  assert(joined.kind === "set", "the join of two set types is a set type");
  const maxSize = operator === "union" ? combineMaxSizes(a, b, (x, y) => x + y) : a.max;
  const wide: SetType =
    maxSize === undefined ? { kind: "set", item: joined.item } : { kind: "set", item: joined.item, max: maxSize };
  if (shapes.setForm(wide).kind !== "bits" || !haveSameKeys(a, b))
    return combineLists(routine, operator, left, right, joined);
  const type: SetType = { kind: "set", item: joined.item };
  const one = convert(routine, left, type);
  const other = convert(routine, right, type);
  const result: SetType = operator === "union" ? type : { kind: "set", item: joined.item };
  const word = (x: Code, y: Code): Code => {
    if (operator === "union") return i32.or(x, y);
    return i32.and(x, operator === "intersect" ? y : i32.xor(y, i32.const(-1)));
  };
  const narrowed = (value: Value): Value => {
    // An intersection or difference is a subset of the left operand, so it has that operand's type.
    if (operator === "union" || shapes.key(a) === shapes.key(result))
      return { ...value, type: operator === "union" ? result : a };
    return convert(routine, value, a);
  };
  if (shapes.isScalar(type)) return narrowed(scalar(result, word(cellOf(one), cellOf(other))));
  const x = hold(routine, one);
  const y = hold(routine, other);
  assert(x.value.form === "stored" && y.value.form === "stored", "a multi-cell value is in memory");
  const at = routine.temporary(shapes.cells(type));
  const [p, q] = [x.value.at, y.value.at];
  if (shapes.cells(type) > maxUnrolledCells) {
    const combining = countedLoop(routine, i32.const(0), i32.const(shapes.cells(type)), (index) => {
      const moved = ({ base, offset }: Address): Address => ({
        base: i32.add(base, i32.shl(index, i32.const(2))),
        offset,
      });
      return put(moved(at), word(load(moved(p)), load(moved(q))));
    });
    return narrowed(stored(result, at, [x.before, y.before, combining]));
  }
  const cells = Array.from({ length: shapes.cells(type) }, (_none, index) => index);
  const before = [
    x.before,
    y.before,
    cells.map((index) =>
      i32.store(
        at.base,
        word(i32.load(p.base, p.offset + 4 * index), i32.load(q.base, q.offset + 4 * index)),
        at.offset + 4 * index,
      ),
    ),
  ];
  return narrowed(stored(result, at, before));
}

function combineLists(
  routine: Routine,
  operator: "union" | "intersect" | "minus",
  left: Value,
  right: Value,
  joined: SetType,
): Value {
  const { shapes } = routine.unit;
  const [a, b] = [left.type as SetType, right.type as SetType];
  const sizes = [a, b].map((type) => {
    const form = shapes.setForm(type);
    return Math.min(type.max ?? Number.POSITIVE_INFINITY, form.kind === "bits" ? form.bits : form.max);
  });
  const max = operator === "union" ? (sizes[0] ?? 0) + (sizes[1] ?? 0) : (sizes[0] ?? 0);
  const type: SetType = { kind: "set", item: operator === "union" ? joined.item : a.item, max };
  const at = routine.temporary(shapes.cells(type));
  const x = hold(routine, left);
  const y = hold(routine, right);
  const add = (item: Value): Code => addItem(routine, at, type, convert(routine, item, type.item));
  const clear = clearCells(at, shapes.cells(type));
  const before: Code[] = [x.before, y.before, clear];
  if (operator === "union") before.push(eachItem(routine, x.value, add), eachItem(routine, y.value, add));
  else
    before.push(
      eachItem(routine, x.value, (item) => {
        const isPresent = hasItem(routine, y.value, item);
        return when(operator === "intersect" ? isPresent : i32.eqz(isPresent), add(item));
      }),
    );
  return stored(type, at, before);
}

export function isSubset(routine: Routine, left: Value, right: Value): Code {
  assert(left.type.kind === "set" && right.type.kind === "set", "sets are compared with sets");
  const { shapes } = routine.unit;
  const joined = joinTypes(left.type, right.type);
  assert(joined.kind === "set", "the join of two set types is a set type");
  if (shapes.setForm(joined).kind === "bits") {
    const difference = hold(routine, combineSets(routine, "minus", left, right));
    return [difference.before, i32.eqz(sizeCode(routine, difference.value))];
  }
  const x = hold(routine, left);
  const y = hold(routine, right);
  const all = routine.local();
  return [
    x.before,
    y.before,
    local.set(all, i32.const(1)),
    eachItem(routine, x.value, (item) => local.set(all, i32.and(local.get(all), hasItem(routine, y.value, item)))),
    local.get(all),
  ];
}

/** Counts the occurrences of a held item in a held bag of the same item type. */
export function multiplicity(routine: Routine, bag: Value, item: Value): Code {
  const sum = routine.local();
  return [
    local.set(sum, i32.const(0)),
    eachItem(routine, bag, (other) => local.set(sum, i32.add(local.get(sum), equality(routine, other, item)))),
    local.get(sum),
  ];
}

/**
 * Compiles operations on bags: `union` adds multiplicities, `minus` subtracts them, and `intersect` takes the minimum.
 */
export function combineBags(
  routine: Routine,
  operator: "union" | "intersect" | "minus",
  left: Value,
  right: Value,
): Value {
  const { shapes } = routine.unit;
  const [a, b] = [left.type as Bag, right.type as Bag];
  const item = joinTypes(a.item, b.item);
  const max = operator === "union" ? a.max + b.max : operator === "intersect" ? Math.min(a.max, b.max) : a.max;
  const wide: Bag = { kind: "bag", item, max: Math.max(a.max, b.max, max) };
  const x = hold(routine, convert(routine, left, wide));
  const y = hold(routine, haveSameKeys(a, b) ? convert(routine, right, wide) : fittingItems(routine, right, wide));
  const at = routine.temporary(shapes.cells(wide));
  const before: Code[] = [x.before, y.before, clearCells(at, shapes.cells(wide))];
  const insert = (one: Value): Code => insertSorted(routine, at, wide.max, item, one, true);
  if (operator === "union") {
    before.push(eachItem(routine, x.value, insert), eachItem(routine, y.value, insert));
  } else {
    // The nth copy of an item is in both bags if the right bag has at least n copies.
    const seen = routine.temporary(shapes.cells(wide));
    before.push(
      clearCells(seen, shapes.cells(wide)),
      eachItem(routine, x.value, (one) => {
        const nth = multiplicity(routine, stored(wide, seen), one);
        const isPresent = i32.ltS(nth, multiplicity(routine, y.value, one));
        return [
          when(operator === "intersect" ? isPresent : i32.eqz(isPresent), insert(one)),
          insertSorted(routine, seen, wide.max, item, one, true),
        ];
      }),
    );
  }
  return stored(wide, at, before);
}

/** Returns a bag without the items that do not belong to the item type of `type`, which must have room for all. */
function fittingItems(routine: Routine, bag: Value, type: Bag): Value {
  const cells = routine.unit.shapes.cells(type);
  const at = routine.temporary(cells);
  const held = hold(routine, bag);
  const copy = eachItem(routine, held.value, (item) => {
    const same = hold(routine, convert(routine, item, type.item));
    const insert = [same.before, insertSorted(routine, at, type.max, type.item, same.value, true)];
    return when(fits(routine, item, type.item) ?? i32.const(1), insert);
  });
  return stored(type, at, [held.before, clearCells(at, cells), copy]);
}

export function isSubBag(routine: Routine, left: Value, right: Value): Code {
  const [a, b] = [left.type as Bag, right.type as Bag];
  const wide: Bag = { kind: "bag", item: joinTypes(a.item, b.item), max: Math.max(a.max, b.max) };
  const x = hold(routine, convert(routine, left, wide));
  const y = hold(routine, haveSameKeys(a, b) ? convert(routine, right, wide) : fittingItems(routine, right, wide));
  const all = routine.local();
  return [
    x.before,
    y.before,
    local.set(all, i32.const(1)),
    eachItem(routine, x.value, (one) =>
      local.set(
        all,
        i32.and(local.get(all), i32.leS(multiplicity(routine, x.value, one), multiplicity(routine, y.value, one))),
      ),
    ),
    local.get(all),
  ];
}
