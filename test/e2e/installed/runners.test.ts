/** Runs the same TypeScript tests of `explore` in each test runner, in a project that has only the installed package. */
// @module-tag slow
// @module-tag node
import { execFile } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { beforeAll, expect, it } from "vitest";
import { installedProject } from "./package.ts";

const files = {
  "package.json": "{}",
  "vitest.test.ts": `import { test, vi } from "vitest";
    import { defineTests } from "./cases.ts";
    defineTests(test, () => (vi.useFakeTimers(), () => vi.useRealTimers()));`,
  "jest.test.ts": `import { defineTests } from "./cases.ts";
    defineTests(test, () => (jest.useFakeTimers(), () => jest.useRealTimers()));`,
  "jest.config.json": JSON.stringify({ transform: { "\\.ts$": "./transform.cjs" }, testTimeout: 200_000 }),
  "transform.cjs": `exports.process = (text, sourcefile) =>
    require("esbuild").transformSync(text, { sourcefile, loader: "ts", format: "cjs", sourcemap: "both" });`,
  "node.test.mjs": `import { mock, test } from "node:test";
    import * as lockstep from "lockstep";
    import { createJiti } from "jiti";
    const { defineTests } = await createJiti(import.meta.url, { virtualModules: { lockstep } }).import("./cases.ts");
    defineTests(test, () => (mock.timers.enable(), () => mock.timers.reset()));`,
};

let folder: string;
beforeAll(async () => {
  folder = mkdtempSync(path.join(await installedProject(), "runners "));
  cpSync("test/fixtures/runners", folder, { recursive: true });
  mkdirSync(path.join(folder, "node_modules"));
  // The user provides the runner and the compiler.
  for (const name of ["vitest", "jest", "jiti", "esbuild"])
    symlinkSync(path.resolve("node_modules", name), path.join(folder, "node_modules", name));
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
});

const vitest = "node_modules/vitest/vitest.mjs run vitest.test.ts --root . --testTimeout 200000 --silent=false --pool";
const runners = [
  ["Jest", "node_modules/jest/bin/jest.js jest.test.ts --no-cache --no-watchman", /Tests: +8 passed, 8 total/],
  ["node --test with jiti", "--test --test-reporter tap node.test.mjs", /# pass 8\n# fail 0/],
  ["Vitest's threads", `${vitest} threads`, /Tests +8 passed \(8\)/],
  ["Vitest's forks", `${vitest} forks`, /Tests +8 passed \(8\)/],
] as const;

it.each(runners)("explore works in %s", async (_, command, summary) => {
  // Do not inherit the environment of the outer test runner.
  const env = { PATH: process.env.PATH, HOME: process.env.HOME, NO_COLOR: "1" };
  const ran = promisify(execFile)(process.execPath, command.split(" "), { cwd: folder, env });
  const { stdout, stderr, code = 0 } = await ran.catch((error) => error);
  expect(code, stdout + stderr).toBe(0);
  expect(stdout + stderr).toMatch(summary);
  expect((stdout + stderr).match(/^[# ]*printed by a node/gm)).toHaveLength(2);
});
