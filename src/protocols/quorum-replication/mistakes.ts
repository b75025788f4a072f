/** Mistakes that people make with quorums. ABD is Attiya, Bar-Noy and Dolev. */

export const mistakes = {
  "a copy is acknowledged and not stored": {
    rule: "Gifford: representatives are on stable storage",
    edits: [["replica.ts", "turn.store({ copy });", ""]],
    shows: "r1.copy on disk",
  },
  "a write keeps the version that it has found": {
    rule: "Gifford: a write increases the version number",
    edits: [["coordinator.ts", "newest.version + 1", "newest.version"]],
    shows: "c1.chosen",
  },
  "the first answer is enough": {
    rule: "Gifford: a read quorum has r votes",
    edits: [["coordinator.ts", "turn.me.parameters.reads", '"One"']],
    shows: "c1.phase Storing Querying",
  },
  "the first acknowledgement is enough": {
    rule: "Gifford: a write quorum has w votes",
    edits: [["coordinator.ts", "hasQuorum(turn, writes)", 'hasQuorum(turn, "One")']],
    shows: "c1.phase Idle Storing",
  },
  "a read goes by the first of its answers": {
    rule: "Gifford: the highest version number is current",
    edits: [["coordinator.ts", "chosen: newest }", "chosen: copies[0]! }"]],
    shows: "c1.chosen",
    search: 1,
  },
  "a late copy overwrites a newer one": {
    rule: "ABD: a replica keeps the largest label",
    edits: [["replica.ts", "turn.state.copy) > 0", "turn.state.copy) !== 0"]],
    shows: "r1.copy",
    search: 2,
  },
  "a late acknowledgement counts for the next operation": {
    rule: "ABD: an acknowledgement is of one message",
    edits: [["coordinator.ts", "round !== turn.state.round || !operation?.chosen", "!operation?.chosen"]],
    shows: "c1.phase Idle Storing",
    search: 2,
  },
  "a read is answered before its repair is done": {
    link: "https://github.com/instaclustr/cassandra/pull/11",
    edits: [["coordinator.ts", '(type === "write" || AwaitsRepair)', 'type === "write"']],
    shows: "c1.phase Idle Storing",
    search: 1,
  },
  "half of an even number of replicas is a quorum": {
    link: "https://github.com/RedisLabs/raft/pull/34",
    edits: [["coordinator.ts", "Math.floor(all / 2) + 1", "Math.ceil(all / 2)"]],
    shows: "c1.phase Storing Querying",
  },
  "a repair waits for more replicas than the level asks": {
    link: "https://github.com/scylladb/scylladb/pull/29387",
    edits: [["coordinator.ts", "hasQuorum(turn, writes)", 'hasQuorum(turn, type === "read" ? "All" : writes)']],
    shows: "c1 does not ask, now and later",
    search: 1,
  },
} as const;
