use "../from-tla/bcast-byz.spec"

/// A proof that Srikanth and Toueg's broadcast cannot be forged, for any N > 3T and up to T Byzantine processes.
///
/// A process that has not received INIT needs N - 2T > T echoes before it acts, and the Byzantine processes alone
/// cannot supply them. So without INIT no correct process is the first to echo.
model bcastByzProof from bcastByz
  cites "Srikanth & Toueg, Distributed Computing 2(2), 1987", "Fig. 7"

lemma EchoesAreReal: echoed ⊆ honest ∧ ∀ p ∈ Process: p.received ⊆ echoed ∪ faulty
lemma NobodyStarts using Faults, EchoesAreReal: Broadcast ∨ (echoed = {} ∧ ∀ p ∈ Process: p.place = V0)

/// The reason for the threshold N - T: once one process accepts, N - 2T correct ones have echoed. That is enough to make
/// every other correct process echo too.
invariant AcceptedIsRelayed: ∀ p ∈ Process: p.place = AC → len(echoed) ≥ N - 2 * T

proof default { Broadcast = False }
  proves Faults, noModelError
  proves Unforgeability using NobodyStarts
proof relay { } proves AcceptedIsRelayed using Faults, EchoesAreReal

check default { } expect holds
