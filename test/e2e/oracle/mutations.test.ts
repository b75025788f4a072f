/**
 * Mutation tests for `models/from-tla`: removing a guard must change the state count or violate a property. This shows
 * that a model cannot match TLC's counts while omitting part of its module.
 */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { edit, explore, folder, readSpec } from "./exploration.ts";

interface Mutation {
  readonly file: string;
  readonly config?: string;
  /** The mechanism that the mutation removes. */
  readonly without: string;
  readonly from: string;
  readonly to: string;
  /** The verdict, or the number of states when nothing is violated. */
  readonly gives: string | number;
}

const mutations: readonly Mutation[] = [
  {
    file: "tcommit.spec",
    without: "waiting for all to prepare",
    from: "vote = Prepared ∧ canCommit",
    to: "vote = Prepared",
    gives: "violates Consistent",
  },
  {
    file: "tcommit.spec",
    without: "checking for a commit before aborting",
    from: "vote ∈ {Working, Prepared} ∧ notCommitted",
    to: "vote ∈ {Working, Prepared}",
    gives: "violates Consistent",
  },
  {
    file: "two-phase.spec",
    without: "a Ready from every manager",
    from: "decision = Open ∧ prepared = ResourceManager",
    to: "decision = Open",
    gives: "violates Consistent",
  },
  {
    file: "two-phase.spec",
    without: "deciding only once",
    from: "action abort when decision = Open {",
    to: "action abort {",
    gives: "violates Consistent",
  },
  {
    file: "ewd840.spec",
    without: "keeping the token while active",
    from: "token = i ∧ (¬i.active ∨ i.color = Black ∨ tokenColor = Black)",
    to: "token = i",
    gives: "violates Inv",
  },
  {
    file: "ewd840.spec",
    without: "turning black after sending to a higher node",
    from: "if index(j) > index(i) { i.color := Black }",
    to: "",
    gives: "violates Inv",
  },
  {
    file: "dining-philosophers.spec",
    without: "holding both clean forks",
    from: "if ready { goto eat }",
    to: "if ready or not ready { goto eat }",
    gives: "violates ExclusiveAccess",
  },
  {
    file: "chang-roberts.spec",
    without: "recognizing its own identifier",
    from: "} else if id = index(self) {",
    to: "} else {",
    gives: "violates Correctness",
  },
  {
    file: "peterson.spec",
    without: "waiting",
    from: "when ¬other.wants ∨ turn = self { }",
    to: "{ }",
    gives: "violates Turn",
  },
  {
    file: "bcast-byz.spec",
    config: "silent",
    without: "enough echoes for joining",
    from: "require len(received) ≥ N - 2 * T ∧ len(received) < N - T",
    to: "require len(received) < N - T",
    gives: "violates Unforgeability",
  },
  {
    file: "acp-nb.spec",
    without: "checking whether the coordinator has sent its decision",
    from: "∧ (∀ k ∈ Participant: k.alive → coordinator.relays[k] = NotSent)",
    to: "",
    gives: "violates AC1",
  },
  {
    file: "acp-nb.spec",
    without: "forwarding before deciding",
    from: "alive ∧ (∀ k ∈ Participant: forwarded[k] ≠ NotSent)",
    to: "alive ∧ forwarded[self] ≠ NotSent",
    gives: "violates AC1",
  },
  {
    file: "nbacc-ray97.spec",
    without: "a Yes from every process",
    from: "require ¬suspects ∧ (∀ p ∈ Process: { sender: p, vote: Yes } ∈ received)",
    to: "require ¬suspects",
    gives: 4900,
  },
  {
    file: "mc-paxos-tiny.spec",
    without: "asking a quorum",
    from: "∧ (∃ Q ∈ quorums: shows(Q, b, v))",
    to: "",
    gives: "violates ProposalsSafe",
  },
  {
    file: "mc-voting.spec",
    without: "one value for each ballot",
    from: "∧ (∀ c ∈ Acceptor ∖ {self}: ∀ m ∈ c.votes: m.ballot = b → m.value = v)",
    to: "",
    gives: "violates OneValuePerBallot",
  },
  {
    file: "async-termination-detection.spec",
    without: "termination before its detection",
    from: "action detect when terminated {",
    to: "action detect {",
    gives: "violates Safe",
  },
  {
    file: "readers-writers.spec",
    without: "waiting for the readers",
    from: "require readers = {}",
    to: "",
    gives: "violates Safety",
  },
  {
    file: "ewd998-small.spec",
    config: "deep",
    without: "keeping the token while active",
    from: "i ≠ n0 ∧ ¬i.active ∧ token.at_ = i",
    to: "i ≠ n0 ∧ token.at_ = i",
    gives: "violates Inv",
  },
  {
    file: "ewd998-small.spec",
    config: "deep",
    without: "turning black on receipt",
    from: "  i.color := Black\n",
    to: "",
    gives: "violates Inv",
  },
  {
    file: "mc-lamport-mutex.spec",
    without: "waiting for older requests",
    from: " ∧ (∀ q ∈ Process ∖ {self}: beats(q))",
    to: "",
    gives: "violates MutualExclusion",
  },
  {
    file: "mc-lamport-mutex.spec",
    without: "waiting for every acknowledgement",
    from: "acknowledged = Process ∧ (∀ q",
    to: "self ∈ acknowledged ∧ (∀ q",
    gives: "violates MutualExclusion",
  },
  {
    file: "paxos-commit.spec",
    config: "deep",
    without: "a decision for every manager",
    from: "decideCommit when ∀ r ∈ ResourceManager",
    to: "decideCommit when ∃ r ∈ ResourceManager",
    gives: "violates Consistent",
  },
  {
    file: "paxos-commit.spec",
    config: "deep",
    without: "checking what a majority has accepted",
    from: "if reported = {} then Aborted",
    to: "if True then Aborted",
    gives: "violates Consistent",
  },
];

const cases = mutations.map((mutation) => [mutation.file, mutation.without, mutation] as const);

test.each(cases)("%s without %s", { tags: "slow" }, async (file, _, { config, from, to, gives }) => {
  const { verdict, statistics, configuration } = await explore(file, edit(readSpec(file), from, to), config);
  expect(verdict === "holds" ? statistics.states : verdict).toBe(gives);
  expect(configuration.outcomes).not.toContainEqual(
    expect.objectContaining({ kind: "states", count: statistics.states }),
  );
});

test("every published module is mutated", () => {
  const files = readdirSync(folder).filter((name) => name.endsWith(".spec"));
  expect([...new Set(mutations.map(({ file }) => file))].sort()).toEqual(files.sort());
});
