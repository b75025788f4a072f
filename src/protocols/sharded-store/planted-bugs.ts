/** Planted bugs for the sharded store. */

export const plantedBugs = {
  "a shard moves without its sessions": {
    rule: "a retry is executed only once",
    edits: [["parts.ts", "[...store.sessions]", "[]"]],
    shows: "Copy",
  },
  "the source keeps serving while it sends the copy": {
    rule: "the source freezes",
    edits: [["node.ts", 'become(turn, shard, { epoch, group: [], phase: "Frozen" });\n      else', ";\n      else"]],
    shows: "must send the same messages as the model on HandOver",
  },
  "a new replica counts before it is filled": {
    rule: "a group is activated once all its nodes are filled",
    edits: [["controller.ts", "nodes.length < move.group.length", "nodes.length === 0"]],
    shows: "controller.moves {1: None}",
    search: "failover",
  },
  "a report of an earlier move counts": {
    rule: "a group is activated once all its nodes are filled",
    edits: [["controller.ts", "move?.epoch !== epoch", "!move || epoch === 0"]],
    shows: "controller.moves {1: None} {1: Some({epoch: 3",
    search: "away-and-back",
  },
  "a node outside the active group is the source": {
    rule: "only the active group has every answered command",
    edits: [["controller.ts", "(epoch === 0 ? group : active)", "group"]],
    shows: "source ∈ sources(shard, group) is false",
  },
  "an old copy replaces a replica": {
    rule: "a copy is installed only for a later epoch",
    edits: [["node.ts", "epoch <= replica.epoch || first", "epoch < replica.epoch || first"]],
    shows: "msg.epoch > roles[msg.shard].epoch is false",
  },
  "an old configuration brings a shard back": {
    rule: "a node's epoch only grows",
    edits: [["node.ts", "epoch < replica.epoch || (epoch === replica.epoch", "(epoch === replica.epoch"]],
    shows: "must leave n1.roles unchanged",
  },
  "a node keeps a shard that has moved away": {
    rule: "a removed replica is deleted",
    edits: [["node.ts", "restore(emptySnapshot)", "replica.store"]],
    shows: "must set n1.data to {1: {sessions: {}, version: 0}}",
  },
  "a backup accepts commands from a replaced primary": {
    rule: "a frozen replica blocks the old group",
    edits: [["node.ts", "!serves(replica, epoch) || version > replica", "version > replica"]],
    shows: "serves(msg.shard, msg.epoch) is false",
    search: "failover",
  },
  "the primary replies to a retry that the backup does not have": {
    rule: "a reply waits for every replica",
    edits: [["node.ts", "if (session.version <= committedOf(replica)) reply", "reply"]],
    shows: "n1 answers [reply,c1,1], expected []",
    search: "failover",
  },
  "the primary waits for one backup only": {
    rule: "a reply waits for every replica",
    edits: [["node.ts", "...othersOf(turn, shard).map(", "...othersOf(turn, shard).slice(0, 1).map("]],
    shows: "n3 answers [reply,c1,1], expected []",
    search: "three-replicas",
  },
  "a checkpoint omits the unacknowledged commands": {
    rule: "a restarted primary resends its pending commands",
    edits: [["replica.ts", "snapshot, pending }", "snapshot, pending: [] }"]],
    shows: "n1 is waiting for an acknowledgement",
    search: "replication",
  },
  "a command is not logged": {
    rule: "a command is durable before it is sent",
    edits: [["node.ts", "else turn.append(logEntryOf(shard, command));", ""]],
    shows: "must `store` data on request",
  },
  "a copy has no keys": {
    rule: "a new replica is filled",
    edits: [["parts.ts", "store.version, values,", "store.version, values: [],"]],
    shows: "the copy differs from n1's replica",
  },
  "a suspected node keeps its shards": {
    rule: "shards follow the ring of the live members",
    edits: [["controller.ts", "members.filter((node) => !suspected.includes(node))", "members"]],
    shows: "shard 1 does not move to n2",
    search: "failover",
  },
  "a lost request to hand over is not resent": {
    rule: "moves end",
    edits: [["controller.ts", "for (const shard of shardsOf(turn.me)) requestHandOver(turn, shard);", ""]],
    shows: "shard 1 is still moving",
    search: "interrupted-move",
  },
  "a recipient that has restarted installs the last part alone": {
    rule: "a new replica is filled",
    edits: [["node.ts", " || first > received.size", ""]],
    shows: "n2 installs an incomplete or mixed copy",
    search: "parts",
  },
  "each part overwrites the previous one on disk": {
    rule: "a copy is durable before it is reported",
    edits: [["node.ts", 'first === 0 ? "store" : "append"', '"store"']],
    shows: "n2 has lost the value of w",
    search: "parts",
  },
  "a checkpoint has no keys": {
    rule: "a command is durable before it is sent",
    edits: [["store.ts", "values: [...values],", "values: [],"]],
    shows: "n1 has lost the value of x",
    search: "sessions",
  },
  "all shards share their parts on disk": {
    rule: "shards are independent",
    edits: [["node.ts", "partsOf(shard, 1 - replica.slot, [])", "partsOf(1, 1 - replica.slot, [])"]],
    shows: "changes shard 1",
    search: "two-shards",
  },
  "a second copy is stored in the place of the first": {
    rule: "a copy is durable before it is reported",
    edits: [["node.ts", "partsOf(shard, 1 - replica.slot, values)", "partsOf(shard, 1, values)"]],
    shows: "n2 has lost the value of",
    search: "second-copy",
  },
} as const;
