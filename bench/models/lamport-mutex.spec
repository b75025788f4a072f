/// Benchmark: Lamport's mutual exclusion algorithm, with logical clocks and a FIFO channel between each pair of processes.
/// bench/spin/lamport-mutex.pml and bench/tla/LamportMutex.tla have the same steps.
model LamportMutex
  cites "Lamport, CACM 21(7), 1978"

param N = 3
param MaxClock = 7
type Clock = 1..MaxClock

message Request { clock: Clock } from Process to Process
message Acknowledge from Process to Process
message Release from Process to Process
network fifo capacity 3 each

process Process as p[1..N] ordered {
  durable clock: Clock = 1
  durable requests: Map<Process, 0..MaxClock> = { q: 0 for q in Process }  // 0 means no request
  durable acknowledged: Set<Process> = {}
  durable critical: Bool = False

  define beats(q: Process) =
    ∨ requests[q] = 0
    ∨ requests[self] < requests[q]
    ∨ (requests[self] = requests[q] ∧ self < q)

  action ask when requests[self] = 0 {
    requests[self] := clock
    acknowledged := {self}
    broadcast Request { clock }
  }
  action enter when ¬critical ∧ acknowledged = Process ∧ (∀ q ∈ Process ∖ {self}: beats(q)) { critical := True }
  action leave when critical {
    critical := False
    requests[self] := 0
    acknowledged := {}
    broadcast Release
  }

  // The guard bounds the clocks. A request that would exceed the bound blocks its channel.
  on Request from q when max(msg.clock, clock) < MaxClock {
    requests[q] := msg.clock
    clock := max(msg.clock, clock) + 1
    reply Acknowledge
  }
  on Acknowledge from q { insert q into acknowledged }
  on Release from q { requests[q] := 0 }
}

terminal when ∃ p ∈ Process: p.clock = MaxClock

invariant Exclusion: ∀ p, q ∈ Process: p.critical ∧ q.critical → p = q

check default { } expect holds
check small { MaxClock = 4 } expect holds
