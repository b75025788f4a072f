/**
 * Enumerates all values of a type, in order. Usually the code loops over the ordinals and skips those that encode no
 * value. Some types have few values but too many ordinals: small sets, sequences and bags over many items, and records
 * that contain them. Those collections are enumerated as stacks of item ordinals.
 */

import { assert } from "../../../base/support/index.ts";
import { cardinality, type Type } from "../../../language/ir/index.ts";
import { type Address, offsetBy, type Value } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import {
  cellOf,
  clearCells,
  constant,
  countedLoop,
  hold,
  load,
  part,
  put,
  scalar,
  stored,
  write,
  zero,
} from "../code/values.ts";
import { PlainCells } from "../layout/plain-values.ts";
import { maxBits, type Shapes, sortedFields } from "../layout/shapes.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";
import { usedRows } from "./map-rows.ts";
import { caseParts, rank, tagOf, tupleParts, unrank } from "./ordinals.ts";
import { addItem, eachInSet } from "./set-items.ts";

/** The maximum number of stacks to enumerate, including those that encode no value. */
const maxStacks = 2 ** 26;

type Collection = Extract<Type, { kind: "set" | "seq" | "bag" }>;

/**
 * Whether the engine supports a loop over all values of `type`. It does if it can enumerate them, or if the type is too
 * large to enumerate, in which case the correct result is a model error.
 */
export function canEnumerate(shapes: Shapes, type: Type): boolean {
  if (cardinality(type) > maxBits || shapes.space(type) <= maxBits) return true;
  switch (type.kind) {
    case "record":
      return type.fields.every((field) => canEnumerate(shapes, field.type));
    case "tuple":
      return type.items.every((item) => canEnumerate(shapes, item));
    case "set":
    case "seq":
    case "bag":
      return stacks(shapes, type) <= maxStacks;
    default:
      // The model is refused with an error that suggests the interpreter.
      return false;
  }
}

function stacks(shapes: Shapes, type: Collection): number {
  const items = shapes.space(type.item);
  return items > maxBits ? Infinity : cardinality({ ...type, item: { kind: "int", low: 0, high: items - 1 } });
}

/** Runs `body` for every value of a type. */
export function eachOf(routine: Routine, type: Type, body: (item: Value) => Code): Code {
  const { shapes } = routine.unit;
  const space = shapes.space(type);
  // Too many values to enumerate. This is a model error, as in the interpreter.
  if (cardinality(type) > maxBits) return [routine.fail(), body(zero(routine, type))];
  if (space > maxBits) return eachSparse(routine, type, body);
  if (space === 0) return [];
  if (space === 1 && shapes.isScalar(type) && type.kind === "process") {
    return body(constant(type, shapes.segments(type)[0]?.first ?? 0));
  }
  return countedLoop(routine, i32.const(0), i32.const(space), (ordinal) => {
    const value = unrank(routine, type, ordinal);
    const held = hold(
      routine,
      value.form === "scalar" && value.code === ordinal ? { ...value, repeatable: true } : value,
    );
    const inner = body(held.value);
    return [held.before, shapes.isDense(type) ? inner : when(isValidOrdinal(routine, held.value), inner)];
  });
}

/**
 * Tests whether the ordinal that `value` was unranked from encodes a value. Bags and size-limited sets have ordinals
 * that do not.
 */
export function isValidOrdinal(routine: Routine, value: Value): Code {
  const { shapes } = routine.unit;
  const { type } = value;
  if (shapes.isDense(type)) return i32.const(1);
  const all = (parts: readonly Value[]): Code =>
    parts.reduce<Code>((sum, item) => i32.and(sum, isValidOrdinal(routine, item)), i32.const(1));
  const held = hold(routine, value);
  const whole = held.value;
  const test = (): Code => {
    switch (type.kind) {
      case "set": {
        const few = type.max === undefined ? i32.const(1) : i32.leS(i32.popcnt(cellOf(whole)), i32.const(type.max));
        if (shapes.isDense(type.item)) return few;
        const fine = routine.local();
        const each = eachInSet(routine, whole, (item) =>
          local.set(fine, i32.and(local.get(fine), isValidOrdinal(routine, item))),
        );
        return [local.set(fine, few), each, local.get(fine)];
      }
      case "record": {
        let offset = 0;
        return all(
          sortedFields(type.fields).map((field) => {
            const found = part(routine, whole, field.type, offset);
            offset += shapes.cells(field.type);
            return found;
          }),
        );
      }
      case "tuple":
        return all(tupleParts(routine, whole));
      case "option":
        return i32.or(i32.eqz(tagOf(whole)), all(caseParts(routine, whole, 1)));
      case "variant":
        return type.cases.reduce<Code>(
          (sum, _one, at) =>
            i32.and(sum, i32.or(i32.ne(tagOf(whole), i32.const(at)), all(caseParts(routine, whole, at)))),
          i32.const(1),
        );
      case "map": {
        const row = (key: number): Value => part(routine, whole, type.value, key * shapes.cells(type.value));
        return [...new PlainCells(shapes).gapsOf(type.key)].reduce<Code>(
          (sum, gap) => i32.and(sum, i32.eqz(rank(routine, row(gap)))),
          all(usedRows(shapes, type).map(row)),
        );
      }
      case "seq":
      case "bag": {
        const fine = routine.local();
        const itemCells = shapes.cells(type.item);
        const previous = routine.local();
        const current = routine.local();
        assert(whole.form === "stored" || type.max === 0, "a list is in memory");
        if (whole.form === "scalar") return i32.const(1);
        return [
          local.set(fine, i32.const(1)),
          local.set(previous, i32.const(0)),
          countedLoop(routine, i32.const(0), tagOf(whole), (index) => {
            const base = routine.local();
            const item: Value = shapes.isScalar(type.item)
              ? scalar(type.item, i32.load(local.get(base), whole.at.offset + 4), true)
              : stored(type.item, { base: local.get(base), offset: whole.at.offset + 4 });
            return [
              local.set(base, i32.add(whole.at.base, i32.mul(index, i32.const(4 * itemCells)))),
              local.set(fine, i32.and(local.get(fine), isValidOrdinal(routine, item))),
              type.kind === "bag"
                ? [
                    local.set(current, rank(routine, item)),
                    local.set(fine, i32.and(local.get(fine), i32.geU(local.get(current), local.get(previous)))),
                    local.set(previous, local.get(current)),
                  ]
                : [],
            ];
          }),
          local.get(fine),
        ];
      }
      case "bool":
      case "int":
      case "process":
      case "symmetric":
      case "never":
        return i32.const(1);
    }
  };
  return [held.before, test()];
}

/**
 * Runs `body` for every value of a type that `canEnumerate` accepts but that has too many ordinals. The body is
 * generated once.
 */
function eachSparse(routine: Routine, type: Type, body: (item: Value) => Code): Code {
  const { shapes } = routine.unit;
  if (type.kind === "set" || type.kind === "seq" || type.kind === "bag") return eachStack(routine, type, body);
  assert(type.kind === "record" || type.kind === "tuple", "only collections, records and tuples are sparse");
  const parts = type.kind === "tuple" ? type.items : sortedFields(type.fields).map((field) => field.type);
  const at = routine.temporary(Math.max(1, shapes.cells(type)));
  const level = (position: number, cell: number): Code => {
    const part = parts[position];
    if (!part) return body(valueAt(routine, type, at));
    return eachOf(routine, part, (item) => [
      write(routine, offsetBy(at, 4 * cell), item),
      level(position + 1, cell + shapes.cells(part)),
    ]);
  };
  return level(0, 0);
}

const valueAt = (routine: Routine, type: Type, at: Address): Value =>
  routine.unit.shapes.isScalar(type) ? scalar(type, load(at), true) : stored(type, at);

function eachStack(routine: Routine, type: Collection, body: (item: Value) => Code): Code {
  const { shapes } = routine.unit;
  const items = shapes.space(type.item);
  const maxSize = items === 0 ? 0 : type.kind === "set" ? Math.min(type.max ?? items, items) : type.max;
  const stack = routine.temporary(maxSize + 1);
  const [size, top, at] = [routine.local(), routine.local(), routine.temporary(Math.max(1, shapes.cells(type)))];
  const entry = (index: Code): Address => ({
    base: i32.add(stack.base, i32.shl(index, i32.const(2))),
    offset: stack.offset,
  });
  const topEntry = entry(i32.sub(local.get(size), i32.const(1)));
  const push = (ordinal: Code): Code => [
    put(entry(local.get(size)), ordinal),
    local.set(size, i32.add(local.get(size), i32.const(1))),
  ];
  const [again, next, grown, done] = [new Label("stacks"), new Label("next"), new Label("grown"), new Label("all")];
  /** Increments the top entry, or pops it and carries into the entry below. */
  const carry = loop(next, [
    jumpIf(i32.eqz(local.get(size)), done),
    local.set(top, i32.add(load(topEntry), i32.const(1))),
    local.set(size, i32.sub(local.get(size), i32.const(1))),
    type.kind === "set"
      ? when(local.get(size), jumpIf(i32.eq(load(topEntry), local.get(top)), next))
      : jumpIf(i32.eq(local.get(top), i32.const(items)), next),
    // For a set, the enumeration ends when the bottom (largest) entry overflows.
    jumpIf(i32.eq(local.get(top), i32.const(items)), done),
    push(local.get(top)),
  ]);
  const value = valueAt(routine, type, at);
  const inner = body(value);
  const fine = shapes.isDense(type.item) ? undefined : routine.local();
  return [
    local.set(size, i32.const(0)),
    block(
      done,
      loop(again, [
        build(routine, type, at, (index) => load(entry(index)), local.get(size), fine),
        fine === undefined ? inner : when(local.get(fine), inner),
        block(grown, [
          when(i32.ltS(local.get(size), i32.const(maxSize)), grow(type, local.get(size), topEntry, push, grown)),
          carry,
        ]),
        jump(again),
      ]),
    ),
  ];
}

/** Extends the stack with the smallest valid entry and jumps to `grown`. Falls through if there is none. */
function grow(type: Collection, size: Code, topEntry: Address, push: (ordinal: Code) => Code, grown: Label): Code {
  const least = [push(i32.const(0)), jump(grown)];
  if (type.kind === "seq") return least;
  // A set's entries are strictly decreasing, so none can follow 0. A bag's are non-decreasing.
  if (type.kind === "set") return when(i32.eqz(size), least, when(load(topEntry), least));
  return when(i32.eqz(size), least, [push(load(topEntry)), jump(grown)]);
}

/**
 * Writes the collection whose items have these ordinals. Sets the local `fine` to whether all ordinals encode values.
 */
function build(
  routine: Routine,
  type: Collection,
  at: Address,
  ordinal: (index: Code) => Code,
  size: Code,
  fine: number | undefined,
): Code {
  const { shapes } = routine.unit;
  const [found, base] = [routine.local(), routine.local()];
  const width = 4 * shapes.cells(type.item);
  const destination = { base: local.get(base), offset: at.offset + 4 };
  const item = hold(routine, unrank(routine, type.item, local.get(found)));
  const enter = type.kind === "set" ? addItem(routine, at, type, item.value) : write(routine, destination, item.value);
  return [
    clearCells(at, shapes.cells(type)),
    type.kind === "set" ? [] : put(at, size),
    fine === undefined ? [] : local.set(fine, i32.const(1)),
    countedLoop(routine, i32.const(0), size, (index) => [
      local.set(found, ordinal(index)),
      local.set(base, i32.add(at.base, i32.mul(index, i32.const(width)))),
      item.before,
      fine === undefined ? [] : local.set(fine, i32.and(local.get(fine), isValidOrdinal(routine, item.value))),
      enter,
    ]),
  ];
}
