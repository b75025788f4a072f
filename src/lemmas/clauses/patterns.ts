/** Describes the values of a type as expressions with variables, such as `None` and `Some({ number: n, value: v })`. */
import type { Type } from "../../language/ir/index.ts";
import type { Sort, Sorts } from "./sorts.ts";

/** An expression with one hole for each of `sorts`. */
export interface Pattern {
  readonly sorts: readonly Sort[];
  text(holes: readonly string[]): string;
}

/** A type with more patterns is treated like a collection, which has none. */
const maxPatterns = 12;

export const fixed = (text: string): Pattern => ({ sorts: [], text: () => text });
export const hole = (sort: Sort): Pattern => ({ sorts: [sort], text: ([name]) => name! });

/** The pattern that has the holes of all `parts`, in their order. */
export const joined = (parts: readonly Pattern[], format: (texts: string[]) => string): Pattern => ({
  sorts: parts.flatMap(({ sorts }) => sorts),
  text(holes) {
    const rest = [...holes];
    return format(parts.map((part) => part.text(rest.splice(0, part.sorts.length))));
  },
});

export const about = (subject: Pattern, format: (text: string) => string): Pattern =>
  joined([subject], ([text]) => format(text!));

/** Each way to take one item from each list. The last changes fastest. */
export const combinations = <T>(lists: readonly (readonly T[])[]): T[][] =>
  lists.reduce<T[][]>((rows, list) => rows.flatMap((row) => list.map((item) => [...row, item])), [[]]);

export function patternsOf(type: Type, sorts: Sorts): readonly Pattern[] {
  const found = allPatternsOf(type, sorts);
  return found.length > maxPatterns ? [] : found;
}

function allPatternsOf(type: Type, sorts: Sorts): readonly Pattern[] {
  const each = (types: readonly Type[], format: (texts: string[]) => string) =>
    combinations(types.map((one) => patternsOf(one, sorts))).map((parts) => joined(parts, format));
  const holeOf = (sort: Sort | undefined) => (sort ? [hole(sort)] : []);
  switch (type.kind) {
    case "bool":
      return [fixed("True"), fixed("False")];
    case "process":
      return type.kinds.flatMap((kind) => (kind.single ? [fixed(kind.members[0]!)] : holeOf(sorts.ofProcess(kind))));
    case "option":
      return [fixed("None"), ...each([type.item], ([item]) => `Some(${item})`)];
    case "variant":
      return type.cases.flatMap(({ name, fields }) =>
        each(
          fields.map((field) => field.type),
          (texts) => (texts.length > 0 ? `${name}(${texts.join(", ")})` : name),
        ),
      );
    case "tuple":
      return each(type.items, (texts) => `(${texts.join(", ")})`);
    case "record":
      return each(
        type.fields.map((field) => field.type),
        (texts) => `{ ${texts.map((text, at) => `${type.fields[at]!.name}: ${text}`).join(", ")} }`,
      );
    default:
      return holeOf(sorts.of(type));
  }
}
