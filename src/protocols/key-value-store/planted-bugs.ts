/** Planted bugs for the replicated key–value store. Section numbers refer to Terry et al. */

export const plantedBugs = {
  "a session does not record its own writes": {
    rule: "§3.1: read your writes",
    edits: [["session.ts", "numberOf(write!)", "0"]],
    shows: "s1.writeVector",
  },
  "a get is not ordered after earlier gets": {
    rule: "§3.2: monotonic reads",
    edits: [["session.ts", "turn.me.parameters.MR", "false"]],
    shows: "s1.request",
    search: 2,
  },
  "a put is not ordered after earlier gets": {
    rule: "§3.3: writes follow reads",
    edits: [["session.ts", "turn.me.parameters.WFR", "false"]],
    shows: "s1.request",
    search: 2,
  },
  "a put is not ordered after earlier puts": {
    rule: "§3.4: monotonic writes",
    edits: [["session.ts", "turn.me.parameters.MW", "false"]],
    shows: "s1.request",
    search: 1,
  },
  "a replica serves a session that is ahead of it": {
    rule: "§4: a server must be sufficiently up to date",
    edits: [["replica.ts", " || !covers(turn.state.clock, request.needs)", ""]],
    shows: "r2.waiting",
    search: 1,
  },
  "a new write is not ordered after the replica's existing writes": {
    rule: "§4, C1",
    edits: [["replica.ts", "state.time + 1", "state.clock[me.name]! + 1"]],
    shows: "r2.log",
    search: 1,
  },
  "a write is applied before its dependencies": {
    rule: "§4, C2",
    edits: [["replica.ts", " || !covers(turn.state.clock, write.after)", ""]],
    shows: "r2.log",
    search: 4,
  },
  "a causal write depends only on what its session has seen": {
    rule: "Ahamad et al.: a write carries its replica's vector",
    edits: [["replica.ts", 'level === "Eventual"', 'level !== "Strong"']],
    shows: "r2.log",
    search: 4,
  },
  "a strong put is acknowledged immediately": {
    rule: "strong consistency: a write is visible only after every replica has it",
    edits: [["replica.ts", "if (write && turn.me", "if (write && !request.value && turn.me"]],
    shows: "r1.waiting",
    search: 3,
  },
  "a strong get returns a write that is still being replicated": {
    rule: "strong consistency: a write is visible only after every replica has it",
    edits: [["replica.ts", "if (write && turn.me", "if (write && request.value && turn.me"]],
    shows: "r1.waiting",
    search: 3,
  },
  "a get omits the session token from the session's own put": {
    link: "https://github.com/Azure/azure-sdk-for-rust/issues/4625",
    edits: [["session.ts", "turn.me.parameters.RYW", "false"]],
    shows: "s1.request",
    search: 1,
  },
  "the logical clock is not restored from the log": {
    link: "https://github.com/theinterfold/interfold/issues/1669",
    edits: [["replica.ts", "...log.reduce(withWrite, first),", "...log.reduce(withWrite, first), time: 0,"]],
    shows: "r1.log",
    search: 2,
  },
  "the last write to arrive wins": {
    link: "https://github.com/tteon/seocho/pull/270",
    edits: [["database.ts", "rival && compare(rival, write) > 0", "false"]],
    shows: "r2 lets the wrong write win",
    lacks: "r2 has not converged",
    search: 4,
  },
  "an older write sets the logical clock back": {
    rule: "§4, C1",
    edits: [["database.ts", "Math.max(time, write.time)", "write.time"]],
    shows: "r1 has a logical clock that is behind its log",
    search: "concurrent-writes",
  },
} as const;
