/** The test settings of every protocol in `src/protocols`, by folder name. */
import type { Explained, Subject } from "./subject.ts";
import { byzantineGenerals } from "./subjects/byzantine-generals.ts";
import { chainReplication } from "./subjects/chain-replication.ts";
import { channel } from "./subjects/channel.ts";
import { conflictResolution } from "./subjects/conflict-resolution.ts";
import { failureDetector } from "./subjects/failure-detector.ts";
import { gateway } from "./subjects/gateway.ts";
import { jobs } from "./subjects/jobs.ts";
import { keyValueStore } from "./subjects/key-value-store.ts";
import { leaseLock } from "./subjects/lease-lock.ts";
import { multiPaxos } from "./subjects/multi-paxos.ts";
import { multiPrimary } from "./subjects/multi-primary.ts";
import { optimisticTransactions } from "./subjects/optimistic-transactions.ts";
import { paxos } from "./subjects/paxos.ts";
import { pbft } from "./subjects/pbft.ts";
import { pnCounter } from "./subjects/pn-counter.ts";
import { primaryBackup } from "./subjects/primary-backup.ts";
import { quorumReplication } from "./subjects/quorum-replication.ts";
import { raft } from "./subjects/raft.ts";
import { raftCompaction } from "./subjects/raft-compaction.ts";
import { raftMembership } from "./subjects/raft-membership.ts";
import { recovery } from "./subjects/recovery.ts";
import { registry } from "./subjects/registry.ts";
import { saga } from "./subjects/saga.ts";
import { shardedStore } from "./subjects/sharded-store.ts";
import { stream } from "./subjects/stream.ts";
import { threePhaseCommit } from "./subjects/three-phase-commit.ts";
import { twoPhaseCommit } from "./subjects/two-phase-commit.ts";
import { vectorClocks } from "./subjects/vector-clocks.ts";
import { zab } from "./subjects/zab.ts";

export const subjects: { readonly [protocol: string]: Subject } = {
  "byzantine-generals": byzantineGenerals,
  "key-value-store": keyValueStore,
  "chain-replication": chainReplication,
  "multi-paxos": multiPaxos,
  "multi-primary": multiPrimary,
  "primary-backup": primaryBackup,
  channel,
  "conflict-resolution": conflictResolution,
  "failure-detector": failureDetector,
  jobs,
  "lease-lock": leaseLock,
  gateway,
  "optimistic-transactions": optimisticTransactions,
  paxos,
  pbft,
  "quorum-replication": quorumReplication,
  "pn-counter": pnCounter,
  raft,
  recovery,
  registry,
  saga,
  "sharded-store": shardedStore,
  stream,
  "three-phase-commit": threePhaseCommit,
  "raft-compaction": raftCompaction,
  "raft-membership": raftMembership,
  "two-phase-commit": twoPhaseCommit,
  "vector-clocks": vectorClocks,
  zab,
};

/**
 * All explained mutants, by full name. A name refers to a source location, and `mutants.test.ts` reports names that no
 * longer exist.
 */
export const explained: { readonly [mutant: string]: Explained } = Object.fromEntries(
  Object.entries(subjects).flatMap(([protocol, subject]) =>
    Object.entries(subject.explained ?? {}).map(([name, why]) => [`${protocol}/${name}`, why]),
  ),
);
