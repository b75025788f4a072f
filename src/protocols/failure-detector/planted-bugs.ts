/** Planted bugs for the heartbeat failure detector. Task numbers refer to figure 10 of Chandra and Toueg. */

export const plantedBugs = {
  "a suspicion expires without a heartbeat": {
    rule: "task 2, strong completeness: only a heartbeat clears a suspicion",
    edits: [["monitor.ts", "peer.credit - 1 : null", "peer.credit - 1 : peer.credit === 0 ? null : peer.timeout"]],
    shows: "n1.suspects",
    by: "both",
  },
  "suspected peers are not sent heartbeats": {
    rule: "task 1: send to all",
    edits: [["monitor.ts", "to: me.peers", "to: me.peers.filter((name) => !suspectsOf(state).includes(name))"]],
    shows: "sends heartbeats to []",
  },
  "a restarted node sends no heartbeats": {
    rule: "task 1: periodically",
    edits: [["monitor.ts", "turn.store({ epoch });\n      awaitBeat(turn);", "turn.store({ epoch });"]],
    shows: "starts the timers []",
    lacks: "which is up",
    search: 1,
  },
  "a suspicion is never cleared": {
    rule: "task 3: a heartbeat clears the suspicion",
    edits: [["monitor.ts", "epoch < peer.epoch", "epoch < peer.epoch || peer.credit === null"]],
    shows: "n1.timeout",
  },
  "timeouts do not adapt": {
    rule: "task 3: a false suspicion increases the timeout",
    edits: [["monitor.ts", "peer.timeout + 1", "peer.timeout"]],
    shows: ".timeout",
    by: "both",
  },
  "a real crash increases the timeout": {
    rule: "task 3: only a premature timeout increases it",
    edits: [["monitor.ts", " && epoch === peer.epoch", ""]],
    shows: ".timeout",
    search: 1,
  },
  "the epoch is not persisted": {
    rule: "Aguilera, Chen and Toueg, §3: epochs do not decrease",
    edits: [["monitor.ts", "turn.store({ epoch });", ""]],
    shows: "epoch on disk",
    search: 1,
  },
  "a peer that has sent too few heartbeats is never suspected": {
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
  "the time before a node started counts as silence of its peers": {
    link: "https://github.com/restatedev/restate/pull/5177",
    edits: [["monitor.ts", "credit: Timeout", "credit: 0"]],
    shows: "n1.silence",
    by: "both",
  },
  "the timeout does not allow for the interval between heartbeats": {
    link: "https://github.com/akka/akka-core/issues/17567",
    edits: [["monitor.ts", "peer.credit ? peer", "peer.credit > 1 ? peer"]],
    shows: "suspects: + n2",
    by: "both",
  },
} as const;
