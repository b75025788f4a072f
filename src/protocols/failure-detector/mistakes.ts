/** Mistakes that people make with heartbeats. Tasks are those of Chandra and Toueg's figure 10. */

export const mistakes = {
  "a suspicion is dropped after a while": {
    rule: "task 2, strong completeness: only a heartbeat ends it",
    edits: [["monitor.ts", "peer.credit - 1 : null", "peer.credit - 1 : peer.credit === 0 ? null : peer.timeout"]],
    shows: "n1.suspects",
    by: "both",
  },
  "suspects get no heartbeats": {
    rule: "task 1: to all",
    edits: [["monitor.ts", "to: me.peers", "to: me.peers.filter((name) => !suspectsOf(state).includes(name))"]],
    shows: "beats for []",
  },
  "a node that has come back does not beat": {
    rule: "task 1: periodically",
    edits: [["monitor.ts", "turn.store({ epoch });\n      awaitBeat(turn);", "turn.store({ epoch });"]],
    shows: "starts the timers []",
    lacks: "which is up",
    search: 1,
  },
  "a suspicion is final": {
    rule: "task 3: it repents",
    edits: [["monitor.ts", "epoch < peer.epoch", "epoch < peer.epoch || peer.credit === null"]],
    shows: "n1.timeout",
  },
  "timeouts do not adapt": {
    rule: "task 3: it increases the timeout",
    edits: [["monitor.ts", "peer.timeout + 1", "peer.timeout"]],
    shows: ".timeout",
    by: "both",
  },
  "a crash makes the timeout longer": {
    rule: "task 3: only when it has timed out too early",
    edits: [["monitor.ts", " && epoch === peer.epoch", ""]],
    shows: ".timeout",
    search: 1,
  },
  "the epoch is not stored": {
    rule: "Aguilera, Chen and Toueg, §3: epochs do not decrease",
    edits: [["monitor.ts", "turn.store({ epoch });", ""]],
    shows: "epoch on disk",
    search: 1,
  },
  "a peer that has hardly been heard is never suspected": {
    link: "https://github.com/akka/akka-core/pull/526",
    edits: [
      [
        "monitor.ts",
        "aged(state.peers[name]!)",
        "state.peers[name].heard ? aged(state.peers[name]) : state.peers[name]",
      ],
      ["monitor.ts", "credit: timeout }", "credit: timeout, heard: peer.heard !== undefined }"],
    ],
    shows: "n1.silence",
  },
  "the time before a node has started counts against its peers": {
    link: "https://github.com/restatedev/restate/pull/5177",
    edits: [["monitor.ts", "credit: Timeout", "credit: 0"]],
    shows: "n1.silence",
    by: "both",
  },
  "the timeout leaves out the period between two heartbeats": {
    link: "https://github.com/akka/akka-core/issues/17567",
    edits: [["monitor.ts", "peer.credit ? peer", "peer.credit > 1 ? peer"]],
    shows: "suspects: + n2",
    by: "both",
  },
} as const;
