use "../spec/consensus.spec"

/// No deterministic protocol solves consensus where messages take any time and one process may crash. The paper proves that of
/// all protocols; here it is checked for all of one kind and size. In each round a process sends a bit to everybody, waits for
/// `Quorum` bits of that round, and looks up by the number of ones what it sends next, and whether it decides that.
///
/// Whose bits come first is up to the network; the others come too late to count. Since no message counts in another round,
/// the model lets one round end before the next begins (Elrad & Francez, 1982), and the processes take their turns in order.
model Flp
  cites "Fischer, Lynch & Paterson, JACM 1985", "Theorem 1"
  cites "Rust分布式系统深度分析 2025版", "理论框架"

param N = 4
param Quorum = N - 1
assume 1 ≤ Quorum ∧ Quorum ≤ N

type Bit = 0..1
type Move = Adopt(bit: Bit) | Decide(bit: Bit)
type Table = Map<0..Quorum, Move>
/// Decide what all say, otherwise go with the majority: for three of four, the One-Third Rule (Charron-Bost & Schiper, 2009).
param table: Table = oneThirdRule
define oneThirdRule: Table = {
  ones: if ones = 0 then Decide(0) else if ones = Quorum then Decide(1) else Adopt(if 2 * ones > Quorum then 1 else 0)
  for ones in 0..Quorum
}

/// How many have sent each bit in this round.
state cast: Map<Bit, 0..N> = { bit: 0 for bit in Bit }
/// Those who have not heard enough in this round yet.
state waiting: Set<Process> = {}
ghost inputs: Set<Bit> = { p.estimate for p in Process }

process Process as p[1..N] ordered {
  shared estimate: Bit in Bit
  durable decision: Option<Bit> = None

  /// The first `Quorum` bits have come, and so many of them are ones.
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

/// Both decisions are still open (§3).
define bivalent = ∀ bit ∈ Bit: canReach(∃ p ∈ Process: p.decision = Some(bit))
/// The run that the proof constructs: nobody crashes, everybody goes on, and nothing is ever settled.
possible StaysBivalent: □ (bivalent ∧ up(Process) = Process)

/// The One-Third Rule is safe, and has such a run. `--config flp --only StaysBivalent` asks each table for one.
check default { } checks Agreement, Validity, Integrity, StaysBivalent, deadlock expect holds
check undecided { } expect violates Termination
/// The theorem, for all 256 tables of four processes that wait for three.
check flp for table in Table { } expect violates Agreement or Validity or Termination
/// Without the crash it may wait for all, and has everything.
check noCrash { Quorum = N, crash.total = 0 } checks Agreement, Validity, Integrity, Termination expect holds
/// With the crash it then waits for ever.
check waitsForAll { Quorum = N } expect violates Termination
/// All 1,776 tables of two to four processes, however many bits they wait for.
check deep for N in 2..4, Quorum in 1..N, table in Table { } expect violates Agreement or Validity or Termination
