/**
 * Mistakes to plant in OM(m), by the steps and assumptions of §3. With a link, an implementation had it:
 * the last three a small one of OM(m), the others one of another byzantine protocol.
 */
export const mistakes = {
  "the commander does not send his own value": {
    rule: "§3, OM(m), step (1)",
    edits: [["general.ts", "call: [], order: state.decision", 'call: [], order: "Attack"']],
    shows: "messages in flight",
  },
  "a lieutenant takes silence for ATTACK": {
    rule: "§3, OM(m), step (2)",
    edits: [["general.ts", 'missed, "Retreat"', 'missed, "Attack"']],
    shows: "heardAttack",
  },
  "a lieutenant leaves out what he has from the commander": {
    rule: "§3, OM(m), step (3)",
    edits: [["calls.ts", "majority([own, ...", "majority([..."]],
    shows: ".decision",
  },
  "the commander of OM(0) leaves out a lieutenant": {
    rule: "§3, OM(0), step (1)",
    edits: [["general.ts", "of othersIn(call, me))", "of othersIn(call, me).slice(1))"]],
    shows: "a new value is passed on to all",
  },
  "in OM(0) a lieutenant uses the first order, and not what he receives": {
    rule: "§3, OM(0), step (2)",
    edits: [["calls.ts", "return own;", "return values[keyOf([])]!;"]],
    shows: ".decision",
  },
  "half of the values are a majority": {
    rule: "§3, majority",
    edits: [["calls.ts", "> orders.length", ">= orders.length"]],
    shows: ".decision",
  },
  "what a lieutenant says is believed without OM(m − 1)": {
    rule: "§3, Theorem 1",
    edits: [["calls.ts", "resultOf([...call, other], values, me)", "values[keyOf([...call, other])]!"]],
    shows: ".decision",
    search: 2,
  },
  "what was lost is not sent again": {
    rule: "A1",
    edits: [["general.ts", "tell(turn, [from])", "tell(turn, [])"]],
    shows: "who is asked says it all again",
  },
  "nobody looks whether a value comes from the commander of its call": {
    rule: "A2",
    link: "https://github.com/renproject/hyperdrive/issues/64",
    edits: [["general.ts", "from === commanderOf(call, me) && ", ""]],
    shows: "receives",
    by: "both",
    seed: 92,
  },
  "the absence of a value is noticed in the first round only": {
    rule: "A3",
    edits: [["general.ts", "if (isWaiting(turn.state)) turn.later", "if (false) turn.later"]],
    shows: "timers run while he waits",
  },
  "a round is shorter than a message may take": {
    rule: "§6, A3",
    edits: [["index.ts", "round: [2000, 2000]", "round: [50, 50]"]],
    shows: "does not hold",
    by: "simulation",
    seed: 4,
  },
  "a traitor's second message counts, too": {
    link: "https://github.com/hyperledger-archives/fabric/issues/370",
    edits: [["general.ts", " || state.values[keyOf(call)]", ""]],
    shows: "heardAttack",
  },
  "a value is passed on before it is on the disk": {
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
  "the last round does not count in the decision (jeffcav)": {
    link: "https://github.com/jeffcav/byzantine-generals/commit/11e114903dee02869dec7a65de6b02bf158289de",
    edits: [
      ["calls.ts", "if (isInnermost(call, me)) return own;", "if (call.length >= me.parameters.M - 1) return own;"],
    ],
    shows: "g2.decision Some(Attack) Some(Retreat)",
  },
  "the only message of a round is expected from the commander (jeffcav)": {
    link: "https://github.com/jeffcav/byzantine-generals/commit/fa9cda9cde332096d809e8e8330f1398ccb1aab9",
    edits: [
      [
        "general.ts",
        "from === commanderOf(call, me) &&",
        "from === commanderOf(me.peers.length === 2 ? [] : call, me) &&",
      ],
    ],
    shows: "who waits for a value takes it",
  },
  "a lieutenant who starts after the commander never gets the order (jeffcav)": {
    link: "https://github.com/jeffcav/byzantine-generals/commit/69b57e878551aea767aff71d74bb4727ccbaf512",
    edits: [["general.ts", "=> tell(turn, [from])", "=> isCommander(turn.me) || tell(turn, [from])"]],
    shows: "who is asked says it all again",
  },
} as const;
