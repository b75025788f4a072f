/** Compares the CPU time of a group with its budget, which is a multiple of the time of a calibration search. */
import { existsSync, readFileSync } from "node:fs";

export const budgets = {
  checker: 4400,
  prover: 1600,
  conformance: 8800,
  protocols: 8400,
  explore: 10_800,
  apps: 7900,
  commands: 2700,
  package: 7700,
  node: 3600,
};

/** The CPU seconds of the child processes that have ended, and of their children. NaN except on Linux. */
export function childrenSeconds() {
  const fields = existsSync("/proc/self/stat") ? readFileSync("/proc/self/stat", "utf8").split(" ") : [];
  return (Number(fields[15]) + Number(fields[16])) / 100;
}

/** Returns the CPU seconds of a breadth-first search. It uses nothing of `src`, so a slower product raises no budget. */
function calibrate() {
  const start = process.cpuUsage();
  const states = new Set(["0,0,0,0"]);
  for (const state of states)
    for (const [at, count] of state.split(",").entries()) states.add(`${state.split(",").with(at, (+count + 1) % 12)}`);
  return process.cpuUsage(start).user / 1e6;
}

/** The fastest calibration so far, since a busy machine can double the time of one. */
let search = Number.POSITIVE_INFINITY;

export function budgetText(group, seconds) {
  search = Math.min(search, ...Array.from({ length: 8 }, calibrate));
  const used = Math.round(seconds / search);
  return `${used} calibration searches, ${used > budgets[group] ? "OVER" : "within"} its budget of ${budgets[group]}`;
}
