/**
 * Validators for untrusted data from a connection or a disk. A shape takes any value, and returns it typed if it
 * matches, or undefined if not. This guarantees that an implementation receives only values of its declared types.
 */
export type Shape<Value> = (value: unknown) => Value | undefined;

type ValueOf<S> = S extends Shape<infer Value> ? Value : never;
type Fields = { readonly [name: string]: Shape<unknown> };
type ObjectOf<F extends Fields> = { readonly [Name in keyof F]: ValueOf<F[Name]> };

export const text: Shape<string> = (value) => (typeof value === "string" ? value : undefined);
export const truth: Shape<boolean> = (value) => (typeof value === "boolean" ? value : undefined);
/** An integer from 0 to `max`, inclusive. */
const upTo =
  (max: number): Shape<number> =>
  (value) =>
    typeof value === "number" && Number.isSafeInteger(value) && value >= 0 && value <= max ? value : undefined;
export const natural: Shape<number> = upTo(Number.MAX_SAFE_INTEGER);

/** A string of at most `max` UTF-16 code units. */
export const shortText =
  (max: number): Shape<string> =>
  (value) =>
    typeof value === "string" && value.length <= max ? value : undefined;

export const literal =
  <const Value extends string | boolean | null>(...allowed: readonly Value[]): Shape<Value> =>
  (value) =>
    allowed.find((one) => one === value);

export const list =
  <Item>(item: Shape<Item>): Shape<readonly Item[]> =>
  (value) => {
    if (!Array.isArray(value)) return undefined;
    const items = value.map((one: unknown) => item(one));
    return items.every((one) => one !== undefined) ? (items as Item[]) : undefined;
  };

/** An object with these fields. Any other fields are dropped. */
export function record<const F extends Fields>(fields: F): Shape<ObjectOf<F>> {
  const shapes = Object.entries(fields).map(([name, shape]) => ({ name, shape, isOptional: optionals.has(shape) }));
  return (value) => {
    if (typeof value !== "object" || value === null) return undefined;
    const found: Record<string, unknown> = {};
    for (const { name, shape, isOptional } of shapes) {
      const given = (value as Record<string, unknown>)[name];
      const field = shape(given);
      if (field !== undefined) found[name] = field;
      else if (!isOptional || given !== undefined) return undefined;
    }
    return found as ObjectOf<F>;
  };
}

const optionals = new WeakSet<Shape<unknown>>();

/** A field that may be absent. */
export function optional<Value>(shape: Shape<Value>): Shape<Value | undefined> {
  const same: Shape<Value | undefined> = (value) => shape(value);
  optionals.add(same);
  return same;
}

/** The first of these shapes that matches. */
export const either =
  <const Shapes extends readonly Shape<unknown>[]>(...shapes: Shapes): Shape<ValueOf<Shapes[number]>> =>
  (value) => {
    for (const shape of shapes) {
      const found = shape(value);
      if (found !== undefined) return found as ValueOf<Shapes[number]>;
    }
    return undefined;
  };

/** An object whose keys are a subset of `names`, and whose values all match `item`. */
export const fields =
  <Value>(names: readonly string[], item: Shape<Value>): Shape<{ readonly [name: string]: Value }> =>
  (value) => {
    if (typeof value !== "object" || value === null || Array.isArray(value)) return undefined;
    const isValid = ([name, one]: readonly [string, unknown]) => names.includes(name) && item(one) !== undefined;
    return Object.entries(value).every(isValid) ? (value as { readonly [name: string]: Value }) : undefined;
  };
