/** Bugs that show only where unequal types meet, or above a size threshold. Earlier releases had each of them. */
import type { Planted } from "./planted.ts";

const bug = (name: string, ...edits: Planted["edits"]): Planted => ({ name: `types: ${name}`, edits });

const conversion = "src/checker/engine/values/conversion.ts";

export const plantedInTypes: readonly Planted[] = [
  bug("every option fits the type of None", [
    conversion,
    'case "never":\n      return i32.const(0);',
    'case "never":\n      return undefined;',
  ]),
  bug("a message loses the length of a listed set in a case", [
    "src/checker/engine/layout/leaves.ts",
    '(inside && shapes.setForm(type).kind === "list") || ',
    "",
  ]),
  bug("a memoized define is compiled for its first call", [
    "src/checker/engine/memo/definitions.ts",
    "includes(type, known[at]!.type)",
    "true",
  ]),
  bug(
    "the engine stores a map with other keys",
    [conversion, "if (!haveSameValues(from.key, type.key)) return i32.const(0);", ""],
    [conversion, "if (!haveSameValues(from.key, type.key)) return routine.fail();", ""],
    [conversion, "sources[position]!", "(sources[position] ?? 0)"],
  ),
  bug("the interpreter accepts a map with missing keys", [
    "src/checker/interpreter/values/domains.ts",
    "if (value.rest ? haveSameValues(keys, value.rest.keys) : value.entries.size >= count) return undefined;",
    "return undefined;",
  ]),
  bug(
    "maps with different keys can be equal",
    ["src/checker/engine/values/equality.ts", "if (!haveSameKeys(type, right.type)) {", "if (false) {"],
    [conversion, "if (!haveSameValues(from.key, type.key)) return routine.fail();", ""],
    [conversion, "sources[position]!", "(sources[position] ?? 0)"],
  ),
  bug("a quantifier skips the errors of a filter", [
    "src/checker/engine/expressions/comprehensions.ts",
    "mayStop && where && canFail(where)",
    "false",
  ]),
  bug("decoding drops 2147483647 from a set", [
    "src/checker/engine/layout/plain-values.ts",
    "(cells[at + position] ?? 0) >>> 0",
    "cells[at + position] ?? 0",
  ]),
  bug("fairness depends on the order of record fields", [
    "src/language/ir/model/type-values.ts",
    "return format(sorted, ",
    "return format(expr, ",
  ]),
  bug("a wide integer keeps its ordinal in another range", [
    "src/checker/engine/values/integers.ts",
    "return isRenumbered ?",
    "return false ?",
  ]),
];
