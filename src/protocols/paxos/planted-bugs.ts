/**
 * Planted bugs for Paxos, organized by the rules of the paper. A `link` points to a real implementation that had the
 * bug.
 */
export const plantedBugs = {
  "a single promise counts as a quorum": {
    rule: "phase 2 (a)",
    edits: [["node.ts", "if (!isMajority(promises, turn)) return;", ""]],
    shows: "p1.phase Accepting Preparing",
  },
  "an acceptor rejects the first proposal that it receives": {
    rule: "P1",
    edits: [["node.ts", "if (number < promised) return;", "if (number <= promised) return;"]],
    shows: "does not send the expected Accepted to l1",
  },
  "an acceptor ignores its promise": {
    rule: "P1a, phase 2 (b)",
    edits: [["node.ts", "if (number < promised) return;", ""]],
    shows: "msg.number ≥ promised is false",
  },
  "a promise does not report the accepted proposal": {
    rule: "P2",
    edits: [["node.ts", "accepted: turn.state.accepted", "accepted: null"]],
    shows: "a1→p2 Promise{number: 2, accepted: None}",
  },
  "an acceptor keeps its first proposal but acknowledges later ones": {
    rule: "P2a",
    edits: [["node.ts", "number !== numberIn(accepted)", "!accepted"]],
    shows: "a1.accepted Some({number: 1, value: v1})",
  },
  "a proposer always proposes its own value": {
    rule: "P2b",
    edits: [["node.ts", "highest?.value ?? ", ""]],
    shows: "p2→a1 Accept{number: 2, value: v2}",
  },
  "a proposer uses the last promise instead of the highest proposal": {
    rule: "P2c",
    edits: [["node.ts", "numberIn(accepted) > numberIn(known.highest) ? accepted : known.highest", "accepted"]],
    shows: "p2.highest None",
  },
  "two proposers use the same proposal numbers": {
    rule: "phase 1 (a), §2.5",
    edits: [["node.ts", "length + placeOf(me)", "length + 1"]],
    shows: "p2→a1 Prepare{number: 1}",
  },
  "an acceptor lowers its promise": {
    rule: "phase 1 (b)",
    edits: [["node.ts", "number <= turn.state.promised", "number === turn.state.promised"]],
    shows: "msg.number > promised is false",
  },
  "a learner treats a single vote as a quorum": {
    rule: "§2.3",
    edits: [["node.ts", "!isMajority(acceptors, turn)", "false"]],
    shows: "l1.decided Some(v1) None",
  },
  "a learner adds up the votes for different proposals": {
    rule: "§2.3",
    edits: [["node.ts", "tally?.number === number ? tally.acceptors : []", "tally?.acceptors ?? []"]],
    shows: "l1.decided Some(v1) None",
  },
  "a restarted node never proposes again": {
    rule: "§2.4",
    edits: [["node.ts", "restart: wait,", ""]],
    shows: "will never propose again",
    search: 3,
  },
  "a proposer does not persist its proposal number": {
    rule: "§2.5",
    edits: [["node.ts", "turn.keep({ round });", "turn.update({ round });"]],
    shows: "p1.round on disk 0 1",
  },
  "a promise is sent before it is persisted": {
    rule: "§2.5",
    edits: [
      ["node.ts", "turn.keep({ promised: number });", ""],
      ["node.ts", "turn.state.accepted });", "turn.state.accepted }); turn.keep({ promised: number });"],
    ],
    shows: "after 1 of 2 writes",
    search: 3,
  },
  "a promise for an earlier number is counted (MyPaxos)": {
    link: "https://github.com/luohaha/MyPaxos/issues/18",
    edits: [["node.ts", " || number !== numberOf(round, turn.me)", ""]],
    shows: "msg.number = number is false",
    search: 1,
  },
  "an acceptor rejects a number above its promise (MyPaxos)": {
    link: "https://github.com/luohaha/MyPaxos/issues/19",
    edits: [["node.ts", "if (number < promised) return;", "if (number !== promised) return;"]],
    shows: "does not send the expected Accepted to l1",
    search: 2,
  },
  "accepting a proposal does not raise the promise (Scylla)": {
    link: "https://github.com/scylladb/scylladb/issues/6139",
    edits: [["node.ts", "promised: number, accepted:", "accepted:"]],
    shows: ".promised",
    search: 2,
  },
} as const;
