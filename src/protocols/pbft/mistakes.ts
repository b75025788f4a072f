/** Mistakes to plant in PBFT, by the sections of the paper. With a link, an implementation had it. */

export const mistakes = {
  "the client believes the first reply": {
    rule: "§4.1",
    edits: [["client.ts", "<= turn.me.parameters.F", "< turn.me.parameters.F"]],
    shows: "client.results",
  },
  "a request with two numbers is executed twice": {
    rule: "§4.1",
    edits: [["service.ts", " || outcomeSince(service, request)", ""]],
    shows: "ExecutedOnce",
    by: "simulation",
    seed: 16,
  },
  "a request that comes again is not answered again": {
    rule: "§4.1",
    edits: [["ordering.ts", "if (outcome) reply(turn, outcome);", "if (outcome) return;"]],
    shows: "ignores a message",
  },
  "any replica may pre-prepare": {
    rule: "§4.2, first condition",
    edits: [["ordering.ts", "from !== primaryOf(view, me) || ", ""]],
    shows: "sender = primary is false",
  },
  "a backup accepts what no client has signed": {
    rule: "§4.2, first condition",
    edits: [["ordering.ts", " || !isAuthentic(turn, message)", ""]],
    shows: "signedByClient",
    search: 3,
  },
  "a backup accepts a pre-prepare of another view": {
    rule: "§4.2, second condition",
    edits: [["ordering.ts", "if (view !== state.view || !state.active) return;", ""]],
    shows: "on PrePrepare",
    search: 4,
  },
  "a backup accepts two requests for one number": {
    rule: "§4.2, third condition",
    edits: [["ordering.ts", "sequence in state.preprepared", "state.preprepared[sequence] === request"]],
    shows: "preprepared[msg.sequence] = None is false",
    search: 3,
  },
  "a backup accepts a number outside of the water marks": {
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
  "requests are executed as they commit": {
    rule: "§4.2",
    edits: [["ordering.ts", "= state.executed + 1;", "= Math.max(state.executed + 1, ...numbersOf(state.committed));"]],
    shows: "SameState",
    by: "simulation",
  },
  "2f checkpoints are stable": {
    rule: "§4.3",
    edits: [["checkpoints.ts", "quorumOf(me),", "quorumOf(me) - 1,"]],
    shows: ".stable",
    search: 2,
  },
  "a state is taken without its proof": {
    rule: "§4.3",
    edits: [["checkpoints.ts", "if (proof.length < quorumOf(me)) return;", ""]],
    shows: ".stable",
    search: 2,
  },
  "messages outlive their checkpoint": {
    rule: "§4.3",
    edits: [["checkpoints.ts", "message.sequence > low", "true"]],
    shows: "old messages go",
    search: 2,
  },
  "f + 1 view changes start a view": {
    rule: "§4.4, V",
    edits: [["view-change.ts", "names.length < quorumOf(me)", "names.length <= me.parameters.F"]],
    shows: "r1.active",
    search: 4,
  },
  "a view change counts whose checkpoint is not stable here": {
    rule: "§4.4, step 1",
    edits: [["view-change.ts", " && change.stable <= state.checkpoint.sequence", ""]],
    shows: "min-s",
    by: "simulation",
    seed: 9,
  },
  "the null request takes the place of what has prepared": {
    rule: "§4.4, step 2, case 1",
    edits: [["view-change.ts", "latest?.request ?? nullRequest", "nullRequest"]],
    shows: "NullRequest",
    search: 5,
  },
  "a gap is left open": {
    rule: "§4.4, step 2, case 2",
    edits: [
      [
        "view-change.ts",
        "order[sequence] = latest?.request ?? nullRequest",
        "if (latest) order[sequence] = latest.request",
      ],
    ],
    shows: "client waits for replies",
    by: "simulation",
    seed: 5,
  },
  "a backup believes the order of a new view": {
    rule: "§4.4",
    edits: [["view-change.ts", "JSON.stringify(orderOf(turn, quorum))", "JSON.stringify(order)"]],
    shows: "justified",
    search: 5,
  },
  "a replica runs ahead alone": {
    rule: "§4.5.2, first",
    edits: [["view-change.ts", "+ 1 >= quorumOf(me)", ">= 0"]],
    shows: "suspects the primary",
    search: 4,
  },
  "a replica does not follow f + 1 others": {
    rule: "§4.5.2, second",
    edits: [["replica.ts", "stabilize, follow, ", "stabilize, "]],
    shows: "leaves something undone",
    search: 4,
  },
  "f replicas can force a change of view": {
    rule: "§4.5.2, third",
    edits: [["view-change.ts", "> turn.me.parameters.F", ">= turn.me.parameters.F"]],
    shows: "suspects the primary",
    search: 4,
  },
  "one replica's votes count as often as they come": {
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
    shows: "NewView[1, {1: Some(Do(m1))}]",
    search: 4,
  },
  "what has prepared is not carried into the next view": {
    link: "https://github.com/johnhenry/raijin/issues/8",
    edits: [["view-change.ts", "prepared: state.prepared }", "prepared: {} }"]],
    shows: "ViewChange",
    search: 4,
  },
} as const;
