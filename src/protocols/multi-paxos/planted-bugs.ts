/**
 * Planted bugs for Multi-Paxos, organized by the rules of the paper. A `link` points to a real implementation that had
 * the bug.
 */
export const plantedBugs = {
  "a server does not persist its proposal number": {
    rule: "§2.5",
    edits: [["proposer.ts", "turn.store({ round });", ""]],
    shows: "p1.round on disk 0 1",
  },
  "an acceptor does not persist its promise": {
    rule: "§2.5",
    edits: [["acceptor.ts", "store({ promised });", ""]],
    shows: "a1.promised on disk 0 1",
  },
  "a promise is sent before it is persisted": {
    rule: "§2.5",
    edits: [
      ["acceptor.ts", "promise(turn, number);\n    const", "const"],
      ["acceptor.ts", "awaitLeader(turn);", "promise(turn, number); awaitLeader(turn);"],
    ],
    shows: "crashes",
    search: 1,
  },
  "an acceptor rejects the first proposal that it receives": {
    rule: "P1",
    edits: [["acceptor.ts", "number < promised", "number <= promised"]],
    shows: "expected Accepted",
  },
  "an acceptor ignores its promise": {
    rule: "P1a",
    edits: [["acceptor.ts", "if (number < promised) return;", ""]],
    shows: "msg.number ≥ promised is false",
    search: 1,
  },
  "a promise omits the first requested slot": {
    rule: "P2",
    edits: [["acceptor.ts", "slot >= first", "slot > first"]],
    shows: "must send the same messages as the model on Prepare",
    search: 1,
  },
  "an acceptor keeps its first proposal but acknowledges later ones": {
    rule: "P2a",
    edits: [["acceptor.ts", "accepted.get(slot)?.number !== number", "!accepted.has(slot)"]],
    shows: "a1.accepted",
    search: 1,
  },
  "a new leader overwrites possibly chosen values with no-ops": {
    rule: "P2b",
    edits: [["proposer.ts", "highest.get(slot)?.value ?? ", ""]],
    shows: "NoOp",
    search: 1,
  },
  "a proposer picks the lowest-numbered proposal instead of the highest": {
    rule: "P2c",
    edits: [["proposer.ts", "proposal.number > (", "proposal.number < ("]],
    shows: "p1.highest",
    search: 1,
  },
  "two servers use the same proposal numbers": {
    rule: "phase 1 (a)",
    edits: [["state.ts", " + me.nodes.Server.indexOf(me.names.Server!)", ""]],
    shows: "p2→a1 Prepare{number: 1, first: 1}",
    search: 2,
  },
  "an acceptor lowers its promise": {
    rule: "phase 1 (b)",
    edits: [["acceptor.ts", "number <= turn.state.promised", "number === turn.state.promised"]],
    shows: "msg.number > promised is false",
    search: 1,
  },
  "a single promise counts as a quorum": {
    rule: "phase 2 (a)",
    edits: [["proposer.ts", "promises.length >= turn.state.quorum", "promises.length >= 1"]],
    shows: "p1.phase Leading Preparing",
  },
  "accepting a proposal does not raise the promise": {
    rule: "phase 2 (b)",
    edits: [["acceptor.ts", "if (number > promised) promise(turn, number);", ""]],
    shows: "a3.promised 0 1",
  },
  "a learner treats a single vote as a quorum": {
    rule: "§2.3",
    edits: [["learner.ts", "acceptors.length >= quorum", "true"]],
    shows: "p1.log",
  },
  "a leader continues after its own acceptor has promised a higher number": {
    rule: "§2.4",
    edits: [["state.ts", " && ownNumber(turn) >= turn.state.promised", ""]],
    shows: "p1: expected",
    search: 2,
  },
  "a new leader does not fill gaps": {
    rule: "§3, no-ops",
    edits: [["proposer.ts", "if (!log.has(slot))", "if (!log.has(slot) && highest.has(slot))"]],
    shows: "NoOp",
    search: 3,
  },
  "a leader gets more than α slots ahead": {
    rule: "§3, α",
    edits: [["proposer.ts", " && next <= executed + parameters.Window", ""]],
    shows: "next < firstUnknown + Window is false",
  },
  "a command that is chosen twice is executed twice": {
    rule: "§3, one state machine",
    edits: [["store.ts", "if (isExecuted(store, command)) return store;", ""]],
    shows: "executes a command again",
    search: 3,
  },
  "a promise for an earlier number is counted (MyPaxos)": {
    link: "https://github.com/luohaha/MyPaxos/issues/18",
    edits: [["proposer.ts", " || number !== ownNumber(turn)", ""]],
    shows: "msg.number = number is false",
    search: 1,
  },
  "an acceptor rejects a number above its promise (MyPaxos)": {
    link: "https://github.com/luohaha/MyPaxos/issues/19",
    edits: [["acceptor.ts", "number < promised", "number !== promised"]],
    shows: "expected Accepted",
  },
  "a learner counts the votes for one slot towards the next (booth)": {
    link: "https://github.com/jjzhang/booth/pull/47",
    edits: [
      ["learner.ts", "tallies.get(slot);", "tallies.first();"],
      ["learner.ts", "tallies: tallies.delete(slot), ", ""],
    ],
    shows: "keeps slot 1 open",
  },
  "a promise reports only the last slot (Paxi)": {
    link: "https://github.com/ailidani/paxi/commit/f6326832c48e4bcfb9a6a6e0609de4268a64d11b",
    edits: [["acceptor.ts", "slot >= first", "slot >= first && !turn.state.accepted.has(slot + 1)"]],
    shows: "{1: None, 2: Some({number: 1, {1: Some(",
    search: 3,
  },
  "promises for one number are counted for the next (Paxi)": {
    link: "https://github.com/ailidani/paxi/commit/8f82ced590a00c56928ce736554806827d1efd64",
    edits: [["proposer.ts", "...noBallot, round,", "...noBallot, promises: turn.state.promises, round,"]],
    shows: "where promises = {a1}",
  },
  "logs of different lengths are aligned at their ends when merged (OCons)": {
    link: "https://github.com/Cjen1/OCons/pull/21",
    edits: [
      [
        "proposer.ts",
        "Number(key);",
        "Number(key) + Math.max(0, turn.state.highest.size - Object.keys(accepted).length);",
      ],
    ],
    shows: "are chosen for slot",
    seed: 72,
    by: "simulation",
  },
} as const;
