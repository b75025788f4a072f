/**
 * Plants one bug at a time under some of the bundled proofs. The induction alone must then fail for the broken
 * property, or for a lemma that it uses. Only the action with the bug is tried, because the others have not changed.
 */
import { describe, expect, it } from "vitest";
import type { ProofJob } from "../../../src/prover/index.ts";
import { closeSolverAfterAll, induceAlone, proofJob } from "../../integration/prover/support.ts";
import { edited, textOf } from "./support.ts";

closeSolverAfterAll();

type Row = readonly [what: string, action: string, before: string, after: string];

/** The claim, and all that its `using` reaches. Loop invariants are proved when a step needs them. */
function withLemmas(job: ProofJob, claim: string): ProofJob {
  const usesOf = (name: string) => job.uses.get(name) ?? job.model.properties.find((one) => one.name === name)!.uses;
  const names = new Set(job.provable.map(({ name }) => name).filter((name) => name.split(".").at(-1) === claim));
  for (const name of names) for (const used of usesOf(name) ?? []) names.add(used);
  return { ...job, requested: job.provable.filter(({ name }) => names.has(name)) };
}

class OpenObligation extends Error {}

function plantedBugs(model: string, claim: string, rows: readonly Row[]): void {
  const [path, proof] = [`models/${model}.spec`, `models/proofs/${model}.spec`];
  describe(`${proof} does not prove ${claim}`, () => {
    it.each(rows)("%s", async (_, action, before, after) => {
      const job = proofJob(proof, { texts: { [path]: edited(textOf(path), [before, after]) }, action: [action] });
      const induction = induceAlone(withLemmas(job, claim), {
        onQuery(query) {
          if (!query.isProved) throw new OpenObligation();
        },
      });
      await expect(induction).rejects.toThrow(OpenObligation);
    });
  });
}

const agrees = "define agrees(servers: Set<Server>) = isQuorum(servers)";

plantedBugs("raft", "ElectionSafety", [
  ["a server votes twice", "on RequestVote", " ∧ votedFor ∈ {None, Some(candidate)}", ""],
  ["stale votes count", "on RequestVoteResponse", " ∧ msg.term = currentTerm ∧ msg.voteGranted", " ∧ msg.voteGranted"],
  ["half of the servers are a quorum", "on RequestVoteResponse", agrees, `${agrees} ∨ 2 * len(servers) = Servers`],
  ["two of five are a quorum", "on RequestVoteResponse", agrees, `${agrees} ∨ (Servers = 5 ∧ len(servers) = 2)`],
  ["three of seven are a quorum", "on RequestVoteResponse", agrees, `${agrees} ∨ (Servers = 7 ∧ len(servers) = 3)`],
]);

plantedBugs("raft", "LogMatching", [
  ["prevLogTerm is not compared", "on AppendEntries", " ∨ termAt(msg.prevLogIndex) ≠ msg.prevLogTerm", ""],
  ["a conflict is never truncated", "on AppendEntries", "{ log := log[1..index-1] }", "{ }"],
  [
    "a leader overwrites its log",
    "clientRequest",
    "append { term: currentTerm, value: value } to log",
    "log := [{ term: currentTerm, value: value }]",
  ],
]);

plantedBugs("raft", "LeaderCompleteness", [
  ["votes ignore the log", "on RequestVote", " ∧ upToDate\n", "\n"],
  [
    "votes compare only lengths",
    "on RequestVote",
    "msg.lastLogTerm > lastLogTerm ∨ (msg.lastLogTerm = lastLogTerm ∧ msg.lastLogIndex ≥ lastLogIndex)",
    "msg.lastLogIndex ≥ lastLogIndex",
  ],
  ["votes compare only terms", "on RequestVote", " ∧ msg.lastLogIndex ≥ lastLogIndex)", ")"],
  ["the log is always truncated", "on AppendEntries", " ∧ log[index].term ≠ msg.entries[i].term", ""],
  ["a follower acknowledges its whole log", "on AppendEntries", "matchIndex: lastNewIndex", "matchIndex: lastLogIndex"],
  ["a stale leader is obeyed", "on AppendEntries", "if msg.term < currentTerm {", "if msg.term + 1 < currentTerm {"],
  [
    "stale replies count",
    "on AppendEntriesResponse",
    "if role = Leader ∧ msg.term = currentTerm {",
    "if role = Leader {",
  ],
  ["an entry is committed too early", "on AppendEntriesResponse", "matchIndex[p] ≥ n", "matchIndex[p] + 1 ≥ n"],
  [
    "one reply commits among five servers",
    "on AppendEntriesResponse",
    "matchIndex[p] ≥ n })",
    "matchIndex[p] ≥ n ∨ (Servers = 5 ∧ ∃ q ∈ Server: q ≠ self ∧ matchIndex[q] ≥ n) })",
  ],
  ["the log is volatile", "restart", "durable log:", "volatile log:"],
]);

plantedBugs("raft", "StateMachineSafety", [
  [
    "a follower commits beyond the new entries",
    "on AppendEntries",
    "min(msg.leaderCommit, lastNewIndex)",
    "min(msg.leaderCommit, lastLogIndex)",
  ],
  ["uncommitted entries are applied", "apply", "when commitIndex > lastApplied", "when lastLogIndex > lastApplied"],
]);

const promised = "isQuorum(promises)";

plantedBugs("paxos", "Agreement", [
  ["a promise is ignored", "on Accept", "on Accept when msg.number ≥ promised", "on Accept"],
  ["a promise is volatile", "restart", "durable promised:", "volatile promised:"],
  ["the lowest report wins", "on Promise", "proposal.number > highest", "proposal.number < highest"],
  ["stale promises count", "on Promise", " ∧ msg.number = number", ""],
  ["a proposer keeps its own value", "accept", "Some(proposal): proposal.value, None", "Some(proposal): wanted, None"],
  ["two of five are a quorum", "accept", promised, `(${promised} ∨ (Acceptors = 5 ∧ len(promises) = 2))`],
  ["three of seven are a quorum", "accept", promised, `(${promised} ∨ (Acceptors = 7 ∧ len(promises) = 3))`],
]);

plantedBugs("quorum-replication", "NoStaleRead", [
  ["a replica stores an older copy", "on Store", "if isNewer(msg.copy, copy) { copy := msg.copy }", "copy := msg.copy"],
  [
    "two of five are a read quorum",
    "on Holds",
    "isEnough(heard, reads, used)",
    "isEnough(heard, reads, used) ∨ (Replicas = 5 ∧ len(heard) = 2)",
  ],
]);

plantedBugs("vector-clocks", "ClockCondition", [
  [
    "only the sender's entry is merged",
    "on Copy",
    "clock := join(clock, msg.clock)",
    "clock[sender] := max(clock[sender], msg.clock[sender])",
  ],
]);

plantedBugs("vector-clocks", "VersionsAreExact", [
  ["reconciling ignores the rival's version", "reconcile", "version := join(version, rival.value)", ""],
]);

plantedBugs("pn-counter", "Exact", [
  ["a merge adds the entries", "on State", "max(P[r], msg.P[r])", "P[r] + msg.P[r]"],
  ["a replica acknowledges its own version", "on State", "versionOf(msg.P, msg.N)", "versionOf(P, N)"],
]);

plantedBugs("primary-backup", "CommitInvariant", [
  ["a proposed candidate is not awaited", "request", "acked[r] for r in awaited", "acked[r] for r in config.backups"],
  ["a candidate joins before it has caught up", "on Prepared", " ∧ msg.serial ≥ committed", ""],
]);
