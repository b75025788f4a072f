use "../registry.spec"

/// A registry in which no bound cuts a fair step: registrations stop early enough to leave room in the log.
model GuardedRegistry from Registry

/// The last index of the log at which an agent can register, leave or return.
param LastRegistration = 3
/// After that, each agent fails at most once, and each new leader appends at most one entry without effect.
replace param MaxLog = LastRegistration + Agents + MaxElections - 1

process Server {
  /// A heartbeat that would need a later entry is lost.
  replace on Heartbeat from agent {
    if role ≠ Leader ∨ msg.generation < machine.members[agent].generation { return }
    if isNews(agent, msg.generation) ∧ ¬isChanging(agent) {
      if lastLogIndex ≥ LastRegistration { return }
      propose(Update(agent, { generation: msg.generation, service: msg.service, failed: False }))
    }
    remove agent from silent
    insert agent into heard
  }
}

/// An agent registers, fails and returns, while the leader changes.
check default { MaxElections = 2, MaxGeneration = 1, Snapshots = False, Watches = False }
  checks DeadMembersFail, Returned
  expect holds
/// A watcher learns of the failure.
check watched { LastRegistration = 1, MaxGeneration = 1, Snapshots = False } checks DeadMembersFail, Alarm expect holds
/// A follower needs the leader's snapshot.
check snapshots { Servers = 3, LastRegistration = 1, MaxGeneration = 1, Watches = False }
  checks DeadMembersFail
  expect holds
/// The servers probe their links.
check probes { MaxProbes = 1, LastRegistration = 1, MaxGeneration = 1, Snapshots = False, Watches = False }
  checks DeadMembersFail
  expect holds
