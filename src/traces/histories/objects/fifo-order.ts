/**
 * Pruning for FIFO queues, whose operations append one item or remove the first:
 * - A state is a dead end if one of its items is dequeued before the dequeue of an item in front of it is invoked.
 * - A pending dequeue cannot have taken an item that a completed dequeue returned.
 * - A pending enqueue of an item that no dequeue returned can be omitted.
 *
 * These rules apply only to items that are enqueued once; otherwise it is unknown which dequeue took which copy.
 */
import { canonical, type Datum, isList, sameDatum } from "../datum.ts";
import type { Operation } from "../operation.ts";
import type { DequeueInterval, Narrowing } from "../sequential-object.ts";
import { itemsIn, type Primitive, requiredValue } from "./primitive.ts";

/** Whether the operation is an enqueue, a dequeue, or a read that finds the queue empty. */
function isQueueOperation({ outcome }: Operation, { preconditions, update }: Primitive): boolean {
  if (update.kind === "append") return preconditions.length === 0 && isList(update.value) && update.value.length === 1;
  const others = preconditions.filter(
    ({ kind, value }) => kind !== (update.kind === "tail" ? "isNot" : "is") || !sameDatum(value, []),
  );
  if (update.kind === "tail" && outcome === "ok") return others.length === 1 && others[0]?.kind === "head";
  return (update.kind === "tail" || update.kind === "keep") && others.length === 0;
}

export function narrowQueue(happened: ReadonlyMap<Operation, Primitive>, initial: Datum): Narrowing | undefined {
  const enqueued = new Map<Operation, Datum>();
  const dequeues = new Map<Operation, Datum | undefined>();
  for (const [operation, primitive] of happened) {
    if (!isQueueOperation(operation, primitive)) return undefined;
    const { update } = primitive;
    if (update.kind === "append") enqueued.set(operation, itemsIn(update.value)[0]!);
    if (update.kind === "tail") dequeues.set(operation, requiredValue(primitive, "head"));
  }
  const times = new Map<string, number>();
  for (const name of [...itemsIn(initial), ...enqueued.values()].map(canonical))
    times.set(name, (times.get(name) ?? 0) + 1);
  const pendingDequeues = [...dequeues.keys()].filter((operation) => operation.outcome === "pending");
  // An item that no completed dequeue returned was either taken by a pending dequeue or stays in the queue forever.
  const from = pendingDequeues.reduce((earliest, { begin }) => Math.min(earliest, begin), Number.POSITIVE_INFINITY);
  const other: DequeueInterval = { from, to: Number.POSITIVE_INFINITY };
  const intervals = new Map<string, DequeueInterval>();
  for (const [name, count] of times) if (count === 1) intervals.set(name, other);
  for (const [{ begin, end }, result] of dequeues) {
    if (result === undefined) continue;
    const name = canonical(result);
    if (intervals.has(name)) intervals.set(name, { from: begin, to: end });
  }
  if (intervals.size === 0) return undefined;
  const deadline = deadlines(enqueued, intervals);
  const isLost = (item: Datum): boolean => (intervals.get(canonical(item)) ?? other) === other;
  const lose = (state: Datum): Datum | undefined => {
    const [item, ...rest] = itemsIn(state);
    return item !== undefined && isLost(item) ? rest : undefined;
  };
  return {
    effect(operation, plain) {
      if (operation.outcome !== "pending") return plain;
      if (dequeues.has(operation)) return { ...plain, apply: lose, queueStep: { kind: "dequeue", accepts: isLost } };
      const value = enqueued.get(operation);
      if (value === undefined) return plain;
      const unneeded = times.get(canonical(value)) === 1 && isLost(value);
      return unneeded ? undefined : plain;
    },
    deadline: (operation) =>
      deadline(enqueued.has(operation) ? intervals.get(canonical(enqueued.get(operation)!)) : undefined),
    dequeueIntervalOf: (item) => intervals.get(canonical(item)),
  };
}

/**
 * Computes enqueue deadlines: an item must be enqueued before it is dequeued, and before every item that is certainly
 * dequeued later.
 */
function deadlines(
  enqueued: ReadonlyMap<Operation, Datum>,
  intervals: ReadonlyMap<string, DequeueInterval>,
): (interval: DequeueInterval | undefined) => number {
  const later = [...enqueued]
    .flatMap(([{ outcome, end }, item]) => {
      const interval = outcome === "ok" ? intervals.get(canonical(item)) : undefined;
      return interval ? [{ from: interval.from, end }] : [];
    })
    .sort((a, b) => b.from - a.from);
  // A running minimum of the enqueue completions, from the last item dequeued to the first.
  let earliest = Number.POSITIVE_INFINITY;
  const ends = later.map(({ end }) => {
    earliest = Math.min(earliest, end);
    return earliest;
  });
  return (interval) => {
    if (!interval || !Number.isFinite(interval.to)) return Number.POSITIVE_INFINITY;
    let low = 0;
    let high = later.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((later[middle]?.from ?? 0) > interval.to) low = middle + 1;
      else high = middle;
    }
    // Subtract 0.5 so that the deadline does not coincide with an event.
    return Math.min(interval.to, ends[low - 1] ?? Number.POSITIVE_INFINITY) - 0.5;
  };
}
