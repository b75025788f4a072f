/** Planted bugs for quorum replication. ABD stands for Attiya, Bar-Noy and Dolev. */

export const plantedBugs = {
  "a copy is acknowledged but not persisted": {
    rule: "Gifford: representatives are on stable storage",
    edits: [["replica.ts", "turn.store({ copy });", ""]],
    shows: "r1.copy on disk",
  },
  "a write does not increment the version number": {
    rule: "Gifford: a write increases the version number",
    edits: [["coordinator.ts", "newest.version + 1", "newest.version"]],
    shows: "c1.chosen",
  },
  "a single reply counts as a read quorum": {
    rule: "Gifford: a read quorum has r votes",
    edits: [["coordinator.ts", "turn.me.parameters.reads", '"One"']],
    shows: "c1.phase Storing Querying",
  },
  "a single acknowledgement counts as a write quorum": {
    rule: "Gifford: a write quorum has w votes",
    edits: [["coordinator.ts", "hasQuorum(turn, writes)", 'hasQuorum(turn, "One")']],
    shows: "c1.phase Idle Storing",
  },
  "a read returns the first reply instead of the newest": {
    rule: "Gifford: the highest version number is current",
    edits: [["coordinator.ts", "chosen: newest }", "chosen: copies[0]! }"]],
    shows: "c1.chosen",
    search: 1,
  },
  "a delayed copy overwrites a newer one": {
    rule: "ABD: a replica keeps the largest label",
    edits: [["replica.ts", "turn.state.copy) > 0", "turn.state.copy) !== 0"]],
    shows: "r1.copy",
    search: 2,
  },
  "a delayed acknowledgement is counted for the next operation": {
    rule: "ABD: an acknowledgement refers to one specific message",
    edits: [["coordinator.ts", "round !== turn.state.round || !operation?.chosen", "!operation?.chosen"]],
    shows: "c1.phase Idle Storing",
    search: 2,
  },
  "a read returns before its repair completes": {
    link: "https://github.com/instaclustr/cassandra/pull/11",
    edits: [["coordinator.ts", " || AwaitsRepair", ""]],
    shows: "c1.phase Idle Storing",
    search: 1,
  },
  "exactly half of the replicas count as a quorum": {
    link: "https://github.com/RedisLabs/raft/pull/34",
    edits: [["view.ts", "Math.floor(all / 2) + 1", "Math.ceil(all / 2)"]],
    shows: "c1.phase Storing Querying",
  },
  "a repair waits for more replicas than the consistency level requires": {
    link: "https://github.com/scylladb/scylladb/pull/29387",
    edits: [["coordinator.ts", "hasQuorum(turn, writes)", 'hasQuorum(turn, type === "read" ? "All" : writes)']],
    shows: "c1 does not contact exactly the missing replicas",
    search: 1,
  },
  "a read returns no value": {
    edits: [["coordinator.ts", "chosen!.value }", "blank.value }"]],
    shows: "c1 does not persist and send the result for client",
    search: 1,
  },
  "two replicas count as a quorum of any cluster": {
    edits: [["view.ts", "Math.floor(all / 2) + 1", "Math.min(all, 2)"]],
    shows: "c1.phase Storing Querying",
    search: "four-replicas",
  },
  "a replica joins without receiving the newest copy": {
    rule: "a joint view needs quorums of the old and the new members",
    edits: [["view.ts", "[members, next].every", "[members].every"]],
    shows: "c1.phase",
    search: "leave-and-join",
  },
  "a coordinator confirms a view while its operation uses the previous one": {
    rule: "the quorums of all operations intersect",
    edits: [["coordinator.ts", "if (turn.state.used.epoch === epoch) ", ""]],
    shows: "Configured",
    search: "change-during-operation",
  },
  "a change ends before its read has repaired the remaining replicas": {
    rule: "the new members have a write quorum before they count alone",
    edits: [["coordinator.ts", " || transfers", ""]],
    shows: "c1.phase",
    search: "change-with-repair",
  },
  "the confirmation of an earlier view counts for the current one": {
    rule: "a change ends only when no operation uses an earlier view",
    edits: [["coordinator.ts", "if (epoch === state.view.epoch) update(", "if (epoch <= state.view.epoch) update("]],
    shows: "c1.informed",
    search: "late-confirmations",
    by: "both",
  },
  "one confirmation replaces another": {
    edits: [["coordinator.ts", "[...state.informed, from]", "[from]"]],
    shows: "c1.informed",
    search: "two-confirmations",
  },
} as const;
