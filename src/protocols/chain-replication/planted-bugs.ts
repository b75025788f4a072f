/** Planted bugs for chain replication. Section numbers refer to van Renesse and Schneider. */

export const plantedBugs = {
  "the head answers queries": {
    rule: "§3: query processing",
    edits: [["server.ts", "chain.at(-1)!, from", "chain[0]!, from"]],
    shows: "expected [client: redirect to s2]",
  },
  "any server accepts updates": {
    rule: "§3: update processing",
    edits: [["server.ts", "chain[0]!, update.client", "turn.me.name, update.client"]],
    shows: "s2.hist [u1] []",
  },
  "the head replies to a retried update that has not reached the tail": {
    rule: "§3: reply generation",
    edits: [["server.ts", "if (session.number <= acked) reply", "reply"]],
    shows: "s1 replies to [c1], expected []",
  },
  "a retried update is executed again": {
    rule: "§2: updates are not idempotent",
    edits: [["server.ts", "session.sequence < update.sequence", "session.sequence <= update.sequence"]],
    shows: "s1.hist [u1, u1]",
  },
  "updates are applied out of order": {
    rule: "§3.1: update propagation invariant",
    edits: [["server.ts", "number === turn.state.hist.length + 1", "number > turn.state.hist.length"]],
    shows: "s2.hist [u2]",
    search: 2,
  },
  "an update is removed from Sent as soon as it is forwarded": {
    rule: "§3.1: inprocess requests invariant",
    edits: [["server.ts", "  if (to) {", "  if (to) { if (updates.length > 0) turn.keep({ acked: hist.length });"]],
    shows: "s1.acked 1 0",
  },
  "a failed head stays in the chain": {
    rule: "§3.1: failure of the head",
    edits: [["master.ts", "!state.chain.includes(server)", "state.chain.indexOf(server) < 1"]],
    shows: "s1 stays in the chain",
    search: 1,
  },
  "a new tail does not reply to the updates that it had forwarded": {
    rule: "§3.1: failure of the tail",
    edits: [["server.ts", "passOn(turn, state.acked);", "if (neighbour(turn, 1)) passOn(turn, state.acked);"]],
    shows: "s1.acked 0 1",
    search: 1,
  },
  "Sent is not forwarded to a new successor": {
    rule: "§3.1: failure of other servers",
    edits: [["server.ts", "passOn(turn, state.acked);", "if (!neighbour(turn, 1)) passOn(turn, state.acked);"]],
    shows: "no others s1→s2 Forward",
    search: 1,
  },
  "a new tail serves requests before it has the history": {
    rule: "§3.1: extending a chain",
    edits: [["server.ts", 'chain, phase: "Copying"', 'chain, phase: "Serving"']],
    shows: "s2.phase Serving Copying",
  },
  "a new tail becomes the only server before it has the history": {
    rule: "§3.1: extending a chain",
    edits: [["master.ts", "(extending ? 1 : 0)", "0"]],
    shows: "master.epoch 2 1",
    search: 4,
  },
  "a restarted server resumes serving without rejoining": {
    rule: "§3: servers are fail-stop",
    edits: [["server.ts", 'turn.update({ phase: "Outside" });', ""]],
    shows: "s1.phase Serving Outside",
    search: 1,
  },
  "repair keeps a write that never reached the tail": {
    link: "https://github.com/basho/machi/issues/60",
    edits: [
      [
        "server.ts",
        "{ hist, acked: hist.length }",
        "{ hist: [...hist, ...turn.state.hist.slice(hist.length)], acked: hist.length }",
      ],
    ],
    shows: "s1.hist [u1] []",
    search: 1,
  },
  "a write from an earlier epoch is executed": {
    link: "https://github.com/CorfuDB/CorfuDB/issues/1528",
    edits: [
      ["server.ts", '"Serving" || epoch !== turn.state.epoch) return', '"Serving" || epoch > turn.state.epoch) return'],
    ],
    shows: "update counts as a client's request, but no client has asked for it",
    search: 1,
  },
  "the configuration is not resent to a server that missed a new epoch": {
    link: "https://github.com/CorfuDB/CorfuDB/issues/491",
    edits: [["master.ts", 'later({ type: "announce", after: "repeat" });', ""]],
    shows: "master starts no timer",
  },
  "a new tail does not apply the history that it is sent": {
    rule: "§3.1: extending a chain",
    edits: [["server.ts", '"Serving", objects: replay(hist) }', '"Serving" }']],
    shows: "s2 replies to client with the wrong sequence number or result",
  },
  "a client's second update is taken for a retry": {
    rule: "§3: update processing",
    edits: [["server.ts", "!session || session.sequence < update.sequence", "!session"]],
    shows: "s1 drops an update",
    search: "sessions",
  },
  "a copy from an earlier epoch completes a join": {
    rule: "§3.1: extending a chain",
    edits: [["master.ts", " && epoch === turn.state.epoch", ""]],
    shows: "master.extending",
    search: "two-joins",
  },
} as const;
