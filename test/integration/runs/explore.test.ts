/** The command, a script under the command, the library and MCP agree about each system of one table. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, it, vi } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { answerCall } from "../../../src/apps/mcp/run-call.ts";
import { commandTools } from "../../../src/apps/mcp/tools.ts";
import { disk } from "../../../src/host/host.ts";
import { explore } from "../../../src/index.ts";
import { slowIf } from "../../tiers.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";

const folder = mkdtempSync(join(tmpdir(), "lockstep-explore-runs-"));
afterAll(() => rmSync(folder, { recursive: true }));

const prelude = `import { createServer } from "node:http";
const add = async ({ db }) => void (await db.set("n", (await db.get("n")) + 1));
const following = (text, value) => ({
  nodes: { a: ({ db }) => db.set("n", value) },
  model: { file: "count.spec", text: "model Count\\n" + text },
  as: ({ db }) => ({ n: db.get("n") }),
});
const sized = "param Max = 3\\nstate n: 0..Max = 0\\naction put(x in 0..Max) { n := x }";
`;

let written = 0;
/** Writes a module with these options. Each has a name of its own, because Node caches modules. */
function moduleWith(options: string, isScript = false): string {
  const path = join(folder, `system-${++written}.mjs`);
  const system = `{ name: "it", stores: { db: new Map([["n", 0]]) }, nodes: { a: add }, ${options} }`;
  const use = isScript ? `import { explore } from "lockstep";\nawait explore(${system});` : `export default ${system};`;
  writeFileSync(path, `${prelude}${use}\n`);
  return path;
}

const hostOf = () => ({ ...createFakeHost(new Map(), { columns: 200 }), ...disk, packageFolder: process.cwd() });

async function runCommand(path: string, ...flags: string[]) {
  const texts: string[] = [];
  const host = hostOf();
  const write = (more: string) => void texts.push(more);
  const errors = flags.includes("--json") ? host.errors : { ...host.errors, write };
  const exit = await main(["explore", path, ...flags], { ...host, output: { ...host.output, write }, errors });
  return { exit, text: texts.join("") };
}

const listsOf = ({ checks = [], notChecked = [] }) => ({
  checks: checks.map(({ name, verdict, reason }) => ({ name, verdict, reason })),
  notChecked: notChecked.map(({ name, reason }) => ({ name, reason })),
});

async function runLibrary(path: string) {
  const emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const { default: options } = await import(pathToFileURL(path).href);
  return explore(options)
    .then(
      (result) => ({ passes: true, found: result }),
      (error) => ({ passes: false, found: error }),
    )
    .finally(() => emit.mockRestore());
}

async function runTool(path: string) {
  const answers = [];
  const call = { ...commandTools.explore.use(commandTools.explore.input.parse({ path })), suggestSeconds: 0 };
  await answerCall(call, main, hostOf(), async ({ answer }) => void answers.push(answer));
  return answers.at(-1);
}

const rejecting = `shop: () => void createServer((_, response) => response.writeHead(401).end()).listen(80)`;
const buy = `async () => (await fetch("http://shop/")).status`;

/** Each of these has one warning. */
const warned = {
  "a store with a bug": `stores: { db: { save() { return this.rows.length; } } }, nodes: { a: ({ db }) => db.save().catch(() => {}) }`,
  "a guessed cache": `stores: { cache: new Map() }, nodes: {}, case: ["one", "two"], operations: {
    async one({ cache }) { await cache.delete("two"); await cache.set("one", 1); await cache.delete("two"); },
    async two({ cache }) { await cache.delete("one"); await cache.set("two", 1); await cache.delete("one"); } }`,
};

const table: readonly (readonly [name: string, exit: number, options: string])[] = [
  ["a pass", 0, `atEnd: ({ db }) => db.get("n") === 1, strict: true`],
  ["a violation", 12, `nodes: { a: add, b: add }, atEnd: ({ db }) => db.get("n") === 2`],
  ["a deadlock", 11, "nodes: { a: () => new Promise(() => {}) }"],
  ["a condition that finds nothing", 12, "atEnd: ({ db }) => [...db.values()].find((n) => n > 1)"],
  ["a condition that returns a number", 12, `atEnd: ({ db }) => db.get("n")`],
  ["a limit", 3, "nodes: { a: add, b: add }, maxStates: 3"],
  ["a sample", 0, "nodes: { a: add, b: add }, delays: 1"],
  ["rejected requests", 3, `nodes: { ${rejecting}, buy: ${buy} }`],
  ["an operation that is meant to fail", 0, `nodes: { ${rejecting} }, operations: { buy: ${buy} }, accept: [["buy"]]`],
  ["a race of operations", 12, "nodes: {}, operations: { add }"],
  ["advice", 0, "faults: { outage: 1 }"],
  ["advice in a strict check", 15, "faults: { outage: 1 }, strict: true"],
  ["a note in a strict check", 0, `stores: { db: new Map([["n", Date.now()]]) }, strict: true`],
  ["a model", 0, "...following(sized, 2), strict: true"],
  ["an exceeded size", 3, "...following(sized, 50)"],
  ["a size that grows", 0, '...following(sized, 50), grow: ["Max"]'],
  ["a size that is a rule", 12, "...following(sized, 50), grow: []"],
  ["an exceeded literal range", 3, `...following("state n: 0..3 = 0\\naction add { n += 5 }", 5)`],
  ["two steps in one change", 12, `...following("state n: 0..3 = 0\\naction add when n < 3 { n += 1 }", 2)`],
  ...Object.entries(warned).map(([name, options]) => [name, 15, options] as const),
];

for (const [name, exit, options] of table)
  it(`agrees about ${name}`, slowIf(/operation|cache/.test(name)), async () => {
    const { passes, found } = await runLibrary(moduleWith(options));
    expect(passes, found.message).toBe(exit === 0);
    if (!passes) expect(found.result.checks).toEqual(found.checks);
    for (const isScript of [false, true]) {
      const command = await runCommand(moduleWith(options, isScript), "--json");
      expect(command.exit, command.text).toBe(exit);
      expect(listsOf(JSON.parse(command.text))).toEqual(listsOf(found));
    }
    const answer = await runTool(moduleWith(options));
    expect(answer.verdict === "holds", JSON.stringify(answer)).toBe(passes);
    expect(listsOf(answer).notChecked).toEqual(listsOf(found).notChecked);
  });

it.each(["seeds: 2, delays: 1", "maxStates: -1", `accept: ["a"]`, `accept: [["a"]]`, "html: import.meta.filename"])(
  "refuses the options %s",
  async (options) => {
    const { passes, found } = await runLibrary(moduleWith(options));
    expect([passes, found.result]).toEqual([false, undefined]);
    expect((await runCommand(moduleWith(options))).exit).toBeGreaterThanOrEqual(150);
    expect((await runTool(moduleWith(options))).verdict).toBe("rejected");
  },
);

for (const [name, options] of Object.entries(warned))
  it(`prints the line that accepts ${name}`, slowIf(name.includes("cache")), async () => {
    const { text } = await runCommand(moduleWith(options));
    expect(text).toMatch(/^\? it is not fully tested/);
    const [, line] = /to accept it, add +(.*)/.exec(text)!;
    const { found } = await runLibrary(moduleWith(options));
    expect(found).toMatchObject({ verdict: "inconclusive", message: expect.stringContaining(line) });
    expect((await runCommand(moduleWith(`${options}, ${line}`), "--strict")).exit).toBe(0);
  });

it("stops at the `signal` of the options", async () => {
  const options = "nodes: { a: add, b: add, c: add }, signal: AbortSignal.abort()";
  expect((await runLibrary(moduleWith(options))).found.name).toBe("AbortError");
  expect((await runCommand(moduleWith(options))).text).toContain("the search was interrupted");
});

it("saves a failure in the file that the options name", async () => {
  for (const [at, run] of [runCommand, runLibrary].entries()) {
    const path = join(folder, `failure-${at}.json`);
    await run(moduleWith(`atEnd: ({ db }) => db.size === 0, traceOut: ${JSON.stringify(path)}`));
    expect(existsSync(path)).toBe(true);
  }
});

it.each([
  [false, ["--workers", "2"]],
  [true, ["--only", "default"]],
])("refuses a flag without an effect before it searches: script %s, %j", async (isScript, flags) => {
  const { exit, text } = await runCommand(moduleWith("", isScript), ...flags);
  expect([exit, text.includes("has no effect"), text.includes("holds")]).toEqual([151, true, false]);
});
