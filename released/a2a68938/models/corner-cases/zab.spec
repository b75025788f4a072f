use "../zab.spec"

/// Zab (`zab.spec`), with scenarios for rules that take more servers, epochs or faults to matter than its checks have.
model ZabCornerCases from Zab

/// A server that followed itself would lead without counting its own promise, and could go back to an earlier epoch.
run followsOnlyOthers {
  expect disabled s1.follow(s1)
}

/// Step l.3.3: a follower that returns during discovery is not sent a history, because the leader has not selected one.
run returnsDuringDiscovery {
  s1.lead; s2.follow(s1)
  deliver CEpoch; deliver NewEpoch; lose AckEpoch
  s2.giveUp; s2.follow(s1)
  deliver CEpoch { epoch: 1 }
  expect s1.phase = Discovery ∧ ¬inFlight(NewLeader)
}

/// Step l.1.2: the leader keeps the epoch of the best history. With a larger quorum, the next reply could otherwise
/// replace that history with an older one.
run remembersTheBestEpoch {
  s1.lead; s2.follow(s1)
  deliver CEpoch; deliver NewEpoch; deliver AckEpoch; deliver NewLeader; deliver AckLeader; deliver Commit
  s2.giveUp; s3.lead; s2.follow(s3)
  deliver CEpoch; deliver NewEpoch; deliver AckEpoch { currentEpoch: 1 }
  expect s3.bestEpoch = 1
}

/// Step l.3.2: acknowledgements from an earlier epoch do not count. With five servers, another transaction may have
/// taken the acknowledged position.
run staleAcknowledgement {
  s1.lead; s2.follow(s1)
  deliver CEpoch; deliver NewEpoch; deliver AckEpoch; deliver NewLeader; deliver AckLeader; deliver Commit
  s1.propose(v1); deliver Propose; deliver Ack; deliver Commit
  expect s1.acked[s2] = 1
  s1.giveUp; s1.lead; s3.follow(s1)
  deliver CEpoch; deliver NewEpoch; deliver AckEpoch; deliver NewLeader; deliver AckLeader; deliver Commit
  expect s1.currentEpoch = 2 ∧ s1.acked[s2] = 0
}

/// Step f.3.2: neither a commit nor a heartbeat makes a follower deliver a transaction that it has missed.
run missedProposal {
  s1.lead; s2.follow(s1)
  deliver CEpoch; deliver NewEpoch; deliver AckEpoch; deliver NewLeader; deliver AckLeader; deliver Commit
  s3.follow(s1)
  deliver CEpoch; deliver NewEpoch; deliver AckEpoch; deliver NewLeader; deliver AckLeader; deliver Commit
  s1.propose(v1)
  lose Propose to s3
  deliver Propose to s2; deliver Ack
  deliver Commit { upTo: 1 } to s3
  s1.heartbeat
  deliver Ping { committed: 1 } to s3
  expect s3.delivered = 0
}

/// A follower ignores a heartbeat from a later epoch of its leader. With five servers, that epoch may have committed
/// another transaction in the same position.
run heartbeatFromALaterEpoch {
  s1.lead; s2.follow(s1)
  deliver CEpoch; deliver NewEpoch; deliver AckEpoch; deliver NewLeader; deliver AckLeader; deliver Commit
  s1.propose(v1); deliver Propose
  s1.giveUp; s1.lead; s3.follow(s1)
  deliver CEpoch; deliver NewEpoch; deliver AckEpoch; deliver NewLeader; deliver AckLeader; deliver Commit
  s1.heartbeat
  deliver Ping { epoch: 2, committed: 1 } to s2
  expect s2.delivered = 0
}

/// Keeps the search small. Scenarios are not constrained.
constraint elections ≤ 1 ∧ givenUp = 0

check default { MaxLog = 1, Heartbeats = True, loss.total = 1 }
  checks ZabIntegrity, OneIsAhead, PrefixOfTheEpoch, QuorumStores, Agreement, Integrity
  expect holds
