/** Planted bugs for the PN-counter. Section numbers refer to Shapiro et al. */

export const plantedBugs = {
  "merge adds the entries instead of taking their maximum": {
    rule: "§2.3.1: merge is idempotent",
    edits: [["counter.ts", "Math.max(count, theirs[name]!)", "count + theirs[name]!"]],
    shows: "receives State",
  },
  "merge takes the entries that arrived last": {
    rule: "§2.3.1: merge is commutative",
    edits: [["counter.ts", "Math.max(count, theirs[name]!)", "theirs[name]!"]],
    shows: "receives State",
    search: 1,
  },
  "a decrement lowers P": {
    rule: "§3.1.3: decrements are counted in a separate vector",
    edits: [
      [
        "replica.ts",
        "[side]: { ...state[side], [me.name]: state[side][me.name]! + amount }",
        'P: { ...state.P, [me.name]: state.P[me.name]! + (side === "P" ? amount : -amount) }',
      ],
    ],
    shows: "n1.P",
  },
  "decrements are not merged": {
    rule: "specification 7: merge",
    edits: [["counter.ts", "join(mine.N, theirs.N)", "mine.N"]],
    shows: "n2.N",
  },
  "the value ignores decrements": {
    rule: "specification 7: value",
    edits: [["counter.ts", "sum(P) - sum(N)", "sum(P)"]],
    shows: "n1 replies with",
  },
  "states are compared by their values": {
    rule: "specification 7: compare",
    edits: [["replica.ts", "versionOf(both) > versionOf(turn.state)", "countOf(both) > countOf(turn.state)"]],
    shows: "n2.N",
  },
  "a state is sent only once": {
    rule: "§2.2.1: every update reaches every replica",
    edits: [["replica.ts", 'later({ type: "send", peer, after: "retry" });', ""]],
    shows: "starts the timers []",
    lacks: "have not converged",
  },
  "a restarted replica counts from zero under its old name": {
    link: "https://github.com/pathosDev/actor-ts/issues/955",
    edits: [["replica.ts", "acked: none, ...disk", "acked: none, ...disk, ...{ P: none }"]],
    shows: "n1.P on disk",
    by: "both",
  },
  "all replicas increment the same entry": {
    link: "https://github.com/nurl-lang/nurl/pull/169",
    edits: [["replica.ts", "[me.name]: state[side][me.name]!", "n1: state[side].n1"]],
    shows: "n2.P",
    by: "both",
  },
  "a retried request is counted twice": {
    link: "https://github.com/elasticinbox/elasticinbox-java/issues/20",
    edits: [["replica.ts", "sequence > last", "sequence >= last"]],
    shows: "executes an update again",
  },
} as const;
