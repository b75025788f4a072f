/** Mutants of the service registry, one for each rule that it adds to Raft. */
import { brokenRules } from "./mutants.ts";

brokenRules("registry", [
  ["a heartbeat does not renew a lease", "      remove agent from silent\n", "", "RenewingStay"],
  ["one sweep ends a lease", "a in silent ∩ live where", "a in live where", "RenewingStay"],
  ["a member that has left fails", "a in silent ∩ live where", "a in silent where", "ChangesOnce", "registrations"],
  ["a lease runs on while its leader follows", "    silent := {}\n", "", "RenewingStay", "newLeaders"],
  ["a sweep ignores pending changes", "live where ¬isChanging(a) }", "live }", "ChangesOnce", "registrations"],
  [
    "a heartbeat ignores pending changes",
    "if isNews(agent, msg.generation) ∧ ¬isChanging(agent) {",
    "if isNews(agent, msg.generation) ∧ lastLogIndex < MaxLog {",
    "ChangesOnce",
    "registrations",
  ],
  [
    "a late heartbeat counts as a current one",
    " ∧ msg.generation ≥ machine.members[agent].generation {",
    " {",
    "NewestRegistration",
    "registrations",
  ],
  [
    "a retry is executed again",
    "s.sequence ≥ request.sequence",
    "s.sequence > request.sequence",
    "ExecutedOnce",
    "rights",
  ],
  ["rights are not checked", "if ¬isAllowed(request) {", "if False {", "JudgedAtApply", "rights"],
  ["a writer may change rights", "isWrite(request.operation) ∧ ", "", "JudgedAtApply", "rights"],
  ["a role has every right", " ∧ HasRight(rule.name, right) ∈ policy", "", "JudgedAtApply", "roles"],
  ["a slow link counts as healthy", "then Healthy else Slow", "then Healthy else Healthy", "RatesLinks", "probes"],
  ["a revocation has no effect", " else { remove subject from machine.writers }", "", "Audited", "rights"],
  ["a swap does not compare", "if valueOf(key) ≠ expected {", "if False {", "ComparesAndSets", "settings"],
  ["a write is not audited", "    record(Execute(request), Done)\n", "", "Audited", "rights"],
  ["a snapshot's events are not installed", "    events := snapshot.events\n", "", "OneSequence", "snapshots"],
  [
    "a watcher behind a compaction gets only the remaining events",
    "if missed ≤ len(events) {",
    "if True {",
    "NoSilentGap",
  ],
  ["a watcher ignores a full view", "if msg.revision > revision {", "if False {", "FailuresRaiseAlarms", "compacted"],
  ["a watcher applies events twice", "if msg.after = revision {", "if revision < MaxLog {", "NoSilentGap"],
  ["a watcher goes back to an older view", "if msg.revision > revision {", "if True {", "WatchesAdvance", "lagging"],
]);
