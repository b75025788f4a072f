/**
 * Runs one simulation per seed until a run violates a rule or a limit is reached, and aggregates the results. Each
 * batch of seeds at the definition's own size pays for some runs at other cluster sizes, and for the validation of a
 * sample of all runs. The budgets count steps rather than time, so the same arguments give the same campaign.
 */

import type { Pausable, Runner, Stop } from "../../base/row-search/index.ts";
import {
  type DeclinedRequests,
  distinctWarnings,
  type ProtocolWarning,
  type Sequences,
  sumOfDeclined,
  sumOfMergedStates,
} from "../compare/index.ts";
import type { MergedStates, Protocol } from "../protocol/definition/index.ts";
import { evidenceOfFixedSize } from "./fixed-size.ts";
import { omissionWarnings } from "./omission-warnings.ts";
import type { Attempt, SimulatedFailure, SimulationScope, Simulator, TraceWriter } from "./simulator.ts";
import { emptyTotals, type RunTotals, SizeRuns, type ValidationMode } from "./size-runs.ts";

/** A cluster size other than the definition's own. */
export interface ClusterSize {
  /** The parameters and fault budgets that it overrides. */
  readonly set: NonNullable<Protocol["runs"]>;
  /** Whether it was derived from the model, rather than listed in `sizes`. */
  readonly isDerived: boolean;
}

interface RunnableSize extends ClusterSize {
  /** Why the size is skipped from the start. */
  readonly unsuited?: string;
  /** Creates a simulator, optionally for a modified definition, or returns why that is not possible. */
  simulator(change?: (protocol: Protocol) => Protocol): Simulator | string;
}

export interface Campaign {
  readonly from: number;
  /** The number of seeds at the definition's own size. If undefined, as many as fit in the runner's time limit. */
  readonly seeds: number | undefined;
  readonly runner: Runner;
  readonly sizes?: readonly RunnableSize[];
  /** The default is `none`. */
  readonly validate?: ValidationMode;
  /** Receives the traces of the runs at the definition's own size, line by line. */
  readonly write?: TraceWriter | undefined;
}

interface SizeResult extends ClusterSize, Readonly<RunTotals> {
  /** Why the size was dropped from the campaign. Its totals are then zero. */
  readonly skipped?: string | undefined;
  /** Whether it was dropped because the model excludes it. */
  readonly isUnsuited: boolean;
}

/** The totals are those of the definition's own size. */
export interface CampaignResult extends Readonly<RunTotals> {
  readonly scope: SimulationScope;
  readonly sizes: readonly SizeResult[];
  /** Which runs were to be validated. Undefined if the model checks every step as the runs go. */
  readonly validation: ValidationMode | undefined;
  /** The model's actions that no run took at any size. Undefined if no run was matched with the model. */
  readonly neverTaken: readonly string[] | undefined;
  /** Whether a promise from the code has used a turn after its rule returned. The runs did not see that effect. */
  readonly hasFailedLate: boolean;
  readonly warnings: readonly ProtocolWarning[];
  readonly merged: readonly MergedStates[];
  /** The limits of the model that have cut a run, at any size. */
  readonly cutBy?: readonly string[];
  /** The inferred matches and the declined requests, at all sizes. */
  readonly sequences: Sequences;
  readonly declined: readonly DeclinedRequests[];
  /** Why the campaign ended before all seeds had run, or before the failure was shrunk. */
  readonly stop?: Stop;
  /** The run that was in progress at `stop`. */
  readonly stoppedIn?: NonNullable<SizeRuns["current"]> & { readonly size: ClusterSize | undefined };
  readonly failure?: SimulatedFailure & {
    /** Undefined at the definition's own size. */
    readonly size?: ClusterSize | undefined;
  };
}

/** The number of seeds in a batch. Under a time limit alone, batches start small and double, so that all work gets a turn. */
const [firstBatchSeeds, maxBatchSeeds] = [10, 100];
/** For the budgets, a run counts as at least this many steps, because short runs leave time to spare. */
const minStepsPerRun = 200;
/** For each step at the definition's own size: the steps at all other sizes, and the work of all validations. */
const stepsAtOtherSizes = 0.6;
const validationWork = 0.05;

interface OtherSize {
  readonly size: RunnableSize;
  /** Undefined until the size's first turn, and after it was skipped. */
  runs?: SizeRuns | undefined;
  skipped?: string;
}

interface Found {
  readonly failure: NonNullable<Attempt["failure"]>;
  readonly size?: ClusterSize;
}

/** A campaign that normally ends at its time limit must not leave a batch of runs waiting for their validation. */
const validatesAtOnce = ({ seeds, validate }: Campaign): boolean => seeds === undefined && validate === "all";

const runsOf = (simulator: Simulator, campaign: Campaign): SizeRuns =>
  new SizeRuns(simulator, campaign.from, campaign.validate ?? "none", validatesAtOnce(campaign));

export async function runSeeds(simulator: Simulator, campaign: Campaign): Promise<CampaignResult> {
  const { seeds, runner, sizes = [], validate = "none" } = campaign;
  const own = runsOf(simulator, campaign);
  const others = sizes.map((size): OtherSize => ({ size, skipped: size.unsuited }));
  const started = () => [own, ...others.flatMap(({ runs }) => runs ?? [])];
  const progress = () => ({ runs: started().reduce((sum, { totals }) => sum + totals.runs, 0) });
  const ran = await runner.run(runBatches(own, others, campaign), progress);
  const simulators = started().map((runs) => runs.simulator);
  const warnings = simulators.flatMap((one) => one.warnings());
  const hasFailed = "value" in ran && ran.value !== undefined;
  if (own.totals.runs > 0 && !hasFailed) {
    const unused = simulator.unusedNames(started().flatMap(({ nameUses }) => [...nameUses]));
    // A single run may end before correct code uses a name.
    warnings.push(...(seeds === 1 ? unused.map((one) => ({ ...one, severity: "note" as const })) : unused));
  }
  const isMatched = simulator.isModelDriven || started().some(({ totals }) => totals.validated.events > 0);
  const totals: CampaignResult = {
    ...own.totals,
    scope: simulator.scope,
    validation: simulator.isModelDriven ? undefined : validate,
    sizes: others.map(({ size, runs, skipped }) => ({
      ...describe(size),
      ...(runs?.totals ?? emptyTotals()),
      skipped,
      isUnsuited: size.unsuited !== undefined,
    })),
    neverTaken: isMatched ? simulator.neverTaken(new Set(started().flatMap(({ taken }) => [...taken]))) : undefined,
    warnings: distinctWarnings(warnings),
    cutBy: [...new Set(started().flatMap(({ cutBy }) => [...cutBy]))],
    merged: sumOfMergedStates(simulators.flatMap((one) => one.merged?.() ?? [])),
    sequences: [...new Map(started().flatMap(({ sequences }) => [...sequences]))].sort().map(([, items]) => items),
    declined: sumOfDeclined(started().flatMap(({ declined }) => declined)),
    hasFailedLate: (await Promise.all(simulators.map((one) => one.hasFailedLate()))).includes(true),
  };
  // Without a seed count, reaching the time limit is the normal end, unless a step had to be terminated: it might
  // never have returned.
  const isTimeUp =
    "stop" in ran && seeds === undefined && ran.stop.limit === "time" && !ran.stop.isForced && own.totals.runs > 0;
  const result = {
    ...totals,
    warnings: [...totals.warnings, ...omissionWarnings(totals, simulator.missing, isTimeUp)],
  };
  if ("stop" in ran) {
    if (isTimeUp) return result;
    const { stop } = ran;
    const other = others.find(({ runs }) => runs?.current);
    const { current } = other?.runs ?? own;
    return { ...result, stop, ...(current && { stoppedIn: { ...current, size: other && describe(other.size) } }) };
  }
  if (!ran.value) return result;
  const { failure, size } = ran.value;
  const original = failure.original();
  if (!failure.shrink) return { ...result, failure: { ...original, size } };
  const shrunk = await runner.run(failure.shrink());
  return "stop" in shrunk
    ? { ...result, failure: { ...original, size }, stop: shrunk.stop }
    : { ...result, failure: { ...shrunk.value, size } };
}

const describe = ({ set, isDerived }: ClusterSize): ClusterSize => ({ set, isDerived });

function* runBatches(own: SizeRuns, others: readonly OtherSize[], campaign: Campaign): Pausable<Found | undefined> {
  const { seeds = Number.POSITIVE_INFINITY, write } = campaign;
  let batchSeeds = validatesAtOnce(campaign) ? 1 : campaign.seeds === undefined ? firstBatchSeeds : maxBatchSeeds;
  for (; own.totals.runs < seeds; batchSeeds = Math.min(maxBatchSeeds, 2 * batchSeeds)) {
    const runs = Math.min(batchSeeds, seeds - own.totals.runs);
    const stepsBefore = own.totals.steps;
    const failure = yield* own.run(runs, Number.POSITIVE_INFINITY, write);
    if (failure) return { failure };
    if (own.isAbandoned) break;
    // There may be time for only a few runs.
    if (validatesAtOnce(campaign) && own.totals.runs === 1) yield* own.confirmInactivity();

    const steps = Math.max(own.totals.steps - stepsBefore, minStepsPerRun * runs);
    const usable = others.filter(({ skipped }) => skipped === undefined);
    // Simulating is cheaper than validating, and its failures can be shrunk, so it goes first.
    for (const other of usable) {
      const found = yield* atOtherSize(other, campaign, (one) =>
        one.run(runs, (steps * stepsAtOtherSizes) / usable.length),
      );
      if (found) return found;
      if (!own.isActivityInDoubt) yield* skipIfInactive(other);
    }
    const work = (steps * validationWork) / (usable.length + 1);
    const rejected = yield* own.validate(work);
    if (rejected) return { failure: rejected };
    for (const other of usable) {
      const found = yield* atOtherSize(other, campaign, (one) => one.validate(work));
      if (found) return found;
    }
  }
  yield* own.confirmInactivity();
  return undefined;
}

/** Code that does nothing at a size violates no rule there, so that size must not count as passed. */
function* skipIfInactive(other: OtherSize): Pausable<void> {
  const { runs } = other;
  if (!runs) return;
  yield* runs.confirmInactivity();
  if (!runs.isActivityInDoubt) return;
  other.runs = undefined;
  other.skipped = runs.totals.isActive
    ? "no client receives a result from the code at this size"
    : "the code never changes its state or sends a message at this size";
}

/** Does some work at another size. Skips the size from then on if it cannot be simulated, or if the code does not support it. */
function* atOtherSize(
  other: OtherSize,
  campaign: Campaign,
  work: (runs: SizeRuns) => Pausable<Attempt["failure"]>,
): Pausable<Found | undefined> {
  const { size } = other;
  const skip = (reason: string) => void Object.assign(other, { runs: undefined, skipped: reason });
  if (other.skipped !== undefined) return undefined;
  yield;
  const simulator = other.runs?.simulator ?? size.simulator();
  if (typeof simulator === "string") return skip(simulator);
  other.runs ??= runsOf(simulator, campaign);
  const failure = yield* work(other.runs);
  if (!failure) return undefined;
  if (size.isDerived) {
    const { seed, violation } = failure.original();
    const parameters = Object.keys(size.set);
    const evidence = yield* evidenceOfFixedSize({
      seed,
      violation,
      parameters,
      simulator,
      simulatorWith: size.simulator,
    });
    if (evidence !== undefined) return skip(`the code seems to be written for one size: ${evidence}`);
  }
  return { failure, size: describe(size) };
}
