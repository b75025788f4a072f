/**
 * The operations on one object (key) of a history, and the search for their linearization. Once a linearization is
 * found, the search state is released.
 */

import { assert } from "../../base/support/index.ts";
import { type Anomaly, anomalyOf } from "./anomaly.ts";
import type { Datum } from "./datum.ts";
import type { IsolationAnomaly } from "./isolation-levels.ts";
import type { InvalidOperation, Operation } from "./operation.ts";
import { layOutOperations, type OperationTable } from "./operation-table.ts";
import { type Linearization, LinearizationSearch } from "./search.ts";
import { type Effect, isEffect, type SequentialObject } from "./sequential-object.ts";

/** The result for one object of the history. */
export interface PartitionResult {
  /** Absent when the operations name no key. */
  readonly key?: Datum;
  readonly outcome: Linearization["outcome"];
  readonly operations: number;
  readonly pending: number;
  readonly configurations: number;
  /** The number of completions linearized, and their total. */
  readonly reached: number;
  readonly ends: number;
  /** The linearization, if one was found. */
  readonly order: readonly Operation[];
  /** A description of each operation in `order`, such as `read → 2`. */
  readonly texts: readonly string[];
  readonly violation?: Anomaly;
  /** Set, along with `violation`, if the dependency graph found the violation. */
  readonly anomaly?: IsolationAnomaly;
}

/** The public members of `Partition`. */
export type PartitionCheck = Pick<Partition, keyof Partition>;

const maxStepsToLocate = 200_000;
const maxStepsToExplain = 5_000_000;

export class Partition {
  readonly misfits: readonly InvalidOperation[];
  readonly ends: number;
  readonly #key: Datum | undefined;
  readonly #operations: readonly Operation[];
  readonly #object: SequentialObject;
  readonly #table: OperationTable;
  #search: LinearizationSearch | undefined;
  #answer: PartitionResult | undefined;

  constructor(key: Datum | undefined, operations: readonly Operation[], object: SequentialObject) {
    this.#key = key;
    this.#operations = operations;
    this.#object = object;
    const { table, misfits } = layOutOperations(operations, object, true);
    this.#table = table;
    this.misfits = misfits;
    this.ends = operations.filter((operation) => operation.outcome === "ok").length;
  }

  get outcome(): Linearization["outcome"] {
    // A linearization counts only after it has been verified.
    return this.#answer?.outcome ?? (this.#search?.outcome === "unexplainable" ? "unexplainable" : "unfinished");
  }

  get configurations(): number {
    return this.#answer?.configurations ?? this.#search?.configurations ?? 0;
  }

  /** The approximate memory used by the search. */
  get bytes(): number {
    return this.#search?.bytes ?? 0;
  }

  get reached(): number {
    return this.#answer?.reached ?? countCompletions(this.#table, this.#search?.deepest ?? 0);
  }

  advance(steps: number): void {
    this.#search ??= new LinearizationSearch(this.#table, this.#object.initial, true);
    this.#search.advance(steps);
    if (this.#search.outcome !== "explained") return;
    const table = this.#table;
    const object = this.#object;
    const order = this.#search.progress.order.map((number) => table.operations[number] as Operation);
    verifyLinearization(order, table, object);
    const texts = order.map((operation) => meaningOf(operation, object).text);
    this.#answer = { ...this.summary(), outcome: "explained", order, texts };
    this.#search = undefined;
  }

  /** Returns the result so far without further work. It is valid even if `advance` was cancelled. */
  summary(): PartitionResult {
    return (
      this.#answer ?? {
        ...(this.#key === undefined ? {} : { key: this.#key }),
        outcome: this.outcome,
        operations: this.#operations.length,
        pending: this.#operations.filter((operation) => operation.outcome === "pending").length,
        configurations: this.configurations,
        reached: this.reached,
        ends: this.ends,
        order: [],
        texts: [],
      }
    );
  }

  /** Returns the summary plus an explanation of any violation, which requires further searches. */
  result(): PartitionResult {
    if (this.#search?.outcome !== "unexplainable") return this.summary();
    const { found, table, exact } = this.#locateFailure(this.#search);
    const { progress, states } = found;
    const violation = anomalyOf(progress, table, states, this.#object, exact);
    return { ...this.summary(), reached: countCompletions(table, progress.reached), violation };
  }

  /**
   * Locates the violation. A search with lookahead prunes before it reaches the failing operation, so search again
   * without lookahead to linearize a longer prefix, up to a step limit. Then repeat that search to collect the dead
   * ends to report.
   */
  #locateFailure(search: LinearizationSearch): {
    readonly found: LinearizationSearch;
    readonly table: OperationTable;
    readonly exact: boolean;
  } {
    const { initial } = this.#object;
    if (!search.looksAhead) {
      const found = new LinearizationSearch(this.#table, initial, false, search.deepest);
      found.advance(maxStepsToExplain);
      return { found, table: this.#table, exact: found.deepest === search.deepest };
    }
    const { table } = layOutOperations(this.#operations, this.#object, false);
    const plain = new LinearizationSearch(table, initial, false);
    plain.advance(maxStepsToLocate);
    assert(
      plain.outcome !== "explained",
      "the search without lookahead linearized a history that the search with lookahead rejected",
    );
    const found = new LinearizationSearch(table, initial, false, plain.deepest);
    found.advance(maxStepsToLocate);
    return { found, table, exact: plain.outcome === "unexplainable" };
  }
}

function meaningOf(operation: Operation, object: SequentialObject): Effect {
  const meaning = object.meaning(operation);
  assert(isEffect(meaning), "a linearized operation has no effect defined");
  return meaning;
}

/** Counts the real completions among the first `passed` ends, excluding inferred deadlines. */
function countCompletions({ byEnd, operations }: OperationTable, passed: number): number {
  return byEnd.subarray(0, passed).reduce((sum, number) => sum + (operations[number]?.outcome === "ok" ? 1 : 0), 0);
}

/** Verifies a linearization by replaying it independently of the search's tables and pruning. */
function verifyLinearization(order: readonly Operation[], table: OperationTable, object: SequentialObject): void {
  let state: Datum = object.initial;
  for (const operation of order) {
    const after = meaningOf(operation, object).apply(state);
    assert(after !== undefined, "the linearization contains an operation that is not valid in its state");
    state = after;
  }
  let earliestEnd = Number.POSITIVE_INFINITY;
  for (const operation of order.toReversed()) {
    assert(operation.begin < earliestEnd, "the linearization violates the real-time order");
    earliestEnd = Math.min(earliestEnd, operation.end);
  }
  const positions = new Map(order.map((operation, at) => [operation, at]));
  const positionOf = (number: number) => positions.get(table.operations[number] as Operation) ?? -1;
  const keepsChains = table.predecessors.every(
    (earlier, at) => !earlier?.some((one) => positionOf(one) > positionOf(at)),
  );
  assert(keepsChains, "the linearization reverses two operations of a chain");
  const complete = table.operations.every((operation) => operation.outcome === "pending" || positions.has(operation));
  assert(complete && positions.size === order.length, "the linearization omits or repeats an operation");
}
