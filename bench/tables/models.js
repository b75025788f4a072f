/** The tables about checking models. */
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { check, count, lockstep, repeated, root, rounded, settings } from "../measure.js";

const oneWorker = ["--workers", "1"];

export const startup = {
  columns: ["check", "result", "CPU seconds", "without the code cache"],
  rows: [
    ["two-phase-commit.spec", "holds", 0],
    ["paxos.spec", "holds", 0],
    ["pbft.spec", "holds", 0],
    ["known-bugs/lost-update.spec", "a counterexample", 12],
  ].map(([model, result, exit]) => (build, folder) => {
    const run = (env) => lockstep(build, [`models/${model}`], { exits: [exit], env: { ...process.env, ...env } });
    const cached = { XDG_CACHE_HOME: folder };
    run(cached);
    const [{ cpu }, cold] = [cached, { NODE_DISABLE_COMPILE_CACHE: "1" }].map((env) => repeated(5, () => run(env)));
    return { cpu, cells: [`\`${model}\``, result, rounded(cpu), rounded(cold.cpu)] };
  }),
};

export const components = {
  columns: ["checks", "configurations", "CPU seconds"],
  rows: [
    (build) => {
      const { cpu, stdout } = repeated(3, () =>
        lockstep(build, ["models/components", "--all", "--json", ...oneWorker]),
      );
      return { cpu, cells: ["`models/components --all`", count(JSON.parse(stdout).checks.length), rounded(cpu)] };
    },
  ],
};

const invariant = ["--only", "Consistent"];

export const search = {
  columns: ["search", "CPU seconds", "wall seconds", "peak MiB"],
  rows: [
    ["an invariant, one worker", [...invariant, ...oneWorker]],
    ["the same, `--exact`", [...invariant, ...oneWorker, "--exact"]],
    ["the same, `--disk` and `--max-memory 40MiB`", [...invariant, ...oneWorker, "--max-memory", "40MiB"], true],
    ["a `leadsto` property of one process", ["--only", "Decides", ...oneWorker]],
    ["a `leadsto` property of each manager", ["--only", "EachVotes", ...oneWorker]],
  ].map(([label, options, isOnDisk]) => (build, folder) => {
    const disk = join(folder, "states");
    const model = ["bench/models/two-phase-commit-live.spec", "--set", "Managers=9", "--symmetry", "off"];
    const found = check(build, [...model, "--reduce", "off", ...options, ...(isOnDisk ? ["--disk", disk] : [])]);
    rmSync(disk, { recursive: true, force: true });
    if (found.states !== 10_340_352) throw new Error(`${label}: found ${found.states} states`);
    return {
      cpu: found.cpu,
      cells: [label, rounded(found.cpu), rounded(found.wall), count(found.peakMemory / 2 ** 20)],
    };
  }),
};

const deep = (name) => [`\`${name}\`, \`deep\``, [`models/${name}.spec`, "--config", "deep"]];
const managers = (size) => [
  `two-phase commit, ${size} managers`,
  ["bench/models/two-phase-commit.spec", "--set", `Managers=${size}`, "--symmetry", "auto"],
];

export const reductions = {
  columns: ["model", "explored", "CPU seconds", "with `--reduce off`: explored", "CPU seconds"],
  rows: [managers(10), managers(20), ...["paxos", "multi-paxos", "quorum-replication", "raft"].map(deep)].map(
    ([label, model]) =>
      (build) => {
        const runs = [[], ["--reduce", "off"]].map((options) => check(build, [...model, ...options, ...oneWorker]));
        return {
          cpu: runs[0].cpu,
          cells: [label, ...runs.flatMap(({ states, cpu }) => [count(states), rounded(cpu)])],
        };
      },
  ),
};

export const channels = {
  columns: ["settings", "representative states", "transitions", "CPU seconds"],
  rows: ["Entries=2 InFlight=24", "Bookies=4", "Bookies=5"].map((bounds) => (build) => {
    const model = ["bench/models/ledger.spec", "--config", "default", ...settings(bounds), "--max-states", "1000000"];
    const { states, transitions, cpu } = check(build, [...model, ...oneWorker], { exits: [3] });
    return { cpu, cells: [`\`${bounds}\``, count(states), count(transitions), rounded(cpu)] };
  }),
};

export const networks = {
  columns: ["network", "representative states", "transitions", "CPU seconds"],
  rows: Object.entries({ Unordered: "unordered", Fifo: "fifo", Monotonic: "set" }).map(([name, network]) => (build) => {
    const model = ["bench/models/viewstamped-replication.spec", "--model", name, "--max-states", "1000000"];
    const { states, transitions, cpu } = check(build, [...model, ...oneWorker], { exits: [0, 3] });
    return { cpu, cells: [`\`${network}\``, count(states), count(transitions), rounded(cpu)] };
  }),
};

export const translations = {
  columns: ["model", "options", "explored", "CPU seconds"],
  rows: [
    ["game-of-life", "--config default"],
    ["elevator", "--config medium"],
    ["slush", "--set Nodes=4 --max-states 1000000"],
  ].map(([name, options]) => (build) => {
    const model = [`bench/models/${name}.spec`, ...options.split(" ")];
    const { states, cpu } = check(build, [...model, ...oneWorker], { exits: [0, 3] });
    return { cpu, cells: [`\`${name}.spec\``, `\`${options}\``, count(states), rounded(cpu)] };
  }),
};

export const walks = {
  columns: ["model", "bounds", "CPU seconds for seeds 1 and 2"],
  rows: [
    ["raft-figure-8", "MaxTerm=5 MaxElections=6 MaxLog=2 InFlight=3", "restart.total=1 loss.total=2"],
    ["zab-acknowledged-before-synced", "Servers=5 InFlight=4 MaxElections=3 MaxGivingUp=3"],
    ["kafka-fast-failover", "MaxEpoch=6 MaxLog=4"],
    ["paxos-forgotten-proposal", "Acceptors=5 Proposers=3 Rounds=2"],
    ["ledger", "Bookies=4 Entries=2 InFlight=24 ReadsFence=False"],
  ].map(([name, bounds, faults]) => (build) => {
    const model = [`${name === "ledger" ? "bench/models" : "models/known-bugs"}/${name}.spec`, ...settings(bounds)];
    for (const fault of faults?.split(" ") ?? []) model.push("--fault", fault);
    const runs = ["1", "2"].map((seed) =>
      lockstep(build, [...model, "--simulate", "--guided", ...oneWorker, "--seed", seed], { exits: [0, 3, 12] }),
    );
    const times = runs.map(({ status, cpu }) => (status === 12 ? rounded(cpu) : `not found in ${rounded(cpu)}`));
    const cells = [`\`${name}\``, `\`${[bounds, faults].join(" ").trim()}\``, times.join(", ")];
    return { cpu: runs[0].cpu + runs[1].cpu, cells };
  }),
};

export const earlyWalks = {
  columns: ["design bug", "bounds", "explored", "found by walk", "CPU seconds", "in checks of Raft"],
  rows: [
    ["in-sync-replicas", "lastStanding", "Brokers=3 MaxVersion=5 InFlight=3"],
    ["in-sync-replicas", "staleAddition", "Brokers=3 MaxVersion=5 InFlight=3"],
    ["logless-reconfiguration", "noConfigTerms", "Servers=4 InFlight=2"],
  ].map(([name, config, bounds]) => (build) => {
    const raft = repeated(3, () => check(build, ["models/raft.spec", ...oneWorker]));
    const model = [`bench/models/${name}.spec`, "--config", config, ...settings(bounds), "--max-states", "20000000"];
    const { states, guidedWalks, cpu } = check(build, [...model, ...oneWorker], { exits: [3, 12] });
    const walk = guidedWalks?.found ? count(guidedWalks.found.walk) : "none";
    const cells = [`\`${name}\`, \`${config}\``, `\`${bounds}\``, count(states), walk];
    return { cpu, cells: [...cells, rounded(cpu), rounded(cpu / raft.cpu)] };
  }),
};

const proofFiles = readdirSync(join(root, "models/proofs")).filter((name) => name.endsWith(".spec"));
const progressProofs = proofFiles.filter((name) => name.endsWith("-progress.spec"));
const safetyProofs = proofFiles.filter((name) => !progressProofs.includes(name));

const prove = (build, file, seed, env) =>
  lockstep(build, ["prove", `models/proofs/${file}`, "--seed", `${seed}`, "--json"], {
    env: { ...process.env, ...env },
  });

/** The row of a proof that runs once for each seed, without the cache. */
function uncachedProof(build, file, seeds) {
  const runs = seeds.map((seed) => prove(build, file, seed, { NODE_DISABLE_COMPILE_CACHE: "1" }));
  const { obligations } = JSON.parse(runs[0].stdout).results[0];
  const times = runs.map(({ cpu }) => rounded(cpu)).join(", ");
  return { cpu: runs[0].cpu, cells: [`\`${file}\``, count(obligations), times] };
}

export const proofs = {
  columns: ["proof", "obligations", "CPU seconds for seeds 0 to 4", "with the cache"],
  names: safetyProofs,
  rows: safetyProofs.map((file) => (build, folder) => {
    const { cpu, cells } = uncachedProof(build, file, [0, 1, 2, 3, 4]);
    const [, cached] = [1, 2].map(() => prove(build, file, 0, { XDG_CACHE_HOME: folder }));
    return { cpu, cells: [...cells, rounded(cached.cpu)] };
  }),
};

export const progress = {
  columns: ["proof", "obligations", "CPU seconds for seeds 0 to 2"],
  names: progressProofs,
  rows: progressProofs.map((file) => (build) => uncachedProof(build, file, [0, 1, 2])),
};
