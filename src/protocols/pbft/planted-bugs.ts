/**
 * Planted bugs for PBFT, organized by the sections of the paper. A `link` points to a real implementation that had the
 * bug.
 */

export const plantedBugs = {
  "the client accepts the first reply": {
    rule: "§4.1",
    edits: [["client.ts", "<= turn.me.parameters.F", "< turn.me.parameters.F"]],
    shows: "client.results",
  },
  "a request with two sequence numbers is executed twice": {
    rule: "§4.1",
    edits: [["service.ts", " || outcomeSince(service, request)", ""]],
    shows: "ExecutedOnce",
    by: "simulation",
    seed: 16,
  },
  "a retransmitted request gets no reply": {
    rule: "§4.1",
    edits: [["ordering.ts", "if (outcome) reply(turn, outcome);", "if (outcome) return;"]],
    shows: "ignores a message",
  },
  "any replica can send a pre-prepare": {
    rule: "§4.2, first condition",
    edits: [["ordering.ts", "from !== primaryOf(view, me) || ", ""]],
    shows: "sender = primary is false",
  },
  "a backup accepts a request that the client did not sign": {
    rule: "§4.2, first condition",
    edits: [["ordering.ts", " || !isAuthentic(turn, message)", ""]],
    shows: "signedByClient",
    search: 3,
  },
  "a backup accepts a pre-prepare from another view": {
    rule: "§4.2, second condition",
    edits: [["ordering.ts", "if (view !== state.view || !state.active) return;", ""]],
    shows: "on PrePrepare",
    search: 4,
  },
  "a backup accepts two requests for one sequence number": {
    rule: "§4.2, third condition",
    edits: [["ordering.ts", "sequence in state.preprepared", "state.preprepared[sequence] === request"]],
    shows: "preprepared[msg.sequence] = None is false",
    search: 3,
  },
  "a backup accepts a sequence number outside the water marks": {
    rule: "§4.2, fourth condition",
    edits: [["ordering.ts", "if (!isInWindow(turn, sequence)) return;", ""]],
    shows: "inWindow",
    search: 2,
  },
  "f prepares are enough": {
    rule: "§4.2, prepared",
    edits: [["ordering.ts", "2 * turn.me.parameters.F", "turn.me.parameters.F"]],
    shows: "r0.prepared",
  },
  "2f commits are enough": {
    rule: "§4.2, committed-local",
    edits: [["ordering.ts", "quorumOf(turn.me)", "quorumOf(turn.me) - 1"]],
    shows: ".committed",
  },
  "requests are executed in commit order instead of sequence order": {
    rule: "§4.2",
    edits: [["ordering.ts", "= state.executed + 1;", "= Math.max(state.executed + 1, ...numbersOf(state.committed));"]],
    shows: "SameState",
    by: "simulation",
  },
  "2f checkpoint messages make a checkpoint stable": {
    rule: "§4.3",
    edits: [["checkpoints.ts", "quorumOf(me),", "quorumOf(me) - 1,"]],
    shows: ".stable",
    search: 2,
  },
  "a state transfer is accepted without a proof": {
    rule: "§4.3",
    edits: [["checkpoints.ts", "if (proof.length < quorumOf(me)) return;", ""]],
    shows: ".stable",
    search: 2,
  },
  "a state transfer does not install the service state": {
    rule: "§4.3",
    edits: [["checkpoints.ts", "executed: sequence, service, pending", "executed: sequence, pending"]],
    shows: "may execute a request twice",
    search: "water-marks",
  },
  "messages are not discarded at a stable checkpoint": {
    rule: "§4.3",
    edits: [["checkpoints.ts", "message.sequence > low", "true"]],
    shows: "obsolete messages are discarded",
    search: 2,
  },
  "f + 1 view-change messages start a new view": {
    rule: "§4.4, V",
    edits: [["view-change.ts", "names.length < quorumOf(me)", "names.length <= me.parameters.F"]],
    shows: "r1.active",
    search: 4,
  },
  "a view-change message is counted although its checkpoint is not stable locally": {
    rule: "§4.4, step 1",
    edits: [["view-change.ts", " && change.stable <= state.checkpoint.sequence", ""]],
    shows: "min-s",
    by: "simulation",
    seed: 9,
  },
  "the null request replaces a prepared request": {
    rule: "§4.4, step 2, case 1",
    edits: [["view-change.ts", "latest?.request ?? nullRequest", "nullRequest"]],
    shows: "NullRequest",
    search: 5,
  },
  "the certificate of the earliest view wins": {
    rule: "§4.4, step 2, case 1",
    edits: [["view-change.ts", "other.view - one.view", "one.view - other.view"]],
    shows: "r2.preprepared",
    search: "competing-certificates",
  },
  "f + 1 prepares make a certificate in a view-change message": {
    rule: "§4.4, P",
    edits: [["view-change.ts", ">= 2 * me.parameters.F", "> me.parameters.F"]],
    shows: "NewView",
    search: "seven-replicas",
  },
  "a new-view message may contain view-change messages of earlier views": {
    rule: "§4.4, V",
    edits: [["view-change.ts", "change?.view === state.view", "change?.view <= state.view"]],
    shows: "justified",
    search: "forged-new-view",
  },
  "a gap is not filled with the null request": {
    rule: "§4.4, step 2, case 2",
    edits: [
      [
        "view-change.ts",
        "order[sequence] = latest?.request ?? nullRequest",
        "if (latest) order[sequence] = latest.request",
      ],
    ],
    shows: "client is waiting for replies",
    by: "simulation",
    seed: 5,
  },
  "a backup does not verify the order in a new-view message": {
    rule: "§4.4",
    edits: [["view-change.ts", "JSON.stringify(orderOf(turn, quorum))", "JSON.stringify(order)"]],
    shows: "justified",
    search: 5,
  },
  "a replica moves on to later views without a quorum": {
    rule: "§4.5.2, first",
    edits: [["view-change.ts", "+ 1 >= quorumOf(me)", ">= 0"]],
    shows: "suspects the primary",
    search: 4,
  },
  "a replica does not join a view change requested by f + 1 others": {
    rule: "§4.5.2, second",
    edits: [["replica.ts", "stabilize, follow, ", "stabilize, "]],
    shows: "does not take an enabled step",
    search: 4,
  },
  "f replicas can force a view change": {
    rule: "§4.5.2, third",
    edits: [["view-change.ts", "> turn.me.parameters.F", ">= turn.me.parameters.F"]],
    shows: "suspects the primary",
    search: 4,
  },
  "duplicate votes from one replica are counted": {
    link: "https://github.com/hyperledger-archives/fabric/issues/370",
    edits: [
      ["log.ts", "[from]: signature", "[from + Object.keys(known ?? {}).length]: signature"],
      [
        "signatures.ts",
        ".filter((signature) => signatures.includes(signature))",
        ".flatMap((one) => signatures.filter((other) => other === one))",
      ],
    ],
    shows: "r0.prepared",
  },
  "one prepare counts twice in a certificate": {
    link: "https://github.com/besu-eth/besu/issues/1736",
    edits: [["view-change.ts", "prepares.length", "proof.filter((one) => prepares.includes(one)).length"]],
    shows: "r1→r2 NewView{view: 1, ordered: {1: Some(Do(m1))}}",
    search: 4,
  },
  "prepared requests are not carried into the next view": {
    link: "https://github.com/johnhenry/raijin/issues/8",
    edits: [["view-change.ts", "prepared: state.prepared }", "prepared: {} }"]],
    shows: "ViewChange",
    search: 4,
  },
} as const;
