// `npm run bench -- --cluster [FOLDER] [WORD …]`: measures `check cluster PROTOCOL --do "load N 8"`. FOLDER is a built
// checkout of another version, which runs the same load just before this one. A first write waits for the election, so
// the rate does not include it. CPU time is that of the nodes and the shell, beyond a run without the load.
import { join } from "node:path";
import { measure } from "./measure.js";

const clients = 8;
const rows = [
  { name: "raft", operations: 2_000 },
  { name: "raft", operations: 20_000 },
  { name: "raft-compaction", operations: 20_000 },
  { name: "multi-paxos", operations: 2_000 },
  { name: "zab", operations: 2_000 },
];

function runScript(root, name, script) {
  const result = measure(process.execPath, [join(root, "dist/cli.js"), "cluster", name, "--do", script], { cwd: root });
  if (result.status !== 0) throw new Error(`\`${script}\` exited with ${result.status} in ${root}:\n${result.stdout}`);
  return result;
}

function print(label, root, { name, operations }, otherRate) {
  const idle = runScript(root, name, "put x 0");
  const { stdout, cpu } = runScript(root, name, `put x 0; load ${operations} ${clients}`);
  const rate = Number(/(\d+) (?:per|a) second/.exec(stdout)[1]);
  // Earlier releases report no latency.
  const [, median = "", tail = ""] = /median ([\d.]+) ms, 99th percentile ([\d.]+) ms/.exec(stdout) ?? [];
  const cells = [rate.toLocaleString("en-US"), ((1000 * (cpu - idle.cpu)) / operations).toFixed(2), median, tail];
  const ratio = otherRate ? `  ${(rate / otherRate).toFixed(1)} times` : "";
  console.log(`  ${label.padEnd(14)}${cells.map((cell) => cell.padStart(14)).join("")}${ratio}`);
  return rate;
}

export function measureCluster(root, words) {
  const other = words.find((word) => word.includes("/"));
  const names = words.filter((word) => word !== other);
  const header = ["operations/s", "CPU ms each", "median ms", "99% ms"];
  console.log(`  ${"".padEnd(14)}${header.map((cell) => cell.padStart(14)).join("")}`);
  for (const row of rows.filter(({ name }) => names.length === 0 || names.includes(name))) {
    console.log(`${row.name}: load ${row.operations} ${clients}`);
    const otherRate = other && print("other build", other, row);
    print("this build", root, row, otherRate);
  }
}
