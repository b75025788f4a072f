use "../spec/cap.spec"

/// ¬(C ∧ A ∧ P): where the network may split, a register is not both linearizable and available. The paper proves that of all
/// algorithms; here it is checked for all policies of one: two replicas of one bit, of which one owns the register at a time.
/// While they are connected, only the owner answers, and hands the register over. A policy is a table of what a replica that is
/// cut off answers, to a read and to a write, in each of its states. Both replicas go by the same table.
model Cap
  cites "Gilbert & Lynch, SIGACT News 2002", "Theorem 1"
  cites "Day 49: 高级分布式系统语义分析", "公理 49.1"
  cites "分布式系统深度分析", "CAP定理"

type Bit = 0..1
/// The state of a replica: the value, and whether it owns the register or has kept a copy.
type Holding = Owner(value: Bit) | Copy(value: Bit)
/// What a read returns; with None it waits.
type Reads = Map<Holding, Option<Bit>>
param reads: Reads = ownerOnly
define local: Reads = { h: Some(h.value) for h in Holding }
define ownerOnly: Reads = { h: if h is Owner then Some(h.value) else None for h in Holding }
define truthful = { table for table in Reads where ∀ h ∈ Holding: table[h] ∈ {None, Some(h.value)} }
/// In which states a write is taken and acknowledged; in the others it waits.
param writes: Set<Holding> = owning
define owning = {Owner(0), Owner(1)}

object Register {
  state stored: Bit = 0
  op read(): Bit { return stored }
  op write(new: Bit) { stored := new }
}
history ops: Register by Replica

message HandOver { value: Bit } from Replica to Replica
network unordered capacity 1

/// Each has one client, which stays on its side of a partition.
process Replica as r[1..2] ordered {
  durable holding: Holding = if self = r1 then Owner(0) else Copy(0)
  durable asked: Nothing | Read | Write(new: Bit) = Nothing

  action read when asked = Nothing { asked := Read; invoke ops.read() }
  action write(new in Bit) when asked = Nothing { asked := Write(new); invoke ops.write(new) }

  action answer(value in Bit) when asked = Read ∧ (if partitioned() then reads else ownerOnly)[holding] = Some(value) {
    asked := Nothing
    respond ops with value
  }
  action acknowledge(new in Bit) when asked = Write(new) ∧ holding ∈ (if partitioned() then writes else owning) {
    holding := if holding is Owner then Owner(new) else Copy(new)
    asked := Nothing
    respond ops
  }

  action handOver(value in Bit) when holding = Owner(value) ∧ asked = Nothing ∧ ¬partitioned() {
    holding := Copy(value)
    broadcast HandOver { value }
  }
  on HandOver { holding := Owner(msg.value) }
}

/// The partition may heal, and need not.
fault partition { total: 1 }
fair weak Replica.answer, Replica.acknowledge, Replica.on HandOver
fair strong Replica.handOver

satisfies CAP with {
  Client = Replica,
  consistent = linearizable(ops),
  waiting = { r for r in Replica where ¬idle(ops, r) },
  split = partitioned()
}

/// One way out, C and P: the owner goes on, and the other side waits.
check default { } checks Consistency, PartitionTolerance expect holds
check waits { } expect violates Availability
/// The other one, A and P: both go on with what they have.
check available { reads = local, writes = Holding } checks Availability, PartitionTolerance expect holds
check stale { reads = local, writes = Holding } expect violates Consistency
/// C and A: without a partition, no table is ever looked at.
check whole { partition.total = 0 } checks Consistency, Availability, deadlock expect holds
/// The theorem, for the 256 tables by which a read returns what the replica has, or waits.
check cap for writes in subsets(Holding), reads in truthful { } expect violates Consistency or Availability
/// Guessing does not help: all 1,296 tables.
check deep for writes in subsets(Holding), reads in Reads { } expect violates Consistency or Availability
