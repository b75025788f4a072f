use "../../spec/eventual.spec"

/// A strongly consistent put as the document sketches it. It runs a two-phase commit that is given neither key nor value, and then
/// stores them at home: the replicas agree to nothing, and never get the value.
///
/// The comments name the line of the document that a statement stands for. There is one put, at n0, and nothing fails; what an error
/// does to this commit is in two-phase-commit-error.spec. Nothing else goes on, so each phase is one step.
model PutStrongAsWritten
  cites "分布式系统深度分析", "KeyValueStore::put_strong"

param Replicas = 2
/// False: as it is written. True: the twin, whose transaction carries key and value.
param Carries = False

process Node as n[0..Replicas] ordered {
  shared hasValue: Bool = False  // new, line 297
  shared prepared: Option<Bool> = None  // whether the transaction that it has agreed to has the value
}
define replicas = Node ∖ {n0}

process Caller as caller {
  task putStrong {
    step prepare {
      // put_strong, line 313: the transaction is made of the replicas alone. The twin differs here, and nowhere else.
      let withValue = Carries
      for r in replicas { r.prepared := Some(withValue) }  // put_strong, line 316; prepare, lines 190 to 192
    }
    step commit {
      // put_strong, line 319; commit, lines 218 and 219
      for r in replicas { r.hasValue := r.prepared.value; r.prepared := None }
    }
    step store { n0.hasValue := True }  // put_strong, lines 323 and 325
  }
}

/// Nothing is asked while the put goes on.
satisfies StrongConsistency with {
  Replica = Node,
  Answer = Bool,
  read = { p: p.hasValue for p in Node },
  serving = if caller at prepare ∨ caller at done then Node else {}
}
terminal when caller at done

check default { } expect violates SameEverywhere
check twin { Carries = True } expect holds
