/**
 * Lays out the operations of one object in arrays for the search: numbered effects, completed operations in invocation
 * order and in completion order, and pending operations, which need not take effect at all.
 *
 * Only overlapping operations must be distinguished in a set, so each gets a slot: a bit that is reused once the
 * operation has completed. A set of linearized operations is then the number of completions passed plus a few bits.
 */
import type { InvalidOperation, Operation } from "./operation.ts";
import { type Effect, isEffect, type Narrowing, type SequentialObject } from "./sequential-object.ts";
import { predecessorsOf } from "./sessions.ts";

export interface OperationTable {
  readonly effects: readonly Effect[];
  /**
   * First the operations with a completion or a deadline, then the pending operations that might change the state, each
   * in invocation order.
   */
  readonly operations: readonly Operation[];
  /** The number of operations with a completion or a deadline. */
  readonly ended: number;
  /** For each operation, the index of its effect. */
  readonly effect: Int32Array;
  readonly begin: Float64Array;
  readonly isReadOnly: Uint8Array;
  /** For each completed operation: its slot while it is open, and its rank in completion order. */
  readonly slot: Int32Array;
  readonly rank: Int32Array;
  /** Indexed by rank: the operation, and the position of its completion. */
  readonly byEnd: Int32Array;
  readonly endOf: Float64Array;
  readonly slots: number;
  /**
   * For each pending operation, the previous one with the same effect, or -1. Interchangeable operations are used in
   * this order.
   */
  readonly previousEquivalent: Int32Array;
  /** Whether there are monotonic updates. All other updates are called resets. */
  readonly grows: boolean;
  /** For each index of a completed operation, the first reset at or after it, or `ended`. */
  readonly nextReset: Int32Array;
  readonly pendingResets: readonly number[];
  /** For each completed operation: the only operation that can make it valid, or `noSource`, or `fromStart`. */
  readonly source: Int32Array;
  readonly hasSources: boolean;
  /** For each completed operation: the result of `predecessorsOf`, and whether it has or is a predecessor. */
  readonly predecessors: readonly (readonly number[] | undefined)[];
  readonly isChained: Uint8Array;
  readonly isViable?: Narrowing["isViable"];
  readonly dequeueIntervalOf?: Narrowing["dequeueIntervalOf"];
}

/** Any operation may produce a state in which this one is valid. */
export const noSource = -1;
/** The operation is valid only in the initial state. */
export const fromStart = -2;

export function layOutOperations(
  operations: readonly Operation[],
  object: SequentialObject,
  narrows: boolean,
): { readonly table: OperationTable; readonly misfits: readonly InvalidOperation[] } {
  const narrowing = narrows ? object.narrow?.(operations) : undefined;
  const misfits: InvalidOperation[] = [];
  const numbers = new Map<string, number>();
  const effects: Effect[] = [];
  const ended: Entry[] = [];
  const pending: Entry[] = [];
  for (const operation of [...operations].sort((a, b) => a.begin - b.begin)) {
    const meaning = object.meaning(operation);
    if (!isEffect(meaning)) {
      misfits.push({ operation, problem: meaning.problem });
      continue;
    }
    if (operation.outcome === "fail") continue;
    const effect = narrowing ? narrowing.effect(operation, meaning) : meaning;
    if (!effect) continue;
    // A pending read neither explains nor constrains anything.
    if (operation.outcome === "pending" && effect.isReadOnly) continue;
    const identity = effect.identity();
    let number = numbers.get(identity);
    if (number === undefined) {
      number = effects.push(effect) - 1;
      numbers.set(identity, number);
    }
    const deadline = operation.outcome === "pending" ? narrowing?.deadline(operation) : undefined;
    // A deadline before the invocation means that there is no linearization; the search discovers that without the
    // deadline.
    const end = deadline !== undefined && deadline > operation.begin ? deadline : operation.end;
    (Number.isFinite(end) ? ended : pending).push({ operation, number, end });
  }
  return { table: arrange(effects, ended, pending, narrowing), misfits };
}

interface Entry {
  readonly operation: Operation;
  /** The index of its effect. */
  readonly number: number;
  readonly end: number;
}

function arrange(
  effects: readonly Effect[],
  ended: readonly Entry[],
  pending: readonly Entry[],
  narrowing: Narrowing | undefined,
): OperationTable {
  const all = [...ended, ...pending];
  const effect = Int32Array.from(all, ({ number }) => number);
  const byEnd = Int32Array.from(ended.keys()).sort((a, b) => (ended[a]?.end ?? 0) - (ended[b]?.end ?? 0));
  const rank = new Int32Array(ended.length);
  byEnd.forEach((operation, at) => {
    rank[operation] = at;
  });
  const latest = new Map<number, number>();
  const previousEquivalent = Int32Array.from(pending, ({ number }, at) => {
    const before = latest.get(number) ?? -1;
    latest.set(number, at);
    return before;
  });
  const begin = Float64Array.from(all, ({ operation }) => operation.begin);
  const endOf = Float64Array.from(byEnd, (operation) => ended[operation]?.end ?? 0);
  return {
    effects,
    operations: all.map(({ operation }) => operation),
    ended: ended.length,
    effect,
    begin,
    isReadOnly: Uint8Array.from(effect, (number) => (effects[number]?.isReadOnly ? 1 : 0)),
    rank,
    byEnd,
    endOf,
    previousEquivalent,
    ...findSources(all, ended.length, narrowing),
    ...findChains(ended),
    isViable: narrowing?.isViable,
    dequeueIntervalOf: narrowing?.dequeueIntervalOf,
    grows: effects.some(({ grows }) => grows),
    ...findResets(effects, effect, ended.length),
    ...assignSlots(begin, byEnd, endOf),
  };
}

function findChains(ended: readonly Entry[]): Pick<OperationTable, "predecessors" | "isChained"> {
  const predecessors = predecessorsOf(ended.map(({ operation }) => operation));
  const isChained = new Uint8Array(ended.length);
  predecessors.forEach((earlier, at) => {
    if (earlier) for (const one of [at, ...earlier]) isChained[one] = 1;
  });
  return { predecessors, isChained };
}

function findSources(
  all: readonly Entry[],
  ended: number,
  narrowing: Narrowing | undefined,
): Pick<OperationTable, "source" | "hasSources"> {
  const source = new Int32Array(ended).fill(noSource);
  if (!narrowing?.source) return { source, hasSources: false };
  const indexes = new Map(all.map(({ operation }, at) => [operation, at]));
  for (const [at, { operation }] of all.slice(0, ended).entries()) {
    const found = narrowing.source(operation);
    if (found !== undefined) source[at] = found === "start" ? fromStart : (indexes.get(found) ?? noSource);
  }
  return { source, hasSources: source.some((number) => number !== noSource) };
}

function findResets(
  effects: readonly Effect[],
  effect: Int32Array,
  ended: number,
): Pick<OperationTable, "nextReset" | "pendingResets"> {
  const resets = (operation: number): boolean => {
    const { isReadOnly, grows } = effects[effect[operation] ?? 0] ?? {};
    return !isReadOnly && !grows;
  };
  const nextReset = new Int32Array(ended + 1).fill(ended);
  for (let at = ended - 1; at >= 0; at--) nextReset[at] = resets(at) ? at : (nextReset[at + 1] ?? ended);
  return { nextReset, pendingResets: [...effect.keys()].filter((at) => at >= ended && resets(at)) };
}

/** Sweeps over invocations and completions in time order, and assigns each operation a free slot. */
function assignSlots(
  begin: Float64Array,
  byEnd: Int32Array,
  endOf: Float64Array,
): Pick<OperationTable, "slot" | "slots"> {
  const slot = new Int32Array(byEnd.length);
  const free: number[] = [];
  let slots = 0;
  let ends = 0;
  for (let operation = 0; operation < byEnd.length; operation++) {
    while (ends < byEnd.length && (endOf[ends] ?? 0) < (begin[operation] ?? 0)) {
      free.push(slot[byEnd[ends] ?? 0] ?? 0);
      ends++;
    }
    slot[operation] = free.pop() ?? slots++;
  }
  return { slot, slots };
}
