/** Compiles equality of two values whose types may have different ranges. */
import { haveSameKeys } from "../../../language/ir/index.ts";
import type { Value } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { hold } from "../code/values.ts";
import { joinTypes } from "../layout/shapes.ts";
import { type Code, i32 } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { convert, fits } from "./conversion.ts";
import { equality } from "./lists.ts";

export function equalValues(routine: Routine, left: Value, right: Value): Code {
  const type = joinTypes(left.type, right.type);
  const a = hold(routine, convert(routine, left, type));
  if (!haveSameKeys(type, right.type)) {
    // The values can be equal only if they contain no map whose keys differ, as when both are `None`.
    const other = hold(routine, right);
    const isOfType = fits(routine, other.value, type) ?? i32.const(1);
    const isEqual = equalValues(routine, a.value, convert(routine, other.value, type));
    return [a.before, other.before, when(isOfType, isEqual, i32.const(0), "i32")];
  }
  const b = hold(routine, convert(routine, right, type));
  return [a.before, b.before, equality(routine, a.value, b.value)];
}
