/** The concrete values over which terms are evaluated. A member is its index. Equal values are identical. */
import { mapValues, noValues, productShape, type Shape } from "../../../src/prover/encoding/shapes.ts";
import { Bool, Int, literal } from "../../../src/prover/logic/index.ts";

export type Datum = number | boolean | Compound;

/**
 * The keys of `entries` are the fields of a product, the one case of a sum, the positions of a sequence, the keys of a
 * map, and otherwise the items. The weights of a sum are a bag whose counts may be negative.
 */
export interface Compound {
  readonly kind: "product" | "sum" | "set" | "bag" | "seq" | "map";
  readonly id: number;
  readonly entries: ReadonlyMap<Datum | string, Datum>;
}

const compounds = new Map<string, Compound>();
export const keyOf = (datum: Datum | string): string => (typeof datum === "object" ? `#${datum.id}` : String(datum));

export function compound(kind: Compound["kind"], given: Iterable<readonly [Datum | string, Datum]>): Compound {
  const entries = new Map(given);
  if (kind === "set" || kind === "bag") for (const [item, count] of entries) if (!count) entries.delete(item);
  const key = `${kind} ${[...entries].map(([one, value]) => `${keyOf(one)}:${keyOf(value)}`).sort()}`;
  if (!compounds.has(key)) compounds.set(key, { kind, id: compounds.size, entries });
  return compounds.get(key)!;
}

export const sequence = (items: readonly Datum[]): Compound =>
  compound(
    "seq",
    items.map((item, at) => [at + 1, item]),
  );
export const tuple = (items: readonly Datum[]): Compound =>
  compound(
    "product",
    items.map((item, at) => [String(at), item]),
  );

export const partOf = (datum: Datum | undefined, key: Datum | string): Datum | undefined =>
  (datum as Compound | undefined)?.entries.get(key);
export const caseOf = (datum: Datum): readonly [number, Datum] =>
  [...(datum as Compound).entries][0] as [number, Datum];

export const integersFrom = (low: number, high: number): number[] =>
  Array.from({ length: Math.max(0, high - low + 1) }, (_, at) => low + at);

export const combinations = <T>(lists: readonly (readonly T[])[]): T[][] =>
  lists.reduce<T[][]>((rows, list) => rows.flatMap((row) => list.map((item) => [...row, item])), [[]]);

/** Orders values without collections: by case, and then by the fields in the order of the shape. */
export function compare(a: Datum, b: Datum, shape: Shape): number {
  if (shape.kind === "product")
    return [...shape.fields].map(([name, one]) => compare(partOf(a, name)!, partOf(b, name)!, one)).find(Boolean) ?? 0;
  if (shape.kind !== "sum") return Number(a) - Number(b);
  const [[tag, payload], [otherTag, other]] = [caseOf(a), caseOf(b)];
  return tag - otherTag || compare(payload, other, shape.cases.get(tag)!.shape);
}

const sortShapes = new Map<string, Shape>();

/** The shape of the elements of a sort, which its name spells out. That of `weights(T)` is a bag. */
export function shapeOfSort(name: string): Shape {
  if (sortShapes.has(name)) return sortShapes.get(name)!;
  const tokens = name.match(/[(),:]|[^(),:]+/g)!;
  const parse = (): Shape => {
    const head = tokens.shift()!;
    if (head === "Bool" || head === "Int") return { kind: "scalar", sort: head === "Bool" ? Bool : Int };
    if (tokens[0] !== "(") return { kind: "scalar", sort: { name: head, role: "other" }, isMember: true };
    if (head === "Member") {
      const [, low, , high] = tokens.splice(0, 5).map((token) => literal(Number(token) || 0));
      return { kind: "scalar", sort: Int, isMember: true, bounds: { low: low!, high: high! } };
    }
    const parts = new Map<string, { name: string; shape: Shape }>();
    const label = (isThere: boolean) => (isThere ? tokens.splice(0, 2)[0]! : String(parts.size));
    while (tokens.shift() !== ")")
      if (tokens[0] !== ")")
        parts.set(label(head === "sum" || head === "product"), { name: label(head === "sum"), shape: parse() });
    const [first, second] = [...parts.values()].map(({ shape }) => shape) as [Shape, Shape];
    if (head === "product") return productShape(mapValues(parts, ({ shape }) => shape));
    if (head === "sum") return { kind: "sum", cases: new Map([...parts].map(([tag, one]) => [Number(tag), one])) };
    if (head === "map") return { kind: "map", key: first, value: second, isTotal: false, isListed: false };
    if (head === "never") return noValues;
    return { kind: head === "set" || head === "seq" ? head : "bag", item: first, isListed: false };
  };
  return sortShapes.set(name, parse()).get(name)!;
}
