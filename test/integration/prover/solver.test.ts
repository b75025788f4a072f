/** Tests the solver host: fresh contexts, crashes, stopping, and the cache. */
import { execFileSync, spawn } from "node:child_process";
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { openSolver, type SolverOptions } from "../../../src/host/solver/solver.ts";
import { SolverError } from "../../../src/prover/index.ts";

const unsat = "(declare-const x Int)(assert (> x x))(check-sat)";
/** The pigeonhole principle for 16 holes, which takes hours. */
const endless = (() => {
  const names = Array.from({ length: 17 }, (_, at) => `p${at}`);
  const declared = names.map((name) => `(declare-const ${name} Int)(assert (and (<= 1 ${name}) (<= ${name} 16)))`);
  return `${declared.join("")}(assert (distinct ${names.join(" ")}))(check-sat)`;
})();

function open(options: SolverOptions = {}) {
  const solver = openSolver(options);
  onTestFinished(solver.close);
  return solver;
}

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-solver-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** A program that claims to be Z3, logs each run, and then runs `body`. */
function fakeZ3(body: string, version = "1.0") {
  const folder = temporaryFolder();
  const [z3, log] = [join(folder, "z3"), join(folder, "log")];
  writeFileSync(log, "");
  const text = `#!/bin/sh\n[ "$1" = --version ] && { echo "Z3 version ${version}"; exit; }\ncat >/dev/null; echo >>${log}\n${body}\n`;
  writeFileSync(z3, text, { mode: 0o755 });
  return { z3, runs: () => readFileSync(log, "utf8").length };
}

const processes = () =>
  execFileSync("ps", ["-A", "-ww", "-o", "pid=,ppid=,stat=,args="], { encoding: "utf8" })
    .split("\n")
    .map((line) => line.trim().split(/\s+/))
    .map(([pid, parent, state = "", ...words]) => ({ pid: Number(pid), parent: Number(parent), state, words }))
    .filter(({ state }) => !state.startsWith("Z"));
const solversOf = (pid: number) =>
  processes().filter(({ parent, words }) => parent === pid && /z3-built|-smt2/.test(words.join(" ")));
const eventually = <T>(check: () => T) => vi.waitFor(check, { timeout: 60_000, interval: 100 });

describe.each([
  ["the packaged solver", undefined],
  ["a native solver", "z3"],
])("%s", (_, z3) => {
  it("runs each script in a fresh context with default options, and returns all output", async () => {
    const solver = open({ z3 });
    const first = "(set-option :smt.random_seed 7)(set-option :rlimit 1)(declare-const x Bool)";
    const second = "(get-option :smt.random_seed)(declare-const x Int)(assert (= (* 2 x) 6))(check-sat)(get-value (x))";
    expect(await Promise.all([solver.solve(first), solver.solve(second)])).toEqual(["", "0\nsat\n((x 3))\n"]);
    expect(await solver.solve("(assert y)(check-sat)")).toMatch(/^\(error .*unknown constant y/);
    expect(await solver.solve(unsat)).toBe("unsat\n");
  });

  it("rejects if its process is killed or stopped, and recovers", { tags: "slow" }, async () => {
    const solver = open({ z3 });
    const started = () => eventually(() => solversOf(process.pid)[0]!.pid);
    const gone = () => eventually(() => expect(solversOf(process.pid)).toEqual([]));
    await gone();
    const killed = solver.solve(endless).catch((error) => error);
    process.kill(await started(), "SIGKILL");
    expect(await killed).toEqual(new SolverError("the solver ended without an answer (SIGKILL)"));
    const cancelled = solver.solve(endless).catch((error) => error);
    await started();
    solver.cancel();
    expect(await cancelled).toBeInstanceOf(SolverError);
    expect(await solver.solve(unsat)).toBe("unsat\n");
    solver.close();
    await expect(solver.solve(unsat)).rejects.toThrow("the solver was stopped");
    await gone();
  });

  it("keeps a session's assertions to itself, through undecided queries, until `cancel`", {
    tags: "slow",
  }, async () => {
    const solver = open({ z3 });
    const [session, other] = [solver.openSession(), solver.openSession()];
    const limited = `(set-option :rlimit 1000)${endless}`;
    await session.run("(declare-const x Int)(assert (= x 3))");
    expect(await other.run("(declare-const x Bool)(assert (and x (not x)))(check-sat)")).toBe("unsat\n");
    expect(await session.run(`(push)${limited}(set-option :rlimit 0)(pop)`)).toBe("unknown\n");
    expect(await solver.solve(`${limited}(get-model)`)).toMatch(/^unknown\n/);
    expect(await session.run("(check-sat)(get-value (x))")).toBe("sat\n((x 3))\n");
    const busy = session.run(endless).catch((error) => error);
    solver.cancel();
    expect(await busy).toBeInstanceOf(SolverError);
    await expect(other.run("(check-sat)")).rejects.toBeInstanceOf(SolverError);
    expect(await solver.openSession().run(unsat)).toBe("unsat\n");
  });
});

it("ends a busy packaged solver when its parent is killed", { tags: "slow" }, async () => {
  const contents = `import { openSolver } from "./src/host/solver/solver.ts";
    const solver = openSolver();
    await solver.solve("");
    void solver.solve(${JSON.stringify(endless)});
    setTimeout(() => console.log("busy"), 200);`;
  const define = { "import.meta.url": JSON.stringify(import.meta.url) };
  const outfile = join(temporaryFolder(), "parent.mjs");
  buildSync({ stdin: { contents, resolveDir: "." }, bundle: true, format: "esm", platform: "node", define, outfile });
  const parent = spawn(process.execPath, [outfile], { stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(() => void parent.kill("SIGKILL"));
  await new Promise((resolve) => parent.stdout.once("data", resolve));
  const [child] = solversOf(parent.pid!);
  parent.kill("SIGKILL");
  await eventually(() => expect(processes().map(({ pid }) => pid)).not.toContain(child!.pid));
});

it("never returns the output of a native solver that then fails", async () => {
  const { z3 } = fakeZ3("echo unsat; echo 'out of memory' >&2; exit 101");
  await expect(open({ z3 }).solve(unsat)).rejects.toThrow("without an answer (exit code 101): out of memory");
});

it.each([
  ["the packaged solver", undefined],
  ["a native solver", "z3"],
])("cuts a query short if %s runs out of memory, and answers the next", { tags: "slow" }, async (_, z3) => {
  const solver = open({ z3 });
  const bits = (name: string) => `(declare-const ${name} (_ BitVec 4000))`;
  const huge = `${bits("a")}${bits("b")}(assert (= (bvmul a b) (bvadd a (bvmul b b b) (_ bv77 4000))))(check-sat)`;
  await expect(solver.solve(huge)).rejects.toMatchObject({ limit: "memory" });
  expect(await solver.solve(unsat)).toBe("unsat\n");
});

it("refuses a program that is missing or is not Z3", () => {
  expect(() => openSolver({ z3: join(temporaryFolder(), "z3") })).toThrow("no such program");
  expect(() => openSolver({ z3: process.execPath })).toThrow("is not Z3");
});

describe("the cache", () => {
  const cacheIn = () => [join(temporaryFolder(), "lockstep")];
  async function solveOnce(options: SolverOptions, script = unsat): Promise<string> {
    const solver = openSolver(options);
    return solver.solve(script).finally(solver.close);
  }

  it("answers a script that the same version has solved, without starting the solver", async () => {
    const [{ z3, runs }, newer, cacheFolders] = [fakeZ3("echo unsat"), fakeZ3("echo sat", "2.0"), cacheIn()];
    await solveOnce({ z3, cacheFolders });
    expect([await solveOnce({ z3, cacheFolders }), runs()]).toEqual(["unsat\n", 1]);
    await solveOnce({ z3, cacheFolders }, `${unsat} `);
    expect(runs()).toBe(2);
    expect(await solveOnce({ z3: newer.z3, cacheFolders })).toBe("sat\n");
  });

  it("keeps the answers of concurrent runs", async () => {
    const [{ z3, runs }, cacheFolders] = [fakeZ3("echo unsat"), cacheIn()];
    const solvers = [open({ z3, cacheFolders }), open({ z3, cacheFolders })];
    await Promise.all(solvers.map((solver, at) => solver.solve(`${at}`)));
    for (const solver of solvers) solver.close();
    for (const script of ["0", "1"]) await solveOnce({ z3, cacheFolders }, script);
    expect(runs()).toBe(2);
  });

  it("does not keep errors", async () => {
    const [{ z3, runs }, cacheFolders] = [fakeZ3(`echo '(error "out of memory")'; exit 1`), cacheIn()];
    for (const _ of [1, 2]) await solveOnce({ z3, cacheFolders });
    expect(runs()).toBe(2);
  });

  it.each([
    ["is damaged", (file: string) => writeFileSync(file, readFileSync(file, "utf8").replace("unknown", "unsat  "))],
    ["others can write", (file: string) => chmodSync(file, 0o666)],
  ])("is ignored if it %s", async (_, spoil) => {
    const [{ z3, runs }, cacheFolders] = [fakeZ3("echo unknown"), cacheIn()];
    await solveOnce({ z3, cacheFolders });
    spoil(join(cacheFolders[0]!, readdirSync(cacheFolders[0]!)[0]!));
    expect([await solveOnce({ z3, cacheFolders }), runs()]).toEqual(["unknown\n", 2]);
  });

  it("is skipped if it cannot be written", async () => {
    const { z3 } = fakeZ3("echo unsat");
    expect(await solveOnce({ z3, cacheFolders: [join(z3, "lockstep")] })).toBe("unsat\n");
  });

  it("drops the oldest answers beyond its size", { tags: "slow" }, async () => {
    const [{ z3, runs }, cacheFolders] = [fakeZ3("head -c 3000000 /dev/zero | tr '\\0' x"), cacheIn()];
    for (const script of ["1", "2", "3", "3", "2"]) await solveOnce({ z3, cacheFolders }, script);
    expect(runs()).toBe(3);
    await solveOnce({ z3, cacheFolders }, "1");
    expect(runs()).toBe(4);
  });
});
