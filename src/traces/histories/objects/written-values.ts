/**
 * Summarizes the values in a history, to distinguish a wrong value (a violation) from a result of an unexpected shape
 * (an input error).
 */
import type { Type } from "../../../language/ir/index.ts";
import { canonical, type Datum, isFields, isInteger, isList, wordOf } from "../datum.ts";

const shapeOf = (value: Datum): string =>
  isList(value) ? "list" : isFields(value) ? canonical(Object.keys(value).sort()) : typeof value;

/** The same for `1`, `"1"` and `:1`. */
const spellingOf = (value: Datum): string => (typeof value === "string" ? wordOf(value) : canonical(value));

/** The arguments and the initial value of a history. Each summary of them is made when it is first needed. */
export class WrittenValues {
  readonly #collect: () => Iterable<Datum>;
  readonly #summaries = new Map<(value: Datum) => string, Set<string>>();

  constructor(collect: () => Iterable<Datum>) {
    this.#collect = collect;
  }

  has(value: Datum): boolean {
    return this.#summary(canonical).has(canonical(value));
  }

  /** Whether a value of the same shape was written. All lists have one shape, as do records with the same fields. */
  hasShapeOf(value: Datum): boolean {
    return this.#summary(shapeOf).has(shapeOf(value));
  }

  /** Whether the value was written only as another type: `1` for `"1"`. */
  hasOnlyInAnotherType(value: Datum): boolean {
    if (this.hasShapeOf(value) && this.#summary(shapeOf).size === 1) return false;
    return !this.has(value) && this.#summary(spellingOf).has(spellingOf(value));
  }

  #summary(textOf: (value: Datum) => string): ReadonlySet<string> {
    let texts = this.#summaries.get(textOf);
    if (texts) return texts;
    texts = new Set();
    for (const value of this.#collect()) if (value !== null) texts.add(textOf(value));
    this.#summaries.set(textOf, texts);
    return texts;
  }
}

/** The value and everything inside it. */
export function* partsIn(value: Datum): Generator<Datum> {
  yield value;
  if (typeof value === "object" && value !== null) for (const part of Object.values(value)) yield* partsIn(part);
}

/**
 * Whether a value has the shape of this type. Ranges and capacities are not checked, because exceeding them is a
 * violation.
 */
export function hasShape(type: Type, value: Datum, open: ReadonlySet<Type>, isOutermost = true): boolean {
  const fits = (inner: Type, part: Datum | undefined) => hasShape(inner, part ?? null, open, false);
  const fitsFields = (fields: readonly { readonly name: string; readonly type: Type }[], given: Datum) =>
    isFields(given)
      ? fields.every(({ name, type }) => fits(type, given[name]))
      : isList(given) && given.length === fields.length && fields.every(({ type }, at) => fits(type, given[at]));
  switch (type.kind) {
    case "bool":
      return typeof value === "boolean";
    case "int":
      return isInteger(value);
    case "symmetric":
    case "process":
      return open.has(type) || typeof value === "string";
    case "option":
      return value === null || hasShape(type.item, value, open, isOutermost);
    case "variant": {
      const [tag, ...rest] = isFields(value) ? [value.kind] : isList(value) ? value : [value];
      const found = type.cases.find(({ name }) => name.toLowerCase() === wordOf(tag).toLowerCase());
      return found !== undefined && fitsFields(found.fields, isFields(value) ? value : (rest as Datum[]));
    }
    case "record":
      return fitsFields(type.fields, value);
    case "tuple":
      return fitsFields(
        type.items.map((item, at) => ({ name: String(at), type: item })),
        value,
      );
    case "seq":
    case "set":
    case "bag":
      if (!isList(value))
        return (
          value === null || (type.kind === "seq" && (typeof value === "string" || (isOutermost && !isFields(value))))
        );
      return (
        value.every((item) => fits(type.item, item)) &&
        (type.kind !== "set" || new Set(value.map(canonical)).size === value.length)
      );
    case "map":
      return typeof value === "object";
    case "never":
      return false;
  }
}
