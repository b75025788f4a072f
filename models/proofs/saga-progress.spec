use "../saga.spec"

/// A proof that every saga commits or aborts, for any number of sagas and steps, and a network of any capacity. Crashes are
/// finitely many. Loss has no limit, but a message that is sent again and again eventually arrives. There is no duplication.
///
/// A coordinator moves forward through its transactions, turns at most once, and moves back, so its log eventually stops
/// changing. Unless its saga has ended, it then retries one request forever. The messages of earlier requests drain away,
/// because they are not resent. The request arrives, and so does a reply, which changes the log after all.
model SagaProgress from Saga
  cites "Garcia-Molina & Salem, Sagas, SIGMOD 1987", "§1, §4"

/// The proof covers every value of this budget. With `any` instead, a coordinator could crash before each of its steps.
param Crashes = 1

/// A running coordinator can always begin a transaction, retry one, or end its saga.
lemma EndedHaveBegun: ∀ c ∈ Coordinator: c.status = Running → c.ended ≤ c.begun

/// The number of transactions that each coordinator has yet to begin, or to compensate.
define stepsLeft = { c: if c.status = Running then Steps - c.begun else c.begun for c in Coordinator }

define awaits(c: Coordinator, t: Service, status: Status) = c.status = status ∧ index(t) = c.begun
/// The deliveries that earlier requests can still cause. A request counts twice, because it gets a reply.
define staleExecutions(c: Coordinator, t: Service) =
  if awaits(c, t, Running)
    then 0
    else 2 * copies(Execute from c to t) + copies(Executed from t to c) + copies(Refuse from t to c)
define staleCompensations(c: Coordinator, t: Service) =
  if awaits(c, t, Compensating) then 0 else 2 * copies(Compensate from c to t) + copies(Undone from t to c)
define staleMessages = {
  c: { t: (staleExecutions(c, t), staleCompensations(c, t)) for t in Service }
  for c in Coordinator
}

// ExactlyOnce keeps `free` in its range, so that no step fails with a model error.
proof default { crash.total = Crashes, crash.atOnce = any }
  proves BasicallyAvailable using EndedHaveBegun decreases stepsLeft, staleMessages
  proves deadlock, ExactlyOnce

check default { crash.total = Crashes } expect holds
