/** Planted bugs for the channel. Section numbers refer to XEP-0198 unless noted. */

export const plantedBugs = {
  "a message is accepted although too many await their receipts": {
    rule: "the backlog bounds the queues of relays",
    edits: [["routing.ts", "posted - confirmed <", "posted - confirmed <="]],
    shows: "n1.posted",
  },
  "a delivered message is not written to disk": {
    rule: "§4: an acknowledgement passes responsibility to the receiver",
    edits: [["routing.ts", "turn.append({ mailbox: [{ source, text }] });", ""]],
    shows: "n2.inbox on disk",
  },
  "a nonce is not stored, so a restart repeats it": {
    rule: "Lowe, §2.4: agreement must be injective",
    edits: [
      [
        "state.ts",
        "{ state, keep }: NodeTurn): number {\n  keep(",
        "{ state, update }: NodeTurn): number {\n  update(",
      ],
    ],
    shows: "n1.nonces on disk",
  },
  "a repeated request posts its message again": {
    rule: "a client that gets no reply repeats its request",
    edits: [["routing.ts", "if (known) turn", "if (known && refusal) turn"]],
    shows: "a request is carried out at most once",
    search: 1,
  },
  "the MAC of a frame is not checked": {
    rule: "RFC 2104",
    edits: [["receiver.ts", "!isAuthentic(frame)", "false"]],
    shows: "a recorded frame is rejected",
  },
  "the MAC does not cover the sequence number": {
    rule: "RFC 2104",
    edits: [["packets.ts", '"frame", content.sequence,', '"frame",']],
    shows: "a recorded frame is rejected",
  },
  "a frame is accepted after a gap": {
    rule: "§4: the count covers all earlier stanzas",
    edits: [["receiver.ts", "frame.sequence === expected", "frame.sequence >= expected"]],
    shows: "n2.received",
    search: 1,
  },
  "a new session resends from the start of the queue": {
    rule: "§5: the sender discards what the peer reports as handled",
    edits: [["sender.ts", "  release(turn, from, frames);\n  updateConnection", "  updateConnection"]],
    shows: "acked",
    search: 2,
  },
  "an answer to an earlier call is accepted": {
    rule: "Lowe, §2.4",
    edits: [
      [
        "sender.ts",
        "session.first === turn.state.connections[from]?.calling",
        "!!turn.state.connections[from]?.calling",
      ],
    ],
    shows: "n1.outgoing",
  },
  "an answer that another node gave is accepted": {
    rule: "Lowe, §2.3: the two ends agree on their names",
    edits: [["sender.ts", " || session.caller !== turn.me.name || session.called !== from", ""]],
    shows: "receives forged",
    search: "attacker",
  },
  "a frame of another session is accepted": {
    rule: "Lowe, §2.4",
    edits: [
      ["receiver.ts", "!isSameSession(connections[from]?.incoming, frame.session)", "!connections[from]?.incoming"],
    ],
    shows: "n1.queue",
    search: "attacker",
  },
  "the sender never calls again": {
    rule: "§5: unacknowledged stanzas are sent again",
    edits: [["node.ts", "=> connect(turn, peer)", "=> flush(turn, peer)"]],
    shows: "still has frames",
    search: 1,
  },
  "a message that took both routes is delivered twice": {
    edits: [["routing.ts", "number > delivered[source]!", "number >= delivered[source]!"]],
    shows: "n3.inbox",
    search: "ring",
  },
  "a message takes the failed route again": {
    edits: [["routing.ts", "target, !isDetour)", "target, isDetour)"]],
    shows: "n1.queue",
    search: "ring",
  },
  "a source waits for a receipt forever": {
    edits: [["routing.ts", "Ring && copies.length === 0", "Ring && copies.length > 0"]],
    shows: "depend on one route",
    search: "ring",
  },
  "a page of the inbox skips a message": {
    edits: [["node.ts", "pageOf(state.mailbox, first)", "pageOf(state.mailbox, first + 1)"]],
    shows: "is wrong",
  },
  "a receipt also discards the copies of later messages": {
    edits: [["routing.ts", "copies.filter((copy) => copy.number! > number)", "[]"]],
    shows: "n1",
    search: "ring-two-messages",
  },
} as const;
