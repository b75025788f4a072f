/** When dead data is removed, and what a check reports then. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { CheckOptions } from "../../../../src/index.ts";
import { checkResult as check } from "../../../check-result.ts";

const pathOf = (name: string) => resolve(`test/fixtures/dead-data/${name}.spec`);
const checked = (name: string, options: CheckOptions = {}) => check(pathOf(name), { workers: 1, ...options });
const register = readFileSync(pathOf("register"), "utf8");

it.each([
  ["crowded-out", "violated"],
  ["crowded-out-unordered", "violated"],
  ["dead-range", "error"],
  ["drained", "deadlock"],
  ["handshake", "violated"],
  ["overflow", "error"],
  ["overflow-unordered", "error"],
  ["stuck", "deadlock"],
  ["stuck-later", "deadlock"],
  ["stutter", "violated"],
])("%s keeps its verdict and its trace", async (name, verdict) => {
  const { trace } = await checked(name, { reduce: "off" });
  expect(await checked(name, { reduce: "auto" })).toMatchObject({ verdict, trace });
});

it("puts elided deliveries back into a trace, and does not call it shortest", async () => {
  const result = await checked("drained", { reduce: "auto", maxStates: 8 });
  expect(result).toMatchObject({ verdict: "deadlock", shortest: false, reduced: { messages: ["Note"] } });
  expect(result.report).toContain("10 steps, may not be the shortest");
  expect(result.states).toBe(6);
});

it("resets the sender and the receiver of a handshake", async () => {
  const text = readFileSync(pathOf("handshake"), "utf8").replace(/^invariant .*/m, "");
  const resetByHand = text
    .replace("phase := Sent", "$&; item := 0")
    .replace("isFull := msg.n > 1", "$&; if ¬isFull { held := 0 }")
    .replace("isFull := False", "$&; held := 0");
  const count = async (text: string, reduce: "auto" | "off") =>
    (await check({ file: "test.spec", text }, { reduce })).states;
  const states = await count(resetByHand, "off");
  expect(await count(text, "auto")).toBe(states);
  expect(await count(text, "off")).toBeGreaterThan(2 * states);
});

it("reduces a large model by default", { tags: "slow" }, async () => {
  const reduced = { messages: ["Answer", "Stored"] };
  expect(await checked("register")).toMatchObject({ verdict: "holds", states: 19_693, reduced, warnings: [] });
});

it.each<[string, CheckOptions]>([
  ["", { set: { Replicas: 2 } }],
  ["", { reduce: "off" }],
  ["", { symmetry: "off" }],
  ["", { maxDepth: 100 }],
  ["check default { } expect holds, states 1", {}],
  ["property Done: ◇ (completed > 0)", { reduce: "auto" }],
])("keeps dead data with `%s` and %j", { tags: "slow" }, async (more, options) => {
  const result = await check(
    { file: "test.spec", text: register + more },
    { workers: 1, maxStates: 110_000, ...options },
  );
  expect(result.reduced).toBeUndefined();
});

it.each<[CheckOptions, number]>([
  [{ maxStates: 5000 }, 19_693],
  [{ maxDepth: 18 }, 198_403],
])("a search that was stopped by %j resumes as it began", { tags: "slow" }, async (limit, states) => {
  const disk = mkdtempSync(join(tmpdir(), "lockstep-"));
  onTestFinished(() => rmSync(disk, { recursive: true }));
  const first = await checked("register", { disk, ...limit });
  await expect(checked("register", { disk, resume: true, reduce: "off" })).rejects.toThrow("`--reduce` was not set");
  const second = await checked("register", { disk, resume: true });
  expect(second).toMatchObject({ verdict: "holds", states, disk: { resumedFrom: first.states } });
});
