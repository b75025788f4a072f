/// A primary with one backup as written in Day 49, "Storage implementation" (see docs/sources.md). A put that fails on the backup
/// stays readable on the primary. A get uses the first replica that responds, so it can return an older value than the previous get.
///
/// Line numbers refer to that article. `write_to_replica` and `read_from_replica` are stubs (lines 1421 to 1433). In
/// the model they store or return the value, or fail, which their callers allow for (lines 1398 and 1414). A call that
/// fails on every replica changes nothing and is omitted. There is one key, and puts do not overlap.
model StoragePutGetAsWritten
  cites "Day 49: 高级分布式系统语义分析", "DistributedStorage::put, get"

param Puts = 2
/// False: the code as written. True: the fixed version, which relies on the primary alone and is unavailable while it is down.
param PrimaryOnly = False

type Version = 0..Puts  // the number of a put; 0 means `value: None`

process Replica as r[0..1] ordered {
  shared data: Version = 0
}

process Client as client {
  volatile version: Version = 0
  volatile failed: Set<Version> = {}
  volatile got: Version = 0

  task put {
    step writePrimary when version < Puts {
      version += 1  // model only
      r0.data := version  // put, lines 1381 and 1382
    }
    step replicate {
      pick succeeds in Bool  // model only: a call may fail
      if succeeds { r1.data := version }  // put, line 1391
      // put, line 1398: `?` returns an error without rolling back. Fix 1 of 2: a failure on the backup does not fail the put.
      if ¬succeeds ∧ ¬PrimaryOnly { insert version into failed }
      goto writePrimary  // put, lines 1398 and 1401
    }
  }

  // get, lines 1411 and 1414: the replicas before `first` have failed. Fix 2 of 2: read from the primary only.
  action get(first in Replica) when first = r0 ∨ ¬PrimaryOnly {
    got := first.data  // get, line 1413
  }
}

/// Monotonic reads: a get never returns an older value than an earlier get.
step invariant NeverBack cites "Day 49: 高级分布式系统语义分析", "分布式存储实现": client.got ≥ old(client.got)
/// A put that was reported as failed is never read afterwards.
step invariant FailedIsNotSeen cites "Day 49: 高级分布式系统语义分析", "分布式存储实现":
  client.got ≠ old(client.got) → client.got ∉ client.failed
reachable LastIsRead: client.got = Puts

check default { } checks NeverBack expect violates NeverBack
check failed { } expect violates FailedIsNotSeen
check twin { PrimaryOnly = True } expect holds
