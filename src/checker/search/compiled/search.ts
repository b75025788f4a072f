/**
 * Breadth-first search over a compiled model, equivalent to `search/search.ts`. Further workers make it faster,
 * but change nothing else (see `parallel-expander.ts`).
 *
 * States are checked when they are expanded, not when they are discovered. This finds the same violations one level
 * later, so the extra level is left out of the statistics. The interpreter must confirm every event; if it does not,
 * the search fails with an internal error instead of a verdict.
 */

import { assert, Cancelled, isOutOfMemoryError, type SlicedWork } from "../../../base/support/index.ts";
import { pageBytes } from "../../engine/index.ts";
import { addCutCounts, type CutCounts } from "../generic/cut-counts.ts";
import { Findings } from "../generic/findings.ts";
import type { Limit, SearchStatistics } from "../generic/outcome.ts";
import { pauseSearch } from "../generic/search.ts";
import type { Edge, Searchable } from "../generic/searchable.ts";
import type { BuiltGraph } from "../liveness/index.ts";
import { confirmEvents, type LevelEvent, namesOfProblems } from "./confirm-events.ts";
import {
  type CompiledOutcome,
  type CompiledSearchOptions,
  type Engine,
  type Resources,
  withSymmetryReduction,
} from "./engine.ts";
import { Explorer } from "./explorer.ts";
import { checkInitialStates } from "./initial-states.ts";
import type { Event } from "./instance.ts";
import { ParallelExpander } from "./parallel-expander.ts";
import { PredecessorLog } from "./predecessor-log.ts";

export async function searchCompiled<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  engine: Engine<State>,
  options: CompiledSearchOptions,
): Promise<CompiledOutcome<State, Step, Label, Failure>> {
  // A single instance would already exceed the memory budget.
  if (engine.assembly.addresses.pages * pageBytes > options.memoryBytes)
    return emptyOutcome(machine, options, "memory");
  const watch = options.watch.child();
  try {
    return await watch.cancellable(() => new CompiledSearch(machine, engine, { ...options, watch })).run();
  } catch (error) {
    if (error instanceof Cancelled) return emptyOutcome(machine, options, error.limit);
    if (isOutOfMemoryError(error)) return emptyOutcome(machine, options, "memory", true);
    throw error;
  }
}

/** Returns the inconclusive outcome of a search that hit a limit before it started. */
function emptyOutcome<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  { only }: CompiledSearchOptions,
  limit: Limit,
  isAllocationRefused = false,
): CompiledOutcome<State, Step, Label, Failure> {
  const statisticsSoFar = { states: 0, transitions: 0, depth: 0, cut: 0, constrained: 0, queue: 0, seconds: 0 };
  const emptyLog = new PredecessorLog(() => false);
  const outcome = new Findings(machine, only).outcome(emptyLog, statisticsSoFar, limit, false);
  return {
    kind: "done",
    outcome,
    resources: { bytesPerState: 0, collision: 0, isAllocationRefused },
    marks: new Uint8Array(),
    evidence: { isComplete: false, witnesses: [] },
  };
}

class CompiledSearch<State, Step extends Edge<State>, Label, Failure> {
  readonly #machine: Searchable<State, Step, Label, Failure>;
  readonly #engine: Engine<State>;
  readonly #options: CompiledSearchOptions;
  readonly #findings: Findings<State, Step, Label, Failure>;
  readonly #explorer: Explorer;
  readonly #parallel: ParallelExpander | undefined;
  #initial: readonly State[] = [];
  /** The events to confirm, each with its level. */
  readonly #events: LevelEvent[] = [];
  readonly #witnesses: Event[] = [];
  #depth = 0;
  /** The number of initial states that fail the constraints. */
  #constrained = 0;
  /** The number of initial states that the engine has not counted as transitions. */
  #excluded = 0;
  #initialCutBy: CutCounts;
  #crowded: number | undefined;
  /** The number of states found before the current level was expanded. */
  #statesBeforeLevel = 0;

  constructor(machine: Searchable<State, Step, Label, Failure>, engine: Engine<State>, options: CompiledSearchOptions) {
    this.#engine = engine;
    this.#options = options;
    this.#explorer = new Explorer(engine.assembly, options);
    this.#machine = withSymmetryReduction(machine, engine, this.#explorer.instance);
    this.#findings = new Findings(this.#machine, options.only);
    const { workers, startWorker } = options;
    if (workers > 1 && startWorker && !engine.assembly.exact)
      this.#parallel = new ParallelExpander(this.#explorer, { ...options, startWorker });
  }

  async run(): Promise<CompiledOutcome<State, Step, Label, Failure>> {
    try {
      return await this.#options.watch.runInSlices(this.#run());
    } catch (error) {
      if (error instanceof Cancelled) return this.#stoppedOutcome(error.limit);
      if (!isOutOfMemoryError(error)) throw error;
      this.#explorer.budget.isRefused = true;
      return this.#cancelledOutcome("memory");
    } finally {
      await this.#parallel?.terminate();
    }
  }

  /** After a cancellation, the problems found so far get a moment for their traces. */
  #stoppedOutcome(limit: Limit): CompiledOutcome<State, Step, Label, Failure> {
    this.#recordEvents();
    const untraced = this.#cancelledOutcome(limit);
    if (!this.#hasProblems) return untraced;
    const traced = this.#options.watch.runBriefly(() => this.#finish(limit, this.#statisticsSoFar()));
    return "value" in traced ? traced.value : untraced;
  }

  /**
   * The outcome of a search that was cancelled in the middle of an operation. Only the engine's counters can still be
   * trusted.
   */
  #cancelledOutcome(limit: Limit): CompiledOutcome<State, Step, Label, Failure> {
    const detectedProblems = namesOfProblems(this.#machine, this.#events);
    const statistics = this.#statisticsSoFar();
    const properties = this.#findings.verdicts(false);
    const found = detectedProblems.length > 0 ? { found: detectedProblems } : {};
    const outcome = { kind: "inconclusive", limit, statistics, properties, ...found } as const;
    const evidence = { isComplete: false, witnesses: this.#witnesses };
    return { kind: "done", outcome, resources: this.#resources(), marks: this.#explorer.instance.marks, evidence };
  }

  *#run(): SlicedWork<CompiledOutcome<State, Step, Label, Failure>> {
    const { continueAfterViolation, maxStates, maxDepth, observeLevel, beforeLevel } = this.#options;
    let size = this.#start();
    if (this.#explorer.hasLostStates) return this.#finish("memory", this.#statisticsSoFar(size));
    const chunks = () => this.#explorer.chunks();
    while (size > 0) {
      if (this.#crowded !== undefined) return { kind: "crowded", crowded: this.#crowded };
      this.#depth += 1;
      const before = this.#statisticsSoFar(size);
      this.#statesBeforeLevel = before.states;
      this.#explorer.startLevel();
      const isStopped = observeLevel?.({ depth: this.#depth, size, total: before.states, chunks }) === "stop";
      const limit: Limit | undefined =
        isStopped || (maxStates !== undefined && before.states >= maxStates)
          ? "states"
          : maxDepth !== undefined && this.#depth >= maxDepth
            ? "depth"
            : undefined;
      if (limit || (this.#hasProblems && !continueAfterViolation)) {
        this.#checkLevel();
        return this.#finish(limit, before);
      }
      const work = beforeLevel?.(before);
      if (work && (yield work) === "stop") {
        this.#checkLevel();
        return this.#finish("states", before);
      }
      const reached = yield* this.#expandLevel(size);
      if (this.#hasTooManyTransitions) return this.#cancelledOutcome("memory");
      if (this.#crowded !== undefined) return { kind: "crowded", crowded: this.#crowded };
      const found = this.#events.some(({ event, level }) => level === this.#depth && !event.expanding);
      if (found && !continueAfterViolation) return this.#finish(undefined, before);
      const states = this.#explorer.states;
      if (reached) {
        if (reached !== "interrupted") this.#checkRest();
        const depth = this.#depth + (states > before.states ? 1 : 0);
        return this.#finish(reached, { ...this.#statisticsSoFar(), depth });
      }
      size = states - before.states;
    }
    return this.#finish(undefined, this.#statisticsSoFar(0));
  }

  /** Inserts the initial states, which the interpreter computes and checks. Returns the size of the first level. */
  #start(): number {
    const offer = (words: Uint32Array, ordinal: number) => this.#explorer.offer(words, ordinal);
    const initial = checkInitialStates(this.#machine, this.#engine, this.#findings, this.#options, offer);
    this.#initial = initial.states;
    this.#constrained = initial.constrained;
    this.#excluded = initial.excluded;
    this.#initialCutBy = initial.cutBy;
    this.#crowded = initial.overflow?.crowded;
    this.#explorer.instance.isIgnored = initial.isIgnored;
    this.#explorer.finishLevel();
    if (this.#explorer.hasLostStates) initial.checkRest();
    return this.#crowded === undefined ? this.#explorer.states : 1;
  }

  *#expandLevel(size: number): SlicedWork<Limit | undefined> {
    const [explorer, parallel] = [this.#explorer, this.#parallel];
    const { spreadFrom = Number.POSITIVE_INFINITY, watch } = this.#options;
    if (parallel && size >= spreadFrom) yield () => watch.wait(parallel.startAll());
    let limit: Limit | undefined;
    while (!limit && explorer.canExplore) {
      (parallel ?? explorer).explore(true);
      if (explorer.halted || this.#hasTooManyTransitions) limit = "memory";
      else if (watch.isPauseDue) limit = (yield () => this.#pause()) as Limit | undefined;
    }
    explorer.finishLevel();
    this.#recordEvents();
    return limit ?? (this.#explorer.hasLostStates ? "memory" : undefined);
  }

  #pause(): Promise<Limit | undefined> {
    return pauseSearch(this.#options, this.#statisticsSoFar(this.#explorer.states - this.#statesBeforeLevel));
  }

  #recordEvents(): void {
    for (const event of this.#explorer.takeEvents()) {
      if (event.notice === "crowded") this.#crowded ??= event.id;
      else if (event.notice === "reached") {
        this.#findings.reach(event.id);
        this.#witnesses.push(event);
      } else this.#events.push({ event, level: this.#explorer.level });
    }
  }

  get #hasTooManyTransitions(): boolean {
    const { maxTransitions } = this.#options;
    return maxTransitions !== undefined && this.#explorer.instance.counts.transitions > maxTransitions;
  }

  get #hasProblems(): boolean {
    return this.#findings.any || this.#events.length > 0;
  }

  /** Checks the remaining states of the explorer's level, without expanding them. */
  #checkLevel(): void {
    this.#explorer.resume();
    while (this.#explorer.canExplore) (this.#parallel ?? this.#explorer).explore(false);
    this.#recordEvents();
  }

  /** After a limit is reached, checks the rest of the current level and the states found so far in the next. */
  #checkRest(): void {
    this.#checkLevel();
    if (this.#crowded !== undefined) return;
    this.#explorer.startLevel();
    this.#checkLevel();
  }

  #finish(limit: Limit | undefined, statisticsSoFar: SearchStatistics): CompiledOutcome<State, Step, Label, Failure> {
    const { continueAfterViolation = false } = this.#options;
    // The interpreter computes representatives with the same instance, which must not affect its flags.
    const resources = this.#resources();
    if (this.#crowded !== undefined) return { kind: "crowded", crowded: this.#crowded };
    confirmEvents(
      this.#machine,
      this.#engine,
      this.#findings,
      this.#explorer.predecessors,
      this.#events,
      this.#options.deadlock !== false,
    );
    const isComplete = limit === undefined && (continueAfterViolation || !this.#findings.any);
    assert(!isComplete || !this.#explorer.hasLostStates, "a complete search has stored every state");
    if (isComplete) this.#findings.finish(statisticsSoFar, this.#explorer.expanded);
    const statistics = { ...statisticsSoFar, seconds: this.#options.watch.seconds };
    const ended =
      this.#findings.any && !continueAfterViolation && (limit === "states" || limit === "depth") ? undefined : limit;
    const outcome = this.#findings.outcome(this.#explorer.predecessors, statistics, ended, continueAfterViolation);
    const graph = isComplete ? this.#recordedGraph() : undefined;
    assert(!graph || graph.graph.size === statistics.states, "the recorded graph has every state");
    const { table } = this.#explorer;
    const wasVisited = isComplete ? table.has.bind(table) : undefined;
    const evidence = { isComplete, witnesses: this.#witnesses, wasVisited };
    return {
      kind: "done",
      outcome,
      resources,
      marks: this.#explorer.instance.marks,
      evidence,
      ...(graph ? { graph } : {}),
    };
  }

  /** Returns undefined if the graph was not recorded, is incomplete, or an atom failed to evaluate in some state. */
  #recordedGraph(): BuiltGraph<State> | undefined {
    const [{ recording, instance }, engine] = [this.#explorer, this.#engine];
    if (!recording || instance.exports.failed?.value) return undefined;
    const numberOf = (state: State): number | undefined => {
      const words = engine.encode(state);
      if ("crowded" in words) return undefined;
      instance.place(words);
      return instance.exports.find?.() || undefined;
    };
    const graph = recording.finish([...new Set(this.#initial.flatMap((state) => numberOf(state) ?? []))]);
    return graph && { graph, numberOf, failed: false };
  }

  #resources(): Resources {
    const { gaveUp, orderShows } = this.#explorer.instance.exports;
    const states = this.#explorer.states;
    const bytes = this.#explorer.table.bytes + this.#explorer.predecessors.bytes + this.#explorer.exactStateBytes;
    const pairs = states * (states - 1);
    return {
      bytesPerState: states === 0 ? 0 : bytes / states,
      collision: this.#engine.assembly.exact ? 0 : -Math.expm1(-pairs / 2 ** 65),
      isAllocationRefused: this.#explorer.budget.isRefused,
      approximate: Boolean(gaveUp?.value),
      orderShows: Boolean(orderShows?.value),
    };
  }

  /** `waiting` is the number of states that have been discovered but not expanded. */
  #statisticsSoFar(waiting = this.#explorer.states - this.#explorer.expanded): SearchStatistics {
    const { states, transitions, cut, constrained, cutBy } = this.#explorer.instance.counts;
    return {
      states,
      transitions: transitions + this.#excluded,
      depth: this.#depth,
      cut,
      constrained: constrained + this.#constrained,
      cutBy: addCutCounts(this.#initialCutBy, cutBy),
      queue: waiting,
      seconds: this.#options.watch.seconds,
    };
  }
}
