/** Everything that the five articles describe, with the files that are meant to cover it. */
import type { Lines } from "./articles.ts";

export interface Topic {
  readonly topic: string;
  readonly lines: Lines;
  /** Files in `spec`, `models` and `models/as-written`, without the extension. */
  readonly theories?: readonly string[];
  readonly models?: readonly string[];
  readonly sketches?: readonly string[];
  /** A folder in `src/protocols`. */
  readonly implementation?: string;
  /** What the topic is, if it needs no implementation and is not simply a definition. */
  readonly note?: string;
  /** The part of the cited passages that the files leave out, and why. */
  readonly notCovered?: string;
  /** Why the whole topic is not covered. */
  readonly reason?: string;
}

export const theories: readonly Topic[] = [
  {
    topic: "Nodes, links and services",
    lines: { analysis: [37], architecture: [12] },
    theories: ["system"],
    models: ["diffusion"],
  },
  { topic: "Timing models", lines: { architecture: [38] }, theories: ["timing"], models: ["failure-detector-timed"] },
  { topic: "Fault models", lines: { architecture: [54] }, theories: ["faults"], models: ["diffusion"] },
  {
    topic: "The CAP theorem",
    lines: { day49: [27], analysis: [88], theory: [40], architecture: [32] },
    theories: ["cap"],
    models: ["cap"],
    note: "a theorem",
  },
  { topic: "Consensus", lines: { day49: [35] }, theories: ["consensus"], models: ["paxos"] },
  { topic: "Paxos safety", lines: { day49: [41] }, theories: ["paxos-safety"], models: ["paxos"] },
  { topic: "Storage", lines: { day49: [49] }, theories: ["storage"], models: ["shard-handoff"] },
  {
    topic: "Strong and eventual consistency, BASE",
    lines: { day49: [14], architecture: [78], rust: [56] },
    theories: ["eventual"],
    models: ["key-value-store"],
  },
  {
    topic: "Causality",
    lines: { analysis: [250], architecture: [84] },
    theories: ["causality"],
    models: ["key-value-store"],
  },
  { topic: "Session guarantees", lines: { day49: [21, 613] }, theories: ["sessions"], models: ["key-value-store"] },
  {
    topic: "Linearizability",
    lines: { analysis: [239] },
    theories: ["objects/register"],
    models: ["quorum-replication"],
  },
  {
    topic: "ACID",
    lines: { day49: [1166] },
    theories: ["transactions", "isolation"],
    models: ["two-phase-commit", "optimistic-transactions"],
  },
  {
    topic: "Distributed types",
    lines: { analysis: [259], rust: [582] },
    theories: ["distributed-types"],
    models: ["diffusion"],
  },
  { topic: "Quorums", lines: { theory: [1149] }, theories: ["quorum"], models: ["quorum-replication"] },
  {
    topic: "Failure detection",
    lines: { theory: [419] },
    theories: ["failure-detection"],
    models: ["failure-detector"],
  },
  { topic: "The FLP theorem", lines: { rust: [1030] }, models: ["flp"], note: "a theorem" },
  { topic: "The bound on Byzantine generals", lines: { rust: [1031] }, models: ["three-generals"], note: "a theorem" },
  {
    topic: "Termination of consensus",
    lines: { day49: [1179] },
    theories: ["consensus"],
    models: ["paxos-stable-leader", "multi-paxos"],
  },
  {
    topic: "Detection and recovery times",
    lines: { day49: [1156] },
    theories: ["recovery-time"],
    models: ["recovery-timed", "recovery-failover", "failure-detector-timed"],
    note: "timed variants",
    notCovered: "failure prediction, for which the source gives an accuracy but no method",
  },
];

export const systems: readonly Topic[] = [
  {
    topic: "Paxos",
    lines: { analysis: [158], theory: [689], rust: [460] },
    models: ["paxos"],
    implementation: "paxos",
    sketches: ["paxos-propose-value", "paxos-equal-numbers"],
  },
  {
    topic: "Multi-Paxos and state machine replication",
    lines: { architecture: [74], rust: [821] },
    models: ["multi-paxos-service", "replicated-log"],
    implementation: "multi-paxos",
  },
  {
    topic: "Raft",
    lines: { day49: [1303], analysis: [116], rust: [363] },
    models: ["raft"],
    implementation: "raft",
    sketches: ["raft-start-election", "raft-append-entries", "raft-commit-entries"],
  },
  {
    topic: "Raft membership changes",
    lines: { day49: [1503] },
    models: ["raft-membership"],
    implementation: "raft-membership",
  },
  { topic: "Log compaction", lines: { day49: [1504] }, models: ["raft-compaction"], implementation: "raft-compaction" },
  { topic: "Zab", lines: { day49: [210] }, models: ["zab"], implementation: "zab" },
  { topic: "PBFT", lines: { day49: [213], architecture: [484] }, models: ["pbft"], implementation: "pbft" },
  {
    topic: "Byzantine generals",
    lines: { rust: [1031] },
    models: ["oral-messages", "byzantine-generals"],
    implementation: "byzantine-generals",
  },
  {
    topic: "Two-phase commit",
    lines: { day49: [1248], analysis: [180], rust: [259] },
    models: ["two-phase-commit"],
    implementation: "two-phase-commit",
    sketches: ["execute-2pc", "two-phase-commit-error", "two-phase-commit-majority"],
  },
  {
    topic: "Three-phase commit",
    lines: { architecture: [1187] },
    models: ["three-phase-commit"],
    implementation: "three-phase-commit",
  },
  { topic: "Sagas", lines: { day49: [1273] }, models: ["saga"], implementation: "saga", sketches: ["execute-saga"] },
  {
    topic: "Transactions over shards, and conditional writes",
    lines: { day49: [180, 660], rust: [614] },
    models: ["sharded-transactions"],
    implementation: "optimistic-transactions",
  },
  {
    topic: "Conflict resolution",
    lines: { day49: [832], theory: [260] },
    models: ["conflict-resolution"],
    implementation: "conflict-resolution",
    sketches: ["merge-conflicts"],
  },
  {
    topic: "Vector clocks",
    lines: { day49: [98], theory: [214] },
    models: ["vector-clocks"],
    implementation: "vector-clocks",
  },
  {
    topic: "Primary–backup replication",
    lines: { day49: [1374], theory: [543], architecture: [198] },
    models: ["primary-backup"],
    implementation: "primary-backup",
    sketches: ["storage-put-get"],
  },
  {
    topic: "Multi-primary replication",
    lines: { architecture: [199] },
    models: ["multi-primary"],
    implementation: "multi-primary",
  },
  {
    topic: "Chain replication",
    lines: { architecture: [200] },
    models: ["chain-replication"],
    implementation: "chain-replication",
  },
  {
    topic: "Consistency levels One, Quorum and All",
    lines: { theory: [1100] },
    models: ["quorum-replication"],
    implementation: "quorum-replication",
    sketches: ["data-replication"],
  },
  {
    topic: "Strongly consistent store",
    lines: { analysis: [311], theory: [53], rust: [137] },
    models: ["key-value-store"],
    implementation: "key-value-store",
    sketches: ["strong-consistency", "put-strong", "strong-get"],
  },
  {
    topic: "Causally and eventually consistent store",
    lines: { analysis: [328], rust: [179] },
    models: ["key-value-store"],
    implementation: "key-value-store",
    sketches: ["eventual-put", "causal-dependencies"],
  },
  {
    topic: "Lock",
    lines: { analysis: [354], rust: [677] },
    models: ["lease-lock"],
    implementation: "lease-lock",
    sketches: ["lock-expiry", "lock-timeout"],
  },
  {
    topic: "Counter",
    lines: { analysis: [412], rust: [712] },
    models: ["pn-counter"],
    implementation: "pn-counter",
    sketches: ["counter-strategies", "counter-merge"],
  },
  {
    topic: "Heartbeat failure detector",
    lines: { theory: [419], rust: [775] },
    models: ["failure-detector"],
    implementation: "failure-detector",
    sketches: ["expired-suspicions"],
  },
  {
    topic: "Shard migration and routing",
    lines: { day49: [220], theory: [901] },
    models: ["sharded-store"],
    implementation: "sharded-store",
  },
  {
    topic: "Consistent-hash ring",
    lines: { day49: [1367], architecture: [1177] },
    models: ["hash-ring", "sharded-store"],
    implementation: "sharded-store",
    sketches: ["replica-nodes"],
  },
  {
    topic: "Adding and removing replicas",
    lines: { theory: [1167] },
    models: ["quorum-replication"],
    implementation: "quorum-replication",
  },
  {
    topic: "Checkpoints, state transfer and replay",
    lines: { theory: [559], rust: [822] },
    models: ["recovery"],
    implementation: "recovery",
  },
  {
    topic: "Recovery with verification",
    lines: { day49: [261, 1230] },
    models: ["recovery", "recovery-timed"],
    implementation: "recovery",
  },
  {
    topic: "Joining, leaving and node status",
    lines: { architecture: [109, 263] },
    models: ["registry"],
    implementation: "registry",
    sketches: ["add-node"],
  },
  {
    topic: "Service registry and failover",
    lines: { architecture: [1193], rust: [1045] },
    models: ["registry"],
    implementation: "registry",
  },
  { topic: "Configuration", lines: { rust: [1046] }, models: ["registry"], implementation: "registry" },
  {
    topic: "Access control and audit",
    lines: { day49: [1190], analysis: [608] },
    models: ["registry"],
    implementation: "registry",
  },
  {
    topic: "Monitoring: alarms, and metrics of nodes, connections and availability",
    lines: { day49: [1232], architecture: [541, 572] },
    notCovered: "message counts, consensus latency and replication lag, which the sketch never computes",
    models: ["registry"],
    implementation: "registry",
  },
  {
    topic: "Routing, acknowledgement and connections",
    lines: { day49: [290], architecture: [148] },
    models: ["channel"],
    implementation: "channel",
  },
  {
    topic: "Authentication and replay protection",
    lines: { day49: [1213] },
    models: ["channel", "channel-handshake", "channel-timestamps"],
    implementation: "channel",
  },
  { topic: "Retries", lines: { analysis: [73] }, models: ["gateway"], implementation: "gateway" },
  { topic: "Circuit breaker", lines: { analysis: [74] }, models: ["gateway"], implementation: "gateway" },
  { topic: "Degradation", lines: { day49: [1231], analysis: [75] }, models: ["gateway"], implementation: "gateway" },
  {
    topic: "Load balancing and health checks",
    lines: { architecture: [1196], rust: [864] },
    models: ["gateway"],
    implementation: "gateway",
  },
  {
    topic: "Service mesh: an access policy, and counters for each backend",
    lines: { architecture: [1200] },
    models: ["gateway"],
    implementation: "gateway",
  },
  {
    topic: "Orchestration: a desired number of instances",
    lines: { architecture: [1209] },
    notCovered: "Kubernetes, Docker Swarm and Mesos, which are only named",
    models: ["gateway"],
    implementation: "gateway",
  },
  {
    topic: "Auto-scaling",
    lines: { architecture: [1216], rust: [950] },
    notCovered: "functions as a service, event triggers and billing, which are only named",
    models: ["gateway"],
    implementation: "gateway",
  },
  {
    topic: "MapReduce and batch jobs",
    lines: { day49: [254, 396] },
    models: ["jobs"],
    implementation: "jobs",
    sketches: ["execute-mapreduce"],
  },
  { topic: "Task scheduling", lines: { day49: [137] }, models: ["jobs"], implementation: "jobs" },
  { topic: "Graph computation", lines: { day49: [251] }, models: ["jobs"], implementation: "jobs" },
  {
    topic: "Streams and windows, with input in JSON, CSV, Avro and Parquet",
    lines: { day49: [414, 908, 939] },
    models: ["stream"],
    implementation: "stream",
  },
  {
    topic: "Merged streams and patterns",
    lines: { analysis: [495] },
    models: ["stream"],
    implementation: "stream",
    sketches: ["merged-streams"],
  },
];

export const sketches: readonly Topic[] = [
  {
    topic: "Executing a transaction",
    lines: { day49: [180] },
    models: ["optimistic-transactions"],
    implementation: "optimistic-transactions",
    sketches: ["execute-transaction"],
  },
  {
    topic: "The phases of Paxos",
    lines: { day49: [343, 481] },
    models: ["paxos"],
    implementation: "paxos",
    sketches: ["paxos-phases-succeed"],
  },
  {
    topic: "A Raft proposal that is not replicated",
    lines: { day49: [368] },
    models: ["raft"],
    implementation: "raft",
    sketches: ["raft-replication-failed"],
  },
  {
    topic: "A new leader's next index",
    lines: { rust: [422] },
    models: ["raft"],
    implementation: "raft",
    sketches: ["raft-next-index"],
  },
  {
    topic: "Replicating as the leader",
    lines: { architecture: [462, 996] },
    models: ["raft"],
    implementation: "raft",
    sketches: ["raft-leader-command"],
  },
  {
    topic: "The suspicion threshold",
    lines: { theory: [432] },
    models: ["failure-detector"],
    implementation: "failure-detector",
    sketches: ["suspicion-threshold"],
  },
  {
    topic: "An eventual put without versions",
    lines: { analysis: [328] },
    models: ["key-value-store"],
    implementation: "key-value-store",
    sketches: ["put-eventual"],
  },
  {
    topic: "Sharding",
    lines: { theory: [941] },
    models: ["sharded-store"],
    implementation: "sharded-store",
    sketches: ["data-sharding"],
  },
  {
    topic: "Adding a replica",
    lines: { theory: [1167] },
    models: ["sharded-store"],
    implementation: "sharded-store",
    sketches: ["add-replica"],
  },
  {
    topic: "Backup activation",
    lines: { theory: [543] },
    models: ["recovery"],
    implementation: "recovery",
    sketches: ["backup-activation"],
  },
  {
    topic: "Checkpoint loading",
    lines: { theory: [587] },
    models: ["recovery"],
    implementation: "recovery",
    sketches: ["checkpoint-loading"],
  },
  {
    topic: "Finding a healthy source",
    lines: { theory: [603] },
    models: ["recovery"],
    implementation: "recovery",
    sketches: ["healthy-source"],
  },
  {
    topic: "Replicating data and choosing a primary",
    lines: { architecture: [370, 495, 1032] },
    models: ["recovery"],
    implementation: "recovery",
    sketches: ["replicate-data", "choice-of-primary"],
  },
  {
    topic: "Health reports",
    lines: { architecture: [585, 590] },
    models: ["registry"],
    implementation: "registry",
    sketches: ["health-issues"],
  },
  {
    topic: "Connecting nodes",
    lines: { architecture: [406, 937] },
    models: ["channel"],
    implementation: "channel",
    sketches: ["one-way-connections", "unstable-link"],
  },
  {
    topic: "Sequence numbers",
    lines: { architecture: [324, 861] },
    models: ["channel"],
    implementation: "channel",
    sketches: ["constant-sequence"],
  },
  {
    topic: "Node selection",
    lines: { rust: [904] },
    models: ["gateway"],
    implementation: "gateway",
    sketches: ["node-selection"],
  },
  {
    topic: "Scaling decision",
    lines: { rust: [980] },
    models: ["gateway"],
    implementation: "gateway",
    sketches: ["scaling-decision"],
  },
];

export const others: readonly Topic[] = [
  {
    topic: "Functions with empty bodies",
    lines: { architecture: [475, 506], rust: [602, 660, 847] },
    reason: "they have no behaviour",
  },
  { topic: "Speeds, markets and roadmaps", lines: { day49: [1115, 1437] }, reason: "they make no claim about states" },
  {
    topic: "Encryption, firewalls and sandboxes",
    lines: { day49: [1188, 1200, 1216] },
    reason: "they lie below the protocols",
  },
  {
    topic: "Failure-domain isolation",
    lines: { day49: [1194] },
    reason: "it is only named, without domains or a rule for placement",
  },
  {
    topic: "Multi-path detection and classes of failures",
    lines: { day49: [1224, 1226] },
    reason: "they are only named, without paths, classes or a rule for deciding",
  },
  {
    topic: "Tracing, edge computing, quantum computing and AI",
    lines: { analysis: [545], architecture: [1223], rust: [1047] },
    reason: "they are only named",
  },
];
