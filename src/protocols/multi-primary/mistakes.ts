/** Mistakes that people make with several primaries. Sections are those of Terry et al., unless somebody else is named. */

export const mistakes = {
  "a write is stable as soon as one clock has passed it": {
    rule: "§6: stability",
    edits: [["write-log.ts", "Math.min", "Math.max"]],
    shows: "p1 answers [near p1 1 stable true]",
  },
  "a write does not look whether it conflicts": {
    rule: "§4.2: dependency checks",
    edits: [["database.ts", " && expected === current", ""]],
    shows: "p2 answers [near p2 1 stable true]",
  },
  "tentative writes are not undone": {
    rule: "§5: rollback and replay",
    edits: [["write-log.ts", "tentative.reduce(execute, committed)", "news.reduce(execute, log.full)"]],
    shows: "p2 answers [near p2 1 stable true]",
  },
  "a clock stays behind the writes that have come": {
    rule: "§5: logical clocks",
    edits: [["primary.ts", ", [turn.me.name]: Math.max(...Object.values(joined))", ""]],
    shows: "p2.vector",
  },
  "a client does not learn its final result": {
    rule: "§6: clients can tell what is stable",
    edits: [["primary.ts", "origin === turn.me.name", "false"]],
    shows: "p1 answers []",
  },
  "the write log is not on the disk": {
    rule: "§7: recovery",
    edits: [["primary.ts", "turn.append({ writes });", ""]],
    shows: "p1.log on disk",
  },
  "a peer is asked only once": {
    rule: "Petersen et al., §2: anti-entropy",
    edits: [["primary.ts", 'turn.later({ type: "pull", peer, after: "antiEntropy" });', ""]],
    shows: "p1 will ask []",
  },
  "only the latest write is sent": {
    rule: "Petersen et al., §2: prefix property",
    edits: [["primary.ts", "writesOf(log))", "writesOf(log)).slice(-1)"]],
    shows: "messages in flight",
    search: 2,
  },
  "the vector moves past writes that were not taken": {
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
  "nothing orders two writes of the same time": {
    link: "https://github.com/orbitdb/orbitdb/issues/513",
    edits: [["write-log.ts", " || rankOf(one) - rankOf(other)", ""]],
    shows: "p2 has a write out of order",
  },
  "a change gets no fresh entry in the vector, and stays where it is": {
    link: "https://github.com/ravendb/ravendb/pull/22979",
    edits: [["primary.ts", "vector[origin]! + 1", "vector[origin] || 1"]],
    shows: "p2.log",
  },
} as const;
