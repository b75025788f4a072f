/**
 * The finite domains that lock-step explores for the readings of one node. What a reading may be depends only on the
 * node's `ReadingHistory`, which is part of its state, and on the model's clock.
 *
 * Readings are fields of an input, and not functions such as `me.now()`, because the search calls code in any order and
 * caches the results. The author states each domain, since no finite set of times is complete. Each node has its own
 * clock, so independent steps stay independent, and any skew is explored.
 */
import { cached, distinct } from "../../../base/support/index.ts";
import type { MapValue, State } from "../../../checker/interpreter/index.ts";
import type { Model, Variable } from "../../../language/ir/index.ts";
import type { NodeContext, Processes } from "../../protocol/definition/index.ts";
import {
  canonicalText,
  type FieldReadings,
  type Reading,
  type ReadingDomain,
  type Readings,
  type ReadingValues,
  readingsByInput,
  resolveReadings,
} from "../../protocol/runtime/index.ts";
import type { Bound } from "../model/bound.ts";
import type { Membership } from "./membership.ts";

/** What a node has read so far. It survives crashes, and the code cannot see it. */
export interface ReadingHistory {
  /** The last time that the node read from a list of instants. */
  readonly time: number;
  /** The number of nonces that the node has used. */
  readonly nonces: number;
  /** The ids of the hidden requests that it has accepted, and may have deferred. Undefined unless they are recorded. */
  readonly requested?: readonly number[] | undefined;
}

export const nothingRead: ReadingHistory = { time: 0, nonces: 0 };

type ModelClock = Extract<Reading, { readonly clock: string }>;

const isModelClock = (reading: Reading): reading is ModelClock =>
  "clock" in reading && typeof reading.clock === "string";

const withoutReadings: readonly undefined[] = [undefined];

export class NodeReadings {
  readonly of: (type: string) => FieldReadings;
  readonly isEmpty: boolean;
  readonly hasClock: boolean;
  /** The names of the model's variables that the node reads as clocks. */
  readonly clockVariables: readonly string[];
  /** The types of the inputs that the code has received with readings. */
  readonly tried = new Set<string>();
  readonly #all: FieldReadings;
  readonly #me: NodeContext;
  readonly #model: Model;
  readonly #modelClocks: readonly ModelClock[];
  readonly #choices = new Map<string, readonly ReadingValues[]>();

  constructor({ readings: declared }: Processes[string], me: NodeContext, model: Model) {
    const readings = resolveReadings(declared, me);
    this.#all = entriesOf(readings);
    const all = this.#all.map(([, reading]) => reading);
    this.of = readingsByInput(readings);
    this.isEmpty = all.length === 0;
    this.hasClock = all.some((reading) => "clock" in reading);
    this.#modelClocks = all.filter(isModelClock);
    this.clockVariables = this.#modelClocks.map(({ clock }) => clock);
    this.#me = me;
    this.#model = model;
  }

  /** Returns every combination of values for an input. An input without readings has one: `undefined`. */
  choices(type: string, history: ReadingHistory, state: State): readonly (ReadingValues | undefined)[] {
    const fields = this.of(type);
    if (fields.length === 0) return withoutReadings;
    const clock = fields.find(([, reading]) => "clock" in reading)?.[1];
    const times = clock ? this.#timesOf(clock, history, state) : [0];
    return cached(this.#choices, `${times} ${history.nonces} ${type}`, () =>
      times.flatMap((time) =>
        this.domains(type, { ...history, time }).reduce<readonly ReadingValues[]>(
          (rows, [field, values]) => rows.flatMap((row) => values.map((value) => ({ ...row, [field]: value }))),
          [{}],
        ),
      ),
    );
  }

  /** Returns the possible values of each field of an input at the given time. */
  domains(type: string, { time, nonces }: ReadingHistory): readonly (readonly [string, readonly unknown[]])[] {
    let next = nonces;
    return this.of(type).map(([field, reading]) => [
      field,
      "clock" in reading ? [time] : "nonce" in reading ? [this.#nonce(++next)] : randomValuesOf(reading),
    ]);
  }

  /** Returns the readings that the code has received, in the order of their declaration. */
  triedReadings(): FieldReadings {
    const tried = [...this.tried].flatMap((type) => this.of(type));
    return this.#all.filter(([field, reading]) => tried.some((one) => one[0] === field && one[1] === reading));
  }

  /** Returns the latest time that the model's clocks show for this node, or 0 if it reads none. */
  modelTime(state: State): number {
    return Math.max(0, ...this.#modelClocks.map((clock) => this.#timeOf(clock, state)));
  }

  /** Returns the history after a step. `usesNonces` says whether its result changes if its nonces are these instead. */
  historyAfter(
    type: string,
    history: ReadingHistory,
    values: ReadingValues,
    usesNonces: (others: ReadingValues) => boolean,
  ): ReadingHistory {
    const fields = this.of(type);
    const clock = fields.find(([, reading]) => "clock" in reading && !isModelClock(reading));
    const nonces = fields.filter(([, reading]) => "nonce" in reading);
    const others = Object.fromEntries(nonces.map(([field], at) => [field, this.#nonce(-at)]));
    return {
      ...history,
      time: clock ? (values[clock[0]] as number) : history.time,
      nonces: history.nonces + (nonces.length > 0 && usesNonces(others) ? nonces.length : 0),
    };
  }

  /** Returns the bound that a step exceeds by the nonces that it uses, if any. */
  exceededBound(type: string, before: ReadingHistory, after: ReadingHistory): Bound | undefined {
    if (after.nonces === before.nonces) return undefined;
    for (const [, reading] of this.of(type))
      if ("nonce" in reading && after.nonces > reading.nonce)
        return cached(nonceBounds, reading.nonce, () => ({ text: `\`nonce: ${reading.nonce}\``, settings: [] }));
    return undefined;
  }

  #nonce = (count: number): string => `${this.#me.name}#${count}`;

  #timesOf(reading: Reading, { time }: ReadingHistory, state: State): readonly number[] {
    if (isModelClock(reading)) return [this.#timeOf(reading, state)];
    const later = (reading as { readonly clock: readonly number[] }).clock.filter((instant) => instant >= time);
    return later.length > 0 ? later : [time];
  }

  #timeOf({ clock, unit = 1 }: ModelClock, state: State): number {
    const value = state.get(globalVariable(this.#model, clock)!);
    return unit * Number(typeof value === "number" ? value : (value as MapValue).entries.get(this.#me.name));
  }
}

/** Bounds are compared by identity, and nodes with the same limit share one. */
const nonceBounds = new Map<number, Bound>();

export const globalVariable = ({ variables }: Model, wanted: string): Variable | undefined =>
  variables.find(
    ({ name, process, role, storage }) => name === wanted && !process && role === "field" && storage !== "ghost",
  );

const entriesOf = (readings: Readings): FieldReadings => Object.values(readings).flatMap((one) => Object.entries(one));

function randomValuesOf(reading: Reading): readonly unknown[] {
  if (!("integer" in reading))
    return "oneOf" in reading ? reading.oneOf : "fraction" in reading ? reading.fraction : [];
  const [low = 0, high = 0] = reading.integer;
  return reading.samples ?? Array.from({ length: high - low + 1 }, (_, at) => low + at);
}

/** Lists the distinct readings that were tried, for the verdict. `members` and `nodes` are in the same order. */
export function readingDomainsOf(
  members: readonly Membership[],
  nodes: readonly { readonly readings: NodeReadings }[],
): readonly ReadingDomain[] {
  const all = members.flatMap(({ code }, at) =>
    nodes[at]!.readings.triedReadings().map(([field, reading]) => ({
      process: code,
      field,
      values: domainText(reading),
    })),
  );
  return distinct(all, JSON.stringify);
}

function domainText(reading: Reading): string {
  if (isModelClock(reading)) return `the model's ${reading.clock} × ${reading.unit ?? 1} ms`;
  if ("clock" in reading) return `${reading.clock.join(", ")} ms`;
  if ("nonce" in reading) return `at most ${reading.nonce === 1 ? "1 nonce" : `${reading.nonce} nonces`} per node`;
  if ("oneOf" in reading) return reading.oneOf.map((value) => canonicalText(value, "a reading")).join(", ");
  if ("fraction" in reading) return `${reading.fraction.join(", ")} of [0, 1)`;
  const range = reading.integer.join("..");
  return reading.samples ? `${reading.samples.join(", ")} of ${range}` : range;
}
