/** Tests that everything that a command line asks for is checked, or else gets a diagnostic. */
import { describe, expect, it } from "vitest";
import { commandTools } from "../../../../src/apps/mcp/tools.ts";
import { runLine } from "./option-effects.ts";

const counter = (name: string, max: number, rest: string): string => `model ${name}
param Max = ${max}
state x: 0..9 = 0
action up when x < Max { x += 1 }
terminal when True
${rest}
`;
const low = "invariant Low: x < 3\n";
const sizes = "check default {} expect holds\ncheck large { Max = 5 } expect holds\n";
const scenarios = "run right { up; expect x = 1 }\nrun wrong { up; expect x = 2 }\n";
const audit = 'action audit { assert x > 0, "started" }\n';
const both = "invariant Lower: x < 2\ncheck default {} expect violates Low, violates Lower\n";
const ends = "property Ends: eventually x = 5\ncheck default {} expect violates Ends\n";
const table = (folder: string, max: number, rest: string): Record<string, string> => ({
  [`${folder}/spec/small.spec`]: "theory Small\nstate v: 0..9\naxiom Bounded: v < 3",
  [`${folder}/models/m.spec`]: `use "../spec/small.spec"\n${counter("M", max, `satisfies Small with { v = x }\n${rest}`)}`,
});

const files: Record<string, string> = {
  "one.spec": counter("One", 2, low + sizes + scenarios.split("\n")[0]),
  "two.spec": counter("Fast", 5, low) + counter("Slow", 2, `${low}invariant Positive: x >= 0`),
  "runs.spec": counter("Runs", 2, scenarios),
  "deep.spec": counter("Deep", 2, `check deep {} expect holds\ncheck small { Max = 1 } expect holds\n${scenarios}`),
  "both.spec": counter("Both", 5, low + both),
  "assertion.spec": counter("Both", 5, low + audit + both),
  "empty.spec": counter("Empty", 5, `${low}constraint x > 0\n${sizes}check family for Max in 1..2 {} expect holds`),
  "empty-live.spec": counter("Empty", 5, "constraint x > 0\nproperty Ends: eventually x = 7\nreachable Two: x = 2"),
  "outside.spec": counter("Outside", 5, "constraint x > 0\ninvariant Started: x > 0"),
  "typed/models/m.spec": `theory Types\ntype Level = 0..9\n${counter("M", 2, low + sizes)}`,
  ...table("good", 2, sizes),
  ...table("range", 2, "action jump when x = 2 { x += 8 }"),
  ...table("asserts", 2, audit),
  ...table("other", 5, ends),
  ...table("known", 5, `${ends}check fixed { Max = 2 } checks Bounded expect holds`),
  ...table("empty", 5, "constraint x > 0"),
};

type Case = readonly [line: string, exit: number, text: string];

async function expectResult(...[line, exit, text]: Case): Promise<void> {
  const result = await runLine(line, files);
  expect([result.exit, result.output + result.errors]).toEqual([exit, expect.stringContaining(text)]);
}

describe.each(["compiled", "interpreter"])("with the engine %s", (engine) => {
  it.each<Case>([
    ["one.spec --config large --config default", 12, "2 configurations checked, 1 did not pass"],
    ["one.spec -c default -c default --strict", 0, "One holds"],
    ["two.spec --model Fast --model Slow", 12, "repeat it: check two.spec --model Fast\n"],
    ["one.spec two.spec --model One --model Slow --strict", 0, "2 configurations checked"],
    ["two.spec --only Low --only Positive", 12, "repeat it: check two.spec --only Low\n"],
    ["two.spec --only Positive", 0, "skipping Fast"],
    ["two.spec --only Positive --strict", 0, "skipping Fast"],
    ["deep.spec --all", 1, "1 scenario failed"],
    ["both.spec --all", 0, "as expected"],
    ["assertion.spec --all", 1, "found an assertion fails"],
    ["empty.spec", 3, "no initial state satisfies the constraints"],
    ["empty.spec --all", 3, "3 did not pass"],
    ["empty.spec --profile --coverage", 3, "no state was explored"],
    ["empty-live.spec", 3, "no state was explored"],
    ["outside.spec", 12, "Started"],
    ["good/spec --strict", 0, "✓ M"],
    ["good/spec --set Max=1 --strict", 0, "satisfied by M"],
    ["good/spec --set Max=5 --quiet", 12, "violated in 3 steps"],
    ["good/spec --config large --config default", 12, "M (large): violated"],
    ["range/spec", 75, "model error"],
    ["asserts/spec --all", 14, "failed assertion"],
    ["other/spec --all", 12, "violated in 3 steps\n"],
    ["known/spec --all", 0, "where Ends is expected to fail"],
    ["empty/spec", 3, "undecided"],
  ])("%s exits with %i", (line, exit, text) => expectResult(`${line} --engine ${engine}`, exit, text));
});

it.each<Case>([
  ["one.spec --config lrage --config default", 151, "did you mean `large`?"],
  ["two.spec --model Fats --model Slow", 151, "no model Fats"],
  ["two.spec --only Lwo --only Positive", 151, "no property `Lwo`"],
  ["typed/models --config lrage", 151, "no configuration"],
  ["typed/models --set Mxa=5", 151, "unknown parameter"],
  ["typed/models --only Lwo", 151, "no property"],
  ["good/spec --set Mxa=5", 151, "unknown parameter"],
  ["good/spec --config lrage --config default", 151, "no configuration"],
  ["good/spec --only Bounded", 151, "`--only` has no effect on the axiom table"],
  ["runs.spec --scenario wrong --scenario right", 1, "run right passed"],
  ["runs.spec --scenario wrnog --scenario right", 151, "unknown scenario `wrnog`"],
  ["empty.spec --simulate", 3, "Empty"],
  ["empty.spec --simulate --guided --all", 3, "3 did not pass"],
  ["empty.spec --reduce auto --symmetry auto --exact --continue", 3, "no state was explored"],
  ["one.spec --set Max=5 --set Max=2", 151, "`--set Max=5` has no effect, because `--set Max=2` replaces it"],
  ["one.spec --set Max=5,Max=2", 151, "`--set Max=5` has no effect"],
  ["one.spec --max-states 1 --max-states=9", 151, "`--max-states 1` has no effect"],
  ["one.spec --max-states 1_000 --max-states 1000 -s Max=2 -s Max=2 --strict", 0, "One holds"],
  ["one.spec --engine interpreter --symmetry off --workers 1 --strict", 0, "One holds"],
  ["one.spec --dot -c large -c default", 151, "takes only one `--config`"],
  ["two.spec --model Fast --as-run --coverage", 12, "overage"],
  ["eval one.spec Max -c large -c default", 151, "`--config large` has no effect"],
  ["--set Max=5 eval one.spec Max", 151, "`--set` has no effect in front of `eval`"],
  ["--strict eval one.spec Max", 151, "`--strict` has no effect in front of `eval`"],
  ["prove one.spec -c lrage -c default", 151, "did you mean `large`?"],
  ["prove two.spec --model Fats --model Slow", 151, "no model Fats"],
  ["prove two.spec --only Low --only Positive --set Max=5", 12, "0 of 2 proofs"],
  ["prove empty.spec -c large -c default", 3, "0 of 2 proofs"],
])("%s exits with %i", expectResult);

it("lists each configuration, or an ignored option, in the reports", async () => {
  const line = "one.spec -c large -c default --json --junit j.xml --sarif s.sarif";
  const result = await runLine(line, files);
  expect(JSON.parse(result.output)).toMatchObject({ results: [{ config: "large" }, { config: "default" }] });
  expect(result.files["j.xml"]).toMatch(/"One \(large\)".*"One"/s);
  const refused = await runLine(`${line} --seed 1 --seed 2`, files);
  expect(JSON.parse(refused.output)).toMatchObject({ exit: 151, results: [] });
  expect(refused.files["s.sarif"]).toContain("`--seed 1` has no effect");
});

it("refuses an ignored option in MCP", () => {
  expect(commandTools.simulate!.use({ protocol: "raft", depth: 5 }).errors).toMatchObject([{ rule: "ignored-option" }]);
});

it("warns of a fault that the command line turns on, and that has nothing to affect", async () => {
  const given = { "m.spec": "model M\nstate x: Bool = False\naction set { x := True }\nfault crash { total: 0 }\n" };
  const { exit, output, errors } = await runLine("m.spec --fault crash.total=1", given);
  expect([exit, output + errors]).toEqual([15, expect.stringContaining("`fault crash` has nothing to affect")]);
  expect((await runLine("m.spec", given)).exit).toBe(0);
});
