/** Compiles equality of two values whose types may have different ranges. */
import type { Value } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { hold } from "../code/values.ts";
import { joinTypes } from "../layout/shapes.ts";
import type { Code } from "../wasm/instructions.ts";
import { convert } from "./conversion.ts";
import { equality } from "./lists.ts";

export function equalValues(routine: Routine, left: Value, right: Value): Code {
  const type = joinTypes(left.type, right.type);
  const a = hold(routine, convert(routine, left, type));
  const b = hold(routine, convert(routine, right, type));
  return [a.before, b.before, equality(routine, a.value, b.value)];
}
