/** Tests the verdicts of models in which a value meets a type other than its own, in both engines. */
import { describe, expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";

const [holds, violated, notLive, warned, modelError, invalid] = [0, 12, 13, 15, 75, 150];

/** Checks the exit code of both engines, and returns what the last one prints. */
async function expectExit(model: string, exit: number): Promise<string> {
  let printed = "";
  for (const engine of ["interpreter", "compiled"]) {
    const session = createSession(200);
    session.files.set("m.spec", `${model}\nterminal when True`);
    const { code, text } = await session.run(["m.spec", "--engine", engine]);
    expect(code, `${engine}: ${text}`).toBe(exit);
    printed = text;
  }
  return printed;
}

describe("isQuorum", () => {
  const ids = `model M
    type Id = 1..5
    type Rank = r[1..5] ordered
    param West: Set<Id> = {4, 5}
    state alive: Set<Id> in subsets(Id)
    state few: Set<1..2> = {1, 2}
    state far: Set<11..12> = {11}
    define east: Set<Id> = {1, 2}
    define north: Set<Id> = 1..2
    state me: Id = 1
    define isAlive(i: Id) = i ∈ alive
    define isListed(i: Int) = i ∈ alive
    state ballot: Small(voters: Set<1..3>) | Large(voters: Set<Id>) = Small({1, 2})
    define withFew(i: Id) = few ∪ {i}
    define zones: Map<Bool, Set<Id>> = { b: {1, 2} for b in Bool }
    define maybe: Option<Set<Id>> = Some({1, 2})
    define same(s: Set<Id>) = s
    define one(i: Id) = {i}`;

  it.each([
    "east",
    "West",
    "east ∩ alive",
    "alive ∩ east",
    "alive ∩ {1, 2}",
    "alive ∩ (1..2)",
    "(0..9) ∩ alive",
    "east ∪ {3}",
    "{1} ∪ east",
    "alive minus few",
    "(1..5) minus few minus alive",
    "few ∪ alive",
    "{ i for i in east where i ∈ alive }",
    "{ i for i in 1..5 where i ∈ alive }",
    "{ index(r) for r in Rank where index(r) ∈ alive }",
    "let s = east in s",
    "let s: Set<Id> = {1} in s",
    "if 1 ∈ alive then east else {1}",
    "match maybe { Some(s): s, None: {} }",
    "choose s in subsets(east) where len(s) = 2",
    "fold(s = {} for i in east: s ∪ {i})",
    "zones[True]",
    "same({1, 2})",
    "one(1)",
    "let s: Set<Id> = 1..2 in s",
    "north",
    "{ i for i in 1..5 where i ∈ alive } minus (6..7)",
    "{ i for i in 1..5 where i ∈ alive } ∩ (0..5)",
    "(1..5) minus {me}",
  ])("counts `%s` against the declared type", async (set) => {
    expect(await expectExit(`${ids} invariant I: isQuorum(${set}) = (len(${set}) ≥ 3)`, holds)).not.toContain(
      "quorum-whole",
    );
  });

  it("follows the assignments of a `var`", async () => {
    const action = `action a { var s = {}; for i in east { insert i into s }; assert not isQuorum(s), "two of five" }`;
    expect(await expectExit(`${ids} ${action}`, holds)).not.toContain("quorum-whole");
  });

  it.each([
    ["isQuorum(east ∩ alive)", violated],
    ["isQuorum({ (i, b) for i in east, b in Bool })", violated],
    ["isQuorum(alive, east) = (east ⊆ alive)", holds],
    ["isQuorum(alive, 4..6) = (West ⊆ alive)", holds],
    ["isQuorum(alive, {1, 5}) = ({1, 5} ⊆ alive)", holds],
    ["isQuorum(alive ∪ {5000}, {1, 5000, 9000}) = (1 ∈ alive)", holds],
    ["not isQuorum(alive, {}) ∧ not isQuorum({}, alive) ∧ not isQuorum({})", holds],
  ])("`%s` exits with %i", (formula, exit) => expectExit(`${ids} invariant I: ${formula}`, exit));

  it.each([
    ["isQuorum({1, 2})", "no declared type"],
    ["not isQuorum(few ∩ alive) ∧ not isQuorum(alive ∩ few)", "different types"],
    ["isQuorum(few ∪ far)", "different types"],
    ["isQuorum((1..3) minus {me})", "no declared type"],
    ["not isQuorum((1..2) ∩ {me, 2})", "different types"],
    ["isQuorum(if me = 1 then 1..2 else 1..1)", "no declared type"],
    ["isQuorum(let s = 1..2 in s)", "no declared type"],
    ["isQuorum({ i for i in 1..2 where i ∈ alive }) = (east ⊆ alive)", "different types"],
    ["isQuorum({ i for i in 1..2 where isAlive(i) }) = (east ⊆ alive)", "different types"],
    ["isQuorum({ i for i in 1..2 where Rank[i] < r3 })", "different types"],
    ["isQuorum({ i for i in 1..2 where [1, 1, 1][i] = 1 })", "different types"],
    ["isQuorum({ i for i in 1..2 where isListed(i) }) = (east ⊆ alive)", "different types"],
    ["isQuorum({ i for i in 1..2 where {i} ⊆ alive }) = (east ⊆ alive)", "different types"],
    ["isQuorum({ i for i in 1..2 where ∃ j ∈ alive: j = i }) = (east ⊆ alive)", "different types"],
    ["not isQuorum(({ s: few } with { s: east }).s)", "different types"],
    ["not isQuorum(ballot.voters)", "different types"],
    ["isQuorum({ i for i in 1..3 } minus alive) = (len((1..3) minus alive) ≥ 2)", "different types"],
    ["not isQuorum({ i for i in 1..2 } ∩ alive)", "different types"],
    ["not isQuorum({1, 2} ∩ alive)", "different types"],
    ["not isQuorum((1..2) ∩ alive)", "different types"],
    ["not isQuorum({1, 2} minus alive)", "different types"],
    ["isQuorum(withFew(5))", "different types"],
    ["isQuorum({ i for i in 2..3 where i = 2 } ∪ {1})", "no declared type"],
    ["not isQuorum(east ∪ {0})", "outside 1..5"],
  ])("rejects `%s`", async (formula, error) => {
    expect(await expectExit(`${ids} invariant I: ${formula}`, invalid)).toContain(error);
  });

  it.each(["stored", "stored ∩ voters"])("counts only the voters in `%s`", (set) =>
    expectExit(
      `model M
      type Server = symmetric s[1..4]
      state voters: Set<Server> in { s for s in subsets(Server) where len(s) = 3 }
      state stored: Set<Server> = {}
      action store(s in Server) { insert s into stored }
      invariant I: len(stored) ≥ 2 → isQuorum(${set}, voters)`,
      violated,
    ),
  );
});

describe("a mapping of `satisfies`", () => {
  const model = (mapping: string) => `theory T
    type Id
    state leaders: Set<Id>
    state term: Map<Id, 0..1>
    axiom One: ∀ p, q ∈ Id: p ∈ leaders ∧ q ∈ leaders ∧ term[p] = term[q] → p = q
    axiom Few: not isQuorum(leaders)
    model M
    state leading: Set<0..1> = {}
    state terms: Map<0..2, 0..5> = { i: 0 for i in 0..2 }
    action lead(i in 0..1) { insert i into leading }
    satisfies T with { ${mapping} }`;

  it.each([
    ["Id = 0..2, leaders = leading, term = terms", violated],
    ["Id = 1..2, leaders = leading, term = { i: 0 for i in 1..2 }", modelError],
    ["Id = 1..2, leaders = leading minus {0}, term = { i: 0 for i in 1..2 }", holds],
    ["Id = 1..2, leaders = {1}, term = terms", modelError],
    ["Id = 0..2, leaders = {1}, term = terms with { [1]: 2 }", modelError],
    ["Id = 0..2, leaders = {1}, term = terms", holds],
    ["Id = 0..2, leaders = leading, leaders = {}, term = terms", invalid],
    ["Id = 0..1, Id = 0..2, leaders = {}, term = terms", invalid],
  ])("`%s` exits with %i", (mapping, exit) => expectExit(model(mapping), exit));

  it("is an error if it is repeated", async () => {
    expect(await expectExit(model("Id = 0..2, leaders = {}, leaders = {}, term = terms"), invalid)).toContain(
      "mapped twice",
    );
  });
});

describe("the receiver of `reply`", () => {
  const model = (network: string, answer: string, inAdmin = "") => `model M
    message Ask
    message Grant
    network ${network}
    process Client as client { durable has: Bool = False  on Grant { has := True } }
    process Admin as admin {
      durable asked: Bool = False
      procedure request() { send Ask to server }
      action ask when not asked { asked := True; request() }
      ${inAdmin}
    }
    process Server as server { on Ask from who { ${answer} } }
    fair weak model
    property Served: eventually client.has`;

  it.each(["set", "unordered", "fifo", "unordered capacity 0 carries Ask network set"])(
    "is checked on `network %s`",
    async (network) => {
      expect(await expectExit(model(network, "reply Grant"), modelError)).toContain("the receiver of Grant");
      await expectExit(model(network, "if who ∈ Client { reply Grant }"), notLive);
      await expectExit(model(network, "reply Grant", "on Grant { }"), notLive);
    },
  );

  it.each([
    ["attacker {}", "", holds],
    ["attacker {}", "action ask { send Ask to server }", modelError],
    ["byzantine { of: Admin }", "", holds],
    ["byzantine { of: Admin }", "action ask when byzantine(self) { send Ask to server }", warned],
    ["byzantine { of: Admin }", "action ask { send Ask to server }", modelError],
  ])("may be anyone if `fault %s` forged the request, with `%s`", (fault, inAdmin, exit) =>
    expectExit(
      `model M message Ask message Grant from Server to Client network set
      process Client as client { action ask { send Ask to server } on Grant { } }
      process Admin as admin { ${inAdmin} }
      process Server as server { on Ask { reply Grant } }
      fault ${fault}`,
      exit,
    ),
  );
});

describe("`enabled` of a sender with several types", () => {
  it.each([
    ["action work when False { }", "action work { }", violated],
    ["action work { }", "action work when False { }", holds],
    ["action work { }", "", holds],
    ["", "action work { }", violated],
  ])("with `%s` and `%s` exits with %i", (inA, inB, exit) =>
    expectExit(
      `model M
      message Hi from A | B to S
      network set
      process A as a { ${inA} }
      process B as b { ${inB} action hi { send Hi to s } }
      process S as s { ghost busy: Bool = False  on Hi from who { busy := enabled(who.work) } }
      invariant I: not s.busy`,
      exit,
    ),
  );
});

describe("partitioned", () => {
  const model =
    "model M message Ping process Node as n[1..3] { action ping { broadcast Ping } on Ping { } } network set fault partition { total: 1 } invariant I:";

  it.each([
    ["not partitioned(Node)", violated],
    ["partitioned(Node) = partitioned() ∧ partitioned(Node, Node) = partitioned()", holds],
    ["∀ p, q ∈ Node: partitioned(Some(p), {p, q}) = partitioned(p, q)", holds],
    ["not partitioned({}) ∧ not partitioned(None)", holds],
  ])("`%s` exits with %i", (formula, exit) => expectExit(`${model} ${formula}`, exit));

  it.each([
    ["not partitioned(1)", "not a process"],
    ["∀ p ∈ Node: not partitioned(p, p, p)", "is ignored"],
  ])("rejects `%s`", async (formula, error) => {
    expect(await expectExit(`${model} ${formula}`, invalid)).toContain(error);
  });
});

it("`sum` without `for` adds the bound values", () =>
  expectExit("model M state s: Set<1..3> = {1, 2, 3} invariant I: sum(x in s where x > 1) = 5", holds));

describe("the index of a member", () => {
  it.each([
    ["type F = f[-1..1] ordered", "-1..1"],
    ["process F as f[-1..1] ordered { }", "-1..1"],
    ["type F = f[-3..-2] ordered", "-3..-2"],
    ["type F = dc1[1..2] ordered", "1..2"],
  ])("of `%s` is in %s", async (declaration, range) => {
    const model = `model M ${declaration} state x: F in F invariant I:`;
    await expectExit(`${model} { index(m) for m in F } = (${range}) ∧ F[index(x)] = x`, holds);
    await expectExit(`${model} index(x) > min(${range})`, violated);
  });
});

describe("an operand that never has a value", () => {
  const model = (code: string) => `model M
    param P = None
    state s: Set<1..2> = {1}
    state b: Bag<1..2, 2> = {}
    state q: Seq<1..2, 2> = []
    state x: Bool = False
    action a { ${code} }`;
  const conditions = [
    "1 ∉ $",
    "$ ∈ s",
    "$ ⊆ s",
    "s ⊆ $",
    "s ∪ $ = s",
    "$ ∪ b = b",
    "b minus $ = b",
    "q + $ = q",
    "len($) > 0",
    "max($) > 0",
    "max($, 1) > 0",
    "$.f",
    "$[1]",
    "q[$] = 1",
    "$[1..] = q",
    "$.f(1)",
    "$ is Some",
    "$ = s",
    "$ = q",
    "$ + 1 > 0",
    "-$ > 0",
    "1 ∈ 1..$",
    "not $",
    "isQuorum($)",
    "isQuorum(s, $)",
    "up($)",
    "index($) = 1",
    "bitAnd($, 1) = 0",
    "indexOf($, 1) = 1",
    "∀ i ∈ $: False",
    "{ i for i in $ } = s",
    "count(i in $) = 0",
    "[i for i in $] = q",
    "sum(i for i in $) = 0",
    "($, 1) < (1, 1)",
    "match $ { Some(v): v, None: True }",
    "({ f: $ } with { f.g: 1 }).f",
    "([] with { [1]: $ }) = q",
  ];
  const statements = [
    "s := $",
    "var v = {}; remove $ from v",
    "match $ { Some(v) { x := v } None { } }",
    "for i in $ { x := True }",
    "pick i in $",
    "var v = []; v[1].f := 1",
    "var v = []; insert 1 into v[1]",
  ];

  it.each([...conditions.map((test) => `x := (${test})`), ...statements])(
    "is a model error in `%s`, if that runs",
    async (code) => {
      const written = code.replace("$", "P.value");
      await expectExit(model(written), modelError);
      await expectExit(model(`if P ≠ None { ${written} }`), holds);
    },
  );

  it.each(["head([])", "min({})", "(choose i in {})"])("can be `%s`", (operand) =>
    expectExit(model(`require 1 ∉ ${operand}`), modelError),
  );

  it("is named in the error", async () => {
    expect(await expectExit(model("require 1 ∉ P.value"), modelError)).toContain("P is None");
  });
});

it("finds a member whose prefix ends in a digit, in the set of a family", async () => {
  const session = createSession(200);
  session.files.set(
    "m.spec",
    `model M type Rack = dc1[1..2] ordered param Home: Rack = dc11 state x: Bool = False terminal when True
    invariant Low: index(Home) ≤ 2 check each for Home in {dc11, dc12} { } expect holds`,
  );
  expect(await session.run(["m.spec", "--config", "each"])).toMatchObject({
    code: holds,
    text: expect.stringContaining("all 2 family members"),
  });
});

it("reports that `count` ignores a condition before `for`", async () => {
  const model = "model M state ok: Bool = False invariant I: count(ok for i in 1..2) = 2";
  expect(await expectExit(model, invalid)).toContain("`count` ignores this condition");
});

it.each([
  ["invariant I: enabled(b.reset)", violated],
  ["property P: eventually taken(B.reset)", notLive],
])("`%s` is not about a top-level action of that name", (claim, exit) =>
  expectExit(
    `model M state g: Bool = False action reset { g := not g } fair weak model
    process B as b { durable x: Bool = False action reset when not x { x := True } } ${claim}`,
    exit,
  ),
);

it.each(["{P.value}", "{Some(P.value)}", "{(1, P.value)}"])("`%s` fails if P is None", (set) =>
  expectExit(`model M param P = None state n: 0..1 = 0 action go { n := len(${set}) }`, modelError),
);

it.each([
  ["lo: 0..1, hi: 0..1", false],
  ["low: 0..1, high: 0..0", false],
  ["hi: 0..1, lo: 0..1", true],
  ["lo: 0..1, hi: 0..3", true],
])(
  "a variant with the fields `%s` replaces that of a refined model, which is an error: %s",
  async (fields, isError) => {
    const printed = await expectExit(
      `model A type Bit = 0..1 type R = No | Span(lo: Bit, hi: Bit) state r: R = No terminal when True
    model M type R = No | Span(${fields}) state y: R = No refines A with { r = y }`,
      isError ? invalid : holds,
    );
    expect(printed.includes("although its case `Span`")).toBe(isError);
  },
);
