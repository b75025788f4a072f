/** Decides whether the outcome of a concurrent run is a race, or asks for the serial runs that it needs to decide that. */

import { distinct, without } from "../../base/support/index.ts";
import { type Comparison, compare } from "./comparison.ts";
import { countersIn, numbersIn } from "./counters.ts";
import { eventOrderOf, type Probe } from "./event-order.ts";
import type { MaskedEntry } from "./generated-values.ts";
import type { IgnoredData, OutcomeDifference, Race } from "./outcome.ts";
import { impliedStatusOf } from "./results.ts";
import { type Entry, entryPathOf, type OutcomeReader, type RunOutcome } from "./run-outcome.ts";
import type { Order, SerialRuns } from "./serial-runs.ts";

/** Thrown if an outcome cannot be judged without further serial runs. */
export class MissingRuns {
  readonly make: () => Promise<void>;
  /** Set if the runs so far make the outcome look like this race. */
  readonly likelyRace: Race | undefined;

  constructor(make: MissingRuns["make"], likelyRace?: Race) {
    this.make = make;
    this.likelyRace = likelyRace;
  }
}

interface SerialComparison extends Comparison {
  readonly serial: RunOutcome;
  /** The nodes that the serial run lacks, because they have lost a conflict. */
  readonly refused: readonly string[];
  /** Whether at most the results of the operations differ. */
  readonly hasSameData: boolean;
}

const conflictStatus = 409;

export class RaceFinder {
  /** What the comparisons have left out. */
  readonly ignored: IgnoredData[] = [];
  /** The races in which only the results of the operations differ. */
  readonly resultRaces = new Set<Race>();
  /** Once it is set to one of those, only a difference in data is a race. */
  resultRace: Race | undefined;
  /** Whether only a serial run with more faults than the user's budget has explained some outcome. */
  hasUsedRenewedFaults = false;
  readonly #serial: SerialRuns;
  readonly #reader: OutcomeReader;
  readonly #twins: ReadonlyMap<string, string>;

  constructor(serial: SerialRuns, reader: OutcomeReader, twins: ReadonlyMap<string, string>) {
    this.#serial = serial;
    this.#reader = reader;
    this.#twins = twins;
  }

  /** Undefined if a serial run explains the outcome. Throws `MissingRuns` if it cannot tell yet. */
  raceOf(actual: RunOutcome): Race | undefined {
    const [runs, reader] = [this.#serial, this.#reader];
    const orders = this.#ordersFor(actual);
    const comparisons = this.#compare(actual, orders);
    const sameData = comparisons.filter(({ hasSameData }) => hasSameData);
    const { serial, refused, differences, ignored, absent } = (this.resultRace && sameData[0]) ?? comparisons[0]!;
    if (differences.length > 0 || absent.length > 0) {
      if (this.#findsOrders(actual, orders, comparisons) || runs.borrowRepetitions()) return this.raceOf(actual);
      // Only the repeated runs show whether an absent entry holds a random value.
      if (runs.hasUnrepeated && (absent.length > 0 || !runs.isPartlyRepeated))
        throw new MissingRuns(() => runs.repeatNext());
      if (absent.length > 0 && runs.hasPartialSearch) throw new MissingRuns(() => runs.complete());
    }
    const isExplained = differences.length === 0 || (this.resultRace !== undefined && sameData.length > 0);
    if (isExplained && this.#findsCounter(actual, absent)) return this.raceOf(actual);
    const events =
      isExplained && actual.order.length > 1
        ? eventOrderOf(actual, comparisons, reader.initial, runs.generated, this.#probe)
        : undefined;
    const found = events?.difference ? [events.difference] : isExplained ? [] : differences;
    const race = found.length > 0 ? this.#raceWith(serial, found) : undefined;
    if (race && runs.isPartlyRepeated) throw new MissingRuns(() => runs.repeatNext(), race);
    if (race && runs.hasPartialSearch) throw new MissingRuns(() => runs.complete(), race);
    if (race && runs.needsRenewedFaults(actual)) throw new MissingRuns(() => runs.renewFaults(actual), race);
    this.ignored.push(...ignored.map(({ path, reason }) => ({ path: this.#named(path), reason })));
    if (race && !isExplained && sameData.length > 0) this.resultRaces.add(race);
    if (race) return race;
    if (serial.hasRenewedFaults) this.hasUsedRenewedFaults = true;
    for (const path of events?.reordered ?? []) this.ignored.push({ path, reason: "order" });
    for (const node of refused) this.ignored.push({ path: reader.nameOf(node), reason: "conflict" });
    return undefined;
  }

  /** The most similar serial outcome comes first. */
  #compare(actual: RunOutcome, orders: readonly Order[]): readonly SerialComparison[] {
    const isData = ({ owner }: Entry) => !actual.order.includes(owner);
    const comparisons = this.#serial
      .outcomesFor(actual)
      .filter(({ order }) => orders.some((one) => String(one) === String(order)))
      .map((serial) => {
        const refused = actual.order.filter((node) => !serial.order.includes(node));
        const entries = actual.entries.filter(({ owner }) => !refused.includes(owner));
        const compared = (keeps: (entry: Entry) => boolean) =>
          compare(
            { ...actual, entries: entries.filter(keeps) },
            { ...serial, entries: serial.entries.filter(keeps) },
            this.#reader,
            this.#serial.generated,
          );
        const whole = compared(() => true);
        const hasSameData = whole.differences.length === 0 || compared(isData).differences.length === 0;
        return { serial, refused, hasSameData, ...whole };
      });
    return comparisons.sort(
      (one, other) => one.differences.length - other.differences.length || one.absent.length - other.absent.length,
    );
  }

  #raceWith({ order }: RunOutcome, found: readonly OutcomeDifference[]): Race {
    const resultDifferences = without(this.resultRace?.differences ?? [], found, ({ path, actual }) => path + actual);
    return {
      nearest: order,
      differences: found.map((one) => (one.ignore === undefined ? one : { ...one, ignore: this.#named(one.ignore) })),
      ...(resultDifferences.length > 0 && { resultDifferences }),
    };
  }

  /** The path as the option `ignore` has it. */
  #named(path: string): string {
    return path.replace(/^[^.]+/, (owner) => this.#reader.nameOf(owner));
  }

  /** Whether one of the guessed cache entries turns out to be a counter. */
  #findsCounter({ order }: RunOutcome, absent: readonly MaskedEntry[]): boolean {
    const reader = this.#reader;
    const paths = absent.flatMap(({ entry, value }) =>
      entry.cacheHint !== "declared" && numbersIn(value).length > 0 ? entryPathOf(entry) : [],
    );
    if (paths.length === 0) return false;
    const names = [...new Set(order.map((node) => reader.nameOf(node)))];
    const writers = this.#probe(names.map((name) => [name])).filter(({ entries }) =>
      without(entries, reader.initial, ({ key }) => key).some((entry) => paths.includes(entryPathOf(entry))),
    );
    for (const once of writers) {
      const [name] = once.order as [string];
      for (const twice of this.#probe([[name, this.#twins.get(name)!]]))
        for (const path of countersIn(once, twice, this.#serial.generated)) reader.counters.add(path);
    }
    return paths.some((path) => reader.counters.has(path));
  }

  readonly #probe: Probe = (orders) => {
    const outcomes = this.#serial.probed(orders);
    if (!outcomes) throw new MissingRuns(() => this.#serial.probe(orders));
    return outcomes;
  };

  /** The serial orders that may explain an outcome. An operation with a conflict may have had no effect. */
  #ordersFor({ order: nodes, results }: RunOutcome): readonly Order[] {
    const { orders } = this.#serial;
    if (nodes.length === 1) return orders;
    const refused = nodes.filter((node) => impliedStatusOf(results.get(node) ?? {}) === conflictStatus);
    const alone = refused.map((node) => nodes.filter((other) => other !== node));
    return [...orders, ...alone, ...(refused.length > 1 ? [[]] : [])];
  }

  /** Whether an earlier case has searched orders that the comparisons lack. Throws `MissingRuns` if no case has. */
  #findsOrders(actual: RunOutcome, orders: readonly Order[], comparisons: readonly SerialComparison[]): boolean {
    const runs = this.#serial;
    if (orders.every((order) => comparisons.some(({ serial }) => String(serial.order) === String(order)))) return false;
    // If one operation can lose a conflict, the other usually can too.
    const wanted = distinct([...orders, ...actual.order.map((node) => [node])], String);
    if (wanted.every((order) => runs.has(order))) return true;
    throw new MissingRuns(async () => {
      for (const order of wanted) await runs.add(order);
    });
  }
}
