/** Mutants of the lease lock, the PN-counter and the failure detector, each without one rule. */
import { brokenRules } from "./mutants.ts";

brokenRules("lease-lock", [
  ["the service does not wait for the lease to expire", "expire when expired(lease)", "expire", "Honoured"],
  ["there is no margin for clock drift", "first: 0..Lease-Margin", "first: 0..Lease", "Honoured"],
  ["the lease is timed from the grant instead of the request", "stop second } else", "start first } else", "Honoured"],
  ["a grant is accepted for any request", " ∧ msg.request = asked", "", "Honoured"],
  ["request numbers restart after a crash", "durable asked", "volatile asked", "Honoured"],
  ["a client may delay giving up an expired lease", "urgent action lapse", "action lapse", "Honoured"],
  ["the lock is granted to two clients", "client = client ∧", "client ≠ client ∨", "Honoured"],
  ["a stale request gets a new token", " ∧ holder.value.request < msg.request", "", "Honoured"],
  ["any token releases the lock", "if isCurrent(msg.token) { free", "if True { free", "Honoured"],
  ["any token renews the lease", "if isCurrent(msg.token) { grant", "if True { grant", "OwnToken", "fenced"],
  ["the holder is forgotten in a crash", "durable holder", "volatile holder", "Honoured"],
  ["a lease from before a crash never ends", "if holder ≠ None { start lease }", "", "Freed"],
  ["tokens do not increase", "token += 1", "token := 1", "Linearizable"],
  ["the fence is forgotten in a crash", "durable highest", "volatile highest", "Fenced"],
]);

brokenRules("pn-counter", [
  ["a merge adds the counts", "max(P[r], msg.P[r])", "min(P[r] + msg.P[r], MaxCount)", "NothingCountsTwice"],
  ["the last state received wins", "max(P[r], msg.P[r])", "msg.P[r]", "Monotonic"],
  ["decrements are not merged", "max(N[r], msg.N[r])", "N[r]", "Exact"],
  ["a decrement lowers P", "N[self] += amount", "require P[self] ≥ amount; P[self] -= amount", "Monotonic"],
  ["the value ignores decrements", "P[r] - N[r]", "P[r]", "Exact"],
  ["decrements are not treated as new information", "plus[r] + less[r]", "plus[r]", "Exact"],
  ["counts are forgotten in a crash", "durable P", "volatile P", "Monotonic"],
]);

brokenRules("failure-detector", [
  ["a timeout does not cause a suspicion", "insert q into suspects", "silence[q] := 0", "does not reach Adapted"],
  [
    "a suspicion is dropped after a while",
    "insert q into suspects",
    "suspects := {q} ∖ suspects",
    "StrongCompleteness",
  ],
  ["every heartbeat increases the timeout", "q ∈ suspects ∧ ", "", "OnlyMistakesCount"],
  ["a real crash increases the timeout", " ∧ theirs = epochs[q]", "", "OnlyMistakesCount"],
  ["a heartbeat of an old epoch counts", "if theirs < epochs[q] { return }", "", "EpochsGrow", "overtaken"],
]);

const hear = "hear(peer, msg.epoch)";
brokenRules("failure-detector-timed", [
  ["timeouts do not adapt", hear, `${hear}; timeout[peer] := Timeout`, "EventualAccuracy"],
  ["a suspicion is final", hear, `${hear}; suspects := old(suspects)`, "EventualAccuracy"],
  ["a heartbeat does not reset the timer", hear, `${hear}; silence := old(silence)`, "EventualAccuracy"],
  ["the system may never stabilize", "fair weak stabilize, elapse", "fair weak elapse", "EventualAccuracy"],
  ["message delays are unbounded", "age[l] < Delta", "True", "ArrivesInTime", "perfect"],
  ["node delays are unbounded", "rested[p] < Phi", "True", "StepsInTime", "perfect"],
]);
