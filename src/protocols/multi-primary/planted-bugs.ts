/** Planted bugs for multi-primary replication. Section numbers refer to Terry et al. unless noted. */

export const plantedBugs = {
  "a write is considered stable as soon as one clock has passed it": {
    rule: "§6: stability",
    edits: [["write-log.ts", "Math.min", "Math.max"]],
    shows: "p1 replies with [near p1 1 stable true]",
  },
  "a write skips its dependency check": {
    rule: "§4.2: dependency checks",
    edits: [["database.ts", " && matches(request, current)", ""]],
    shows: "p2 replies with [near p2 1 stable true]",
  },
  "tentative writes are not rolled back": {
    rule: "§5: rollback and replay",
    edits: [["write-log.ts", "tentative.reduce(execute, committed)", "news.reduce(execute, log.full)"]],
    shows: "p2 replies with [near p2 1 stable true]",
  },
  "the logical clock is not advanced past received writes": {
    rule: "§5: logical clocks",
    edits: [["primary.ts", ", [turn.me.name]: Math.max(...Object.values(joined))", ""]],
    shows: "p2.vector",
  },
  "a client is not sent its stable result": {
    rule: "§6: clients can find out whether a write is stable",
    edits: [["primary.ts", "origin === turn.me.name", "false"]],
    shows: "p1 replies with []",
  },
  "the write log is not persisted": {
    rule: "§7: recovery",
    edits: [["primary.ts", "turn.append({ writes });", ""]],
    shows: "p1.log on disk",
  },
  "a peer is polled only once": {
    rule: "Petersen et al., §2: anti-entropy",
    edits: [["primary.ts", 'turn.later({ type: "pull", peer, after: "antiEntropy" });', ""]],
    shows: "p1 schedules pulls from []",
  },
  "only the latest write is sent": {
    rule: "Petersen et al., §2: prefix property",
    edits: [["primary.ts", "writesOf(log))", "writesOf(log)).slice(-1)"]],
    shows: "messages in flight",
    search: 2,
  },
  "the vector advances past writes that were dropped": {
    link: "https://github.com/erthink/ReOpenLDAP/issues/43",
    edits: [
      [
        "primary.ts",
        "beyond(vector, theirs.writes)",
        "theirs.writes.filter(({ time }) => time > vector[turn.me.name]!)",
      ],
    ],
    shows: "p1.log",
  },
  "there is no tie-breaker for equal timestamps": {
    link: "https://github.com/orbitdb/orbitdb/issues/513",
    edits: [["write-log.ts", " || rankOf(one) - rankOf(other)", ""]],
    shows: "p2 has a write out of order",
  },
  "a write gets no new vector entry, so it is never replicated": {
    link: "https://github.com/ravendb/ravendb/pull/22979",
    edits: [["primary.ts", "vector[origin]! + 1", "vector[origin] || 1"]],
    shows: "p2.log",
  },
} as const;
