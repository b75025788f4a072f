/** Simulators that return the runs that other processes have made, for `--queue` and for local workers. */

import type { Pausable } from "../../../base/row-search/index.ts";
import type { ProtocolWarning } from "../../../conformance/compare/index.ts";
import type { Attempt, Campaign, Simulator } from "../../../conformance/simulation/index.ts";
import { queueError } from "../../../queue/job-queue.ts";
import type { SeedRun } from "./protocol-jobs.ts";

/** The results at one cluster size. Where there is none, the work is done here. */
export interface RemoteRuns {
  /** Called for consecutive seeds. */
  runOf(seed: number): Pausable<SeedRun | undefined>;
  validationOf(seed: number): SeedRun["validation"];
}

/** Replaces the simulator of each other size, numbered from 1. */
export const wrapSizes = (
  { sizes }: Campaign,
  wrap: (local: Simulator, size: number) => Simulator,
): Campaign["sizes"] =>
  sizes?.map((size, at) => {
    let isFirst = true;
    // The campaign's own runs use the first simulator. Later ones only help to diagnose a failure.
    const simulator: typeof size.simulator = (change) => {
      const local = size.simulator(change);
      if (typeof local === "string" || !isFirst) return local;
      isFirst = false;
      return wrap(local, at + 1);
    };
    return { ...size, simulator };
  });

const notReproduced = (seed: number) =>
  queueError(`seed ${seed} fails on a worker but not on this machine, so the code depends on more than the seed`);

/** Returns a simulator that takes the consecutive seeds that begin with `from` from `remote`, and leaves all else to `local`. */
export function withRemoteRuns(local: Simulator, from: number, remote: RemoteRuns): Simulator {
  const warnings = new Map<string, ProtocolWarning>();
  const addWarnings = (found: readonly ProtocolWarning[]) => {
    for (const one of found) if (!warnings.has(one.message)) warnings.set(one.message, one);
  };
  let next = from;

  function* start(seed: number): Pausable<Attempt> {
    addWarnings(local.warnings());
    if (seed !== next) return yield* local.start(seed);
    next = seed + 1;
    const run = yield* remote.runOf(seed);
    if (!run?.attempt) {
      const attempt = yield* local.start(seed);
      if (run && !attempt.failure) throw notReproduced(seed);
      return attempt;
    }
    const { attempt, summary } = run;
    addWarnings(run.warnings);
    return { ...attempt, summary: summary && (() => summary) };
  }

  const validate: Simulator["validate"] = function* (seed, maxEvents) {
    const verdict = remote.validationOf(seed);
    if (verdict && verdict.kind !== "violated") return { verdict, work: 0 };
    const validation = yield* local.validate!(seed, maxEvents);
    if (verdict && !validation.failure && validation.verdict.kind !== "stopped") throw notReproduced(seed);
    return validation;
  };

  return {
    ...local,
    start,
    validate: local.validate && validate,
    warnings() {
      addWarnings(local.warnings());
      return [...warnings.values()];
    },
  };
}
