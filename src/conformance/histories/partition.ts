/**
 * The operations on one object of the history, and the search for an order of them. When there is an answer, only that is
 * kept.
 */

import { assert } from "../../base/source/index.ts";
import { type Anomaly, anomalyOf } from "./anomaly.ts";
import type { Datum } from "./datum.ts";
import type { Misfit, Operation } from "./operation.ts";
import { type Linearization, LinearizationSearch } from "./search.ts";
import { type Effect, isEffect, type SequentialObject } from "./sequential-object.ts";
import { layOutOperations, type Timetable } from "./timetable.ts";

/** One object of the history. */
export interface PartitionResult {
  /** Absent when the operations name no key. */
  readonly key?: Datum;
  readonly outcome: Linearization["outcome"];
  readonly operations: number;
  readonly pending: number;
  readonly configurations: number;
  /** Answers explained together, of how many. */
  readonly reached: number;
  readonly ends: number;
  /** Of an explained partition: an order that explains it. */
  readonly order: readonly Operation[];
  /** What each of them did: `read → 2`. */
  readonly texts: readonly string[];
  readonly violation?: Anomaly;
}

const stepsForBlame = 200_000;
const stepsForTelling = 5_000_000;

export class Partition {
  readonly misfits: readonly Misfit[];
  readonly ends: number;
  private readonly key: Datum | undefined;
  private readonly operations: readonly Operation[];
  private readonly object: SequentialObject;
  private readonly table: Timetable;
  private search: LinearizationSearch | undefined;
  private answer: PartitionResult | undefined;

  constructor(key: Datum | undefined, operations: readonly Operation[], object: SequentialObject) {
    this.key = key;
    this.operations = operations;
    this.object = object;
    const { timetable, misfits } = layOutOperations(operations, object, true);
    this.table = timetable;
    this.misfits = misfits;
    this.ends = operations.filter((operation) => operation.outcome === "ok").length;
  }

  get outcome(): Linearization["outcome"] {
    // An order counts only once it is confirmed.
    return this.answer?.outcome ?? (this.search?.outcome === "unexplainable" ? "unexplainable" : "unfinished");
  }

  get configurations(): number {
    return this.answer?.configurations ?? this.search?.configurations ?? 0;
  }

  /** Bytes that the search uses, roughly. */
  get bytes(): number {
    return this.search?.bytes ?? 0;
  }

  get reached(): number {
    return this.answer?.reached ?? answers(this.table, this.search?.deepest ?? 0);
  }

  advance(steps: number): void {
    this.search ??= new LinearizationSearch(this.table, this.object.initial, true);
    this.search.advance(steps);
    if (this.search.outcome !== "explained") return;
    const { table, object } = this;
    const order = this.search.progress.order.map((number) => table.operations[number] as Operation);
    confirm(order, table, object);
    const texts = order.map((operation) => meaningOf(operation, object).text);
    this.answer = { ...this.summary(), outcome: "explained", order, texts };
    this.search = undefined;
  }

  /** What is known so far, without further work. It is valid even if `advance` was ended from outside. */
  summary(): PartitionResult {
    return (
      this.answer ?? {
        ...(this.key === undefined ? {} : { key: this.key }),
        outcome: this.outcome,
        operations: this.operations.length,
        pending: this.operations.filter((operation) => operation.outcome === "pending").length,
        configurations: this.configurations,
        reached: this.reached,
        ends: this.ends,
        order: [],
        texts: [],
      }
    );
  }

  /** The summary, and the explanation of a violation, which takes further searches. */
  result(): PartitionResult {
    if (this.search?.outcome !== "unexplainable") return this.summary();
    const { found, table, exact } = this.blame(this.search);
    const { progress, states } = found;
    const violation = anomalyOf(progress, table, states, this.object, exact);
    return { ...this.summary(), reached: answers(table, progress.reached), violation };
  }

  /**
   * A search that looks ahead gives up before the operation that fails. Without looking it goes on to there, which shows
   * more of the history explained; where that takes too long, as far as it came. Then the search is done once more, and keeps
   * the dead ends that are to be told.
   */
  private blame(search: LinearizationSearch): {
    readonly found: LinearizationSearch;
    readonly table: Timetable;
    readonly exact: boolean;
  } {
    const { initial } = this.object;
    if (!search.looksAhead) {
      const found = new LinearizationSearch(this.table, initial, false, search.deepest);
      found.advance(stepsForTelling);
      return { found, table: this.table, exact: found.deepest === search.deepest };
    }
    const { timetable: table } = layOutOperations(this.operations, this.object, false);
    const plain = new LinearizationSearch(table, initial, false);
    plain.advance(stepsForBlame);
    assert(plain.outcome !== "explained", "what has no explanation has one without looking ahead");
    const found = new LinearizationSearch(table, initial, false, plain.deepest);
    found.advance(stepsForBlame);
    return { found, table, exact: plain.outcome === "unexplainable" };
  }
}

function meaningOf(operation: Operation, object: SequentialObject): Effect {
  const meaning = object.meaning(operation);
  assert(isEffect(meaning), "an operation that was placed means nothing");
  return meaning;
}

/** Deadlines that were passed are no answers. */
function answers({ byEnd, operations }: Timetable, passed: number): number {
  return byEnd.subarray(0, passed).reduce((sum, number) => sum + (operations[number]?.outcome === "ok" ? 1 : 0), 0);
}

/** An order that was found is followed once more, without the search's tables and shortcuts: what it claims must be so. */
function confirm(order: readonly Operation[], table: Timetable, object: SequentialObject): void {
  let state: Datum = object.initial;
  for (const operation of order) {
    const after = meaningOf(operation, object).apply(state);
    assert(after !== undefined, "an operation of the order that was found does not fit");
    state = after;
  }
  let earliestEnd = Number.POSITIVE_INFINITY;
  for (const operation of order.toReversed()) {
    assert(operation.begin < earliestEnd, "the order that was found puts an operation before one that was over");
    earliestEnd = Math.min(earliestEnd, operation.end);
  }
  const positions = new Map(order.map((operation, at) => [operation, at]));
  const positionOf = (number: number) => positions.get(table.operations[number] as Operation) ?? -1;
  const keepsChains = table.predecessor.every((before, at) => before < 0 || positionOf(before) < positionOf(at));
  assert(keepsChains, "the order that was found reverses two operations of a chain");
  const complete = table.operations.every((operation) => operation.outcome === "pending" || positions.has(operation));
  assert(complete && positions.size === order.length, "the order that was found is not complete");
}
