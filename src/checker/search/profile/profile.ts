/**
 * Profiles a search: where its time goes and where its states come from. The compiled model revisits the states on one
 * thread, calling and timing each action and property separately. All statistics except the times are exact.
 */

import { Cancelled, type SlicedWork, type Supervisor } from "../../../base/support/index.ts";
import {
  assembleProbe,
  type CapacityOverflow,
  type Layout,
  occupancyOf,
  openProbe,
  type Probe,
} from "../../engine/index.ts";
import type { Limit } from "../generic/outcome.ts";
import { StoredSearch } from "../generic/stored-search.ts";
import { DistinctValues } from "./distinct-values.ts";

interface ActionProfile {
  /** The number of states in which the action was enabled or was cut off by a bound. */
  readonly enabled: number;
  /** The number of steps taken. */
  readonly fired: number;
  /** The number of steps that reached a new state. */
  readonly fresh: number;
  /** The number of branches that a bound cut off. */
  readonly cut: number;
  readonly seconds: number;
}

export interface PartProfile {
  /** The size in a packed state, over all members. */
  readonly bits: number;
  readonly members: number;
  /** The number of distinct values over all members, or undefined if there were too many to count. */
  readonly distinct: number | undefined;
}

interface PropertyProfile {
  /** The index in the model's list of properties. */
  readonly position: number;
  readonly evaluations: number;
  readonly seconds: number;
}

export interface Profile {
  readonly states: number;
  readonly transitions: number;
  /** Actions, variables and networks are in the model's order. */
  readonly actions: readonly ActionProfile[];
  readonly variables: readonly PartProfile[];
  readonly networks: readonly PartProfile[];
  /** The properties that were checked. */
  readonly properties: readonly PropertyProfile[];
  /** Seconds spent looking up and storing states, including constraint checks. */
  readonly storing: number;
  readonly wordCount: number;
  /** The limit that ended profiling before all states were visited, if any. */
  readonly limit?: Limit;
}

export interface ProfileOptions {
  readonly layout: Layout;
  /** The indices of the properties to check. */
  readonly properties: readonly number[];
  readonly stepProperties: readonly number[];
  readonly initial: readonly Uint32Array[];
  /** States at this depth are checked but not expanded. */
  readonly maxDepth?: number;
  /** The number of states at which the original search stopped. */
  readonly maxStates?: number;
  readonly memoryBytes: number;
  /** Only count steps, without timing or checking anything. Reading the clock takes longer than a step. */
  readonly stepsOnly?: boolean;
  readonly watch: Supervisor;
}

const statesBetweenLimitChecks = 256;

export async function profileStates(options: ProfileOptions): Promise<Profile | CapacityOverflow> {
  return new Profiler(options).run();
}

class Profiler {
  readonly #options: ProfileOptions;
  readonly #stopwatch: () => number;
  readonly #probe: Probe;
  readonly #search: StoredSearch;
  readonly #actions: { enabled: number; fired: number; fresh: number; cut: number; milliseconds: number }[];
  readonly #evaluated = new Map<number, { evaluations: number; milliseconds: number }>();
  readonly #reached = new Set<number>();
  readonly #stateProperties: readonly number[];
  readonly #stepPropertyIndices: readonly number[];
  readonly #parts: { readonly variables: readonly Counted[]; readonly networks: readonly Counted[] };
  #action = 0;
  #storing = 0;
  /** Milliseconds spent in `emit` during the current action call. */
  #emitMilliseconds = 0;

  constructor(options: ProfileOptions) {
    this.#options = options;
    const { layout, stepProperties, stepsOnly } = options;
    const properties = stepsOnly ? [] : options.properties;
    this.#stopwatch = stepsOnly ? () => 0 : options.watch.environment.now;
    this.#probe = openProbe(assembleProbe(layout, properties), {
      emit: () => this.#emit(),
      reached: (property) => void this.#reached.add(property),
      crowded: (id) => this.#search.noteOverflow(id),
    });
    this.#search = new StoredSearch(layout.wordCount, { bytes: options.memoryBytes }, (number) => this.#visit(number));
    this.#actions = this.#probe.actions.map(() => ({ enabled: 0, fired: 0, fresh: 0, cut: 0, milliseconds: 0 }));
    for (const position of properties) this.#evaluated.set(position, { evaluations: 0, milliseconds: 0 });
    this.#stateProperties = properties.filter((position) => !stepProperties.includes(position));
    this.#stepPropertyIndices = properties.filter((position) => stepProperties.includes(position));
    const { variables, networks } = stepsOnly ? { variables: [], networks: [] } : occupancyOf(layout);
    const counted = (part: Counted["part"]): Counted => ({ part, values: new DistinctValues() });
    this.#parts = { variables: variables.map(counted), networks: networks.map(counted) };
  }

  async run(): Promise<Profile | CapacityOverflow> {
    try {
      return await this.#options.watch.runInSlices(this.#run());
    } catch (error) {
      if (!(error instanceof Cancelled)) throw error;
      return this.#profile(error.limit);
    }
  }

  *#run(): SlicedWork<Profile | CapacityOverflow> {
    const { initial, maxStates, watch } = this.#options;
    const search = this.#search;
    for (const words of initial) search.add(words);
    const initialCount = search.rows.size;
    while (search.visited < search.rows.size) {
      const { visited, transitions, levels } = search;
      const states = search.rows.size;
      if (maxStates !== undefined && states >= maxStates && visited >= initialCount) return this.#profile("states");
      if (visited % statesBetweenLimitChecks === 0) {
        if (search.end === "memory") return this.#profile("memory");
        const progress = { states, transitions, depth: Math.max(1, levels.length), queue: states - visited };
        const limit = watch.isPauseDue ? ((yield () => watch.pause(progress)) as Limit | undefined) : undefined;
        if (limit) return this.#profile(limit);
      }
      search.visitNext();
      if (search.crowded !== undefined) return { kind: "crowded", crowded: search.crowded };
    }
    return this.#profile(undefined);
  }

  #visit(number: number): void {
    const { maxDepth } = this.#options;
    this.#inspect(number);
    if (maxDepth === undefined || this.#search.levels.length < maxDepth) this.#expand();
  }

  /** Loads a state, counts the values of its variables and networks, and evaluates its properties. */
  #inspect(number: number): void {
    const { cells } = this.#probe;
    this.#probe.load(this.#search.rows.row(number));
    for (const { part, values } of this.#parts.variables) {
      for (const { cell, cells: count } of part.regions) values.add(cells, cell, count);
    }
    for (const { part, values } of this.#parts.networks) {
      for (const { cell, cells: count } of part.regions) values.add(cells, cell, count);
    }
    this.#evaluate(this.#stateProperties);
  }

  #evaluate(positions: readonly number[]): void {
    const now = this.#stopwatch;
    for (const position of positions) {
      // A `reachable` property is not evaluated again once it has been reached.
      if (this.#reached.has(position)) continue;
      const entry = this.#evaluated.get(position);
      const start = now();
      this.#probe.properties.get(position)?.();
      if (!entry) continue;
      entry.evaluations += 1;
      entry.milliseconds += now() - start;
    }
  }

  #expand(): void {
    const { actions, cut } = this.#probe;
    const now = this.#stopwatch;
    for (const [position, act] of actions.entries()) {
      const entry = this.#actions[position];
      if (!entry) continue;
      this.#action = position;
      this.#emitMilliseconds = 0;
      const cutBefore = cut();
      const firedBefore = entry.fired;
      const start = now();
      act();
      entry.milliseconds += now() - start - this.#emitMilliseconds;
      const newlyCut = cut() - cutBefore;
      entry.cut += newlyCut;
      if (entry.fired > firedBefore || newlyCut > 0) entry.enabled += 1;
    }
  }

  #emit(): void {
    const now = this.#stopwatch;
    const start = now();
    const entry = this.#actions[this.#action];
    this.#evaluate(this.#stepPropertyIndices);
    const checked = this.#stepPropertyIndices.length === 0 ? start : now();
    const search = this.#search;
    const { size } = search.rows;
    if (this.#probe.inside() === 1) search.add(this.#probe.successor);
    else search.skip();
    if (entry) {
      entry.fired += 1;
      if (search.rows.size > size) entry.fresh += 1;
    }
    const end = now();
    this.#storing += end - checked;
    this.#emitMilliseconds += end - start;
  }

  #profile(limit: Limit | undefined): Profile {
    const seconds = (milliseconds: number): number => milliseconds / 1000;
    const partOf = ({ part, values }: Counted): PartProfile => ({
      bits: part.bits,
      members: part.regions.length,
      distinct: values.count,
    });
    return {
      states: this.#search.rows.size,
      transitions: this.#search.transitions,
      actions: this.#actions.map(({ milliseconds, ...counts }) => ({ ...counts, seconds: seconds(milliseconds) })),
      variables: this.#parts.variables.map(partOf),
      networks: this.#parts.networks.map(partOf),
      properties: [...this.#evaluated].map(([position, { evaluations, milliseconds }]) => ({
        position,
        evaluations,
        seconds: seconds(milliseconds),
      })),
      storing: seconds(this.#storing),
      wordCount: this.#options.layout.wordCount,
      limit,
    };
  }
}

/** A variable or network, with the values seen so far. */
interface Counted {
  readonly part: ReturnType<typeof occupancyOf>["variables"][number];
  readonly values: DistinctValues;
}
