/**
 * Planted bugs for Raft snapshots, organized by the sections of Ongaro's thesis. A `link` points to a real
 * implementation that had the bug.
 */
export const plantedBugs = {
  "a snapshot omits the client sessions": {
    rule: "§6.3",
    edits: [["snapshots.ts", "Object.fromEntries(store.sessions)", "{}"]],
    shows: "the store of s1 does not match a replay of 1 entries",
  },
  "a snapshot covers entries that are committed but not yet applied": {
    rule: "§5.1",
    edits: [
      ["snapshots.ts", "state.lastApplied > discarded(state)", "state.commitIndex > discarded(state)"],
      ["snapshots.ts", "{ lastApplied: lastIndex, store }", "{ commitIndex: lastIndex, store }"],
      ["snapshots.ts", "entriesAfter(state, state.lastApplied)", "entriesAfter(state, state.commitIndex)"],
    ],
    shows: "the match begins with apply, but the request is for takeSnapshot",
  },
  "the term of the last discarded entry is forgotten": {
    rule: "§5.1",
    edits: [["../raft/log.ts", " ?? state.snapshot?.lastTerm", ""]],
    shows: "prevLogIndex: 1, prevLogTerm: 0, prevLogIndex: 1, prevLogTerm: 1",
  },
  "a restarted server starts with an empty store": {
    rule: "§5.1",
    edits: [["snapshots.ts", "...machineOf(snapshot) }", "lastApplied: snapshot.lastIndex }"]],
    shows: "the store of s1 does not match a replay of 1 entries",
  },
  "a follower that is missing only the last discarded entry is not sent a snapshot": {
    rule: "§5.1",
    edits: [["snapshots.ts", "! > snapshot.lastIndex", "! >= snapshot.lastIndex"]],
    shows: "s1→s3 AppendEntries{term: 1, prevLogIndex: 0, prevLogTerm: 1,",
    search: 1,
  },
  "the log grows forever": {
    rule: "§5.1.2",
    edits: [["snapshots.ts", "expansionFactor * (state.snapshotSize ?? 0)", "Infinity"]],
    shows: "does not start the timer `takeSnapshot`",
  },
  "a snapshot from a deposed leader is installed": {
    rule: "figure 5.3, rule 1",
    edits: [["snapshots.ts", "if (!follows(turn, term, leader)) return answer(0);", "follows(turn, term, leader);"]],
    shows: "s3.commitIndex 1 0",
    search: 3,
  },
  "a snapshot that is not newer replaces the server's own": {
    rule: "figure 5.3, rule 5",
    edits: [["snapshots.ts", "lastIndex <= discarded(state)", "false"]],
    shows: "s3 rewrites unchanged state",
    search: 1,
  },
  "a snapshot is acknowledged without being stored": {
    rule: "figure 5.3, rule 5",
    edits: [["snapshots.ts", "turn.keep({ snapshot, log })", "turn.update({ snapshot, log })"]],
    shows: "s3.snapshot on disk",
    search: 1,
  },
  "entries after the snapshot are discarded": {
    rule: "figure 5.3, rule 6",
    edits: [["snapshots.ts", "hasEntry(state, lastIndex, lastTerm)", "false"]],
    shows: "s3.log [] [{term: 1}]",
    search: 2,
  },
  "a log that conflicts with the snapshot is kept (HashiCorp's Raft)": {
    rule: "figure 5.3, rule 7",
    link: "https://github.com/hashicorp/raft/pull/704",
    edits: [["snapshots.ts", "hasEntry(state, lastIndex, lastTerm)", "true"]],
    shows: "s1.log [{term: 1}] []",
    search: 4,
  },
  "the store is not restored from an installed snapshot": {
    rule: "figure 5.3, rule 8",
    edits: [["snapshots.ts", "turn.update(machineOf(snapshot))", "turn.update({ lastApplied: lastIndex })"]],
    shows: "the store of s3 does not match a replay of 1 entries",
    search: 1,
  },
  "a discarded entry is treated as a conflict (Openraft)": {
    link: "https://github.com/databendlabs/openraft/issues/511",
    edits: [["../raft/log.ts", "index < discarded(state) || (", "index >= discarded(state) && ("]],
    shows: "success: False, matchIndex: 0} success: True",
    search: 2,
  },
  "entries from the start of the log are appended again after a snapshot (Redis's Raft)": {
    link: "https://github.com/RedisLabs/raft/issues/49",
    edits: [
      [
        "../raft/replication.ts",
        "!hasEntry(state, prevLogIndex + at + 1, term)",
        "(prevLogIndex === 0 && state.snapshot) || !hasEntry(state, prevLogIndex + at + 1, term)",
      ],
    ],
    shows: "s3.log [{term: 1}] []",
    search: 2,
  },
} as const;
