/**
 * Breadth-first search over a compiled model, equivalent to `search/search.ts`. Small levels are expanded on the
 * current thread and large ones by a worker pool.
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
import { confirmEvents, type LevelEvent, namesOfProblems } from "./confirm-events.ts";
import { ControlBlock } from "./control-block.ts";
import {
  type CompiledOutcome,
  type CompiledSearchOptions,
  defaultParallelThreshold,
  type Engine,
  type Resources,
  withSymmetryReduction,
} from "./engine.ts";
import { Explorer, type ExplorerCounts } from "./explorer.ts";
import { checkInitialStates } from "./initial-states.ts";
import type { Event } from "./instance.ts";
import { ParallelExpander } from "./parallel-expander.ts";
import { PredecessorLog } from "./predecessor-log.ts";
import { prepare } from "./prepare.ts";
import { RecordedGraph } from "./recorded-graph.ts";

const sliceMilliseconds = 20;
const maxStatesPerSlice = 1024;

export async function searchCompiled<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  engine: Engine<State>,
  options: CompiledSearchOptions,
): Promise<CompiledOutcome<State, Step, Label, Failure>> {
  // A single instance would already exceed the memory budget.
  if (engine.assembly.addresses.pages * pageBytes > options.memoryBytes)
    return emptyOutcome(machine, options, "memory");
  const watch = options.watch.child();
  const attempt = async (searchOptions: CompiledSearchOptions) => {
    try {
      const search = watch.cancellable(() => new CompiledSearch(machine, engine, { ...searchOptions, watch }));
      const result = await search.run();
      return result === "again" ? { kind: result, depth: search.depth, found: search.detectedProblems } : result;
    } catch (error) {
      if (error instanceof Cancelled) return emptyOutcome(machine, options, error.limit);
      if (isOutOfMemoryError(error)) return emptyOutcome(machine, options, "memory", true);
      throw error;
    }
  };
  const first = await attempt(options);
  if (first.kind !== "again") return first;
  // Workers discover states in a nondeterministic order. Repeat the search with one worker to get a deterministic
  // trace, but only as deep as the violation.
  const enough = options.continueAfterViolation ? Number.POSITIVE_INFINITY : first.depth + 2;
  const maxDepth = Math.min(options.maxDepth ?? Number.POSITIVE_INFINITY, enough);
  const observeLevel = options.continueAfterViolation ? options.observeLevel : undefined;
  const second = await attempt({ ...options, workers: 1, maxDepth, observeLevel });
  assert(second.kind !== "again", "a single-worker search never has to be repeated");
  if (second.kind === "crowded" || second.outcome.kind !== "inconclusive") return second;
  return { ...second, outcome: { ...second.outcome, found: first.found } };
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
  readonly #control: ControlBlock;
  readonly #explorer: Explorer;
  readonly #predecessors: PredecessorLog;
  readonly #parallel: ParallelExpander | undefined;
  readonly #recorded: RecordedGraph<State>;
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
  /** The number of states to expand between two clock checks. Adapts to the model's speed. */
  #statesPerSlice = 16;
  /** The number of states found before the current level was expanded. */
  #statesBeforeLevel = 0;
  /** Whether the explorer's pending events belong to the current level. */
  #isExpandingHere = false;

  constructor(machine: Searchable<State, Step, Label, Failure>, engine: Engine<State>, options: CompiledSearchOptions) {
    this.#engine = engine;
    this.#options = options;
    const { program, shared } = prepare(engine.assembly, options);
    this.#control = new ControlBlock(shared.control);
    const stopAtViolation = !options.continueAfterViolation;
    this.#explorer = new Explorer(program, shared, this.#control, stopAtViolation);
    this.#machine = withSymmetryReduction(machine, engine, this.#explorer.instance);
    this.#findings = new Findings(this.#machine, options.only);
    if (!this.#explorer.table.start()) this.#control.set("exhausted", 1);
    this.#predecessors = new PredecessorLog((bytes) => this.#control.reserveBytes(bytes));
    this.#explorer.onLog = (bytes) => this.#predecessors.append(bytes);
    const { workers, startWorker } = options;
    this.#recorded = new RecordedGraph(engine, this.#explorer, this.#control);
    if (workers > 1 && startWorker && !engine.assembly.exact) {
      this.#parallel = new ParallelExpander(workers, startWorker, { program, shared, stopAtViolation }, this.#control);
    }
  }

  get depth(): number {
    return this.#depth;
  }

  /**
   * Runs the search. Returns "again" if a problem was found after a parallel level, in which case a single worker must
   * repeat the search.
   */
  async run(): Promise<CompiledOutcome<State, Step, Label, Failure> | "again"> {
    try {
      return await this.#options.watch.runInSlices(this.#run());
    } catch (error) {
      if (error instanceof Cancelled) return this.#stoppedOutcome(error.limit);
      if (!isOutOfMemoryError(error)) throw error;
      this.#control.set("refused", 1);
      return this.#cancelledOutcome("memory");
    } finally {
      await this.#parallel?.terminate();
    }
  }

  /** Describes the problems detected so far. Their traces may not be available. */
  get detectedProblems(): readonly string[] {
    return namesOfProblems(this.#machine, this.#events);
  }

  /** After a cancellation, the problems found so far get a moment for their traces. */
  #stoppedOutcome(limit: Limit): CompiledOutcome<State, Step, Label, Failure> | "again" {
    if (this.#isExpandingHere) this.#recordEvents(this.#explorer.takeEvents());
    const untraced = this.#cancelledOutcome(limit);
    if (!this.#hasProblems) return untraced;
    const traced = this.#options.watch.runBriefly(() => this.#finish(limit, this.#statisticsSoFar(0)));
    return "value" in traced ? traced.value : untraced;
  }

  /**
   * The outcome of a search that was cancelled in the middle of an operation. Only the engine's counters can still be
   * trusted.
   */
  #cancelledOutcome(limit: Limit): CompiledOutcome<State, Step, Label, Failure> {
    const { detectedProblems } = this;
    const statistics = this.#statisticsSoFar(0);
    const properties = this.#findings.verdicts(false);
    const found = detectedProblems.length > 0 ? { found: detectedProblems } : {};
    const outcome = { kind: "inconclusive", limit, statistics, properties, ...found } as const;
    const evidence = { isComplete: false, witnesses: this.#witnesses };
    return { kind: "done", outcome, resources: this.#resources(), marks: this.#marks, evidence };
  }

  *#run(): SlicedWork<CompiledOutcome<State, Step, Label, Failure> | "again"> {
    const { continueAfterViolation, maxStates, maxDepth, observeLevel } = this.#options;
    let size = this.#start();
    if (this.#hasLostStates) return this.#finish("memory", this.#statisticsSoFar(size));
    for (let queue: 0 | 1 = 0; size > 0; queue = queue === 0 ? 1 : 0) {
      if (this.#crowded !== undefined) return { kind: "crowded", crowded: this.#crowded };
      this.#depth += 1;
      const before = this.#statisticsSoFar(size);
      this.#statesBeforeLevel = before.states;
      const chunks = () => this.#explorer.frontier.peek(queue);
      const isStopped = observeLevel?.({ depth: this.#depth, size, total: before.states, chunks }) === "stop";
      const limit: Limit | undefined =
        isStopped || (maxStates !== undefined && before.states >= maxStates)
          ? "states"
          : maxDepth !== undefined && this.#depth >= maxDepth
            ? "depth"
            : undefined;
      if (limit || (this.#hasProblems && !continueAfterViolation)) {
        this.#check(queue, this.#depth);
        return this.#finish(limit, before);
      }
      const reached = yield* this.#expandLevel(queue, size);
      if (this.#hasTooManyTransitions) return this.#cancelledOutcome("memory");
      if (this.#crowded !== undefined) return { kind: "crowded", crowded: this.#crowded };
      if (this.#parallel?.isUsed && this.#hasProblems) return "again";
      const found = this.#events.some(({ event, level }) => level === this.#depth && !event.expanding);
      if (found && !continueAfterViolation) return this.#finish(undefined, before);
      const states = this.#states;
      if (reached) {
        if (reached !== "interrupted") this.#checkRest(queue);
        const waiting = states - before.states;
        return this.#finish(reached, { ...this.#statisticsSoFar(waiting), depth: this.#depth + (waiting > 0 ? 1 : 0) });
      }
      this.#recorded.finishLevel(this.#parallel?.takeShares() ?? []);
      this.#explorer.frontier.clear(queue);
      size = states - before.states;
    }
    return this.#finish(undefined, this.#statisticsSoFar(0));
  }

  /** Inserts the initial states, which the interpreter computes and checks. Returns the size of the first level. */
  #start(): number {
    this.#predecessors.startLevel(0);
    this.#explorer.startLevel(0);
    const offer = (words: Uint32Array, ordinal: number) => this.#explorer.offer(words, ordinal);
    const initial = checkInitialStates(this.#machine, this.#engine, this.#findings, this.#options, offer);
    this.#initial = initial.states;
    this.#constrained = initial.constrained;
    this.#excluded = initial.excluded;
    this.#initialCutBy = initial.cutBy;
    this.#crowded = initial.overflow?.crowded;
    this.#explorer.finishLevel();
    return this.#crowded === undefined ? this.#states : 1;
  }

  *#expandLevel(queue: 0 | 1, size: number): SlicedWork<Limit | undefined> {
    const { spreadFrom = defaultParallelThreshold } = this.#options;
    const target = queue === 0 ? 1 : 0;
    const parallel = this.#parallel;
    if (parallel && size >= spreadFrom) {
      // The predecessor log is not kept once a level runs in parallel.
      this.#explorer.onLog = undefined;
      const meanwhile = async (idle: Promise<unknown>) => {
        this.#recorded.mergePendingLevel();
        await this.#options.watch.untilPause(idle);
        return this.#pause();
      };
      const limit = yield () => parallel.expand(queue, this.#recorded.beginParallelLevel(), meanwhile);
      this.#recordEvents(parallel.takeEvents());
      return limit as Limit | undefined;
    }
    this.#predecessors.startLevel(this.#states);
    this.#explorer.startLevel(target);
    this.#isExpandingHere = true;
    const limit = yield* this.#expandHere(queue);
    this.#isExpandingHere = false;
    this.#explorer.finishLevel();
    this.#recordEvents(this.#explorer.takeEvents());
    return limit ?? (this.#hasLostStates ? "memory" : undefined);
  }

  *#expandHere(queue: 0 | 1): SlicedWork<Limit | undefined> {
    const { environment } = this.#options.watch;
    while (this.#explorer.claim(queue)) {
      for (;;) {
        const started = environment.now();
        if (!this.#explorer.explore(true, this.#statesPerSlice)) break;
        // Expanding a state can take a microsecond or a minute. Adapt the slice size to stay responsive in both cases.
        const elapsed = environment.now() - started;
        if (elapsed > sliceMilliseconds) this.#statesPerSlice = Math.max(1, this.#statesPerSlice >> 2);
        else if (elapsed < sliceMilliseconds / 4)
          this.#statesPerSlice = Math.min(maxStatesPerSlice, this.#statesPerSlice << 1);
        const limit = yield* this.#pauseWhenDue();
        if (limit) return limit;
      }
      if (this.#explorer.halted) return "memory";
      const limit = yield* this.#pauseWhenDue();
      if (limit) return limit;
    }
    return undefined;
  }

  *#pauseWhenDue(): SlicedWork<Limit | undefined> {
    if (this.#hasTooManyTransitions) return "memory";
    if (!this.#options.watch.isPauseDue) return undefined;
    return (yield () => this.#pause()) as Limit | undefined;
  }

  #pause(): Promise<Limit | undefined> {
    return pauseSearch(this.#options, this.#statisticsSoFar(this.#states - this.#statesBeforeLevel));
  }

  #recordEvents(events: readonly Event[]): void {
    for (const event of events) {
      if (event.notice === "crowded") this.#crowded ??= event.id;
      else if (event.notice === "reached") {
        this.#findings.reach(event.id);
        this.#witnesses.push(event);
      } else if (event.notice !== "deadlock" || this.#options.deadlock !== false) {
        this.#events.push({ event, level: this.#depth });
      }
    }
  }

  get #hasLostStates(): boolean {
    return this.#explorer.halted || this.#control.get("exhausted") !== 0;
  }

  get #hasTooManyTransitions(): boolean {
    const { maxTransitions } = this.#options;
    return maxTransitions !== undefined && this.#sum("transitions") > maxTransitions;
  }

  get #hasProblems(): boolean {
    return this.#findings.any || this.#events.length > 0;
  }

  /** Checks the states of a level that will not be expanded. */
  #check(queue: 0 | 1, level: number): void {
    this.#explorer.startLevel(queue);
    this.#explorer.checkRest(queue);
    this.#recordEventsAt(level);
  }

  /** After a limit is reached, checks the rest of the current level and the states found so far in the next. */
  #checkRest(queue: 0 | 1): void {
    this.#explorer.checkRest(queue);
    this.#recordEventsAt(this.#depth);
    this.#check(queue === 0 ? 1 : 0, this.#depth + 1);
  }

  #recordEventsAt(level: number): void {
    const depth = this.#depth;
    this.#depth = level;
    this.#recordEvents(this.#explorer.takeEvents());
    this.#depth = depth;
  }

  #finish(
    limit: Limit | undefined,
    statisticsSoFar: SearchStatistics,
  ): CompiledOutcome<State, Step, Label, Failure> | "again" {
    const { continueAfterViolation = false } = this.#options;
    if (this.#crowded !== undefined) return { kind: "crowded", crowded: this.#crowded };
    if (this.#parallel?.isUsed && this.#hasProblems) return "again";
    confirmEvents(
      this.#machine,
      this.#engine,
      this.#findings,
      this.#predecessors,
      this.#events,
      this.#options.deadlock !== false,
    );
    const isComplete = limit === undefined && (continueAfterViolation || !this.#findings.any);
    assert(!isComplete || !this.#hasLostStates, "a complete search has stored every state");
    if (isComplete) this.#findings.finish(statisticsSoFar, this.#sum("expanded"));
    const statistics = { ...statisticsSoFar, seconds: this.#options.watch.seconds };
    const ended =
      this.#findings.any && !continueAfterViolation && (limit === "states" || limit === "depth") ? undefined : limit;
    const outcome = this.#findings.outcome(this.#predecessors, statistics, ended, continueAfterViolation);
    const graph = isComplete ? this.#recorded.finish(this.#initial) : undefined;
    assert(!graph || graph.graph.size === statistics.states, "the recorded graph has every state");
    const { table } = this.#explorer;
    const wasVisited = isComplete ? table.has.bind(table) : undefined;
    const evidence = { isComplete, witnesses: this.#witnesses, wasVisited };
    const resources = this.#resources();
    return { kind: "done", outcome, resources, marks: this.#marks, evidence, ...(graph ? { graph } : {}) };
  }

  #resources(): Resources {
    const states = this.#states;
    const bytes = this.#explorer.table.bytes + this.#predecessors.bytes + this.#explorer.exactStateBytes;
    const pairs = states * (states - 1);
    return {
      bytesPerState: states === 0 ? 0 : bytes / states,
      collision: this.#engine.assembly.exact ? 0 : -Math.expm1(-pairs / 2 ** 65),
      isAllocationRefused: this.#control.get("refused") !== 0,
      approximate: this.#control.get("approximate") !== 0,
      orderShows: this.#control.get("orderShows") !== 0,
    };
  }

  get #marks(): Uint8Array {
    const others = this.#parallel?.marks ?? new Uint8Array();
    return this.#explorer.marks.map((mark, at) => mark | (others[at] ?? 0));
  }

  get #counts(): readonly ExplorerCounts[] {
    return [this.#explorer.counts, ...(this.#parallel?.counts ?? [])];
  }

  get #states(): number {
    return this.#sum("states");
  }

  #sum(name: Exclude<keyof ExplorerCounts, "cutBy">): number {
    return this.#counts.reduce((sum, counts) => sum + counts[name], 0);
  }

  /** `waiting` is the number of states that have been discovered but not expanded. */
  #statisticsSoFar(waiting: number): SearchStatistics {
    const constrained = this.#sum("constrained") + this.#constrained;
    return {
      states: this.#states,
      transitions: this.#sum("transitions") + this.#excluded,
      depth: this.#depth,
      cut: this.#sum("cut"),
      constrained,
      cutBy: this.#counts.reduce((sum, { cutBy }) => addCutCounts(sum, cutBy), this.#initialCutBy),
      queue: waiting,
      seconds: this.#options.watch.seconds,
    };
  }
}
