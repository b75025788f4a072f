/**
 * Generates small protocols that are rich in dead data: processes go through phases, keep scratch variables, and ignore
 * late messages. What they do shows in the global `seen`, about which the properties ask.
 */
import { overflowClause } from "../overflow-clause.ts";
import { type Dice, rolled } from "../soundness/dice.ts";

export const protocolOf = (seed: number, run: number): string => rolled(writeProtocol, seed, run);

/** In these protocols `Ask` is a handshake, which clients may take too. Sometimes `Answer` is one as well. */
export const handshakesOf = (seed: number, run: number): string =>
  rolled((dice) => writeProtocol(dice, dice.chance(35) ? ["Ask", "Answer"] : ["Ask"]), seed, run);

function writeNetwork(dice: Dice): string[] {
  const discipline = dice.one(["set", "set", "fifo", ...Array<string>(6).fill("unordered")]);
  const overflow = dice.one(["error", "drop", "block", "block", "bound"]);
  const size = overflow === "error" ? dice.between(2, 5) : dice.between(1, 2);
  const isUnbounded = discipline === "set" && dice.chance(85);
  const faults = ["restart { total: 1 }", "crash { total: 1 }", "pause { total: 1 }", "partition { total: 1 }"];
  if (discipline !== "set") faults.push("duplication { total: 1 }", "disconnect { total: 1 }");
  return [
    `network ${discipline}${isUnbounded ? "" : ` capacity ${size}${dice.chance(15) ? " each" : ""}${overflowClause(overflow)}`}`,
    ...(dice.chance(45) ? [`fault ${dice.chance(30) ? faults[0] : dice.one(faults)}`] : []),
    ...(discipline !== "set" && dice.chance(overflow === "drop" ? 60 : 20)
      ? [dice.chance(75) ? "fault loss" : "fault loss { total: 1 }"]
      : []),
  ];
}

function writeHandshakes(dice: Dice, handshakes: readonly string[]): string[] {
  const fault = dice.one(["restart { total: 1 }", "partition { total: 1 }", "byzantine { atOnce: 1 }"]);
  if (handshakes.includes("Answer")) return ["network unordered capacity 0", ...dice.some([`fault ${fault}`], 40)];
  return ["network unordered capacity 0 carries Ask", ...writeNetwork(dice)];
}

function writeProcess(
  dice: Dice,
  header: string,
  peer: string,
  [sent, ...received]: readonly string[],
  handshakes: readonly string[],
): string[] {
  const small = () => dice.between(0, 2);
  let locals = 0;
  const number = (names: readonly string[]): string =>
    dice.one([`${small()}`, `${small()}`, "phase", "x", "y", ...names, ...names]);
  const term = (names: readonly string[]): string =>
    dice.chance(70)
      ? number(names)
      : dice.one([
          "kept",
          `down(${number(names)})`,
          `(let held = ${number(names)} in if held = 1 then y else held)`,
          "fold(most: 0..2 = 0 for item in [x, phase]: max(most, item))",
          "min(len(closure({(x, 1), (1, 1)})), 2)",
          "min(len(s), 2)",
          "table[True]",
          `(${number(names)} + 1) mod 3`,
          `max(x, ${number(names)})`,
          `either(${number(names)})`,
        ]);
  const condition = (names: readonly string[]): string =>
    dice.made(
      [
        [8, () => `phase ${dice.one(["=", "=", "<", ">", "≠"])} ${dice.one([small(), ...names])}`],
        [3, () => `${dice.one(["x", "y", ...names])} ${dice.one(["=", "≤", "≠"])} ${term(names)}`],
        [1, () => dice.one(["mode = Busy", "phase ∈ {0, 2}", "¬(1 ∈ s)", "2 div (2 - y) = 1"])],
        [3, () => `(${condition(names)} ${dice.one(["∧", "∧", "∨", "→"])} ${condition(names)})`],
      ],
      () => "True",
    );
  const block = (names: readonly string[], depth: number): string =>
    Array.from({ length: dice.between(1, 2) }, () => statement(names, depth)).join("\n");
  const statement = (names: readonly string[], depth: number): string => {
    const local = `k${locals++}`;
    const inner = (...more: string[]) => `{\n${block([...names, ...more], depth - 1)}\n}`;
    return dice.made(
      [
        [8, () => `${dice.one(["x", "y"])} := ${term(names)}`],
        [8, () => `seen := ${dice.chance(50) ? term(names) : `(2 * seen + ${term(names)}) mod 5`}`],
        [
          2,
          () => dice.one([`insert ${number(names)} into s`, "s := {}", `table[${dice.one(["True", "False"])}] := 2`]),
        ],
        [
          2,
          () =>
            dice.one([
              "mode := Busy",
              "mode := Idle",
              `phase := max(phase, ${number(names)})`,
              `note(${number(names)})`,
            ]),
        ],
        [1, () => dice.one(["y += 1", `require ${condition(names)}`, `assert ${condition(names)}, "random"`])],
        [1, () => `if ${condition(names)} { return }`],
        [4 * depth, () => `if ${condition(names)} ${inner()}${dice.chance(40) ? ` else ${inner()}` : ""}`],
        [depth, () => `match mode {\nIdle ${inner()}\nBusy ${inner()}\n}`],
        [depth, () => `${dice.one(["for", "pick"])} ${local} in ${dice.one(["1..2", "1..phase"])} ${inner(local)}`],
        [
          depth,
          () => `var ${local}: 0..2 = 0\nif ${condition(names)} { ${local} := ${term(names)} }\n${block([local], 0)}`,
        ],
        [depth, () => `let ${local} = ${term(names)}\n${block([...names, local], depth - 1)}`],
      ],
      () => "x := 0",
    );
  };
  const send = () => {
    const message = `${sent} { n: ${number([])}, pad: 0 }`;
    if (!handshakes.includes(sent!)) return `broadcast ${message} to ${peer}`;
    const takers = received.includes(sent!) && header.includes("[") && dice.chance(40) ? "Client" : peer;
    return `pick taker in ${takers} { send ${message} to taker }`;
  };
  const own = header.includes("ordered") ? ["index(self)"] : [];
  const bound = (names: readonly string[]) => (dice.chance(10) ? ` bound ${condition(names)}` : "");
  const advance = (phase: number) => [
    `action leave${phase} when ${dice.chance(15) ? `${condition(own)} ∧ ` : ""}phase = ${phase}${bound(own)} {`,
    ...(dice.chance(50) ? [`pick choice in 0..2 { ${dice.one(["x", "y"])} := choice }`] : []),
    ...(dice.chance(65) ? [send()] : []),
    `phase := ${(phase + 1) % 3}`,
    ...(dice.chance(60) ? [block(own, 1)] : []),
    "}",
  ];
  const names = ["msg.n", ...own];
  const replies = handshakes.length > 0 && !handshakes.includes(sent!) && dice.chance(50);
  const moves = handshakes.length > 0 && dice.chance(50) ? `\nphase := ${small()}` : "";
  const effect = `{\n${block(names, 1)}${replies ? `\n${send()}` : ""}${moves}\n}`;
  const guard = dice.chance(40) ? ` when ${condition(names)}` : "";
  const storage = () => dice.one(["durable", "volatile"]);
  return [
    `process ${header} {`,
    ...["phase", "x", "y"].map((name) => `${storage()} ${name}: 0..2 = ${name === "phase" ? 0 : small()}`),
    `${storage()} s: Set<0..2> = {}`,
    "durable table: Map<Bool, 1..2> = { key: 2 for key in Bool }",
    `${storage()} mode: Mode = Idle`,
    "define kept = y",
    "define down(v: 0..2): 0..2 = if v = 0 then x else down(v - 1)",
    "define either(v: 0..2) = if phase = 1 then x else v",
    "procedure note(v: 0..2) { if v = 0 { return }\ny := v }",
    ...(dice.chance(12) ? [0, 1, 2] : [0, 1]).flatMap(advance),
    ...received.map(
      (one) =>
        `on ${one}${guard}${bound(names)} ${dice.chance(guard ? 50 : 90) ? `{ if ${condition(names)} ${effect} }` : effect}`,
    ),
    "}",
  ];
}

function writeProtocol(dice: Dice, handshakes: readonly string[] = []): string {
  // A wide field makes the engine store a `set` network in slots instead of a bitset.
  const fields = `{ n: 0..2, pad: 0..${dice.one([0, 1, 1000])} }`;
  const refines = dice.chance(15);
  const shares = dice.chance(12);
  const lines = [
    "model Random",
    "type Mode = Idle | Busy",
    "state seen: 0..4 = 0",
    `message Ask ${fields} from Client to ${handshakes.length > 0 ? "Client | Server" : "Server"}`,
    `message Answer ${fields} from Server to Client`,
    ...(handshakes.length > 0 ? writeHandshakes(dice, handshakes) : writeNetwork(dice)),
    ...writeProcess(
      dice,
      `Client as ${dice.one(["c", "c", "c", "c[1..2]", "c[1..2] ordered"])}`,
      "Server",
      ["Ask", "Answer", ...handshakes.slice(0, 1)],
      handshakes,
    ),
    ...writeProcess(dice, "Server as server", "Client", ["Answer", "Ask"], handshakes).map((line) =>
      shares ? line.replace(/^\w+ x:/, "shared x:") : line,
    ),
    ...[1, 2, 3, 4].flatMap((value) =>
      [0, 1, 2].map((phase) => `reachable Seen${value}In${phase}: seen = ${value} ∧ server.phase = ${phase}`),
    ),
    "reachable Skips: seen > old(seen) + 1 ∧ server.phase = old(server.phase)",
    ...dice.some(
      [
        `invariant Never: seen ≠ ${dice.between(1, 4)}`,
        "invariant Reads: server.phase = 2 → server.kept ≠ 2",
        "invariant Quiet: seen = 1 → ¬inFlight(Ask { n: 1 })",
        "step invariant Grows: seen ≥ old(seen)",
        "step invariant Ends: old(server.phase = 2 ∧ ∀ p ∈ Client: p.phase = 2) → seen ≠ old(seen)",
        "constraint seen ≠ 3",
      ],
      10,
    ),
    dice.one([
      "",
      "terminal when True",
      ...Array<string>(2).fill("terminal when server.phase = 2 ∧ ∀ p ∈ Client: p.phase = 2"),
    ]),
    ...(shares ? [`action other when seen = 1 { ${dice.one(["seen := 2 + server.x", "server.x := 2"])} }`] : []),
    ...(refines
      ? [
          `refines Dial with { shown = ${dice.one(["seen", "server.y"])} }`,
          "model Dial",
          "state shown: 0..4 in 0..2",
          "action turn(next in 0..4) when next ≠ shown - 2 { shown := next }",
        ]
      : []),
  ];
  return `${lines.join("\n")}\n`;
}
