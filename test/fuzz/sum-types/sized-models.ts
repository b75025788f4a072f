/**
 * Generates models around a random type, with sizes on both sides of the engine's thresholds. They are too large to
 * search, so the engine is compared with the interpreter along a random walk.
 */

import { isOutOfMemoryError } from "../../../src/base/support/index.ts";
import { limitsOf } from "../../../src/checker/engine/index.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { NothingCompared } from "../../comparisons.ts";
import { compare } from "../../unit/checker/engine/differential.ts";
import { overflowClause } from "../overflow-clause.ts";
import type { Dice } from "../soundness/dice.ts";
import { modelIn } from "../soundness/examine.ts";
import {
  anyExtent,
  collection,
  type Family,
  integers,
  levelType,
  narrowest,
  selected,
  someFamily,
  truths,
  variant,
  widest,
} from "./shapes.ts";

/** A walk ends once its states have this many successors in total. */
const maxSuccessors = 250;

const times = <T>(length: number, make: (at: number) => T): T[] => Array.from({ length }, (_none, at) => make(at));

/** A model that stores a value at any bit offset, sends it, and stores what it receives. */
export function writePacking(dice: Dice): string {
  const types = [levelType];
  const inner = someFamily(dice, dice.one([0, 0, 1, 2, 3]), types)(anyExtent(dice));
  const most = dice.one(/^[-\d.]+$/.test(inner.text) ? [1, 2, 3, 8, 64, 65] : [1, 2, 3]);
  const content = dice.chance(60) ? collection("Set", inner, most) : inner;
  const shape = dice.chance(40) ? variant("Box", { Flag: [truths], Full: [content] }) : content;
  const rows = [0, 1, 2, 3];
  const high = 2 ** dice.between(0, 33) - 1;
  return [
    "model Packing",
    ...types,
    `type Box = Flag(flag: Bool) | Full(content: ${content.text})`,
    `type Item = ${shape.text}`,
    "state row: 0..3 in 0..3",
    `state filler: 0..${high} = ${high}`,
    `state it: Item = ${selected(
      "row",
      rows,
      rows.map(() => shape.write(shape.draw(dice))),
    )}`,
    "state got: Option<Item> = None",
    `message Letter { filler: 0..${high}, it: Item }`,
    `network ${dice.one(["set", "unordered", "fifo"])} capacity 1 overflow block`,
    "process Node as node {",
    "  action post { send Letter { filler, it } to node }",
    "  on Letter { got := Some(msg.it) }",
    "}",
  ].join("\n");
}

/** A model with many processes, actions, messages in flight and properties about them. */
export function writeSizes(dice: Dice): string {
  const types = [levelType];
  const isNarrow = dice.chance(30);
  const family: Family = isNarrow
    ? (extent) => integers(0, extent(1, 2))
    : someFamily(dice, dice.one([0, 0, 1, 1, 2]), types);
  const type = () => family(anyExtent(dice)).text;
  const members = dice.one([1, 2, 2, 3, 8, 9, 32, 33]);
  // A set network with at most 4,096 possible messages is a bitset.
  const discipline = isNarrow && dice.chance(60) ? "set" : dice.one(["set", "unordered", "fifo", "fifo"]);
  // A broadcast has a branch for each set of receivers that it may drop.
  const overflow = dice.one(["block", "error", ...(members <= 3 ? ["drop"] : [])]);
  const capacity = `capacity ${dice.one([3, 4, 7, 8, 64, 65])} ${dice.one(["", "", "each"])}${overflowClause(overflow)}`;
  const value = () => dice.one(["value0", "value1", "value2"]);
  const node = () => `n${dice.one([1, members])}`;
  const content = () =>
    `${dice.one(["Ask", "Tell"])} { ${dice.some([`it: ${dice.one([value(), `${node()}.it`])}`, `n: ${dice.between(0, 2)}`], 40)} }`;
  const pattern = () => [content(), ...dice.some([`from ${dice.one([node(), "log"])}`, `to ${node()}`], 30)].join(" ");
  const claim = () =>
    dice.made<string>(
      [
        [3, () => `copies(${pattern()}) mod 3 = ${dice.between(0, 2)}`],
        [2, () => `inFlight(${pattern()})`],
        [1, () => `exists p in Node: inFlight(${content()} to p) and p.it = ${value()}`],
        [discipline === "fifo" ? 4 : 0, () => `inFlight(${pattern()} before ${content()})`],
        [discipline === "set" ? 2 : 0, () => `sent(${pattern()})`],
        [2, () => `${node()}.agrees(${value()})`],
        [2, () => `holders(${value()}, ${dice.between(0, 2)})`],
      ],
      () => "True",
    );
  const counter = programCounter(dice);
  const letter = () => `${dice.one(["Ask", "Tell"])} { it: ${dice.one([value(), "it"])}, n: ${dice.between(0, 1)} }`;
  const statement = () =>
    dice.one([
      `send ${letter()} to ${node()}`,
      `send ${letter()} to self`,
      `broadcast ${letter()}`,
      `it := ${value()}`,
      `if agrees(${value()}) { it := value0 }`,
    ]);
  const cost = `(exists w1, w2 in 0..${dice.one([1, 150])}: w1 = w2)`;
  return [
    "model Sizes",
    ...types,
    ...[narrowest, narrowest, widest]
      .map(family)
      .map((shape, at) => `define value${at}: ${shape.text} = ${shape.write(shape.draw(dice))}`),
    ...["Ask", "Tell"].map(
      (name) => `message ${name} { it: ${type()}, n: 0..${dice.one([1, 1, 300])} } from Node | Log to Node`,
    ),
    `network ${discipline} ${discipline === "set" && dice.chance(70) ? "" : capacity}`,
    `process Log as log { action note { send Tell { it: value0, n: 0 } to ${node()} } }`,
    ...dice.some(["process Idle as idle[1..2] { }"], 50),
    `process Node as n[1..${members}] ordered {`,
    `  durable pc: ${counter.type} = ${counter.values[0]}`,
    `  durable it: ${type()} = value0`,
    `  durable heard: Set<Node> = {}`,
    `  define agrees(v: ${type()}) = ${cost} and it = v`,
    ...times(dice.one([3, 11, 12, 40]), (at) => {
      const required = counter.values[at % counter.values.length];
      const guard = dice.one([`pc = ${required}`, `${required} = pc`, `self in {${node()}, n1} and pc = ${required}`]);
      return `  action act${at} when ${guard} { pc := ${dice.one(counter.values)}; ${statement()} }`;
    }),
    `  action take(pair in { (it, 1), (${value()}, 2) }) when self = n1 and pair.1 = 2 { it := pair.0 }`,
    `  action copy(entry in { { n: 1, it }, { it: ${value()}, n: 2 } }) when self = n1 and entry.n = 2 { it := entry.it }`,
    `  on Ask when msg.it != ${value()} { it := msg.it }`,
    "  on Tell from sender when msg.n = 0 { heard := heard union { p for p in Node where p = sender } }",
    "}",
    `define holders(v: ${type()}, k: Int) = ${cost} and count(q in Node where q.it = v and q notin q.heard) in {k, copies(Ask {})}`,
    `invariant Held: ${times(dice.one([2, 2, 2, 16, 17]), (at) => `holders(value0, ${at})`).join(" or ")}`,
    ...times(dice.one([8, 8, 40]), (at) => `invariant Claim${at}: ${claim()}`),
    ...times(
      dice.one([2, 2, 32, 33]),
      (at) => `invariant At${at}: exists p in Node: p.pc = ${dice.one(counter.values)}`,
    ),
  ].join("\n");
}

/** The type of a variable that selects actions, and some of its values. */
function programCounter(dice: Dice): { readonly type: string; readonly values: readonly string[] } {
  const low = dice.one([0, -5, 2 ** 31 - 40]);
  const high = low + dice.one([4, 32, 33, 2 ** 16, 2 ** 16 + 1]) - 1;
  const numbers = {
    type: `${low}..${high}`,
    values: [low, high, ...times(4, () => dice.between(low, high))].map(String),
  };
  const cases = times(dice.one([3, 34]), (at) => `Phase${at}`);
  return dice.one([
    numbers,
    numbers,
    { type: cases.join(" | "), values: cases.slice(-4) },
    { type: "Option<Bool>", values: ["None", "None", "Some(True)"] },
  ]);
}

/** Compares the evaluators along a walk of at most `length` steps from each initial state. */
export function walkDifferences(dice: Dice, text: string, length: number): readonly string[] {
  const model = modelIn(text);
  if (limitsOf(model).length > 0) throw new NothingCompared("the state is too large for the engine");
  const machine = createMachine(model);
  const states = machine.initialStates().states.flatMap((start) => {
    const path = [start];
    for (let work = 0; path.length <= length && work < maxSuccessors; ) {
      const { steps } = machine.expand(path.at(-1)!);
      if (steps.length === 0) break;
      work += steps.length;
      path.push(dice.one(steps).target);
    }
    return path;
  });
  // A search enlarges a network whose capacity is large or unlimited, so it can have any number of slots.
  const slots = model.networks.map(({ capacity = Infinity }) => (capacity > 64 ? dice.one([8, 256, 257]) : undefined));
  try {
    const { difference } = compare(model, states.length, slots, undefined, states);
    return difference ? [`engine: ${difference}`] : [];
  } catch (error) {
    throw isOutOfMemoryError(error) ? new NothingCompared("a check would fall back to the interpreter") : error;
  }
}
