/** Iterates over the items of a collection, in value order (for a sequence, in its own order). */

import { InternalError } from "../../../base/support/index.ts";
import { cardinality, type Type } from "../../../language/ir/index.ts";
import type { Value } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { countedLoop } from "../code/values.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { eachOf } from "./enumeration.ts";
import { eachListed } from "./lists.ts";
import { tagOf } from "./ordinals.ts";
import { eachInSet, type Visiting } from "./set-items.ts";

export function itemTypeOf(type: Type): Type {
  if (type.kind === "set" || type.kind === "seq" || type.kind === "bag") return type.item;
  if (type.kind === "map") return type.key;
  return { kind: "never" };
}

/** Runs `body` for every item of a held collection. The item is repeatable. */
export function eachItem(routine: Routine, collection: Value, body: (item: Value) => Code, visiting?: Visiting): Code {
  const { type } = collection;
  switch (type.kind) {
    case "set":
      return eachInSet(routine, collection, body, visiting);
    case "seq":
    case "bag":
      return eachListed(routine, collection, type.item, body);
    case "map":
      return eachOf(routine, type.key, body);
    case "never":
      return [];
    default:
      throw new InternalError(`${type.kind} has no items`);
  }
}

/** Computes the number of items in a held collection. */
export function sizeCode(routine: Routine, value: Value): Code {
  const { shapes } = routine.unit;
  const { type } = value;
  if (type.kind === "map") return i32.const(cardinality(type.key));
  if (type.kind !== "set") return tagOf(value);
  const form = shapes.setForm(type);
  if (form.kind === "list") return tagOf(value);
  if (value.form === "scalar") return i32.popcnt(value.code);
  const { at } = value;
  if (form.kind === "row") {
    const taken = (cell: number): Code => i32.ne(i32.load(at.base, at.offset + 4 * cell), i32.const(0));
    return Array.from({ length: form.max }, (_none, cell) => taken(cell)).reduce(
      (sum, code) => i32.add(sum, code),
      i32.const(0),
    );
  }
  if (form.cells <= 8) {
    return Array.from({ length: form.cells }, (_none, word) =>
      i32.popcnt(i32.load(at.base, at.offset + 4 * word)),
    ).reduce((sum, part_) => i32.add(sum, part_));
  }
  const sum = routine.local();
  return [
    local.set(sum, i32.const(0)),
    countedLoop(routine, i32.const(0), i32.const(form.cells), (word) =>
      local.set(
        sum,
        i32.add(local.get(sum), i32.popcnt(i32.load(i32.add(at.base, i32.shl(word, i32.const(2))), at.offset))),
      ),
    ),
    local.get(sum),
  ];
}
