/** Checks the transactions on one object by their dependency graph, behind the interface of the search's `Partition`. */
import { assert } from "../../../base/support/index.ts";
import type { Anomaly } from "../anomaly.ts";
import type { GraphCheckFor } from "../check.ts";
import type { Datum } from "../datum.ts";
import { type Isolation, type IsolationAnomaly, type IsolationLevel, isolationLevels } from "../isolation-levels.ts";
import type { Operation } from "../operation.ts";
import type { PartitionCheck, PartitionResult } from "../partition.ts";
import { sessionsOf } from "../sessions.ts";
import { findCycle } from "./cycles.ts";
import { Dependencies } from "./dependencies.ts";
import { explainConflict, explainCycle, explainRead } from "./explain.ts";
import { verifyExecution } from "./replay.ts";
import { TopologicalOrder } from "./topological-order.ts";
import { type Transaction, transactionsOf, transactionText, type Workload, workloadOf } from "./transaction.ts";
import { VersionSearch } from "./version-search.ts";
import { Versions } from "./versions.ts";

/** The lags, in events, and the number of choices per transaction with which an order close to real time is sought. */
const lags = [0, 64, 1024];
const choicesPerTransaction = 10;

export const graphCheckOf =
  (kind: Workload["kind"]): GraphCheckFor =>
  (operations, initial, conventions) => {
    const workload = workloadOf(kind, operations, initial, conventions);
    if (typeof workload === "string") return { searchReason: workload };
    const [searchReason] = workload.ambiguousKeys.values();
    return { graph: (key, own, isolation) => new GraphPartition(key, own, workload, isolation), searchReason };
  };

class GraphPartition implements PartitionCheck {
  readonly misfits = [];
  /** The number of choices that the searches have made. */
  configurations = 0;
  readonly ends: number;
  outcome: PartitionResult["outcome"] = "unfinished";
  readonly #key: Datum | undefined;
  readonly #operations: readonly Operation[];
  readonly #steps: Generator<void, IsolationAnomaly | undefined>;
  #search: VersionSearch | undefined;
  #order: readonly Operation[] = [];
  #anomaly: IsolationAnomaly | undefined;

  constructor(key: Datum | undefined, operations: readonly Operation[], workload: Workload, isolation: Isolation) {
    this.#key = key;
    this.#operations = operations;
    this.ends = operations.filter(({ outcome }) => outcome === "ok").length;
    this.#steps = this.#decide(workload, isolationLevels[isolation]);
  }

  get bytes(): number {
    return this.#search?.bytes ?? 0;
  }

  get reached(): number {
    return this.outcome === "explained" ? this.ends : 0;
  }

  advance(steps: number): void {
    for (let left = steps; left > 0 && this.outcome === "unfinished"; left--) {
      const step = this.#steps.next();
      if (!step.done) {
        this.configurations++;
        continue;
      }
      this.#search = undefined;
      this.#anomaly = step.value;
      this.outcome = step.value ? "unexplainable" : "explained";
    }
  }

  *#decide(workload: Workload, level: IsolationLevel): Generator<void, IsolationAnomaly | undefined> {
    const transactions = transactionsOf(this.#operations, workload);
    const versions = new Versions(transactions, workload);
    const { invalidRead, committed } = versions;
    if (invalidRead && invalidRead.name !== "incompatible order") return explainRead(invalidRead);
    const { graph, unordered, lostUpdate } = new Dependencies(transactions, versions, level);
    if (lostUpdate) {
      const worse = invalidRead ? undefined : findCycle(graph, true);
      return explainCycle(worse ?? lostUpdate, graph, workload, worse ? undefined : "lost update");
    }
    if (invalidRead) return explainRead(invalidRead);

    // Databases commit in roughly the order of their responses, so that order leaves the least to search.
    const completed = transactions.filter(({ operation }) => operation.outcome === "ok");
    const byEnd = completed.sort((a, b) => a.operation.end - b.operation.end).map((one) => graph.commit(one));
    const order = new TopologicalOrder(graph, byEnd);
    if (!order.isValid()) {
      const cycle = findCycle(graph, false);
      assert(cycle, "a graph without a topological order has a cycle");
      return explainCycle(cycle, graph, workload);
    }
    // Without real time, a wrong guess may be refuted only far away. An order that respects it is also valid, so try that first.
    let timely: TopologicalOrder | undefined;
    if (level.order !== "realtime" && unordered.length > 0) {
      for (const lag of lags)
        timely ??= yield* this.#tryToOrder(new Dependencies(transactions, versions, level, lag), byEnd);
      // If the file lists one client after another, each client's own order is all that is left of real time.
      timely ??= yield* this.#tryToOrder(
        new Dependencies(transactions, versions, { ...level, order: "process" }),
        interleaveSessions(completed).map((one) => graph.commit(one)),
      );
    }
    this.#search = new VersionSearch(graph, order);
    const cycles = timely ? undefined : yield* this.#search.run(unordered);
    if (cycles) return explainConflict(cycles, graph, workload);

    const found = timely ?? order;
    const commits = [...committed].map((one) => graph.commit(one));
    if (level.reads !== "committed") {
      const starts = [...committed].map((one) => graph.start(one));
      verifyExecution(found.transactionsAt([...starts, ...commits]), workload, level);
    }
    this.#order = found.transactionsAt(commits).map(({ operation }) => operation);
    return undefined;
  }

  /** Returns a valid order, if a limited search finds one. */
  *#tryToOrder(
    { graph, unordered }: Dependencies,
    preferred: readonly number[],
  ): Generator<void, TopologicalOrder | undefined> {
    const order = new TopologicalOrder(graph, preferred);
    if (!order.isValid()) return undefined;
    this.#search = new VersionSearch(graph, order);
    const steps = this.#search.run(unordered);
    for (let left = choicesPerTransaction * this.#operations.length; left > 0; left--) {
      const step = steps.next();
      if (step.done) return step.value ? undefined : order;
      yield;
    }
    return undefined;
  }

  summary(): PartitionResult {
    const { outcome, configurations, reached, ends } = this;
    return {
      ...(this.#key === undefined ? {} : { key: this.#key }),
      outcome,
      operations: this.#operations.length,
      pending: this.#operations.filter((operation) => operation.outcome === "pending").length,
      configurations,
      reached,
      ends,
      order: this.#order,
      texts: this.#order.map(transactionText),
      ...(this.#anomaly && { anomaly: this.#anomaly, violation: asViolation(this.#anomaly) }),
    };
  }

  result(): PartitionResult {
    return this.summary();
  }
}

/** Orders the transactions as if all clients had started together, ended together, and worked at a steady rate. */
const interleaveSessions = (transactions: readonly Transaction[]): readonly Transaction[] =>
  sessionsOf(transactions, (one) => one.operation)
    .flatMap((session) => session.map((one, at) => ({ one, progress: (at + 0.5) / session.length })))
    .sort((a, b) => a.progress - b.progress)
    .map(({ one }) => one);

/** The anomaly in the terms of the search: none of its transactions can come first, and the last response reveals it. */
function asViolation({ transactions, cycle, reason }: IsolationAnomaly): Anomaly {
  const endOf = ({ outcome, end }: Operation) => (outcome === "ok" ? end : -1);
  const unplaced = transactions.map(({ name, operation, text }) => ({
    operation,
    text: `${name}: ${text}`,
    reasons: reason ? [reason] : cycle.filter(({ to }) => to === name).map((edge) => edge.reason),
  }));
  if (!reason) unplaced.sort((a, b) => endOf(b.operation) - endOf(a.operation));
  const { operation, text } = unplaced[0]!;
  return { operation, text, exact: false, order: [], states: [], unplaced };
}
