// Compares a search in memory with a disk-backed search that is limited to a quarter of that memory. The memory that a
// search needs is its peak resident size, minus that of a search that stops at once. The target is at most three times
// the time.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { measure } from "./measure.js";

const rows = [
  { name: "two-phase commit, 9 managers", args: ["bench/models/two-phase-commit.spec", "--config", "nine"] },
  { name: "Raft with symmetry", args: ["models/raft.spec", "--config", "deep"] },
  { name: "sliding window", args: ["bench/models/sliding-window.spec"] },
];

export function measureDisk(root, folder, isWanted) {
  const check = (...args) => {
    const result = measure(process.execPath, ["dist/cli.js", ...args, "--workers", "1", "--json"], { cwd: root });
    return { ...result, ...JSON.parse(result.stdout).results[0] };
  };
  const mebibytes = (bytes) => `${Math.round(bytes / 2 ** 20)} MiB`;
  for (const { name, args } of rows.filter((row) => isWanted(`disk ${row.name}`))) {
    const empty = check(...args, "--max-states", "1");
    const inMemory = check(...args);
    const needed = inMemory.peakMemory - empty.peakMemory;
    const states = join(folder, "states");
    const onDisk = check(...args, "--disk", states, "--memory", `${Math.round(needed / 4 / 1024)}KiB`);
    rmSync(states, { recursive: true, force: true });
    if (onDisk.states !== inMemory.states || onDisk.transitions !== inMemory.transitions)
      throw new Error(`${name}: the disk-backed search found ${onDisk.states} states, not ${inMemory.states}`);
    const [cpu, wall] = [onDisk.cpu / inMemory.cpu, onDisk.wall / inMemory.wall];
    const line = (label, run) =>
      `  ${label.padEnd(30)}${run.cpu.toFixed(1)} CPU s, ${run.wall.toFixed(1)} s, ${mebibytes(run.peakMemory)} resident`;
    console.log(`\n${name}: ${inMemory.states.toLocaleString("en-US")} states, depth ${inMemory.depth}`);
    console.log(line(`in memory, needing ${mebibytes(needed)}`, inMemory));
    console.log(line(`on disk, limited to ${mebibytes(needed / 4)}`, onDisk));
    console.log(
      `  ${cpu.toFixed(2)} times the CPU time, ${wall.toFixed(2)} times the wall time (at most 3: ${wall <= 3 ? "met" : "MISSED"})`,
    );
  }
}
