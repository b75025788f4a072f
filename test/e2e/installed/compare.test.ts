/**
 * Tests the minimal use of the library, from `docs/code/compare.md`, in a project that has only the
 * installed package: with Vitest and TypeScript, and with `node --test` and CommonJS.
 */
import { execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, createReadStream, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { beforeAll, expect, it } from "vitest";
import { installedProject } from "./package.ts";

let folder: string;
beforeAll(async () => {
  folder = mkdtempSync(path.join(await installedProject(), "lock "));
  mkdirSync(path.join(folder, "node_modules"));
  // The user provides the test runner.
  symlinkSync(path.resolve("node_modules/vitest"), path.join(folder, "node_modules/vitest"));
  cpSync("test/unit/conformance/compare/lock.spec", path.join(folder, "lock.spec"));
  const server = readFileSync("test/unit/conformance/compare/lock.ts", "utf8").replace(
    "../../../../src/index.ts",
    "lockstep",
  );
  writeFileSync(path.join(folder, "lock.ts"), server);
});

const run = async (file: string, ...args: readonly string[]): Promise<string> => {
  // Do not inherit the environment of the outer test runner.
  const env = { PATH: process.env.PATH, HOME: process.env.HOME, NO_COLOR: "1" };
  const ran = promisify(execFile)(process.execPath, [...args, file], { cwd: folder, env });
  return ran.then(
    ({ stdout, stderr }) => stdout + stderr,
    ({ stdout, stderr }: { readonly stdout: string; readonly stderr: string }) => stdout + stderr,
  );
};

const testOf = (imports: string, code: string) =>
  `${imports}\ntest("the lock conforms to lock.spec", () => lockstep("lock.spec", { Server: ${code} }));\n`;

it("runs in Vitest, and shows the counterexample and the line of the test", async () => {
  const imports = `import { test } from "vitest";\nimport { lockstep } from "lockstep";\nimport { server } from "./lock.ts";`;
  const broken = "{ ...server, recover: () => ({ holder: null }) }";
  writeFileSync(path.join(folder, "lock.test.ts"), testOf(imports, "server") + testOf("", broken));
  const shown = await run("lock.test.ts", "node_modules/vitest/vitest.mjs", "run", "--root", ".", "--testTimeout=0");
  expect(shown).toContain("1 failed | 1 passed");
  expect(shown).toContain("server.holder on disk  None      Some(c1)");
  expect(shown).toContain("lock.test.ts:6:");
});

it("runs in node --test with CommonJS", { tags: "slow" }, async () => {
  const server = `{
  recover: (disk) => ({ holder: disk.holder }),
  step: (state, { type, from }) => (type === "Request" ? { send: { type: "Refuse", to: from } } : undefined),
}`;
  const imports = `const { test } = require("node:test");\nconst { lockstep } = require("lockstep");`;
  writeFileSync(path.join(folder, "lock.test.cjs"), testOf(imports, server));
  const shown = await run("lock.test.cjs", "--test");
  expect(shown).toContain("✗ the code takes a step that the model does not allow    2 steps, shortest");
  expect(shown).toContain("lock.test.cjs:3:");
});

it.each([
  ["lazy.ts", "./count.ts", true],
  ["lazy.ts", "./count.cjs", true],
  ["lazy.cjs", "./count.cjs", true],
  ["lazy.ts", "node:util", false],
  ["lazy.cjs", "node:util", false],
])("warns if a step of %s loads %s: %s", { tags: "slow" }, async (file, module, warns) => {
  writeFileSync(
    path.join(folder, "counter.spec"),
    "model Counter\nprocess Node as node {\n  volatile n: 0..2 = 0\n  action add when n < 2 { n += 1 }\n}\ninvariant Small: node.n < 3\nterminal when True\n",
  );
  writeFileSync(path.join(folder, "count.ts"), "let calls: number = 0; export const count = () => ++calls;");
  writeFileSync(path.join(folder, "count.cjs"), "let calls = 0; exports.count = () => ++calls;");
  writeFileSync(
    path.join(folder, file),
    `function step({ n }, { type }) {
  if (type === "add" && n < 2) return { state: { n: require("${module}").count?.() > 1000 ? 0 : n + 1 } };
}
${file.endsWith(".ts") ? "export default" : "module.exports ="} { model: "counter.spec", processes: { Node: { recover: () => ({ n: 0 }), step } } };`,
  );
  const shown = await run(file, "../node_modules/lockstep/dist/cli.js", "compare");
  expect(shown).toContain(warns ? `warning: ${file}:2 loads a module` : "✓ lazy conforms");
  expect(shown).not.toContain("performance.now");
});

it("leaves no child process running, even if the test is killed", { tags: "slow" }, async () => {
  const fifo = path.join(folder, "alive");
  execFileSync("mkfifo", [fifo]);
  const looping = `sh -c 'exec 9>"$0"; echo started >&9; while :; do sleep 1; done' "${fifo}"`;
  const file = path.join(folder, "dies.cjs");
  writeFileSync(file, `require("lockstep").program(${JSON.stringify(looping)}).recover({}, {});\n`);
  const dying = spawn(process.execPath, [file], { stdio: "ignore" });
  const alive = createReadStream(fifo);
  await once(alive, "data");
  dying.kill("SIGKILL");
  // The pipe closes only when the child has exited.
  await once(alive, "close");
});
