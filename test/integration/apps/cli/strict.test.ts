/** Tests that every checking command, library function and MCP tool fails a pass with a warning if it is strict. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { commandTools } from "../../../../src/apps/mcp/tools.ts";
import { optionTable } from "../../../../src/base/options/index.ts";
import { check, lockstep, prove, simulate } from "../../../../src/index.ts";
import { runLine } from "./option-effects.ts";

const home = mkdtempSync(join(tmpdir(), "lockstep-strict-"));
afterAll(() => rmSync(home, { recursive: true }));

function write(name: string, text: string): string {
  writeFileSync(join(home, name), text);
  return join(home, name);
}

/** `count` ignores what it is given to count, which gets a warning. */
const warned = "\ndefine lamps = count(one.lit for one in Lamp)";
const lamp = `model Light
process Lamp as lamp { volatile lit: Bool = False  action toggle { lit := not lit } }
invariant Defined: lamp.lit or not lamp.lit
run once { lamp.toggle }`;
const [clean, model] = [write("clean.spec", lamp), write("warned.spec", lamp + warned)];
const definition = (name: string, path: string, statement = "", more = ""): string =>
  write(
    `${name}.mjs`,
    `const step = ({ lit }, { type }) => { ${statement}; if (type === "toggle") return { state: { lit: !lit } }; };
    export default { model: ${JSON.stringify(path)}, processes: { Lamp: { recover: () => ({ lit: false }), step } }, ${more} };`,
  );
const definitions = [definition("model", model), definition("clock", clean, "Date.now()")];
const files = {
  "lamp.js": 'export function toggle() { trace("toggle"); }',
  "object.spec": `${readFileSync("spec/objects/register.spec", "utf8")}\ntheory Unclear\nstate a: Bool\naxiom Both: a => True and a => True`,
  "run.edn": "{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}\n",
};

/** Command lines that pass with one warning. */
const lines = {
  check: [model, `${model} --scenario once`, `${clean} --max-states 8 --max-states 9`],
  prove: [`prove ${model}`],
  compare: [...definitions, `${definition("clean", clean)} --max-states 800 --max-states 900`].map(
    (one) => `compare ${one}`,
  ),
  simulate: definitions.map((one) => `simulate ${one} --seed 1`),
  code: [`code lamp.js --model ${model}`],
  history: ["history run.edn --object object.spec"],
};

it("covers every command that reports checks", () => {
  const checking = Object.entries(optionTable).filter(([, options]) => "junit" in options);
  // For these two, `--strict` has a meaning of its own.
  expect(checking.map(([name]) => name).sort()).toEqual([...Object.keys(lines), "conform", "explore"].sort());
  for (const [, options] of checking) expect(options).toHaveProperty("strict.flag", "--strict");
});

it.each(
  Object.values(lines)
    .flat()
    .map((line) => [line.replaceAll(home, "."), line]),
)("`%s` fails only with --strict", { tags: "slow" }, async (_name, line) => {
  expect(await runLine(line, files)).toMatchObject({ exit: 0 });
  const quiet = await runLine(`${line} --strict --quiet`, files);
  expect(quiet).toMatchObject({ exit: 15, output: expect.stringMatching(/✗ .* because of 1 warning\n$/) });
  expect(quiet.output + quiet.errors).toMatch(/warning[:[]/);
  const reported = await runLine(`${line} --strict --json --junit out.xml --sarif out.sarif`, files);
  expect(JSON.parse(reported.output)).toMatchObject({ exit: 15 });
  expect(reported.files["out.xml"]).toContain('failures="1"');
  const [{ results, invocations }] = JSON.parse(String(reported.files["out.sarif"])).runs;
  const hasLocation = !/--max-states/.test(line);
  expect(hasLocation ? results : invocations[0].toolExecutionNotifications).toMatchObject([{ level: "error" }]);
});

it.each(["compare", "simulate --seed 1"])("%s obeys `strict` in a definition", async (command) => {
  const run = (name: string, statement: string) =>
    runLine(`${command} ${definition(name, clean, statement, "strict: true")}`, {});
  expect(await run("pure", "")).toMatchObject({ exit: 0 });
  expect(await run("impure", "Date.now()")).toMatchObject({ exit: 15 });
});

const Lamp = {
  recover: () => ({ lit: false }),
  step: ({ lit }: { lit: boolean }, { type }: { type: string }) =>
    type === "toggle" ? { state: { lit: !lit } } : undefined,
};
const calls: Record<string, (path: string, options: { strict: boolean }) => Promise<unknown>> = {
  check,
  prove,
  lockstep: (path, options) => lockstep(path, { Lamp }, options),
  simulate: (path, options) => simulate({ model: path, processes: { Lamp }, ...options }, { seeds: 1 }),
};

it.each(Object.entries(calls))("%s() rejects a warning only if it is strict", { tags: "slow" }, async (_name, call) => {
  await call(model, { strict: false });
  await call(clean, { strict: true });
  await expect(call(model, { strict: true })).rejects.toThrow(/because of 1 warning\n.* warning\[type-mismatch/);
});

it.each(Object.entries(commandTools))("the MCP tool %s passes `strict` on", (name, tool) => {
  const operands = { lockstep: { protocol: "a" }, conform: { model: "a", log: "b" } }[name] ?? { path: "a" };
  expect(tool.use(tool.input.parse({ ...operands, strict: true })).args).toContain("--strict");
});
