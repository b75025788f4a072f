/**
 * The indexes that a replica builds from its log: writes by origin, for anti-entropy, and the winning write for each
 * key.
 */
import { type PersistentMap, persistentMap } from "lockstep";
import type { Replica } from "./model.ts";

export type Write = Replica["state"]["log"][number];

/** A version vector (Terry et al., §5): for each replica, a count of the writes that originated there. */
export type Vector = { readonly [replica: string]: number | undefined };

export interface Database {
  readonly writes: { readonly [origin: string]: readonly Write[] };
  readonly clock: Vector;
  readonly latest: PersistentMap<unknown, Write>;
  /** Lamport clock: the highest timestamp of any write. */
  readonly time: number;
}

export const tableOf = <Item>(names: readonly string[], item: Item): { readonly [name: string]: Item } =>
  Object.fromEntries(names.map((name) => [name, item]));

export const covers = (vector: Vector, other: Vector): boolean =>
  Object.keys(other).every((name) => vector[name]! >= other[name]!);

export const join = (vector: Vector, other: Vector): Vector =>
  Object.fromEntries(Object.keys(vector).map((name) => [name, Math.max(vector[name]!, other[name]!)]));

/** The 1-based position of a write among the writes from its origin. */
export const numberOf = ({ after, origin }: Write): number => after[origin]! + 1;

export const has = (vector: Vector, write: Write): boolean => vector[write.origin]! >= numberOf(write);

const rankOf = ({ origin }: Write): number => Number(origin.slice(1));

/** WriteOrder, which is the same at all replicas. Returns a positive number if the first write is later. */
export const compare = (one: Write, other: Write): number => one.time - other.time || rankOf(one) - rankOf(other);

export const empty = (replicas: readonly string[]): Database => ({
  writes: tableOf(replicas, []),
  clock: tableOf(replicas, 0),
  latest: persistentMap(),
  time: 0,
});

export function withWrite({ writes, clock, latest, time }: Database, write: Write): Database {
  const { origin, key } = write;
  const rival = latest.get(key);
  return {
    writes: { ...writes, [origin]: [...writes[origin]!, write] },
    clock: { ...clock, [origin]: numberOf(write) },
    latest: rival && compare(rival, write) > 0 ? latest : latest.set(key, write),
    time: Math.max(time, write.time),
  };
}

/**
 * The earliest write that is missing from `theirs`. Its dependencies are all earlier, so the receiver can apply it
 * immediately.
 */
export const nextFor = ({ writes }: Database, theirs: Vector): Write | undefined =>
  Object.entries(writes)
    .flatMap(([origin, list]) => list[theirs[origin]!] ?? [])
    .sort(compare)[0];
