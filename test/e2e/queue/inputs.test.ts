/** Tests that a queued command refuses a worker on which the code reads other inputs, and accepts any other worker. */
// @module-tag node
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Redis } from "ioredis";
import { afterAll, beforeAll, expect, it } from "vitest";
import { slowIf } from "../../tiers.ts";
import { installedProject } from "../installed/package.ts";
import { Testbed } from "./processes.ts";

const bed = new Testbed();
const modules = path.join(bed.folder, "tool/node_modules");
const cli = path.join(modules, "lockstep/dist/cli.js");
const sides = ["client", "elsewhere/checkout"].map((name) => path.join(bed.folder, name));
const environments = [{ FLAG: "client-secret", ONLY_HERE: "1" }, { FLAG: "worker-secret" }];

const start = (side: number, args: readonly string[], wait = "250") =>
  bed.start(
    process.execPath,
    [cli, ...args],
    { ...environments[side], SAME: "same-secret", API_TOKEN: "token-secret", LOCKSTEP_QUEUE_WAIT: wait },
    sides[side],
  );
const startWorker = (side: number) => start(side, ["worker", bed.url, "--concurrency", "1", "--protocols", "."]);

const model = `model Tally
param Most = 3
process Counter as counter {
  durable total: 0..Most = 0
  action add when total < Most { total += 1 }
}
fault crash { of: Counter, total: 1 }
invariant Bounded: counter.total ≤ 3
terminal when True
`;

/** A pair has the client's text and the worker's. */
const files: Readonly<Record<string, string | readonly (string | undefined)[]>> = {
  "tally.spec": model,
  "typed/tsconfig.json": '{ "extends": "./base.json" }',
  "typed/base.json": ["{}", '{ "compilerOptions": { "verbatimModuleSyntax": true } }'],
  "typed/part.ts": "export const one: number = 1;",
  "same.json": "1",
  "same.cjs": "",
  "same.mjs": "",
  "other.json": ["1", "2"],
  "other.cjs": ["1", "2"],
  "data/client.txt": ["", undefined],
  "data/worker.txt": [undefined, ""],
  "node_modules/outer/index.js": 'require("inner");',
  "node_modules/inner/index.js": ["1", "2"],
  "node_modules/modern/index.mjs": 'import "./part.mjs";',
  "node_modules/modern/part.mjs": ["1", "2"],
  "node_modules/optional/index.js": ["", undefined],
  "node_modules/listing/index.js": "Object.keys(process.env);",
};

function write(name: string, texts: (typeof files)[string]): void {
  for (const [at, side] of sides.entries()) {
    const text = typeof texts === "string" ? texts : texts[at];
    mkdirSync(path.dirname(path.join(side, name)), { recursive: true });
    if (text !== undefined) writeFileSync(path.join(side, name), text);
  }
}

let protocols = 0;

function protocol(atLoad: string, inStep: string, extension = "mjs"): string {
  const name = `protocol${protocols++}.${extension}`;
  write(
    name,
    `import { existsSync, promises, readdirSync, readFileSync } from "node:fs";
import { env } from "node:process";
${extension === "mjs" ? 'import { createRequire } from "node:module"; const require = createRequire(import.meta.url);' : ""}
const near = (name) => new URL(name, import.meta.url);
${atLoad}
const Counter = {
  recover: (disk) => ({ total: disk.total ?? 0 }),
  step(state, input) {
    if (input.type !== "add" || state.total >= 3) return;
    ${inStep}
    return { state: { total: state.total + 1 }, store: { total: state.total + 1 } };
  },
};
export default { model: "tally.spec", processes: { Counter } };`,
  );
  return name;
}

let worker: ReturnType<typeof startWorker>;
beforeAll(async () => {
  cpSync(path.join(await installedProject(), "node_modules"), modules, { recursive: true, verbatimSymlinks: true });
  for (const peer of ["bullmq", "ioredis"]) symlinkSync(path.resolve("node_modules", peer), path.join(modules, peer));
  for (const [name, texts] of Object.entries(files)) write(name, texts);
  await bed.startServer();
  worker = startWorker(1);
  await worker.prints(/is ready/);
});
afterAll(() => bed.close());

/** Starts a command, and waits until the worker refuses it. */
async function refused(command: string, file: string) {
  worker.output = "";
  const client = start(0, [command, file, "--queue", bed.url]);
  await Promise.race([worker.prints(/refused: .*\n/), client.exit]);
  return client;
}

const reads =
  'env.FLAG; "ONLY_HERE" in process.env; readFileSync(near("other.json")); existsSync("data/client.txt"); readdirSync(near("data"));';
const readNames = ["`FLAG`", "`ONLY_HERE`", "`other.json`", "`data/client.txt`", "`data`"];
const requires = 'require("./other.cjs"); require("outer"); try { require("optional"); } catch {}';
const requiredNames = ["other.cjs", "inner", "optional"];

for (const [what, command, file, names] of [
  ["reads at load time", "compare", protocol(reads, ""), readNames],
  ["reads in a step", "compare", protocol("", reads), readNames],
  ["reads in a simulation", "simulate", protocol("", reads, "ts"), readNames],
  ["an asynchronous read", "compare", protocol('await promises.readFile(near("other.json"));', ""), ["other.json"]],
  ["a JSON module", "compare", protocol('import "./other.json" with { type: "json" };', ""), ["other.json"]],
  ["a transitive CommonJS package", "compare", protocol('import "outer";', "", "ts"), ["inner/index.js"]],
  ["a `tsconfig.json`", "compare", protocol('import "./typed/part.ts";', "", "ts"), ["typed/base.json"]],
  ["a transitive ES module", "compare", protocol('import "modern/index.mjs";', ""), ["modern/part.mjs"]],
  ["an optional package", "compare", protocol('try { require("optional"); } catch {}', ""), ["optional"]],
  ["`require` in a step", "compare", protocol("", requires), requiredNames],
  ["`require` in a TypeScript step", "compare", protocol("", requires, "ts"), requiredNames],
  ["a list of the variables", "compare", protocol("", "Object.keys(env);"), ["`ONLY_HERE`"]],
  ["a child process", "compare", protocol("", 'require("node:child_process").execSync("exit");'), ["starts a process"]],
  [
    "an error that quotes a value",
    "compare",
    protocol("if (!env.ONLY_HERE) throw new Error(env.FLAG);", ""),
    ["$FLAG"],
  ],
])
  it(`refuses a difference in ${what} by name`, slowIf(!/load time|CommonJS/.test(what)), async () => {
    const client = await refused(command, file);
    await client.stop("SIGINT");
    for (const name of names) expect(worker.output, client.output + client.errors).toContain(name);
    expect(worker.output).not.toContain("-secret");
  });

it.each([
  ["mjs", "compare", "--engine=tables"],
  ["ts", "compare", "--engine=tables"],
  ["ts", "simulate", "--seeds=3"],
])(
  "accepts equal inputs in another folder, and names its assumptions: %s %s",
  { tags: "slow" },
  async (extension, command, option) => {
    const same = 'env.SAME; process.env.UNSET; readFileSync(near("same.json")); existsSync(near("missing"));';
    const atLoad = `import "./same.mjs"; import "listing"; import "lockstep"; process.platform; console.log(); ${same}`;
    const file = protocol(atLoad, `${same} require("./same.cjs"); readFileSync("same.json");`, extension);
    worker.output = "";
    const client = start(0, [command, file, option, "--queue", bed.url], "15");
    // The assumptions and the reads in a step are warnings, which nobody has accepted.
    expect(await client.exit, client.output + client.errors).toBe(15);
    expect(client.output).toMatch(/satisf(?:y|ies) Bounded/);
    expect(client.output).toMatch(/assumption: .*`process.platform`/);
    expect(client.output).toContain("not passed: 4 warnings to fix or accept");
  },
);

it("does not count the files that `--coverage` reads", { tags: "slow" }, async () => {
  const client = start(
    0,
    ["compare", protocol("", 'env.SAME; require("./same.cjs");', "ts"), "--coverage", "--queue", bed.url],
    "15",
  );
  expect(await client.exit, client.errors).toBe(15);
  expect(client.output).toContain('accept: ["side-effect require"]');
  expect(client.output).toMatch(/^coverage: /m);
});

it("leaves a rejected job to a worker that matches, and sends no value", async () => {
  const redis = new Redis({ host: "127.0.0.1", port: bed.port });
  const monitor = await redis.monitor();
  let traffic = "";
  monitor.on("monitor", (_, words) => (traffic += words.join(" ")));
  const client = await refused(
    "compare",
    protocol(
      'env.LOADED_TOKEN = "loaded-" + "secret";',
      'if (env.SAME && env.FLAG[0] === "c") throw new Error(env.API_TOKEN + " " + env.LOADED_TOKEN);',
    ),
  );
  const matching = startWorker(0);
  const exit = await client.exit;
  await matching.stop("SIGTERM");
  for (const connection of [monitor, redis]) connection.disconnect();
  expect(exit).toBe(12);
  expect(traffic).toContain("FLAG");
  expect(client.output).toContain("$API_TOKEN $LOADED_TOKEN");
  expect(traffic + client.output).not.toContain("-secret");
});
