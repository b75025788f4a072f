// `npm run bench -- --startup [FOLDER]`: the CPU time of small checks, from the start of Node to the verdict. If FOLDER has another
// build of this package, both builds check that build's models alternately, and must report the same results.
import { join, resolve } from "node:path";
import { measure, median } from "./measure.js";

const rounds = 5;
/** The target: at most this fraction of the time of release 7ab3765. */
const target = 0.5;

const checks = [
  ["two-phase-commit.spec"],
  ["two-phase-commit.spec", "--config", "blocks"],
  ["paxos.spec"],
  ["from-tla/peterson.spec"],
  ["known-bugs/lost-update.spec"],
];

export function measureStartup(root, other, folder) {
  const cached = { ...process.env, XDG_CACHE_HOME: folder };
  const sides = [
    { build: root, env: cached },
    { build: root, env: { ...process.env, NODE_DISABLE_COMPILE_CACHE: "1" } },
    ...(other === undefined ? [] : [{ build: resolve(other), env: cached }]),
  ];
  const node = median(Array.from({ length: rounds }, () => measure(process.execPath, ["-e", ""]).cpu));
  console.log(`CPU seconds, median of ${rounds} alternating runs; Node alone takes ${node.toFixed(3)}`);
  const print = (name, ...cells) =>
    console.log(`  ${name.padEnd(40)}${cells.map((cell) => cell.padStart(13)).join("")}`);
  print("", "this build", "no cache", ...(other === undefined ? [] : ["other build", "ratio"]));
  for (const [model, ...options] of checks) {
    const args = [join(resolve(other ?? root), "models", model), ...options];
    const run = ({ build, env }) => measure(process.execPath, [join(build, "dist/cli.js"), ...args], { env });
    // The first run fills the cache.
    const results = sides.map(run).map(({ status, stdout }) => `${status} ${/[\d,]+ states?/.exec(stdout)}`);
    const runs = Array.from({ length: rounds }, () => sides.map((side) => run(side).cpu));
    const cells = sides.map((_, at) => median(runs.map((round) => round[at])).toFixed(3));
    if (new Set(results).size > 1) cells.push(`  not comparable: ${results.join("; ")}`);
    else if (other !== undefined) {
      const ratio = median(runs.map(([ours, , theirs]) => ours / theirs));
      cells.push(ratio.toFixed(2), `  target ${target}: ${ratio <= target ? "met" : "MISSED"}`);
    }
    print([model, ...options].join(" "), ...cells);
  }
}
