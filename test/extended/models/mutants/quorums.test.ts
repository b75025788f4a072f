/**
 * Weakening any quorum of any model is noticed by one of that model's own checks.
 *
 * A node that counts itself and tests for a quorum only when a reply arrives always counts at least two nodes, which is
 * a majority of three. Such quorums can be tested only in a larger cluster.
 */
import { describe, expect, it } from "vitest";
import { checkExpectation } from "../../../../src/checker/driver/selection/expectation.ts";
import { configurationsOf, modelOf } from "../../../e2e/models/model.ts";
import { verdictOf } from "../../../e2e/models/verdicts.ts";
import { brokenRules } from "./mutants.ts";

/** An edit that accepts any `size` nodes in the first `isQuorum(…)` or `agrees(…)` call of `text`. */
const accepts = (size: number, text: string): [before: string, after: string] => [
  text,
  text.replace(/(isQuorum|agrees)\(/, `${size} ≤ len(`),
];

brokenRules("zab", [
  ["l.3.2: one server commits", ...accepts(1, "isQuorum({ p for p in synced"), "QuorumStores", "four"],
  ["l.1.1: one server chooses the epoch", ...accepts(1, "if isQuorum(heard)"), "QuorumHeard", "four"],
  ["l.1.2: one promise is enough", ...accepts(1, "if isQuorum(promised)"), "QuorumPromised", "four"],
  ["l.2.2: one server establishes the epoch", ...accepts(1, "if isQuorum(synced)"), "QuorumSynchronized", "four"],
]);

brokenRules("raft", [
  ["one vote elects a leader", ...accepts(1, "agrees(votesGranted)"), "ElectionSafety", "four"],
  ["one server commits", ...accepts(1, "agrees({ p for"), "LeaderCompleteness", "logs"],
  ["two servers commit", ...accepts(2, "agrees({ p for"), "LeaderCompleteness", "fiveCommit"],
  ["half is a majority", "isQuorum(servers)", "2 * len(servers) ≥ Servers", "ElectionSafety", "four"],
]);

brokenRules("raft-compaction", [
  ["one vote elects a leader", ...accepts(1, "isQuorum(votesGranted)"), "ElectionSafety", "four"],
  ["one server commits", ...accepts(1, "isQuorum({ p for"), "CommittedIsKept"],
  ["two servers commit", ...accepts(2, "isQuorum({ p for"), "CommittedIsKept", "four"],
]);

const majorityOf = (members: string): [before: string, after: string] => [
  `isQuorum(servers ∩ ${members}, ${members})`,
  `servers ∩ ${members} ≠ {}`,
];

brokenRules("raft-membership", [
  ["one member is a quorum", ...majorityOf("all"), "ElectionSafety"],
  ["one old member is a quorum", ...majorityOf("oldMembers"), "LeaderCompleteness", "twoLeaders"],
  ["one new member is a quorum", ...majorityOf("newMembers"), "LeaderCompleteness", "jointOfFour"],
  ["a candidate elects itself", ...accepts(1, "agrees(votesGranted)"), "ElectionSafety"],
  ["one server commits", ...accepts(1, "agrees({ p for"), "LeaderCompleteness", "twoLeaders"],
]);

const learned = "acceptedByMajority(number: Number, value: Value) = isQuorum(";
brokenRules("paxos", [
  ["one promise is enough", ...accepts(1, "isQuorum(promises)"), "Voting"],
  ["two promises are enough", ...accepts(2, "isQuorum(promises)"), "Voting", "five"],
  ["one acceptor decides", ...accepts(1, learned), "Agreement"],
  ["two acceptors decide", ...accepts(2, learned), "Integrity", "five"],
]);

const learnedInSlot = "acceptedByMajority(n: Number, i: Slot, v: Value) = isQuorum(";
brokenRules("multi-paxos", [
  ["one promise is enough", ...accepts(1, "isQuorum(promises)"), "P2b"],
  ["two promises are enough", ...accepts(2, "isQuorum(promises)"), "P2b", "five"],
  ["one acceptor decides", ...accepts(1, learnedInSlot), "ReplicatedLog"],
  ["two acceptors decide", ...accepts(2, learnedInSlot), "ReplicatedLog", "five"],
]);

brokenRules("multi-paxos-service", [
  ["one promise is enough", ...accepts(1, "isQuorum(promises)"), "P2b", "majorities"],
  ["one acceptor decides", ...accepts(1, learnedInSlot), "ReplicatedLog"],
]);

brokenRules("voting", [
  ["one acceptor is a quorum", ...accepts(1, "isQuorum(Q)"), "Consensus"],
  ["two acceptors are a quorum", ...accepts(2, "isQuorum(Q)"), "Consensus", "four"],
]);

brokenRules("pbft", [
  ["2f checkpoints are stable", "}) > 2 * F {", "}) ≥ 2 * F {", "CheckpointIsBacked", "checkpoints"],
  ["f replies are enough", "from q) }) ≥ F + 1", "from q) }) ≥ F", "ClientIsRight"],
  ["2f - 1 prepares are enough", "}) ≥ 2 * F\n", "}) ≥ 2 * F - 1\n", "OnePreparedPerView"],
  ["2f commits are enough", "≥ 2 * F + 1", "≥ 2 * F", "CommittedForAllViews"],
  ["2f view changes are enough", "len(voters) = 2 * F + 1", "len(voters) = 2 * F", "CommittedForAllViews"],
]);

brokenRules("quorum-replication", [
  ["a read waits for R - 1 replicas", "isEnough(heard, reads,", "isEnough(heard, One,", "AnsweredByEnough"],
  ["a write waits for W - 1 replicas", "(isEnough(holders, writes,", "(isEnough(holders, One,", "AcknowledgedByEnough"],
  ["a minority is a quorum", "len(group) div 2 + 1", "len(group) div 2", "MoreThanAll"],
]);

brokenRules("byzantine-generals", [["one vote is a majority", "> len(lieutenants) then", "> 0 then", "IC2"]]);
brokenRules("oral-messages", [["one vote is a majority", "> len(lieutenantsOf(c))", "> 0", "IC2"]]);

brokenRules("as-written/paxos-equal-numbers", [
  ["one promise is enough", "¬isQuorum(promises)", "promises = {}", "ValidProposer"],
]);
brokenRules("as-written/paxos-propose-value", [
  ["one promise is enough", "¬isQuorum(promising)", "promising = {}", "Agreement", "twin"],
  ["one acceptor decides", "¬isQuorum(accepting)", "accepting = {}", "Agreement", "twin"],
]);
brokenRules("as-written/paxos-phases-succeed", [
  ["one promise is enough", "¬isQuorum(promising)", "promising = {}", "Agreement", "twin"],
  ["one acceptor decides", "¬isQuorum(accepting)", "accepting = {}", "Agreement", "twin"],
]);
brokenRules("as-written/raft-start-election", [
  ["a candidate elects itself", ...accepts(1, "isQuorum(votes ∪ {self})"), "ElectionSafety", "twin"],
  ["one vote is enough", "> (Servers - 1) div 2", "> 0", "ElectionSafety", "othersVotes"],
]);
brokenRules("as-written/strong-consistency", [
  ["one replica prepares", ...accepts(1, "isQuorum(prepared)"), "PreparedByQuorum", "twin"],
  ["one replica stores", ...accepts(1, "isQuorum(stored)"), "ReadsWhatWasWritten", "twin"],
  ["one replica answers", ...accepts(1, "isQuorum(answering)"), "ReadsWhatWasWritten", "twin"],
]);
brokenRules("as-written/data-replication", [
  ["a minority is a quorum", "Replicas div 2 + 1", "Replicas div 2", "MoreThanAll", "twin"],
]);
brokenRules("as-written/two-phase-commit-majority", [
  ["all but one are enough", "preparedCount = Replicas else", "preparedCount ≥ Replicas - 1 else", "Agreement", "twin"],
]);

describe("the translations of TLA+ modules, whose checks expect TLC's state counts", () => {
  const weakened = [
    ["mc-voting", "len(Q) = 2", "len(Q) = 1"],
    ["mc-paxos-tiny", "len(Q) = 2", "len(Q) = 1"],
    ["paxos-commit", "len(M) = 2", "len(M) = 1"],
    ["bcast-byz", "≥ N - 2 * T", "≥ N - 2 * T - 1"],
    ["bcast-byz", "≥ N - T\n    place := AC\n    insert", "≥ N - T - 1\n    place := AC\n    insert"],
    ["bcast-byz", "≥ N - T\n    place := AC\n  }", "≥ N - T - 1\n    place := AC\n  }"],
  ] as const;
  it.each(weakened)("%s notices a change to %j", async (name, before, after) => {
    const path = `models/from-tla/${name}.spec`;
    const { outcomes, checks } = configurationsOf(path).find((check) => check.name === "default")!;
    const verdict = await verdictOf(modelOf(path, { edits: [[before, after]] }), { only: checks });
    expect(checkExpectation(outcomes, verdict).met).toBe(false);
  });
});
