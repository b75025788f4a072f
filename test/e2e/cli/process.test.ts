/** Tests the CLI as a separate process, for what an in-process host cannot show: pipes, signals and colours. */
// @module-tag slow
import { spawn, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { requireProgram } from "../../programs.ts";
import { quieted } from "../../progress-lines.ts";
import { installedProject } from "../installed/package.ts";

let program: string;
let folder: string;

const small = "model Small\nstate x: 0..3 = 0\naction up when x < 3 { x += 1 }\nterminal when True\n";
/** All its steps change `odd`, so partial-order reduction does not shorten its search. */
const large =
  "model Large\nparam N = 12\nstate odd: Bool = False\nprocess P as p[1..N] ordered { durable x: 0..9 = 0 action up when x < 9 { x += 1; odd := ¬odd } }\nterminal when True\n";

/** Models that never finish in practice: one has a very slow step, the other a huge number of initial states. */
const endless =
  "model Endless\nstate n: 0..3 = 0\naction up when n < 3 and (exists i, j, k, l in 0..900: i * j * k * l = 7777777777) { n += 1 }\nterminal when True\n";
const many =
  "model Many\ntype M = Map<0..15, 0..3>\nstate m: M = {i: 0 for i in 0..15}\nstate a: 0..999 in 0..999\nstate b: 0..999 in 0..999\nstate c: 0..999 in 0..999\nterminal when True\n";

beforeAll(async () => {
  program = join(await installedProject(), "node_modules/lockstep/dist/cli.js");
  folder = mkdtempSync(join(tmpdir(), "lockstep-process-"));
  writeFileSync(join(folder, "small.spec"), small);
  writeFileSync(join(folder, "windows.spec"), small.replaceAll("\n", "\r\n"));
  writeFileSync(join(folder, "large.spec"), large);
  writeFileSync(join(folder, "endless.spec"), endless);
  writeFileSync(join(folder, "many.spec"), many);
  writeFileSync(join(folder, "bytes.spec"), Buffer.from(Array.from({ length: 600 }, (_, index) => (index * 37) % 256)));
  writeFileSync(join(folder, "wrong.spec"), "model Wrong\nstate x: 0..3 = y\n");
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function run(args: readonly string[], environment: Readonly<Record<string, string>> = {}) {
  const inherited = { ...process.env, FORCE_COLOR: undefined, NO_COLOR: undefined, ...environment };
  return quieted(spawnSync(process.execPath, [program, ...args], { cwd: folder, encoding: "utf8", env: inherited }));
}

const cpuSecondsOf = (pid) =>
  spawnSync(requireProgram("ps"), ["-o", "time=", "-p", String(pid)], { encoding: "utf8" })
    .stdout.split(":")
    .reduce((total, part) => 60 * total + Number(part), 0);

test("the entry point is an executable script", () => {
  expect(readFileSync(program, "utf8")).toMatch(/^#!\/usr\/bin\/env node\n/);
  const { status, stdout } = run(["--version"]);
  expect([status, stdout]).toEqual([0, "0.8.0\n"]);
});

test("checks a model, also with Windows line endings", () => {
  for (const file of ["small.spec", "windows.spec"]) {
    const { status, stdout, stderr } = run([file]);
    expect(stdout).toMatch(/^✓ Small holds in every state {2}4 states/);
    expect([status, stderr]).toEqual([0, ""]);
  }
});

test("rejects binary data without a stack trace", () => {
  const { status, stderr } = run(["bytes.spec"]);
  expect(status).toBe(150);
  expect(stderr).toMatch(/^bytes.spec:1:5 error\[not-text\] `bytes.spec` is not valid UTF-8/);
  expect(stderr).not.toMatch(/\bat .*\.js/);
});

test("prints colours only when forced, and never with NO_COLOR or in JSON", () => {
  const colour = "\u001b[";
  expect(run(["small.spec"]).stdout).not.toContain(colour);
  expect(run(["small.spec"], { FORCE_COLOR: "1" }).stdout).toContain(colour);
  expect(run(["small.spec"], { FORCE_COLOR: "1", NO_COLOR: "1" }).stdout).not.toContain(colour);
  expect(run(["small.spec", "--json"], { FORCE_COLOR: "1" }).stdout).not.toContain(colour);
  expect(run(["wrong.spec"], { FORCE_COLOR: "1" }).stderr).toContain(colour);
});

test("Ctrl-C prints the statistics so far and exits with 130", async () => {
  const child = spawn(process.execPath, [program, "small.spec", "large.spec"], { cwd: folder });
  let output = "";
  child.stdout.on("data", (chunk: Buffer) => {
    output += chunk.toString();
  });
  const ended = new Promise<number | null>((resolve) => child.on("exit", resolve));
  await expect.poll(() => output).toContain("Small holds");
  // `ps` counts whole seconds, so two more mean that the second search has worked for at least one.
  const atVerdict = cpuSecondsOf(child.pid);
  await expect.poll(() => cpuSecondsOf(child.pid), { interval: 200 }).toBeGreaterThanOrEqual(atVerdict + 2);
  child.kill("SIGINT");
  onTestFinished(() => void child.kill("SIGKILL"));
  expect(await ended).toBe(130);
  expect(output).toMatch(/Large is inconclusive: interrupted/);
  expect(output).toMatch(/Large is inconclusive: interrupted.* [\d,]+ states · .* [\d,]+ states in the queue/s);
});

test.each(["endless.spec", "many.spec"])("--max-time stops a search that never yields: %s", (file) => {
  const { status, stdout } = run([file, "--max-time", "3"]);
  expect(stdout).toMatch(/is inconclusive: the time limit was reached/);
  expect(status).toBe(3);
});

test.each([
  ["SIGINT", 130, null],
  ["SIGTERM", 143, null],
] as const)("%s stops a search that never yields", async (signal, code, by) => {
  const child = spawn(process.execPath, [program, "endless.spec", "--json"], { cwd: folder });
  const ended = new Promise((resolve) => child.on("exit", (...how) => resolve(how)));
  onTestFinished(() => void child.kill("SIGKILL"));
  // Start-up takes less CPU time than this, however busy the machine is.
  await vi.waitFor(() => expect(cpuSecondsOf(child.pid)).toBeGreaterThanOrEqual(2), {
    timeout: 120_000,
    interval: 200,
  });
  child.kill(signal);
  expect(await ended).toEqual([code, by]);
});

test("reports a folder that cannot be created", () => {
  const { status, stderr } = run(["small.spec", "--coverage", "/proc/nope/deeper/x.lcov"]);
  expect(stderr).toMatch(/cannot write `\/proc\/nope/);
  expect(status).toBe(151);
});

test("a closed output pipe is not an error", async () => {
  const child = spawn(process.execPath, [program, "explain"], { cwd: folder });
  child.stdout.destroy();
  let errors = "";
  child.stderr.on("data", (chunk: Buffer) => {
    errors += chunk.toString();
  });
  const status = await new Promise<number | null>((resolve) => child.on("exit", resolve));
  expect([status, errors]).toEqual([0, ""]);
});
