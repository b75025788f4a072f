/// A ticket lock, and a proof that it serves every waiting client, one at a time, for any number of clients. The counters
/// wrap around, so clients can take the lock forever, and no bound ends a run.
///
/// The tickets from `serving` up to `next` form a queue, and each has exactly one holder. The holder of the first can enter
/// and then leave, which moves every waiting client forward. Newcomers join at the back, so no client moves backward.
model TicketLock

param Clients = 3

/// There is one more ticket than there are clients, so that a full queue differs from an empty one.
type Ticket = 0..Clients
define following(t: Ticket) = if t = Clients then 0 else t + 1

state next: Ticket = 0
state serving: Ticket = 0

process Client as c[1..Clients] {
  shared phase: Idle | Waiting | Inside = Idle
  shared ticket: Ticket = 0

  /// The queue is full only if it holds all clients. Testing for that here spares the proof from counting them.
  action draw when phase = Idle ∧ following(next) ≠ serving {
    ticket := next
    next := following(next)
    phase := Waiting
  }

  action enter when phase = Waiting ∧ ticket = serving { phase := Inside }

  action leave when phase = Inside {
    serving := following(serving)
    phase := Idle
  }
}

/// No client has to ask for the lock.
fair weak Client.enter, Client.leave

invariant MutualExclusion: ∀ p, q ∈ Client: p.phase = Inside ∧ q.phase = Inside → p = q
property Served: ∀ p ∈ Client: p.phase = Waiting ⇝ p.phase = Inside

/// The number of tickets that are served before t.
define ahead(t: Ticket) = if t ≥ serving then t - serving else t + Clients + 1 - serving
define isQueued(t: Ticket) = ahead(t) < ahead(next)

/// A client's ticket stays in the queue until it leaves, and is the first while it has the lock.
lemma HeldAreQueued: ∀ p ∈ Client: (p.phase ≠ Idle → isQueued(p.ticket)) ∧ (p.phase = Inside → p.ticket = serving)
lemma OneHolder: ∀ p, q ∈ Client: p.phase ≠ Idle ∧ q.phase ≠ Idle ∧ p.ticket = q.ticket → p = q
/// The lock never waits for a ticket that no client has.
lemma QueuedAreHeld: ∀ t ∈ Ticket: isQueued(t) → ∃ p ∈ Client: p.phase ≠ Idle ∧ p.ticket = t

proof default { }
  proves Served decreases ahead(p.ticket)
  proves MutualExclusion, deadlock

check default { } expect holds
