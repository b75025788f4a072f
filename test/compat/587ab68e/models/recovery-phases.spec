/// The phases in which a store recovers from the loss of one of its two members. Both the protocol (`recovery-failover.spec`) and
/// its timed model (`recovery-timed.spec`) refine this model. So the protocol has no phase that the time bound leaves out, repeats
/// none, ends each, and has fewer than `Interval` records to replay.
model RecoveryPhases
  cites "06-软件架构理论体系-分布式系统理论", "§3.2"

param Parts = 4
param Interval = 32

/// `parts` is the number of parts of the checkpoint that are still missing.
type Phase = Serving | Promoting | Copying(parts: 1..Parts) | Fetching | Replaying | Admitting | Verifying | Recovered

state phase: Phase = Serving
/// The number of records after the last checkpoint.
state backlog: 0..Interval-1 = 0

define rank(p: Phase) = match p {
  Serving: 0,
  Promoting: 1,
  Copying(parts): Parts + 2 - parts,
  Fetching: Parts + 2,
  Replaying: Parts + 3,
  Admitting: Parts + 4,
  Verifying: Parts + 5,
  Recovered: Parts + 6
}

/// The backlog does not grow while the empty replica is filled.
action work(records in 0..Interval-1) when records < backlog ∨ phase ∈ {Serving, Promoting, Recovered} {
  backlog := records
}
action begin(next in Phase, records in 0..Interval-1) when phase = Serving ∧ next ≠ Serving {
  phase := next
  backlog := records
}
/// A phase is skipped if it has nothing to do.
action advance(next in Phase, records in 0..backlog) when phase ≠ Serving ∧ rank(next) > rank(phase) {
  phase := next
  backlog := records
}

fair weak advance

property Ends: phase ≠ Serving ⇝ phase = Recovered
reachable Works: phase = Serving ∧ backlog = Interval - 1
reachable Recovers: phase = Recovered
terminal when True

check default { } expect holds
