/** Enumerates the values of a type as constant expressions, for temporal quantifiers, `for each` and placeholders. */

import type { Span } from "../../../base/source/index.ts";
import { InternalError } from "../../../base/support/index.ts";
import type { Expr } from "./model.ts";
import { partsOf } from "./parts.ts";
import { cardinality } from "./type-facts.ts";
import { bool, type Field, type Type } from "./types.ts";

/** The maximum number of values to expand a temporal formula for. */
const maxValues = 4096;

/** The values of `type` in order. Undefined if there are too many, or if it contains a collection type. */
export function valuesOf(type: Type, span: Span): readonly Expr[] | undefined {
  if (!(cardinality(type) <= maxValues)) return undefined;
  switch (type.kind) {
    case "bool":
      return [false, true].map((value): Expr => ({ kind: "literal", value, type: bool, span }));
    case "int":
      return Array.from({ length: Math.max(0, type.high - type.low + 1) }, (_none, at): Expr => {
        const value = type.low + at;
        return { kind: "literal", value, type: { kind: "int", low: value, high: value }, span };
      });
    case "symmetric":
      return type.members.map((name): Expr => ({ kind: "member", name, type, span }));
    case "process":
      return type.kinds.flatMap((kind) =>
        kind.members.map((name): Expr => ({ kind: "member", name, type: { kind: "process", kinds: [kind] }, span })),
      );
    case "variant":
      return collect(type.cases, ({ fields }, caseIndex) => {
        const rows = rowsOf(fields, span);
        return rows?.map((row): Expr => ({ kind: "construct", caseIndex, arguments: row, type, span }));
      });
    case "option": {
      const items = valuesOf(type.item, span);
      const none: Expr = { kind: "construct", caseIndex: 0, arguments: [], type, span };
      return items && [none, ...items.map((item): Expr => ({ ...none, caseIndex: 1, arguments: [item] }))];
    }
    case "record":
      return rowsOf(type.fields, span)?.map((row): Expr => {
        const fields = type.fields.map(({ name }, at) => ({ name, value: row[at] as Expr }));
        return { kind: "record", fields, type, span };
      });
    case "tuple": {
      const fields = type.items.map((item) => ({ name: "", type: item }));
      return rowsOf(fields, span)?.map((items): Expr => ({ kind: "tuple", items, type, span }));
    }
    case "never":
      return [];
    case "set":
    case "map":
    case "seq":
    case "bag":
      return undefined;
  }
}

/** One value of `type`, however many it has. Undefined if it has none, or if that would take a map. */
export function someValueOf(type: Type, span: Span): Expr | undefined {
  const rowOf = (types: readonly Type[]) =>
    collect(types, (one) => {
      const value = someValueOf(one, span);
      return value && [value];
    });
  switch (type.kind) {
    case "int":
      return valuesOf({ ...type, high: Math.min(type.low, type.high) }, span)?.[0];
    case "variant": {
      const row = type.cases[0] && rowOf(type.cases[0].fields.map((field) => field.type));
      return row && { kind: "construct", caseIndex: 0, arguments: row, type, span };
    }
    case "option":
      return { kind: "construct", caseIndex: 0, arguments: [], type, span };
    case "record": {
      const row = rowOf(type.fields.map((field) => field.type));
      return (
        row && { kind: "record", fields: type.fields.map(({ name }, at) => ({ name, value: row[at]! })), type, span }
      );
    }
    case "tuple": {
      const items = rowOf(type.items);
      return items && { kind: "tuple", items, type, span };
    }
    case "set":
    case "bag":
      return { kind: "set", items: [], type, span };
    case "seq":
      return { kind: "sequence", items: [], type, span };
    default:
      // Any listed value will do.
      return valuesOf(type, span)?.[0];
  }
}

function collect<T>(
  items: readonly T[],
  each: (item: T, at: number) => readonly Expr[] | undefined,
): readonly Expr[] | undefined {
  const lists = items.map(each);
  return lists.every((list) => list !== undefined) ? lists.flat() : undefined;
}

/** All combinations of field values, with the last field varying fastest. */
function rowsOf(fields: readonly Field[], span: Span): readonly (readonly Expr[])[] | undefined {
  let rows: (readonly Expr[])[] = [[]];
  for (const { type } of fields) {
    const values = valuesOf(type, span);
    if (!values) return undefined;
    rows = rows.flatMap((row) => values.map((value) => [...row, value]));
  }
  return rows;
}

const constants: ReadonlySet<Expr["kind"]> = new Set(["literal", "member", "construct", "record", "tuple"]);

/** Whether `expr` is a constant of the form that `valuesOf` produces. */
export const isConstant = (expr: Expr): boolean => constants.has(expr.kind) && partsOf(expr).every(isConstant);

/**
 * A text that identifies a constant: constants of compatible types are equal exactly if their texts are. `nameOf`
 * renames members.
 */
export function constantText(expr: Expr, nameOf: (member: string) => string = (name) => name): string {
  if (expr.kind === "member") return nameOf(expr.name);
  const sorted =
    expr.kind === "record" ? { ...expr, fields: expr.fields.toSorted((a, b) => (a.name < b.name ? -1 : 1)) } : expr;
  return format(sorted, (part) => constantText(part, nameOf));
}

/** Formats a constant for people, with the fields of records in their written order. */
export const showConstant = (expr: Expr): string => format(expr, showConstant);

function format(expr: Expr, text: (part: Expr) => string): string {
  switch (expr.kind) {
    case "literal":
      return String(expr.value);
    case "member":
      return expr.name;
    case "construct": {
      const name =
        expr.type.kind === "variant"
          ? (expr.type.cases[expr.caseIndex]?.name ?? "")
          : (["None", "Some"][expr.caseIndex] ?? "");
      return expr.arguments.length === 0 ? name : `${name}(${expr.arguments.map(text).join(", ")})`;
    }
    case "record":
      return `{ ${expr.fields.map(({ name, value }) => `${name}: ${text(value)}`).join(", ")} }`;
    case "tuple":
      return `(${expr.items.map(text).join(", ")})`;
    default:
      throw new InternalError(`${expr.kind} is not a constant`);
  }
}
