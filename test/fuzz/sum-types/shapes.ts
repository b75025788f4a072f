/**
 * Generates random nested and wide types, with their values. A value is a number or a list of values, arranged so that
 * lexicographic order matches the language's order: a variant starts with its case index, and a set with its greatest
 * item.
 */
import type { ImmutableMap, MapValue, Value, Variant } from "../../../src/checker/interpreter/index.ts";
import type { Dice } from "../soundness/dice.ts";

export type Tree = number | readonly Tree[];
export type Trees = readonly Tree[];

export function compared(a: Tree, b: Tree): number {
  if (typeof a === "number" || typeof b === "number") return Number(a) - Number(b);
  return (
    a.reduce<number>((sign, item, at) => sign || (at < b.length ? compared(item, b[at]!) : 1), 0) || a.length - b.length
  );
}

export const indexIn = (items: Trees, item: Tree): number => items.findIndex((other) => compared(item, other) === 0);

export const arranged = {
  Seq: (items: Trees): Trees => items,
  Bag: (items: Trees): Trees => items.toSorted(compared),
  Set: (items: Trees): Trees => arranged.Bag(items.filter((item, at) => indexIn(items, item) === at)).toReversed(),
};

export interface Shape {
  readonly text: string;
  /** The number of values of the type. */
  readonly size: number;
  draw(dice: Dice): Tree;
  has(value: Tree): boolean;
  write(value: Tree): string;
  read(value: Value): Tree;
}

export const integers = (low: number, high: number): Shape => ({
  text: `${low}..${high}`,
  size: high - low + 1,
  draw: (dice) => dice.one([low, high, dice.between(low, high)]),
  has: (value: number) => low <= value && value <= high,
  write: String,
  read: Number,
});

export const truths: Shape = { ...integers(0, 1), text: "Bool", write: (value) => (value ? "True" : "False") };

export const levelType = "type Level = level[9..11] ordered";

export const levels: Shape = {
  ...integers(9, 11),
  text: "Level",
  write: (value) => `level${value}`,
  read: (value) => Number(String(value).slice("level".length)),
};

export const tuple = (...parts: readonly Shape[]): Shape => ({
  text: `(${parts.map(({ text }) => text).join(", ")})`,
  size: parts.reduce((all, { size }) => all * size, 1),
  draw: (dice) => parts.map((part) => part.draw(dice)),
  has: (value: Trees) => parts.every((part, at) => part.has(value[at]!)),
  write: (value: Trees) => `(${parts.map((part, at) => part.write(value[at]!)).join(", ")})`,
  read: (value) => [...(value as Iterable<Value>)].map((item, at) => parts[at]!.read(item)),
});

export const record = (a: Shape, b: Shape, isTurned: boolean): Shape => ({
  ...tuple(a, b),
  text: isTurned ? `{ b: ${b.text}, a: ${a.text} }` : `{ a: ${a.text}, b: ${b.text} }`,
  write: ([one, other]: Trees) =>
    isTurned ? `{ b: ${b.write(other!)}, a: ${a.write(one!)} }` : `{ a: ${a.write(one!)}, b: ${b.write(other!)} }`,
  read: (value: ImmutableMap<string, Value>) => [a.read(value.get("a")!), b.read(value.get("b")!)],
});

export function variant(text: string, cases: Readonly<Record<string, readonly Shape[]>>): Shape {
  const contents = Object.values(cases).map((parts) => tuple(...parts));
  return {
    text,
    size: contents.reduce((all, { size }) => all + size, 0),
    draw: (dice) => dice.one(contents.map((content, at) => [at, ...(content.draw(dice) as Trees)])),
    has: ([at, ...rest]: Trees) => contents[at as number]!.has(rest),
    write: ([at, ...rest]: Trees) =>
      Object.keys(cases)[at as number] + (rest.length > 0 ? contents[at as number]!.write(rest) : ""),
    read: ({ index, arguments: carried }: Variant) => [index, ...(contents[index]!.read(carried) as Trees)],
  };
}

export const option = (item: Shape): Shape => variant(`Option<${item.text}>`, { None: [], Some: [item] });

/** The number of collections with at most the given number of items. */
function collections(kind: keyof typeof arranged, items: number, most: number): number {
  if (!Number.isFinite(items)) return items;
  let [ofLength, all] = [1, 1];
  for (let length = 1; length <= most; length++) {
    ofLength =
      kind === "Seq"
        ? ofLength * items
        : (ofLength * (kind === "Set" ? items - length + 1 : items + length - 1)) / length;
    all += ofLength;
  }
  return all;
}

/** Only a set of a small item type may omit the size limit. */
export const collection = (kind: keyof typeof arranged, item: Shape, most?: number): Shape => ({
  text: `${kind}<${item.text}${most ? `, ${most}` : ""}>`,
  size: most ? collections(kind, item.size, most) : 2 ** item.size,
  draw: (dice) => {
    const length = most && dice.chance(10) ? most : Math.min(dice.between(0, 4), most ?? 4);
    return arranged[kind](Array.from({ length }, () => item.draw(dice)));
  },
  has: (value: Trees) => value.length <= (most ?? value.length) && value.every(item.has),
  write: (value: Trees) => (kind === "Seq" ? "[@]" : "{@}").replace("@", value.map(item.write).join(", ")),
  read: (value) => {
    const items =
      kind === "Bag"
        ? [...(value as MapValue).entries].flatMap(([one, count]) => Array(count).fill(one))
        : [...(value as Iterable<Value>)];
    return arranged[kind](items.map(item.read));
  },
});

/** A key type, and its values in ascending order. */
export type Keys = readonly [type: string, ...values: string[]];

export const keysFrom = (low: number, high: number): Keys => [
  `${low}..${high}`,
  ...Array.from({ length: high - low + 1 }, (_none, at) => String(low + at)),
];

/** A key is a number, a Boolean, or a set of at most one natural number. */
const keyOrder = (key: Value): number =>
  Number(typeof key === "object" ? ([...(key as Iterable<Value>)][0] ?? -1) : key);

/** `name` is the variable that the map's comprehension binds. */
export const map = ([type, ...keys]: Keys, item: Shape, name: string): Shape => ({
  ...tuple(...keys.map(() => item)),
  text: `Map<${type}, ${item.text}>`,
  write: (values: Trees) => `{ ${name}: ${selected(name, keys, values.map(item.write))} for ${name} in ${type} }`,
  read: ({ entries }: MapValue) =>
    [...entries].sort(([a], [b]) => keyOrder(a) - keyOrder(b)).map(([, one]) => item.read(one)),
});

/** An expression that gives the result at the position of the key that `name` equals. */
export const selected = (name: string, keys: readonly (number | string)[], results: readonly string[]): string =>
  results.reduceRight((rest, result, at) => `if ${name} = ${keys[at]} then ${result} else ${rest}`);

type Range = readonly [low: number, high: number];

const smallRanges: readonly Range[] = [
  [0, 1],
  [0, 2],
  [1, 3],
  [-2, 1],
];

/** The engine changes the representation of an integer, or of a set of them, above each of these numbers of values. */
const thresholds: readonly number[] = [30, 32, 64, 1024, 2 ** 20, 2 ** 31, 2 ** 32];

export const ranges: readonly Range[] = [
  ...smallRanges,
  ...thresholds.flatMap((size): Range[] => [
    [0, size - 1],
    [0, size],
  ]),
  [5, 5],
  [-3, -1],
  [3, 70],
  [-60, 60],
  [0, 255],
  [0, 70_000],
  [-(2 ** 31), -1],
  [-(2 ** 31), 2 ** 31 - 1],
  [2 ** 31 - 2, 2 ** 31 + 1],
  [2 ** 32, 2 ** 32 + 3],
  [-(2 ** 40), 2 ** 40],
];

/** Capacities on both sides of the engine's thresholds for searching, storing and copying collections. */
export const largeCapacities: readonly number[] = [7, 8, 17, 64, 65, 95, 96];

/** Chooses a bound or a capacity, given those of the narrowest and the widest type of a family. */
export type Extent = (narrow: number, wide: number) => number;
export const narrowest: Extent = (narrow) => narrow;
export const widest: Extent = (_narrow, wide) => wide;
export const anyExtent =
  (dice: Dice): Extent =>
  (narrow, wide) =>
    dice.one([narrow, narrow + Math.sign(wide - narrow), wide]);

/**
 * Types of one structure that differ in ranges, capacities and field order, and so in memory layout. Each includes the
 * narrowest, and is included in the widest.
 */
export type Family = (extent: Extent) => Shape;

/** A random family of types. Variant types are added to `declarations`. */
export function someFamily(dice: Dice, depth: number, declarations: string[]): Family {
  const more = () => dice.one([0, 0, 1, 2]);
  if (depth === 0) {
    const [low, high] = dice.one(dice.chance(40) ? smallRanges : ranges);
    const [lower, higher] = dice.chance(25) ? dice.one(ranges) : [low - more(), high + more()];
    const other = dice.chance(20) && dice.one([truths, levels]);
    return (extent) => other || integers(extent(low, Math.min(low, lower)), extent(high, Math.max(high, higher)));
  }
  const [a, b] = [someFamily(dice, depth - 1, declarations), someFamily(dice, 0, declarations)];
  const isLarge = depth === 1 && a(widest).size <= 2000 && dice.chance(10);
  const least = isLarge ? dice.one(largeCapacities) : dice.between(1, 3);
  const most = least + more();
  const keys = dice.one<Keys>([
    ["Bool", "False", "True"],
    keysFrom(3, 4),
    keysFrom(-1, 1),
    ["Set<0..2, 1>", "{}", "{0}", "{1}", "{2}"],
  ]);
  const families: readonly Family[] = [
    (extent) => tuple(a(extent), b(extent)),
    (extent) => record(b(extent), a(extent), dice.chance(50)),
    (extent) => option(a(extent)),
    (extent) => map(keys, a(extent), `key${depth}`),
    (extent) => collection("Set", a(extent), a(widest).size <= 128 && extent(0, 1) ? undefined : extent(least, most)),
    (extent) => collection("Set", a(extent), extent(least, most)),
    (extent) => collection("Seq", a(extent), extent(least, most)),
    (extent) => collection("Bag", a(extent), extent(least, most)),
  ];
  if (dice.chance(85)) return dice.one(families);
  const [x, y, z] = [a(narrowest), b(narrowest), b(widest)];
  declarations.push(
    `type Kind${depth} = Both${depth}(y: ${y.text}, x: ${x.text}) | Bare${depth} | One${depth}(z: ${z.text})`,
  );
  return () => variant(`Kind${depth}`, { [`Both${depth}`]: [y, x], [`Bare${depth}`]: [], [`One${depth}`]: [z] });
}
