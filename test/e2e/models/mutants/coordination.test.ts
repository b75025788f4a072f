/** The lock with leases, the PN-counter and the failure detector, without one rule each. */
import { brokenRules } from "./mutants.ts";

brokenRules("lease-lock", [
  ["the service does not wait for the term", "expire when expired(lease)", "expire", "Honoured"],
  ["no allowance for clocks", "first: 0..Lease-Margin", "first: 0..Lease", "Honoured"],
  ["the term counts from the grant", "stop second } else", "start first } else", "Honoured"],
  ["a grant answers any request", " ∧ msg.request = asked", "", "Honoured"],
  ["requests are numbered anew after a crash", "durable asked", "volatile asked", "Honoured"],
  ["a client is in no hurry to give up", "urgent action lapse", "action lapse", "Honoured"],
  ["the lock is lent twice", "client = client ∧", "client ≠ client ∨", "Honoured"],
  ["an old request takes a new token", " ∧ holder.value.request < msg.request", "", "Honoured"],
  ["any token releases", "if isCurrent(msg.token) { free", "if True { free", "Honoured"],
  ["any token renews", "if isCurrent(msg.token) { grant", "if True { grant", "OwnToken", "fenced"],
  ["the holder is forgotten in a crash", "durable holder", "volatile holder", "Honoured"],
  ["a lease from before a crash never ends", "if holder ≠ None { start lease }", "", "Freed"],
  ["tokens do not grow", "token += 1", "token := 1", "Linearizable"],
  ["the fence is forgotten in a crash", "durable highest", "volatile highest", "Fenced"],
]);

brokenRules("pn-counter", [
  ["a merge adds", "max(P[r], msg.P[r])", "min(P[r] + msg.P[r], MaxCount)", "NothingCountsTwice"],
  ["the last state wins", "max(P[r], msg.P[r])", "msg.P[r]", "Monotonic"],
  ["decrements are not merged", "max(N[r], msg.N[r])", "N[r]", "Exact"],
  ["a decrement lowers P", "N[self] += amount", "require P[self] ≥ amount; P[self] -= amount", "Monotonic"],
  ["the value leaves decrements out", "P[r] - N[r]", "P[r]", "Exact"],
  ["decrements are no news", "plus[r] + less[r]", "plus[r]", "Exact"],
  ["counts are forgotten in a crash", "durable P", "volatile P", "Monotonic"],
]);

brokenRules("failure-detector", [
  ["nobody is timed out", "insert q into suspects", "silence[q] := 0", "does not reach Adapted"],
  [
    "a suspicion is dropped after a while",
    "insert q into suspects",
    "suspects := {q} ∖ suspects",
    "StrongCompleteness",
  ],
  ["every heartbeat makes the timeout longer", "q ∈ suspects ∧ ", "", "OnlyMistakesCount"],
  ["a crash makes the timeout longer", " ∧ theirs = epochs[q]", "", "OnlyMistakesCount"],
  ["a heartbeat of an old epoch counts", "if theirs < epochs[q] { return }", "", "EpochsGrow", "overtaken"],
]);

const hear = "hear(peer, msg.epoch)";
brokenRules("failure-detector-timed", [
  ["timeouts do not adapt", hear, `${hear}; timeout[peer] := Timeout`, "EventualAccuracy"],
  ["a suspicion is final", hear, `${hear}; suspects := old(suspects)`, "EventualAccuracy"],
  ["a heartbeat does not end the silence", hear, `${hear}; silence := old(silence)`, "EventualAccuracy"],
  ["the bounds need never hold", "fair weak stabilize, elapse", "fair weak elapse", "EventualAccuracy"],
  ["messages take any time", "age[l] < Delta", "True", "ArrivesInTime", "perfect"],
  ["nodes take any time", "rested[p] < Phi", "True", "StepsInTime", "perfect"],
]);
