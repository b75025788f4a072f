/** Runs one simulation per seed until a run violates a rule or a limit is reached, and aggregates the results. */

import type { Pausable, Runner, Stop } from "../lockstep/index.ts";
import type { CodeWarning } from "../protocol/definition/index.ts";
import type { Attempt, SimulatedFailure, SimulationScope, Simulator } from "./simulator.ts";

export interface Campaign {
  readonly from: number;
  /** The number of seeds. If undefined, as many as fit in the runner's time limit. */
  readonly seeds: number | undefined;
  readonly runner: Runner;
  /** Receives the traces of the runs, line by line. */
  readonly write?: ((line: string) => void) | undefined;
}

interface Totals {
  /** The number of completed runs. */
  runs: number;
  /** The number of calls into the implementation. */
  steps: number;
  /** The number of client operations. */
  operations: number;
  /** Seeds for which the linearizability check reached its limit. */
  undecidedSeeds: number[];
  /** Seeds whose runs were abandoned at `maxRunSteps`. */
  cutShortSeeds: number[];
  /** This flag and the next two are true if they are true for any run. */
  isActive: boolean;
  expectsAnswer: boolean;
  isAnswered: boolean;
}

export interface CampaignResult extends Readonly<Totals> {
  readonly scope: SimulationScope;
  /** Whether a promise from the code has used a turn after its rule returned. The runs did not see that effect. */
  readonly hasFailedLate: boolean;
  readonly warnings: readonly CodeWarning[];
  /** Why the campaign ended before all seeds had run, or before the failure was shrunk. */
  readonly stop?: Stop;
  readonly failure?: SimulatedFailure;
}

/** A run that is cut short takes seconds, and after the first one the campaign can no longer pass. */
const maxRunsCutShort = 3;
/** Faults can keep correct code from making progress in one run, but are very unlikely to do so in this many. */
const minRunsForActivity = 20;

export async function runSeeds(simulator: Simulator, campaign: Campaign): Promise<CampaignResult> {
  const { seeds, runner } = campaign;
  const totals: Totals = {
    ...{ runs: 0, steps: 0, operations: 0, undecidedSeeds: [], cutShortSeeds: [] },
    ...{ isActive: false, expectsAnswer: false, isAnswered: false },
  };
  const ran = await runner.run(runUntilFailure(simulator, campaign, totals), () => ({ runs: totals.runs }));
  const hasFailedLate = await simulator.hasFailedLate();
  const result = { ...totals, scope: simulator.scope, warnings: simulator.warnings(), hasFailedLate };
  if ("stop" in ran) {
    const { stop } = ran;
    // Without a seed count, reaching the time limit is the normal end, unless a step had to be terminated: it might
    // never have returned.
    const isEnough = seeds === undefined && stop.limit === "time" && !stop.isForced && totals.runs > 0;
    return isEnough ? result : { ...result, stop };
  }
  if (!ran.value) return result;
  const original = ran.value.original();
  const shrunk = await runner.run(ran.value.shrink());
  return "stop" in shrunk ? { ...result, failure: original, stop: shrunk.stop } : { ...result, failure: shrunk.value };
}

function* runUntilFailure(
  simulator: Simulator,
  { from, seeds = Number.POSITIVE_INFINITY, write }: Campaign,
  totals: Totals,
): Pausable<Attempt["failure"]> {
  while (totals.runs < seeds && totals.cutShortSeeds.length < maxRunsCutShort) {
    yield;
    const seed = from + totals.runs;
    const attempt = yield* simulator.start(seed, write);
    totals.runs++;
    totals.steps += attempt.steps;
    totals.operations += attempt.operations;
    if (attempt.isUndecided) totals.undecidedSeeds.push(seed);
    if (attempt.isCutShort) totals.cutShortSeeds.push(seed);
    addActivity(totals, attempt);
    if (attempt.failure) return attempt.failure;
  }
  // Run extra seeds to distinguish a small, unlucky campaign from code that does nothing. They count for nothing else.
  for (let runs = totals.runs; runs < minRunsForActivity && isInDoubt(totals, simulator.scope); runs++) {
    const attempt = yield* simulator.start(from + runs);
    addActivity(totals, attempt);
    if (attempt.isCutShort) break;
  }
  return undefined;
}

function addActivity(totals: Totals, { isActive, expectsAnswer = false, isAnswered = false }: Attempt): void {
  totals.isActive ||= isActive;
  totals.expectsAnswer ||= expectsAnswer;
  totals.isAnswered ||= isAnswered;
}

const isInDoubt = (totals: Totals, { hasWorkload }: SimulationScope): boolean =>
  totals.cutShortSeeds.length === 0 &&
  (!totals.isActive || (hasWorkload && !totals.isAnswered && (totals.expectsAnswer || totals.operations === 0)));
