use "../../spec/quorum.spec"

/// Quorum replication as written in Systems Theory §5.2 (see docs/sources.md). A write visits replicas until a quorum has
/// stored the value. If too few do, it reports failure but does not roll back. A read collects a quorum of responses and
/// returns the first, whatever its version. The quorums overlap (R + W > N), but the read makes no use of the overlap.
///
/// Line numbers refer to that article. The code has no `.await`, so each write or read is one step. `replicas` is a
/// hash map, whose iteration order is arbitrary but stable while membership is unchanged; the model uses r1, r2, r3.
/// Any call to a replica may fail, which both loops allow for (lines 1120 and 1137), and a replica that lacks the key
/// returns an error. The consistency level is `Quorum`, as set in the source.
model DataReplicationAsWritten
  cites "06-软件架构理论体系-分布式系统理论", "DataReplication::write, read"

param Replicas = 3
param Writes = 2
/// False: the code as written. True: the fixed version, which rolls back failed writes and returns the newest response.
param TakesNewest = False

type Version = 0..Writes

/// The latest write, and the latest acknowledged write.
state written: Version = 0
state acknowledged: Version = 0
/// The result of the last read, and whether that read came after the latest write.
state returned: Version = 0
state current: Bool = False
/// The replicas whose responses the last read used.
state asked: Set<Replica> = {}

// get_required_replica_count, line 1152: (len / 2) + 1.
define required = Replicas div 2 + 1

process Replica as r[1..Replicas] ordered {
  shared data: Version = 0  // Replica::new, line 1192: the number of the stored write, or 0 if the key is absent
}

action write when written < Writes {
  written += 1
  current := False
  pick stored in subsets(Replica) where len(stored) ≤ required  // write, lines 1119 to 1124: stops at a quorum
  let before = { r: r.data for r in Replica }
  for r in stored { r.data := written }  // Replica::write, line 1198
  if len(stored) = required { acknowledged := written }  // write, line 1124: Ok(())
  // write, line 1129: Err(InsufficientReplicas), with no rollback. Fix 1 of 2: restore the old values.
  if len(stored) < required ∧ TakesNewest { for r in stored { r.data := before[r] } }
}

action read {
  let having = { r for r in Replica where r.data > 0 }  // Replica::read, line 1206: the others return KeyNotFound
  pick answering in subsets(having) where len(answering) = required  // read, lines 1136 to 1140
  let first = choose r in answering where ∀ q ∈ answering: r ≤ q  // read, line 1138: in iteration order
  // resolve_read_responses, line 1164: responses[0]. Fix 2 of 2: take the newest response.
  returned := if TakesNewest then max({ r.data for r in answering }) else first.data
  asked := answering
  current := True
}

/// A read that follows an acknowledged write returns that write or a later one.
invariant ReadsWhatWasWritten cites "06-软件架构理论体系-分布式系统理论", "§5.2": current → returned ≥ acknowledged
/// A write that was reported as failed is never read.
invariant FailedIsNotSeen cites "06-软件架构理论体系-分布式系统理论", "§5.2": current → returned ≤ acknowledged
reachable BothWritten: acknowledged = Writes
terminal when written = Writes

/// The quorum axioms hold: the bug is not in the quorum sizes.
satisfies Quorums with {
  Replica = Replica,
  acknowledged = if acknowledged = 0 then {} else { r for r in Replica where r.data ≥ acknowledged },
  answered = asked,
  enoughToRead = { s for s in subsets(Replica) where len(s) = required },
  enoughToWrite = { s for s in subsets(Replica) where len(s) = required }
}

/// The intended behaviour: a read returns the preceding write.
run readsWhatItWrote {
  write with { stored: {r1, r2} }
  expect disabled read with { answering: {r2, r3} }
  read with { answering: {r1, r2} }
  expect returned = 1 ∧ acknowledged = 1
}

/// A write that reaches only one replica fails. Reads then fail too, because the other replicas lack the key.
run nothingToRead {
  write with { stored: {r1} }
  expect disabled read
}

check default { } expect violates ReadsWhatWasWritten
check failed { } expect violates FailedIsNotSeen
check twin { TakesNewest = True } expect holds
