/** Test settings for jobs. `jobs-programs.test.ts` tests the programs, and runs them on files. */
import { plantedBugs } from "../../../../src/protocols/jobs/planted-bugs.ts";
import type { Subject } from "../subject.ts";

export const jobs: Subject = {
  code: ["job.ts", "master.ts", "master-state.ts", "requests.ts", "scheduler.ts", "worker.ts"],
  named: {
    small: 68,
    "lost-output": { pairs: 646, isSlow: true },
    "worker-restart": 385,
    "master-restart": { pairs: 420, isSlow: true },
    stragglers: { pairs: 1125, isSlow: true },
    timers: 320,
    slots: 42,
    retries: 178,
    "two-jobs": { pairs: 239, isSlow: true },
    supersteps: { pairs: 954, isSlow: true },
    checkpoints: { pairs: 762, isSlow: true },
  },
  searches: ["small", "retries", "timers", "worker-restart"],
  seeds: 100,
  traced: [1],
  cluster: {
    options: ["--set", "Workers=2"],
    script: "run; kill w1; kill master; start master; run; jobs; verify",
    answers: /^job 2 \(.*\) (succeeded|failed)[\s\S]*^✓ final output: has each accepted job once$/m,
  },
  bugs: plantedBugs,
};
