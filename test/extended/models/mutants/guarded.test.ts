/** Mutants of the variants in `models/guarded`, which show that their guards leave the claims something to detect. */
import { brokenRules } from "./mutants.ts";

brokenRules("guarded/gateway", [
  ["backends need not start", "Gateway.drain, Gateway.launch", "Gateway.drain", "KeepsInstances"],
  ["an open breaker counts as capacity", "Stopped ∧ usable <", "Stopped ∧ scale <", "KeepsInstances"],
  [
    "a crash resets the number of instances",
    "durable optional wanted",
    "volatile wanted",
    "KeepsInstances",
    "instances",
  ],
  ["a replacement stops as it starts", "Starting: usable >", "Starting: scale >", "KeepsInstances", "four"],
  ["a replacement is drained", "(usable > desired ∨ desired = 0)", "scale > desired", "KeepsInstances", "four"],
  ["a backend that is needed is drained", "(usable > desired", "(usable ≥ desired", "Settles", "steady"],
]);

brokenRules("guarded/jobs", [
  ["the master need not retransmit", "Master.resend, ", "", "Ends"],
  ["a restarted worker does not report lost output", "send Lost { work: msg.work } to master", "", "Ends"],
  ["one worker's heartbeats never arrive", "Heartbeat for each from, to", "Heartbeat", "Ends", "two"],
  [
    "false suspicions never stop",
    " ∧ (Steady → ¬up(worker))\n      bound ¬up(worker) ∨ timeouts < Timeouts {\n    if up(worker) { timeouts += 1 }",
    " {",
    "Ends",
  ],
]);

brokenRules("guarded/registry", [
  ["a new leader waits for a client", "fair weak Server.commitEarlierTerms\n", "", "DeadMembersFail"],
  ["a lease expires only once", "silent := live", "silent := if lastLogIndex < 3 then live else {}", "DeadMembersFail"],
]);
