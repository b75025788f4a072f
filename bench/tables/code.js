/** The tables about running code: `explore`, `compare` and `cluster`. */
import { cpSync, existsSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { cases } from "../explore-cases.js";
import { check, count, lockstep, measure, medianRun, repeated, root, rounded, settings } from "../measure.js";

export const explore = {
  columns: ["system", "result", "searched", "CPU seconds", "peak MiB"],
  names: Object.keys(cases),
  rows: Object.keys(cases).map((name) => (build) => {
    const { stdout, stderr, status } = measure(process.execPath, ["bench/explore-case.js", build, name]);
    if (status !== 0) throw new Error(`${name}:\n${stdout}${stderr}`);
    const { result, searched, cpu, mebibytes } = JSON.parse(stdout.trim().split("\n").at(-1));
    return { cpu, cells: [name, result, searched, rounded(cpu), count(mebibytes)] };
  }),
};

function compareRow(build, labels, args, env) {
  const { stdout, cpu, mebibytes } = lockstep(build, ["compare", ...args, "--json"], { memory: true, env });
  const { pairs } = JSON.parse(stdout).lockstep;
  return { cpu, cells: [...labels, count(pairs), rounded(cpu), count(mebibytes)] };
}

const bundled = (name, bounds) => (build) =>
  compareRow(build, [`\`${name}\``, `\`${bounds}\``], [name, ...settings(bounds)]);

/** Bundled protocols are already JavaScript, so only a copy shows the cost of loading a user's TypeScript. */
function copyOfRaft(build, folder) {
  const copy = mkdtempSync(join(folder, "raft-"));
  // An earlier build may not accept the current source.
  const source = [build, root].map((one) => join(one, "src/protocols/raft")).find(existsSync);
  cpSync(source, copy, { recursive: true });
  const labels = ["a TypeScript copy of `raft`, second run", "`--search small`"];
  const run = () => compareRow(build, labels, [copy, "--search", "small"], { ...process.env, XDG_CACHE_HOME: folder });
  run();
  return run();
}

export const compare = {
  columns: ["protocol", "settings", "product states", "CPU seconds", "peak MiB"],
  rows: [
    bundled("two-phase-commit", "Managers=5"),
    bundled("three-phase-commit", "Sites=4"),
    bundled("zab", "Servers=3 InFlight=2"),
    copyOfRaft,
  ],
};

export const system = {
  columns: ["settings", "model states", "positions", "pairs", "calls", "CPU seconds", "peak MiB"],
  rows: ["Jobs=3 MaxPriority=1", "Jobs=4 MaxPriority=2"].map((bounds) => (build) => {
    const { states } = check(build, ["examples/p-queue/queue.spec", ...settings(bounds)]);
    const command = ["compare", "./examples/p-queue", ...settings(bounds), "--json"];
    const { stdout, cpu, mebibytes } = lockstep(build, command, { memory: true });
    const { tours, calls } = JSON.parse(stdout).lockstep.system;
    const counts = [states, tours.positions, tours.pairs, calls].map(count);
    return { cpu, cells: [`\`${bounds}\``, ...counts, rounded(cpu), count(mebibytes)] };
  }),
};

function hiddenStateRow(build, ...args) {
  const { stdout, stderr, status } = measure(process.execPath, ["bench/hidden-state/measure.js", build, ...args]);
  if (status !== 0) throw new Error(`${stdout}${stderr}`);
  const { system, mutants, survivors, planning, cpu } = JSON.parse(stdout);
  const labels = [count(system.tours.positions), args.includes("complete") ? "`true`" : "not set"];
  const counts = [count(system.calls), count(system.runs), `${survivors} of ${mutants}`];
  return { cpu, cells: [...labels, ...counts, rounded(cpu), rounded(planning)] };
}

export const hiddenState = {
  columns: [
    "positions",
    "`complete`",
    "calls",
    "starts",
    "wrong transitions that pass",
    "CPU seconds",
    "of which planning",
  ],
  rows: ["4 3", "4 3 complete", "6 4", "6 4 complete"].map(
    (args) => (build) => hiddenStateRow(build, ...args.split(" ")),
  ),
};

const [raceSeeds, raceCalls] = [5, 2000];

/** Counts the calls until a failure. The 50 walks of a pass make more than `raceCalls` calls. */
function untilRace(build, action, seed) {
  const sizes = settings("Teams=4 Users=8 Seats=4 MaxCredits=20");
  const command = ["simulate", "./bench/teams", ...sizes, "--seed", `${1000 * seed}`, "--seeds", "50", "--json"];
  const { stdout, status, cpu } = lockstep(build, command, { exits: [0, 12], env: { ...process.env, RACE: action } });
  return { cpu, calls: status === 0 ? Infinity : JSON.parse(stdout).simulated.system.calls };
}

export const races = {
  columns: ["race", "seeds that find it"],
  rows: Object.entries({
    join: "two users take the last seat",
    leave: "the last two members leave",
    earn: "an update is lost",
    close: "a team closes as it earns a credit",
  }).map(([action, race]) => (build) => {
    const runs = Array.from({ length: raceSeeds }, (_, at) => untilRace(build, action, at + 1));
    const found = runs.filter(({ calls }) => calls <= raceCalls);
    return { cpu: medianRun(runs).cpu, cells: [race, `${found.length} of ${raceSeeds}`] };
  }),
};

export const overlap = {
  columns: ["`overlap`", "calls", "overlaps", "CPU seconds"],
  rows: [false, true].map((isSet) => (build) => {
    const env = { ...process.env, ALONE: isSet ? "" : "1" };
    const { stdout, cpu } = repeated(3, () => lockstep(build, ["compare", "./bench/teams", "--json"], { env }));
    const { calls, overlaps } = JSON.parse(stdout).lockstep.system;
    return { cpu, cells: [`\`${isSet}\``, count(calls), count(overlaps?.total ?? 0), rounded(cpu)] };
  }),
};

/** A first write waits for the election, so the rate does not include it. */
export const cluster = {
  columns: ["protocol", "operations per second", "median latency (ms)", "99th percentile (ms)"],
  rows: ["raft", "multi-paxos"].map((name) => (build, folder) => {
    const data = join(folder, `${name}-${process.hrtime.bigint()}`);
    const { stdout, cpu } = lockstep(build, ["cluster", name, "--data", data, "--do", "put x 0; load 3000 8"]);
    const figures = [/(\d+) per second/, /median ([\d.]+) ms/, /99th percentile ([\d.]+) ms/];
    return { cpu, cells: [`\`${name}\``, ...figures.map((figure) => rounded(Number(figure.exec(stdout)[1])))] };
  }),
};
