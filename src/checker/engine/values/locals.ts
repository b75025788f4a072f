/** Stores values whose representation cannot follow from one expression: `var`s, accumulators and recursive calls. */
import type { Type } from "../../../language/ir/index.ts";
import type { Address, Value } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { after, keep, load, scalar, stored } from "../code/values.ts";
import { maxReservedCells } from "../layout/shapes.ts";
import { i32 } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { convert, fits } from "./conversion.ts";
import { withinIntegers } from "./integers.ts";

/** Gives a type finite bounds. A sequence or bag without a practical maximum size gets the capacity `items`. */
export function storageType(routine: Routine, type: Type): Type {
  const inner = (part: Type) => storageType(routine, part);
  switch (type.kind) {
    case "int":
      return withinIntegers(type);
    case "record":
      return { ...type, fields: type.fields.map((field) => ({ ...field, type: inner(field.type) })) };
    case "tuple":
      return { ...type, items: type.items.map(inner) };
    case "map":
      return { ...type, value: inner(type.value) };
    case "option":
    case "set":
      return { ...type, item: inner(type.item) };
    case "seq":
    case "bag": {
      const { shapes } = routine.unit;
      const list = { ...type, item: inner(type.item) };
      return shapes.cells(list) <= maxReservedCells ? list : { ...list, max: shapes.guessedItems };
    }
    case "bool":
    case "process":
    case "symmetric":
    case "variant":
    case "never":
      return type;
  }
}

/** Converts a value to a `storageType`. It belongs to the original type, so it can exceed only a guessed capacity. */
export function forStorage(routine: Routine, value: Value, type: Type): Value {
  const kept = keep(routine, value);
  const test = type.kind === "int" ? undefined : fits(routine, kept.value, type);
  const check = test ? when(i32.eqz(test), routine.capacityOverflow("items")) : [];
  return after([kept.before, check], convert(routine, kept.value, type));
}

/** The value in the cells at `at`. `changes` says that they may be assigned while the value is in use. */
export const valueAt = (routine: Routine, type: Type, at: Address, changes = false): Value =>
  routine.unit.shapes.isScalar(type) ? scalar(type, load(at)) : stored(type, at, [], changes);
