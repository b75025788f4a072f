/** Tests a `system` that is a real program: how its failures are reported, and that it ends with the check. */
// @module-tag node
import { spawnSync } from "node:child_process";
import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { newFolder } from "../../compat/fixtures.ts";
import { requireProgram } from "../../programs.ts";
import { connect } from "../../unit/apps/mcp/client.ts";
import { installedProject } from "../installed/package.ts";

const cli = "node_modules/lockstep/dist/cli.js";

/** `atTwo` is the Python statement that runs when the counter gets to 2, unless `FIXED` is set. */
async function counter(atTwo: string, options = "", command = `${requireProgram("python3")} -B counter.py`) {
  const cwd = newFolder();
  symlinkSync(join(await installedProject(), "node_modules"), join(cwd, "node_modules"));
  const files = {
    "counter.spec": "model Counter\nstate n: 0..2 = 0\naction add when n < 2 { n += 1 }\naction clear { n := 0 }\n",
    "counter.mjs": `import { program } from "lockstep";
export default { model: "counter.spec", system: { ...program("${command}"), randomCalls: 20, ${options} } };`,
    "counter.py": `import os, signal, sys, time
sys.path.insert(0, "node_modules/lockstep/adapters/python")
import lockstep
with open("pids", "a") as pids: print(os.getpid(), file=pids)
class Counter:
    def __init__(self, me, disk): self.n = 0
    def show(self): return {"n": self.n}
    def step(self, call, out):
        self.n = min(self.n + 1, 2) if call["type"] == "add" else 0
        if self.n == 2 and not os.environ.get("FIXED"): ${atTwo}
lockstep.serve(Counter)
time.sleep(600 if os.environ.get("LINGERS") else 0)`,
    pids: "",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const node = (line: string, env = {}) =>
    spawnSync(process.execPath, line.split(" "), { cwd, encoding: "utf8", env: { ...process.env, ...env } });
  /** Waits until all processes of the program have ended, and returns their number. */
  const ended = async () => {
    const pids = readFileSync(join(cwd, "pids"), "utf8").match(/\d+/g) ?? [];
    const states = () => spawnSync("ps", ["-o", "stat=", "-p", pids.join()], { encoding: "utf8" }).stdout;
    await vi.waitFor(() => expect(states()).not.toMatch(/^\s*[^Z\s]/m), 20_000);
    return pids.length;
  };
  return { cwd, node, ended };
}

it.each(["compare", "simulate --seeds 2"])("`%s` passes with one process, and ends it", async (command) => {
  const { node, ended } = await counter("pass");
  const stdout = expect.stringContaining("races: a program gets one call at a time");
  expect(node(`${cli} ${command} counter.mjs`)).toMatchObject({ status: 0, stdout, stderr: "" });
  expect(await ended()).toBe(1);
});

it("exits with 151 if the program is missing", async () => {
  const { status, stderr } = (await counter("pass", "", "./missing")).node(`${cli} compare counter.mjs`);
  expect([status, stderr]).toEqual([151, expect.stringContaining("`./missing` cannot be started: command not found")]);
});

it("shows an exception with its stack, and saves a test that ends", { tags: "slow" }, async () => {
  const { node, ended } = await counter("raise KeyError(2)");
  const { status, stdout } = node(`${cli} compare counter.mjs --test-out saved.mjs`);
  expect(status).toBe(12);
  expect(stdout).toContain("at add, `python3 -B counter.py` failed: KeyError: 2    2 steps");
  expect(stdout).toMatch(/^ {2}stack {4}step \(.*counter\.py:10\)$/m);
  // Shrinking starts a new process after each exception. A saved test needs one.
  const whileShrinking = await ended();
  expect(node("saved.mjs")).toMatchObject({ status: 1, stdout: expect.stringContaining("KeyError: 2") });
  expect(node("saved.mjs", { FIXED: "1" }).status).toBe(0);
  expect(await ended()).toBe(whileShrinking + 2);
});

it("shows the last words of a program that dies, and shrinks with new ones", { tags: "slow" }, async () => {
  const { node, ended } = await counter('print("thread panicked", flush=True); os._exit(101)');
  const { status, stdout } = node(`${cli} compare counter.mjs`);
  expect([status, stdout]).toEqual([12, expect.stringContaining("exited with code 101    2 steps")]);
  expect(stdout).toMatch(/^ {2}stderr {3}thread panicked$/m);
  expect(await ended()).toBeGreaterThan(1);
});

it("applies `timeout` to a program that hangs, and kills it", { tags: "slow" }, async () => {
  const { node, ended } = await counter("time.sleep(600)", "timeout: 2000");
  const { status, stdout } = node(`${cli} compare counter.mjs`);
  expect([status, stdout]).toEqual([12, expect.stringContaining("the call add did not finish within the `timeout`")]);
  expect(await ended()).toBeGreaterThan(1);
});

it.each([
  ["Ctrl-C", "os.kill(os.getppid(), signal.SIGINT)", "", 130],
  ["a limit", "pass", " --max-states 1", 3],
])("ends a program that outlives its input, after %s", { tags: "slow" }, async (_, atTwo, flags, code) => {
  const { node, ended } = await counter(atTwo);
  expect(node(`${cli} compare counter.mjs${flags}`, { LINGERS: "1" }).status).toBe(code);
  expect(await ended()).toBe(1);
});

it("ends the program with each check, while the MCP server runs on", { tags: "slow" }, async () => {
  const { cwd, ended } = await counter("raise KeyError(2)");
  const agent = await connect(cwd);
  try {
    for (const tool of ["lockstep", "simulate"]) {
      const before = await ended();
      const answer = await agent.ask(tool, { protocol: "counter.mjs", maxTime: 600 });
      expect([answer.verdict, JSON.stringify(answer)]).toEqual(["violated", expect.stringContaining("counter.py:10")]);
      expect(await ended()).toBeGreaterThan(before);
    }
  } finally {
    await agent.client.close();
  }
});
