/** Hints for type errors caused by a missing `Some(…)`, or by using an option as if it were its value. */
import { type Guidance, replace, spanText } from "../../../base/source/index.ts";
import type { Expr } from "../model/model.ts";
import { compatible } from "../model/relations.ts";
import { fieldNamed, type Type } from "../model/types.ts";

const oneLine = ({ span }: Expr): string => spanText(span).replace(/\s+/g, " ");
const maxQuotedLength = 40;

/**
 * The hint if `found` would match `expected` with `Some(…)` added. `prefix` is prepended to the replacement, such as
 * `value: ` for a shorthand field.
 */
export function missingSomeHint(found: Expr, expected: Type, prefix = ""): Guidance | undefined {
  const bare = unwrappedPart(found, expected);
  if (bare) {
    const shown = oneLine(bare).length <= maxQuotedLength ? oneLine(bare) : "…";
    return {
      hint: `an option is expected here; write \`${prefix}Some(${shown})\``,
      fix: replace(bare.span, `${prefix}Some(${spanText(bare.span)})`),
    };
  }
  return lacksSome(found.type, expected)
    ? { hint: "the elements of this value must be options; wrap each in `Some(…)`" }
    : undefined;
}

/** The hint for an option that is used where its value is expected. */
export function optionAsValueHint(found: Expr, expected: Type): Guidance | undefined {
  if (found.type.kind !== "option" || !compatible(found.type.item, expected)) return undefined;
  if (found.kind === "construct")
    return { hint: "an option cannot be combined with a plain value; wrap the value in `Some(…)`" };
  const option = oneLine(found).length <= maxQuotedLength && !oneLine(found).includes(" ") ? oneLine(found) : "(…)";
  return { hint: `this is an option; use \`${option}.value\` after checking that \`${option} ≠ None\`` };
}

/** The first subexpression of `found` that would have the right type if wrapped in `Some`. */
function unwrappedPart(found: Expr, expected: Type): Expr | undefined {
  if (compatible(found.type, expected)) return undefined;
  if (expected.kind === "option" && compatible(expected.item, found.type)) return found;
  // An inlined parameter value is located elsewhere in the source, so it cannot be fixed here.
  const isWrittenHere = ({ span }: Expr) =>
    span.source === found.span.source && span.start >= found.span.start && span.end <= found.span.end;
  for (const [part, type] of expectedParts(found, expected)) {
    const bare = type && isWrittenHere(part) && unwrappedPart(part, type);
    if (bare) return bare;
  }
  return undefined;
}

function expectedParts(found: Expr, expected: Type): readonly (readonly [part: Expr, type: Type | undefined])[] {
  const item = "item" in expected && found.type.kind === expected.kind ? expected.item : undefined;
  switch (found.kind) {
    case "set":
    case "sequence":
      return found.items.map((part) => [part, item]);
    case "construct":
      return found.arguments.map((part) => [part, item]);
    case "setOf":
    case "sequenceOf":
      return [[found.value, item]];
    case "mapOf":
      return expected.kind === "map" && found.value.span !== found.span ? [[found.value, expected.value]] : [];
    case "tuple":
      return expected.kind === "tuple" ? found.items.map((part, at) => [part, expected.items[at]]) : [];
    case "record":
      if (expected.kind !== "record") return [];
      return found.fields.map(({ name, value }, at) => [value, fieldNamed(expected.fields, name, at)?.type]);
    default:
      // The type error is then reported without a hint.
      return [];
  }
}

/** Whether the item or value type of a collection differs from the expected one by an option. */
function lacksSome(found: Type, expected: Type): boolean {
  if (compatible(found, expected)) return false;
  if (expected.kind === "option" && compatible(expected.item, found)) return true;
  if (found.kind === "map" && expected.kind === "map") return lacksSome(found.value, expected.value);
  return found.kind === expected.kind && "item" in found && "item" in expected && lacksSome(found.item, expected.item);
}
