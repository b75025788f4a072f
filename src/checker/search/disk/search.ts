/**
 * Breadth-first search over a compiled model with its data on disk. It has the same outcome as `compiled/search.ts`, and
 * can be resumed from a checkpoint. This file starts the search and turns its end into an outcome.
 *
 * All levels form one queue in discovery order, and workers only expand. So no trace depends on the workers, the memory
 * limit or the checkpoints.
 *
 * Fingerprints have 96 bits here, because 64 have a 13% chance of a collision at two billion states. The further 32
 * come from a second fingerprint with independent keys. The lower bits of the first one's sums would be cheaper, but
 * states that differ only in the high bits of a word would agree in them.
 */
import { Cancelled, isOutOfMemoryError } from "../../../base/support/index.ts";
import { confirmEvents, namesOfProblems } from "../compiled/confirm-events.ts";
import {
  type CompiledOutcome,
  type CompiledSearchOptions,
  type Engine,
  withSymmetryReduction,
} from "../compiled/engine.ts";
import { checkInitialStates } from "../compiled/initial-states.ts";
import type { Event } from "../compiled/instance.ts";
import { Findings } from "../generic/findings.ts";
import type { Limit, Outcome, SearchStatistics } from "../generic/outcome.ts";
import type { Edge, Searchable } from "../generic/searchable.ts";
import type { StartWorkerFor } from "../generic/worker.ts";
import { budgetOf } from "./budget.ts";
import { type Attempt, type Checkpoint, checkpointFor, signatureOf } from "./checkpoint.ts";
import { type Ending, LevelDriver } from "./driver.ts";
import type { ExpanderTask } from "./expander.ts";
import { Exploration } from "./exploration.ts";
import { Pipeline } from "./pipeline.ts";
import { type SearchStorage, StorageError } from "./storage.ts";

const fingerprintBits = 96;

export interface DiskSearchOptions extends Omit<CompiledSearchOptions, "startWorker"> {
  readonly startWorker?: StartWorkerFor<ExpanderTask>;
  readonly storage: SearchStorage;
  readonly attempt: Attempt;
  /** See `checkpointFor`. */
  readonly trustsShortSignature?: boolean;
  /** The code of earlier releases, whose checkpoints this search can continue. */
  readonly earlierAssemblies?: readonly Engine<unknown>["assembly"][];
}

/** The engine must have been assembled with `wide`. Continues from the storage's checkpoint, if it is of this attempt. */
export async function searchOnDisk<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  engine: Engine<State>,
  options: DiskSearchOptions,
): Promise<CompiledOutcome<State, Step, Label, Failure>> {
  return new DiskSearch(machine, engine, { ...options, watch: options.watch.child() }).run();
}

class DiskSearch<State, Step extends Edge<State>, Label, Failure> {
  #machine: Searchable<State, Step, Label, Failure>;
  #findings: Findings<State, Step, Label, Failure>;
  readonly #engine: Engine<State>;
  readonly #options: DiskSearchOptions;
  #exploration: Exploration | undefined;
  #pipeline: Pipeline | undefined;
  #isComplete = false;

  constructor(machine: Searchable<State, Step, Label, Failure>, engine: Engine<State>, options: DiskSearchOptions) {
    this.#machine = machine;
    this.#findings = new Findings(machine, options.only);
    this.#engine = engine;
    this.#options = options;
  }

  async run(): Promise<CompiledOutcome<State, Step, Label, Failure>> {
    try {
      const ending = await this.#search();
      return "crowded" in ending ? ending : this.#result(this.#conclude(ending));
    } catch (error) {
      if (error instanceof Cancelled) return this.#result(this.#inconclusive(error.limit));
      if (error instanceof StorageError) return this.#result(this.#inconclusive("disk"));
      if (isOutOfMemoryError(error)) return this.#result(this.#inconclusive("memory"), true);
      throw error;
    } finally {
      await this.#pipeline?.terminate();
    }
  }

  async #search(): Promise<Ending> {
    const options = this.#options;
    const { storage, attempt, seed, continueAfterViolation, watch } = options;
    const { assembly } = this.#engine;
    const identity = { attempt, signature: signatureOf(assembly, seed) };
    const earlier = options.earlierAssemblies?.map((one) => signatureOf(one, seed));
    const saved = checkpointFor(storage, identity, options.trustsShortSignature === true, earlier);
    const budget = budgetOf(options.memoryBytes);
    const exploration = new Exploration(storage, identity, assembly, budget, saved);
    this.#exploration = exploration;
    const program = { assembly, search: new WebAssembly.Module(assembly.search), seed };
    const task = { kind: "expander", program, stopAtViolation: !continueAfterViolation } as const;
    const pipeline = new Pipeline(task, exploration.queue, budget.chunkBytes, options);
    this.#pipeline = pipeline;
    this.#machine = withSymmetryReduction(this.#machine, this.#engine, pipeline.expander.instance);
    this.#findings = new Findings(this.#machine, options.only);
    const { overflow, constrained, excluded, cutBy, isIgnored } = watch.cancellable(() =>
      this.#checkInitialStates(pipeline, saved),
    );
    if (overflow) return overflow;
    if (saved?.isComplete) return { statistics: saved.statistics };
    const driver = new LevelDriver(exploration, pipeline, { ...options, isIgnored }, this.#findings.any);
    if (saved) return driver.resume();
    const { counts, ...initial } = pipeline.expander.finish();
    return driver.start({
      ...initial,
      counts: { ...counts, transitions: counts.transitions + excluded, constrained, cutBy },
    });
  }

  /** A resumed search checks the initial states again, because the interpreter's findings are not saved. */
  #checkInitialStates({ expander }: Pipeline, saved: Checkpoint | undefined) {
    return checkInitialStates(this.#machine, this.#engine, this.#findings, this.#options, (words, ordinal) => {
      if (!saved) expander.offer(words, ordinal);
    });
  }

  #conclude({
    limit,
    statistics,
    isPartial,
  }: Exclude<Ending, { kind: "crowded" }>): Outcome<State, Step, Label, Failure> {
    const { continueAfterViolation = false, deadlock, watch } = this.#options;
    const { log, problems, expanded } = this.#exploration!;
    if (limit && isPartial) return this.#inconclusive(limit);
    const findings = this.#findings;
    this.#markReached();
    const conclude = () => {
      const arrivals = {
        arrival: (number: number) => log.arrival(number),
        number: (_: number, number: number) => number,
      };
      confirmEvents(this.#machine, this.#engine, findings, arrivals, problems, deadlock !== false);
      this.#isComplete = !limit && (continueAfterViolation || !findings.any);
      if (this.#isComplete) findings.finish(statistics, expanded);
      return findings.outcome(
        log,
        { ...statistics, seconds: this.#options.watch.seconds },
        limit,
        continueAfterViolation,
      );
    };
    return problems.length > 0 ? watch.cancellable(conclude) : conclude();
  }

  /** The outcome of a search that was stopped, and whose problems, if any, have no traces. */
  #inconclusive(limit: Limit): Outcome<State, Step, Label, Failure> {
    const found = namesOfProblems(this.#machine, this.#exploration?.problems ?? []);
    this.#markReached();
    const properties = this.#findings.verdicts(false);
    return {
      kind: "inconclusive",
      limit,
      statistics: this.#statistics,
      properties,
      ...(found.length > 0 ? { found } : {}),
    };
  }

  #markReached(): void {
    for (const { id } of this.#witnesses) this.#findings.reach(id);
  }

  get #witnesses(): readonly Event[] {
    return (this.#exploration?.events ?? []).flatMap(({ event }) => (event.notice === "reached" ? [event] : []));
  }

  get #statistics(): SearchStatistics {
    const none = { states: 0, transitions: 0, depth: 0, cut: 0, constrained: 0, queue: 0 };
    return { ...(this.#exploration?.statistics ?? none), seconds: this.#options.watch.seconds };
  }

  #result(
    outcome: Outcome<State, Step, Label, Failure>,
    isAllocationRefused = false,
  ): CompiledOutcome<State, Step, Label, Failure> {
    const { states } = outcome.statistics;
    const { marks = new Uint8Array(), ...flags } = this.#exploration?.observations ?? {};
    const bytesPerState = states === 0 ? 0 : (this.#exploration?.visited.bytes ?? 0) / states;
    const collision = -Math.expm1((-states * (states - 1)) / 2 ** (fingerprintBits + 1));
    const resources = { bytesPerState, collision, isAllocationRefused, ...flags };
    const evidence = { isComplete: this.#isComplete && outcome.kind !== "inconclusive", witnesses: this.#witnesses };
    return { kind: "done", outcome, resources, marks, evidence };
  }
}
