/** The phases of a check of a real system against a model, in order: tours, walks, or a replay of saved calls. */

import { Cancelled, millisecondsBetweenPauses, type Stop } from "../../base/support/index.ts";
import { isProgramSystem, type SystemCoverage } from "../protocol/definition/index.ts";
import { createRandom, type Random } from "../simulation/index.ts";
import type { Repeat } from "./avoidance.ts";
import { SetupError, unlistedAnswers } from "./binding.ts";
import { Calls } from "./calls.ts";
import type { SystemCheckInput } from "./check-input.ts";
import { coverageOf } from "./coverage.ts";
import { AbandonedCall, type FailedRun, type Leftovers, LifecycleError, type Script } from "./driver.ts";
import { optOutLines, type SystemFailure } from "./explanation.ts";
import { reportFailure } from "./failure-report.ts";
import { type Finding, Findings } from "./findings.ts";
import { Identification } from "./identification.ts";
import { avoidKnownFailures, type KnownResult } from "./known-failures.ts";
import { qualifiedName } from "./model-interface.ts";
import { Overlaps } from "./overlaps.ts";
import { ScriptRunner } from "./script-runner.ts";
import { Tally } from "./tally.ts";
import { Tours } from "./tours.ts";
import { TooManyCandidates } from "./transitions.ts";
import { walkScript } from "./walks.ts";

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

/** What ends a search early. Undefined if it goes on. */
type Ending = FailedRun | Unfinished | undefined;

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

/** Throws `SetupError`. */
export const checkSystem = (input: SystemCheckInput): Promise<SystemOutcome> => new SystemCheck(input).run();

class SystemCheck {
  readonly #input: SystemCheckInput;
  readonly #calls: Calls;
  readonly #runner: ScriptRunner;
  readonly #overlaps: Overlaps;
  readonly #findings: Findings;
  #planners: { tours?: Tours; identification?: Identification } = {};
  #known: readonly KnownResult[] = [];
  readonly #firstSeed: number;
  /** The seed of the tours, or of the current walk. */
  #seed: number;
  /** The `waitingShare` before the latest overlaps. */
  #overlappedShare = 0;
  /** Whether a run with overlaps had too many explanations. The check then goes on without them. */
  #hasCostlyOverlap = false;

  constructor(input: SystemCheckInput) {
    const { positions, method } = input;
    this.#input = input;
    this.#calls = new Calls(positions.machine, positions.binding.handled);
    this.#runner = new ScriptRunner(input, this.#calls, () => this.#planners.tours);
    this.#overlaps = new Overlaps(positions, this.#calls, this.#runner.driver.handlers);
    this.#findings = new Findings(positions);
    this.#firstSeed = "seed" in method ? method.seed : 0;
    this.#seed = this.#firstSeed;
  }

  /** Yields after each phase, and after each run of the tours. A failure or a limit ends the list. */
  async *#runPhases(): AsyncGenerator<Ending> {
    const { method, positions } = this.#input;
    // A saved test has its calls already.
    if (method.kind === "replay") return yield await this.#replay(method.calls);
    // The model of a simulation is too large for tours.
    if (method.kind === "walks") return yield await this.#walk(method.seeds);
    // The tours make every call at every position.
    const random = createRandom(this.#seed);
    const tours = new Tours(positions, this.#calls, this.#runner.tally, random);
    yield* this.#tour(tours, method.maxPositions);
    // Long random walks find state that the system has and the model lacks.
    const walks = (maxLength: number): Script => walkScript(positions, this.#calls, random, { maxLength });
    yield await this.#randomCalls(walks, random, budgets.walks);
    // Only later calls reveal a wrong state that the system does not show. Planning them needs the graph of the tours.
    yield await this.#identify(tours, random);
  }

  async #search(): Promise<Ending> {
    const hasTours = this.#input.method.kind === "tours";
    for await (const ofPhase of this.#runPhases()) {
      // Overlaps cannot be left for last, since large tours never end. A simulation has them within its walks.
      const ending = ofPhase ?? (hasTours ? await this.#overlapIfNew() : undefined);
      if (ending) return ending;
    }
    return undefined;
  }

  /** After each failure, the tours begin again, and so does the failed walk. */
  async #searchAll(): Promise<Unfinished | undefined> {
    const { method, positions, knownFailures, continues } = this.#input;
    const repeat: Repeat = (calls, like) =>
      this.#runner.repeatLike(like, calls, { skipsFirstShows: like.skipsFirstShows });
    const { results, unexpected } = await avoidKnownFailures(knownFailures, this.#runner.replays, positions, repeat);
    this.#known = results;
    if (method.kind === "replay" && results[0] && !unexpected) return undefined;
    // What the known failures have called says nothing about the rest of the system.
    if (results[0] && !unexpected) this.#runner.tally = new Tally(positions.transitions);
    for (let ending = unexpected ?? (await this.#search()); ; ending = await this.#search()) {
      if (!ending || "kind" in ending) return ending;
      const shrunk = await reportFailure(ending, this.#seed, this.#runner, this.#findings);
      if (!continues || method.kind === "replay" || !(await this.#findings.avoid(shrunk, repeat))) return undefined;
    }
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
    const [tally, findings] = [this.#runner.tally, this.#findings.all];
    const coverage = {
      method: method.kind,
      seed: findings[0]?.seed ?? this.#firstSeed,
      ...coverageOf(this.#input, positions.binding, tally, { ...this.#planners, overlaps: this.#overlaps }),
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
      unidentified: this.#planners.identification?.givenUp,
      partlySeen: this.#planners.tours?.partlySeen,
      leftovers: this.#runner.driver.leftovers,
    };
  }

  /** A system that cannot be started or stopped gives no run to shrink, so any default that was used may be the cause. */
  #withOptOut(error: LifecycleError): SetupError {
    const { system, method } = this.#input;
    const optOut =
      this.#runner.tally.overlaps.total > 0
        ? !system.overlap && `calls have overlapped; ${optOutLines.overlap}`
        : this.#runner.hasSkippedShows && !system.skipShows && optOutLines.skipShows;
    return optOut && method.kind !== "replay"
      ? new SetupError(error.message, `${error.diagnostic.hint}; ${optOut}`)
      : error;
  }

  async *#tour(tours: Tours, maxPositions = Infinity): AsyncGenerator<Ending> {
    this.#planners = { tours };
    while (tours.needsRun) {
      yield await this.#runner.run(tours.script);
      if (tours.coverage.positions > maxPositions) yield { kind: "maxStates" };
      if (this.#input.supervisor.memory?.exceeded()) yield { kind: "stop", stop: { limit: "memory", isForced: false } };
    }
  }

  async #identify({ graph }: Tours, random: Random): Promise<Ending> {
    const { system, positions, guard, supervisor } = this.#input;
    if (system.identify === false) return undefined;
    const identification = new Identification(positions, graph, random, system.complete === true);
    this.#planners.identification = identification;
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
      const failed = await this.#runner.run(identification.script);
      if (failed) return failed;
    }
    return undefined;
  }

  /**
   * Makes overlaps if a further handler has waited by now. The conflicts of a new handler have had the fewest overlaps,
   * so they come first.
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
    const tally = this.#runner.tally;
    for (let left = factor * (this.#input.system.randomCalls ?? defaultRandomCalls); left > 0; ) {
      const before = tally.calls;
      const failed = await this.#runner.randomRun(scriptOf(left), random);
      if (failed) return failed;
      left -= Math.max(minOfRun, tally.calls - before);
    }
    return undefined;
  }

  async #walk(seeds = Infinity): Promise<FailedRun | undefined> {
    for (const first = this.#firstSeed; this.#seed < first + seeds; this.#seed++) {
      const [random, isPlain] = [createRandom(this.#seed), (this.#seed - first + 1) % walksPerPlainWalk === 0];
      const walk = walkScript(this.#input.positions, this.#calls, random, { onCut: this.#runner.tally.addCut });
      try {
        const failed = await (isPlain || this.#hasCostlyOverlap
          ? this.#runner.randomRun(walk, random)
          : this.#unlessCostly(this.#runner.randomRun(this.#overlaps.oncePossible(walk, random), random)));
        if (failed) return failed;
      } catch (error) {
        if (error instanceof AbandonedCall || this.#runner.driver.leftovers.stopError) throw error;
        if (error instanceof Cancelled && error.limit === "time" && seeds === Infinity && this.#seed > first) break;
        throw error;
      }
    }
    return undefined;
  }

  async #replay(texts: readonly string[]): Promise<Ending> {
    const { failures, stale } = await this.#runner.replays.run(texts);
    return failures[0]?.run ?? (stale === undefined ? undefined : { kind: "stale", call: stale });
  }
}
