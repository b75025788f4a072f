/** Planted bugs for Zab, organized by the steps of §IV. A `link` points to a real implementation that had the bug. */
const acceptance = "turn.keep({ currentEpoch: turn.state.acceptedEpoch, history });";

export const plantedBugs = {
  "the new epoch is not later than the promised ones": {
    rule: "l.1.1",
    edits: [["discovery.ts", "Object.values(promises)) + 1", "Object.values(promises))"]],
    shows: "s2.acceptedEpoch 0 1",
  },
  "a follower reports its current epoch instead of its last promise": {
    rule: "f.1.1",
    edits: [["election.ts", "epoch: turn.state.acceptedEpoch", "epoch: turn.state.currentEpoch"]],
    shows: "CEpoch{epoch: 0} s2→s1 CEpoch{epoch: 1}",
    search: 1,
  },
  "an epoch is promised twice": {
    rule: "f.1.2",
    edits: [["discovery.ts", "epoch <= acceptedEpoch", "epoch < acceptedEpoch"]],
    shows: "s1 starts the timers [giveUp silence], expected []",
    search: 1,
  },
  "the leader keeps its history although a follower has a longer one of the same epoch": {
    rule: "l.1.2",
    edits: [["discovery.ts", " || history.length - best.history.length", ""]],
    shows: "s1.bestHistory []",
    search: 3,
  },
  "the longest history is selected regardless of its epoch": {
    rule: "l.1.2",
    edits: [["discovery.ts", "currentEpoch - best.currentEpoch || ", ""]],
    shows: "s1.bestEpoch 0 1",
    search: 3,
  },
  "the leader proposes its own history instead of the selected one": {
    rule: "l.2.1",
    edits: [["synchronization.ts", "acceptLeader(turn, best!.history)", "acceptLeader(turn, turn.state.history)"]],
    shows: "s1→s2 NewLeader{epoch: 2, history: []}",
    search: 3,
  },
  "a follower accepts the leader but keeps its own history": {
    rule: "f.2.1",
    edits: [["synchronization.ts", "acceptLeader(turn, history);", "acceptLeader(turn, turn.state.history);"]],
    shows: "s1.history []",
    search: 1,
  },
  "the initial history is committed before a quorum has it": {
    rule: "l.2.2",
    edits: [
      ["synchronization.ts", "admit(turn, follower);", "admit(turn, follower); commit(turn, best!.history.length);"],
    ],
    shows: "s2.phase Broadcast Synchronization",
  },
  "a follower does not deliver the initial history": {
    rule: "f.2.2",
    edits: [
      ["broadcast.ts", "else deliver(turn, upTo);", 'else deliver(turn, turn.state.phase === "Broadcast" ? upTo : 0);'],
    ],
    shows: "s1.delivered 0 1",
    search: 1,
  },
  "two proposals have the same zxid": {
    rule: "l.3.1",
    edits: [["broadcast.ts", "last.counter + 1", "last.counter"]],
    shows: "s2.history [{counter: 1",
    search: 2,
  },
  "the primary commits a proposal that only it has": {
    rule: "l.3.2",
    edits: [
      [
        "broadcast.ts",
        "acknowledge(turn, me.name, turn.state.history.length);",
        "acknowledge(turn, me.name, turn.state.history.length); deliver(turn, turn.state.history.length);",
      ],
    ],
    shows: "s2.delivered 1 0",
  },
  "a leader proposes before it is established": {
    rule: "§III, primary integrity",
    edits: [["broadcast.ts", 'state.phase !== "Broadcast"', 'state.phase === "Discovery"']],
    shows: "s2→s1 Propose{epoch: 1,",
  },
  "a follower accepts a proposal after a gap": {
    rule: "f.3.1",
    edits: [["broadcast.ts", "transaction.counter !== nextCounter", "transaction.counter < nextCounter"]],
    shows: "s1.history [{counter: 2",
    search: 2,
  },
  "a follower delivers more than is committed": {
    rule: "f.3.2",
    edits: [["broadcast.ts", "else deliver(turn, upTo);", "else deliver(turn, turn.state.history.length);"]],
    shows: "s1.delivered 2 1",
    search: 2,
  },
  "a late follower is sent only the initial history": {
    rule: "l.3.3",
    edits: [
      [
        "synchronization.ts",
        "to: follower, epoch, history }",
        "to: follower, epoch, history: leadership!.best!.history }",
      ],
    ],
    shows: "from s1 s2 ─NewLeader{epoch: 1, history: []}",
    search: 1,
  },
  "a late follower is not sent the commit position": {
    rule: "l.3.4",
    edits: [["synchronization.ts", 'else if (phase === "Broadcast")', "else if (false)"]],
    shows: "no others s2→s1 Commit{epoch: 1, upTo: 0}",
    search: 1,
  },
  "a command that is in the history twice is executed twice": {
    edits: [["store.ts", "sequence <= session.sequence", "sequence < session.sequence"]],
    shows: "the client history is not linearizable as a key–value store",
    by: "simulation",
  },

  "NEWLEADER is acknowledged before the history is on disk (ZOOKEEPER-4646)": {
    link: "https://github.com/apache/zookeeper/pull/1993",
    edits: [
      ["synchronization.ts", "acceptLeader(turn, history);", ""],
      ["synchronization.ts", "upTo: history.length });", "upTo: history.length }); acceptLeader(turn, history);"],
    ],
    shows: "s1 writes [later]",
  },
  "the epoch is written before its history (ZOOKEEPER-4643)": {
    link: "https://github.com/apache/zookeeper/pull/2028",
    // An empty append ends the first write.
    edits: [
      [
        "synchronization.ts",
        acceptance,
        "turn.keep({ currentEpoch: turn.state.acceptedEpoch }); turn.append({ history: [] }); turn.keep({ history });",
      ],
    ],
    shows: "s2 writes [first,later]",
  },
  "a promise is kept in memory but not on disk (ZOOKEEPER-2307)": {
    link: "https://github.com/apache/zookeeper/pull/1145",
    edits: [["discovery.ts", "turn.keep({ acceptedEpoch: epoch });", "turn.update({ acceptedEpoch: epoch });"]],
    shows: "s2.acceptedEpoch on disk 0 1",
  },
} as const;
