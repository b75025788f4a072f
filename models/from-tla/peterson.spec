/// Peterson's mutual exclusion algorithm for two processes. Translated from the PlusCal algorithm in Peterson.tla, with
/// one step per label and the same transitions.
model Peterson
  cites "Peterson.tla", "tlaplus/Examples, specifications/locks_auxiliary_vars"

// The module has one lock. Several independent locks multiply the state count, which is useful for comparing evaluators.
param Locks = 1
type Lock = 1..Locks

// variable turn = 1. These types replace TypeOK.
state turns: Map<Lock, Process> = { l: Process[2 * l - 1] for l in Lock }

// process (proc \in 1..2). It is `ordered` because the algorithm refers to processes by index.
process Process as p[1..2*Locks] ordered {
  shared wants: Bool = False  // c[self]

  define lock = (index(self) + 1) div 2
  define turn = turns[lock]
  define other = Process[if index(self) mod 2 = 1 then index(self) + 1 else index(self) - 1]  // Other(self)

  // while (TRUE): the last step jumps back to the first. Every other step falls through to the next.
  task body {
    step a0 { }  // skip: the non-critical section
    step a1 { wants := True }
    step a2 { turns[lock] := other }
    step a3 when ¬other.wants ∨ turn = self { }  // await
    step cs { }  // skip: the critical section
    step a4 {
      wants := False
      goto a0
    }
  }

  define locked = self at cs ∨ self at a4  // lockcs
}

// The three conjuncts of Inv
invariant Wants: ∀ p ∈ Process: p.wants ≡ (p at a2 ∨ p at a3 ∨ p.locked)
invariant Turn: ∀ p ∈ Process: p.locked → p.turn = p ∨ p.other at a0 ∨ p.other at a1 ∨ p.other at a2
invariant MutualExclusion: ∀ p ∈ Process: ¬(p.locked ∧ p.other.locked)

// PROPERTY LSpec, the refinement of Lock.tla, is omitted.
check default { } expect holds, states 42, transitions 77
check two { Locks = 2 } expect holds, states 1764
