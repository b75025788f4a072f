/**
 * Random models whose loops send, on each kind of network. Many of the loops change what later iterations send. Their
 * invariants have messages with computed fields, and majorities of a set that changes.
 */
import { type Dice, rolled } from "../../../fuzz/soundness/dice.ts";
import { subjectOf } from "../../../unit/prover/subject.ts";
import { compareModel } from "./compare-model.ts";

export const networks = [
  "set",
  "unordered capacity 9",
  "fifo capacity 9",
  "unordered capacity 2 overflow drop",
  "fifo capacity 2 overflow drop",
  "unordered capacity 4 overflow block",
];

function writeLoop(dice: Dice): string {
  const one = (...texts: readonly string[]) => dice.one(texts);
  const send = (name: string) =>
    one(
      `send Note { n: ${one(name, name, `N - ${name}`, "x", "count", "1")} } to ${one("peer", "self")}`,
      `send Note { n: ${name} } to peer`,
      one(`broadcast Note { n: ${name} }`, "send Ping to peer", `tell(${name}, peer)`),
    );
  const change = (name: string) => one(`count := ${name}`, "count := N - count", "log := []");
  const condition = (name: string) =>
    one(`${name} ≠ x`, `${name} > 0`, `count = ${name}`, `count > 0 ∧ ${name} < N`, "count = 0 ∨ x = 0", "log ≠ []");
  const statement = (name: string): string =>
    dice.made(
      [
        [5, () => send(name)],
        [3, () => `if ${condition(name)} { ${statement(name)} }`],
        [2, () => `if ${condition(name)} { ${send(name)} } else { ${one(send(name), change(name))} }`],
        [1, () => `pick k in 0..${name} { ${send("k")} }`],
        [name === "i" ? 3 : 0, () => `for j in ${one("0..i", "log", "0..1", "count..1")} { ${statement("j")} }`],
      ],
      () => send(name),
    );
  const domain = one("log", "log", "0..N", "x..N", "bag", "{ x, 1 }", "log where i ≠ count");
  const body = [statement("i"), ...dice.some([change("i"), send("i")], 30)];
  return `for i in ${domain} { ${(dice.chance(50) ? body : body.toReversed()).join("; ")} }`;
}

function writeInvariant(dice: Dice): string {
  const one = (...texts: readonly string[]) => dice.one(texts);
  const set = () => one("p.group", "q.group", "p.group ∪ {q}", "q.group ∖ {p}", "{p}", "Node ∖ p.group");
  const field = () => one("p.count", "N - q.count", "len(p.log)", "(if p = q then 0 else x)");
  return `∀ p, q ∈ Node: ${one(
    `isQuorum(${set()}, ${set()})`,
    `isQuorum(${set()}, ${set()}) → isQuorum(${one("Node", set())}, ${set()})`,
    `∀ n ∈ Item: inFlight(Note { n }) ∧ n = ${field()} → ${one("p = q", "n > 0")}`,
    `copies(Note to p) + copies(${one("Ping", "Note { n: x }")}) ${one("≤", "<", "≥", ">")} ${one("1", "2", "(if p = q then 1 else 0)")}`,
    `¬inFlight(View { view: { group: ${set()}, n: ${field()} } })`,
    `∀ v ∈ Views: inFlight(View { view: v } from p) → ${one("q ∈ v.group", "isQuorum({q}, v.group)")}`,
  )}`;
}

function writeModel(dice: Dice, network: string): string {
  const log = dice.one(["[1, 0, 1]", "[N, N]", "[N, 0]", "[1]"]);
  return `model Sends
param N = 2
param Nodes = 2
assume N ≥ 1 ∧ N ≤ 2 ∧ Nodes ≤ ${network.includes("fifo") ? 2 : 3}
type Item = 0..N
type Views = { group: Set<Node>, n: Item }
message Note { n: Item } from Node to Node
message Ping from Node to Node
message View { view: Views } from Node to Node
network ${network}
state x: Item ∈ Item
process Node as node[1..Nodes] {
  durable count: Item = ${dice.one(["0", "1"])}
  durable log: Seq<Item, N + 2> = ${log}
  durable bag: Bag<Item, 3> = {1, 1, 0}
  durable group: Set<Node> ∈ subsets(Node)
  procedure tell(k: Int, peer: Node) { if k = x { return }; send Note { n: k } to peer }
${[0, 1, 2].map((at) => `  action a${at}(peer in Node) { ${writeLoop(dice)} }`).join("\n")}
  action show(peer in Node) { send View { view: { group, n: count } } to peer }
  on Note { count := msg.n }
  on Ping { }
  on View { group := msg.view.group }
}
${[0, 1, 2].map((at) => `invariant I${at}: ${writeInvariant(dice)}`).join("\n")}
`;
}

export const sendModel = (seed: number, run: number): string =>
  rolled((dice) => writeModel(dice, networks[run % networks.length]!), seed, run);

export const compareSendModel = (text: string, seed: number) =>
  compareModel(subjectOf(text), { seed, length: 2 }).catch((cause: Error) =>
    Promise.reject(new Error(`${cause.message}\nin:\n${text}`, { cause })),
  );
