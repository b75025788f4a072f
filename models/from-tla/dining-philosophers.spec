/// Chandy and Misra's dining philosophers, who clean a dirty fork and pass it to their neighbour. Translated from the
/// PlusCal algorithm in DiningPhilosophers.tla, with one step per label and the same transitions.
model DiningPhilosophers
  cites "DiningPhilosophers.tla", "tlaplus/Examples, specifications/DiningPhilosophers"

// CONSTANT NP, ASSUME NP \in Nat \ {0}
param NP = 5
assume NP > 0

// These types replace TypeOK.
type Seat = 1..NP
type Fork = { holder: Philosopher, clean: Bool }

// forks = [fork \in 1..NP |-> …]: each fork starts dirty, held by the lower-numbered neighbour
state forks: Map<Seat, Fork> = { f: { holder: Philosopher[if f = 2 then 1 else f], clean: False } for f in Seat }

// fair process Philosopher \in 1..NP. It is `ordered` because neighbours are found by index.
process Philosopher as p[1..NP] ordered {
  shared hungry: Bool = True

  define left = index(self)  // LeftFork
  define right = if index(self) = NP then 1 else index(self) + 1  // RightFork, and the number of the right neighbour
  define holdsBoth = forks[left].holder = self ∧ forks[right].holder = self
  define canEat = holdsBoth ∧ forks[left].clean ∧ forks[right].clean

  // A PlusCal process becomes a task and a label becomes a step. pc[self] is a hidden variable, read with `at`.
  task body {
    step loop {
      // The PlusCal translation evaluates CanEat on forks, not forks', so it
      // sees the forks as they were before this step. This `let` does the same.
      let ready = canEat
      if forks[left].holder = self ∧ ¬forks[left].clean {
        forks[left] := { holder: Philosopher[if left = 1 then NP else left - 1], clean: True }
      } else if forks[right].holder = self ∧ ¬forks[right].clean {
        forks[right] := { holder: Philosopher[right], clean: True }
      }
      if ¬hungry { goto think }
      if ready { goto eat }
      goto loop
    }
    step eat {
      hungry := False
      forks[left].clean := False
      forks[right].clean := False
      goto loop
    }
    step think {
      hungry := True
      goto loop
    }
  }
}

// \A self \in 1..NP : WF_vars(Philosopher(self))
fair weak Philosopher

// ExclusiveAccess: philosophers that share a fork never eat at the same time
invariant ExclusiveAccess: ∀ p, q ∈ Philosopher:
  p ≠ q ∧ {p.left, p.right} ∩ {q.left, q.right} ≠ {} → ¬(p at eat ∧ q at eat)

property NobodyStarves: ∀ p ∈ Philosopher: □ ◇ ¬p.hungry

check default { } expect holds, states 67, transitions 336
check ten { NP = 10 } expect holds, states 2051
