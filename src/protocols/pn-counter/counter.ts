/**
 * The PN-counter data type (specification 7 of Shapiro et al.), built from two grow-only counters (specification 6).
 */

/** A count for each replica. */
export interface Vector {
  readonly [replica: string]: number;
}

export interface Counter {
  /** `P` holds each replica's total increments, and `N` its total decrements. */
  readonly P: Vector;
  readonly N: Vector;
}

export const zeros = (replicas: readonly string[]): Vector => Object.fromEntries(replicas.map((name) => [name, 0]));

const sum = (vector: Vector): number => Object.values(vector).reduce((all, one) => all + one, 0);

const join = (mine: Vector, theirs: Vector): Vector =>
  Object.fromEntries(Object.entries(mine).map(([name, count]) => [name, Math.max(count, theirs[name]!)]));

export const countOf = ({ P, N }: Counter): number => sum(P) - sum(N);

/** A version number that increases with every change to a replica's state. */
export const versionOf = ({ P, N }: Counter): number => sum(P) + sum(N);

export const merged = (mine: Counter, theirs: Counter): Counter => ({
  P: join(mine.P, theirs.P),
  N: join(mine.N, theirs.N),
});
