/**
 * Finds the completion at which a history stops being linearizable, by bisection over its prefixes. This is the
 * fallback when the explanatory search gives up: that search uses no shortcuts and cannot cope with many pending
 * operations.
 */
import type { Anomaly } from "./anomaly.ts";
import { HistoryCheck, type HistoryResult } from "./check.ts";
import { canonical, type Datum } from "./datum.ts";
import type { Operation } from "./operation.ts";
import { asPending } from "./pairing.ts";
import type { Effect, SequentialObject } from "./sequential-object.ts";

/** The budget for each prefix, in addition to a few configurations per operation. */
const maxConfigurations = 200_000;

type ObjectFor = (operations: readonly Operation[]) => SequentialObject | string;

/** Returns the result with each inexact violation replaced by an exact one, where one can be found. */
export function locateViolation(
  result: HistoryResult,
  operations: readonly Operation[],
  objectFor: ObjectFor,
): HistoryResult {
  const partitions = result.partitions.map((partition) => {
    if (partition.violation?.exact !== false) return partition;
    const pending = new Map(
      operations.filter(({ outcome }) => outcome !== "pending").map((one) => [one, asPending(one)]),
    );
    const object = objectFor([...operations, ...pending.values()]);
    if (typeof object === "string") return partition;
    const key = canonical(partition.key ?? null);
    const own = operations.filter(({ call }) => !object.isOnePerKey || canonical(call.key ?? null) === key);
    return { ...partition, ...bisect(own, pending, object) };
  });
  return { ...result, partitions };
}

function bisect(
  operations: readonly Operation[],
  pending: ReadonlyMap<Operation, Operation>,
  object: SequentialObject,
): { readonly reached: number; readonly violation: Anomaly } | undefined {
  // A failed operation never took effect, no matter when the failure was reported.
  const happened = operations.filter(({ outcome }) => outcome !== "fail");
  const completed = happened.filter(({ outcome }) => outcome === "ok").sort((a, b) => a.end - b.end);
  /** Invariant: the first `explained` completions are linearizable, and the first `failing` are not. */
  let [explained, failing] = [0, completed.length];
  let order: readonly Operation[] = [];
  while (failing - explained > 1) {
    const middle = (explained + failing) >> 1;
    const done = new Set(completed.slice(0, middle));
    const begun = happened.filter(({ begin }) => begin < completed[middle]!.end);
    const prefix = begun.map((one) => (done.has(one) ? one : (pending.get(one) ?? one)));
    const check = new HistoryCheck(prefix, { object, maxConfigurations: maxConfigurations + 4 * prefix.length });
    check.advance(Number.POSITIVE_INFINITY);
    const { verdict, partitions } = check.summary();
    if (verdict === "unknown") return undefined;
    if (verdict === "violated") failing = middle;
    else [explained, order] = [middle, partitions[0]?.order ?? []];
  }

  const operation = completed[explained]!;
  const effectOf = (one: Operation) => object.meaning(one) as Effect;
  let state: Datum = object.initial;
  const placed = order.map((one) => {
    state = effectOf(one).apply(state) as Datum;
    return { operation: one, text: effectOf(one).text, state: object.describe(state) };
  });
  const effect = effectOf(operation);
  // Give up if the order has used the failing operation as a pending one, or if the real conflict is with a later
  // result.
  if (order.includes(pending.get(operation)!) || effect.apply(state) !== undefined) return undefined;
  const [{ text }, described] = [effect, object.describe(state)];
  const unplaced = [{ operation, text, reasons: [effect.refusal(state) || described] }];
  return {
    reached: explained,
    violation: { operation, text, exact: true, order: placed, states: [described], unplaced },
  };
}
