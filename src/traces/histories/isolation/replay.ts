/** Verifies an execution by running its transactions on a store, independently of the graph that produced it. */
import { assert, cached } from "../../../base/support/index.ts";
import { type Datum, sameDatum } from "../datum.ts";
import type { IsolationLevel } from "../isolation-levels.ts";
import { type Identity, identityOf, itemsOf, type Transaction, type Workload } from "./transaction.ts";

/** Each transaction occurs twice in `events`: it reads its snapshot at the first, and commits at the second. */
export function verifyExecution(
  events: readonly Transaction[],
  { kind, initial }: Workload,
  { order }: IsolationLevel,
): void {
  /** All values that have been committed to each key. */
  const store = new Map<Identity, Datum[]>();
  const running = new Map<Transaction, Map<Identity, Datum[]>>();
  const locked = new Set<Identity>();
  /** The latest invocation among the transactions that have started: by client for sessions, or else under one key. */
  const latestBegins = new Map<string, number>();
  for (const transaction of events) {
    const buffered = running.get(transaction);
    const { client, begin, end, outcome } = transaction.operation;
    const group = order === "process" ? client : "";
    const latestBegin = Math.max(latestBegins.get(group) ?? begin, begin);
    if (buffered) {
      assert(!order || latestBegin < end, "the execution violates the order that the level requires");
      for (const [key, values] of buffered) {
        const committed = cached(store, key, () => []);
        for (const value of values) committed.push(value);
        locked.delete(key);
      }
      running.delete(transaction);
      continue;
    }
    if (order === "realtime" || outcome === "ok") latestBegins.set(group, latestBegin);
    const writes = new Map<Identity, Datum[]>();
    running.set(transaction, writes);
    for (const { isWrite, key, value } of transaction.accesses) {
      const id = identityOf(key);
      const [stored, own] = [store.get(id) ?? [], writes.get(id) ?? []];
      if (isWrite) {
        assert(writes.has(id) || !locked.has(id), "the execution has concurrent writers of one key");
        locked.add(id);
        own.push(value);
        writes.set(id, own);
        continue;
      }
      const expected = kind === "lists" ? [...stored, ...own] : [initial, ...stored.slice(-1), ...own].slice(-1);
      const read = kind === "lists" ? itemsOf(value) : [value];
      const isSame = read.length === expected.length && read.every((item, at) => sameDatum(item, expected[at]!));
      assert(isSame, "the execution does not explain a read");
    }
  }
}
