/** Tests that a restricted or unsupported environment either works or is named. */
// @module-tag slow
import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { provable, race } from "./small-inputs.ts";

let folder: string;
const write = (name: string, text: string): void => writeFileSync(join(folder, name), text, { mode: 0o755 });
const ending = (exit: number, text: RegExp) => ({ exit, text: expect.stringMatching(text) });

function run(line: string) {
  const env = { NODE: process.execPath, CLI: resolve("dist/cli.js"), HOME: folder, NODE_DISABLE_COMPILE_CACHE: "1" };
  const { status, stdout, stderr } = spawnSync("/bin/sh", ["-c", line], { cwd: folder, env, encoding: "utf8" });
  return { exit: status, text: stdout + stderr };
}

beforeAll(() => {
  execFileSync(process.execPath, ["build.js"]);
  folder = mkdtempSync(join(tmpdir(), "lockstep-environments-"));
  cpSync("examples/lock", join(folder, "lock"), { recursive: true });
  for (const name of ["dist", "package.json"]) cpSync(name, join(folder, name), { recursive: true });
  write("a.spec", provable);
  write("race.mjs", race);
});
afterAll(() => rmSync(folder, { recursive: true }));

it.each(["compare lock", "explore race.mjs"])("%s names another runtime in its report", (line) => {
  write("bun.cjs", 'process.versions.bun = "1.0.0";');
  expect(run(`"$NODE" -r ./bun.cjs "$CLI" ${line} --json`)).toEqual(ending(151, /under Bun 1.0.0"/));
});

it("names a Node that is too old", () => {
  write("old.cjs", "delete process.getBuiltinModule;");
  expect(run('"$NODE" -r ./old.cjs "$CLI" a.spec')).toEqual(ending(151, /Node [\d.]+ is not supported/));
});

it.runIf(process.platform === "linux")("explores and proves under `ulimit -v`", () => {
  expect(run('ulimit -v 8000000; "$NODE" "$CLI" explore race.mjs')).toEqual(ending(12, /10 steps/));
  expect(run('ulimit -v 8000000; "$NODE" "$CLI" prove a.spec')).toEqual(ending(0, /is proved/));
});

it("shows why the packaged solver cannot start", () => {
  mkdirSync(join(folder, "node_modules/z3-solver/build"), { recursive: true });
  write("node_modules/z3-solver/package.json", '{ "version": "0" }');
  write("node_modules/z3-solver/build/z3-built.js", 'require("./lost.js");');
  expect(run('"$NODE" dist/cli.js prove a.spec')).toEqual(ending(151, /cannot start.*lost\.js.*\n.*--z3/));
});

it("shows why a native solver cannot start", () => {
  write("z3", "#!/bin/sh\necho 'libz3.so is missing' >&2; exit 127");
  expect(run('"$NODE" "$CLI" prove a.spec --z3 ./z3')).toEqual(ending(151, /libz3.so is missing/));
});

it.runIf(process.getuid?.() === 0)("says that PostgreSQL needs a user with a name", () => {
  write("db.mjs", 'import { postgres } from "./dist/index.js"; process.setuid(54321); await postgres({ setup: "" });');
  chmodSync(folder, 0o755);
  expect(run('"$NODE" db.mjs').text).toContain("54321 has no entry in /etc/passwd");
});
