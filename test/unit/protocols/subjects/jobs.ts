/** Test settings for jobs. `jobs-programs.test.ts` tests the programs, and runs them on files. */
import { plantedBugs } from "../../../../src/protocols/jobs/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

export const jobs: Subject = {
  code: ["job.ts", "master.ts", "master-state.ts", "requests.ts", "scheduler.ts", "worker.ts"],
  named: {
    small: 68,
    "lost-output": 646,
    "worker-restart": 385,
    "master-restart": 420,
    stragglers: 1115,
    timers: 320,
    slots: 42,
    retries: 187,
    "two-jobs": 327,
    "shared-worker": 188,
    "shared-shuffle": 7443,
    "shared-stage": 545,
    "shared-faults": 3758,
    supersteps: 4362,
    checkpoints: 762,
  },
  // The second has an attempt that fails after its task was committed.
  searches: ["small", [{ BatchJobs: true, MapReduceJobs: false, Workers: 1, Errors: 1, "duplication.total": 1 }, 227]],
  seeds: 100,
  traced: [1],
  cluster: {
    options: ["--set", "Workers=2"],
    script: "run; kill w1; kill master; start master; run; jobs; verify",
    answers: /^job 2 \(.*\) (succeeded|failed)[\s\S]*^✓ final output: has each accepted job once$/m,
  },
  bugs: plantedBugs,
  explained: {
    "scheduler.ts schedule: drop statement 3": equivalent(
      "it only names the model's action, which is inferred otherwise",
    ),
  },
};
