/**
 * Relations between types. `compatible` ignores ranges and capacities, `join` is the least common supertype, and
 * `includes` is subtyping, under which an assignment needs no run-time check.
 */
import { extentOfType } from "./extent.ts";
import { type Field, fieldNamed, integer, never, type Type } from "./types.ts";

const sameLength = (a: readonly unknown[], b: readonly unknown[]) => a.length === b.length;

function fieldsMatch(a: readonly Field[], b: readonly Field[], matches: (a: Type, b: Type) => boolean): boolean {
  return (
    sameLength(a, b) &&
    a.every((field, at) => {
      const other = fieldNamed(b, field.name, at);
      return other !== undefined && matches(field.type, other.type);
    })
  );
}

/**
 * Compares two types structurally. If `strict`, the ranges, capacities and process types of `b` must be within those of
 * `a`.
 */
function matches(a: Type, b: Type, strict: boolean): boolean {
  if (b.kind === "never" || (a.kind === "never" && !strict)) return true;
  if (a === b && (a.kind === "record" || a.kind === "tuple")) return true;
  const both = (x: Type, y: Type) => matches(x, y, strict);
  switch (a.kind) {
    case "bool":
      return b.kind === "bool";
    case "int":
      return b.kind === "int" && (!strict || (a.low <= b.low && b.high <= a.high));
    case "variant":
    case "symmetric":
      return a === b;
    case "process": {
      if (b.kind !== "process") return false;
      const known = (kind: unknown) => a.kinds.some((mine) => mine === kind);
      return strict ? b.kinds.every(known) : b.kinds.some(known);
    }
    case "record":
      return b.kind === "record" && fieldsMatch(a.fields, b.fields, both);
    case "tuple":
      return (
        b.kind === "tuple" &&
        sameLength(a.items, b.items) &&
        a.items.every((item, i) => both(item, b.items[i] ?? never))
      );
    case "option":
      return b.kind === "option" && both(a.item, b.item);
    case "set":
      return (
        b.kind === "set" &&
        both(a.item, b.item) &&
        (!strict || a.max === undefined || (b.max ?? Number.POSITIVE_INFINITY) <= a.max)
      );
    case "map":
      return b.kind === "map" && both(a.key, b.key) && (!strict || both(b.key, a.key)) && both(a.value, b.value);
    case "seq":
      return b.kind === "seq" && both(a.item, b.item) && (!strict || b.max <= a.max);
    case "bag":
      return b.kind === "bag" && both(a.item, b.item) && (!strict || b.max <= a.max);
    case "never":
      return false;
  }
}

/** Whether values of the two types can be compared, assigned to each other, or be elements of one set. */
export const compatible = (a: Type, b: Type): boolean => matches(a, b, false);

/** Whether every value of `part` is a value of `whole`. */
export const includes = (whole: Type, part: Type): boolean => matches(whole, part, true);

function joinFields(a: readonly Field[], b: readonly Field[]): readonly Field[] {
  return a.map((field) => ({
    ...field,
    type: join(field.type, b.find((other) => other.name === field.name)?.type ?? never),
  }));
}

/**
 * The smallest type that includes both types, which must be compatible. Maps keep the keys of `a`, so a value of `b`
 * needs a check if its keys differ (see `expressions/map-joins.ts`).
 */
export function join(a: Type, b: Type): Type {
  if (a.kind === "never") return b;
  if (b.kind === "never") return a;
  if (a.kind === "int" && b.kind === "int") return integer(Math.min(a.low, b.low), Math.max(a.high, b.high));
  if (a.kind === "record" && b.kind === "record") return { kind: "record", fields: joinFields(a.fields, b.fields) };
  if (a.kind === "tuple" && b.kind === "tuple")
    return { kind: "tuple", items: a.items.map((item, i) => join(item, b.items[i] ?? never)) };
  if (a.kind === "option" && b.kind === "option") return { kind: "option", item: join(a.item, b.item) };
  if (a.kind === "set" && b.kind === "set") {
    const item = join(a.item, b.item);
    return a.max !== undefined && b.max !== undefined
      ? { kind: "set", item, max: Math.max(a.max, b.max) }
      : { kind: "set", item };
  }
  if (a.kind === "map" && b.kind === "map") return { kind: "map", key: a.key, value: join(a.value, b.value) };
  if (a.kind === "seq" && b.kind === "seq")
    return { kind: "seq", item: join(a.item, b.item), max: Math.max(a.max, b.max) };
  if (a.kind === "bag" && b.kind === "bag")
    return { kind: "bag", item: join(a.item, b.item), max: Math.max(a.max, b.max) };
  if (a.kind === "process" && b.kind === "process") {
    return { kind: "process", kinds: [...a.kinds, ...b.kinds.filter((kind) => !a.kinds.includes(kind))] };
  }
  return a;
}

/**
 * Removes the range of an integer type, for use as a parameter type. Arguments are not range-checked, so the declared
 * range cannot be relied on.
 */
export function widen(type: Type): Type {
  return type.kind === "int" ? integer(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY) : type;
}

/** A larger component of a type is left out. */
const maxShownParts = 10_000;

/**
 * Formats a type in source syntax. Pass `ranges = false` to omit integer ranges, when they are only inferred bounds.
 */
export function showType(type: Type, ranges = true): string {
  const show = (inner: Type) => (extentOfType(inner).parts > maxShownParts ? "…" : showType(inner, ranges));
  const fields = (list: readonly Field[]) => list.map((field) => `${field.name}: ${show(field.type)}`).join(", ");
  switch (type.kind) {
    case "bool":
      return "Bool";
    case "int":
      return ranges && Number.isFinite(type.low) && Number.isFinite(type.high)
        ? `${type.low}..${type.high}`
        : "an integer";
    case "variant":
    case "symmetric":
      return type.name;
    case "process":
      return type.kinds.map((kind) => kind.name).join(" | ");
    case "record":
      return `{ ${fields(type.fields)} }`;
    case "tuple":
      return `(${type.items.map(show).join(", ")})`;
    case "option":
      return `Option<${show(type.item)}>`;
    case "set":
      return `Set<${show(type.item)}>`;
    case "map":
      return `Map<${show(type.key)}, ${show(type.value)}>`;
    case "seq":
      return `Seq<${show(type.item)}>`;
    case "bag":
      return `Bag<${show(type.item)}>`;
    case "never":
      return "_";
  }
}
