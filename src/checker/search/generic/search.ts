/**
 * The reference breadth-first search. It proceeds level by level, so every trace is a shortest one. A level that
 * contains a violation is completed, so that the statistics and the reported violation do not depend on exploration
 * order. States that fail the constraints are checked and counted as transitions, but neither stored nor expanded.
 */

import {
  Cancelled,
  type ProgressStatistics,
  type SlicedWork,
  type StopReason,
  type Supervisor,
} from "../../../base/support/index.ts";
import { countCut } from "./cut-counts.ts";
import { Findings } from "./findings.ts";
import type { Limit, Outcome, SearchStatistics } from "./outcome.ts";
import type { Arrival } from "./path.ts";
import type { Edge, Searchable } from "./searchable.ts";
import { Visited } from "./visited.ts";

export interface SearchOptions {
  /** The names of the properties to check (default: all). Failures and deadlocks are checked regardless. */
  readonly only?: readonly string[];
  /** Collect the first violation of every property, instead of stopping after the first level that has a violation. */
  readonly continueAfterViolation?: boolean;
  /** Checked between levels. */
  readonly maxStates?: number;
  readonly maxDepth?: number;
  /** Set to false to allow states that have no step. */
  readonly deadlock?: boolean;
  readonly watch: Supervisor;
  /** Other work to do in each pause. Resolves to the progress to show (default: the statistics). */
  readonly onPause?: (statistics: SearchStatistics) => Promise<ProgressStatistics | string>;
}

export async function pauseSearch(
  { watch, onPause }: SearchOptions,
  statistics: SearchStatistics,
): Promise<StopReason | undefined> {
  return watch.pause(onPause && !watch.poll() ? await onPause(statistics) : statistics);
}

interface QueuedState<State> {
  readonly state: State;
  readonly number: number;
}

export async function search<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  options: SearchOptions,
): Promise<Outcome<State, Step, Label, Failure>> {
  return new Search(machine, { ...options, watch: options.watch.child() }).run();
}

class Search<State, Step extends Edge<State>, Label, Failure> {
  readonly #machine: Searchable<State, Step, Label, Failure>;
  readonly #options: SearchOptions;
  readonly #visited = new Visited();
  readonly #findings: Findings<State, Step, Label, Failure>;
  #transitions = 0;
  #depth = 0;
  #cut = 0;
  #constrained = 0;
  #cutBy: number[] | undefined;
  #level: QueuedState<State>[] = [];
  #next: QueuedState<State>[] = [];
  #expanded = 0;
  #totalExpanded = 0;

  constructor(machine: Searchable<State, Step, Label, Failure>, options: SearchOptions) {
    this.#machine = machine;
    this.#options = options;
    this.#findings = new Findings(machine, options.only);
  }

  async run(): Promise<Outcome<State, Step, Label, Failure>> {
    try {
      return await this.#options.watch.runInSlices(this.#run());
    } catch (error) {
      if (!(error instanceof Cancelled)) throw error;
      return this.#outcome(error.limit);
    }
  }

  *#run(): SlicedWork<Outcome<State, Step, Label, Failure>> {
    const { continueAfterViolation, maxStates, maxDepth } = this.#options;
    this.#start();
    while (this.#next.length > 0) {
      this.#depth += 1;
      this.#level = this.#next;
      this.#expanded = 0;
      this.#next = [];
      if (this.#findings.any && !continueAfterViolation) return this.#outcome();
      if (maxStates !== undefined && this.#visited.size >= maxStates) return this.#outcome("states");
      if (maxDepth !== undefined && this.#depth >= maxDepth) return this.#outcome("depth");
      const limit = yield* this.#expandLevel();
      if (limit) return this.#outcome(limit);
    }
    if (this.#findings.any && !continueAfterViolation) return this.#outcome();
    this.#findings.finish(this.#statistics(), this.#totalExpanded);
    return this.#outcome();
  }

  #start(): void {
    const { states, failures } = this.#machine.initial((count) => this.#options.watch.show(`${count} initial states`));
    for (const failure of failures) this.#findings.fail(failure, 1, undefined);
    for (const [ordinal, state] of states.entries()) this.#arrive(state, undefined, 1, { parent: undefined, ordinal });
  }

  /** Expands every state of the current level, unless the time limit is reached or the user interrupts. */
  *#expandLevel(): SlicedWork<Limit | undefined> {
    for (const [position, queued] of this.#level.entries()) {
      this.#expanded = position;
      if (this.#options.watch.isPauseDue) {
        const limit = (yield () => pauseSearch(this.#options, this.#statistics())) as Limit | undefined;
        if (limit) return limit;
      }
      this.#expand(queued);
      this.#totalExpanded += 1;
    }
    this.#expanded = this.#level.length;
    return undefined;
  }

  #expand({ state, number }: QueuedState<State>): void {
    const { steps, failures, cut, cutBy = [], deadlocked } = this.#machine.expand(state);
    const here = this.#visited.arrival(number);
    this.#cut += cut;
    for (const bound of cutBy) this.#cutBy = countCut(this.#cutBy, bound);
    for (const { label, failure } of failures) this.#findings.fail(failure, this.#depth + 1, here, label);
    if (deadlocked && this.#options.deadlock !== false) {
      const terminal = this.#machine.terminal(state);
      if ("failure" in terminal) this.#findings.fail(terminal.failure, this.#depth, here);
      else if (!terminal.value) this.#findings.deadlock(this.#depth, here);
    }
    for (const [ordinal, { target }] of steps.entries()) {
      this.#arrive(target, state, this.#depth + 1, { parent: number, ordinal });
    }
  }

  /** Counts and checks a transition into `state`, and stores the state if it is new and satisfies the constraints. */
  #arrive(state: State, old: State | undefined, depth: number, arrival: Arrival): void {
    this.#transitions += 1;
    const key = this.#machine.key(state);
    const isNew = !this.#visited.has(key);
    this.#findings.check(state, old, isNew, depth, arrival);
    if (!isNew) return;
    const inside = this.#machine.inside(state);
    if ("failure" in inside) this.#findings.fail(inside.failure, depth, arrival);
    else if (inside.value) {
      this.#next.push({ state, number: this.#visited.add(key, arrival) });
    } else {
      this.#constrained += 1;
      this.#cutBy = countCut(this.#cutBy, this.#machine.excludedBy?.(state));
    }
  }

  #statistics(): SearchStatistics {
    return {
      states: this.#visited.size,
      transitions: this.#transitions,
      depth: this.#next.length > 0 ? this.#depth + 1 : this.#depth,
      cut: this.#cut,
      constrained: this.#constrained,
      cutBy: this.#cutBy?.slice(),
      queue: this.#level.length - this.#expanded + this.#next.length,
      seconds: this.#options.watch.seconds,
    };
  }

  #outcome(limit?: Limit): Outcome<State, Step, Label, Failure> {
    const { continueAfterViolation = false } = this.#options;
    return this.#findings.outcome(this.#visited, this.#statistics(), limit, continueAfterViolation);
  }
}
