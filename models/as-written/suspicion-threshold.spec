/// A failure detector as written in Systems Theory, §3.1 (see docs/sources.md). It computes a suspicion level, which grows from 0
/// at the timeout to 1 at twice the timeout, and stores a threshold of 0.5. But `check_failures` never reads the threshold. It reports
/// a node as soon as the timeout has passed, so it also reports slow nodes that the threshold would have tolerated.
///
/// Detection itself works: a crashed node is reported from some point on. Line numbers refer to that article. The code has no
/// `.await`, so each call is one step. The model monitors one node, whose heartbeats are at most `LongestGap` ticks apart.
model SuspicionThreshold
  cites "06-软件架构理论体系-分布式系统理论", "FailureDetector::check_failures"

param Timeout = 4
/// A gap of one and a quarter timeouts has the suspicion level 0.25.
param LongestGap = 5
/// False: the code as written. True: the fixed version, which reports a node when its level reaches the threshold.
param ReadsThreshold = False

state isCrashed: Bool = False
/// The ticks since the last heartbeat. The level stays at 1 from twice the timeout on.
state elapsed: 0..2*Timeout = 0
state isReported: Bool = False

/// The suspicion level in percent (suspicion_level, lines 494 to 503).
define level = if elapsed > Timeout then 100 * (elapsed - Timeout) div Timeout else 0
define threshold = 50  // new, line 432

action passTime when elapsed < 2 * Timeout ∧ (isCrashed ∨ elapsed < LongestGap) { elapsed += 1 }  // model only
action fail when ¬isCrashed { isCrashed := True }  // model only
action receiveHeartbeat when ¬isCrashed { elapsed := 0 }  // update_heartbeat, line 486
action checkFailures {
  // check_failures, line 451, and is_failed, line 491. Fix: compare the level with the threshold.
  isReported := if ReadsThreshold then level ≥ threshold else elapsed > Timeout
}

fair weak passTime, checkFailures

/// A node whose level stays below the threshold is not reported.
invariant SlowNodeIsTrusted: isReported → isCrashed
property CrashIsReported: □ (isCrashed → ◇ □ isReported)

check default { } expect violates SlowNodeIsTrusted
/// The code as written still detects every crash.
check complete { } checks CrashIsReported expect holds
check twin { ReadsThreshold = True } expect holds
