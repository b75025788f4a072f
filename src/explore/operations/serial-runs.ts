/**
 * The serial runs of one case: their outcomes, and the generated values that repeating them shows.
 *
 * Each run starts the application, so a case makes only those that it needs to explain its outcomes. It begins with a
 * partial search of each order, which has one base order and one speed of requests. While an outcome differs from theirs, it goes on in this sequence:
 *
 *     1. It borrows the repetitions that earlier cases have made of its operations, such as that of `pay + pay`.
 *     2. It repeats its own orders, one at a time. After the last, it drops the borrowed repetitions.
 *     3. It completes the searches that have left out a schedule.
 *     4. If the outcome has a fault, which may have hit both operations, it gives each of them the whole budget.
 *
 * A race needs all of these steps, so it does not depend on the earlier cases.
 *
 * Only repetitions of its own operations are borrowed: an id that one operation stores in a field would hide a race on
 * a quantity that another stores there. And only a fault that can hit both is given to each, or two failures would
 * excuse a rollback that erases the other operation's write.
 */

import { distinct } from "../../base/support/index.ts";
import { epoch } from "../runtime/index.ts";
import type { RunEnd } from "../scenario/staging.ts";
import type { Explored } from "../search/exploration.ts";
import type { DerivedSystems, Variant } from "./derived-systems.ts";
import { GeneratedValues, type Schemas } from "./generated-values.ts";
import type { SerialResult } from "./outcome.ts";
import { type Repetition, repeat } from "./repetition.ts";
import { failureOf } from "./results.ts";
import type { OutcomeReader, RunOutcome } from "./run-outcome.ts";

/** The nodes of some operations, which run one after the other. */
export type Order = readonly string[];

/** Thrown for a serial run that has not passed, so that its case has nothing to be compared with. */
export class SerialFailure {
  readonly explored: Explored;
  readonly order: Order;

  constructor(explored: Explored, order: Order) {
    this.explored = explored;
    this.order = order;
  }
}

/** Ends a search at its first outcome. */
class FirstOutcome {
  readonly outcome: RunOutcome;

  constructor(outcome: RunOutcome) {
    this.outcome = outcome;
  }
}

/** A search of one order that has passed. It has a reader of its own, since other cases may use it. */
interface SerialSearch {
  readonly explored: Explored;
  readonly reader: OutcomeReader;
  outcomes: readonly RunOutcome[];
  /** The first outcome without faults. */
  readonly plain: RunOutcome;
  /** Whether it has left out schedules, which may lead to further outcomes. */
  isPartial: boolean;
  repetition?: Repetition;
}

interface Knowledge {
  readonly generated: GeneratedValues;
  /** Whether it rests on some repetitions, but not on all of the case's own. */
  readonly isPartial: boolean;
}

/** A single run. It has no outcome if it has failed. */
interface Probed {
  readonly reader: OutcomeReader;
  readonly plain: RunOutcome | undefined;
}

/** The serial runs that involve at most one operation, by their orders. All pairs of that operation can use them. */
export class SharedRuns {
  readonly searches = new Map<string, SerialSearch>();
  readonly probes = new Map<string, Probed>();
}

export interface SerialInput {
  readonly systems: DerivedSystems;
  readonly reader: OutcomeReader;
  readonly schemas: Schemas;
  readonly shared: SharedRuns;
}

const dataKeyOf = ({ entries, hasFaults }: RunOutcome): string =>
  `${hasFaults} ${entries.map(({ key }) => key).sort()}`;

const startOf = ({ explored }: SerialSearch): number => explored.outcome.bounds.now ?? epoch;

export class SerialRuns {
  readonly #input: SerialInput;
  readonly #nodes: Order;
  readonly #isForRetry: boolean;
  readonly #shared: SharedRuns;
  /** By order. */
  readonly #searches = new Map<string, SerialSearch>();
  /** Those of the searches whose repetitions are in use. */
  readonly #repeated = new Set<SerialSearch>();
  /** Undefined until an outcome has differed. */
  #borrowed: readonly Repetition[] | undefined;
  #knowledge: Knowledge | undefined;
  /** The outcomes of step 4, by the faults whose budget it has renewed. */
  readonly #renewed = new Map<string, readonly RunOutcome[]>();

  /** `nodes` are those of the case's operations. A retry reads its outcomes in another way, and shares nothing. */
  constructor(input: SerialInput, nodes: Order, isForRetry: boolean) {
    this.#input = input;
    this.#nodes = nodes;
    this.#isForRetry = isForRetry;
    this.#shared = isForRetry ? new SharedRuns() : input.shared;
  }

  /** The orders of all operations of the case. */
  get orders(): readonly Order[] {
    return this.#isForRetry ? [this.#nodes] : [this.#nodes, this.#nodes.toReversed()];
  }

  get outcomes(): readonly RunOutcome[] {
    return this.#all.flatMap(({ outcomes }) => outcomes.map((outcome) => this.#input.reader.adopted(outcome)));
  }

  /** For each operation and the final read, whether it has succeeded in some run. */
  get results(): readonly SerialResult[] {
    const all = this.outcomes.flatMap(({ results }) =>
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

  /** The search of the first order. */
  get first(): Explored {
    return this.#all[0]!.explored;
  }

  get notes(): readonly string[] {
    return [...this.#repeated].flatMap(({ repetition }) => repetition!.note ?? []);
  }

  /** What the schema and the repetitions so far show. */
  get generated(): GeneratedValues {
    return this.#know().generated;
  }

  get hasUnrepeated(): boolean {
    return this.#repeated.size < this.#searches.size;
  }

  /** Whether `generated` rests on some of the repetitions only. */
  get isPartlyRepeated(): boolean {
    return this.#know().isPartial;
  }

  get hasPartialSearch(): boolean {
    return this.#all.some(({ isPartial }) => isPartial);
  }

  get #all(): readonly SerialSearch[] {
    return [...this.#searches.values()];
  }

  /** Searches `orders`. Like all methods that make runs, it may throw `SerialFailure`. */
  async begin(): Promise<void> {
    for (const order of this.orders) this.#keep(order, await this.#search(order, "partial"));
    // An operation may succeed only in a schedule that was left out.
    if (this.results.some(({ failure }) => failure)) await this.complete();
  }

  /** Whether the order has been searched, by this case or by an earlier one. */
  has(order: Order): boolean {
    const search = this.#searches.get(String(order)) ?? this.#shared.searches.get(String(order));
    if (search) this.#keep(order, search);
    return search !== undefined;
  }

  /** Searches an order that lacks some of the operations. */
  async add(order: Order): Promise<void> {
    if (!this.has(order)) this.#keep(order, await this.#search(order, "complete"));
  }

  /** Adds the schedules that the partial searches have left out. */
  async complete(): Promise<void> {
    for (const search of this.#all.filter(({ isPartial }) => isPartial)) {
      const { outcomes } = await this.#search(search.plain.order, "complete", search.reader);
      Object.assign(search, { outcomes, isPartial: false });
      this.#input.reader.adopt(search.reader);
    }
  }

  /** The outcomes that may explain a concurrent one. */
  outcomesFor(actual: RunOutcome): readonly RunOutcome[] {
    // A serial run with a fault can lose an update too, as when a key expires between the operations.
    if (!actual.hasFaults) return this.outcomes.filter(({ hasFaults }) => !hasFaults);
    const renewed = this.#renewed.get(String(this.#input.systems.sharedFaultsOf(actual))) ?? [];
    return [...this.outcomes, ...renewed.map((outcome) => this.#input.reader.adopted(outcome))];
  }

  needsRenewedFaults(actual: RunOutcome): boolean {
    const faults = this.#input.systems.sharedFaultsOf(actual);
    return actual.hasFaults && !this.#isForRetry && faults.length > 0 && !this.#renewed.has(String(faults));
  }

  /** Takes step 4. Its runs exceed the user's budget, so one that fails only ends the search of its order. */
  async renewFaults(actual: RunOutcome): Promise<void> {
    const { systems, reader } = this.#input;
    const mode = { isForRetry: false, isShared: true, renewedFaults: systems.sharedFaultsOf(actual) };
    const found: RunOutcome[] = [];
    for (const nodes of this.orders) {
      const judge = (end: RunEnd) => void found.push({ ...reader.read(end, nodes, true), hasRenewedFaults: true });
      const { outcome } = await systems.explore({ kind: "serial", nodes, judge, ...mode });
      if (outcome.verdict === "inconclusive") throw new SerialFailure({ outcome }, nodes);
    }
    const outcomes = distinct(found, (one) => one.order + dataKeyOf(one));
    this.#renewed.set(String(mode.renewedFaults), outcomes);
  }

  /** Returns whether there are any. Only the first call looks for them. */
  borrowRepetitions(): boolean {
    if (this.#borrowed) return false;
    const names = this.#nodes.map((node) => this.#input.reader.nameOf(node));
    this.#borrowed = [...this.#shared.searches.values()].flatMap(({ plain, repetition }) =>
      repetition && plain.order.every((node) => names.includes(this.#input.reader.nameOf(node))) ? repetition : [],
    );
    this.#knowledge = undefined;
    return this.#borrowed.length > 0;
  }

  /** Repeats the first order that has not been repeated. */
  async repeatNext(): Promise<void> {
    const search = this.#all.find((one) => !this.#repeated.has(one))!;
    const { plain, reader } = search;
    const run = (variant: Variant) => this.#run(plain.order, variant, reader);
    search.repetition ??= await repeat(plain, startOf(search), this.generated.sequences, run);
    this.#input.reader.adopt(reader);
    this.#repeated.add(search);
    this.#knowledge = undefined;
  }

  /** The outcome of one run of each order that does not fail. Undefined if `probe` has yet to make some of them. */
  probed(orders: readonly Order[]): readonly RunOutcome[] | undefined {
    const all = orders.map((order) => this.#probedFor(order));
    if (!all.every((one) => one !== undefined)) return undefined;
    for (const { reader } of all) this.#input.reader.adopt(reader);
    return all.flatMap(({ plain }) => (plain ? this.#input.reader.adopted(plain) : []));
  }

  /** Runs each order of one operation once, to see what it does. These outcomes explain no concurrent one. */
  async probe(orders: readonly Order[]): Promise<void> {
    for (const order of orders.filter((one) => !this.#probedFor(one))) {
      const reader = this.#input.reader.emptyCopy();
      const plain = await this.#run(order, { seed: 0, now: startOf(this.#all[0]!), shifted: [] }, reader);
      this.#shared.probes.set(String(order), { reader, plain });
    }
  }

  #probedFor(order: Order): Probed | undefined {
    return this.#shared.probes.get(String(order)) ?? this.#shared.searches.get(String(order));
  }

  #keep(order: Order, search: SerialSearch): void {
    if (this.#searches.has(String(order))) return;
    const { reader } = this.#input;
    this.#searches.set(String(order), search);
    if (new Set(order.map((node) => reader.nameOf(node))).size < 2) this.#shared.searches.set(String(order), search);
    reader.adopt(search.reader);
    this.#knowledge = undefined;
  }

  #know(): Knowledge {
    this.#knowledge ??= this.#combineRepetitions();
    return this.#knowledge;
  }

  /**
   * Some of the repetitions count only if they cover the other orders, because only its own repetition shows which texts
   * of an order are constant. Suppose that `renew` stores a random token, and `revoke` stores "revoked" in its place: a
   * repetition that ends with `renew` makes that text look random too.
   */
  #combineRepetitions(): Knowledge {
    const { schemas, reader } = this.#input;
    const from = (repetitions: readonly Repetition[]) => new GeneratedValues(schemas, reader.initial, repetitions);
    const own = Array.from(this.#repeated, ({ repetition }) => repetition!);
    if (!this.hasUnrepeated) return { generated: from(own), isPartial: false };
    const some = [...own, ...(this.#borrowed ?? [])];
    const generated = from(some);
    const isCovered = (search: SerialSearch) =>
      this.#repeated.has(search) || generated.hasSeenRandomValuesOf(search.plain);
    return some.length > 0 && this.#all.every(isCovered)
      ? { generated, isPartial: true }
      : { generated: from([]), isPartial: false };
  }

  async #search(
    order: Order,
    extent: "partial" | "complete",
    reader = this.#input.reader.emptyCopy(),
  ): Promise<SerialSearch> {
    const isForRetry = this.#isForRetry;
    const found: RunOutcome[] = [];
    const judge = (end: RunEnd) => void found.push(reader.read(end, order, !isForRetry));
    let isPartial = false;
    const onLeftOut = () => {
      isPartial = true;
    };
    const mode = extent === "partial" ? { onLeftOut } : { isShared: true };
    const explored = await this.#input.systems.explore({ kind: "serial", nodes: order, isForRetry, judge, ...mode });
    const { outcome } = explored;
    // An operation that does nothing by itself still has an outcome.
    if (outcome.verdict !== "holds" && !("cause" in outcome && outcome.cause === "nothingHappened"))
      throw new SerialFailure(explored, order);
    const plain = found.find(({ hasFaults }) => !hasFaults);
    const [unfinished] = [...(plain?.results ?? [])].find(([, result]) => !result) ?? [];
    if (!plain || unfinished !== undefined) {
      const reason = `${unfinished ?? "the run"} has not ended by the time \`until\``;
      const advice = "check that what it waits for can happen; if it only needs more time, raise `until`";
      const undecided = { verdict: "inconclusive", cause: "noEnd", reason, advice } as const;
      throw new SerialFailure({ outcome: { ...outcome, ...undecided } }, order);
    }
    return { explored, reader, outcomes: distinct(found, dataKeyOf), plain, isPartial };
  }

  /** Undefined if the run fails. It throws `SerialFailure` only for a limit or an interrupt. */
  async #run(order: Order, variant: Variant, reader: OutcomeReader): Promise<RunOutcome | undefined> {
    const isForRetry = this.#isForRetry;
    const judge = (end: RunEnd): never => {
      throw new FirstOutcome(reader.read(end, order, !isForRetry));
    };
    const derivation = { kind: "serial", nodes: order, isForRetry, variant, isShared: true, judge } as const;
    try {
      const { outcome } = await this.#input.systems.explore(derivation);
      if (outcome.verdict === "inconclusive") throw new SerialFailure({ outcome }, order);
      return undefined;
    } catch (thrown) {
      if (thrown instanceof FirstOutcome) return thrown.outcome;
      throw thrown;
    }
  }
}
