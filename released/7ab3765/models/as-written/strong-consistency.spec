use "../../spec/eventual.spec"

/// Strong consistency as the document sketches it: a write prepares a quorum and then commits replica by replica, and stops at
/// the first one that fails. A read asks everybody and takes the last answer that came. So a write that is reported as failed
/// stays visible at some replicas and not at others: one read returns it, and the next one returns what was there before.
/// That an acknowledged write is missed was suspected too; this can't happen, because only a write that has reached
/// every replica is acknowledged.
///
/// The comments name the line of the document that a statement stands for. The sketch has no `.await`: each visit of a replica is
/// one call, and one step here. `replicas` is a hash map: its order is any, but as long as no replica comes or goes each loop has
/// the same one. Here it is r1, r2, r3. A replica that is visited may fail, which the loops provide for (lines 90, 108 and 118).
/// One that does not have the key, or that was not prepared, answers with an error. `quorum_size` is a majority. Clients take
/// turns: a read begins when no write is going on.
model StrongConsistencyAsWritten
  cites "06-软件架构理论体系-分布式系统理论", "StrongConsistency::write, read"

param Replicas = 3
param Writes = 2
/// False: as it is written. True: the twin, in which the named lines go on with the other replicas, and take the newest answer and
/// leave it with a quorum before they return it, as Attiya, Bar-Noy & Dolev (JACM 1995) do.
param GoesOn = False

type Version = 0..Writes

/// The newest write that was acknowledged.
state acknowledged: Version = 0
/// What the last read returned.
state seen: Version = 0
/// Whether it was told before anything else was written.
state current: Bool = False

process Replica as r[1..Replicas] ordered {
  shared data: Version = 0  // Replica::new, line 163: 0 is no key yet; a write is known by its number
  shared pending: Bool = False  // Replica::new, line 164: whether it has the transaction that goes on
}

process Client as client {
  volatile version: Version = 0
  volatile left: Set<Replica> = {}  // the loop: who has not been visited
  volatile stored: Set<Replica> = {}

  task write {
    step prepare when version < Writes {
      version += 1  // write, line 70: begin_transaction
      current := False
      // prepare_phase, line 107: whoever answers is prepared. Below a quorum nothing is committed (line 82).
      pick prepared in subsets(Replica) where isQuorum(prepared)
      for r in Replica { r.pending := r ∈ prepared }  // Replica::prepare, line 175
      left := Replica  // commit_phase, line 117: for each replica
      stored := {}
    }
    step commit when left ≠ {} {
      let r = choose r in left where ∀ q ∈ left: r ≤ q  // commit_phase, line 117: for each replica in turn
      pick answers in Bool  // ours: a call may fail
      require answers → r.pending  // Replica::commit, line 190: TransactionNotFound
      left := left ∖ {r}  // commit_phase, line 117
      if answers { r.data := version; r.pending := False; insert r into stored }  // Replica::commit, lines 186 and 187
      // commit_phase, line 118: `?` ends the whole function at the first failure. The twin differs here …
      let goesOn = answers ∨ GoesOn
      if ¬goesOn { goto prepare }  // commit_phase, line 118
      if left = {} {
        // write, line 78: Ok(()), once the loop is through. … and here …
        if ¬GoesOn ∨ isQuorum(stored) { acknowledged := version }
        goto prepare  // commit_phase, line 120
      }
      goto commit  // commit_phase, line 117
    }
  }

  action read when self at prepare {
    let having = { r for r in Replica where r.data > 0 }  // Replica::read, line 202: the others say KeyNotFound
    pick answering in subsets(having) where isQuorum(answering)  // read, lines 90 and 95: at least a quorum answers
    let last = choose r in answering where ∀ q ∈ answering: q ≤ r  // get_latest_value, line 132: in the order in which they were visited
    // read, line 97: the last one. … and here …
    seen := if GoesOn then max({ r.data for r in answering }) else last.data
    // read, line 98: Ok(latest_value), with nothing written back. … and here: four lines, and nowhere else.
    if GoesOn { for r in answering { r.data := seen } }
    current := True
  }
}

/// Whoever reads after an acknowledged write sees it, or a later one.
invariant ReadsWhatWasWritten cites "06-软件架构理论体系-分布式系统理论", "§2.1": current → seen ≥ acknowledged
/// What one read has returned, a later one does not take back.
step invariant NeverBack cites "06-软件架构理论体系-分布式系统理论", "§2.1": seen ≥ old(seen)
reachable BothWritten: acknowledged = Writes
satisfies StrongConsistency with {
  Replica = Replica,
  Answer = Version,
  read = { r: r.data for r in Replica },
  serving = if client at prepare then Replica else {}
} except SameEverywhere because "a quorum is enough for a write: the others answer too, and have the older value"
terminal when client.version = Writes

/// What the sketch is meant to do: everybody answers, and the value is there.
run everybodyAnswers {
  client.prepare with { prepared: {r1, r2, r3} }
  client.commit with { answers: True }
  client.commit with { answers: True }
  client.commit with { answers: True }
  client.read with { answering: {r1, r2, r3} }
  expect seen = 1 ∧ acknowledged = 1
}

/// r2 was not prepared, so it can't commit, and the write ends there. r1 alone has the key: one answer is no quorum.
run notPrepared {
  client.prepare with { prepared: {r1, r3} }
  client.commit with { answers: True }
  expect disabled client.commit with { answers: True }
  client.commit with { answers: False }
  expect client at prepare ∧ r1.data = 1 ∧ acknowledged = 0
  expect disabled client.read
}

check default { } expect violates NeverBack
check twin { GoesOn = True } expect holds
