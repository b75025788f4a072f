/** Mistakes to plant in Paxos, by the rules of the paper. With a link, an implementation had it. */
export const mistakes = {
  "one promise is enough": {
    rule: "phase 2 (a)",
    edits: [["node.ts", "if (!isMajority(promises, turn)) return;", ""]],
    shows: "p1.phase Accepting Preparing",
  },
  "an acceptor refuses the first proposal that it gets": {
    rule: "P1",
    edits: [["node.ts", "if (number < promised) return;", "if (number <= promised) return;"]],
    shows: "does not send l1 the Accepted that is due",
  },
  "an acceptor accepts in spite of its promise": {
    rule: "P1a, phase 2 (b)",
    edits: [["node.ts", "if (number < promised) return;", ""]],
    shows: "msg.number ≥ promised is false",
  },
  "a promise does not tell what was accepted": {
    rule: "P2",
    edits: [["node.ts", "accepted: turn.state.accepted", "accepted: null"]],
    shows: "Promise[2, None]",
  },
  "an acceptor stays with its first proposal, and acknowledges later ones": {
    rule: "P2a",
    edits: [["node.ts", "number !== numberIn(accepted)", "!accepted"]],
    shows: "a1.accepted Some({number: 1, value: v1})",
  },
  "a proposer insists on its own value": {
    rule: "P2b",
    edits: [["node.ts", "highest?.value ?? ", ""]],
    shows: "Accept[2, v2]",
  },
  "the last promise counts, not the highest proposal": {
    rule: "P2c",
    edits: [["node.ts", "numberIn(accepted) > numberIn(known.highest) ? accepted : known.highest", "accepted"]],
    shows: "p2.highest None",
  },
  "two proposers have the same numbers": {
    rule: "phase 1 (a), §2.5",
    edits: [["node.ts", "length + placeOf(me)", "length + 1"]],
    shows: "p2→a1 Prepare[1]",
  },
  "an acceptor promises less than it has promised": {
    rule: "phase 1 (b)",
    edits: [["node.ts", "number <= turn.state.promised", "number === turn.state.promised"]],
    shows: "msg.number > promised is false",
  },
  "a learner believes whoever comes first": {
    rule: "§2.3",
    edits: [["node.ts", "!isMajority(acceptors, turn)", "false"]],
    shows: "l1.decided Some(v1) None",
  },
  "a learner adds up the votes for different proposals": {
    rule: "§2.3",
    edits: [["node.ts", "tally?.number === number ? tally.acceptors : []", "tally?.acceptors ?? []"]],
    shows: "l1.decided Some(v1) None",
  },
  "who comes back never proposes again": {
    rule: "§2.4",
    edits: [["node.ts", "restart: wait,", ""]],
    shows: "will never propose again",
    search: 3,
  },
  "a proposer does not write its number": {
    rule: "§2.5",
    edits: [["node.ts", "turn.keep({ round });", "turn.update({ round });"]],
    shows: "p1.round on disk 0 1",
  },
  "a promise is told before it is written": {
    rule: "§2.5",
    edits: [
      ["node.ts", "turn.keep({ promised: number });", ""],
      ["node.ts", "turn.state.accepted });", "turn.state.accepted }); turn.keep({ promised: number });"],
    ],
    shows: "after 1 of 2 writes",
    search: 3,
  },
  "a promise for an earlier number counts (MyPaxos)": {
    link: "https://github.com/luohaha/MyPaxos/issues/18",
    edits: [["node.ts", " || number !== numberOf(round, turn.me)", ""]],
    shows: "msg.number = number is false",
    search: 1,
  },
  "an acceptor refuses a number above its promise (MyPaxos)": {
    link: "https://github.com/luohaha/MyPaxos/issues/19",
    edits: [["node.ts", "if (number < promised) return;", "if (number !== promised) return;"]],
    shows: "does not send l1 the Accepted that is due",
    search: 2,
  },
  "who has accepted a proposal may still accept earlier ones (Scylla)": {
    link: "https://github.com/scylladb/scylladb/issues/6139",
    edits: [["node.ts", "promised: number, accepted:", "accepted:"]],
    shows: ".promised",
    search: 2,
  },
} as const;
