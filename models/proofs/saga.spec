use "../saga.spec"

/// A proof that a saga takes effect completely or not at all, for any number of sagas, transactions and places, and with
/// any crashes, loss and duplication.
///
/// The log's `begun` divides the services. The saga is in effect at all services before it, and at none after it. A
/// delayed request cannot change that, because a service that the coordinator has left behind refuses it.
model SagaProof from Saga
  cites "Garcia-Molina & Salem, Sagas, SIGMOD 1987", "§1, §4"
  cites "Day 49: 高级分布式系统语义分析", "分布式事务实现"

define goesForward(c: Coordinator) = c.status ∈ {Running, Committed}
/// Service t will never run the transaction of c again.
define isClosed(t: Service, c: Coordinator) = t.outcome[c] ∈ {Refused, Compensated}

lemma LogIsOrdered: ∀ c ∈ Coordinator:
  ∧ goesForward(c) → c.ended ≤ c.begun ∧ c.begun ≤ c.ended + 1
  ∧ c.status = Committed → c.ended = Steps
  ∧ c.status = Aborted → c.begun = 0

// ------------------------------------------------------------------------------------------------ messages in flight

/// Compensation starts at `begun` and moves down, so an old request never reaches a transaction that must still stand.
lemma CompensatesDownwards: ∀ c ∈ Coordinator, t ∈ Service:
  inFlight(Compensate from c to t) → ¬goesForward(c) ∧ index(t) ≥ c.begun
lemma RepliesAreTrue using CompensatesDownwards:
  ∀ c ∈ Coordinator, t ∈ Service:
    ∧ inFlight(Executed from t to c) ∧ goesForward(c) → t.outcome[c] = Done
    ∧ inFlight(Refuse from t to c) ∨ inFlight(Undone from t to c) → isClosed(t, c)

// ------------------------------------------------------------------------------------------ the two sides of `begun`

lemma EarlierAreDone using LogIsOrdered, CompensatesDownwards, RepliesAreTrue:
  ∀ c ∈ Coordinator, t ∈ Service: index(t) < c.begun ∨ (goesForward(c) ∧ index(t) ≤ c.ended) → t.outcome[c] = Done
/// A later service has not been asked, or is closed.
lemma LaterAreNotDone using RepliesAreTrue:
  ∀ c ∈ Coordinator, t ∈ Service:
    index(t) > c.begun → t.outcome[c] ≠ Done ∧ (inFlight(Execute from c to t) → isClosed(t, c))

proof default { crash.total = any, crash.atOnce = any, duplication.total = any }

check default { InFlight = 2, crash.total = 0 } expect holds
