/// Szymanski's mutual exclusion, with atomic tests of the other processes. Contenders gather in a waiting room, close
/// its door, and then enter in the order of their numbers.
model Szymanski
  cites "cubicle-model-checker/cubicle", "examples/szymanski_at.cub"

param Workers = 3

process Worker as w[1..Workers] ordered {
  shared knocking: Bool = False
  shared waiting: Bool = False
  shared blocking: Bool = False
  define others = Worker ∖ {self}
  task main {
    step knock { knocking := True }
    step passDoor when ∀ p ∈ others: ¬p.blocking { knocking := False }
    step enterRoom { waiting := True; blocking := True }
    step lookBack {
      if ∃ p ∈ others: ¬p.knocking ∧ ¬p.waiting {
        blocking := False
      } else {
        waiting := False
        goto awaitRoom
      }
    }
    step awaitClosing when ∃ p ∈ others: p.blocking ∧ ¬p.waiting { blocking := True; waiting := False }
    step awaitRoom when ∀ p ∈ others: ¬p.waiting { }
    step awaitTurn when ∀ p ∈ Worker: p < self → ¬p.blocking { }
    step critical { blocking := False; goto knock }
  }
}

invariant Exclusive: ∀ p, q ∈ Worker: p at critical ∧ q at critical → p = q

check default { } checks Exclusive expect holds
