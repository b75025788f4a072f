/// Lamport's mutual exclusion algorithm with logical clocks. Translated from LamportMutex.tla with the configuration
/// MCLamportMutex.cfg, with the same states and transitions under its state constraint.
model MCLamportMutex
  cites "LamportMutex.tla, MCLamportMutex.tla", "tlaplus/Examples, specifications/lamport_mutex"
  cites "Lamport, CACM 21(7), 1978"

// CONSTANTS N, maxClock
param N = 3
param MaxClock = 6

// These types replace TypeOK. A clock may exceed the constraint by one, because such states are generated but not
// explored. In the request table, 0 means no request.
type Clock = 1..MaxClock+1
type Entry = 0..MaxClock+1

// network[p][q], a queue from p to q, becomes a FIFO network. Its capacity replaces the invariant BoundedNetwork: a
// fourth message in one channel would be reported as an error.
message Request { clock: Clock } from Process to Process
message Acknowledge from Process to Process
message Release from Process to Process
network fifo capacity 3 each

// Processes are `ordered` because ties are broken by index.
process Process as p[1..N] ordered {
  durable clock: Clock = 1
  durable requests: Map<Process, Entry> = { q: 0 for q in Process }  // req[p]
  durable acknowledged: Set<Process> = {}  // ack[p]
  durable critical: Bool = False  // p \in crit

  // beats(p, q)
  define beats(q: Process) =
    ∨ requests[q] = 0
    ∨ requests[self] < requests[q]
    ∨ (requests[self] = requests[q] ∧ self < q)

  // Request(p)
  action ask when requests[self] = 0 {
    requests[self] := clock
    acknowledged := {self}
    broadcast Request { clock }
  }

  // Enter(p): as in the module, it stays enabled inside the critical section
  action enter when acknowledged = Process ∧ (∀ q ∈ Process ∖ {self}: beats(q)) { critical := True }

  // Exit(p)
  action leave when critical {
    critical := False
    requests[self] := 0
    acknowledged := {}
    broadcast Release
  }

  // ReceiveRequest(p, q)
  on Request from q {
    requests[q] := msg.clock
    clock := max(msg.clock, clock) + 1
    reply Acknowledge
  }

  // ReceiveAck(p, q)
  on Acknowledge from q { insert q into acknowledged }

  // ReceiveRelease(p, q)
  on Release from q { requests[q] := 0 }
}

// ClockConstraint
constraint ∀ p ∈ Process: p.clock ≤ MaxClock

// Mutex
invariant MutualExclusion: ∀ p, q ∈ Process: p.critical ∧ q.critical → p = q

check default { } expect holds, states 724274, transitions 2729079
check three { MaxClock = 3 } expect holds, states 10209
