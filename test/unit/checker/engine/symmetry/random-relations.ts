/**
 * Generates random models that take two or three steps, each of which stores members of two sorts in a value of a
 * random type or in a message. They have few states and few properties, so all orbits can be counted. Some break the
 * symmetry in a subtle way.
 */
import { type Dice, rolled } from "../../../../fuzz/soundness/dice.ts";

/** Returns model number `run` for `seed`. */
export const relationModel = (seed: number, run: number): string => rolled(writeModel, seed, run);

type Mention = readonly [type: string, value: string];

/** Returns a random type, and a value of that type built from `self`, `other` and `value`. */
function mention(dice: Dice, depth: number, types: string[]): Mention {
  if (depth === 0)
    return dice.one([
      ["Node", "self"],
      ["Node", "other"],
      ["Node", "other"],
      ["Value", "value"],
      ["Set<Value>", "{value}"],
      dice.one([
        ["0..70000", "steps * 9999"],
        ["-3..9999999999", "steps * 3333333333 - 3"],
      ] as const),
    ] as const);
  const [type, value] = mention(dice, depth - 1, types);
  const [second, more] = mention(dice, dice.chance(30) ? depth - 1 : 0, types);
  const turned = value.replace(/self|other/g, (name) => (name === "self" ? "other" : "self"));
  const [name, key] = [`Kind${types.length}`, `key${depth}`];
  types.push(
    `type ${name} = Plain${name}(b: ${second}) | Both${name}(a: ${type}, c: ${second})`,
    `define bagOf${name}(left: ${type}, right: ${type}): Bag<${type}, 2> = {left, right}`,
  );
  const [keys, chosen] = dice.one([
    ["Node", "other"],
    ["Node", "other"],
    ["Value", "value"],
    ["Pair", "(other, value)"],
    ["Lone", "{value}"],
  ] as const);
  const [row, entry] = dice.one([
    [`Option<${type}>`, `Some(${value}) else None`],
    [type, `${value} else ${turned}`],
  ] as const);
  // Members that are only keys or items of a bitset can be sorted, whereas those that are values need a search.
  const [table, marked] = dice.one([
    ["Set<Value>", "{value}"],
    ["Map<Value, Bool>", `{ ${key}: ${key} = value for ${key} in Value }`],
  ] as const);
  return dice.one([
    [`(${type}, ${second})`, `(${value}, ${more})`],
    [`{ b: ${type}, a: ${second} }`, `{ b: ${value}, a: ${more} }`],
    [`(${type}, ${type}, ${table})`, `(${value}, ${turned}, ${marked})`],
    [`{ c: ${table}, b: ${type}, a: Node }`, `{ c: ${marked}, b: ${value}, a: self }`],
    [`Option<${type}>`, `Some(${value})`],
    [type === "Node" ? "Set<Node>" : `Set<${type}, ${dice.one([2, 2, 9])}>`, `{${value}, ${turned}}`],
    [`Seq<${type}, 2>`, `[${value}, ${turned}]`],
    [`Bag<${type}, 2>`, `bagOf${name}(${value}, ${turned})`],
    [`Map<${keys}, ${row}>`, `{ ${key}: if ${key} = ${chosen} then ${entry} for ${key} in ${keys} }`],
    [name, `(if self = other then Plain${name}(${more}) else Both${name}(${value}, ${more}))`],
  ] as const);
}

/**
 * The numbers of nodes and values. They give 4 to 1,440 permutations, on both sides of the 24 and the 120 at which the
 * engine changes its method.
 */
const sizes = [
  [2, 2],
  [2, 3],
  [3, 2],
  [3, 2],
  [3, 2],
  [4, 1],
  [3, 3],
  [4, 2],
  [5, 1],
  [4, 3],
  [3, 4],
  [2, 5],
  [6, 2],
] as const;

function writeModel(dice: Dice): string {
  const [count, values] = dice.one(sizes);
  const [types, lines, own]: [string[], string[], string[]] = [[], [], []];
  const code = ["first", "second"]
    .slice(0, dice.between(1, 2))
    .map((name) => {
      const [type, value] = mention(dice, dice.one([0, 0, 1, 1, 1, 2, 2, 3]), types);
      if (dice.chance(25)) {
        const network = dice.one([
          "set",
          "unordered capacity 3",
          "fifo capacity 3",
          "unordered capacity 5",
          "fifo capacity 5",
          "unordered capacity 1 each overflow block",
          "unordered capacity 3 each",
          "fifo capacity 3 each",
        ]);
        lines.push(`message M${name} { it: ${type} } from Node to Node network ${network} carries M${name}`);
        own.push(`on M${name} when False { }`);
        return `send M${name} { it: ${value} } to ${dice.one(["self", "other"])}`;
      }
      if (dice.chance(25)) {
        // A single global value adds no relation between sorts to those within its type.
        lines.push(`state ${name}: Option<${type}> = None`);
        return `${name} := Some(${value})`;
      }
      const [holder, change] = dice.one([
        [`Option<${type}> = None`, `${name} := Some(${value})`],
        [
          `Set<${type}${/^\(?(Node|Value)(, (Node|Value)\))?$/.test(type) ? "" : ", 3"}> = {}`,
          `insert ${value} into ${name}`,
        ],
        [`Bag<${type}, 3> = {}`, `insert ${value} into ${name}`],
        [`Seq<${type}, 3> = []`, `append ${value} to ${name}`],
        [`Map<Node, Option<${type}>> = { key: None for key in Node }`, `${name}[other] := Some(${value})`],
        [`Map<Value, Option<${type}>> = { key: None for key in Value }`, `${name}[value] := Some(${value})`],
      ] as const);
      if (dice.chance(50)) lines.push(`state ${name}: ${holder}`);
      else own.push(`durable ${name}: ${holder}`);
      return change;
    })
    .join("; ");
  const parameters = ["other in Node", "value in Value"].filter((one) => code.includes(one.slice(0, 5)));
  const choices = count * (code.includes("other") ? count : 1) * (code.includes("value") ? values : 1);
  const chosen = `${dice.one(["[p for p in Node]", "[p.1 for p in { (0, q) for q in Node }]", "[p for i in 1..1, p in Node]"])}[${dice.between(1, count)}]`;
  const symmetryBreaker =
    dice.chance(30) &&
    dice.one([
      `constraint not ${chosen}.moved`,
      `invariant Apart: not ${chosen}.moved`,
      `step invariant Apart: not ${chosen}.moved`,
      `reachable Apart: steps = 1 and ${chosen}.moved`,
      `state one: Node in Node initially one = ${chosen}`,
      `state one: Node = ${chosen}`,
      `define one = ${chosen} procedure back() { one_(one) } procedure one_(who: Node) { who.moved := False } action undo { back() }`,
      `refines Still with { moved = ${chosen}.moved } model Still state moved: Bool = False`,
      `invariant Partial: steps != 1 or exists p in Node: ${dice.one(["", "not "])}p.moved or 1 div (steps - 1) = 0`,
      "state one: Option<Node> = None action visit { for p in Node { one := Some(p) } }",
      "fault partition { total: 1 }",
      "fault byzantine",
      `terminal when ${chosen}.moved`,
    ]);
  return [
    "model Relations",
    `type Value = symmetric ${dice.one([`v[1..${values}]`, values === 2 ? "{ red, green }" : `v[0..${values - 1}]`])}`,
    "type Pair = (Node, Value)",
    "type Lone = Set<Value, 1>",
    ...types,
    "state steps: 0..3 = 0",
    ...lines,
    ...dice.some(
      [
        "process Other as o[1..2] { durable seen: Bool = False action see when steps = 0 { seen := True; steps := 1 } }",
        "process Ranked as ranked { durable rank: level[1..2] ordered = level1 action rise when steps = 0 { rank := level2 } }",
      ],
      25,
    ),
    `process Node as n[1..${count}] {`,
    "shared moved: Bool = False",
    ...own,
    `action put${parameters.length > 0 ? `(${parameters})` : ""} when steps < ${choices < 10 ? 3 : 2} { steps += 1; ${symmetryBreaker ? "moved := True; " : ""}${code} }`,
    "}",
    `terminal when ${String(symmetryBreaker).startsWith("terminal") ? "count(p in Node where p.moved) > 1" : "True"}`,
    symmetryBreaker || "",
  ].join("\n");
}
