use "../../spec/quorum.spec"

/// Replication to a quorum as the document sketches it. A write goes from replica to replica until enough have stored it, and when
/// they are not enough it reports a failure and leaves the value where it is. A read asks until enough have answered, and
/// returns the first answer, whatever its version. With R + W > N the quorums do overlap, and the read looks away.
///
/// The comments name the line of the document that a statement stands for. The sketch has no `.await`: a write or a read is one call,
/// and one step here. `replicas` is a hash map: its order is any, but as long as no replica comes or goes each loop has the same
/// one. Here it is r1, r2, r3. A replica that is visited may fail, which both loops provide for (lines 1120 and 1137); one that
/// does not have the key answers with an error. The level is `Quorum`, as the sketch sets it.
model DataReplicationAsWritten
  cites "06-软件架构理论体系-分布式系统理论", "DataReplication::write, read"

param Replicas = 3
param Writes = 2
/// False: as it is written. True: the twin, in which the named lines take back what has failed, and return the newest answer.
param TakesNewest = False

type Version = 0..Writes

/// The last write, and the newest one that was acknowledged.
state written: Version = 0
state acknowledged: Version = 0
/// What the last read returned, and whether nothing has been written since.
state returned: Version = 0
state current: Bool = False
/// The replicas by whose answers it went.
state asked: Set<Replica> = {}

// get_required_replica_count, line 1152: (len / 2) + 1.
define required = Replicas div 2 + 1

process Replica as r[1..Replicas] ordered {
  shared data: Version = 0  // Replica::new, line 1192: 0 is no key yet; a write is known by its number
}

action write when written < Writes {
  written += 1
  current := False
  pick stored in subsets(Replica) where len(stored) ≤ required  // write, lines 1119 to 1124: it returns when they are enough
  let before = { r: r.data for r in Replica }
  for r in stored { r.data := written }  // Replica::write, line 1198
  if len(stored) = required { acknowledged := written }  // write, line 1124: Ok(())
  // write, line 1129: Err(InsufficientReplicas), and nothing is undone. The twin differs here …
  if len(stored) < required ∧ TakesNewest { for r in stored { r.data := before[r] } }
}

action read {
  let having = { r for r in Replica where r.data > 0 }  // Replica::read, line 1206: the others say KeyNotFound
  pick answering in subsets(having) where len(answering) = required  // read, lines 1136 to 1140
  let first = choose r in answering where ∀ q ∈ answering: r ≤ q  // read, line 1138: in the order in which they are visited
  // resolve_read_responses, line 1164: responses[0]. … and here: two lines, and nowhere else.
  returned := if TakesNewest then max({ r.data for r in answering }) else first.data
  asked := answering
  current := True
}

/// Whoever reads after an acknowledged write sees it, or a later one.
invariant ReadsWhatWasWritten cites "06-软件架构理论体系-分布式系统理论", "§5.2": current → returned ≥ acknowledged
/// A write that was reported as failed is not seen.
invariant FailedIsNotSeen cites "06-软件架构理论体系-分布式系统理论", "§5.2": current → returned ≤ acknowledged
reachable BothWritten: acknowledged = Writes
terminal when written = Writes

/// That the quorums overlap is not the flaw.
satisfies Quorums with {
  Replica = Replica,
  acknowledged = if acknowledged = 0 then {} else { r for r in Replica where r.data ≥ acknowledged },
  answered = asked,
  enoughToRead = { s for s in subsets(Replica) where len(s) = required },
  enoughToWrite = { s for s in subsets(Replica) where len(s) = required }
}

/// What the sketch is meant to do.
run readsWhatItWrote {
  write with { stored: {r1, r2} }
  expect disabled read with { answering: {r2, r3} }
  read with { answering: {r1, r2} }
  expect returned = 1 ∧ acknowledged = 1
}

/// One replica is not enough: the write fails, and so does each read, since the others do not have the key.
run nothingToRead {
  write with { stored: {r1} }
  expect disabled read
}

check default { } expect violates ReadsWhatWasWritten
check failed { } expect violates FailedIsNotSeen
check twin { TakesNewest = True } expect holds
