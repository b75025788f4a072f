use "../paxos.spec"

/// Paxos (`paxos.spec`) with acceptors that keep what they have accepted in memory only. Lamport (2001, §2.2) has an acceptor
/// remember its highest-numbered proposal, also when it fails. One that forgets it tells the next proposer that any value will
/// do, and two are chosen.
model PaxosForgottenProposal from Paxos
  cites "Lamport, Paxos Made Simple, 2001", "§2.2"

process Acceptor {
  /// The bug: the proposal that it has accepted is not on stable storage.
  replace volatile accepted: Report = None
}

check default { restart.total = 1, Learners = 1 } expect violates Safety
