/** Mutants of the permissive Raft model and of its variant, each of which leaves one choice too many free. */
import { brokenRules } from "./mutants.ts";

const appliesMissingEntry = "log[lastApplied] does not exist: the index is 1, but the sequence is empty";

const rules: Parameters<typeof brokenRules>[1] = [
  [
    "a heartbeat commits entries that the follower may lack",
    "0..min(commitIndex, matchIndex[follower])",
    "0..commitIndex",
    appliesMissingEntry,
  ],
  ["a server votes twice", " ∧ votedFor ∈ {None, Some(candidate)}", "", "ElectionSafety", "four"],
  ["a server votes for an outdated log", " ∧ upToDate {", " {", "LeaderCompleteness", "default"],
  ["a refusal counts as a vote", " ∧ msg.voteGranted {", " {", "ElectionSafety", "default"],
  ["two of four votes elect", "agrees(votesGranted)", "len(votesGranted) ≥ 2", "ElectionSafety", "four"],
  ["any entry may be acknowledged", "index ≤ commitIndex ∧ hint = 0", "hint = 0", appliesMissingEntry],
  ["a rejection counts as a copy", " ∧ msg.success {", " {", appliesMissingEntry],
  ["rule 2 is omitted", " ∧ isConsistent {", " {", "LogMatching", "logs"],
  ["rule 3 keeps a conflicting entry", "{ log := log[1..index-1] }", "{ }", "StateMachineSafety", "restarts"],
  [
    "rule 5 commits beyond the new entries",
    "min(msg.leaderCommit, lastNewIndex)",
    "msg.leaderCommit",
    appliesMissingEntry,
  ],
];

brokenRules("raft-permissive", rules);
brokenRules("raft-low-acks", [
  ...rules,
  [
    "an acknowledgement may be too high",
    "acknowledged in 0..lastNewIndex",
    "acknowledged in Index",
    appliesMissingEntry,
  ],
]);
