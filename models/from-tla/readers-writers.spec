/// A readers-writers lock with a FIFO queue, so that no actor starves. Translated from ReadersWriters.tla, with the
/// same states and transitions.
model ReadersWriters
  cites "ReadersWriters.tla", "tlaplus/Examples, specifications/ReadersWriters"

// CONSTANT NumActors
param Actors = 3

// These types replace TypeOK. An actor queues at most one read and one write, which bounds the queue. A longer queue
// would be reported as an error, not silently truncated.
type Kind = Read | Write
type Wish = { kind: Kind, actor: Actor }
type Actor = symmetric a[1..Actors]

state readers: Set<Actor> = {}
state writers: Set<Actor> = {}
state waiting: Seq<Wish, 2 * Actors> = []

define waits(wish: Wish) = ∃ i ∈ 1..len(waiting): waiting[i] = wish  // WaitingToRead, WaitingToWrite

// TryRead(actor)
action tryRead(actor in Actor) when ¬waits({ kind: Read, actor: actor }) {
  append { kind: Read, actor: actor } to waiting
}

// TryWrite(actor)
action tryWrite(actor in Actor) when ¬waits({ kind: Write, actor: actor }) {
  append { kind: Write, actor: actor } to waiting
}

// ReadOrWrite: Read(actor) or Write(actor) for the head of the queue
action readOrWrite when waiting ≠ [] ∧ writers = {} {
  let first = head(waiting)
  match first.kind {
    Read { insert first.actor into readers }
    Write {
      require readers = {}
      insert first.actor into writers
    }
  }
  waiting := tail(waiting)
}

// Stop: \E actor \in readers \cup writers : StopActivity(actor)
action leave(actor in readers ∪ writers) {
  if actor ∈ readers { remove actor from readers } else { remove actor from writers }
}

// Fairness
fair weak tryRead for each actor
fair weak tryWrite for each actor
fair weak readOrWrite, leave

// Safety
invariant Safety: ¬(readers ≠ {} ∧ writers ≠ {}) ∧ len(writers) ≤ 1

// Liveness
property Liveness: ∀ actor ∈ Actor:
  (□ ◇ actor ∈ readers) ∧ (□ ◇ actor ∈ writers) ∧ (□ ◇ actor ∉ readers) ∧ (□ ◇ actor ∉ writers)

check default { } expect holds, states 21527, transitions 59674
