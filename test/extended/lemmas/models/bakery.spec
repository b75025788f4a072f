/// Lamport's bakery, with one read of another thread in each step.
model Bakery
param Threads = 3
param MaxNumber = 3
type Number = 0..MaxNumber
process Thread as t[1..Threads] ordered {
  shared phase: Idle | Choosing | Waiting | Inside = Idle
  shared number: Number = 0
  durable highest: Number = 0
  durable seen: Set<Thread> = {}
  action begin when phase = Idle { phase := Choosing; highest := 0; seen := {self} }
  action read(peer in Thread ∖ seen) when phase = Choosing {
    highest := max(highest, peer.number)
    insert peer into seen
  }
  action draw when phase = Choosing ∧ seen = Thread bound highest < MaxNumber {
    number := highest + 1
    phase := Waiting
    seen := {self}
  }
  action pass(peer in Thread ∖ seen)
      when phase = Waiting
        ∧ peer.phase ≠ Choosing
        ∧ (peer.number = 0 ∨ number < peer.number ∨ (number = peer.number ∧ self < peer)) {
    insert peer into seen
  }
  action enter when phase = Waiting ∧ seen = Thread { phase := Inside }
  action leave when phase = Inside { phase := Idle; number := 0 }
}
invariant Exclusive: ∀ p, q ∈ Thread: p.phase = Inside ∧ q.phase = Inside → p = q
