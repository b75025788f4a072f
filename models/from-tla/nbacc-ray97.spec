/// Non-blocking atomic commitment with crashes and an unconstrained failure detector (Raynal). Translated from
/// nbacc_ray97.tla, with the same states and transitions.
model nbacc_ray97
  cites "nbacc_ray97.tla", "tlaplus/Examples, specifications/nbacc_ray97"
  cites "Raynal, High-Assurance Systems Engineering Workshop, 1997"

// CONSTANT N
param N = 2

// These types replace TypeOK. M is Vote, and a message is a pair of a sender and a vote.
type Vote = Yes | No
type Letter = { sender: Process, vote: Vote }
type Place = Yes | No | Sent | Abort | Commit | Crash

state letters: Set<Letter> = {}  // sent

process Process as p[1..N] {
  shared place: Place in {Yes, No}  // pc
  shared received: Set<Letter> = {}  // rcvd
  shared suspects: Bool in {False, True}  // fd

  // Step(self) receives any further sent messages (Receive), reads an arbitrary failure detector output
  // (UpdateFailureDetector), and takes one of five branches. Each branch becomes an action that starts with those two
  // picks, and a branch that contains a disjunction becomes one action per disjunct.

  // UponYes(self)
  action sendYes when place = Yes {
    learn()
    place := Sent
    insert { sender: self, vote: Yes } into letters
  }

  // UponNo(self)
  action sendNo when place = No {
    learn()
    place := Sent
    insert { sender: self, vote: No } into letters
  }

  // UponCrash(self)
  action crash when place ≠ Crash {
    learn()
    place := Crash
  }

  // UponSent(self), first disjunct
  action abortOnSuspicion when place = Sent {
    learn()
    require suspects
    place := Abort
  }

  // UponSent(self), second disjunct: it reads rcvd, not rcvd', and TLC generates a step for each witness
  action abortOnNo when place = Sent {
    pick no in received where no.vote = No
    learn()
    place := Abort
  }

  // UponSent(self), third disjunct
  action commit when place = Sent {
    learn()
    require ¬suspects ∧ (∀ p ∈ Process: { sender: p, vote: Yes } ∈ received)
    place := Commit
  }

  // pc' = pc /\ sent' = sent
  action wait { learn() }

  procedure learn() {
    pick more in subsets(letters) where received ⊆ more
    pick suspicion in {False, True}
    received := more
    suspects := suspicion
  }
}

// The configuration checks only TypeOK. The module also defines Validity, but that is false after a commit.
check default { } expect holds, states 3016, transitions 49592
