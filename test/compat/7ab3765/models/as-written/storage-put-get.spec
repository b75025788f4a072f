/// A primary with a copy as the document sketches it. A put that fails at the copy stays on the primary, and is read. A get takes the
/// first replica that answers: one returns the new value, and the next one the old.
///
/// The comments name the line of the document that a statement stands for. `write_to_replica` and `read_from_replica` are placeholders
/// (lines 1421 to 1433): here they store and return the value, or fail, which their callers provide for (lines 1398 and 1414). A call
/// that fails at every replica changes nothing, and is left out. There is one key, and one put at a time.
model StoragePutGetAsWritten
  cites "Day 49: 高级分布式系统语义分析", "DistributedStorage::put, get"

param Puts = 2
/// False: as it is written. True: the twin, in which the primary alone counts. It answers nothing while that is away.
param PrimaryOnly = False

type Version = 0..Puts  // a put is known by its number; 0 is `value: None`

process Replica as r[0..1] ordered {
  shared data: Version = 0
}

process Client as client {
  volatile version: Version = 0
  volatile failed: Set<Version> = {}
  volatile got: Version = 0

  task put {
    step writePrimary when version < Puts {
      version += 1  // ours
      r0.data := version  // put, lines 1381 and 1382
    }
    step replicate {
      pick succeeds in Bool  // ours: a call may fail
      if succeeds { r1.data := version }  // put, line 1391
      // put, line 1398: `?`, and nothing is undone. The twin differs here …
      if ¬succeeds ∧ ¬PrimaryOnly { insert version into failed }
      goto writePrimary  // put, lines 1398 and 1401
    }
  }

  // get, lines 1411 and 1414: those before `first` have failed. … and here: two lines, and nowhere else.
  action get(first in Replica) when first = r0 ∨ ¬PrimaryOnly {
    got := first.data  // get, line 1413
  }
}

/// What one get has returned, a later one does not take back.
step invariant NeverBack cites "Day 49: 高级分布式系统语义分析", "分布式存储实现": client.got ≥ old(client.got)
/// A put that was reported as failed is not seen afterwards.
step invariant FailedIsNotSeen cites "Day 49: 高级分布式系统语义分析", "分布式存储实现":
  client.got ≠ old(client.got) → client.got ∉ client.failed
reachable LastIsRead: client.got = Puts

check default { } checks NeverBack expect violates NeverBack
check failed { } expect violates FailedIsNotSeen
check twin { PrimaryOnly = True } expect holds
