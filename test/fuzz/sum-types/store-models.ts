/** Generates containers of a random item type, and actions that each modify one, with their expected results. */
import type { Dice } from "../soundness/dice.ts";
import { expressions, overFew, overKeys, overType, type Rule, type Sort, statements } from "./containers.ts";
import {
  anyExtent,
  collection,
  compared,
  type Family,
  integers,
  type Keys,
  keysFrom,
  largeCapacities,
  levels,
  levelType,
  map,
  narrowest,
  option,
  ranges,
  record,
  type Shape,
  selected,
  someFamily,
  type Tree,
  truths,
  tuple,
  variant,
  widest,
} from "./shapes.ts";

/** Each row is an initial state. */
export const rows: readonly number[] = [0, 1, 2, 3];

interface Term {
  readonly sort: Sort;
  readonly text: string;
  /**
   * The value in each row. It is "open" (unspecified) if an operand fails, because the operand may not be evaluated.
   */
  readonly values: readonly (Tree | "fails" | "open")[];
  /** Whether a compile-time error is acceptable, as it is for `head([])` or for maps with different keys. */
  readonly mayBeRefused: boolean;
  /** The declaration of the define that the term calls. */
  readonly define?: string;
}

interface Variable extends Term {
  readonly shape: Shape;
  readonly values: readonly Tree[];
}

export interface Change extends Omit<Term, "text"> {
  readonly target: Variable;
  readonly isStatement: boolean;
  readonly code: string;
}

export interface Stores {
  readonly changes: readonly Change[];
  /** The model that has the given changes, each on one line. */
  readonly textOf: (changes: readonly Change[]) => string;
}

/** Two variables of each sort, each with its own ranges and capacities. They draw from `items`, so that items coincide. */
function variablesOf(dice: Dice, family: Family, items: readonly Tree[], otherKeys: Keys): readonly Variable[] {
  const few = (shape: Shape): Shape => ({
    ...shape,
    draw: () => dice.one(items.filter(shape.has)),
    write: (wanted) => {
      const at = items.findIndex((value) => compared(value, wanted) === 0);
      return at < 0 ? shape.write(wanted) : `value${at}`;
    },
  });
  const wide = few(family(widest));
  const isLarge = wide.size <= 2000 && dice.chance(25);
  return [0, 1].flatMap((at) => {
    const item = () => few(family(dice.one([at === 0 ? narrowest : widest, anyExtent(dice)])));
    const most = () => (isLarge && dice.chance(50) ? dice.one(largeCapacities) : dice.between(2, 4) + at);
    const range = integers(...dice.one(ranges));
    const member = item();
    const shapes: Readonly<Record<Sort, Shape>> = {
      item: item(),
      int: at === 0 ? integers(0, 2) : { ...integers(-1, 40), draw: () => dice.between(1, 3) },
      large:
        at === 0 || dice.chance(30)
          ? range
          : { ...integers(-(2 ** 51), 2 ** 51), draw: () => dice.one(dice.one(ranges)) },
      bool: truths,
      Set: collection("Set", member, member.size <= 128 && dice.chance(50) ? undefined : most()),
      Seq: collection("Seq", item(), most()),
      Bag: collection("Bag", item(), most()),
      option: option(item()),
      map: map(keysFrom(1, 2), item(), "key"),
      otherMap: map(otherKeys, item(), "key"),
      record: record(item(), item(), at > 0),
      tagged: variant("Tagged", { Two: [wide, wide], Nothing: [], Just: [wide] }),
    };
    return Object.entries(shapes).map(([sort, shape]) => ({
      sort: sort as Sort,
      text: `${sort.toLowerCase()}${at}`,
      shape,
      values: rows.map(() => shape.draw(dice)),
      mayBeRefused: sort === "otherMap",
    }));
  });
}

const applied = ({ gives, text, value }: Rule, operands: readonly Term[], name: string): Term => ({
  sort: gives,
  text: text.replaceAll("@", name).replace(/\$(\d)/g, (_all, at) => operands[at - 1]!.text),
  values: rows.map((row) => {
    const given = operands.map(({ values }) => values[row]!);
    const result = given.some((one) => typeof one === "string") ? "open" : value(...(given as Tree[]));
    return typeof result === "boolean" ? Number(result) : (result ?? "fails");
  }),
  mayBeRefused: gives === "otherMap" || operands.some(({ mayBeRefused }) => mayBeRefused),
});

/**
 * Wraps a rule in a define, which is cheap, expensive enough to be memoized, or recursive. Returns a function that
 * calls it. The result is open if an argument is outside its parameter's type.
 */
function defined(
  dice: Dice,
  rule: Rule,
  name: string,
  variable: (sort: Sort) => Variable,
): (operands: readonly Term[]) => Term {
  const parameters = rule.takes.map((sort, at) => ({ ...variable(sort), text: `${name}p${at}` }));
  const declared = ["depth: Int", ...parameters.map(({ text, shape }) => `${text}: ${shape.text}`)].join(", ");
  const call = (depth: string, terms: readonly Term[]) =>
    `${name}(${[depth, ...terms.map(({ text }) => text)].join(", ")})`;
  const body = applied(rule, parameters, `${name}x`).text;
  const result = dice.chance(20) ? variable(rule.gives).shape : undefined;
  const define = result
    ? `define ${name}(${declared}): ${result.text} = if depth > 0 then ${call("depth - 1", parameters)} else (${body})`
    : `define ${name}(${declared}) = let cost = (exists w1, w2 in 0..${dice.one([40, 50, 150])}: w1 = w2) in (${body})`;
  return (operands) => {
    const term = applied(rule, operands, "");
    const values = term.values.map((value, row) => {
      if (value === "open" || (value !== "fails" && result && !result.has(value))) return "open";
      return operands.every((one, at) => parameters[at]!.shape.has(one.values[row] as Tree)) ? value : "open";
    });
    return { ...term, text: call("1", operands), values, define };
  };
}

/** A type with few values. Its ordinals have gaps or do not exist, or a set of all values has about 32 cells. */
function enumerableShape(dice: Dice): Shape {
  const bag = collection("Bag", truths, 2);
  if (dice.chance(25)) return integers(0, dice.one([1023, 1024]));
  if (dice.chance(30))
    return dice.one([
      option(bag),
      tuple(levels, bag),
      record(bag, truths, true),
      collection("Set", bag, 2),
      collection("Seq", bag, 2),
    ]);
  const inner = dice.one([
    collection("Set", integers(-1, dice.one([20, 29, 33])), dice.between(1, 2)),
    collection("Set", collection("Bag", integers(0, 5), 2), 1),
    collection("Bag", truths, dice.one([21, 32])),
  ]);
  return dice.one([inner, inner, tuple(truths, inner), record(inner, truths, true)]);
}

export function writeStores(dice: Dice): Stores {
  const lines = ["model Stores", levelType, `state row: 0..${rows.at(-1)} in {${rows}}`];
  const family = someFamily(dice, dice.one([0, 0, 1, 1, 1, 2]), lines);
  const wide = family(widest);
  const items = [narrowest, narrowest, narrowest, anyExtent(dice), widest].map((extent) => family(extent).draw(dice));
  const few = enumerableShape(dice);
  lines.push(
    `type Item = ${wide.text}`,
    ...items.map((value, at) => `${dice.one(["define", "param"])} value${at}: Item = ${wide.write(value)}`),
    `type Few = ${few.text}`,
    `define few: Few = ${few.write(few.draw(dice))}`,
    "define without(one: Item) = subsets(Item minus {one})",
    "type Decoy = Nothing | Something",
    "type Tagged = Two(y: Item, x: Item) | Nothing | Just(z: Item)",
    "define second(one: Item, other: Item) = other",
    "define laboured(one: Item) = if exists w1, w2 in 0..150: w1 = w2 then one else item1",
    "define both(one: Item, other: Item) = { at_: if at_ = 1 then one else other for at_ in 1..2 }",
  );
  const otherKeys = dice.one<[number, number]>([
    [0, 1],
    [2, 3],
    [1, 3],
    [0, 2],
    [1, 1],
  ]);
  const variables = variablesOf(dice, family, items, keysFrom(...otherKeys));
  const variable = (wanted: Sort) => dice.one(variables.filter(({ sort }) => sort === wanted));
  const rules = [
    ...expressions,
    ...overKeys(...otherKeys),
    ...overFew(few.size),
    ...(wide.size <= 1100 ? overType(wide.size) : []),
  ];
  let names = 0;
  /** A variable, or a literal, whose type is no wider than its value. A bag has no literal without a context. */
  const leaf = (sort: Sort): Term => {
    const one = variable(sort);
    if (dice.chance(80) || one.shape.text.includes("Bag")) return one;
    const value = one.shape.draw(dice);
    const text = one.shape.write(value).replace(/value(\d)/g, (_name, at) => family(widest).write(items[at]!));
    if (dice.chance(70)) return { sort, text: `(${text})`, values: rows.map(() => value), mayBeRefused: true };
    // An operand must be evaluated even if its type determines its value.
    const values = rows.map((row) => (row === 0 ? "fails" : value));
    return { sort, text: `([${text}][min(row, 1)])`, values, mayBeRefused: true };
  };
  const operand = (sort: Sort): Term => {
    if (sort === "otherMap" || dice.chance(70)) return leaf(sort);
    const rule = dice.one(expressions.filter(({ gives }) => gives === sort));
    const term = applied(rule, rule.takes.map(leaf), `x${names++}`);
    return { ...term, text: `(${term.text})` };
  };
  const changes = Array.from({ length: 32 }, (): readonly Change[] => {
    const isStatement = dice.chance(30);
    const rule = dice.one(isStatement ? statements : rules);
    const target = variable(rule.gives);
    const operands = () => rule.takes.map((sort, at) => (isStatement && at === 0 ? target : operand(sort)));
    const terms =
      isStatement || dice.chance(85)
        ? [applied(rule, operands(), `x${names++}`)]
        : [rule.takes.map(leaf), operands(), operands()].map(defined(dice, rule, `f${names++}`, variable));
    return terms.map(({ text, ...term }) => ({
      ...term,
      target,
      isStatement,
      code: isStatement ? text : `${target.text} := ${text}`,
    }));
  }).flat();
  return { changes, textOf: (kept) => `${[...lines, ...declarationsOf(variables, kept)].join("\n")}\n` };
}

/** The actions, and the declarations that they use. */
function declarationsOf(variables: readonly Variable[], changes: readonly Change[]): readonly string[] {
  const lines: string[] = [];
  for (const { text, shape, values } of variables) {
    const isUsed = (word: string) => changes.some(({ code }) => code.includes(word + text));
    if (isUsed("") || text === "item1")
      lines.push(`state ${text}: ${shape.text} = ${selected("row", rows, values.map(shape.write))}`);
    if (isUsed("spare") || isUsed("put")) lines.push(`state spare${text}: ${shape.text} = ${shape.write(values[0]!)}`);
    if (isUsed("put"))
      lines.push(`procedure put${text}(given: ${shape.text}) { ${text} := spare${text}; ${text} := given }`);
  }
  return [
    ...lines,
    ...new Set(changes.flatMap(({ define }) => define ?? [])),
    ...changes.map(({ code }, at) => `action change${at} { ${code} }`),
  ];
}
