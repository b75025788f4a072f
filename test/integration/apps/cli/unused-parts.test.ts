/** Tests which unused parts of a model with several configurations are reported, and the ways of calling a case impossible. */
import { expect, it } from "vitest";
import { runLine } from "./option-effects.ts";

/** Only with `Max = 2` does `n` reach 2. */
const counter = `model Counter
param Max = 1
param On = True
state n: 0..2 = 0
action up when n < Max { n += 1 }
action down when On and n = 2 { n := 0 }
terminal when True
`;
const standard = "check default { } expect holds\n";

async function warningsOf(text, flags = "--all") {
  const { exit, output, errors } = await runLine(`m.spec --json ${flags}`.trim(), { "m.spec": text });
  const { results, families = [] } = JSON.parse(output);
  const found = [...results, ...families].flatMap(({ config, warnings = [] }) =>
    warnings.map(({ rule, severity }) => `${config} ${rule}${severity === "note" ? " (note)" : ""}`),
  );
  expect(exit, errors).toBe(found.some((one) => !one.endsWith("(note)")) ? 15 : 0);
  return found;
}

it.each([
  ["a later configuration", `${standard}check two { Max = 2 } expect holds`],
  ["an earlier configuration", `check two { Max = 2 } expect holds\n${standard}`],
  ["a member of a family", `${standard}check sizes for Max in 0..2 { } expect holds`],
  [
    "a configuration beside a family",
    "check default { Max = 2 } expect holds\ncheck sizes for Max in 0..1 { } expect holds",
  ],
])("a part is used if %s uses it", async (_name, checks) => {
  const properties = "invariant Top: n = 2 => Max = n\nproperty Ends: n = 2 leadsto n = 0\nfair weak down\n";
  for (const flags of ["--all", ""]) expect(await warningsOf(counter + properties + checks, flags)).toEqual([]);
});

it.each([
  ["disables the action", "check off { Max = 2, On = False } expect holds"],
  ["is named `deep`", "check deep { Max = 2 } expect holds"],
  ["belongs to another model", "model Other from Counter\ncheck default { Max = 2 } expect holds"],
])("a configuration that %s excuses nothing", async (_name, other) => {
  for (const flags of ["--all", ""])
    expect(await warningsOf(counter + standard + other, flags)).toEqual(["default never-enabled"]);
});

it.each([
  ["leaves out the property", "invariant Top: n = 2 => Max = n", "{ Max = 2 } checks deadlock"],
  ["disables the invariant", "invariant Top: Max = 1 => (n = 2 => Max = n)", "{ Max = 2 }"],
  ["disables the temporal property", "property Ends: Max = 1 => (n = 2 leadsto n = 0)", "{ Max = 2 }"],
])("a configuration that %s does not excuse its premise", async (_name, property, other) => {
  const text = `${counter}${property}\n${standard}check two ${other} expect holds`;
  for (const flags of ["--all", ""]) expect(await warningsOf(text, flags)).toEqual(["default empty-implication"]);
});

it("a configuration that expects a violation uses an action, but not a premise", async () => {
  const text = `${counter}${standard}invariant Low: n < 2\ncheck bug { Max = 2 } expect violates Low\n`;
  for (const flags of ["--all", ""]) {
    expect(await warningsOf(text, flags)).toEqual([]);
    expect(await warningsOf(`${text}invariant Top: n = 2 => Max = n`, flags)).toEqual(["default empty-implication"]);
  }
});

it.each([
  ["a range error", ""],
  ["a failed assertion", '; assert x < 4, "small"'],
])("a configuration that expects a violation uses an action, although %s follows", async (_name, check) => {
  const text = `model M
param Bug = False
state x: 0..4 = 0
action up when x < 1 or Bug { x += 1${check} }
action repair when x = 2 { x := 0 }
invariant Low: x < 3
terminal when True
${standard}check bug { Bug = True } expect violates Low`;
  for (const flags of ["--all", "", "--engine interpreter"]) expect(await warningsOf(text, flags)).toEqual([]);
});

it.each(["compiled", "interpreter"])(
  "a constraint can cut every step of a handshake's handler (%s)",
  async (engine) => {
    const text = (last: number) => `model M
message Job from Main to Worker
network unordered capacity 0
process Main as main { action give { send Job to w } }
process Worker as w { durable k: 0..9 = 0  on Job when k < 2 { k += 1 }  on Job when k = 2 { k := ${last} } }
constraint w.k < 3
${standard}`;
    expect(await warningsOf(text(7), `--engine ${engine}`)).toEqual(["default never-enabled"]);
    expect(await warningsOf(text(0), `--engine ${engine}`)).toEqual([]);
  },
);

it.each([
  ["Options.snapshots", []],
  ["Options.terms > 2", ["default never-enabled"]],
  ["Options.terms in {3, 4}", ["default never-enabled"]],
])("`bound %s` is a switch unless it compares numbers", async (bound, warnings) => {
  const text = `model M
param Options = { snapshots: False, terms: 2 }
state x: 0..1 = 0
action flip { x := 1 - x }
action reset bound ${bound} { x := 0 }
${standard}`;
  expect(await warningsOf(text)).toEqual(warnings);
});

const late = `${counter}state m: 0..20000 = 0
action more when Max = 2 and m < 20000 { m += 1 }
action last when m = 20000 { m := 0 }
${standard}check two { Max = 2 } expect holds`;

it("searches another configuration for as long as it takes to find a use", async () => {
  expect(await warningsOf(late, "")).toEqual([]);
});

it.each(["--max-states 50", "--max-depth 50"])("is undecided if %s stops that search first", async (limit) => {
  const { exit, output } = await runLine(`m.spec ${limit}`, { "m.spec": late });
  expect(exit).toBe(3);
  expect(output).toContain("undecided: unused parts in other configurations");
  expect(output.match(/\w+ is never enabled/g)).toEqual(["last is never enabled"]);
});

it("a configuration that breaks an invariant with its premise does not excuse that", async () => {
  const text = `${counter}invariant Top: n = 2 => Max = 1\n${standard}check two { Max = 2 } expect holds`;
  expect(await warningsOf(text, "")).toContain("default empty-implication");
});

it("looks for a use of what a whole family leaves unused", async () => {
  const text = `${counter}check sizes for Max in 0..1 { } expect holds\ncheck default { Max = 2 } expect holds`;
  expect(await warningsOf(text)).toEqual([]);
  expect(await warningsOf(text, "-c sizes")).toEqual(["sizes never-enabled (note)"]);
});

it("prints once what no configuration uses", async () => {
  const text = `${counter}${standard}check same { Max = 1 } expect holds`;
  expect(await warningsOf(text)).toEqual(["default never-enabled", "same never-enabled"]);
  const { output } = await runLine("m.spec --all --quiet", { "m.spec": text });
  expect(output.match(/warning\[|not fully tested|\d+ warnings? to fix/g)).toEqual([
    "not fully tested",
    "warning[",
    "not fully tested",
    "1 warning to fix",
  ]);
});

it("reports a setting without an effect, although no other configuration has it", async () => {
  const text = `${counter}param Spare = 0\n${standard}check two { Max = 2, Spare = 1 } expect holds`;
  expect(await warningsOf(text)).toEqual(["two no-effect"]);
});

it("a fault that has nothing to affect at one size is used at another", async () => {
  const text = `model Pool
param Room = 1
message Ping from A to B
network unordered capacity Room overflow block
process A as a { action ask { send Ping to b } }
process B as b { on Ping { } }
fault loss { total: 1 }
${standard}check none { Room = 0 } expect holds`;
  expect(await warningsOf(text, "-c none")).toContain("none no-effect (note)");
  expect(await warningsOf(text.replace("Room = 0", "Room = 0, loss.total = 2"))).toEqual(["none no-effect"]);
  expect(await warningsOf(text)).toEqual([]);
});

it.each([
  ["Max = 1 => not enabled(down)", true],
  ["Max > 1 or not enabled(down)", true],
  ["n <= Max and not enabled(down)", true],
  ["enabled(down) => False", true],
  ["enabled(down) => Max > 1", true],
  ["if Max = 1 then not enabled(down) else True", true],
  ["Max = 0 => not enabled(down)", false],
  ["n = 0 => not enabled(down)", false],
  ["not (enabled(down) and enabled(up))", false],
])("`%s` claims that an action is impossible: %s", async (claim, isClaim) => {
  expect(await warningsOf(`${counter}invariant Claim: ${claim}`)).toEqual(isClaim ? [] : ["default never-enabled"]);
});

it.each([
  ['on Ping when msg.n = 1 { assert False, "cannot happen" }', "", []],
  ['procedure fail() { assert False, "impossible" }\n  on Ping when msg.n = 1 { fail() }', "", []],
  ['on Pong { assert False, "impossible" }', "message Pong from P to P", []],
  ["action late when seen and not asked { }", "invariant Never: forall q in P: not enabled(q.late)", []],
  ['on Ping when msg.n = 1 { if seen { assert False, "impossible" } }', "", ["default never-enabled"]],
  ['on Ping when msg.n = 1 { assert seen, "impossible" }', "", ["default never-enabled"]],
  ["action late when seen and not asked { }", "property Never: always not enabled(P.late)", []],
  ["", "invariant Asked: forall q in P: q.seen and not q.asked => False", []],
  ["", "property Asked: always (p.seen and not p.asked => False)", []],
])("`%s` and `%s` get the warnings %j", async (code, declaration, expected) => {
  const text = `model Echo
message Ping { n: 0..1 } from P to P
process P as p {
  volatile asked: Bool = False
  volatile seen: Bool = False
  action ask when not asked { asked := True; send Ping { n: 0 } to self }
  on Ping when msg.n = 0 { seen := True }
  ${code}
}
terminal when p.seen
${declaration}`;
  expect(await warningsOf(text)).toEqual(expected);
});
