/**
 * The assumptions that follow from the kind of search or store, whatever the code does. An outcome lists them like any
 * other, but a report only counts them, unless it is verbose.
 */

/** The end of each sentence. The names of the stores precede it. */
export const standardAssumptions = {
  commits: "a request was interrupted only at a lock and before its commit",
  rows: "a request was interrupted only at a lock, around each row that it writes, and before its commit",
  mergedServers:
    "a server's behaviour depends only on its data and on what its open sessions have done and seen; `reduce: false`, or `exact: true` for one store, runs every order",
  redisReplies: "unordered replies are sorted, and a scan returns no item twice",
  startUp: "before the first operation, steps happen in one order and without faults",
} as const;
