/** Tests the warning about a property that no `check` or `proof` claims, and the note about proofs that were not run. */
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createLibrary } from "../../../../src/host/files.ts";
import { selectProofs } from "../../../../src/prover/driver/index.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const base = `theory Limit
state level: 0..3
axiom Low: level < 3

model Counter
param N = 2
state x: 0..3 = 0
action up when x < N { x += 1 }
terminal when True
invariant Small: x < 3
invariant Other: x ≠ 3
`;
const small = "check default { } checks Small expect holds\n";
const both = "check default { } checks Small, Other expect holds\n";

async function run(text: string, ...args: readonly string[]) {
  const host = createFakeHost(new Map([["m.spec", base + text]]));
  const code = await main(["m.spec", "--engine", "interpreter", ...args], host);
  return { code, output: host.written.map(({ text }) => text).join("") };
}

it.each([
  ["no check", "", []],
  ["a list that omits it", small, ["Other"]],
  ["two such lists", `${small}check again { } checks Small expect holds`, ["Other"]],
  ["a check without a list", `${small}check rest { } expect holds`, []],
  ["a deep check", `${small}check deep { } checks Other expect holds`, ["Other"]],
  ["another expected violation", `${small}check large { N = 3 } expect violates Small`, ["Other"]],
  ["its expected violation", `${small}check large { N = 3 } expect violates Other`, []],
  ["a family", "check sizes for N in 1..2 { } checks Small expect holds", ["Other"]],
  ["a proof of it", `${small}proof default { } proves Other`, []],
  ["a proof of another", `${small}proof default { } proves Small`, ["Other"]],
  ["a proof that uses it", `${small}proof default { } proves Small using Other`, []],
  ["a lemma that uses it", `${small}lemma L using Other: x < 3\nproof default { } proves Small`, []],
  ["a lemma without a proof", `${small}lemma L using Other: x < 3`, ["Other"]],
  ["unprovable ones", `${small}reachable R: x = 1\nproperty P: eventually x = 1\nproof default { }`, ["R", "P"]],
  ["an axiom", `${both}satisfies Limit with { level = x }`, ["Low"]],
  ["an excepted axiom", `${both}satisfies Limit with { level = x } except Low because "untrue"`, []],
  ["a claim of the base", `${both}model V from Counter\n${small}`, []],
  ["a claim of a variant", `${small}model V from Counter\n${both}`, ["Other"]],
  [
    "a variant's expected violation",
    `${small}model V from Counter\ncheck bug { N = 3 } expect violates Other`,
    ["Other"],
  ],
  ["a claim of an indirect base", `${both}model V from Counter\n${small}model W from V\n${small}`, []],
  ["a replaced property", `${both}model V from Counter\nreplace invariant Other: x = 0\n${small}`, ["Other"]],
  ["a variant's axiom", `model V from Counter\nsatisfies Limit with { level = x }\n${small}`, ["Low"]],
  ["a refinement", `model V from Counter\nrefines Counter with { N = N, x = x }\n${small}`, ["Counter"]],
])("with %s", async (_title, text, names) => {
  const { code, output } = await run(text, "--all", "--strict");
  const warned = [...output.matchAll(/warning\[unclaimed-property\].*?claims\s+`(\w+)`/gs)].map(([, name]) => name);
  expect({ code, warned }, output).toEqual({ code: names.length > 0 ? 15 : 0, warned: names });
});

it.each([
  ["check default { } expect deadlocks", [], 15],
  ["check default { } checks Low, deadlock expect deadlocks", [], 15],
  ["check sizes for N in 4..5 { } expect deadlocks", [], 15],
  ["check default { } expect violates Zero", ["--continue"], 15],
  ["check default { } expect deadlocks\ncheck short { N = 3 } checks Low expect holds", [], 0],
])("a property whose violation does not count is unclaimed: %j %j", async (checks, args, exit) => {
  const text = `model Stuck
    param N = 5
    state x: 0..5 = 0
    state stuck: Bool = False
    action stop when x = 0 ∧ ¬stuck { stuck := True }
    action up when ¬stuck ∧ x < N { x += 1 }
    invariant Low: x < 4
    ${checks.includes("Zero") ? "invariant Zero: x = 0" : ""}
    ${checks}`;
  const { code, output } = await run(text, "--model", "Stuck", "--all", "--strict", ...args);
  expect([code, /claims\s+`Low`/.test(output)], output).toEqual([exit, exit === 15]);
});

it("is in the JSON output, and fails the check", async () => {
  const { code, output } = await run(small, "--json");
  expect(code).toBe(15);
  expect(JSON.parse(output).results[0].warnings).toMatchObject([{ rule: "unclaimed-property", line: 11 }]);
});

it("does not apply to `--only`", async () => {
  expect((await run(small, "--only", "Small", "--strict")).code).toBe(0);
});

it("says that a proof was not run", async () => {
  const proof = "proof default { }\n";
  for (const args of [[], ["--all"], ["--only", "Small"]])
    expect((await run(proof, ...args)).output).toContain("the model's proof:");
  const family = "proof two { N = 2 }\ncheck sizes for N in 1..2 { } expect holds";
  expect((await run(proof + family, "--all")).output).toContain("the model's 2 proofs:");
  expect(JSON.parse((await run(proof, "--json")).output).results[0].proofsNotRun).toEqual(["default"]);
  expect((await run("")).output).not.toContain("proof");
});

it.each([
  ["proof default { } proves Small", [], ["Other"]],
  ["proof default { } proves Small", ["Small"], []],
  ["proof default { } proves Small\nproof rest { } proves Other", [], []],
  [`${both}proof default { } proves Small`, [], []],
  [small, [], ["Other"]],
  ["reachable R: x = 1", [], []],
])("a proof of %j with only %j warns of %j", (text, only, names) => {
  const library = createLibrary(createFakeHost(new Map([["m.spec", base + text]])));
  const [job] = selectProofs("m.spec", library, { only, action: [], settings: [] }).value!.jobs;
  expect(job!.warnings.map(({ message }) => /`(\w+)`$/.exec(message)![1])).toEqual(names);
});
