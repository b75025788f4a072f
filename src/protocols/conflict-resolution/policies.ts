/**
 * Policies that decide which of two writes is discarded. A policy is a strict partial order that depends only on the
 * two writes. The surviving set is then independent of arrival order, so replicas converge (Shapiro et al., §2.3,
 * theorem 1).
 */
import type { VersionVector } from "./version-vector.ts";

export interface Version {
  readonly value: unknown;
  readonly writer: string;
  /** Lamport timestamp: greater than the timestamp of every write that the writer had seen. */
  readonly time: number;
  /** The writes that the writer had seen, including this one. */
  readonly clock: VersionVector;
}

type Beats = (one: Version, other: Version) => boolean;

/**
 * Whether `vector` includes the write. Checking one entry is enough, because a replica that has seen a write has also
 * seen its predecessors.
 */
export const hasSeen = (vector: VersionVector, { writer, clock }: Version): boolean =>
  vector[writer]! >= clock[writer]!;

const rankOf = ({ writer }: Version): number => Number(writer.slice(1));

/** Timestamp order, with ties broken by writer (Thomas, TODS 1979). */
const isLater: Beats = (one, other) => (one.time - other.time || rankOf(one) - rankOf(other)) > 0;

export const policies: { readonly [name: string]: Beats } = {
  LastWrite: isLater,
  FirstWrite: (one, other) => isLater(other, one),
  /** Concurrent writes are kept as siblings until a later write that has seen them replaces them. */
  Merge: (one, other) => one !== other && hasSeen(one.clock, other),
  /** Put an application-specific policy here. In this example, the higher-numbered replica has priority. */
  Custom: (one, other) => (rankOf(one) - rankOf(other) || one.time - other.time) > 0,
};

/** Returns the versions that no other version beats, in the same order at every replica. */
export const resolve = (versions: readonly Version[], beats: Beats): readonly Version[] =>
  versions
    .filter((version) => !versions.some((rival) => beats(rival, version)))
    .sort((one, other) => rankOf(one) - rankOf(other));
