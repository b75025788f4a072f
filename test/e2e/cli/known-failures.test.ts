/** Follows a known bug through the command line: `--continue`, `--test-out`, `knownFailures`, and its fix. */
// @module-tag essential
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { expect, it } from "vitest";
import { copyOfFixture, newFolder } from "../../compat/fixtures.ts";
import { installedProject } from "../installed/package.ts";

/** `set(2)` is ignored after `set(1)` or `set(3)`, and `clear` throws after `set(3)`. */
async function project() {
  const cwd = newFolder();
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(join(await installedProject(), "node_modules/lockstep"), join(cwd, "node_modules/lockstep"));
  writeFileSync(
    join(cwd, "cell.spec"),
    "model Cell\nstate n: 0..3 = 0\naction set(next in 1..3) { n := next }\naction clear { n := 0 }\n",
  );
  writeFileSync(
    join(cwd, "cell.mjs"),
    `const { FIXED, KNOWN, HANGS } = process.env;
    let hasFailed = false;
    const actions = {
      set(cell, { next }) { if (FIXED || next !== 2 || cell.n % 2 === 0) cell.n = next; else hasFailed = true; },
      clear(cell) { if (!FIXED && !HANGS && cell.n === 3) throw new Error("boom"); cell.n = 0; },
    };
    const start = () => (HANGS && hasFailed ? new Promise(() => {}) : { n: 0 });
    const system = { start, actions, shows: (cell) => cell, randomCalls: 200, knownFailures: KNOWN ? [KNOWN] : [] };
    export default { model: "cell.spec", system };`,
  );
  return { cwd, node: nodeIn(cwd) };
}
const nodeIn =
  (cwd: string) =>
  (line: string, env = {}) =>
    spawnSync(process.execPath, line.split(" "), { cwd, encoding: "utf8", env: { ...process.env, ...env } });
const cli = "node_modules/lockstep/dist/cli.js";

it("keeps a build green until the saved failures are fixed", async () => {
  const { cwd, node } = await project();
  const { status, stdout } = node(`${cli} compare cell.mjs --continue --test-out known.test.mjs --json`);
  const { checks, lockstep } = JSON.parse(stdout);
  expect([status, lockstep.system.furtherFailures.length]).toEqual([12, 1]);
  expect(checks.filter(({ verdict }) => verdict === "violated")).toHaveLength(2);
  const saved = readFileSync(join(cwd, "known.test.mjs"), "utf8");
  expect(saved.match(/^test\(/gm)).toHaveLength(3);

  const KNOWN = "known.test.mjs";
  expect(node(`${cli} compare cell.mjs`, { KNOWN })).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/apart\s+from\s+3 known failures.*known to fail, in known.test.mjs: /s),
  });
  expect(node(KNOWN, { KNOWN }).status).toBe(0);
  expect(node(`${cli} compare cell.mjs --test-out ${KNOWN}`, { KNOWN }).stderr).toContain("refusing to overwrite");
  expect(node(`${cli} simulate cell.mjs --seeds 1`, { KNOWN, FIXED: "1" })).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("3 known failures pass now"),
  });
});

it("refuses to overwrite the only test of a known failure", { tags: "slow" }, async () => {
  const { node } = await project();
  node(`${cli} compare cell.mjs --test-out one.mjs`);
  expect(node(`${cli} compare cell.mjs --test-out one.mjs`, { KNOWN: "one.mjs" }).stderr).toContain(
    "which `knownFailures` lists",
  );
});

it("prints a failure although the job is killed while it is shrunk", { tags: "slow" }, async () => {
  const { cwd } = await project();
  const child = spawn(process.execPath, [cli, "simulate", "cell.mjs"], { cwd, env: { ...process.env, HANGS: "1" } });
  const lines = [];
  for await (const line of createInterface(child.stderr))
    if (lines.push(line) && line.includes("the code  the model")) break;
  child.kill("SIGKILL");
  await once(child, "exit");
  expect(lines.join("\n")).toMatch(/^shrinking a failure: after .*before\s+shrinking.*set\(2\)/s);
});

it("saves a test for Vitest in a subfolder of its project", async () => {
  const { cwd } = await project();
  symlinkSync(resolve("node_modules/vitest"), join(cwd, "node_modules/vitest"));
  mkdirSync(join(cwd, "a/b"), { recursive: true });
  nodeIn(join(cwd, "a"))(`../${cli} compare ../cell.mjs --test-out b/t.test.mjs`);
  expect(readFileSync(join(cwd, "a/b/t.test.mjs"), "utf8")).toContain('import { test } from "vitest"');
});

it("replays a test in the format `lockstep/calls/4`", async () => {
  const cwd = copyOfFixture("e171ace1c/calls-4");
  symlinkSync(join(await installedProject(), "node_modules"), join(cwd, "node_modules"));
  const { status, stdout } = nodeIn(cwd)("saved.mjs");
  expect([status, stdout]).toEqual([1, expect.stringContaining("a start is killed before write value")]);
  expect(stdout).toContain("its server waits before write value");
});
