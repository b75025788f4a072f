/** What a replica makes of its log: the writes by origin, for anti-entropy, and the one that counts for each key. */
import { type PersistentMap, persistentMap } from "lockstep";
import type { Replica } from "./model.ts";

export type Write = Replica["state"]["log"][number];

/** Terry et al., §5: so many of the writes that each replica has accepted. */
export type Vector = { readonly [replica: string]: number | undefined };

export interface Database {
  readonly writes: { readonly [origin: string]: readonly Write[] };
  readonly clock: Vector;
  readonly latest: PersistentMap<unknown, Write>;
  /** Lamport's: the greatest of all writes. */
  readonly time: number;
}

export const tableOf = <Item>(names: readonly string[], item: Item): { readonly [name: string]: Item } =>
  Object.fromEntries(names.map((name) => [name, item]));

export const covers = (vector: Vector, other: Vector): boolean =>
  Object.keys(other).every((name) => vector[name]! >= other[name]!);

export const join = (vector: Vector, other: Vector): Vector =>
  Object.fromEntries(Object.keys(vector).map((name) => [name, Math.max(vector[name]!, other[name]!)]));

/** Its place among those of its origin, from 1. */
export const numberOf = ({ after, origin }: Write): number => after[origin]! + 1;

export const has = (vector: Vector, write: Write): boolean => vector[write.origin]! >= numberOf(write);

const rankOf = ({ origin }: Write): number => Number(origin.slice(1));

/** WriteOrder, the same at all replicas: positive if the first is later. */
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

/** The earliest that somebody lacks. What it depends on is earlier, so it can be applied at once. */
export const nextFor = ({ writes }: Database, theirs: Vector): Write | undefined =>
  Object.entries(writes)
    .flatMap(([origin, list]) => list[theirs[origin]!] ?? [])
    .sort(compare)[0];
