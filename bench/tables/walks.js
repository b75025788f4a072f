/** The tables about the runs of `simulate` that the model drives. Those of etcd need the programs of its example. */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { library, plantedBugs } from "../../test/e2e/installed/etcd-bugs.js";
import { count, lockstep, root, rounded } from "../measure.js";

/** Returns a new folder in which `lockstep` is this build. */
function projectOf(build, folder) {
  const project = mkdtempSync(join(folder, "walks-"));
  mkdirSync(join(project, "node_modules"));
  symlinkSync(build, join(project, "node_modules/lockstep"));
  return project;
}

function paxos(build, folder) {
  const file = join(projectOf(build, folder), "paxos.mjs");
  const text = `import all from "lockstep/protocols/paxos";
const { workload, goal, properties, timing, object, contract, requests, ...rest } = all;
export default rest;`;
  writeFileSync(file, text);
  return file;
}

/** Builds the etcd example, with an edit of the library if one is given. */
function etcd(build, folder, edit) {
  const project = projectOf(build, folder);
  const [example, GOPATH] = [join(project, "etcd-raft"), join(project, "go")];
  cpSync(join(root, "examples/etcd-raft"), example, { recursive: true });
  if (edit) {
    const [file, before, after] = edit;
    const copy = join(GOPATH, "src/go.etcd.io/etcd/raft");
    mkdirSync(dirname(copy), { recursive: true });
    cpSync(library, copy, { recursive: true });
    writeFileSync(join(copy, file), readFileSync(join(copy, file), "utf8").replace(before, after));
  }
  execFileSync("sh", [join(example, "build.sh")], { env: { ...process.env, GOPATH } });
  return example;
}

function simulate(build, definition, args, exits) {
  const command = ["simulate", definition, "--nodes", "3", "--workers", "1", "--json", ...args];
  const result = lockstep(build, command, { memory: true, exits });
  return { ...JSON.parse(result.stdout).simulated, ...result };
}

const speedRow = (name, definitionOf, seeds) => (build, folder) => {
  const { steps, cpu, mebibytes } = simulate(build, definitionOf(build, folder), ["--seeds", String(seeds)]);
  return { cpu: cpu / steps, cells: [name, seeds, count(steps), rounded(steps / cpu), count(mebibytes)] };
};

const speeds = [
  ["etcd", etcd, 10],
  ["Paxos", paxos, 30],
  ["Paxos", paxos, 300],
];

export const simulation = {
  columns: ["code", "seeds", "steps", "steps per CPU second", "peak MiB"],
  names: speeds.map(([name, , seeds]) => `${name} ${seeds}`),
  rows: speeds.map((row) => speedRow(...row)),
};

/** The other bug needs five servers. */
const bugs = plantedBugs.filter(({ search }) => search !== "five-servers");

export const etcdBugs = {
  columns: ["bug", "failing run", "CPU seconds"],
  names: bugs.map(({ what }) => what),
  rows: bugs.map(({ what, edit }) => (build, folder) => {
    const { runs, status, cpu } = simulate(build, etcd(build, folder, edit), ["--max-time", "50"], [0, 1, 3, 12]);
    return { cpu, cells: [what, status === 12 ? runs : "none", rounded(cpu)] };
  }),
};
