/** Tests that the events which `conform` guesses for a gap are never the cause of a reported violation. */
import { expect, it } from "vitest";
import { logOf, runConform } from "../../../unit/traces/logs/command-run.ts";

const modelOf = (properties: string, body = "") => `model Tank
process Node as node {
  durable level: -20..20 = 0
  ghost wasLow: Bool = False
  action drain when level > -20 { level -= 1; wasLow := wasLow or level < 0; ${body} }
  action fill when level < 20 { level += 1 }
}
${properties}
`;
const covered = "invariant Covered: node.level >= 0";
const gap = (to: number) => ({ gap: "node", from: 1, to });
const event = (action: string, level: number) => ({ node: "node", action, set: { level } });
const log = (...lines: Record<string, unknown>[]) => logOf("Tank", ["node"], lines, { variables: ["level"] });
const withOpenGap = (...lines: Record<string, unknown>[]) => log(gap(2), ...lines).replace(',"to":2', "");

it.each([
  [covered, ""],
  ["property Covered: always node.level >= 0", ""],
  ["step invariant Covered: old(node.level) = 0 => node.level = 1", ""],
  ["invariant Covered: node.level = 3 => not node.wasLow", ""],
  ["", 'assert level >= 0, "empty"'],
])("finds the guess that satisfies %j %j", async (property, body) => {
  const lines = log(gap(6), event("fill", 1), event("fill", 2), event("fill", 3));
  expect((await runConform(modelOf(property, body), lines)).code).toBe(0);
});

it("passes a declared gap, also with --strict", async () => {
  expect((await runConform(modelOf(covered), log(gap(2), event("fill", 1)), ["--strict"])).code).toBe(0);
});

it.each([
  [covered, "", 12],
  ["", 'assert level >= 0, "empty"', 14],
])("reports %j %j if every guess violates it", async (property, body, code) => {
  expect(await runConform(modelOf(property, body), log(gap(3), event("fill", 0)))).toMatchObject({
    code,
    text: expect.stringContaining("no other guess avoids a violation"),
  });
});

it("reports a violation if each guess has a different one", async () => {
  const either = modelOf(`${covered}\ninvariant Low: node.level <= 0`);
  expect((await runConform(either, log(gap(1), { node: "node", action: null, set: { level: 0 } }))).code).toBe(12);
});

it("blames only the invariant that no guess satisfies", async () => {
  const model = modelOf(`${covered}\ninvariant Low: node.level < 2`);
  const { checks } = await runConform(model, log(gap(4), event("drain", 1)));
  expect(checks).toMatchObject({ "invariant Covered": "undecided", "invariant Low": "violated" });
});

it("reports a logged value after a gap of unknown length, at its line", async () => {
  expect(await runConform(modelOf(covered), withOpenGap(event("drain", -2)))).toMatchObject({
    code: 12,
    text: expect.stringContaining("Covered does not hold after line 3"),
  });
});

it.each([
  [covered, ""],
  ["", 'assert level >= 0, "empty"'],
])("is undecided about %j %j if a longer guess may help", async (property, body) => {
  const drain = { node: "node", action: "drain" };
  const lines = logOf("Tank", ["node"], [gap(2), drain, drain]).replace(',"to":2', "");
  expect(await runConform(modelOf(property, body), lines, ["--gap", "1"])).toMatchObject({
    code: 3,
    text: expect.stringContaining("the guess for a gap may be the cause; an open-ended gap is limited"),
  });
  expect((await runConform(modelOf(property, body), lines, ["--gap", "2"])).code).toBe(0);
});
