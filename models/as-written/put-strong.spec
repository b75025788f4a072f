use "../../spec/eventual.spec"

/// A strongly consistent put as written in Systems Analysis, "Distributed key-value store" (see docs/sources.md). It runs a
/// two-phase commit that carries neither key nor value and then stores the pair locally, so the replicas never receive the value.
///
/// Line numbers refer to that article. The model has one put, at n0, and no failures (two-phase-commit-error.spec
/// covers errors in this commit). Nothing runs concurrently, so each phase is one step.
model PutStrongAsWritten
  cites "分布式系统深度分析", "KeyValueStore::put_strong"

param Replicas = 2
/// False: the code as written. True: the fixed version, whose transaction carries the key and the value.
param Carries = False

process Node as n[0..Replicas] ordered {
  shared hasValue: Bool = False  // new, line 297
  shared prepared: Option<Bool> = None  // whether the prepared transaction carries the value
}
define replicas = Node ∖ {n0}

process Caller as caller {
  task putStrong {
    step prepare {
      // put_strong, line 313: the transaction is built from the replica list alone. Fix: include the key and the value.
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

/// No reads are served while the put is in progress.
satisfies StrongConsistency with {
  Replica = Node,
  Answer = Bool,
  read = { p: p.hasValue for p in Node },
  serving = if caller at prepare ∨ caller at done then Node else {}
}
terminal when caller at done

check default { } expect violates SameEverywhere
check twin { Carries = True } expect holds
