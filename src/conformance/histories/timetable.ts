/**
 * The operations of one object as numbers, laid out for the search: effects numbered, operations that were answered in the order
 * in which they began and in which they ended, and the pending ones, which nothing forces to happen at all.
 *
 * Only operations that overlap have to be told apart in a set, so each has a slot: a bit that another operation takes over
 * when this one has ended. A set of linearised operations is then the number of ends that have passed and a few bits.
 */
import type { Misfit, Operation } from "./operation.ts";
import { type Effect, isEffect, type Narrowing, type SequentialObject } from "./sequential-object.ts";

export interface Timetable {
  readonly effects: readonly Effect[];
  /** Operations that have ended or have a deadline, by their begin. Pending ones that might change something follow, by their begin. */
  readonly operations: readonly Operation[];
  /** How many of them have ended. */
  readonly ended: number;
  /** For each operation: its effect. */
  readonly effect: Int32Array;
  readonly begin: Float64Array;
  readonly observes: Uint8Array;
  /** For each operation that has ended: the bit that stands for it while it is open; how many ended before it. */
  readonly slot: Int32Array;
  readonly rank: Int32Array;
  /** Operations by their rank, and when they ended. */
  readonly byEnd: Int32Array;
  readonly endOf: Float64Array;
  readonly slots: number;
  /** For each pending operation: the one before it with the same effect, or -1. Of interchangeable ones, the first goes first. */
  readonly twin: Int32Array;
  /** Whether there are changes that only let the state grow. All others are resets. */
  readonly grows: boolean;
  /** For each place among the operations that have ended: the first reset there or later, or `ended`. */
  readonly nextReset: Int32Array;
  readonly pendingResets: readonly number[];
  /** For each operation that has ended: the one that makes what it fits; or one of these two. */
  readonly source: Int32Array;
  readonly hasSources: boolean;
  /** For each operation that has ended: the one before it in its chain, or -1; and whether it is in a chain. */
  readonly predecessor: Int32Array;
  readonly isChained: Uint8Array;
  readonly outlook?: Narrowing["outlook"];
  readonly stayOf?: Narrowing["stayOf"];
}

/** Any operation may make what this one fits. */
export const noSource = -1;
/** Only what was there at first fits. */
export const fromStart = -2;

export function layOutOperations(
  operations: readonly Operation[],
  object: SequentialObject,
  narrows: boolean,
): { readonly timetable: Timetable; readonly misfits: readonly Misfit[] } {
  const narrowing = narrows ? object.narrow?.(operations) : undefined;
  const misfits: Misfit[] = [];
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
    // A look that nobody was told about explains nothing and hinders nothing.
    if (operation.outcome === "pending" && effect.observes) continue;
    const identity = effect.identity();
    let number = numbers.get(identity);
    if (number === undefined) {
      number = effects.push(effect) - 1;
      numbers.set(identity, number);
    }
    const deadline = operation.outcome === "pending" ? narrowing?.deadline(operation) : undefined;
    // A deadline that was over when the operation began has no explanation; the search finds that by itself.
    const end = deadline !== undefined && deadline > operation.begin ? deadline : operation.end;
    (Number.isFinite(end) ? ended : pending).push({ operation, number, end });
  }
  return { timetable: arrange(effects, ended, pending, narrowing), misfits };
}

interface Entry {
  readonly operation: Operation;
  /** Of its effect. */
  readonly number: number;
  readonly end: number;
}

function arrange(
  effects: readonly Effect[],
  ended: readonly Entry[],
  pending: readonly Entry[],
  narrowing: Narrowing | undefined,
): Timetable {
  const all = [...ended, ...pending];
  const effect = Int32Array.from(all, ({ number }) => number);
  const byEnd = Int32Array.from(ended.keys()).sort((a, b) => (ended[a]?.end ?? 0) - (ended[b]?.end ?? 0));
  const rank = new Int32Array(ended.length);
  byEnd.forEach((operation, at) => {
    rank[operation] = at;
  });
  const latest = new Map<number, number>();
  const twin = Int32Array.from(pending, ({ number }, at) => {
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
    observes: Uint8Array.from(effect, (number) => (effects[number]?.observes ? 1 : 0)),
    rank,
    byEnd,
    endOf,
    twin,
    ...findSources(all, ended.length, narrowing),
    ...findChains(ended),
    outlook: narrowing?.outlook,
    stayOf: narrowing?.stayOf,
    grows: effects.some(({ grows }) => grows),
    ...findResets(effects, effect, ended.length),
    ...giveSlots(begin, byEnd, endOf),
  };
}

function findChains(ended: readonly Entry[]): Pick<Timetable, "predecessor" | "isChained"> {
  const predecessor = new Int32Array(ended.length).fill(-1);
  const isChained = new Uint8Array(ended.length);
  const latest = new Map<number, number>();
  for (const [at, { operation }] of ended.entries()) {
    if (operation.chain === undefined || operation.outcome !== "ok") continue;
    predecessor[at] = latest.get(operation.chain) ?? -1;
    isChained[at] = 1;
    latest.set(operation.chain, at);
  }
  return { predecessor, isChained };
}

function findSources(
  all: readonly Entry[],
  ended: number,
  narrowing: Narrowing | undefined,
): Pick<Timetable, "source" | "hasSources"> {
  const source = new Int32Array(ended).fill(noSource);
  if (!narrowing?.source) return { source, hasSources: false };
  const places = new Map(all.map(({ operation }, at) => [operation, at]));
  for (const [at, { operation }] of all.slice(0, ended).entries()) {
    const found = narrowing.source(operation);
    if (found !== undefined) source[at] = found === "start" ? fromStart : (places.get(found) ?? noSource);
  }
  return { source, hasSources: source.some((number) => number !== noSource) };
}

function findResets(
  effects: readonly Effect[],
  effect: Int32Array,
  ended: number,
): Pick<Timetable, "nextReset" | "pendingResets"> {
  const resets = (operation: number): boolean => {
    const { observes, grows } = effects[effect[operation] ?? 0] ?? {};
    return !observes && !grows;
  };
  const nextReset = new Int32Array(ended + 1).fill(ended);
  for (let at = ended - 1; at >= 0; at--) nextReset[at] = resets(at) ? at : (nextReset[at + 1] ?? ended);
  return { nextReset, pendingResets: [...effect.keys()].filter((at) => at >= ended && resets(at)) };
}

/** Goes through begins and ends in time, and gives each operation the lowest slot that is free. */
function giveSlots(begin: Float64Array, byEnd: Int32Array, endOf: Float64Array): Pick<Timetable, "slot" | "slots"> {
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
