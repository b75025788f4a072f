/**
 * Planted bugs for conflict resolution. Section numbers refer to Shapiro et al. unless noted. A `link` points to a real
 * implementation that had the bug.
 */

export const plantedBugs = {
  "an update does not increment the replica's own vector entry": {
    rule: "§2.3: updates only increase the state",
    edits: [["replica.ts", "state.clock[me.name]! + 1", "state.clock[me.name]!"]],
    shows: "n1.time 1 0",
  },
  "a merge keeps only the versions that arrived last": {
    rule: "§2.3: merge is an upper bound",
    edits: [["replica.ts", "[...versions, ...news]", "news"]],
    shows: "n2.versions",
  },
  "a merge keeps superseded versions": {
    rule: "§2.3: merge is the least upper bound",
    edits: [["policies.ts", "one !== other && hasSeen(one.clock, other)", "false"]],
    shows: "n1.versions",
  },
  "a custom policy lets two writes beat each other": {
    rule: "§2.3: states are ordered",
    edits: [["policies.ts", "one.time - other.time) > 0", "one.time - other.time) !== 0"]],
    shows: "n1.versions {}",
    search: 4,
  },
  "first-write-wins uses arrival order": {
    rule: "§2.2: strong convergence",
    edits: [["replica.ts", "[...versions, ...news]", "versions.length > 0 ? versions : news"]],
    shows: "n2.versions",
    search: 3,
  },
  "a state is sent only once": {
    rule: "§2.2: eventual delivery",
    edits: [["replica.ts", 'turn.later({ type: "send", peer, after: "gossip" });', ""]],
    shows: "starts the timers []",
    lacks: "have not converged",
  },
  "a query is not answered before the first write": {
    rule: "§2.2: termination",
    edits: [["replica.ts", "else turn.send(", "else if (turn.state.time > 0) turn.send("]],
    shows: 'does not reply with {"type":"behind"',
  },
  "a replica serves a read although it is behind the client": {
    rule: "Terry et al., §3.1 and §3.2: read your writes, monotonic reads",
    edits: [["replica.ts", "covers(turn.state.clock, seen)", "true"]],
    shows: 'does not reply with {"type":"behind"',
  },
  "a replica accepts a write although it is behind the client": {
    rule: "Terry et al., §3.3 and §3.4: writes follow reads, monotonic writes",
    edits: [["replica.ts", "!covers(state.clock, seen)", "false"]],
    shows: 'does not reply with {"type":"behind"',
  },
  "on a timestamp tie, each replica keeps its own write": {
    link: "https://github.com/cockroachdb/cockroach/issues/168541",
    edits: [
      ["replica.ts", "!hasSeen(clock, version)", "!hasSeen(clock, version) && version.time !== versions[0]?.time"],
    ],
    shows: "n1.versions",
    search: 2,
  },
  "a replica loses its version vector on restart and counts from 1 again": {
    link: "https://github.com/basho/riak_kv/issues/679",
    edits: [["replica.ts", "clock, sessions: {}, ...disk", "sessions: {}, ...disk, clock"]],
    shows: "n1.clock on disk",
  },
  "a merge does not advance the logical clock": {
    link: "https://github.com/vlcn-io/cr-sqlite/pull/76",
    edits: [["replica.ts", "merge(turn, theirs)", "merge(turn, { ...theirs, time: 0 })"]],
    shows: "n2.time 0 1",
  },
} as const;
