use "../spec/cap.spec"

/// The CAP theorem, ¬(C ∧ A ∧ P): if the network can partition, a register cannot be both linearizable and available. The paper
/// proves this for all algorithms. This model checks every policy of one design: two replicas of a single bit, one of which
/// owns the register at a time. While they are connected, only the owner responds, and ownership can be handed over. A policy
/// is a table, shared by both replicas, that says how a partitioned replica responds to a read and to a write in each state.
model Cap
  cites "Gilbert & Lynch, SIGACT News 2002", "Theorem 1"
  cites "Day 49: 高级分布式系统语义分析", "公理 49.1"
  cites "分布式系统深度分析", "CAP定理"

type Bit = 0..1
/// A replica's state: its value, and whether it owns the register or only holds a copy.
type Holding = Owner(value: Bit) | Copy(value: Bit)
/// The result of a read in each state. None means that the read blocks.
type Reads = Map<Holding, Option<Bit>>
param reads: Reads = ownerOnly
define local: Reads = { h: Some(h.value) for h in Holding }
define ownerOnly: Reads = { h: if h is Owner then Some(h.value) else None for h in Holding }
define truthful = { table for table in Reads where ∀ h ∈ Holding: table[h] ∈ {None, Some(h.value)} }
/// The states in which a write is applied and acknowledged. In all other states it blocks.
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

/// Each replica has one client, which stays on the replica's side of a partition.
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

/// The partition may or may not heal.
fault partition { total: 1 }
fair weak Replica.answer, Replica.acknowledge, Replica.on HandOver
fair strong Replica.handOver

satisfies CAP with {
  Client = Replica,
  consistent = linearizable(ops),
  waiting = { r for r in Replica where ¬idle(ops, r) },
  split = partitioned()
}

/// CP: the owner keeps serving, and the other side blocks.
check default { } checks Consistency, PartitionTolerance expect holds
check waits { } expect violates Availability
/// AP: both sides keep serving from their local state.
check available { reads = local, writes = Holding } checks Availability, PartitionTolerance expect holds
check stale { reads = local, writes = Holding } expect violates Consistency
/// CA: without a partition, the policy is never consulted.
check whole { partition.total = 0 } checks Consistency, Availability, deadlock expect holds
/// The theorem for the 256 policies in which a read either returns the local value or blocks.
check cap for writes in subsets(Holding), reads in truthful { } expect violates Consistency or Availability
/// The theorem for all 1,296 policies, including those that guess a value.
check deep for writes in subsets(Holding), reads in Reads { } expect violates Consistency or Availability
