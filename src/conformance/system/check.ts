/** Checks a real system against a model by tours, by walks, or by replaying saved calls. */

import { Cancelled, millisecondsBetweenPauses, type Stop } from "../../base/support/index.ts";
import type { Property } from "../../language/ir/index.ts";
import { isProgramSystem, type SystemCoverage } from "../protocol/definition/index.ts";
import { createRandom, type Random } from "../simulation/index.ts";
import type { Repeat } from "./avoidance.ts";
import { SetupError, unlistedAnswers } from "./binding.ts";
import { type Call, Calls } from "./calls.ts";
import { coverageOf } from "./coverage.ts";
import {
  AbandonedCall,
  type Cause,
  Driver,
  type DriverInput,
  type FailedRun,
  type Leftovers,
  LifecycleError,
  type RunListener,
  type RunOptions,
  type Script,
} from "./driver.ts";
import { explainFailure, optOutLines, type SystemFailure } from "./explanation.ts";
import { FaultPoints } from "./fault-points.ts";
import { type Finding, Findings } from "./findings.ts";
import { Identification } from "./identification.ts";
import { avoidKnownFailures, type KnownFailure, type KnownResult } from "./known-failures.ts";
import { qualifiedName } from "./model-interface.ts";
import { Overlaps } from "./overlaps.ts";
import type { Outcome } from "./positions.ts";
import { Replays } from "./replays.ts";
import { savedRunsIn, savedTexts } from "./saved-calls.ts";
import { type ShrunkRun, savedRunsOf, shrink } from "./shrink.ts";
import { withSuccessions } from "./successions.ts";
import { Tally } from "./tally.ts";
import { Tours } from "./tours.ts";
import { type Candidate, pathTo, TooManyCandidates } from "./transitions.ts";
import { failsAtUnknown, repeatUnknown, unknownOutcomeRule } from "./unknown-outcomes.ts";
import { walkScript } from "./walks.ts";

export type Method =
  | { readonly kind: "tours"; readonly seed: number; readonly maxPositions: number | undefined }
  /** Without `seeds`, the walks go on until the time limit. */
  | { readonly kind: "walks"; readonly seed: number; readonly seeds: number | undefined }
  | { readonly kind: "replay"; readonly calls: readonly string[] };

export interface SystemCheckInput extends DriverInput {
  readonly method: Method;
  /** The properties to evaluate at each step of the model. */
  readonly properties: readonly Property[];
  /** The entries of `accept`. */
  readonly accepted: readonly string[];
  /** For a replay, this is empty, or else has only the replayed test. */
  readonly knownFailures: readonly KnownFailure[];
  /** Whether to go on after a failure. */
  readonly continues: boolean;
  /** Gets a failure before it is shrunk, with its seed. It returns a function, which is called afterwards. */
  onFailure(unshrunk: SystemFailure, seed: number): () => void;
}

/** Why a check without a failure is not finished. */
export type Unfinished =
  | { readonly kind: "stop"; readonly stop: Stop }
  | { readonly kind: "maxStates" | "maxMatchStates" | "costlyOverlap" }
  | { readonly kind: "stale"; readonly call: string };

export interface SystemOutcome {
  readonly coverage: SystemCoverage;
  readonly tally: Tally;
  readonly unfinished?: Unfinished | undefined;
  /** Whether the definition asks for the guarantee of `complete`. */
  readonly asksComplete?: boolean;
  /** Whether the definition has `identify: false`. */
  readonly skipsIdentification?: boolean;
  /** Whether the system is a program, whose calls cannot overlap. */
  readonly isProgram?: boolean;
  /** Whether the definition sets `overlap`, to whatever value. */
  readonly setsOverlap?: boolean;
  /** The ghosts that could be answers, but that a list in `answers` leaves out. */
  readonly unlistedAnswers?: readonly string[];
  /** The timers that `uncompared` lists. */
  readonly timers?: readonly string[];
  /** The variables with wrong values for which the search for identifying sequences gave up. */
  readonly unidentified?: readonly string[] | undefined;
  /** The actions with outcomes that the tours never saw. */
  readonly partlySeen?: readonly string[] | undefined;
  /** What the run that a limit has ended left behind. */
  readonly leftovers?: Leftovers;
  readonly known: readonly KnownResult[];
  /** The first of `findings`. */
  readonly failure?: SystemFailure | undefined;
  /** The distinct failures. There are several only if the check continues. */
  readonly findings: readonly Finding[];
}

const defaultRandomCalls = 2000;
/**
 * The calls of each random phase, as a multiple of `randomCalls`. A start costs more than a call, so a run counts as at
 * least `minOfRun` calls. That is low for overlaps, because some conflicts need a start each time.
 */
const budgets = { walks: { factor: 1, minOfRun: 20 }, overlaps: { factor: 1.5, minOfRun: 5 } };
/** Handlers that first wait later get their share of the overlaps again, and at least this much. */
const minLateShare = 0.25;
/** One walk in this many is a long one without overlaps. */
const walksPerPlainWalk = 8;
/** The time limit of shrinking, for a new failure and for one like an earlier one. */
const shrinkingSeconds = { first: 30, repeat: 3 };
/** A check that continues spends at most this share of its remaining time on one failure. */
const shareForShrinking = 0.25;

/** Throws `SetupError`. */
export const checkSystem = (input: SystemCheckInput): Promise<SystemOutcome> => new SystemCheck(input).run();

class SystemCheck {
  readonly #input: SystemCheckInput;
  readonly #driver: Driver;
  readonly #calls: Calls;
  #tally: Tally;
  readonly #overlaps: Overlaps;
  readonly #points: FaultPoints;
  readonly #replays: Replays;
  readonly #findings: Findings;
  #phases: { tours?: Tours; identification?: Identification } = {};
  #known: readonly KnownResult[] = [];
  readonly #firstSeed: number;
  /** The seed of the tours, or of the current walk. */
  #seed: number;
  /** The `waitingShare` before the latest overlaps. */
  #overlappedShare = 0;
  #hasSkippedShows = false;
  /** Whether a run with overlaps had too many explanations. The check then goes on without them. */
  #hasCostlyOverlap = false;
  #shownAt = 0;

  constructor(input: SystemCheckInput) {
    const { positions, server, method } = input;
    this.#input = input;
    this.#driver = new Driver(input);
    this.#calls = new Calls(positions.machine, positions.binding.handled);
    this.#tally = new Tally(positions.transitions);
    this.#overlaps = new Overlaps(positions, this.#calls, this.#driver.handlers);
    this.#points = new FaultPoints(positions, this.#driver.handlers, server);
    this.#replays = new Replays(positions, this.#calls, this.#points, (script, options) => this.#run(script, options));
    this.#findings = new Findings(positions);
    this.#firstSeed = "seed" in method ? method.seed : 0;
    this.#seed = this.#firstSeed;
  }

  async run(): Promise<SystemOutcome> {
    const { method, positions, system } = this.#input;
    const unfinished = await this.#searchAll().catch((error: unknown): Unfinished | undefined => {
      if (error instanceof Cancelled) return { kind: "stop", stop: { limit: error.limit, isForced: false } };
      if (error instanceof TooManyCandidates) return { kind: "maxMatchStates" };
      if (!(error instanceof SetupError && this.#findings.all[0]))
        throw error instanceof LifecycleError ? this.#withOptOut(error) : error;
      this.#findings.endWith(error.message);
      return undefined;
    });
    if (unfinished) this.#findings.endWith("a limit was reached");
    const [tally, findings] = [this.#tally, this.#findings.all];
    const coverage = {
      method: method.kind,
      seed: findings[0]?.seed ?? this.#firstSeed,
      ...coverageOf(this.#input, positions.binding, tally, { ...this.#phases, overlaps: this.#overlaps }),
    };
    const common = { coverage, tally, known: this.#known, findings };
    if (findings[0]) return { ...common, failure: findings[0].failure };
    return {
      ...common,
      unfinished: unfinished ?? (this.#hasCostlyOverlap ? { kind: "costlyOverlap" } : undefined),
      unlistedAnswers: system.answers?.[0]
        ? unlistedAnswers(positions.machine.model, positions.binding).map(qualifiedName)
        : [],
      isProgram: isProgramSystem(system),
      asksComplete: system.complete === true,
      skipsIdentification: system.identify === false,
      setsOverlap: system.overlap !== undefined,
      timers: positions.binding.timers.map(qualifiedName),
      unidentified: this.#phases.identification?.givenUp,
      partlySeen: this.#phases.tours?.partlySeen,
      leftovers: this.#driver.leftovers,
    };
  }

  /** After each failure, the tours begin again, and so does the failed walk. */
  async #searchAll(): Promise<Unfinished | undefined> {
    const { method, positions, knownFailures, continues } = this.#input;
    const repeat: Repeat = (calls, like) => this.#repeatLike(like, calls, { skipsFirstShows: like.skipsFirstShows });
    const { results, unexpected } = await avoidKnownFailures(knownFailures, this.#replays, positions, repeat);
    this.#known = results;
    if (method.kind === "replay" && results[0] && !unexpected) return undefined;
    // What the known failures have called says nothing about the rest of the system.
    if (results[0] && !unexpected) this.#tally = new Tally(positions.transitions);
    for (let ending = unexpected ?? (await this.#search()); ; ending = await this.#search()) {
      if (!ending || "kind" in ending) return ending;
      const shrunk = await this.#report(ending);
      if (!continues || method.kind === "replay" || !(await this.#findings.avoid(shrunk, repeat))) return undefined;
    }
  }

  /** Shrinks a failure, and adds it to the findings. */
  async #report(failed: FailedRun): Promise<ShrunkRun> {
    const { method, positions, system, accepted, continues, supervisor, onFailure } = this.#input;
    const isReplay = method.kind === "replay";
    const explain = (one: ShrunkRun): SystemFailure =>
      explainFailure(one, { positions, system, accepted, isReplay, hasOverlapped: this.#tally.overlaps.total > 0 });
    let shrunk: ShrunkRun = { run: failed, repeats: 0, failures: 0, isFinished: true };
    if (!isReplay) {
      const unshrunk = explain(shrunk);
      const isRepeat = this.#findings.has(unshrunk, failed);
      const onShrunk = isRepeat ? undefined : onFailure(unshrunk, this.#seed);
      const spare = continues ? shareForShrinking * (supervisor.secondsLeft ?? Infinity) : Infinity;
      const seconds = Math.min(shrinkingSeconds[isRepeat ? "repeat" : "first"], spare);
      shrunk = await this.#shrink(failed, seconds).finally(onShrunk);
    }
    const { calls, skipsFirstShows, cause } = shrunk.run;
    const runs = isReplay ? savedRunsIn(method.calls) : savedRunsOf(shrunk);
    const settings = { skipsFirstShows, needsKnownOutcomes: cause.kind === "unknown", runs };
    const saved = savedTexts(
      calls.map(({ call }) => call),
      settings,
    );
    this.#findings.add({ failure: explain(shrunk), savedCalls: saved, seed: this.#seed }, shrunk.run);
    return shrunk;
  }

  /** A system that cannot be started or stopped gives no run to shrink, so any default that was used may be the cause. */
  #withOptOut(error: LifecycleError): SetupError {
    const { system, method } = this.#input;
    const optOut =
      this.#tally.overlaps.total > 0
        ? !system.overlap && `calls have overlapped; ${optOutLines.overlap}`
        : this.#hasSkippedShows && !system.skipShows && optOutLines.skipShows;
    return optOut && method.kind !== "replay"
      ? new SetupError(error.message, `${error.diagnostic.hint}; ${optOut}`)
      : error;
  }

  #search(): Promise<FailedRun | Unfinished | undefined> {
    const { method } = this.#input;
    if (method.kind === "tours") return this.#tour(method.maxPositions);
    return method.kind === "walks" ? this.#walk(method.seeds) : this.#replay(method.calls);
  }

  async #tour(maxPositions = Infinity): Promise<FailedRun | Unfinished | undefined> {
    const { positions, supervisor } = this.#input;
    const random = createRandom(this.#seed);
    const tours = new Tours(positions, this.#calls, this.#tally, random);
    this.#phases = { tours };
    while (tours.needsRun) {
      const failed = (await this.#run(tours.script)) ?? (await this.#overlapIfNew());
      if (failed) return failed;
      if (tours.coverage.positions > maxPositions) return { kind: "maxStates" };
      if (supervisor.memory?.exceeded()) return { kind: "stop", stop: { limit: "memory", isForced: false } };
    }
    const walks = (maxLength: number): Script => walkScript(positions, this.#calls, random, { maxLength });
    return (
      (await this.#randomCalls(walks, random, budgets.walks)) ??
      (await this.#overlapIfNew()) ??
      (await this.#identify(tours, random)) ??
      (await this.#overlapIfNew())
    );
  }

  async #identify({ graph }: Tours, random: Random): Promise<FailedRun | Unfinished | undefined> {
    const { system, positions, guard, supervisor } = this.#input;
    if (system.identify === false) return undefined;
    const identification = new Identification(positions, graph, random, system.complete === true);
    this.#phases.identification = identification;
    let pausedAt = guard.now();
    for (const plan = identification.plan(); !plan.next().done; ) {
      if (guard.now() - pausedAt < millisecondsBetweenPauses) continue;
      if (supervisor.memory?.exceeded()) return { kind: "stop", stop: { limit: "memory", isForced: false } };
      supervisor.show("planning how to identify hidden state");
      await guard.wait(1, new Promise(() => {}));
      supervisor.throwIfStopped();
      pausedAt = guard.now();
    }
    while (identification.needsRun) {
      const failed = await this.#run(identification.script);
      if (failed) return failed;
    }
    return undefined;
  }

  /**
   * Makes overlaps if a further handler has waited by now. They cannot be left for last, since large tours never end.
   * The conflicts of a new handler have had the fewest overlaps, so they come first.
   */
  async #overlapIfNew(): Promise<FailedRun | undefined> {
    const overlaps = this.#overlaps;
    while (overlaps.arePossible && !this.#hasCostlyOverlap && overlaps.waitingShare > this.#overlappedShare) {
      const before = this.#overlappedShare;
      this.#overlappedShare = overlaps.waitingShare;
      const share = before === 0 ? 1 : Math.max(this.#overlappedShare - before, minLateShare);
      const budget = { ...budgets.overlaps, factor: share * budgets.overlaps.factor };
      const random = createRandom(this.#seed);
      const scriptOf = (): Script => overlaps.script(random, { mayEndEarly: true });
      const failed = await this.#unlessCostly(this.#randomCalls(scriptOf, random, budget));
      if (!failed) continue;
      this.#overlappedShare = before;
      return failed;
    }
    return undefined;
  }

  #unlessCostly(runs: Promise<FailedRun | undefined>): Promise<FailedRun | undefined> {
    return runs.catch((error: unknown) => {
      if (!(error instanceof TooManyCandidates && this.#overlaps.arePossible)) throw error;
      this.#hasCostlyOverlap = true;
      return undefined;
    });
  }

  async #randomCalls(
    scriptOf: (left: number) => Script,
    random: Random,
    { factor, minOfRun }: typeof budgets.walks,
  ): Promise<FailedRun | undefined> {
    const tally = this.#tally;
    for (let left = factor * (this.#input.system.randomCalls ?? defaultRandomCalls); left > 0; ) {
      const before = tally.calls;
      const failed = await this.#randomRun(scriptOf(left), random);
      if (failed) return failed;
      left -= Math.max(minOfRun, tally.calls - before);
    }
    return undefined;
  }

  async #walk(seeds = Infinity): Promise<FailedRun | undefined> {
    for (const first = this.#firstSeed; this.#seed < first + seeds; this.#seed++) {
      const [random, isPlain] = [createRandom(this.#seed), (this.#seed - first + 1) % walksPerPlainWalk === 0];
      const walk = walkScript(this.#input.positions, this.#calls, random, { onCut: this.#tally.addCut });
      try {
        const failed = await (isPlain || this.#hasCostlyOverlap
          ? this.#randomRun(walk, random)
          : this.#unlessCostly(this.#randomRun(this.#overlaps.oncePossible(walk, random), random)));
        if (failed) return failed;
      } catch (error) {
        if (error instanceof AbandonedCall || this.#driver.leftovers.stopError) throw error;
        if (error instanceof Cancelled && error.limit === "time" && seeds === Infinity && this.#seed > first) break;
        throw error;
      }
    }
    return undefined;
  }

  get #maySkipShows(): boolean {
    return this.#input.system.skipShows !== false && this.#input.positions.binding.compared.length > 0;
  }

  /** Leaves out `shows` after half of the calls and half of the starts, because a read may repair or warm the system. */
  async #randomRun(planned: Script, random: Random): Promise<FailedRun | undefined> {
    const { system, positions } = this.#input;
    const script = this.#points.addTo(planned, random);
    // With `settle`, an effect may come after its call has returned.
    const joining = (one: Script): Script =>
      system.skipShows === false || system.settle ? one : withSuccessions(one, positions);
    if (!this.#maySkipShows) return this.#run(joining(script));
    const skipping: Script = function* (start) {
      const moves = script(start);
      for (let next = moves.next(); !next.done; ) {
        const move = next.value;
        next = moves.next(yield random.chance(0.5) ? { ...move, call: { ...move.call, skipsShows: true } } : move);
      }
    };
    const failed = await this.#run(joining(skipping), { skipsFirstShows: random.chance(0.5), endsWithShows: true });
    // If nothing was shown before the failure, the system may have been wrong from its start.
    const isBlind = failed?.skipsFirstShows && failed.calls.slice(0, -1).every(({ isUnshown }) => isUnshown);
    return (isBlind && !failed.stopError && !failed.runningCall && (await this.#repeat([], () => undefined))) || failed;
  }

  async #replay(texts: readonly string[]): Promise<FailedRun | Unfinished | undefined> {
    const { failures, stale } = await this.#replays.run(texts);
    return failures[0]?.run ?? (stale === undefined ? undefined : { kind: "stale", call: stale });
  }

  async #run(script: Script, options: RunOptions = {}): Promise<FailedRun | undefined> {
    const { system, accepted } = this.#input;
    const needsKnownOutcomes = options.needsKnownOutcomes !== false && !accepted.includes(unknownOutcomeRule);
    const findUnknown = needsKnownOutcomes && system.unknown && failsAtUnknown();
    /** The calls up to the first unknown outcome that no fault explains. */
    const suspects: Call[] = [];
    let isSuspect = false;
    this.#tally.runs++;
    try {
      const listener: RunListener = (outcome, last) => {
        this.#tally.add(outcome, last);
        this.#showProgress();
        if (last?.isUnshown || last?.call.partners) this.#hasSkippedShows = true;
        if (findUnknown && last && !isSuspect) {
          suspects.push(last.call);
          isSuspect = findUnknown(outcome, last) !== undefined;
        }
        return this.#violationIn(outcome);
      };
      const failed = await this.#driver.run(script, listener, { ...options, needsKnownOutcomes });
      if (failed) await this.#driver.ruleOutInterrupt();
      if (failed?.calls[0] && failed.cause.kind !== "property" && failed.cause.kind !== "unknown")
        this.#tally.addCalls(failed.calls.at(-1)!);
      if (failed || !isSuspect) return failed;
      return await repeatUnknown(suspects, (calls, fails) => this.#repeat(calls, fails, options));
    } catch (error) {
      if (error instanceof SetupError) await this.#driver.ruleOutInterrupt();
      throw error;
    }
  }

  /** Makes calls again, without counting them. */
  async #repeat(calls: readonly Call[], fails: RunListener, options?: RunOptions): Promise<FailedRun | undefined> {
    const script = this.#replays.scriptOf(calls);
    const listener: RunListener = (outcome, last) => this.#violationIn(outcome) ?? fails(outcome, last);
    const again = await this.#driver.run(script, listener, options);
    if (again && again.cause.kind !== "difference") await this.#driver.ruleOutInterrupt();
    return again;
  }

  /** Unknown outcomes fail the repetition only if they have failed the original. */
  #repeatLike({ cause }: FailedRun, calls: readonly Call[], options: RunOptions): Promise<FailedRun | undefined> {
    const needsKnownOutcomes = cause.kind === "unknown" && cause.outlastsFault !== undefined;
    const fails = cause.kind === "unknown" && !needsKnownOutcomes ? failsAtUnknown() : () => undefined;
    return this.#repeat(calls, fails, { ...options, needsKnownOutcomes });
  }

  #shrink(failed: FailedRun, seconds: number): Promise<ShrunkRun> {
    const { positions, server, guard, supervisor } = this.#input;
    let runs = 0;
    const replay = (calls: readonly Call[], options: RunOptions): Promise<FailedRun | undefined> => {
      supervisor.show(`shrinking a failure, run ${++runs}, length ${calls.length}`);
      return this.#repeatLike(failed, calls, options);
    };
    return shrink(failed, {
      positions,
      seconds,
      now: guard.now,
      isSlow: server !== undefined,
      maySkipShows: this.#maySkipShows,
      replay,
      leftovers: () => this.#driver.leftovers,
    });
  }

  #violationIn({ candidates }: Outcome): Cause | undefined {
    const { properties, positions } = this.#input;
    for (const property of properties)
      for (const candidate of candidates) {
        const states = [candidate.previous!.state, ...candidate.steps.map(({ target }) => target)];
        const includesStart = !candidate.previous!.previous && property.kind !== "step invariant";
        for (let at = includesStart ? 0 : 1; at < states.length; at++) {
          const result = positions.transitions.evaluate(property, states[at]!, states[at - 1]);
          if (("value" in result && result.value) || isOutsideModel(candidate)) continue;
          if ("failure" in result) return { kind: "model", failure: result.failure };
          return { kind: "property", property, candidate };
        }
      }
    return undefined;
  }

  #showProgress(): void {
    const { guard, supervisor } = this.#input;
    if (guard.now() - this.#shownAt < millisecondsBetweenPauses) return;
    this.#shownAt = guard.now();
    const { calls, runs } = this.#tally;
    const tours = this.#phases.tours?.coverage;
    supervisor.showCounts({ calls, runs, ...(tours && { positions: tours.positions, "pairs left": tours.untried }) });
  }
}

/** The model's properties need not hold after a step that a process took while it was down. */
const isOutsideModel = (candidate: Candidate): boolean =>
  pathTo(candidate).some(({ effects }) => effects.some(({ step, isForced }) => step && isForced));
