/**
 * Explores one pair or one retry, and compares each of its outcomes with the serial ones. Runs that only an unexplained
 * outcome calls for are made when the search meets one, and the search then starts again.
 */

import type { ExploreOutcome, SavedFailure, Violation } from "../outcome/outcome.ts";
import { headlineOf } from "../outcome/violations.ts";
import type { RunEnd } from "../scenario/staging.ts";
import type { Explored } from "../search/exploration.ts";
import { compare } from "./comparison.ts";
import { countersIn, entryPathOf, numbersIn } from "./counters.ts";
import type { DerivedSystems } from "./derived-systems.ts";
import { eventOrderOf } from "./event-order.ts";
import { GeneratedValues, type MaskedEntry, type Schemas } from "./generated-values.ts";
import { distinct, without } from "./lists.ts";
import type { CaseSubject, IgnoredData, OperationCase, Race, SerialResult } from "./outcome.ts";
import { violationOf } from "./race-text.ts";
import { failureOf, impliedStatusOf } from "./results.ts";
import type { Entry, OutcomeReader, RunOutcome } from "./run-outcome.ts";
import { type Probe, type SerialFailure, SerialRuns } from "./serial-runs.ts";
import { ignoredKeyOf } from "./summary.ts";

export interface CaseInput {
  readonly subject: CaseSubject;
  readonly isAccepted: boolean;
  readonly systems: DerivedSystems;
  readonly reader: OutcomeReader;
  readonly schemas: Schemas;
  /** A failure to replay, and the order of its serial run if it happened in one. */
  readonly saved: (SavedFailure & { readonly serialOrder?: readonly string[] | undefined }) | undefined;
}

export interface ExploredCase {
  readonly found: Omit<OperationCase, "seconds">;
  /** What the user's code threw, if that is the violation. */
  readonly thrown?: unknown;
}

/** Ends a search that needs further serial runs. */
class MissingRuns {
  readonly make: () => Promise<SerialFailure | undefined>;

  constructor(make: MissingRuns["make"]) {
    this.make = make;
  }
}

const conflictStatus = 409;

export class CaseSearch {
  readonly #input: CaseInput;
  /** The nodes of the operations. */
  readonly #nodes: readonly string[];
  readonly #isRetry: boolean;
  readonly #serial: SerialRuns;
  readonly #ignored: IgnoredData[] = [];
  /** By the message of its violation. */
  readonly #races = new Map<string, Race>();
  /** The races in which only the results of the operations differ. */
  readonly #resultRaces = new Set<Race>();
  /** Set once the search has found one of those, and looks only for a difference in data. */
  #resultRace: Race | undefined;
  #generated: GeneratedValues | undefined;

  constructor(input: CaseInput) {
    const { subject, systems, reader } = input;
    const [first, second] = subject.operations as [string, string?];
    this.#input = input;
    this.#nodes = first === second ? [first, systems.twins.get(first)!] : subject.operations;
    this.#isRetry = subject.kind === "retry";
    this.#serial = new SerialRuns(systems, reader, this.#isRetry);
  }

  async run(): Promise<ExploredCase> {
    const { subject, isAccepted, systems, reader } = this.#input;
    const starts = systems.beginCase();
    const { outcome, thrown, serialOrder }: Explored & Partial<SerialFailure> = await this.#search();
    const race = this.#raceOf({ outcome });
    const unreadable = Array.from(reader.unreadable, (path): IgnoredData => ({ path, reason: "unreadable" }));
    const found = {
      ...subject,
      outcome: this.#withSerialNotes({ ...outcome, statistics: { ...outcome.statistics, ...starts.statistics } }),
      ...(serialOrder && { serialOrder }),
      ...(race && { race }),
      isAccepted,
      ignored: distinct([...this.#ignored, ...unreadable], ignoredKeyOf),
      usedIgnores: [...reader.usedIgnores],
      serialResults: this.#serialResults(),
    };
    return { found, thrown };
  }

  async #search(): Promise<Explored | SerialFailure> {
    const { subject, systems, reader, schemas, saved } = this.#input;
    const [nodes, isForRetry] = [this.#nodes, this.#isRetry];
    if (saved?.serialOrder) {
      const { serialOrder } = saved;
      const replayed = await systems.explore({
        kind: "serial",
        nodes: serialOrder,
        isForRetry,
        saved,
        judge: () => undefined,
      });
      return { ...replayed, serialOrder };
    }
    for (const order of isForRetry ? [nodes] : [nodes, nodes.toReversed()]) {
      const failure = await this.#serial.add(order);
      if (failure) return failure;
    }
    const [{ failure } = {}] = isForRetry ? this.#serialResults() : [];
    if (failure) return this.#unretried(failure);
    this.#generated = new GeneratedValues(schemas, reader.initial);
    // Times are compared, so a replay starts when the serial runs do.
    const replay = saved && { ...saved, now: this.#serial.passed[0]!.outcome.bounds.now, dataTime: undefined };
    const first = await this.#searchConcurrent(replay);
    const race = this.#raceOf(first);
    if (saved || !race || !this.#resultRaces.has(race)) return first;
    // A harmless difference in a status must not hide a race that damages the data.
    this.#resultRace = race;
    const second = await this.#searchConcurrent(undefined);
    if (this.#raceOf(second)) return second;
    const { outcome } = second;
    if (outcome.verdict === "holds") return first;
    const reason =
      outcome.verdict === "violated"
        ? outcome.counterexample.violation.message
        : outcome.verdict === "error"
          ? outcome.message
          : outcome.reason;
    const warning = `in ${subject.name}, the search for a difference in data has ended early: ${headlineOf(reason)}`;
    return { ...first, outcome: { ...first.outcome, warnings: [...first.outcome.warnings, warning] } };
  }

  async #searchConcurrent(saved: SavedFailure | undefined): Promise<Explored | SerialFailure> {
    const { subject, systems } = this.#input;
    const [nodes, isForRetry] = [this.#nodes, this.#isRetry];
    for (;;)
      try {
        return await systems.explore({ kind: subject.kind, nodes, isForRetry, saved, judge: this.#judge });
      } catch (thrown) {
        if (!(thrown instanceof MissingRuns)) throw thrown;
        const stopped = await thrown.make();
        if (stopped) return stopped;
      }
  }

  #raceOf({ outcome }: Explored): Race | undefined {
    return outcome.verdict === "violated" ? this.#races.get(outcome.counterexample.violation.message) : undefined;
  }

  #unretried(failure: string): SerialFailure {
    const undecided = {
      verdict: "inconclusive",
      cause: "allRejected",
      reason: `without a retry, ${this.#nodes[0]} ${failure}`,
      advice: "create what the operation needs in `prepare`, or in the `setup` of a store",
    } as const;
    return { outcome: { ...this.#serial.passed[0]!.outcome, ...undecided }, serialOrder: this.#nodes };
  }

  readonly #judge = (end: RunEnd): Violation | undefined => {
    const { subject, reader, isAccepted } = this.#input;
    if (isAccepted) return undefined;
    this.#ignored.push(...end.serversWithExpiredKeys.map((path): IgnoredData => ({ path, reason: "expired" })));
    const actual = reader.read(end, this.#nodes, !this.#isRetry);
    const orders = this.#ordersFor(actual);
    const comparisons = this.#serial.outcomes
      .filter(({ order }) => orders.some((one) => String(one) === String(order)))
      // A serial run with a fault can lose an update too, as when a key expires between the operations.
      .filter(({ hasFaults }) => actual.hasFaults || !hasFaults)
      .map((serial) => {
        const refused = this.#nodes.filter((node) => !serial.order.includes(node));
        const entries = actual.entries.filter(({ owner }) => !refused.includes(owner));
        const compared = (keeps: (entry: Entry) => boolean) =>
          compare(
            { ...actual, entries: entries.filter(keeps) },
            { ...serial, entries: serial.entries.filter(keeps) },
            reader,
            this.#generated!,
          );
        const whole = compared(() => true);
        const isData = ({ owner }: Entry) => !this.#nodes.includes(owner);
        const hasSameData = whole.differences.length === 0 || compared(isData).differences.length === 0;
        return { serial, refused, hasSameData, ...whole };
      });
    comparisons.sort(
      (one, other) => one.differences.length - other.differences.length || one.absent.length - other.absent.length,
    );
    const sameData = comparisons.filter(({ hasSameData }) => hasSameData);
    const { serial, refused, differences, ignored, absent } = (this.#resultRace && sameData[0]) ?? comparisons[0]!;
    // Only the repeated runs show whether an absent entry holds a random value.
    if (differences.length > 0 || absent.length > 0) this.#requireRuns(orders);
    const isExplained = differences.length === 0 || (this.#resultRace !== undefined && sameData.length > 0);
    if (isExplained && this.#findsCounter(absent)) return this.#judge(end);
    const named = (path: string) => path.replace(/^[^.]+/, (owner) => reader.nameOf(owner));
    this.#ignored.push(...ignored.map(({ path, reason }) => ({ path: named(path), reason })));
    let found = differences;
    if (isExplained && !this.#isRetry) {
      const { difference, reordered } = eventOrderOf(
        actual,
        comparisons,
        reader.initial,
        this.#generated!,
        this.#probe,
      );
      if (!difference) this.#ignored.push(...reordered.map((path): IgnoredData => ({ path, reason: "order" })));
      found = difference ? [difference] : [];
    }
    if (found.length === 0) {
      this.#ignored.push(...refused.map((node): IgnoredData => ({ path: reader.nameOf(node), reason: "conflict" })));
      return undefined;
    }
    const resultDifferences = without(this.#resultRace?.differences ?? [], found, ({ path, actual }) => path + actual);
    const race = {
      nearest: serial.order,
      differences: found.map((one) => (one.ignore === undefined ? one : { ...one, ignore: named(one.ignore) })),
      ...(resultDifferences.length > 0 && { resultDifferences }),
    };
    if (!isExplained && sameData.length > 0) this.#resultRaces.add(race);
    const violation = violationOf(subject, race);
    this.#races.set(violation.message, race);
    return violation;
  };

  /** Whether one of the guessed cache entries turns out to be a counter. */
  #findsCounter(absent: readonly MaskedEntry[]): boolean {
    const { reader, systems, subject } = this.#input;
    const paths = absent.flatMap(({ entry, value }) =>
      entry.cacheHint !== "declared" && numbersIn(value).length > 0 ? entryPathOf(entry) : [],
    );
    if (paths.length === 0) return false;
    const names = [...new Set(subject.operations)];
    const writers = this.#probe(names.map((name) => [name])).filter(({ entries }) =>
      without(entries, reader.initial, ({ key }) => key).some((entry) => paths.includes(entryPathOf(entry))),
    );
    for (const once of writers) {
      const [name] = once.order as [string];
      for (const twice of this.#probe([[name, systems.twins.get(name)!]]))
        for (const path of countersIn(once, twice, this.#generated!)) reader.counters.add(path);
    }
    return paths.some((path) => reader.counters.has(path));
  }

  /** Throws `MissingRuns` unless the runs have been made. */
  readonly #probe: Probe = (orders) => {
    const serial = this.#serial;
    const missing = orders.filter((order) => !serial.probes.has(String(order)));
    if (missing.length > 0) throw new MissingRuns(() => serial.probe(missing));
    return orders.flatMap((order) => serial.probes.get(String(order)) ?? []);
  };

  /** The serial orders that may explain an outcome. An operation with a conflict may have had no effect. */
  #ordersFor({ results }: RunOutcome): readonly (readonly string[])[] {
    const nodes = this.#nodes;
    if (this.#isRetry) return [nodes];
    const refused = nodes.filter((node) => impliedStatusOf(results.get(node) ?? {}) === conflictStatus);
    const alone = refused.map((node) => nodes.filter((other) => other !== node));
    return [nodes, nodes.toReversed(), ...alone, ...(refused.length > 1 ? [[]] : [])];
  }

  /** Throws `MissingRuns` unless these orders have been run and repeated. */
  #requireRuns(orders: readonly (readonly string[])[]): void {
    const serial = this.#serial;
    if (orders.some((order) => !serial.has(order)))
      throw new MissingRuns(async () => {
        // If one operation can lose a conflict, the other usually can too.
        const wanted = distinct([...orders, ...this.#nodes.map((node) => [node])], String);
        for (const order of wanted.filter((one) => !serial.has(one))) {
          const failure = await serial.add(order);
          if (failure) return failure;
        }
        return undefined;
      });
    if (serial.hasUnrepeated) throw new MissingRuns(() => serial.repeat(this.#generated!));
  }

  #serialResults(): readonly SerialResult[] {
    const all = this.#serial.outcomes.flatMap(({ results }) =>
      [...results].flatMap(([node, result]) =>
        result ? { operation: this.#input.reader.nameOf(node), failure: failureOf(result) } : [],
      ),
    );
    const successesFirst = all.toSorted((one, other) => Number(Boolean(one.failure)) - Number(Boolean(other.failure)));
    return distinct(successesFirst, ({ operation }) => operation).map(({ operation, failure }) => ({
      operation,
      ...(failure && { failure }),
    }));
  }

  #withSerialNotes(outcome: ExploreOutcome): ExploreOutcome {
    const warnings = [...outcome.warnings, ...(outcome.verdict === "violated" ? this.#serial.warnings : [])];
    if (!this.#isRetry) return { ...outcome, warnings };
    // The faults and the retries are Lockstep's own, so advice about them does not apply.
    const { omissions = [], ...rest } = outcome;
    const own = omissions.filter(({ kind }) => kind === "downtime" && this.#input.systems.hasOneService);
    const kept = omissions.filter((one) => !own.includes(one));
    return {
      ...rest,
      ...(kept.length > 0 && { omissions: kept }),
      assumptions: outcome.assumptions.filter((text) => !own.some(({ message }) => message === text)),
      warnings: warnings.filter((text) => !text.startsWith("`faults.")),
    };
  }
}
