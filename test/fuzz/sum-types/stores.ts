/**
 * Generates containers of a random item type, and actions that each modify one. The interpreter must store the expected
 * value, or fail if it does not fit. The engine must reach the same state, bit for bit.
 */

import { limitsOf } from "../../../src/checker/engine/index.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import type { Action } from "../../../src/language/ir/index.ts";
import { differenceIn } from "../../unit/checker/engine/differential.ts";
import { type Dice, rolled } from "../soundness/dice.ts";
import { modelIn } from "../soundness/examine.ts";
import { expressions, overType, type Rule, type Sort, statements } from "./containers.ts";
import {
  collection,
  compared,
  integers,
  map,
  option,
  ranges,
  record,
  type Shape,
  someShapes,
  type Tree,
  truths,
  variant,
} from "./shapes.ts";

/** Each row is an initial state. */
const rows = [0, 1, 2, 3];

interface Term {
  readonly sort: Sort;
  readonly text: string;
  /**
   * The value in each row. It is "open" (unspecified) if an operand fails, because the operand may not be evaluated.
   */
  readonly values: readonly (Tree | "fails" | "open")[];
}

interface Variable extends Term {
  readonly shape: Shape;
  readonly values: readonly Tree[];
}

/** Two variables of each sort. They draw from a few items, so that items coincide. The second has the wider type. */
function variablesOf(dice: Dice, lines: string[]): readonly Variable[] {
  const [narrow, wide] = someShapes(dice, dice.one([0, 1, 1, 1, 2]), lines);
  const items = [narrow, narrow, narrow, narrow, wide].map((shape, at) => ({
    name: `value${at}`,
    value: shape.draw(dice),
  }));
  const few = (shape: Shape): Shape => ({
    ...shape,
    draw: () => dice.one(items.filter(({ value }) => shape.has(value))).value,
    write: (wanted) => items.find(({ value }) => compared(value, wanted) === 0)?.name ?? shape.write(wanted),
  });
  lines.push(
    `type Item = ${wide.text}`,
    ...items.map(({ name, value }) => `${dice.one(["define", "param"])} ${name}: Item = ${wide.write(value)}`),
    "type Decoy = Nothing | Something",
    "type Tagged = Two(y: Item, x: Item) | Nothing | Just(z: Item)",
    "define second(one: Item, other: Item) = other",
    "define both(one: Item, other: Item) = { at_: if at_ = 1 then one else other for at_ in 1..2 }",
    "define laboured(one: Item) = if exists w1, w2 in 0..150: w1 = w2 then one else item1",
  );
  return [few(narrow), few(wide)].flatMap((item, at) => {
    const most = () => dice.between(2, 4) + at;
    const [low, high] = dice.one(ranges);
    const shapes: Readonly<Record<Sort, Shape>> = {
      item,
      int: at === 0 ? integers(0, 2) : { ...integers(-1, 40), draw: () => dice.between(1, 3) },
      large:
        at === 0 ? integers(low, high) : { ...integers(-(2 ** 51), 2 ** 51), draw: () => dice.one(dice.one(ranges)) },
      bool: truths,
      Set: collection("Set", item, item.size <= 128 && dice.chance(50) ? undefined : most()),
      Seq: collection("Seq", item, most()),
      Bag: collection("Bag", item, most()),
      option: option(item),
      map: map(["1..2", "1"], item, "key"),
      record: record(item, item, at > 0),
      tagged: variant("Tagged", { Two: [few(wide), few(wide)], Nothing: [], Just: [few(wide)] }),
    };
    return Object.entries(shapes).map(([sort, shape]) => ({
      sort: sort as Sort,
      text: `${sort.toLowerCase()}${at}`,
      shape,
      values: rows.map(() => shape.draw(dice)),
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
});

function writeStores(dice: Dice) {
  const lines = ["model Stores", "type Level = level[9..11] ordered", `state row: 0..${rows.at(-1)} in {${rows}}`];
  const variables = variablesOf(dice, lines);
  const variable = (wanted: Sort) => dice.one(variables.filter(({ sort }) => sort === wanted));
  const { size } = variables.findLast(({ sort }) => sort === "item")!.shape;
  const ofType = size <= 300 ? overType(size) : [];
  let names = 0;
  const operand = (sort: Sort): Term => {
    if (dice.chance(70)) return variable(sort);
    const rule = dice.one(expressions.filter(({ gives }) => gives === sort));
    const term = applied(rule, rule.takes.map(variable), `x${names++}`);
    return { ...term, text: `(${term.text})` };
  };
  const changes = Array.from({ length: 36 }, () => {
    const isStatement = dice.chance(35);
    const rule = dice.one(isStatement ? statements : [...expressions, ...ofType]);
    const target = variable(rule.gives);
    const { text, values } = applied(
      rule,
      rule.takes.map((sort, at) => (isStatement && at === 0 ? target : operand(sort))),
      `x${names++}`,
    );
    return { target, values, isStatement, code: isStatement ? text : `${target.text} := ${text}` };
  });
  for (const { text, shape, values } of variables) {
    const isUsed = (word: string) => changes.some(({ code }) => code.includes(word + text));
    const start = values
      .map(shape.write)
      .reduceRight((rest, value, row) => `if row = ${row} then ${value} else ${rest}`);
    lines.push(`state ${text}: ${shape.text} = ${start}`);
    if (isUsed("spare") || isUsed("put"))
      lines.push(`state spare${text}: ${shape.text} = ${shape.write(shape.draw(dice))}`);
    if (isUsed("put"))
      lines.push(`procedure put${text}(given: ${shape.text}) { ${text} := spare${text}; ${text} := given }`);
  }
  lines.push(...changes.map(({ code }, at) => `action change${at} { ${code} }`));
  return { text: `${lines.join("\n")}\n`, changes };
}

/**
 * Whether the inferred type of the assigned expression includes this value or size. This matters because assignments
 * that statically fit are not range-checked.
 */
function fitsInferredType({ body: [statement] }: Action, value: Tree): boolean {
  if (statement?.kind !== "assign") return true;
  const { type } = statement.value.kind === "checked" ? statement.value.operand : statement.value;
  if (typeof value === "number") return type.kind !== "int" || (type.low <= value && value <= type.high);
  return !("max" in type) || value.length <= (type.max ?? value.length);
}

export async function fuzzStores(seed: number, run: number, print = false) {
  const { text, changes } = rolled(writeStores, seed, run);
  if (print) console.log(text);
  const model = modelIn(text);
  const machine = createMachine(model);
  const { states } = machine.initialStates();
  const differences = rows.flatMap((row) => {
    const { steps } = machine.expand(states[row]!);
    return changes.flatMap(({ target: { shape, text: name }, values, isStatement, code }, at) => {
      const value = values[row]!;
      if (value === "open") return [];
      if (!isStatement && value !== "fails" && !fitsInferredType(model.actions[at]!, value))
        return [`${code}: its inferred type excludes the value in row ${row}`];
      const after = steps.find(({ label }) => label.action.name === `change${at}`)?.target;
      const wanted = value !== "fails" && shape.has(value) ? shape.write(value) : "an error";
      const found = after
        ? shape.write(shape.read(after.get(model.variables.find((one) => one.name === name)!)))
        : "an error";
      return wanted === found ? [] : [`${code} in row ${row}: ${wanted} by definition, ${found} found`];
    });
  });
  const ofEngine = differences.length === 0 && limitsOf(model).length === 0 && differenceIn(model, states);
  if (ofEngine) differences.push(`engine: ${ofEngine}`);
  return differences.length === 0 ? undefined : { differences, shrunk: async () => text };
}
