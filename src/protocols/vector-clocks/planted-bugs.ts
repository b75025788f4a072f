/** Planted bugs that are common in implementations of vector clocks and version vectors. */

export const plantedBugs = {
  "an event does not advance the clock": {
    rule: "Mattern: each event ticks",
    edits: [["site.ts", "increment(following.clock, turn.me.name)", "following.clock"]],
    shows: "n1.clock",
  },
  "a message carries the timestamp from before its send event": {
    rule: "Mattern: a message carries the timestamp of its send event",
    edits: [
      [
        "site.ts",
        "to: peer, clock: turn.state.clock",
        "to: peer, clock: (turn.state.journal.at(-2) ?? turn.state).clock",
      ],
    ],
    shows: "messages in flight",
  },
  "a receiver overwrites its clock with the message's timestamp": {
    rule: "Mattern: the receiver takes the maximum of each entry",
    edits: [["site.ts", "join(turn.state.clock, clock)", "clock"]],
    shows: "n1.clock",
  },
  "an update does not increment the version": {
    rule: "Parker: an update increments its site's entry",
    edits: [["site.ts", "increment(replaced, turn.me.name)", "replaced"]],
    shows: "n1.version",
  },
  "a copy is overwritten by a conflicting one": {
    rule: "Parker: vectors conflict unless one dominates",
    edits: [["site.ts", 'order === "after"', 'order !== "before"']],
    shows: "n2.version",
    search: 1,
  },
  "a reconciliation does not count as an update": {
    rule: "Parker: the site that reconciles increments its entry",
    edits: [
      [
        "site.ts",
        "increment(replaced, turn.me.name)",
        'request.type === "update" ? increment(replaced, turn.me.name) : replaced',
      ],
    ],
    shows: "n2.version",
    search: 1,
  },
  "sites that appear in only one vector are not compared": {
    link: "https://github.com/DistributedClocks/GoVector/issues/68",
    edits: [["vector.ts", "(site) => countOf(one, site) >", "(site) => site in other && countOf(one, site) >"]],
    shows: "n1 writes",
  },
  "an entry of 0 differs from a missing entry": {
    link: "https://github.com/hetu-project/Setu/issues/39",
    edits: [
      ["vector.ts", ': "equal";', ': Object.keys(one).length === Object.keys(other).length ? "equal" : "concurrent";'],
    ],
    shows: "n1 does not write",
  },
  "equal versions are treated as a conflict": {
    link: "https://github.com/Eshajha19/agri/issues/913",
    edits: [["site.ts", 'order === "concurrent"', 'order !== "before"']],
    shows: "n2.rival",
  },
} as const;
