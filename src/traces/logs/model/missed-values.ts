/** Finds a range or a domain that misses the values which widening has added to a type. */
import { type Span, spanText } from "../../../base/source/index.ts";
import {
  allCodeIn,
  type Code,
  type CodeHolder,
  declaredSizeOf,
  type Expr,
  innerTypesOf,
  isExpr,
  isFixed,
  type Type,
} from "../../../language/ir/index.ts";
import { endsAt, isEnumeration, limitOf, sizedTypesIn } from "./enumerated-limits.ts";
import type { ExceededTypes } from "./exceeded-types.ts";
import { localValuesIn, sourcePartsOf } from "./local-values.ts";
import { limitText } from "./widened-types.ts";

export interface MissedValues {
  /** The widened type, as `limitText` names it. */
  readonly type: string;
  readonly span: Span;
}

/**
 * Returns the first such range among `parts` of `holder`.
 *
 * Equal numbers are often a coincidence, so ending at a type's limit is not enough. `holder` must use the type, and
 * either write the range like it, index a collection by it, or compare the range's values with it. So `1..2` misses the
 * values of `0..2` beside a `Set<0..2>` or a `Seq<Bool, 2>`, but beside a counter `n` only in a test such as `i <= n`.
 */
export function missedValues(
  exceeded: ExceededTypes,
  holder: CodeHolder,
  parts: readonly Code[] = allCodeIn(holder),
): MissedValues | undefined {
  const enumerations = parts.filter(isEnumeration);
  if (exceeded.size === 0 || enumerations.length === 0) return undefined;
  const isExceeded = (type: Type) => declaredSizeOf(type) !== undefined && exceeded.has(limitText(type));
  const types = allCodeIn(holder).flatMap(typesUsedBy);
  const used = types.flatMap(sizedTypesIn).filter(isExceeded);
  const indices = types.flatMap(indexTypesIn).filter(isExceeded);
  for (const code of enumerations) {
    const type =
      used.find((one) => isWrittenLike(code, one)) ??
      indices.find((one) => endsAt(code, one)) ??
      typesComparedWith(code, holder).find((one) => isExceeded(one) && reachesLimit(code, one));
    if (type) return { type: exceeded.get(limitText(type))!, span: code.span };
  }
  return undefined;
}

/** The types with whose values `holder` compares an element of `range`, or which it indexes by one. */
function typesComparedWith(range: Expr, holder: CodeHolder): readonly Type[] {
  const valuesOf = localValuesIn(holder);
  const sourcesOf = (operand: Expr) => sourcePartsOf(operand, valuesOf);
  return allCodeIn(holder).flatMap((code) => {
    if (code.kind === "index") return sourcesOf(code.index).includes(range) ? [code.collection.type] : [];
    if (code.kind !== "compare" && code.kind !== "setOperation") return [];
    const [left, right] = [sourcesOf(code.left), sourcesOf(code.right)];
    return [...(left.includes(range) ? right : []), ...(right.includes(range) ? left : [])].flatMap(({ type }) =>
      "item" in type ? [type, type.item] : [type],
    );
  });
}

/** Whether a range has a fixed end that covers the type. A range over pairs of neighbours ends one before the limit. */
function reachesLimit(range: Expr, type: Type): boolean {
  const end = range.kind === "domain" ? range.of : range.kind === "range" && isFixed(range.high) && range.high.type;
  return end && end.kind === "int" && end.high + 1 >= limitOf(type)!;
}

function typesUsedBy(code: Code): readonly Type[] {
  if (code.kind === "assign") return [code.place.root.variable.type];
  if (code.kind === "send" || code.kind === "sent") return code.message.fields.map(({ type }) => type);
  return isExpr(code) ? [code.type] : [];
}

/** The types of the keys of maps and of the items of sets and bags, and the sequences, in a type. */
function indexTypesIn(type: Type): readonly Type[] {
  const own = type.kind === "map" ? type.key : type.kind === "set" || type.kind === "bag" ? type.item : undefined;
  return [
    ...(own ? sizedTypesIn(own) : type.kind === "seq" ? [type] : []),
    ...innerTypesOf(type).flatMap(indexTypesIn),
  ];
}

/** Whether `code` names the type, repeats its range, or ends at its capacity or at the parameter that sizes it. */
function isWrittenLike(code: Code, type: Type): boolean {
  if (code.kind === "domain") return sizedTypesIn(code.of).some((one) => limitText(one) === limitText(type));
  if (code.kind !== "range" && code.kind !== "slice") return false;
  const textOf = (span: Span) => spanText(span).replace(/\s+/g, "");
  const size = textOf(declaredSizeOf(type)!.size);
  const end = size.split("..").at(-1)!;
  if (textOf(code.high.span) !== end) return false;
  return end === size || !/^\d+$/.test(end) || size === `${textOf(code.low.span)}..${end}`;
}
