use "../spec/recovery-time.spec"

/// The worst case of `recovery.spec` in time. One of two members fails for good, so nothing is committed until the survivor has
/// filled an empty replica and had it admitted. Every message arrives within `Delay` ticks, and replay takes a tick for each record.
///
/// The model keeps the exchanges of `recovery.spec` and leaves out their content. Each may take any time up to its bound. The
/// total is bounded only because checkpoints bound the log.
model TimedRecovery
  cites "Day 49: 高级分布式系统语义分析", "故障检测性能"
  cites "06-软件架构理论体系-分布式系统理论", "§3.2"

param Delay = 1
/// The ticks without a heartbeat after which a member suspects the other. Heartbeats are sent at every tick.
param Timeout = 2
param Parts = 4
param Interval = 8
/// The longest log that is explored.
param Records = 16

/// The number of records after the last checkpoint.
state backlog: 0..Records = 0
/// The ages of each member's heartbeats in flight.
state heartbeats: Map<Member, Set<0..Delay>> = { m: {} for m in Member }
/// The ticks since the failure, until the service resumes. It saturates just above the theory's bound.
ghost downtime: 0..31 = 0

type Phase = Serving | Promoting | Copying(parts: 1..Parts) | Fetching | Replaying | Admitting | Verifying | Recovered

process Member as m[1..2] ordered {
  shared phase: Phase = Serving
  /// The ticks since the last heartbeat arrived, and since the current exchange began.
  shared silence: 0..Timeout = 0
  shared waited: 0..3*Delay+1 = 0

  define peer = choose m in Member where m ≠ self
  /// m1 starts as the primary. A failure stops all commits at once, because they need both members.
  action commit when self = m1 ∧ up(peer) ∧ phase = Serving bound backlog < Records {
    backlog := if backlog + 1 = Interval then 0 else backlog + 1
  }

  action hear(age in heartbeats[peer]) {
    remove age from heartbeats[peer]
    silence := 0
  }

  /// A member reads the heartbeats that are due before it handles its timer. Only a standby needs to be promoted.
  action suspect when phase = Serving ∧ silence = Timeout ∧ Delay ∉ heartbeats[peer] {
    phase := if self = m1 then Copying(Parts) else Promoting
  }

  define isRecovering = phase ≠ Serving ∧ phase ≠ Recovered

  define duration = match phase {
    Promoting: 2 * Delay,  // Propose, Install
    Copying(parts): 2 * Delay + (if parts = Parts then 1 else 0),  // Fetch, Chunk; the first Fetch waits for a heartbeat
    Fetching: 2 * Delay,  // Fetch, Records
    Replaying: 1,
    Admitting: 3 * Delay,  // Ack, Propose, Install
    Verifying: 3 * Delay,  // Fetch, Records, Ack in the new epoch
    _: 0
  }

  action advance when isRecovering {
    waited := 0
    if phase = Replaying { backlog -= 1 }
    phase := match phase {
      Promoting: Copying(Parts),
      Copying(parts): if parts > 1 then Copying(parts - 1) else Fetching,
      Admitting: Verifying,
      Verifying: Recovered,
      _: if backlog > 0 then Replaying else Admitting
    }
  }

  /// Whether something must happen before the next tick.
  define isDue = Delay ∈ heartbeats[peer] ∨ (phase = Serving ∧ silence = Timeout) ∨ (isRecovering ∧ waited = duration)
}

define isInterrupted = up(Member) ≠ Member ∧ ∀ m ∈ up(Member): m.phase ≠ Recovered

action elapse when ∀ m ∈ up(Member): ¬m.isDue {
  downtime := if isInterrupted then min(downtime + 1, 31) else 0
  heartbeats := {
    m: { age + 1 for age in heartbeats[m] where age < Delay } ∪ (if up(m) then {0} else {})
    for m in Member
  }
  for m in up(Member) {
    m.silence := min(m.silence + 1, Timeout)
    if m.isRecovering { m.waited += 1 }
  }
}

fault crash { total: 1, restart: False }
fair weak elapse, Member.hear, Member.suspect, Member.advance

satisfies RecoveryTime with {
  Node = Member,
  undetectedFor = { m: if ¬up(m) ∧ m.peer.phase = Serving then downtime else 0 for m in Member },
  outage = if isInterrupted then downtime else 0
}

invariant NoFalseSuspicion: ∀ m ∈ Member: m.phase ≠ Serving → ¬up(m.peer)
/// Time does not stop, so the bounds are not met trivially.
property Resumes: isInterrupted ⇝ ¬isInterrupted
/// The bounds are tight.
reachable SlowDetection: downtime = 3 ∧ ∃ m ∈ up(Member): m.phase = Serving
reachable SlowRecovery: downtime = 29

check default { } expect holds
check patient { Timeout = 3 } expect violates DetectedInTime
check impatient { Timeout = 1 } expect violates NoFalseSuspicion
/// Without checkpoints, replay takes as long as the log has grown.
check noCheckpoints { Interval = 100 } expect violates ResumesInTime
check largeCheckpoint { Parts = 5 } expect violates ResumesInTime
