/**
 * Generates random non-terminating models with three to five symmetric processes. The processes take turns, refer to
 * each other and send messages, so a cycle among orbits permutes them. Fairness applies to each process, and formulas
 * quantify over zero, one or two processes.
 */
import { type Dice, rolled } from "../../../../fuzz/soundness/dice.ts";

/** Returns model number `run` for `seed`. */
export const symmetricModel = (seed: number, run: number): string =>
  rolled(run % 3 === 0 ? writeModel : writeTurns, seed, run);

/** A feature that a model has in addition to each member's counter. In `conditions`, @ and # stand for two members. */
interface Trait {
  readonly declared?: string;
  readonly own: string;
  readonly guards: readonly string[];
  readonly fair: readonly string[];
  readonly conditions: readonly string[];
}

const traitsOf = (dice: Dice): readonly Trait[] => [
  {
    declared: "state flag: Bool = False",
    own: `action flip when ${dice.one(["x = 0", "x > 0", "flag ∨ x > 0"])} { flag := ¬flag }`,
    guards: ["flag", "¬flag"],
    fair: ["Node.flip"],
    conditions: ["flag"],
  },
  {
    declared: "state turn: Node in Node",
    own: `action pass(q in Node) when turn = self ∧ ${dice.one(["True", "q.x = x", "q.x = 0", "q.x ≥ x"])} { turn := q }`,
    guards: ["turn = self", "turn ≠ self"],
    fair: ["Node.pass", "Node.pass for each q"],
    conditions: ["turn = @", "turn.x = 0"],
  },
  {
    declared: "state busy: Set<Node> = {}",
    own: `action enter when len(busy) < ${dice.between(1, 2)} { insert self into busy }
  action leave(q in Node) when self ∈ busy { busy := ${dice.one(["busy minus {self}", "(busy minus {self}) ∪ {q}"])} }`,
    guards: ["self ∈ busy", "busy = {}"],
    fair: ["Node.enter", "Node.leave", "Node.leave for each q"],
    conditions: ["@ ∈ busy", "busy = {}"],
  },
  {
    declared: "state first: Node in Node\nstate second: Node in Node",
    own: `action join when ${dice.one(["self ≠ second", "self = first", "self ≠ first ∧ self ≠ second"])} { first := second; second := self }`,
    guards: ["first = self", "second ≠ self"],
    fair: ["Node.join"],
    conditions: ["first = @", "first = @ ∧ second = #"],
  },
  {
    declared: `message Ping from Node to Node
network ${dice.one(["unordered", "fifo"])} capacity 1 overflow ${dice.one(["block", "block", "bound"])}`,
    own: `action ping(q in Node) when x > 0 { send Ping to q }
  on Ping { ${dice.one(["x := 0", "x := 1", "reply Ping"])} }`,
    guards: [],
    fair: ["Node.ping for each q", "deliver Ping", "deliver Ping for each to", "deliver Ping for each from, to"],
    conditions: [],
  },
  {
    declared: "type Value = symmetric v[1..3]\nstate value: Value in Value",
    own: "action write(v in Value) when x > 0 { value := v }",
    guards: [],
    fair: ["Node.write", "Node.write for each v"],
    conditions: [],
  },
  { declared: "fault crash { atOnce: 1 }", own: "", guards: [], fair: ["restart"], conditions: ["up(@)"] },
];

function writeModel(dice: Dice): string {
  const count = dice.one([3, 3, 3, 4, 4, 5]);
  const all = traitsOf(dice);
  const traits = [...new Set(Array.from({ length: count === 3 ? dice.between(1, 2) : 1 }, () => dice.one(all)))];
  const most = traits.length > 1 || count > 3 ? 1 : 2;
  const guards = [
    "True",
    "(∀ q ∈ Node: q.x ≥ x)",
    "(∃ q ∈ Node: q ≠ self ∧ q.x = x)",
    ...traits.flatMap((one) => one.guards),
  ];
  const strength = () => dice.one(["weak", "strong"]);
  const fair = ["Node", "Node.rise", "Node.fall", ...traits.flatMap((one) => one.fair)];
  const conditions = [
    "@.x = 0",
    "@.x > #.x",
    "∀ r ∈ Node: r.x ≤ @.x",
    "enabled(@.rise)",
    "∃ r ∈ Node: r.x > 0",
    ...traits.flatMap((one) => one.conditions),
  ];
  const crowded = `count(q in Node where q.x > 0) < ${count - 1}`;
  const hasValues = traits.some(({ own }) => own.includes("Value"));
  return [
    "model Crowd",
    ...traits.map(({ declared }) => declared),
    `process Node as n[1..${count}] {`,
    `  shared x: 0..${most} ${dice.one(["= 0", "= 0", "in 0..1"])}`,
    `  action rise when x < ${most} ∧ ${dice.one(guards)} ${dice.chance(10) ? `bound ${crowded} ` : ""}{ x += 1 }`,
    `  action fall when ${dice.one(["x > 0", `x = ${most}`, "True"])} ∧ ${dice.one(guards)} { x := 0 }`,
    ...traits.map(({ own }) => `  ${own}`),
    "}",
    ...(dice.chance(10) ? [`constraint ${crowded}`] : []),
    ...dice.some(fair, dice.one([40, 75, 100])).map((target) => `fair ${strength()} ${target}`),
    ...claims(dice, conditions, count),
    ...(hasValues && dice.chance(50) ? ["property Written: ∀ v ∈ Value: □ ◇ value = v"] : []),
    "terminal when True",
    ...(dice.chance(25)
      ? [
          "refines Lamps with { Node.lit = x > 0 }",
          "model Lamps",
          `process Node as n[1..${count}] { shared lit: Bool in Bool action light { lit := True } action dim { lit := False } }`,
          `fair ${strength()} ${dice.one(["Node", "Node.light", "Node.dim"])}`,
        ]
      : []),
    "",
  ].join("\n");
}

/**
 * Generates quantifiers under and between temporal operators. The members take turns, so a condition that eventually
 * holds for each member never holds for all at once. A member tracked for one property is tracked for all, so all
 * properties have the same shape.
 */
function writeTurns(dice: Dice): string {
  const sign = () => dice.one(["□", "◇", "□", "◇", "¬", "□ ◇", "◇ □", "¬ ◇", "¬ □", ""]);
  const bodies = [
    "□ @",
    "◇ @",
    "□ ◇ @",
    "@ ∧ ◇ @",
    "@ ∨ □ @",
    "@ until @",
    "@ ∧ ◇ True",
    "@ ⇝ @",
    "∃ q ∈ Node: q ≠ p ∧ ◇ (q.inside ∧ @)",
  ];
  const inner = () => `${sign()} (${dice.one(["∀", "∃"])} p ∈ Node: ${dice.one(bodies)})`;
  const shape = dice.chance(65) ? inner() : `(${inner()}) ${dice.one(["→", "∨", "∧", "until"])} (${inner()})`;
  const atom = () => dice.one(["", "¬"]) + dice.one(["p.inside", "p.inside", "(latest = p)", "free"]);
  const kind = dice.one(["property", "possible"]);
  return [
    "model Turns",
    "state latest: Node in Node",
    `process Node as n[1..${dice.between(3, 4)}] {`,
    "  shared inside: Bool = False",
    `  action enter when free ${dice.one(["", "", "∧ latest ≠ self ", "bound latest ≠ self "])}{ inside := True }`,
    "  action leave when inside { inside := False; latest := self }",
    "}",
    "define free = ∀ r ∈ Node: ¬r.inside",
    `fair ${dice.one(["weak", "strong", "strong"])} Node`,
    ...[1, 2, 3, 4, 5].map((number) => `${kind} P${number}: ${shape.replaceAll("@", atom)}`),
  ].join("\n");
}

function claims(dice: Dice, conditions: readonly string[], count: number): readonly string[] {
  const names = ["p", "q"].slice(0, dice.one([0, 1, 1, 1, count > 3 ? 2 : 1]));
  const atom = (): string => {
    const [one = "a", other = "b"] = dice.chance(50) ? names : names.toReversed();
    const text = dice.one(conditions);
    const free = [...(text.includes("@") ? [one] : []), ...(text.includes("#") ? [other] : [])].filter(
      (name) => !names.includes(name),
    );
    const head = free.length > 0 ? `∃ ${free.join(", ")} ∈ Node: ` : "";
    return `${dice.one(["", "¬"])}(${head}${text.replaceAll("@", one).replaceAll("#", other)})`;
  };
  const formula = (depth: number): string =>
    dice.one([
      () => `□ ◇ ${atom()}`,
      () => `◇ □ ${atom()}`,
      () => `◇ ${atom()}`,
      () => `${atom()} ⇝ ${atom()}`,
      () => `□ (${atom()} → (${atom()} until ${atom()}))`,
      () => `□ ◇ taken(${names[0] ?? "Node"}.${dice.one(["rise", "fall"])})`,
      () => (depth > 0 ? `(${formula(0)}) ${dice.one(["→", "∨", "∧"])} (${formula(0)})` : `□ ${atom()}`),
    ])();
  const about = (sign: string) => (names.length > 0 ? `${sign} ${names.join(", ")} ∈ Node: ` : "");
  return [1, 2, 3].map((number) =>
    dice.made(
      [
        [20, () => `property P${number}: ${about("∀")}${formula(1)}`],
        [3, () => `property P${number}: □ ${about("∀")}${atom()} → ◇ ${atom()}`],
        [3, () => `property P${number}: ¬(${about("∃")}${formula(1)})`],
        [count === 3 ? 1 : 0, () => `property P${number}: ${about("∃")}${formula(0)}`],
        [4, () => `possible P${number}: ${about("∃")}${formula(1)}`],
        [3, () => `invariant P${number}: ${about("∀")}canReach(${atom()} ∧ ${atom()})`],
      ],
      () => "",
    ),
  );
}
