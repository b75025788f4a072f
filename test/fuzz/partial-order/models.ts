/**
 * Generates small models of loosely coupled processes, in which the reduction leaves out many steps. Each model has at
 * most one source of errors, so that an easy error cannot hide a missed one.
 */
import { type Dice, rolled } from "../soundness/dice.ts";

export const looseModelOf = (seed: number, run: number): string => rolled(writeModel, seed, run);

type Hazard = "none" | "overflow" | "assertion" | "range" | "guard" | "order";

function writeNetwork(dice: Dice, hazard: Hazard): string {
  const discipline = dice.one(["fifo", "fifo", "unordered"]);
  const capacity = `capacity ${dice.one(["1 each", "1 each", "2 each", "2", "3", "4"])}`;
  if (hazard === "overflow") return `${discipline} ${capacity}`;
  if (dice.chance(20)) return dice.one(["set", "unordered capacity 0"]);
  return `${discipline} ${capacity} overflow ${dice.one(["block", "block", "drop", "bound"])}`;
}

/** The order of the keys matters unless the assignment changes nothing. */
const scan = `procedure scan(how: 0..1) {
  for key in Key { if key = first { return }; if how = 0 { a.flag := True } else { insert 1 into pool } }
}`;

/** `peers` are expressions for the processes that this one may send to. */
function writeProcess(dice: Dice, header: string, peers: readonly string[], hazard: Hazard, network: string): string[] {
  const isHandshake = network.endsWith("capacity 0");
  const small = () => dice.between(0, 2);
  const message = () => dice.one(["M", "M", "N"]);
  const query = () => `sent(${message()}${dice.one(["", ` to ${peers[0]}`])})`;
  const condition = () =>
    dice.made(
      [
        [6, () => `${dice.one(["v", "w", "pc"])} ${dice.one(["=", "≠", "≤"])} ${small()}`],
        [2, () => dice.one(["g = 0", `m[${small()}]`, "¬m[v]", "total > 0", "total ≠ 1", "len(pool) = 1"])],
        [2, () => dice.one(["a.flag", "¬a.flag", "isSet(1)", "(v = 0 ∨ g = 1)", "(∃ i ∈ 0..1: m[i])"])],
        [3, () => dice.one(["ticks ≥ 1", "ticks < 2", "v + ticks > 1", "1 - ticks ≥ v", "1 ∈ pool", "0 ∉ pool"])],
        [1, () => dice.one(["len(pool) < 1 + v", "(a.flag → ticks > 0)", "count(r in B where r.flag) ≤ v"])],
        [network === "set" ? 4 : 0, () => `${dice.one(["", "¬"])}${query()}`],
        [
          hazard === "guard" ? 6 : 0,
          () => `${dice.one(["[1, 2][g + v + 1]", "2 div (2 - w)", "2 div (2 - g)", "2 div g"])} > 0`,
        ],
      ],
      () => "True",
    );
  let locals = 0;
  const statement = (value: string): string =>
    dice.made(
      [
        [8, () => dice.one([`v := ${value}`, `v := ${small()}`, "v := (v + 1) mod 3", "w := v", `w := ${value}`])],
        [2, () => dice.one([`g := ${small()}`, "v := g", "m[v] := True", `mark(${small()})`, "m[0] := False"])],
        [2, () => dice.one([`insert ${value} into pool`, "a.flag := True", "a.flag := True", "a.flag := False"])],
        [3, () => dice.one(["ticks += 1", "ticks += 1", "ticks -= 1", "flag := True", "flag := False"])],
        [hazard === "range" ? 8 : 0, () => dice.one(["total += 1", "total += 1", `total += ${value}`, "total -= 1"])],
        [3, () => `if ${condition()} { ${statement(value)} }`],
        [1, () => `require ${condition()}`],
        [1, () => `pick k${++locals} in 0..1 { ${statement(`k${locals}`)} }`],
        [1, () => `for k${++locals} in ${dice.one(["0..1", "1..v"])} { m[k${locals}] := ¬m[k${locals}] }`],
        [hazard === "order" ? 3 : 0, () => `scan(${dice.between(0, 1)})`],
        [hazard === "assertion" ? 5 : 0, () => `assert ${condition()} ∨ ${condition()} ∨ ${condition()}, "random"`],
      ],
      () => "v := 0",
    );
  const send = () => {
    const varying = peers.includes("b1") ? ["(if v = 0 then b1 else b2)", "B[1 + v mod 2]"] : [];
    const to = dice.one([...peers, ...varying]);
    return `send ${message()} { k: ${dice.one(["v", "0", "1"])} } to ${to}`;
  };
  // Two messages on one route can overtake each other in an unordered network.
  const sendsTwice = dice.chance(20);
  const length = sendsTwice ? 2 : dice.between(1, 2);
  const step = (at: number) => {
    const hasParameter = dice.chance(12);
    const guard = [`pc = ${at}`, ...dice.some([condition()], 35)];
    return [
      `action go${at}${hasParameter ? `(p in ${dice.one(["0..1", "0..v"])})` : ""}`,
      `when ${(dice.chance(25) ? guard.reverse() : guard).join(" ∧ ")}${dice.chance(12) ? ` bound ${condition()}` : ""} {`,
      `pc := ${at + 1 === length && dice.chance(8) ? 0 : at + 1};`,
      [
        ...dice.some([statement(hasParameter ? "p" : "1")], 70),
        ...(sendsTwice ? [`send M { k: ${at + 1} } to ${peers.at(-1)}`] : dice.some([send()], 60)),
        ...dice.some([`require ${condition()}`], 10),
      ].join("; "),
      "}",
    ].join(" ");
  };
  const handler = (name: string) => {
    const guard = dice.chance(30) ? ` when ${dice.one(["pc > 0", "msg.k ≠ v", condition()])}` : "";
    const reply = !isHandshake && dice.chance(25) ? `; if ¬replied { replied := True; ${send()} }` : "";
    return `on ${name}${guard} { ${dice.chance(25) ? "w := (2 * w + msg.k) mod 3" : statement("msg.k")}${reply} }`;
  };
  return [
    `process ${header} {`,
    "durable pc: 0..2 = 0",
    "volatile v: 0..2 = 0",
    "durable w: 0..2 = 0",
    "durable replied: Bool = False",
    "shared flag: Bool = False",
    "procedure mark(i: 0..2) { m[i] := True }",
    ...(hazard === "order" ? [scan] : []),
    ...Array.from({ length }, (_, at) => step(at)),
    ...["M", "N"].map(handler),
    // A step that can always be taken, and changes nothing else, tempts the search to put off all others.
    ...dice.some(["durable phase: Bool = False\naction spin { phase := ¬phase }"], 12),
    ...dice.some(["durable timer alarm: 0..1\naction arm when pc = 0 ∧ alarm = None { start alarm }"], 4),
    "}",
  ];
}

function writeModel(dice: Dice): string {
  const hazard = dice.one<Hazard>(["none", "none", "none", "none", "overflow", "assertion", "range", "guard", "order"]);
  const network = writeNetwork(dice, hazard);
  const others = dice.one(["single", "single", "ordered", "symmetric"]);
  const process = (header: string, ...peers: string[]) => writeProcess(dice, header, peers, hazard, network);
  const faults = ["crash { total: 1, of: A }", "restart { total: 1, of: A }", "pause { total: 1, of: A }"];
  if (/fifo|unordered capacity [^0]/.test(network)) faults.push("loss { total: 1 }", "loss { of: N }");
  return [
    "model Loose",
    "message M { k: 0..2 }",
    "message N { k: 0..2 }",
    `network ${network}`,
    `state g: 0..2 ${dice.chance(10) ? "in 0..1" : "= 0"}`,
    "state m: Map<0..2, Bool> = { i: False for i in 0..2 }",
    "state total: 0..3 = 1",
    "state ticks: -20..20 = 0",
    "state pool: Set<0..2> = {}",
    ...(hazard === "order" ? ["type Key = symmetric key[1..2]", "state first: Key in Key"] : []),
    "define isSet(i: 0..2) = m[i]",
    ...(others === "single"
      ? [...process("A as a", "b", "c"), ...process("B as b", "c", "a"), ...process("C as c", "a", "b")]
      : others === "ordered"
        ? [...process("A as a", "b1", "b2"), ...process("B as b[1..2] ordered", "B[3 - index(self)]", "a")]
        : [...process("A as a", "a"), ...process("B as b[1..2]", "a")]),
    ...dice.some([`fault ${dice.one(faults)}`], 20),
    ...dice.some([`constraint ${dice.one(["a.v + a.w < 3", "∀ p ∈ B: p.v < 2", "∀ p ∈ B: a.v + p.w < 2"])}`], 15),
  ].join("\n");
}
