/** Mutants of the gateway, and of the corrected sketches of its balancer and its scaler, each without one rule. */
import { brokenRules } from "./mutants.ts";

brokenRules("gateway", [
  [
    "the store applies a key again",
    "if ¬hasSeen(msg.session, msg.sequence) {",
    "if True {",
    "OneEffectPerKey",
    "crashes",
  ],
  ["the store forgets its keys in a crash", "durable latest", "volatile latest", "OneEffectPerKey"],
  ["ids are reused after a crash", "durable reserved", "volatile reserved", "FallbacksAreMarked", "crashes"],
  [
    "a reply answers any request",
    " ∧ r.current.value.id = id",
    " ∧ len(requests) = 1",
    "FallbacksAreMarked",
    "crashes",
  ],
  ["a refusal counts as a result", "if msg.isOk {", "if True {", "FallbacksAreMarked"],
  ["a fallback is not marked", "None { answer(r, True)", "None { answer(r, False)", "FallbacksAreMarked"],
  ["attempts are not limited", "r.attempts < Attempts ∧ ", "", "BoundedAttempts", "breaker"],
  ["retries have no budget", " ∧ tokens ≥ RetryCost", "", "BoundedRetries", "breaker"],
  ["a late result counts", "= Closed ∨ a.isProbe", "= Closed ∨ True", "ClosedByProbe", "breaker"],
  ["a half-open breaker admits every request", " ∧ ¬(∃ a ∈ attemptsAt(b): a.isProbe)", "", "OneProbe", "breaker"],
  ["an open breaker admits requests", " ∧ admits(b) }", " }", "OneProbe", "breaker"],
  [
    "requests go to an ejected backend",
    "where status[b] = Ready ∧",
    "where status[b] ∈ {Ready, Ejected} ∧",
    "OnlyToReady",
  ],
  ["a backend stops without draining", "Draining: attemptsAt(b) = {}", "Draining: True", "Drained", "default"],
  ["an answer from an earlier start counts", "msg.instance = instance[b] ∧ ", "", "Drained", "restarted"],
  ["an ejected backend never stops", "Ejected: desired = 0", "Ejected: False", "ScalesToZero", "default"],
  ["a crash resets the policy", "durable optional allowed", "volatile allowed", "OnlyAllowedCallers", "access"],
  ["the policy is not enforced", "caller in allowed", "caller in Option<User>", "OnlyAllowedCallers", "access"],
  ["a failure is not counted", "counters[b].failed += 1", "", "CountersAddUp"],
]);

brokenRules("as-written/node-selection", [
  ["round robin does not advance", "selected.value.node + 1", "selected.value.node", "SharesFollowWeights", "twin"],
]);

brokenRules("as-written/scaling-decision", [
  ["the look-ahead counts the node that would go", "Up * (nodes - 1)", "Up * nodes", "Settles", "twin"],
]);
