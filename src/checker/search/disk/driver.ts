/**
 * The main loop of a disk-backed search. It expands the queue level by level, and spills, merges and writes checkpoints
 * between chunks. As in memory, a state is checked when it is expanded, and the last level is checked but not expanded.
 *
 * A step of a model can take arbitrarily long, so this thread expands states inside `cancellable`. Wide levels are
 * absorbed outside it, so that an interrupt finds the search in a state that can be saved. That would cost too much for
 * narrow levels. If an interrupt hits one of those in mid-update, the previous checkpoint stands.
 */

import { Cancelled, type StopReason, type Supervisor } from "../../../base/support/index.ts";
import type { CapacityOverflow } from "../../engine/index.ts";
import type { CompiledSearchOptions, LevelPause } from "../compiled/engine.ts";
import type { EventTest } from "../compiled/instance.ts";
import type { Limit, SearchStatistics } from "../generic/outcome.ts";
import { pauseSearch } from "../generic/search.ts";
import type { Expansion } from "./expander.ts";
import type { Exploration } from "./exploration.ts";
import type { Pipeline, Slot } from "./pipeline.ts";
import { type SearchStorage, StorageError } from "./storage.ts";

export type Ending =
  | CapacityOverflow
  | {
      readonly statistics: SearchStatistics;
      readonly limit?: Limit;
      /** Whether unchecked states may have a shorter counterexample than the problems found so far. */
      readonly isPartial?: boolean;
    };

interface DriverOptions extends Omit<CompiledSearchOptions, "startWorker"> {
  readonly storage: SearchStorage;
  /** Selects the events that are not recorded. */
  readonly isIgnored: EventTest;
}

/** An expanded chunk, whose candidates before `from` have been absorbed. Initial states have no slot. */
interface Unabsorbed {
  readonly slot: Slot | undefined;
  readonly expansion: Expansion;
  readonly from: number;
}

/** Up to this many candidates are absorbed, or suspects resolved, inside `cancellable`. */
const smallUpdate = 1024;
const minSecondsBetweenCheckpoints = 1;
/** The time between checkpoints, as a multiple of the time that the last one took. */
const workPerCheckpoint = 10;

export class LevelDriver {
  readonly #exploration: Exploration;
  readonly #pipeline: Pipeline;
  readonly #watch: Supervisor;
  readonly #options: DriverOptions;
  readonly #hasInitialProblems: boolean;
  /** False if the rest of the level is only checked, after which the search ends. */
  #isExpanding = true;
  /** The state or depth limit that the current level has reached. */
  #limit: Limit | undefined;
  /** The work to do before the current level is expanded. */
  #pending: ReturnType<LevelPause>;
  #ending: Ending | undefined;
  #nextCheckpoint: number;
  /** True while cancelling would leave the exploration inconsistent. */
  #isUpdating = false;

  constructor(exploration: Exploration, pipeline: Pipeline, options: DriverOptions, hasInitialProblems: boolean) {
    this.#exploration = exploration;
    this.#pipeline = pipeline;
    this.#watch = options.watch;
    this.#nextCheckpoint = options.watch.seconds + (options.storage.checkpointSeconds ?? minSecondsBetweenCheckpoints);
    this.#options = options;
    this.#hasInitialProblems = hasInitialProblems;
  }

  async start(initial: Expansion): Promise<Ending> {
    await this.#finish(this.#exploration.visited.open());
    await this.#absorb({ slot: undefined, expansion: initial, from: 0 });
    await this.#finish(this.#exploration.resolve());
    this.#finishLevel();
    return this.#run();
  }

  async resume(): Promise<Ending> {
    await this.#attempt(this.#exploration.visited.open());
    if (this.#watch.limit) return this.#stopped();
    this.#enterLevel();
    return this.#run();
  }

  async #run(): Promise<Ending> {
    const [exploration, watch] = [this.#exploration, this.#watch];
    while (!this.#ending && !watch.limit) {
      if (this.#pending) await this.#pauseBeforeLevel(this.#pending);
      else if (this.#pipeline.isEmpty) {
        if (this.#isExpanding) await this.#finish(exploration.resolve());
        this.#finishLevel();
      } else if (this.#isParallel) await this.#expandInWorkers();
      else await this.#expandHere();
      if (this.#ending || watch.limit || !this.#isCheckpointDue) continue;
      await this.#checkpoint();
      await this.#attempt(exploration.visited.compact());
    }
    const ending = this.#ending;
    if (ending && "crowded" in ending) return ending;
    if (!ending || ending.limit) await this.#checkpoint();
    else this.#complete(ending.statistics);
    return ending ?? this.#stopped();
  }

  async #pauseBeforeLevel(work: NonNullable<ReturnType<LevelPause>>): Promise<void> {
    this.#pending = undefined;
    if ((await work()) === "continue") return;
    this.#limit = "states";
    this.#isExpanding = false;
  }

  get #isParallel(): boolean {
    const { start, end } = this.#exploration.level;
    const { spreadFrom } = this.#options;
    if (!this.#pipeline.hasWorkers) return false;
    return spreadFrom === undefined ? this.#pipeline.isWorthSharing : end - start >= spreadFrom;
  }

  async #expandInWorkers(): Promise<void> {
    const pending = this.#pipeline.expandInWorkers(this.#isExpanding);
    let result = await this.#watch.untilPause(pending);
    while (!result && !(await this.#pause())) result = await this.#watch.untilPause(pending);
    if (!result) return;
    const { slot, response: expansion } = result;
    this.#exploration.observe(expansion.observations);
    if (this.#examine(slot, expansion)) await this.#absorb({ slot, expansion, from: 0 });
    if (this.#watch.isPauseDue) await this.#pause();
  }

  async #expandHere(): Promise<void> {
    // A signal that is still pending when `cancellable` starts would be lost.
    if (await this.#pause()) return;
    let rest: Unabsorbed | undefined;
    try {
      rest = this.#watch.cancellable(() => this.#expandForOneSlice());
    } catch (error) {
      if (!(error instanceof Cancelled) || this.#isUpdating) throw error;
    }
    if (rest) await this.#absorb(rest);
    this.#isUpdating = false;
  }

  /** Expands chunks, also across levels, until a pause or a long update is due. */
  #expandForOneSlice(): Unabsorbed | undefined {
    const [exploration, pipeline, watch] = [this.#exploration, this.#pipeline, this.#watch];
    do {
      const slot = pipeline.read();
      const expansion = pipeline.expandHere(slot, this.#isExpanding);
      this.#isUpdating = true;
      if (this.#examine(slot, expansion)) {
        const isWide = expansion.count > smallUpdate && !pipeline.isEmpty;
        const from = isWide ? 0 : exploration.absorb(expansion, 0, slot);
        this.#isUpdating = !isWide;
        if (from < expansion.count) return { slot, expansion, from };
        this.#advance(slot, expansion);
        if (pipeline.isEmpty && exploration.visited.suspectCount <= smallUpdate) {
          Array.from(exploration.resolve());
          this.#finishLevel();
        }
      }
      this.#isUpdating = false;
      if (this.#pending) break;
    } while (!this.#ending && !pipeline.isEmpty && !this.#isParallel && !watch.isPauseDue && !this.#isCheckpointDue);
    return undefined;
  }

  /** Records a chunk's events. Returns true if its candidates are needed, and otherwise releases it. */
  #examine(slot: Slot, { events }: Expansion): boolean {
    for (const event of events) {
      if (event.notice === "crowded") this.#ending ??= { kind: "crowded", crowded: event.id };
      // A worker may have expanded this chunk before an earlier one ended the search.
      else if (event.expanding && !this.#isExpanding) continue;
      else if (!this.#options.isIgnored(event.notice, event.id)) this.#exploration.record(event, slot);
      if (this.#hasShortestCounterexample) this.#isExpanding = false;
    }
    const isNeeded = this.#isExpanding && !this.#ending;
    if (!isNeeded) this.#pipeline.release(slot);
    return isNeeded;
  }

  async #absorb({ slot, expansion, from }: Unabsorbed): Promise<void> {
    const exploration = this.#exploration;
    for (let at = exploration.absorb(expansion, from, slot); at < expansion.count; ) {
      await this.#finish(exploration.resolve());
      await this.#finish(exploration.visited.makeRoom());
      await this.#attempt(exploration.visited.compact());
      at = exploration.absorb(expansion, at, slot);
    }
    this.#advance(slot, expansion);
  }

  #advance(slot: Slot | undefined, { counts }: Expansion): void {
    this.#exploration.advance(counts, slot);
    if (slot) this.#pipeline.release(slot);
  }

  /** Ends the search or starts the next level. If the level was expanded, its suspects must have been resolved. */
  #finishLevel(): void {
    const exploration = this.#exploration;
    if (!this.#isExpanding)
      this.#ending = {
        statistics: exploration.level.before,
        limit: this.#hasShortestCounterexample ? undefined : this.#limit,
      };
    else if (exploration.startLevel()) this.#enterLevel();
    else this.#ending = { statistics: exploration.statistics };
  }

  #enterLevel(): void {
    const { maxStates = Number.POSITIVE_INFINITY, maxDepth = Number.POSITIVE_INFINITY, observeLevel } = this.#options;
    const { level, next } = this.#exploration;
    // A level that was partly expanded before a checkpoint has been observed.
    const isNew = next.number === level.start;
    const isStopped = isNew && observeLevel?.(this.#exploration.observedLevel) === "stop";
    const isFull = isStopped || level.before.states >= maxStates;
    this.#limit = isFull ? "states" : level.depth >= maxDepth ? "depth" : undefined;
    this.#isExpanding = !this.#limit && !this.#hasShortestCounterexample;
    if (isNew && this.#isExpanding)
      this.#pending = this.#options.beforeLevel?.({ ...level.before, queue: level.end - level.start });
    this.#pipeline.start(next, level.end);
  }

  /** Whether the search ends at the first problem, and expanding more states cannot lead to a shorter one. */
  get #hasShortestCounterexample(): boolean {
    if (this.#options.continueAfterViolation) return false;
    const { problems, level: current } = this.#exploration;
    return this.#hasInitialProblems || problems.some(({ event, level }) => level < current.depth || !event.expanding);
  }

  #stopped(): Ending {
    const isPartial = !this.#options.continueAfterViolation && !this.#hasShortestCounterexample;
    return { statistics: this.#exploration.statistics, limit: this.#watch.limit, isPartial };
  }

  #pause(): Promise<StopReason | undefined> {
    return pauseSearch(this.#options, { ...this.#exploration.statistics, seconds: this.#watch.seconds });
  }

  /** Runs work to its end, even if the search must stop. */
  async #finish(work: Iterable<void>): Promise<void> {
    for (const _step of work) if (this.#watch.isPauseDue) await this.#pause();
  }

  /** Runs work, and abandons it if the search must stop. */
  async #attempt(work: Iterable<void>): Promise<void> {
    if (this.#watch.limit) return;
    for (const _step of work) if (this.#watch.isPauseDue && (await this.#pause())) return;
  }

  get #isCheckpointDue(): boolean {
    return this.#watch.seconds >= this.#nextCheckpoint;
  }

  async #checkpoint(): Promise<void> {
    this.#exploration.observe(this.#pipeline.expander.observations);
    const started = this.#watch.seconds;
    await this.#finish(this.#exploration.checkpoint(started));
    const ended = this.#watch.seconds;
    const adaptive = Math.max(minSecondsBetweenCheckpoints, workPerCheckpoint * (ended - started));
    this.#nextCheckpoint = ended + (this.#options.storage.checkpointSeconds ?? adaptive);
  }

  #complete(statistics: SearchStatistics): void {
    this.#exploration.observe(this.#pipeline.expander.observations);
    try {
      this.#exploration.complete({ ...statistics, seconds: this.#watch.seconds });
    } catch (error) {
      // The verdict is known, and does not depend on this last checkpoint.
      if (!(error instanceof StorageError)) throw error;
    }
  }
}
