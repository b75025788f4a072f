/** Mistakes to plant in Multi-Paxos, by the rules of the paper. With a link, an implementation had it. */
export const mistakes = {
  "a server does not write its number": {
    rule: "§2.5",
    edits: [["proposer.ts", "turn.store({ round });", ""]],
    shows: "p1.round on disk 0 1",
  },
  "an acceptor does not write its promise": {
    rule: "§2.5",
    edits: [["acceptor.ts", "store({ promised });", ""]],
    shows: "a1.promised on disk 0 1",
  },
  "a promise is told before it is written": {
    rule: "§2.5",
    edits: [
      ["acceptor.ts", "promise(turn, number);\n    const", "const"],
      ["acceptor.ts", "awaitLeader(turn);", "promise(turn, number); awaitLeader(turn);"],
    ],
    shows: "crashes",
    search: 1,
  },
  "an acceptor refuses the first proposal that it gets": {
    rule: "P1",
    edits: [["acceptor.ts", "number < promised", "number <= promised"]],
    shows: "owes Accepted",
  },
  "an acceptor accepts in spite of its promise": {
    rule: "P1a",
    edits: [["acceptor.ts", "if (number < promised) return;", ""]],
    shows: "msg.number ≥ promised is false",
    search: 1,
  },
  "a promise leaves out the first slot that was asked about": {
    rule: "P2",
    edits: [["acceptor.ts", "slot >= first", "slot > first"]],
    shows: "has to send with Prepare",
    search: 1,
  },
  "an acceptor stays with its first proposal, and acknowledges later ones": {
    rule: "P2a",
    edits: [["acceptor.ts", "accepted.get(slot)?.number !== number", "!accepted.has(slot)"]],
    shows: "a1.accepted",
    search: 1,
  },
  "a new leader overwrites what may be chosen with no-ops": {
    rule: "P2b",
    edits: [["proposer.ts", "highest.get(slot)?.value ?? ", ""]],
    shows: "NoOp",
    search: 1,
  },
  "a proposer takes the lowest proposal for the highest": {
    rule: "P2c",
    edits: [["proposer.ts", "proposal.number > (", "proposal.number < ("]],
    shows: "p1.highest",
    search: 1,
  },
  "two servers have the same numbers": {
    rule: "phase 1 (a)",
    edits: [["state.ts", " + me.nodes.Server.indexOf(me.names.Server!)", ""]],
    shows: "p2→a1 Prepare[1, 1]",
    search: 2,
  },
  "an acceptor promises less than it has promised": {
    rule: "phase 1 (b)",
    edits: [["acceptor.ts", "number <= turn.state.promised", "number === turn.state.promised"]],
    shows: "msg.number > promised is false",
    search: 1,
  },
  "one promise is enough": {
    rule: "phase 2 (a)",
    edits: [["proposer.ts", "promises.length >= turn.state.quorum", "promises.length >= 1"]],
    shows: "p1.phase Leading Preparing",
  },
  "who accepts a proposal may still accept earlier ones": {
    rule: "phase 2 (b)",
    edits: [["acceptor.ts", "if (number > promised) promise(turn, number);", ""]],
    shows: "a3.promised 0 1",
  },
  "a learner believes whoever comes first": {
    rule: "§2.3",
    edits: [["learner.ts", "acceptors.length >= quorum", "true"]],
    shows: "p1.log",
  },
  "a leader goes on after its own acceptor has promised more": {
    rule: "§2.4",
    edits: [["state.ts", " && ownNumber(turn) >= turn.state.promised", ""]],
    shows: "p1 owes",
    search: 2,
  },
  "a new leader leaves gaps open": {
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
  "a promise for an earlier number counts (MyPaxos)": {
    link: "https://github.com/luohaha/MyPaxos/issues/18",
    edits: [["proposer.ts", " || number !== ownNumber(turn)", ""]],
    shows: "msg.number = number is false",
    search: 1,
  },
  "an acceptor refuses a number above its promise (MyPaxos)": {
    link: "https://github.com/luohaha/MyPaxos/issues/19",
    edits: [["acceptor.ts", "number < promised", "number !== promised"]],
    shows: "owes Accepted",
  },
  "a learner keeps the votes for one slot, and counts them for the next (booth)": {
    link: "https://github.com/jjzhang/booth/pull/47",
    edits: [
      ["learner.ts", "tallies.get(slot);", "tallies.first();"],
      ["learner.ts", "tallies: tallies.delete(slot), ", ""],
    ],
    shows: "keeps slot 1 open",
  },
  "a promise tells of the last slot only (Paxi)": {
    link: "https://github.com/ailidani/paxi/commit/f6326832c48e4bcfb9a6a6e0609de4268a64d11b",
    edits: [["acceptor.ts", "slot >= first", "slot >= first && !turn.state.accepted.has(slot + 1)"]],
    shows: "Promise[2, {1: None, 2:",
    search: 3,
  },
  "the promises for one number still count for the next (Paxi)": {
    link: "https://github.com/ailidani/paxi/commit/8f82ced590a00c56928ce736554806827d1efd64",
    edits: [["proposer.ts", "...noBallot, round,", "...noBallot, promises: turn.state.promises, round,"]],
    shows: "where promises = {a1}",
  },
  "logs of different lengths are merged from their ends (OCons)": {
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
