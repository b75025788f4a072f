/** Runs `--disk` searches with the installed program, and injects faults into their file operations. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join, resolve } from "node:path";
import { expect, onTestFinished } from "vitest";
import { project } from "../editors/project.ts";
import { installedProject } from "../installed/package.ts";

let program: string;

/** Installs the program that `start` runs. As a hook, it costs nothing when the tests are only listed. */
export async function installProgram(): Promise<void> {
  program = join(await installedProject(), "node_modules/lockstep/dist/cli.js");
}

/** The path of a folder that does not exist yet, and is removed after the test. */
export const newFolder = () => join(project({}), "search");

/** With this memory, the visited set spills and merges many times. */
export const twoPhase = [
  resolve("bench/models/two-phase-commit.spec"),
  "--set=Managers=7",
  "--symmetry=off",
  "--max-memory=1MiB",
];
/** TLC's counts for TwoPhase.tla with seven managers. */
export const counts = { verdict: "holds", states: 6 ** 7 + 4 ** 7 + 2 ** 7, transitions: 2_744_706, depth: 23 };

export interface Fault {
  readonly fault: string;
  readonly call?: string;
  readonly file?: string;
  readonly skip?: number;
}

export const atCommit = (skip: number, fault = "SIGKILL"): Fault => ({
  fault,
  call: "rename",
  file: "checkpoint",
  skip,
});
export const onDisk = (folder: string) => [...twoPhase, "--disk", folder, "--checkpoint-every=0"];
export const resultOf = ({ output }: { output: string }) => JSON.parse(output).results[0];

export function start(args: readonly string[], fault?: Fault) {
  const preload = fault ? ["--import", new URL("./io-faults.mjs", import.meta.url).href] : [];
  const env = { ...process.env, IO_FAULT: JSON.stringify(fault) };
  const child = spawn(process.execPath, [...preload, program, ...args], { env });
  onTestFinished(() => void child.kill("SIGKILL"));
  const written = { output: "", errors: "" };
  child.stdout.on("data", (text) => (written.output += text));
  child.stderr.on("data", (text) => (written.errors += text));
  const ended = once(child, "close").then(([code, signal]) => ({ code, signal, ...written }));
  return { child, ended };
}

export const run = (args: readonly string[], fault?: Fault) => start(args, fault).ended;

export async function expectResumes(folder: string): Promise<void> {
  const ran = await run([...twoPhase, "--disk", folder, "--resume", "--json"]);
  expect([ran.code, resultOf(ran)], ran.errors).toMatchObject([0, counts]);
  expect(resultOf(ran).disk.resumedFrom).toBeGreaterThan(1);
}
