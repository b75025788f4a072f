/** Tests that the advice and the suggestions of an MCP answer claim no more than was checked. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { connect } from "../../../unit/apps/mcp/client.ts";

const maxTime = 3000;
const patient = { maxTime, suggestSeconds: maxTime };

let folder: string;
let agent: Awaited<ReturnType<typeof connect>>;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "mcp-"));
  agent = await connect(folder);
});
afterAll(async () => {
  await agent.client.close();
  rmSync(folder, { recursive: true });
});

const counter = (name: string, top: number | string, type = "0..3") => `model ${name}
state x: ${type} = 0
action up when x < ${top} { x += 1 }
action down when x > 0 { x -= 1 }
invariant Small: x < 3
`;

it.each([
  ["a `let`", "", 'let limit = 2\n let isSmall = x <= limit\n assert isSmall, "small"'],
  ["a `var`", "", 'var above = 0\n if x > 2 { above += 1 }\n assert above = 0, "small"'],
  ["a procedure", 'procedure verify() { let limit = 2; assert x <= limit, "small" }', "verify()"],
])("does not suggest weakening an assertion through %s", async (_, declaration, claim) => {
  const text = `model Checked
state x: 0..3 = 0
${declaration}
action up when x < 3 {
  x += 1
  ${claim}
}
action down when x > 0 { x -= 1 }
`;
  const { suggestions = [] } = await agent.ask("check", { text, ...patient });
  expect(suggestions).not.toEqual([]);
  for (const { oldText } of suggestions.flatMap(({ edits }) => edits))
    expect(oldText).not.toMatch(/limit|above|verify/);
});

/** `a` and `b` are set together, which is the bug. With `top` = 199, the model has more states than a sample. */
const observed = (top: number, rest: string) => `model Observed
state a: Bool = False
state b: Bool = False
state clock: 0..${top} = 0
action enter when not a { a := True; b := clock = 1 }
action leave when a { a := False; b := False }
action wait when clock < ${top} { clock += 1 }
${rest}
`;

const suggestionsAbout = async (action: string, text: string) => {
  const { suggestions = [] } = await agent.ask("check", { text, ...patient });
  expect(suggestions).not.toEqual([]);
  return suggestions.filter(({ edits }) => edits.some(({ oldText }) => oldText.includes(action)));
};

it("does not edit the guard of an action that only asserts", async () => {
  expect(await suggestionsAbout("audit", observed(199, 'action audit when a { assert not b, "alone" }'))).toEqual([]);
});

it("states the assumption of an edit of a step that only observes", { tags: "slow" }, async () => {
  const rest = "ghost clash: Bool = False\naction audit when a { clash := b }\ninvariant Alone: not clash";
  const suggestions = await suggestionsAbout("audit", observed(199, rest));
  expect(suggestions).not.toEqual([]);
  for (const { assumes } of suggestions) expect(assumes).toContain("hides the violation");
});

it("does not change or exclude the premise of an assertion", async () => {
  const rest = 'action audit { if a { assert not b, "alone" } else { clock := 0 } }';
  for (const { newText } of (await suggestionsAbout("audit", observed(1, rest))).flatMap(({ edits }) => edits)) {
    expect(newText).toContain("if a {");
    expect(newText).not.toContain("when not a");
  }
});

it("does not edit a constant that both the code and an assertion read", async () => {
  const text = `model Shared
state x: 0..3 = 0
state full: Bool = False
action up when x < 3 {
  let limit = 2
  x += 1
  full := x >= limit
  assert x <= limit, "small"
}
action reset when full { x := 0; full := False }
`;
  expect(await suggestionsAbout("let limit", text)).toEqual([]);
});

it("does not say that a suggestion passes if the edited model fails", async () => {
  for (const text of [counter("A", 3, "int"), `${counter("A", 2, "int")}run wrong { up; expect x = 2 }`]) {
    const { next, suggestions } = await agent.ask("check", { text, ...patient });
    expect(suggestions?.[0]?.checked).toContain("does not hold yet");
    expect(next).not.toContain("pass the check");
  }
});

it("checks every model of the file after an edit for a compile error", async () => {
  const checkedWith = async (top: number) => {
    const text = counter("A", 2) + counter("B", top).replace("down when", "down");
    return (await agent.ask("check", { text, ...patient })).suggestions?.[0]?.checked;
  };
  expect(await checkedWith(3)).toContain("does not hold yet");
  expect(await checkedWith(2)).toBe("A holds (3 states); B holds (3 states)");
});

it("names the configurations that were not checked after an edit for a compile error", { tags: "slow" }, async () => {
  const checks = "param N = 2\ncheck default { } checks Small expect holds\ncheck big { N = 3 } expect holds\n";
  const text = counter("A", "N").replace("down when", "down") + checks;
  const { suggestions } = await agent.ask("check", { text, config: "big", ...patient });
  expect(suggestions?.[0]?.checked).toBe("A holds (3 states; N=2); only Small; not checked: big: other configurations");
});

it.each([
  ["prove", {}],
  ["simulate", { runs: 20 }],
])("advises on the model that fails in `%s`, even if an earlier one does not", async (tool, given) => {
  const answer = await agent.ask(tool, { text: counter("A", 2) + counter("B", 3), maxTime, ...given });
  expect(answer).toMatchObject({ verdict: "violated", next: expect.stringContaining("Do not weaken") });
});

it("says if a check passes only because its violation is expected", { tags: "slow" }, async () => {
  const text = `${counter("A", 3)}check default { } expect violates Small`;
  expect((await agent.ask("check", { text, all: true, maxTime })).next).toContain("expects a violation");
});

it("does not advise guarding a failed assertion", { tags: "slow" }, async () => {
  const text = `model A state x: 0..1 = 0 action raise { x := 1; assert x = 0, "zero" }`;
  expect((await agent.ask("check", { text, maxTime, suggestSeconds: 0 })).next).toContain("Do not weaken");
});

const idle = `model Idle param N = 1
process P as p { volatile n: 0..1 = 0 action flip { n := 1 - n } action never when n > N { n := 0 } }
property Stays: always (p.n = 1 => always p.n <= 1)
check sizes for N in 1..2 { } expect holds`;
const logged = { variables: ["n"], args: true, msg: false, pre: false, faults: true };
const log = [
  { trace: "lockstep/1", model: "Idle", constants: {}, nodes: ["p"], logged, order: ["lines"] },
  { node: "p", i: 1, action: "flip", set: { n: 1 } },
  { end: { p: 1 } },
];
const files = {
  "idle.spec": idle,
  "idle.jsonl": log.map((line) => `${JSON.stringify(line)}\n`).join(""),
  "size.mjs":
    "export default { stores: { db: () => new Map() }, nodes: { a: async ({ db }) => { await db.get(1); } }, faults: { outage: 1 } };",
};

it.each([
  ["check", { path: "idle.spec", config: "sizes" }, "never enabled"],
  ["conform", { model: "idle.spec", log: "idle.jsonl" }, "not fully checked"],
])("gives one verdict for a run that a warning fails in `%s`", async (tool, given, message) => {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  expect(await agent.ask(tool, { ...given, maxTime })).toMatchObject({
    verdict: "warning",
    next: expect.stringContaining("`accept`"),
    warnings: [{ message: expect.stringContaining(message), accept: expect.any(String) }],
  });
});

it("passes a run that has only advice, and lists that", async () => {
  writeFileSync(join(folder, "size.mjs"), files["size.mjs"]);
  expect(await agent.ask("explore", { path: "size.mjs", maxTime })).toMatchObject({
    verdict: "holds",
    next: expect.stringContaining("only advice"),
    warnings: [{ severity: "advice", message: expect.stringContaining("had no effect") }],
  });
});

it("asks for a property if an edit survives a mutation", async () => {
  const text = `${counter("Idle", 2)}action reset when x = 2 { x := 0 }\naction skip when x = 1 { x := 2 }`;
  const { verdict, next, report = [] } = await agent.ask("check", { text, mutate: true, maxTime });
  expect(verdict).toBe("holds");
  expect(next).toMatch(/^The check passes\. .*add a property/);
  expect(report.join("\n")).toContain("skip without `x = 1`");
});

it("grows sizes, and suggests edits that hold at the size that fails", async () => {
  const text = counter("Growing", "Max", "0..Max").replace("\n", "\nparam Max = 2\n");
  const { verdict, results, suggestions = [] } = await agent.ask("check", { text, grow: ["Max"], ...patient });
  expect(verdict).toBe("violated");
  expect(results).toMatchObject([{ within: "Max=3", property: "Small", growth: { sizes: { Max: 2 } } }]);
  expect(suggestions.length).toBeGreaterThan(0);
  for (const { checked } of suggestions) expect(checked).not.toContain("Max=2");
});

it("does not report a pass if a grown size has an error", async () => {
  const text = `model Fixed\nparam Max = 2\nstate x: 0..2 = 0\naction up when x < Max { x += 1 }\nterminal when True`;
  const { verdict, next, results } = await agent.ask("check", { text, grow: ["Max"], maxTime });
  expect(verdict).toBe("inconclusive");
  expect(results).toMatchObject([{ verdict: "inconclusive" }]);
  expect(next).toContain("For an `error`");
});
