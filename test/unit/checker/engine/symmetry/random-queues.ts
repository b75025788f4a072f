/**
 * Generates small random models with FIFO networks. Their processes remember little and send freely, so many states
 * differ only in the order of a channel, or in which channel or network holds a message.
 */
import { type Dice, rolled } from "../../../../fuzz/soundness/dice.ts";

/** Returns model number `run` for `seed`. */
export const queueModel = (seed: number, run: number): string => rolled(writeModel, seed, run);

/** The fields of a message, and their values in terms of `i in 0..1` and the receiver `q`. Wide ones span cells. */
const contents = [
  ["n: 0..1", "n: i"],
  ["n: 0..1", "n: i"],
  ["who: Node", "who: if i = 0 then self else q"],
  ["who: Set<Node>", "who: if i = 0 then {self} else Node minus {self}"],
  ["n: 0..999999999, who: Option<Node>", "n: 999999999, who: if i = 0 then None else Some(self)"],
  ["a: 0..999999999, b: 0..999999999, c: 0..999999999", "a: 7, b: 7 * i, c: 999999999 * i"],
] as const;

const faults = ["loss { total: 1 }", "duplication { total: 1 }", "restart { total: 1 }", "disconnect { total: 1 }"];

function writeModel(dice: Dice): string {
  const hasPeers = dice.chance(50);
  const [fields, values] = dice.one(contents.filter(([, text]) => hasPeers || !text.includes(" q")));
  const receiver = hasPeers ? "Node" : "Server";
  const network = (discipline: string): string =>
    `network ${discipline} capacity ${dice.one(["2", "3", "4", "2 each", "3 each"])} overflow ${dice.one(["block", "bound", "drop"])}`;
  const handler = `on Ask { ${dice.one(["", "reply Answer", "reply Answer", "reply Answer; reply Answer"])} }`;
  const networks = dice.chance(30)
    ? [`${network("fifo")} carries Ask`, `${network(dice.one(["fifo", "fifo", "unordered"]))} carries Answer`]
    : [network("fifo")];
  const isBroadcast = !values.includes(" q") && dice.chance(25);
  return [
    "model Queues",
    `message Ask { ${fields} } from Node to ${receiver}`,
    `message Answer from ${receiver} to Node`,
    ...networks,
    `param Most = ${dice.one([2, 3, 3])}`,
    "state asked: 0..Most = 0",
    `process Node as n[1..${dice.one([2, 2, 3, 4, 4, 5])}] {`,
    "  volatile heard: Bool = False",
    `  action ask(i in 0..1${isBroadcast ? "" : `, q in ${receiver}`}) when asked < Most {`,
    `    asked += 1; send Ask { ${values} } to ${isBroadcast ? receiver : "q"}`,
    "  }",
    `  on Answer { ${dice.one(["", "heard := True"])} }`,
    hasPeers ? `  ${handler}` : "",
    "}",
    hasPeers ? "" : `process Server as s[1..${dice.between(1, 2)}] { ${handler} }`,
    ...dice.some(faults, 15).map((fault) => `fault ${fault}`),
    "terminal when True",
  ].join("\n");
}
