/** Sends one table of inputs through every entry point of `prove`, and requires the same verdict from all of them. */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { answerCall } from "../../../src/apps/mcp/run-call.ts";
import { commandTools } from "../../../src/apps/mcp/tools.ts";
import { flagsFor } from "../../../src/base/options/index.ts";
import { settingTexts } from "../../../src/checker/driver/index.ts";
import { prove } from "../../../src/index.ts";
import { project } from "../../e2e/editors/project.ts";
import { resultOf } from "../../outcome.ts";
import { observe } from "../apps/cli/jobs/fake-queue.ts";
import { hostOf } from "../apps/entry-points.ts";

const counter = (rest: string) => `model Counter
param Max = 2
assume Max >= 1
state n: 0..Max + 1 = 0
action up when n < Max { n += 1 }
action reset when n = Max { n := 0 }
${rest}
`;
const low = "invariant Low: n <= Max";
const unused = "action alarm when n > Max { n := 0 }";
const lemmasOnly = (comment = "") =>
  counter(`lemma Low: n <= Max\nfair weak up\n${comment}\nproperty Full: eventually n = Max`);
const unchanged = `use "./base.spec"\nmodel Same from Counter\nreplace action reset when n = Max { n := 0 }`;

/** `messages` has the rule of each warning, piece of advice and note. */
const cases = [
  { name: "a pass", text: counter(low), exit: 0 },
  { name: "a violation", text: counter("invariant Low: n < Max"), exit: 12 },
  { name: "an open claim", text: counter(low), options: { action: ["up"] }, exit: 3 },
  { name: "nothing to prove", text: counter(""), exit: 3 },
  { name: "a warning", text: lemmasOnly(), exit: 15, messages: ["only-lemmas"] },
  { name: "an accepted warning", text: lemmasOnly("// lockstep-ignore only-lemmas: a first step"), exit: 0 },
  { name: "a violation in the check", text: counter(`${low}\nproperty Full: eventually n = Max`), exit: 13 },
  { name: "an unused action", text: counter(`${low}\n${unused}`), exit: 15, messages: ["never-enabled"] },
  {
    name: "a note",
    text: counter(`${low}\n${unused}`),
    options: { only: ["Low"] },
    exit: 0,
    messages: ["never-enabled"],
  },
  { name: "the limit of the check", text: counter(`${low}\ncheck default { Max = 99999 } expect holds`), exit: 0 },
  ...[false, true].map((strict) => ({
    name: `advice with strict = ${strict}`,
    text: unchanged,
    options: strict ? { strict } : {},
    exit: strict ? 15 : 0,
    messages: ["unchanged"],
  })),
];

const fileWith = (text: string): string =>
  join(project({ "base.spec": counter(low), "counter.spec": text }), "counter.spec");
const rulesOf = (warnings = []) => warnings.map(({ rule }) => rule);
const runCommand = (path: string, { set = {}, ...options }, ...more: string[]) =>
  observe(["prove", path, ...flagsFor("prove", { ...options, ...settingTexts(set) }).flat(), ...more], hostOf());

async function askTool(path: string, options: object) {
  const { prove: tool } = commandTools;
  const answers = [];
  await answerCall(tool.use(tool.input.parse({ path, ...options })), main, hostOf(), async ({ answer }) => {
    answers.push(answer);
  });
  return answers.at(-1);
}

it.each(cases)("$name", { tags: "slow" }, async ({ text, options = {}, exit, messages = [] }) => {
  const path = fileWith(text);
  const passes = exit === 0;
  const command = await runCommand(path, options, "--json", "--z3=z3");
  const json = JSON.parse(command.output);
  const [{ verdict, warnings }] = json.results;
  expect([command.exit, verdict === "proved", rulesOf(warnings)], command.errors).toEqual([exit, passes, messages]);

  const call = prove(path, { ...options, z3: "z3" });
  const result = await resultOf(call);
  expect([result.verdict, result.checks, result.notChecked, rulesOf(result.warnings), result.report === ""]).toEqual([
    verdict,
    json.checks,
    json.notChecked,
    messages,
    passes,
  ]);
  if (passes) await call;
  else await expect(call).rejects.toThrow(result.report);
  if (exit === 15) expect(result.report).toMatch(/^\? \w+ is not established: /);

  const answer = await askTool(path, options);
  expect([answer.verdict === "holds", answer.results[0].verdict, rulesOf(answer.warnings)]).toEqual([
    passes,
    verdict,
    messages,
  ]);
  expect(answer.checks.length === 0).toBe(passes);
  expect(json.checks).toEqual(expect.arrayContaining(answer.checks));
  if (passes) expect(answer.notChecked).toEqual(json.notChecked);
});

describe.each([
  { options: { config: "none" }, message: "has no proof or configuration `none`" },
  { options: { only: ["Lo"] }, message: "has no property or lemma `Lo`" },
  { options: { action: ["down"] }, message: "has no action `down`" },
])("$options", ({ options, message }) => {
  it("is refused everywhere", async () => {
    const path = fileWith(counter(low));
    expect(await runCommand(path, options)).toMatchObject({ exit: 151, errors: expect.stringContaining(message) });
    await expect(prove(path, options)).rejects.toThrow(message);
    expect((await askTool(path, options)).diagnostics).toMatchObject([{ message: expect.stringContaining(message) }]);
  });
});
