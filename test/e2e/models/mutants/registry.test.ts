/** Mutants of the service registry, one for each rule that it adds to Raft. */
import { brokenRules } from "./mutants.ts";

brokenRules("registry", [
  ["a heartbeat does not renew a lease", "      remove agent from silent\n", "", "RenewingStay"],
  ["one sweep ends a lease", "a in silent ∩ live where", "a in live where", "RenewingStay"],
  ["a member that has left fails", "a in silent ∩ live where", "a in silent where", "RenewingStay", "registrations"],
  ["a lease runs on while its leader follows", "    silent := {}\n", "", "RenewingStay", "newLeaders"],
  [
    "an expiry overtakes a pending change",
    "live where ¬isChanging(a) }",
    "live }",
    "NewestRegistration",
    "registrations",
  ],
  [
    "a registration is proposed twice",
    "if isNews(agent, msg.generation) ∧ ¬isChanging(agent) {",
    "if isNews(agent, msg.generation) ∧ lastLogIndex < MaxLog {",
    "ChangesOnce",
    "registrations",
  ],
  [
    "a late heartbeat registers an agent again",
    "role = Leader ∧ msg.generation ≥ machine.members[agent].generation {",
    "role = Leader {\n      if msg.generation = 1 ∧ lastLogIndex = 1 ∧ machine.members[agent].generation = 2 { propose(Update(agent, { generation: 1, service: msg.service, failed: False })) }",
    "NewestRegistration",
    "registrations",
  ],
]);
