/// Each process on a ring raises its flag and then reads that of its left neighbour. The flags are regular registers: a
/// read that overlaps a write returns either value.
model RegularRegisters
  cites "aman-goel/ivybench", "tla/ivy/SimpleRegular.ivy"

param Size = 4
assume Size ≥ 2

process Node as n[1..Size] ordered {
  /// The values that a read can return.
  shared flag: Set<Bool> = {False}
  durable saw: Bool = False
  define left = Node[if index(self) = 1 then Size else index(self) - 1]
  task main {
    step beginWrite { flag := {False, True} }
    step endWrite { flag := {True} }
    step read {
      pick value in left.flag
      saw := value
    }
  }
}

invariant SomeFlagSeen: (∀ p ∈ Node: p at done) → ∃ p ∈ Node: p.saw

check default { } checks SomeFlagSeen expect holds
