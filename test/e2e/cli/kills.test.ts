/**
 * Kills, interrupts and starves `--disk` searches, and checks that `--resume` ends with the counts of an undisturbed
 * search. Faults are placed by counting file operations (`io-faults.mjs`) rather than by timers.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { sfc32 } from "../../../src/base/random/index.ts";
import { isFull } from "../../sample.ts";
import { installedProject } from "../installed/package.ts";

const root = mkdtempSync(join(tmpdir(), "lockstep-kills-"));
const children = new Set<ChildProcess>();
let program: string;
beforeAll(async () => {
  program = join(await installedProject(), "node_modules/lockstep/dist/cli.js");
});
afterAll(() => {
  for (const child of children) child.kill("SIGKILL");
  rmSync(root, { recursive: true, force: true });
});
let folders = 0;
const newFolder = () => join(root, String(folders++));

/** With this memory, the visited set spills and merges many times. */
const twoPhase = [resolve("bench/models/two-phase-commit.spec"), "--set=Managers=7", "--symmetry=off", "--memory=1MiB"];
/** TLC's counts for TwoPhase.tla with seven managers. */
const counts = { verdict: "holds", states: 6 ** 7 + 4 ** 7 + 2 ** 7, transitions: 2_744_706, depth: 23 };

interface Fault {
  readonly fault: string;
  readonly call?: string;
  readonly file?: string;
  readonly skip?: number;
}

function start(args: readonly string[], fault?: Fault) {
  const preload = fault ? ["--import", new URL("./io-faults.mjs", import.meta.url).href] : [];
  const env = { ...process.env, IO_FAULT: JSON.stringify(fault) };
  const child = spawn(process.execPath, [...preload, program, ...args], { env });
  children.add(child);
  const written = { output: "", errors: "" };
  child.stdout.on("data", (text) => (written.output += text));
  child.stderr.on("data", (text) => (written.errors += text));
  const ended = once(child, "close").then(([code, signal]) => ({ code, signal, ...written }));
  return { child, ended };
}

const run = (args: readonly string[], fault?: Fault) => start(args, fault).ended;
const onDisk = (folder: string) => [...twoPhase, "--disk", folder, "--checkpoint-every=0"];
const resultOf = ({ output }: { output: string }) => JSON.parse(output).results[0];

async function expectResumes(folder: string): Promise<void> {
  const ran = await run([...twoPhase, "--disk", folder, "--resume", "--json"]);
  expect([ran.code, resultOf(ran)], ran.errors).toMatchObject([0, counts]);
  expect(resultOf(ran).disk.resumedFrom).toBeGreaterThan(1);
}

describe.skipIf(process.platform === "win32")("a search on disk", () => {
  const random = sfc32([Number(process.env.LOCKSTEP_SEED ?? 1), 0, 0], 12);
  const below = (limit: number) => random() % limit;

  /** Where to kill, the maximum number of such operations to let pass first, and the time between checkpoints. */
  const moments: readonly (readonly [Omit<Fault, "fault">, number, number])[] = [
    [{ call: "write", file: "run-" }, 1000, 0.02], // while spilling or merging
    [{ call: "open|write|fsync|rename", file: "checkpoint" }, 30, 0], // while committing
    [{}, 10_000, 0.02],
    [{ call: "rm", file: "\\.data" }, 10, 0], // while deleting what a commit has replaced
    [{}, 30, 0], // while locking and verifying
    [{ call: "read", file: "run-" }, 5000, 0.02], // while loading runs or detecting duplicates
    [{ call: "write", file: "queue-|log-" }, 40, 0.02],
  ];
  const kills = isFull ? 50 : 2;
  const atCommit = (skip: number, fault = "SIGKILL"): Fault => ({ fault, call: "rename", file: "checkpoint", skip });

  test(`has the same counts after ${kills} kills at random moments`, async () => {
    let folder = newFolder();
    // The first kill comes before the first checkpoint.
    expect((await run(onDisk(folder), atCommit(0))).signal).toBe("SIGKILL");
    expect((await run([...onDisk(folder), "--resume"], atCommit(5))).signal).toBe("SIGKILL");
    for (let killed = 0, runs = 0; killed < kills; runs++) {
      expect(runs, "most runs are killed").toBeLessThan(3 * kills);
      const [moment, maxSkip, interval] = moments[runs % moments.length]!;
      const limits = [`--workers=${1 + below(2)}`, `--memory=${1 + below(2)}MiB`, `--checkpoint-every=${interval}`];
      const args = [...onDisk(folder), "--resume", ...limits, "--json"];
      const ran = await run(args, { fault: "SIGKILL", ...moment, skip: below(maxSkip) });
      if (ran.signal === "SIGKILL") killed++;
      else {
        expect([ran.code, resultOf(ran)], ran.errors).toMatchObject([0, counts]);
        folder = newFolder();
        expect((await run(onDisk(folder), atCommit(5))).signal).toBe("SIGKILL");
      }
    }
    await expectResumes(folder);
  });

  test.runIf(isFull)("has the same counterexample after kills, also after one at the very end", async () => {
    const path = join(root, "dials.spec");
    writeFileSync(
      path,
      "model Dials\nprocess Dial as d[1..5] ordered { durable x: 0..9 = 0 action turn when x < 9 { x += 1 } }\n" +
        "invariant Below: sum(p.x for p in Dial) < 30\n",
    );
    const { trace, states, transitions, depth } = resultOf(await run([path, "--workers=1", "--json"]));
    const args = [path, "--memory=1MiB", "--disk", newFolder(), "--json"];
    expect((await run([...args, "--checkpoint-every=0"], atCommit(9))).signal).toBe("SIGKILL");
    const atEnd = { fault: "SIGKILL", call: "rename", file: "manifest" };
    expect((await run([...args, "--resume"], atEnd)).signal).toBe("SIGKILL");
    const ran = await run([...args, "--resume"]);
    expect([ran.code, resultOf(ran)]).toMatchObject([
      12,
      { trace: { states: trace.states }, states, transitions, depth },
    ]);
  });

  test.runIf(isFull).each([
    ["SIGINT", 130],
    ["SIGTERM", 143],
  ])("stops at %s and says how to continue", async (fault, code) => {
    const folder = newFolder();
    const ran = await run(onDisk(folder), atCommit(5, fault));
    expect(ran).toMatchObject({ code, output: expect.stringMatching(/interrupted.*To continue, run:.*--resume\n$/s) });
    await expectResumes(folder);
  });

  test.runIf(isFull)("continues after --max-time", async () => {
    const folder = newFolder();
    const large = [twoPhase[0]!, "--set=Managers=20", "--symmetry=off", "--memory=64MiB", "--disk", folder, "--json"];
    let saved = 0;
    // On a busy machine, the time may run out before the search starts.
    for (let seconds = 0.5, resume: string[] = []; saved === 0; seconds *= 2) {
      const ran = await run([...large, ...resume, `--max-time=${seconds}`]);
      expect(ran.code).toBe(3);
      if (JSON.parse(ran.output).resume) resume = ["--resume"];
      saved = resultOf(ran)?.disk.savedStates ?? 0;
    }
    const resumed = await run([...large, "--resume", "--max-states=1"]);
    expect(resultOf(resumed)).toMatchObject({ limit: "states", disk: { resumedFrom: saved } });
  });

  const fullDisks = [
    { call: "write", file: "run-", skip: 20 },
    { call: "write", file: "checkpoint", skip: 8 },
    { call: "fsync", file: "\\.data", skip: 30 },
  ];
  test.each(isFull ? fullDisks : fullDisks.slice(0, 1))("survives a full disk at $call of $file", async (where) => {
    const folder = newFolder();
    const { code, output, errors } = await run(onDisk(folder), { fault: "ENOSPC", ...where });
    expect([code, errors.replace(/.*searching.*\n/g, "")]).toEqual([3, ""]);
    expect(output.replace(/\s+/g, " ")).toMatch(/: the disk is full .* free some disk space and run: .* --resume $/);
    await expectResumes(folder);
  });

  test.runIf(isFull)("keeps other searches out of its folder until it is killed", async () => {
    const folder = newFolder();
    const { child, ended } = start(onDisk(folder), atCommit(5, "SIGSTOP"));
    for (let text = ""; !text.includes("SIGSTOP"); ) text += (await once(child.stderr, "data"))[0];
    const inUse = { code: 151, errors: expect.stringContaining(`is in use by another search (process ${child.pid})`) };
    for (const resume of [[], ["--resume"]]) expect(await run([...onDisk(folder), ...resume])).toMatchObject(inUse);
    child.kill("SIGKILL");
    await ended;
    await expectResumes(folder);
  });
});
