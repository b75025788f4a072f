/** Version vectors (Parker et al., IEEE TSE 1983): for each replica, the number of its writes that have been seen. */

export type VersionVector = { readonly [replica: string]: number };

/** Whether `vector` includes every write in `other`. */
export const covers = (vector: VersionVector, other: VersionVector): boolean =>
  Object.entries(other).every(([replica, count]) => count <= vector[replica]!);

/** The least vector that covers both. */
export const join = (vector: VersionVector, other: VersionVector): VersionVector =>
  Object.fromEntries(Object.entries(vector).map(([replica, count]) => [replica, Math.max(count, other[replica]!)]));
