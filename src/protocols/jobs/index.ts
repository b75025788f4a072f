/** A master and workers that run batch, MapReduce and graph jobs in stages (Dean and Ghemawat, OSDI 2004). */
import type { Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { commands } from "./commands.ts";
import { contract } from "./contract.ts";
import { master } from "./master.ts";
import type { State } from "./master-state.ts";
import { messages } from "./messages.ts";
import { Jobs } from "./model.ts";
import { missing, output } from "./properties.ts";
import { worker } from "./worker.ts";
import { masterInputs, workload } from "./workload.ts";

const batch = { BatchJobs: true, MapReduceJobs: false };
const graph = { GraphJobs: true, MapReduceJobs: false, Stages: 4 };
const masterCrash = { MasterCrashes: true, WorkersCrash: false, "crash.total": 1 };

/** The jobs are submitted in order, and all of them before any task has finished. */
const inStep: Protocol["within"] = (states, { Submissions }) => {
  const { jobs, locations }: State = states.get("master") ?? { jobs: [], locations: [] };
  return jobs.every(({ id, number }) => id === `j${number}`) && (jobs.length === Submissions || locations.length === 0);
};

const jobs: Protocol = {
  model: { ...Jobs, config: "small" },
  grow: ["Submissions", "Stages", "Timeouts", "Errors", "InFlight"],
  partialDesign: true,
  sequences: [["upload:", "submit", "assign+"]],
  dataVersion: 2,
  searches: {
    small: {},
    // A worker fails for good, and takes its map output with it.
    "lost-output": { set: { "crash.total": 1, "crash.restart": false } },
    // A worker restarts, perhaps before the master notices.
    "worker-restart": { set: { Tasks: 1, "crash.total": 1 } },
    // The master restarts between any two commits.
    "master-restart": { set: { ...batch, ...masterCrash, "loss.total": 1 } },
    // Backup attempts, false suspicions and retransmissions.
    stragglers: { set: { ...batch, Tasks: 1, Timeouts: 2 } },
    // A timer fires at any point of a graph job, and a heartbeat frees its data.
    timers: { set: { ...graph, Tasks: 1, Timeouts: 1 } },
    // Each worker has two slots.
    slots: { set: { ...batch, Slots: 2 } },
    // A task fails until its job does, and a report arrives twice.
    retries: { set: { ...batch, Tasks: 1, Errors: 2, "duplication.total": 1 } },
    // Two jobs compete for one slot, and one has malformed input.
    "two-jobs": { set: { ...batch, Submissions: 2, Workers: 1, Errors: 2 } },
    // Two graph jobs run at once on one worker, which holds the splits and the output of both.
    "shared-worker": { set: { ...graph, Submissions: 2, Workers: 1, Slots: 2, Tasks: 1 } },
    // Two MapReduce jobs fetch blocks at the same time.
    "shared-shuffle": { set: { Submissions: 2, Slots: 2, InFlight: 3 }, within: inStep },
    // Two tasks of one job fetch blocks on the same worker.
    "shared-stage": { set: { Slots: 2, Tasks: 3, InFlight: 4 }, within: inStep },
    // The master restarts with two jobs, or a heartbeat frees one while the other runs.
    "shared-faults": {
      set: { ...masterCrash, Submissions: 2, Workers: 1, Slots: 2, Tasks: 1, Timeouts: 1 },
      within: inStep,
      // The master forgets whose turn it is when it crashes.
      unchecked: ["NoStarvation"],
    },
    // Four supersteps, and a message that arrives again in a later one.
    supersteps: { set: { ...graph, "duplication.total": 1 } },
    // The only worker loses its cached splits, or the master falls back to its checkpoint.
    checkpoints: { set: { ...graph, Workers: 1, MasterCrashes: true, "crash.total": 1 } },
  },
  runs: {
    ...{ Workers: 3, Slots: 2, Tasks: 4, Attempts: 3, BatchJobs: true, GraphJobs: true },
    ...{ MasterCrashes: true, "crash.total": 1, "loss.total": 1, "duplication.total": 1 },
  },
  sizes: [
    { Workers: 1, Slots: 1 },
    { Workers: 5, Tasks: 2 },
  ],
  processes: {
    Master: { ...master, inputs: masterInputs },
    Worker: { ...worker, inputs: () => [{ type: "abortAttempt", from: "client" }] },
  },
  values: { JobId: (n) => `j${n}` },
  messages,
  contract,
  goal: { missing },
  output,
  workload,
  requests: accepted,
  commands,
  waits: { dispatch: [1, 2], heartbeat: [400, 500], resend: [700, 900], backup: [1000, 1200], silence: [2000, 2400] },
};
export default jobs;
