/** A master and workers that run batch, MapReduce and graph jobs in stages (Dean and Ghemawat, OSDI 2004). */
import type { Protocol } from "lockstep";
import { commands } from "./commands.ts";
import { contract } from "./contract.ts";
import { master } from "./master.ts";
import { messages } from "./messages.ts";
import { Jobs } from "./model.ts";
import { missing, output } from "./properties.ts";
import { worker } from "./worker.ts";
import { masterInputs, workload } from "./workload.ts";

const jobs: Protocol = {
  model: { ...Jobs, config: "small" },
  searches: {
    small: {},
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
  commands,
  waits: { dispatch: [1, 2], heartbeat: [400, 500], resend: [700, 900], backup: [1000, 1200], silence: [2000, 2400] },
};
export default jobs;
