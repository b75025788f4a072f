use "../spec/consensus.spec"

/// FLP: no deterministic protocol solves consensus in an asynchronous system in which one process may crash. The paper proves
/// this for all protocols; this model checks all protocols of one form and size. In each round, a process broadcasts a bit and
/// waits for `Quorum` bits. A table, indexed by the number of ones received, gives its next bit and whether to decide on it.
///
/// The network chooses which bits arrive first, and the rest are ignored. Rounds are communication-closed (Elrad &
/// Francez, 1982), so the model finishes each round before starting the next and runs the processes in a fixed order.
model Flp
  cites "Fischer, Lynch & Paterson, JACM 1985", "Theorem 1"
  cites "Rust分布式系统深度分析 2025版", "理论框架"

param N = 4
param Quorum = N - 1
assume 1 ≤ Quorum ∧ Quorum ≤ N

type Bit = 0..1
type Move = Adopt(bit: Bit) | Decide(bit: Bit)
type Table = Map<0..Quorum, Move>
/// Decide if all bits agree, otherwise adopt the majority. For 3 of 4, this is the One-Third Rule (Charron-Bost & Schiper, 2009).
param table: Table = oneThirdRule
define oneThirdRule: Table = {
  ones: if ones = 0 then Decide(0) else if ones = Quorum then Decide(1) else Adopt(if 2 * ones > Quorum then 1 else 0)
  for ones in 0..Quorum
}

/// The number of processes that sent each bit in this round.
state cast: Map<Bit, 0..N> = { bit: 0 for bit in Bit }
/// The processes that have not yet received a quorum of bits in this round.
state waiting: Set<Process> = {}
ghost inputs: Set<Bit> = { p.estimate for p in Process }

process Process as p[1..N] ordered {
  shared estimate: Bit in Bit
  durable decision: Option<Bit> = None

  /// Receives the first `Quorum` bits of the round, `ones` of which are 1.
  action hear(ones in 0..Quorum) when isNext(self) ∧ ones ≤ cast[1] ∧ Quorum - ones ≤ cast[0] {
    estimate := table[ones].bit
    if table[ones] is Decide ∧ decision = None { decision := Some(estimate) }
    remove self from waiting
  }
}
define isNext(p: Process) = p ∈ waiting ∧ ∀ q ∈ up(waiting): p ≤ q

action sendAll when up(waiting) = {} {
  cast := { bit: count(p in up(Process) where p.estimate = bit) for bit in Bit }
  waiting := up(Process)
}

fault crash { total: 1, restart: False }
fair weak Process, sendAll

satisfies Consensus with {
  Process = Process,
  Value = Bit,
  proposed = inputs,
  decided = { p: p.decision for p in Process },
  correct = up(Process)
}

/// §3: a configuration is bivalent if both decisions are still reachable.
define bivalent = ∀ bit ∈ Bit: canReach(∃ p ∈ Process: p.decision = Some(bit))
/// The run that the proof constructs: no process crashes and all keep taking steps, but every configuration is bivalent.
possible StaysBivalent: □ (bivalent ∧ up(Process) = Process)

/// The One-Third Rule is safe but has such a run. `--config flp --only StaysBivalent` looks for one for every table.
check default { } checks Agreement, Validity, Integrity, StaysBivalent, deadlock expect holds
check undecided { } expect violates Termination
/// The theorem for all 256 tables with four processes and a quorum of three.
check flp for table in Table { } expect violates Agreement or Validity or Termination
/// Without crashes, processes can wait for all bits, and all four consensus properties hold.
check noCrash { Quorum = N, crash.total = 0 } checks Agreement, Validity, Integrity, Termination expect holds
/// With a crash, processes that wait for all bits block forever.
check waitsForAll { Quorum = N } expect violates Termination
/// All 1,776 tables for two to four processes and every quorum size.
check deep for N in 2..4, Quorum in 1..N, table in Table { } expect violates Agreement or Validity or Termination
