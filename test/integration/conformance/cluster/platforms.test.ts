/**
 * Tests behaviour that differs on Windows and macOS, or matters in a power failure. A preloaded module emulates each
 * case.
 */
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { estimateFreeMemory } from "../../../../src/host/free-memory.ts";
import { createComputer } from "../../../../src/host/host.ts";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

const cwd = realpathSync(mkdtempSync(path.join(tmpdir(), "lockstep-platforms-")));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));
const lock = path.resolve("examples/lock");

function preloadOf(name: string, text: string): string {
  const file = path.join(cwd, `${name}.cjs`);
  writeFileSync(file, `const fs = require("node:fs");\n${text}\nrequire("node:module").syncBuiltinESMExports();\n`);
  return file;
}

const windowsCalls = `const refuse = (code) => { throw Object.assign(new Error(code), { code, syscall: "imitated" }); };
const { fsyncSync, ftruncateSync, openSync } = fs;
const flags = new Map();
fs.openSync = (...args) => { const file = openSync(...args); flags.set(file, args[1]); return file; };
fs.fsyncSync = (file) => (fs.fstatSync(file).isDirectory() ? refuse("EPERM") : fsyncSync(file));
fs.ftruncateSync = (file, length) => (flags.get(file) === "a+" ? refuse("EPERM") : ftruncateSync(file, length));
const children = require("node:child_process");
const { spawn, ChildProcess: { prototype: { kill } } } = children;
children.spawn = (file, ...rest) => spawn(/\\bsh$/.test(file) ? "no-such-shell" : file, ...rest);
children.ChildProcess.prototype.kill = function (signal) {
  if (signal === "SIGSTOP" || signal === "SIGCONT") refuse("ERR_UNKNOWN_SIGNAL");
  return kill.call(this, process.platform === "win32" ? "SIGKILL" : signal);
};`;
const windows = preloadOf(
  "windows",
  `${windowsCalls}\nObject.defineProperty(process, "platform", { value: "win32" });\nprocess.env.TEMP = ${JSON.stringify(cwd)};`,
);

describe("on Windows", () => {
  it.each([
    ["from `process.platform`", windows],
    ["from failing system calls", preloadOf("calls", windowsCalls)],
  ])("a cluster runs, refuses to pause, and stops cleanly (detected %s)", { tags: "slow" }, async (_, preload) => {
    const script = "chooseToAbort r1; pause r1; kill r1; start r1; outcome r1";
    const args = ["cluster", "two-phase-commit", "--nodes", "1", "--trace-dir", `${preload}-traces`, "--do", script];
    const { exit, answers, output, errors } = await runProgram(args, { cwd, preload });
    expect([exit, answers.slice(0, 2)]).toEqual([1, Array(2).fill('r1: outcome outcome="Aborted"')]);
    expect(errors.match(/^error.*/gm)).toEqual(["error[usage] cannot pause r1: this system cannot send SIGSTOP"]);
    expect(output).toContain("r1 stopped");
  });

  it("a program in another language is started without a shell", { tags: "slow" }, async () => {
    writeFileSync(path.join(cwd, "program.cjs"), "process.exit(42);");
    const run = async (command: string) => {
      const args = ["compare", path.join(lock, "lock.spec"), "--run", `Server=${command}`];
      const { output, errors } = await runProgram(args, { cwd, preload: windows });
      return output + errors;
    };
    expect(await run(`"${process.execPath}" program.cjs`)).toContain("exited with code 42");
    expect(await run("no-such-program")).toContain("command not found");
  });

  it("npm scripts set no variables, which cmd.exe would reject", () => {
    const { scripts } = JSON.parse(readFileSync("package.json", "utf8")) as { scripts: Record<string, string> };
    expect(Object.values(scripts).filter((script) => /(?:^|&& )\w+=|\$\w/.test(script))).toEqual([]);
  });
});

it("the key and all new folders are synced before a node answers", { tags: "slow" }, async () => {
  const calls = path.join(cwd, "calls.txt");
  const preload = preloadOf(
    "sync",
    `const { fsyncSync, openSync, writeSync } = fs;
const record = openSync(${JSON.stringify(calls)}, "a");
const paths = new Map();
fs.openSync = (...args) => { const file = openSync(...args); paths.set(file, require("node:path").resolve(String(args[0]))); return file; };
fs.fsyncSync = (file) => { fsyncSync(file); writeSync(record, paths.get(file) + "\\n"); };
const { write } = process.stdout;
process.stdout.write = (text) => { if (text.includes("Grant")) writeSync(record, "answer\\n"); return write.call(process.stdout, text); };`,
  );
  const args = ["cluster", lock, "--data", "new/deep/data", "--key", "keys/own/key", "--do", "c1: Request"];
  expect((await runProgram(args, { cwd, preload })).exit).toBe(0);
  const lines = readFileSync(calls, "utf8").split("\n");
  const synced = lines.slice(0, Math.max(0, lines.indexOf("answer"))).map((line) => path.relative(cwd, line));
  const folders = ["", "new", "new/deep", "new/deep/data", "new/deep/data/server", "keys", "keys/own"];
  expect(synced).toEqual(expect.arrayContaining([...folders, expect.stringMatching(/^keys\/own\/key\.\w+$/)]));
});

describe("free memory", () => {
  const GiB = 2 ** 30;

  it("does not collapse when Node reports almost none", () => {
    const reported = vi.spyOn(process, "availableMemory").mockReturnValue(4096);
    onTestFinished(() => reported.mockRestore());
    expect(createComputer(new URL("file:///worker.js")).freeMemory()).toBeGreaterThan(GiB / 16);
  });

  it.each([
    ["is a quarter of a Mac that reports few free pages", { available: 0.1, total: 16, used: 0.1 }, 4],
    ["is the reported amount, if that is larger", { available: 12, total: 16, used: 0.1 }, 12],
    ["is low on a Linux machine that is really full", { available: 0.5, total: 16, used: 0.1, reclaimable: 0.5 }, 0.5],
    ["includes the file cache of a container", { available: 0, total: 64, limit: 2, used: 0.25 }, 1.75],
    ["is what other processes leave free in a container", { available: 0, total: 64, limit: 2, used: 1.875 }, 0.125],
    ["is never more than a container has left", { available: 30, total: 64, limit: 2, used: 0.25 }, 1.75],
  ])("%s", (_, report, expected) => {
    const bytes = Object.fromEntries(Object.entries(report).map(([name, size]) => [name, size * GiB]));
    expect(estimateFreeMemory(bytes as typeof report) / GiB).toBe(expected);
  });
});
