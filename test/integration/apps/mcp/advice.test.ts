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

it("does not say that a suggestion passes if the edited model fails", async () => {
  for (const text of [counter("A", 3, "int"), `${counter("A", 2, "int")}run wrong { up; expect x = 2 }`]) {
    const { next, suggestions } = await agent.ask("check", { text, ...patient });
    expect(suggestions?.[0]?.checked).toContain("does not hold yet");
    expect(next).not.toContain("pass the check");
  }
});

it.each([
  ["prove", {}],
  ["simulate", { runs: 20 }],
])("advises on the model that fails in `%s`, even if an earlier one does not", async (tool, given) => {
  const answer = await agent.ask(tool, { text: counter("A", 2) + counter("B", 3), maxTime, ...given });
  expect(answer).toMatchObject({ verdict: "violated", next: expect.stringContaining("Do not weaken") });
});

it("says if a check passes only because its violation is expected", async () => {
  const text = `${counter("A", 3)}check default { } expect violates Small`;
  expect((await agent.ask("check", { text, all: true, maxTime })).next).toContain("expects a violation");
});

it("does not advise guarding a failed assertion", async () => {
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
    "export default { stores: { db: () => new Map() }, nodes: { a: async ({ db }) => { await db.get(1); } }, always: ({ db }) => db.size };",
};

it.each([
  ["check", { path: "idle.spec", config: "sizes" }, "never enabled"],
  ["conform", { model: "idle.spec", log: "idle.jsonl" }, "not fully checked"],
  ["explore", { path: "size.mjs" }, "returned 0"],
])("lists the warnings of a pass in `%s`", async (tool, given, message) => {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  expect(await agent.ask(tool, { ...given, maxTime })).toMatchObject({
    verdict: "holds",
    next: expect.stringContaining("Review `warnings`"),
    warnings: [{ message: expect.stringContaining(message) }],
  });
});
