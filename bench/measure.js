/** Runs programs, and measures their time and memory. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";

export const root = join(import.meta.dirname, "..");

/** Runs a program, and returns its output, exit status, CPU time and wall-clock time in seconds. */
export function measure(program, args, options = {}) {
  const timed = 'TIMEFORMAT="%U %S %R"; time "$@"';
  const { stdout, stderr, status } = spawnSync("bash", ["-c", timed, "bash", program, ...args], {
    cwd: root,
    encoding: "utf8",
    maxBuffer: 2 ** 28,
    ...options,
  });
  const [user, system, wall] = stderr.trim().split("\n").at(-1).split(" ").map(Number);
  return { stdout, stderr, status, cpu: user + system, wall };
}

/** A module for `node --import` that prints the peak memory in KiB. */
const reportMemory = 'data:text/javascript,process.on("exit",()=>console.error("peak",process.resourceUsage().maxRSS))';

/** Runs the program of a build, and throws unless it exits with one of `exits`. `memory` adds the peak in MiB. */
export function lockstep(build, args, { exits = [0], memory = false, env } = {}) {
  const preload = memory ? ["--import", reportMemory] : [];
  const result = measure(process.execPath, [...preload, join(build, "dist/cli.js"), ...args], { env });
  if (!exits.includes(result.status))
    throw new Error(`\`${args.join(" ")}\` exited with ${result.status}:\n${result.stdout}${result.stderr}`);
  const peaks = [...result.stderr.matchAll(/^peak (\d+)/gm)].map(([, size]) => size / 1024);
  return { ...result, mebibytes: Math.max(0, ...peaks) };
}

/** Checks a model. The result also has the fields of the JSON report. */
export function check(build, args, options) {
  const result = lockstep(build, [...args, "--json"], options);
  return { ...JSON.parse(result.stdout).results[0], ...result };
}

/** Returns the run with the median CPU time. */
export const medianRun = (runs) => runs.toSorted((left, right) => left.cpu - right.cpu)[Math.floor(runs.length / 2)];

export const repeated = (times, run) => medianRun(Array.from({ length: times }, run));

export const count = (value) => Math.round(value).toLocaleString("en-US");

/** Times and ratios vary between runs, so they get two significant digits. */
export const rounded = (value) => value.toLocaleString("en-US", { maximumSignificantDigits: 2 });

/** `settings("A=1 B=2")` is `--set A=1 --set B=2`. */
export const settings = (text) => text.split(" ").flatMap((one) => ["--set", one]);
