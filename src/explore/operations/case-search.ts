/**
 * Explores one pair or one retry, and compares each of its outcomes with the serial ones. Runs that only an unexplained
 * outcome calls for are made when the search meets one, and the search then starts again.
 */

import type { ExploreOutcome, SavedFailure, Violation } from "../outcome/outcome.ts";
import type { RunEnd } from "../scenario/staging.ts";
import type { Explored } from "../search/exploration.ts";
import { type Comparison, compare } from "./comparison.ts";
import type { DerivedSystems } from "./derived-systems.ts";
import { GeneratedValues, type Schemas } from "./generated-values.ts";
import { distinct } from "./lists.ts";
import type { CaseSubject, IgnoredData, OperationCase, Race, SerialResult } from "./outcome.ts";
import { violationOf } from "./race-text.ts";
import { failureOf } from "./results.ts";
import type { OutcomeReader, RunOutcome } from "./run-outcome.ts";
import { type SerialFailure, SerialRuns } from "./serial-runs.ts";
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

const absencesIn = ({ ignored }: Comparison): number => ignored.filter(({ reason }) => reason === "absent").length;

export class CaseSearch {
  readonly #input: CaseInput;
  /** The nodes of the operations. */
  readonly #nodes: readonly string[];
  readonly #isRetry: boolean;
  readonly #serial: SerialRuns;
  readonly #ignored: IgnoredData[] = [];
  /** By the message of its violation. */
  readonly #races = new Map<string, Race>();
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
    const { subject, isAccepted, reader } = this.#input;
    const { outcome, thrown, serialOrder }: Explored & Partial<SerialFailure> = await this.#search();
    const race = outcome.verdict === "violated" ? this.#races.get(outcome.counterexample.violation.message) : undefined;
    const unreadable = Array.from(reader.unreadable, (path): IgnoredData => ({ path, reason: "unreadable" }));
    const found = {
      ...subject,
      outcome: this.#withSerialNotes(outcome),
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
    for (;;)
      try {
        return await systems.explore({ kind: subject.kind, nodes, isForRetry, saved: replay, judge: this.#judge });
      } catch (thrown) {
        if (!(thrown instanceof MissingRuns)) throw thrown;
        const stopped = await thrown.make();
        if (stopped) return stopped;
      }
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
        return { serial, refused, ...compare({ ...actual, entries }, serial, reader.initial, this.#generated!) };
      });
    const [nearest] = comparisons.sort(
      (one, other) => one.differences.length - other.differences.length || absencesIn(one) - absencesIn(other),
    );
    const { serial, refused, differences, ignored } = nearest!;
    // Only the repeated runs show whether an absent entry holds a random value.
    if (differences.length > 0 || absencesIn(nearest!) > 0) this.#requireRuns(orders);
    const named = (path: string) => path.replace(/^[^.]+/, (owner) => reader.nameOf(owner));
    this.#ignored.push(...ignored.map(({ path, reason }) => ({ path: named(path), reason })));
    if (differences.length === 0) {
      this.#ignored.push(...refused.map((node): IgnoredData => ({ path: reader.nameOf(node), reason: "conflict" })));
      return undefined;
    }
    const race = {
      nearest: serial.order,
      differences: differences.map((one) => (one.ignore === undefined ? one : { ...one, ignore: named(one.ignore) })),
    };
    const violation = violationOf(subject, race);
    this.#races.set(violation.message, race);
    return violation;
  };

  /** The serial orders that may explain an outcome. An operation with a conflict may have had no effect. */
  #ordersFor({ results }: RunOutcome): readonly (readonly string[])[] {
    const nodes = this.#nodes;
    if (this.#isRetry) return [nodes];
    const refused = nodes.filter((node) => results.get(node)?.status === conflictStatus);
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
