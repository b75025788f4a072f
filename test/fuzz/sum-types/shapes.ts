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
  write: ([one, other]: Trees) => `{ a: ${a.write(one!)}, b: ${b.write(other!)} }`,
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
  draw: (dice) =>
    arranged[kind](Array.from({ length: Math.min(dice.between(0, 4), most ?? 4) }, () => item.draw(dice))),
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

/** A key type with two values, and its first value. */
export type Keys = readonly [type: string, first: string];

/** `name` is the variable that the map's comprehension binds. */
export const map = ([type, first]: Keys, item: Shape, name: string): Shape => ({
  ...tuple(item, item),
  text: `Map<${type}, ${item.text}>`,
  write: ([one, other]: Trees) =>
    `{ ${name}: if ${name} = ${first} then ${item.write(one!)} else ${item.write(other!)} for ${name} in ${type} }`,
  read: ({ entries }: MapValue) =>
    [...entries].sort(([a], [b]) => Number(a) - Number(b)).map(([, one]) => item.read(one)),
});

export const ranges = [
  [0, 1],
  [0, 2],
  [1, 3],
  [-2, 1],
  [5, 5],
  [0, 31],
  [3, 70],
  [-60, 60],
  [0, 255],
  [0, 70_000],
  [-(2 ** 31), 2 ** 31 - 1],
  [0, 2 ** 32 - 1],
  [-(2 ** 40), 2 ** 40],
] as const;

/**
 * A random type, and a supertype of it with a possibly different memory layout. Variant types are added to
 * `declarations`.
 */
export function someShapes(dice: Dice, depth: number, declarations: string[]): readonly [Shape, Shape] {
  const more = () => dice.one([0, 0, 1, 2]);
  if (depth === 0) {
    const [low, high] = dice.one(dice.chance(50) ? ranges.slice(0, 4) : ranges);
    const other = dice.one([truths, levels]);
    return dice.chance(25) ? [other, other] : [integers(low, high), integers(low - more(), high + more())];
  }
  const [[a, wideA], [b, wideB]] = [someShapes(dice, depth - 1, declarations), someShapes(dice, 0, declarations)];
  const most = dice.between(1, 3);
  const keys = dice.one<Keys>([
    ["Bool", "False"],
    ["3..4", "3"],
  ]);
  return dice.one<() => readonly [Shape, Shape]>([
    () => [tuple(a, b), tuple(wideA, wideB)],
    () => [record(b, a, dice.chance(50)), record(wideB, wideA, dice.chance(50))],
    () => [option(a), option(wideA)],
    () => [map(keys, a, `key${depth}`), map(keys, wideA, `key${depth}`)],
    () => [collection("Set", a, most), collection("Set", wideA, wideA.size > 128 ? most + more() : undefined)],
    ...(["Set", "Seq", "Bag"] as const).map(
      (kind) => () => [collection(kind, a, most), collection(kind, wideA, most + more())] as const,
    ),
    () => {
      declarations.push(
        `type Kind${depth} = Both${depth}(y: ${b.text}, x: ${a.text}) | Bare${depth} | One${depth}(z: ${wideB.text})`,
      );
      const shape = variant(`Kind${depth}`, {
        [`Both${depth}`]: [b, a],
        [`Bare${depth}`]: [],
        [`One${depth}`]: [wideB],
      });
      return [shape, shape];
    },
  ])();
}
