use "../../spec/eventual.spec"

/// Strong consistency as written in Systems Theory §2.1 (see docs/sources.md). A write prepares a quorum, then commits
/// on one replica at a time and stops at the first failure. A read queries all replicas and returns the last response.
/// A write that is reported as failed therefore stays visible on some replicas but not on others: one read can return
/// it, and the next read can return the previous value. An acknowledged write is never missed, because a write is
/// acknowledged only after it has reached every replica.
///
/// Line numbers refer to that article. The code has no `.await`; each call to a replica is one step in the model.
/// `replicas` is a hash map, whose iteration order is arbitrary but stable while membership is unchanged; the model
/// uses r1, r2, r3. Any call to a replica may fail, which the loops allow for (lines 90, 108 and 118). A replica
/// returns an error if it lacks the key or was not prepared. `quorum_size` is a majority. Operations do not overlap: a
/// read starts only when no write is in progress.
model StrongConsistencyAsWritten
  cites "06-软件架构理论体系-分布式系统理论", "StrongConsistency::write, read"

param Replicas = 3
param Writes = 2
/// False: the code as written. True: the fixed version, in which a commit continues past failed replicas, and a read
/// takes the newest response and writes it back to a quorum before returning, as in Attiya, Bar-Noy & Dolev (JACM 1995).
param GoesOn = False

type Version = 0..Writes

/// The latest acknowledged write.
state acknowledged: Version = 0
/// The result of the last read.
state seen: Version = 0
/// True if no write has started since that read.
state current: Bool = False

process Replica as r[1..Replicas] ordered {
  shared data: Version = 0  // Replica::new, line 163: the number of the stored write, or 0 if the key is absent
  shared pending: Bool = False  // Replica::new, line 164: whether the current transaction is prepared here
}

process Client as client {
  volatile version: Version = 0
  volatile left: Set<Replica> = {}  // the replicas that the loop has not visited yet
  volatile stored: Set<Replica> = {}

  task write {
    step prepare when version < Writes {
      version += 1  // write, line 70: begin_transaction
      current := False
      // prepare_phase, line 107: every replica that responds is prepared. Without a quorum, nothing is committed (line 82).
      pick prepared in subsets(Replica) where isQuorum(prepared)
      for r in Replica { r.pending := r ∈ prepared }  // Replica::prepare, line 175
      left := Replica  // commit_phase, line 117: for each replica
      stored := {}
    }
    step commit when left ≠ {} {
      let r = choose r in left where ∀ q ∈ left: r ≤ q  // commit_phase, line 117: for each replica in turn
      pick answers in Bool  // model only: a call may fail
      require answers → r.pending  // Replica::commit, line 190: TransactionNotFound
      left := left ∖ {r}  // commit_phase, line 117
      if answers { r.data := version; r.pending := False; insert r into stored }  // Replica::commit, lines 186 and 187
      // commit_phase, line 118: `?` returns at the first failure. Fix 1 of 4: continue with the other replicas.
      let goesOn = answers ∨ GoesOn
      if ¬goesOn { goto prepare }  // commit_phase, line 118
      if left = {} {
        // write, line 78: Ok(()) after the loop. Fix 2 of 4: acknowledge only if a quorum has stored the value.
        if ¬GoesOn ∨ isQuorum(stored) { acknowledged := version }
        goto prepare  // commit_phase, line 120
      }
      goto commit  // commit_phase, line 117
    }
  }

  action read when self at prepare {
    let having = { r for r in Replica where r.data > 0 }  // Replica::read, line 202: the others return KeyNotFound
    pick answering in subsets(having) where isQuorum(answering)  // read, lines 90 and 95: at least a quorum answers
    let last = choose r in answering where ∀ q ∈ answering: q ≤ r  // get_latest_value, line 132: in iteration order
    // read, line 97: takes the last response. Fix 3 of 4: take the newest.
    seen := if GoesOn then max({ r.data for r in answering }) else last.data
    // read, line 98: Ok(latest_value), with no write-back. Fix 4 of 4: write the value back to the quorum.
    if GoesOn { for r in answering { r.data := seen } }
    current := True
  }
}

/// A read that follows an acknowledged write returns that write or a later one.
invariant ReadsWhatWasWritten cites "06-软件架构理论体系-分布式系统理论", "§2.1": current → seen ≥ acknowledged
/// Monotonic reads: a read never returns an older value than an earlier read.
step invariant NeverBack cites "06-软件架构理论体系-分布式系统理论", "§2.1": seen ≥ old(seen)
reachable BothWritten: acknowledged = Writes
satisfies StrongConsistency with {
  Replica = Replica,
  Answer = Version,
  read = { r: r.data for r in Replica },
  serving = if client at prepare then Replica else {}
} except SameEverywhere because "a write needs only a quorum, so the other replicas can still return the older value"
terminal when client.version = Writes

/// The intended behaviour: every replica responds, and the read returns the written value.
run everybodyAnswers {
  client.prepare with { prepared: {r1, r2, r3} }
  client.commit with { answers: True }
  client.commit with { answers: True }
  client.commit with { answers: True }
  client.read with { answering: {r1, r2, r3} }
  expect seen = 1 ∧ acknowledged = 1
}

/// r2 was not prepared, so its commit fails and the write stops. Only r1 has the key, so no read gets a quorum.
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

/// The commit phase starts only after a quorum has prepared the write.
invariant PreparedByQuorum: client.left ≠ Replica ∨ isQuorum({ r for r in Replica where r.pending })
