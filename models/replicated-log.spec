/// The abstract specification of state machine replication: there is one append-only log, and every server executes its
/// commands in order. Storage, leadership and failures are left to the protocols that refine it.
model ReplicatedLog
  cites "Schneider, ACM Computing Surveys 1990", "§3: replica coordination"
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§2"

param Servers = 2
param MaxLog = 2
param Values = 2

type Value = symmetric v[1..Values]
type Commands = Seq<Value, MaxLog>

/// The commands decided so far. A decision is final.
state log: Commands = []

process Server as s[1..Servers] {
  /// The commands that this server's state machine has executed.
  shared executed: Commands = []

  /// A server may execute several commands in one step, for example from a snapshot or when a gap is filled.
  action execute(many in 1..MaxLog) when len(executed) + many ≤ len(log) {
    for i in 1..many { append log[len(executed) + 1] to executed }
  }
}

/// Several commands may be decided in one step.
action decide(commands in Commands) when commands ≠ [] ∧ len(log) + len(commands) ≤ MaxLog {
  for i in 1..len(commands) { append commands[i] to log }
}

invariant Prefixes: ∀ s ∈ Server: s.executed = log[1..len(s.executed)]
step invariant Grows: log[1..len(old(log))] = old(log)
reachable Everything: len(log) = MaxLog ∧ ∀ s ∈ Server: s.executed = log

/// The system may stop once the log is full.
terminal when len(log) = MaxLog

check default { } expect holds
