/** Mistakes to plant in conflict resolution, by the sections of Shapiro et al. unless others are named. With a link, an implementation had it. */

export const mistakes = {
  "an update does not count itself": {
    rule: "§2.3: updates only increase the state",
    edits: [["replica.ts", "state.clock[me.name]! + 1", "state.clock[me.name]!"]],
    shows: "n1.time 1 0",
  },
  "a merge takes what has come last": {
    rule: "§2.3: merge is an upper bound",
    edits: [["replica.ts", "[...versions, ...news]", "news"]],
    shows: "n2.versions",
  },
  "a merge keeps what was replaced": {
    rule: "§2.3: merge is the least upper bound",
    edits: [["policies.ts", "one !== other && hasSeen(one.clock, other)", "false"]],
    shows: "n1.versions",
  },
  "a rule of one's own lets two writes beat each other": {
    rule: "§2.3: states are ordered",
    edits: [["policies.ts", "one.time - other.time) > 0", "one.time - other.time) !== 0"]],
    shows: "n1.versions {}",
    search: 4,
  },
  "the first write is the first to arrive": {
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
    shows: 'does not answer {"type":"behind"',
  },
  "a replica is read that lacks what the client has seen": {
    rule: "Terry et al., §3.1 and §3.2: read your writes, monotonic reads",
    edits: [["replica.ts", "covers(turn.state.clock, seen)", "true"]],
    shows: 'does not answer {"type":"behind"',
  },
  "a replica is written that lacks what the client has seen": {
    rule: "Terry et al., §3.3 and §3.4: writes follow reads, monotonic writes",
    edits: [["replica.ts", "!covers(state.clock, seen)", "false"]],
    shows: 'does not answer {"type":"behind"',
  },
  "of equal times, each replica keeps its own write": {
    link: "https://github.com/cockroachdb/cockroach/issues/168541",
    edits: [
      ["replica.ts", "!hasSeen(clock, version)", "!hasSeen(clock, version) && version.time !== versions[0]?.time"],
    ],
    shows: "n1.versions",
    search: 2,
  },
  "a replica that has lost its version vector counts from 1 again": {
    link: "https://github.com/basho/riak_kv/issues/679",
    edits: [["replica.ts", "clock, sessions: {}, ...disk", "sessions: {}, ...disk, clock"]],
    shows: "n1.clock on disk",
  },
  "a merge does not move the logical clock forward": {
    link: "https://github.com/vlcn-io/cr-sqlite/pull/76",
    edits: [["replica.ts", "merge(turn, theirs)", "merge(turn, { ...theirs, time: 0 })"]],
    shows: "n2.time 0 1",
  },
} as const;
