/** Tests that a pass of `check` says what was checked, what cut the search, and what was not run. */
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "./fake-host.ts";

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
  it("counts neither claims nor properties that were not selected", async () => {
    const text = `${counter}invariant Other: x ≥ 0\nreachable One: x = 1\npossible Rises: ◇ x = 1`;
    expect(await outputOf(text)).toContain(
      "2 properties: Small, Other\n  also     no deadlock · 2 reachability claims met",
    );
    const only = await outputOf(text, "--only", "Small");
    expect(only).toContain("holds    1 property: Small\n  visited");
  });

  it("stays short and narrow with many long names, and lists all with --verbose", async () => {
    const text = `${counter}invariant ${"Long".repeat(40)}: x ≥ 0\n${times(200, (at) => `invariant Rule${at}: x ≥ 0`)}
      ${times(30, (at) => `check configuration${at} { } expect holds`)}`;
    const lines = (await outputOf(text)).trimEnd().split("\n");
    expect(lines.length).toBeLessThanOrEqual(10);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
    expect(lines.join(" ").replace(/ +/g, " ")).toMatch(
      /202 properties: Small.* more \(see --verbose\).*29 other conf/,
    );
    expect(await outputOf(text, "--verbose")).toMatch(/Rule199\n.*configuration29\./s);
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
    terminal when True`;
  expect((await outputOf(text, "--set", "P7=1")).replace(/\s+/g, " ")).toContain(
    "M holds for P0=0, P1=1, P2=2, P7=1, Nodes=2, Length=1 and 5 more parameters",
  );
  expect(await outputOf(text, "--verbose")).toContain("P8=8");
});

describe("other configurations", () => {
  const checks = (...names: string[]) => counter + names.map((name) => `check ${name} { } expect holds\n`).join("");

  it.each([
    [["default", "wider"], [], "1 other configuration: wider. To check it:", "--all"],
    [["default", "wider"], ["--config", "wider"], "1 other configuration: default. To check it:", "--all"],
    [["default", "deep"], ["--set", "Max=0"], "1 other configuration: deep. To check it:", "--config deep"],
    [["default", "a", "deep"], ["--model", "M"], "a, deep. To check all but `deep`:", "--model M --all"],
  ])("of %j are named with %j", async (names, args, text, options) => {
    expect(await outputOf(checks(...names), ...args)).toContain(
      `${text}\n           check 'my models/m.spec' ${options}\n`,
    );
  });

  it("are not advertised if the run has checked them", async () => {
    expect(await outputOf(checks("default"))).not.toContain("not run");
    expect(await outputOf(checks("default", "wider"), "--all")).not.toContain("not run");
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
