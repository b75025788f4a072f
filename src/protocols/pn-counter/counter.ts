/** The data type: specification 7 of the report, which is two of its counters that only grow (specification 6). */

/** By replica. */
export interface Vector {
  readonly [replica: string]: number;
}

export interface Counter {
  /** What each replica has added, and what it has taken away. */
  readonly P: Vector;
  readonly N: Vector;
}

export const zeros = (replicas: readonly string[]): Vector => Object.fromEntries(replicas.map((name) => [name, 0]));

const sum = (vector: Vector): number => Object.values(vector).reduce((all, one) => all + one, 0);

const join = (mine: Vector, theirs: Vector): Vector =>
  Object.fromEntries(Object.entries(mine).map(([name, count]) => [name, Math.max(count, theirs[name]!)]));

export const countOf = ({ P, N }: Counter): number => sum(P) - sum(N);

/** Of two states of one replica, the later has the larger version. */
export const versionOf = ({ P, N }: Counter): number => sum(P) + sum(N);

export const merged = (mine: Counter, theirs: Counter): Counter => ({
  P: join(mine.P, theirs.P),
  N: join(mine.N, theirs.N),
});
