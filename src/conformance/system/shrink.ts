/**
 * Repeats a failed run on new systems, and removes the calls that the failure does not need. The work is limited by
 * time, and for a fast system by a number of runs.
 */
import { Cancelled } from "../../base/support/index.ts";
import { SetupError } from "./binding.ts";
import { type Call, isOverlap, membersOf } from "./calls.ts";
import type { FailedRun, Leftovers, RunOptions } from "./driver.ts";
import type { Positions } from "./positions.ts";
import { removeRanges, serialForms, shortcutsOf, simplerForms, withFewerKills, withoutCycles } from "./simpler-runs.ts";
import { TooManyCandidates } from "./transitions.ts";

export interface ShrunkRun {
  readonly run: FailedRun;
  /** How often its calls were made again, and how often they failed again. */
  readonly repeats: number;
  readonly failures: number;
  /** False if a limit or an error ended the work. */
  readonly isFinished: boolean;
  /** That error, what its run has left behind, and the errors of `stop` in other runs. */
  readonly problems?: readonly (string | undefined)[];
}

export interface ShrinkInput {
  readonly positions: Positions;
  /** No run starts after this long. */
  readonly seconds: number;
  /** The clock, in milliseconds. */
  now(): number;
  /** Whether each run starts a process. */
  readonly isSlow: boolean;
  readonly maySkipShows: boolean;
  /** Skips the calls that have become impossible. */
  replay(calls: readonly Call[], options: RunOptions): Promise<FailedRun | undefined>;
  /** Those of the latest run. */
  leftovers(): Leftovers;
}

/** A system may make random choices, so one pass does not show that some calls never fail. */
export const repetitions = 5;
const maxRuns = 1000;
/** The share of the time for making the run smaller. The rest is for measuring how often it fails. */
const shareForMinimizing = 0.8;
/** The search for a shortcut and the first measurement end at this share, so that slow runs leave time to remove calls. */
const shareForSampling = 0.25;
/** A failure that depends on timing is repeated at least `runs` times, and up to `maxRuns` until it has `failures`. */
const sample = { runs: 20, maxRuns: 300, failures: 3 };
/** A run of at most this many calls also loses calls that belong together, such as `lock` and a later `unlock`. */
const maxCallsForPairs = 16;

export const hasOverlap = ({ calls }: FailedRun): boolean => calls.some(({ call }) => isOverlap(call));
export const isUncaught = ({ cause }: FailedRun): boolean => "result" in cause && "uncaught" in cause.result;
const hasUnknown = ({ calls }: FailedRun): boolean => calls.some(({ made }) => made.some((one) => one.isUnknown));
const dependsOnTiming = (run: FailedRun): boolean =>
  hasOverlap(run) || hasUnknown(run) || killsOf(callsOf(run.calls)).some((one) => typeof one === "number");
const hangs = ({ cause }: FailedRun): boolean =>
  cause.kind === "unknown" ? cause.outlastsFault !== undefined : "result" in cause && "ended" in cause.result;
const callsOf = (calls: FailedRun["calls"]): readonly Call[] => calls.map(({ call }) => call);
const killsOf = (calls: readonly Call[]) => calls.flatMap(membersOf).flatMap(({ killedAt = [] }) => killedAt);
/** An overlap is harder to read than its calls in a row, and a skipped `shows` suggests that it matters. */
const sizeOf = (calls: readonly Call[]): number =>
  calls.reduce(
    (sum, one) => sum + 1 + 2 * (one.partners?.length ?? 0) + (one.skipsShows ? 0.1 : 0),
    killsOf(calls).length / 2,
  );

/** How many runs should have this many failures. Without a failure, it assumes that the next few runs had one. */
const runsFor = (wanted: number, { repeats, failures }: Pick<ShrunkRun, "repeats" | "failures">): number =>
  Math.ceil((wanted * Math.max(repeats, 1)) / Math.max(failures, 0.5));

/**
 * How often a saved test makes its calls, if they do not always fail. A race that failed in one run of ten gets 200.
 * The test then misses it once in 20,000 times on a machine that halves the rate.
 */
export const savedRunsOf = (shrunk: ShrunkRun): number | undefined =>
  dependsOnTiming(shrunk.run) || killsOf(callsOf(shrunk.run.calls))[0] || shrunk.failures < shrunk.repeats
    ? Math.min(Math.max(runsFor(20, shrunk), 50), 2000)
    : undefined;

export const shrink = (found: FailedRun, input: ShrinkInput): Promise<ShrunkRun> => new Shrinker(found, input).shrink();

class OverBudget extends Error {}

const isWithinBudget = (work: Promise<void>): Promise<boolean> =>
  work.then(
    () => true,
    (error: unknown) => (error instanceof OverBudget ? false : Promise.reject(error)),
  );

class Shrinker {
  readonly #found: FailedRun;
  readonly #input: ShrinkInput;
  #best: Omit<ShrunkRun, "isFinished">;
  readonly #stopErrors = new Set<string>();
  readonly #began: number;
  /** The runs that may still start, and the share of the time within which they must. */
  #budget = { runs: maxRuns, share: shareForMinimizing };
  /** How often to try smaller calls. If the failure depends on timing, it may do so without an overlap too. */
  #tries = 1;

  constructor(found: FailedRun, input: ShrinkInput) {
    this.#found = found;
    this.#input = input;
    this.#began = input.now();
    this.#best = { run: found, repeats: 0, failures: 0 };
  }

  async shrink(): Promise<ShrunkRun> {
    try {
      const isFinished = await isWithinBudget(this.#minimize());
      this.#budget = { runs: Infinity, share: 1 };
      if (!isFinished && hasOverlap(this.#best.run)) await isWithinBudget(this.#trySerialForms());
      await isWithinBudget(this.#measure());
      return { ...this.#best, isFinished, problems: [...this.#stopErrors] };
    } catch (error) {
      if (![Cancelled, SetupError, TooManyCandidates].some((type) => error instanceof type)) throw error;
      const { stopError, runningCall } = this.#input.leftovers();
      const problems = [...this.#stopErrors, error instanceof SetupError ? error.message : stopError, runningCall];
      return { ...this.#best, isFinished: false, problems };
    }
  }

  #hasUsed(share: number): boolean {
    return this.#input.now() - this.#began > share * this.#input.seconds * 1000;
  }

  get #calls(): readonly Call[] {
    return callsOf(this.#best.run.calls);
  }

  async #minimize(): Promise<void> {
    const isTimed = dependsOnTiming(this.#found);
    if (isTimed || hangs(this.#found) || this.#input.isSlow) await this.#tryShortcuts();
    while (this.#best.failures === 0 && this.#best.repeats < (isTimed ? sample.runs : repetitions))
      await this.#repeat();
    if (this.#best.failures === 0) return;
    // Each killed start makes every run slower.
    for (let at = this.#calls.length - 1; at >= 0; at--)
      await this.#tryForms(
        at,
        withFewerKills(this.#calls[at]).map((one) => [one]),
      );
    if (isTimed) await this.#measure(shareForSampling);
    // A held file operation mostly fails every time, and a slow system has no time for more tries than it needs.
    const isSure = this.#input.isSlow && this.#best.failures === this.#best.repeats;
    if (isTimed && !isSure) this.#tries = Math.min(Math.max(runsFor(3, this.#best), 3), 100);
    for (let before = Infinity; sizeOf(this.#calls) < before; ) {
      before = sizeOf(this.#calls);
      await this.#keepIfFailing(callsOf(withoutCycles(this.#best.run.calls)));
      await removeRanges(() => this.#calls, this.#keepIfFailing);
      for (let at = this.#calls.length - 1; at >= 0; at--)
        await this.#tryForms(at, simplerForms(this.#calls[at], this.#input.maySkipShows));
      if (this.#best.run.skipsFirstShows) await this.#keepIfRepeated(this.#calls, { skipsFirstShows: false });
      if (sizeOf(this.#calls) < before || before > maxCallsForPairs) continue;
      for (let first = 0; first < this.#calls.length; first++)
        for (let second = first + 2; second < this.#calls.length - 1; second++)
          await this.#keepIfFailing(this.#calls.filter((_, at) => at !== first && at !== second));
    }
  }

  async #tryForms(at: number, forms: Iterable<readonly Call[]>): Promise<void> {
    for (const form of forms) if (await this.#keepIfFailing(this.#calls.toSpliced(at, 1, ...form))) return;
  }

  /** Short runs are cheap, so they get many tries, in turn. */
  async #tryShortcuts(): Promise<void> {
    const shortcuts = await shortcutsOf(this.#found, this.#input.positions);
    const rounds = dependsOnTiming(this.#found) ? sample.maxRuns / shortcuts.length : 1;
    for (let round = 1; round <= rounds && shortcuts.length > 0 && !this.#hasUsed(shareForSampling); round++)
      for (const calls of shortcuts) {
        const run = await this.#attempt(calls);
        if (!run) continue;
        this.#best = { run, repeats: round, failures: 1 };
        return;
      }
  }

  /** A run that keeps an overlap is reported as a race, so this is tried even if minimizing was cut short. */
  async #trySerialForms(): Promise<void> {
    this.#tries = 1;
    for (const calls of serialForms(this.#best.run, this.#input.maySkipShows))
      if (await this.#keepIfRepeated(calls)) return;
  }

  /** Each repetition of a call that hangs would take the whole time limit. */
  async #measure(share = 1): Promise<void> {
    const { run } = this.#best;
    const isEnough = ({ repeats, failures }: Pick<ShrunkRun, "repeats" | "failures">): boolean => {
      if (!dependsOnTiming(run) || (this.#input.isSlow && failures === repeats)) return repeats >= repetitions;
      const isRare = failures < sample.failures && (failures > 0 || run !== this.#found);
      return repeats >= (isRare ? sample.maxRuns : sample.runs);
    };
    while (!hangs(run) && !isEnough(this.#best) && !this.#hasUsed(share)) await this.#repeat();
  }

  async #repeat(): Promise<void> {
    const { run, repeats, failures } = this.#best;
    const again = await this.#attempt(this.#calls);
    this.#best = { run, repeats: repeats + 1, failures: failures + (again ? 1 : 0) };
  }

  readonly #keepIfFailing = async (calls: readonly Call[]): Promise<boolean> =>
    calls.length > 0 && sizeOf(calls) < sizeOf(this.#calls) && this.#keepIfRepeated(calls);

  async #keepIfRepeated(calls: readonly Call[], options?: RunOptions): Promise<boolean> {
    for (let repeats = 1; repeats <= this.#tries; repeats++) {
      const run = await this.#attempt(calls, options);
      if (!run) continue;
      this.#best = hangs(run) || this.#tries > 1 ? { run, repeats, failures: 1 } : { run, repeats: 0, failures: 0 };
      return true;
    }
    return false;
  }

  async #attempt(
    calls: readonly Call[],
    { skipsFirstShows }: RunOptions = this.#best.run,
  ): Promise<FailedRun | undefined> {
    if (this.#budget.runs-- <= 0 || this.#hasUsed(this.#budget.share)) throw new OverBudget();
    const replay = () => this.#input.replay(calls, { skipsFirstShows: skipsFirstShows === true });
    const first = await replay();
    // An unhandled error may come from a timer of the previous run. A pause follows each failure, so the next run is alone.
    const again = first && isUncaught(first) && !first.stopError ? await replay() : first;
    if (again?.stopError) this.#stopErrors.add(again.stopError);
    const { cause, calls: steps } = this.#best.run;
    // A handler may throw because of a difference that a skipped `shows` has hidden.
    const kinds = [cause.kind, ...(steps.some(({ isUnshown }) => isUnshown) ? ["difference"] : [])];
    // A failure at the start is another one, such as data that an earlier run has left behind.
    return again && kinds.includes(again.cause.kind) && again.calls.length > 0 === steps.length > 0 ? again : undefined;
  }
}
