/** Tests that commands report the same with local workers as without, and that workers save them work. */
// @module-tag slow
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { afterAll, expect, it } from "vitest";
import { createComputer, disk } from "../../../../../src/host/host.ts";
import { createFakeHost } from "../../../../unit/apps/cli/fake-host.ts";
import { observe } from "./fake-queue.ts";

const home = mkdtempSync(join(tmpdir(), "lockstep-workers-"));
afterAll(() => rmSync(home, { recursive: true }));
cpSync("examples/lock", home, { recursive: true });
const [script, marks] = [join(home, "runner.mjs"), join(home, "marks")];
// A worker gets a job only after the command has received the previous result.
writeFileSync(
  script,
  `import { appendFileSync } from "node:fs";
const { emit } = process;
process.emit = (name, ...rest) => {
  if (name === "message" || name === "exit") appendFileSync(${JSON.stringify(marks)}, ".");
  return emit.call(process, name, ...rest);
};
globalThis.isWorker = true;
await import(${JSON.stringify(pathToFileURL("dist/job-runner.js"))});`,
);

/** Writes a variant of the example. `before` runs at the start of each step. */
function protocol(name: string, before = ""): string {
  const path = join(home, `${name}.mjs`);
  writeFileSync(
    path,
    `import lock from "./index.mjs";
const { Server } = lock.processes;
const step = (state, input, me) => { ${before}; return Server.step(state, input, me); };
const searches = { one: { set: { Clients: 1 } }, two: { set: { Clients: 2 } }, three: { set: { Clients: 3 } } };
export default { ...lock, processes: { Server: { ...Server, step } }, searches };`,
  );
  return path;
}

/** With two processes, the command does not go on until the worker has finished a job or exited. */
async function runTimed(args: readonly string[], workers: 1 | 2, messages = 2) {
  writeFileSync(marks, "");
  const host = {
    ...createFakeHost(new Map()),
    ...{ kind: disk.kind, read: disk.read, list: disk.list, packageFolder: resolve(".") },
    computer: createComputer(pathToFileURL("dist/worker.js")),
    localWorkers: { script, intervalMilliseconds: 1 },
    async yieldToEventLoop() {
      while (workers === 2 && readFileSync(marks).length < messages) await sleep(10);
    },
  };
  return observe([...args, "--json", "--workers", `${workers}`], host);
}

async function run(...given: Parameters<typeof runTimed>) {
  const { exit, output } = await runTimed(...given);
  return { exit, output: output.replace(/"seconds": [\d.e-]+| · [\d.]+ s\b/g, "") };
}

const right = protocol("right");
const wrong = protocol("wrong", 'if (input.from === "c3") throw new Error("too many")');
const crashing = protocol("crashing", "if (globalThis.isWorker) process.exit(1)");

it.each([
  ["passing searches", ["compare", right], 0],
  ["a violation in a worker's search", ["compare", wrong], 12],
  ["a worker that exits in a search", ["compare", crashing], 0],
  ["passing seeds", ["simulate", right, "--seeds", "20"], 0],
  ["later seeds", ["simulate", right, "--seed", "3", "--seeds", "20"], 0],
  ["validated seeds", ["simulate", right, "--seed", "3", "--seeds", "20", "--validate", "all"], 0],
  ["a worker that exits in a run", ["simulate", crashing, "--seeds", "20"], 0],
])("reports the same for %s", async (_, args, exit) => {
  const alone = await run(args, 1);
  expect(alone.exit, alone.output).toBe(exit);
  expect(await run(args, 2)).toEqual(alone);
});

it.each([["compare"], ["simulate", "--seeds", "20"], ["simulate", "--seed", "3", "--seeds", "20"]])(
  "%s uses a worker's results",
  async (command, ...options) => {
    const args = [command, protocol("clocked", "if (globalThis.isWorker) Date.now()"), ...options];
    expect((await run(args, 1)).output).not.toContain("Date.now");
    expect((await run(args, 2)).output).toContain("Date.now");
  },
);

it("compare reports the time on its own clock, and does not add that of its workers", async () => {
  const { lockstep: report } = JSON.parse((await runTimed(["compare", right], 2)).output);
  // The command's clock is fake, and stands still.
  expect(report.searches.at(-1).seconds).toBeGreaterThan(0);
  expect(report.seconds).toBe(0);
});

it("explore uses a worker's pairs, and reports the same", async () => {
  const file = join(home, "operations.mjs");
  writeFileSync(
    file,
    `const add = async ({ db }) => void (await db.set("n", ((await db.get("n")) ?? 0) + 1));
    const stores = { db: new Map(), process: { name: globalThis.isWorker ? "a worker" : "the command" } };
    export default { stores, operations: { read: ({ db }) => db.get("n"), add, again: add } };`,
  );
  // A worker's first job only loads the file.
  const [alone, together] = [await run(["explore", file], 1), await run(["explore", file], 2, 3)];
  expect(alone.exit).toBe(12);
  expect(together.output).toContain("a worker");
  expect({ ...together, output: together.output.replaceAll("a worker", "the command") }).toEqual(alone);
});

it("reports the same mutation of a variant with settings", async () => {
  const path = join(home, "variant.spec");
  writeFileSync(path, 'use "lock.spec"\nmodel Variant from Lock\nreplace network unordered capacity 3 overflow block');
  const mutationWith = async (workers: 1 | 2) => {
    writeFileSync(marks, "");
    const host = {
      ...createFakeHost(new Map()),
      ...{ kind: disk.kind, read: disk.read, list: disk.list, packageFolder: resolve(".") },
      computer: createComputer(pathToFileURL("dist/worker.js")),
      localWorkers: { script, intervalMilliseconds: 1 },
      yieldToEventLoop: () => sleep(workers === 2 && readFileSync(marks).length < 3 ? 100 : 0),
    };
    const { exit, output } = await observe(
      [path, "--mutate", "--set", "Clients=1", "--json", "-w", `${workers}`],
      host,
    );
    return { exit, ...JSON.parse(output).mutations[0] };
  };
  const alone = await mutationWith(1);
  expect(alone.edits).toContainEqual(expect.objectContaining({ effect: "new-step" }));
  expect(await mutationWith(2)).toEqual(alone);
  expect(readFileSync(marks).length).toBeGreaterThan(2);
});

it("masks a variable that only a worker's search has set", async () => {
  const step = 'if (globalThis.isWorker) throw new Error(process.env.PAYMENT_KEY = "made-" + "up-4242")';
  const { exit, output } = await run(["compare", protocol("secret", step)], 2);
  expect([exit, output]).toEqual([12, expect.stringContaining("$PAYMENT_KEY")]);
  expect(output).not.toContain("made-up");
});
