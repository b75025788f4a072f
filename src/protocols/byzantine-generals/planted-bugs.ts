/**
 * Planted bugs for OM(m), organized by the steps and assumptions of §3. A `link` points to a real implementation that
 * had the bug: a small OM(m) implementation for the last three, and other Byzantine protocols for the rest.
 */
export const plantedBugs = {
  "the commander does not send its own order": {
    rule: "§3, OM(m), step (1)",
    edits: [["general.ts", "call: [], order: state.decision", 'call: [], order: "Attack"']],
    shows: "messages in flight",
  },
  "a missing value defaults to ATTACK": {
    rule: "§3, OM(m), step (2)",
    edits: [["general.ts", 'missed, "Retreat"', 'missed, "Attack"']],
    shows: "heardAttack",
  },
  "the majority omits the value received from the commander": {
    rule: "§3, OM(m), step (3)",
    edits: [["calls.ts", "majority([own, ...", "majority([..."]],
    shows: ".decision",
  },
  "the commander of OM(0) skips a lieutenant": {
    rule: "§3, OM(0), step (1)",
    edits: [["general.ts", "of othersIn(call, me))", "of othersIn(call, me).slice(1))"]],
    shows: "a new value is relayed to all other lieutenants",
  },
  "in OM(0), a lieutenant uses the original order instead of the relayed value": {
    rule: "§3, OM(0), step (2)",
    edits: [["calls.ts", "return own;", "return values[keyOf([])]!;"]],
    shows: ".decision",
  },
  "exactly half of the values count as a majority": {
    rule: "§3, majority",
    edits: [["calls.ts", "> orders.length", ">= orders.length"]],
    shows: ".decision",
  },
  "a relayed value is trusted without running OM(m − 1)": {
    rule: "§3, Theorem 1",
    edits: [["calls.ts", "resultOf([...call, other], values, me)", "values[keyOf([...call, other])]!"]],
    shows: ".decision",
    search: 3,
  },
  "lost messages are not retransmitted": {
    rule: "A1",
    edits: [["general.ts", "tell(turn, [from])", "tell(turn, [])"]],
    shows: "values are resent on request",
  },
  "the sender is not checked to be the commander of the call": {
    rule: "A2",
    link: "https://github.com/renproject/hyperdrive/issues/64",
    edits: [["general.ts", "from === commanderOf(call, me) && ", ""]],
    shows: "receives",
    by: "both",
    seed: 92,
  },
  "missing values are detected only in the first round": {
    rule: "A3",
    edits: [["general.ts", "if (isWaiting(turn.state)) turn.later", "if (false) turn.later"]],
    shows: "timers run while waiting",
  },
  "a round is shorter than the maximum message delay": {
    rule: "§6, A3",
    edits: [["index.ts", "round: [2000, 2000]", "round: [50, 50]"]],
    shows: "does not hold",
    by: "simulation",
    seed: 4,
  },
  "a traitor's second message is also accepted": {
    link: "https://github.com/hyperledger-archives/fabric/issues/370",
    edits: [["general.ts", " || state.values[keyOf(call)]", ""]],
    shows: "heardAttack",
  },
  "a value is relayed before it is persisted": {
    link: "https://github.com/Telcoin-Association/telcoin-network/issues/934",
    edits: [
      ["general.ts", "turn.keep({ values });", "turn.update({ values });"],
      [
        "general.ts",
        "passOn(turn, call, turn.me.peers);",
        "passOn(turn, call, turn.me.peers); turn.store({ values });",
      ],
    ],
    shows: "crash",
  },
  "the decision ignores the last round (jeffcav)": {
    link: "https://github.com/jeffcav/byzantine-generals/commit/11e114903dee02869dec7a65de6b02bf158289de",
    edits: [
      ["calls.ts", "if (isInnermost(call, me)) return own;", "if (call.length >= me.parameters.M - 1) return own;"],
    ],
    shows: "g2.decision Some(Attack) Some(Retreat)",
  },
  "a round's only message is assumed to come from the commander (jeffcav)": {
    link: "https://github.com/jeffcav/byzantine-generals/commit/fa9cda9cde332096d809e8e8330f1398ccb1aab9",
    edits: [
      [
        "general.ts",
        "from === commanderOf(call, me) &&",
        "from === commanderOf(me.peers.length === 2 ? [] : call, me) &&",
      ],
    ],
    shows: "an awaited value is accepted",
  },
  "a lieutenant that starts after the commander never receives the order (jeffcav)": {
    link: "https://github.com/jeffcav/byzantine-generals/commit/69b57e878551aea767aff71d74bb4727ccbaf512",
    edits: [["general.ts", "=> tell(turn, [from])", "=> isCommander(turn.me) || tell(turn, [from])"]],
    shows: "values are resent on request",
  },
} as const;
