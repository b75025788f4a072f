/** Tests that a pass of `check` says what was checked, what cut the search, and what was not checked. */

import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { unwrapped } from "../../../verdict-text.ts";

async function run(text: string, ...args: readonly string[]) {
  const host = createFakeHost(new Map([["my models/m.spec", text]]));
  const exit = await main(["my models/m.spec", ...args], host);
  return { exit, output: host.written.map(({ text }) => text).join("") };
}

const outputOf = async (text: string, ...args: readonly string[]) => (await run(text, ...args)).output;
const jsonOf = async (text: string, ...args: readonly string[]) =>
  JSON.parse(await outputOf(text, "--json", ...args)).results[0];
const times = (length: number, line: (at: number) => string) => Array.from({ length }, (_, at) => line(at)).join("\n");

const counter = `model M
param Max = 1
state x: 0..Max = 0
action up when x < Max { x += 1 }
invariant Small: x < 2
terminal when True
`;

describe("properties", () => {
  // An invariant counts only if the type has room for a violation.
  const roomy = counter.replace("x: 0..Max", "x: 0..3");

  it("counts neither claims nor properties that were not selected", async () => {
    const text = `${roomy}invariant Other: x ≠ 3\nreachable One: x = 1\npossible Rises: ◇ x = 1`;
    expect(await outputOf(text)).toContain("2 properties: Small, Other · no deadlock · 2 reachability claims\n");
    const only = await outputOf(text, "--only", "Small");
    expect(only).toContain("checked   1 property: Small\n");
  });

  it("stays short and narrow with many long names, and lists all with --verbose", { tags: "slow" }, async () => {
    const text = `${roomy}invariant ${"Long".repeat(40)}: x ≠ 3\n${times(200, (at) => `invariant Rule${at}: x ≠ 3`)}
      ${times(30, (at) => `check configuration${at} { } expect holds`)}`;
    const lines = (await outputOf(text)).trimEnd().split("\n");
    expect(lines.length).toBeLessThanOrEqual(10);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
    expect(lines.join(" ").replace(/ +/g, " ")).toMatch(/202 properties: Small and 201 more.*29 other conf/);
    expect(await outputOf(text, "--verbose")).toMatch(/Rule199\s.*configuration29:/s);
  });

  it("says nothing of the kind after random walks or with --quiet", async () => {
    expect(await outputOf(counter, "--simulate", "--walks", "3")).not.toContain("holds");
    expect(await run(`${counter}check a { } expect holds\ncheck b { } expect holds`, "--quiet")).toEqual({
      exit: 0,
      output: "",
    });
  });
});

it("lists the parameters that set a size or were changed, wherever they are declared", async () => {
  const text = `model M
    ${times(9, (at) => `param P${at} = ${at}`)}
    param Nodes = 2
    param Length = 1
    process Node as n[1..Nodes] { durable log: Seq<Bool, Length> = [] }
    terminal when P7 > 0`;
  expect((await outputOf(text, "--set", "P7=1")).replace(/\s+/g, " ")).toContain(
    "within P7=1, Nodes=2, Length=1, 8 more left out",
  );
  expect(await outputOf(text, "--verbose")).toContain("P8=8");
});

it("lists the parameters that set a size indirectly, or occur in a bound that is named by its text", async () => {
  const text = `model M
    ${times(9, (at) => `param P${at} = ${at}`)}
    param Retries = 1 param Keys = 1 param Total = 2 * Keys param Starts = 2 param Values = 2 param Step = 1
    define limit = Retries + 1
    state x: 0..limit = 0
    state y: 0..Total = 0
    state z: 0..9 in 1..Starts
    action put(v in 1..Values) bound z + Step ≤ 3 { z := v }`;
  expect((await outputOf(text)).replace(/\s+/g, " ")).toContain(
    "within Retries=1, Keys=1, Total=2, Starts=2, Values=2, Step=1, 9 more left out",
  );
});

it.each([
  ["loss", "any message loss"],
  ["loss { of: {Ask, Note} }", "any message loss"],
  ["loss { of: Note }", "message loss (only Note)"],
  ["duplication { of: Ask, total: 1 }", "at most 1 duplicated message (only Ask)"],
  ["crash { of: Client, total: 1, restart: False }", "at most 1 crash (only Client, no restart)"],
  ["pause { of: Server, total: 2, atOnce: 1 }", "at most 2 pauses (only Server, 1 at once)"],
  ["byzantine { who: {c} }", "the Byzantine processes {c}"],
  [
    "byzantine { of: Client, forges: {Ask} }",
    "at most 1 Byzantine process (only Client, forging only Ask, never sends Note)",
  ],
])("names the restrictions of `fault %s`", async (fault, expected) => {
  const text = `model M
    message Ask from Client to Server
    message Note from Client to Server
    process Server as s { on Ask { } on Note { } }
    process Client as c { }
    fault ${fault}
    terminal when True`;
  expect((await outputOf(text)).replace(/\s+/g, " ")).toContain(`within ${expected}, at most 8`);
});

it.each([[[]], [["--continue"]]])("a violation before an expected deadlock fails `--all` with %j", async (options) => {
  const text = `model M
    state x: 0..3 = 0
    action up when x < 3 { x += 1 }
    invariant Small: x < 2
    check stuck { } expect deadlocks`;
  const { exit, output } = await run(text, "--all", "--engine", "interpreter", ...options);
  expect(unwrapped(output)).toContain("expected deadlocks; found violates Small");
  expect(exit).toBe(1);
});

describe("`--all --only`", () => {
  const expecting = (outcome: string) => `${counter}invariant Zero: x = 0\ncheck bug { } expect ${outcome}`;

  it.each(["violates Zero", "violates Small or Zero", "deadlocks"])(
    "does not judge `%s` unchecked",
    async (outcome) => {
      const { exit, output } = await run(expecting(outcome), "--all", "--only", "Small");
      expect(output).toMatch(new RegExp(`expect ${outcome}.*: excluded by`));
      expect(output).not.toContain("found holds");
      expect(exit).toBe(0);
    },
  );

  it.each([
    ["violates Zero", "Zero", 0],
    ["violates Small or Zero", "Zero", 0],
    ["violates Small", "Small", 1],
    ["violates Small", "Zero", 12],
  ])("with `%s` and %s exits with %i", async (outcome, only, exit) => {
    expect((await run(expecting(outcome), "--all", "--only", only)).exit).toBe(exit);
  });

  it.each([
    ["violates Zero", "--only Zero --only Late", 12],
    ["violates Zero", "--only Zero --only Late --continue", 12],
    ["violates Zero", "--only Zero --only deadlock", 12],
    ["violates Zero", "--only Zero --only Small --max-depth 3", 3],
    ["violates Zero, states 3", "--only Zero --only Small", 0],
    ["violates Zero or Late", "--only Zero --only Late", 0],
    ["deadlocks", "--only deadlock --only Late", 12],
    ["deadlocks", "--only deadlock --only Small", 0],
  ])("decides the names beside `%s` in `%s`", async (outcome, options, exit) => {
    const text = `model M
      state x: 0..9 = 0
      action up when x < 5 { x += 1 }
      action stop when x = 0 { x := 9 }
      invariant Zero: x = 0
      invariant Late: x ≠ 5
      invariant Small: x ≠ 7
      check bug { } expect ${outcome}`;
    const result = await run(text, "--all", "--engine", "interpreter", ...options.split(" "));
    if (exit === 12) expect(result.output).not.toContain("as expected");
    expect(result.exit).toBe(exit);
  });
});

it.each([
  ["∀ p ∈ 1..N: x ≤ 3", undefined],
  ["∀ p ∈ 1..N: x ≤ Max", "Max = 4"],
  ["x + N ≤ 3", undefined],
  ["x + N ≤ Max", "Max = 4"],
  ["both", undefined],
  ["below(x + N, Max)", "Max = 4"],
  ["below(x + N, 3)", undefined],
  ["x > N → x < 4", undefined],
  ["x > N → x < Max", "Max = 4"],
  ["x + N ∈ 0..Max", "Max = 4"],
  ["x + 2 ∈ N..3", undefined],
  ["(x, 0) < (3, N)", undefined],
])("names the bound `%s` by a parameter only if that is its limit", async (bound, name) => {
  const text = `model M param N = 2 param Max = 4 state x: 0..9 = 0 action up { x += 1 }
    define both = x ≤ Max ∧ x ≤ 2
    define below(value: Int, limit: Int) = value < limit
    constraint ${bound}`;
  expect((await jsonOf(text)).cutBy).toMatchObject([{ bound: name ?? `\`${bound}\` (line 4)` }]);
});

describe("other configurations", () => {
  const checks = (...names: string[]) => counter + names.map((name) => `check ${name} { } expect holds\n`).join("");

  it.each([
    [["default", "wider"], [], "configuration wider: not selected", "--all"],
    [["default", "wider"], ["--config", "wider"], "configuration default: not selected", "--all"],
    [["default", "deep"], ["--set", "Max=0"], "configuration deep: not selected", "--config deep"],
    [["default", "a", "deep"], ["--model", "M"], "a, deep: not selected", "--model M --all"],
  ])("of %j are named with %j", async (names, args, text, options) => {
    const output = await outputOf(checks(...names), ...args);
    expect(output).toContain(text);
    expect(output).toContain(` check 'my models/m.spec' ${options}\n`);
  });

  it("are not advertised if the run has checked them", async () => {
    expect(await outputOf(checks("default"))).not.toContain("not selected");
    expect(await outputOf(checks("default", "wider"), "--all")).not.toContain("not selected");
    expect((await jsonOf(checks("default", "wider", "deep"), "--all")).otherConfigurations).toEqual(["deep"]);
  });
});

describe.each(["compiled", "interpreter"])("the bounds that cut, with the %s engine", (engine) => {
  const pair = "model M param A = 2 param B = 9 state a: 0..9 = 0 state b: 0..9 = 0 terminal when True";
  const handshake = `model M param A = 1 param B = 9
    message Job from P to Q
    network unordered capacity 0
    process P as p { durable n: 0..9 = 0  action give bound n < B { n += 1; send Job to q } }
    process Q as q { durable n: 0..9 = 0  on Job bound n < B ∧ n < A { n += 1 } }`;
  const network = `model M param Room = 2 param B = 9
    message Job from P to Q
    network unordered capacity Room overflow bound
    process P as p { durable n: 0..9 = 0  action give bound n < B { n += 1; send Job to q } }
    process Q as q { on Job when False { } }`;

  it.each([
    [
      "one of two bounds",
      `${pair} action up bound a < A { a += 1 } action on_ when b < 1 bound b < B { b += 1 }`,
      { "A = 2": 2 },
    ],
    ["the first false conjunct", `${pair} action up bound b < B ∧ a < A ∧ a < 2 { a += 1 }`, { "A = 2": 1 }],
    ["a bound without a parameter", `${pair} action up bound a < 3 ∧ b < B { a += 1 }`, { "`a < 3` (line 1)": 1 }],
    ["a constraint", `${pair} action up bound b < B { a += 1 } constraint b ≤ B ∧ a ≤ A`, { "A = 2": 1 }],
    [
      "a constraint on initial states",
      "model M param A = 1 param B = 3 state a: 0..5 in 0..5 terminal when True constraint a ≤ B ∧ a ≤ A",
      { "A = 1": 2, "B = 3": 2 },
    ],
    ["a full network", network, { "Room = 2": 1 }],
    ["the handler of a handshake", handshake, { "A = 1": 1 }],
    [
      "a type without fresh values",
      `${pair} type Id = symmetric id[1..A] action draw bound a < B { pick n in fresh(Id); a += 1 }`,
      { "A = 2": 1 },
    ],
    [
      "no step that is only tested with `enabled`",
      `${pair} action up bound a < A { a += 1 } action on_ when b < 1 bound b < B { b += 1 } invariant I: enabled(up)`,
      { "A = 2": 2 },
    ],
  ])("are %s", async (_title, text, expected) => {
    const { cutBy } = await jsonOf(text, "--engine", engine);
    expect(Object.fromEntries(cutBy.map(({ bound, steps }: Record<string, unknown>) => [bound, steps]))).toEqual(
      expected,
    );
  });
});
