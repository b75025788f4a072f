use "../spec/faults.spec"
use "../spec/system.spec"

/// A gateway in front of stateless backends that share one store. It balances requests over the healthy backends, retries
/// within a budget, and keeps a circuit breaker for each backend. If it cannot serve a request, it answers with a marked
/// fallback. It also starts and stops backends to match the load, down to none, and holds requests while one starts.
///
/// An operator sets how many backends keep running without load, and who may call. The gateway counts each backend's attempts.
///
/// A timeout does not mean that the backend did nothing, so the store applies each idempotency key at most once.
///
/// Timeouts may occur at any time, and any eligible backend may be chosen. The shares that the balancing policies give
/// are checked in `as-written/node-selection.spec`.
model Gateway
  cites "分布式系统深度分析", "容错机制"
  cites "Rust分布式系统深度分析 2025版", "LoadBalancer, AutoScaler"
  cites "分布式架构理论", "§5.2", "§5.3"

type Balancing = RoundRobin | LeastConnections | Weighted | Hashing

param Backends = 2
param Policy: Balancing = RoundRobin
/// The maximum number of requests that the gateway has at a time.
param Capacity = 2
/// The maximum number of attempts for one request.
param Attempts = 2
/// The retry budget is a bucket of this many tokens. A first attempt adds one, and a retry takes `RetryCost`.
param Budget = 2
param RetryCost = 2
/// The number of consecutive failures that opens a breaker. The implementation also ejects after this many missed checks.
param Threshold = 1
/// False: every backend always runs, and there are no health checks.
param Managed = True
param MinScale = 0
/// The number of concurrent requests for each backend that the scaler aims at.
param Target = 1
/// The number of ids that the gateway reserves with one write.
param IdBlock = 1
/// Whether an operator may change the number of long-running backends, and the access policy.
param Resizable = False
param Restrictable = False
param Users = 1
param Sessions = 2
param MaxSequence = 1
param MaxId = 3
param InFlight = 1
assume MinScale ≤ Backends ∧ Target > 0 ∧ Threshold > 0 ∧ Attempts > 0 ∧ IdBlock > 0

type Session = symmetric u[1..Sessions]
type User = symmetric user[1..Users]
/// A session and a sequence number form an idempotency key.
type Sequence = 1..MaxSequence
/// Identifies an attempt, or one start of a backend. 0 means none.
type Id = 0..MaxId
type Status = Stopped | Starting | Ready | Ejected | Draining
type Breaker = Closed | Open | HalfOpen
type Attempt = { id: Id, backend: Backend, isProbe: Bool }
/// `current` is the attempt that the gateway is waiting for.
type Request = { session: Session, sequence: Sequence, attempts: 0..Attempts, current: Option<Attempt> }
type Counters = { forwarded: Id, succeeded: Id, failed: Id }

message Forward { id: Id, session: Session, sequence: Sequence } from Gateway to Backend
message Apply { id: Id, session: Session, sequence: Sequence } from Backend to Store
message Applied { id: Id } from Store to Backend
message Reply { id: Id, isOk: Bool } from Backend to Gateway
/// A health check, which also says whether the backend should run: instance 0 stops it.
message Check { instance: Id } from Gateway to Backend
message Healthy { instance: Id } from Backend to Gateway

network fifo capacity InFlight overflow bound

process Gateway as gateway {
  /// Ids are never reused, even after a crash, so a late reply cannot be mistaken for a current one.
  durable reserved: 0..MaxId+IdBlock = 0
  volatile issued: 0..MaxId+IdBlock = reserved
  volatile requests: Set<Request, Capacity> = {}
  volatile tokens: 0..Budget = Budget
  volatile status: Map<Backend, Status> = { b: if Managed then Stopped else Ready for b in Backend }
  volatile instance: Map<Backend, Id> = { b: 0 for b in Backend }
  volatile breaker: Map<Backend, Breaker> = { b: Closed for b in Backend }
  volatile failures: Map<Backend, 0..Threshold> = { b: 0 for b in Backend }
  volatile optional counters: Map<Backend, Counters> = { b: { forwarded: 0, succeeded: 0, failed: 0 } for b in Backend }
  /// The number of backends that the operator wants to keep running.
  durable optional wanted: 0..Backends = 0
  /// The users who may call. `None` stands for everyone, including callers without a name.
  durable optional allowed: Set<Option<User>, Users + 1> = {None}

  /// The operator's last orders.
  ghost lastWanted: 0..Backends = 0
  ghost granted: Set<Option<User>, Users + 1> = {None}
  /// The last caller that was admitted while not everyone was allowed.
  ghost admitted: Nobody | ByName | Intruder = Nobody
  /// For each breaker that is not closed: the last id that was issued before it opened.
  ghost openedAt: Map<Backend, Id> = { b: 0 for b in Backend }
  ghost firstAttempts: Id = 0
  ghost retries: Id = 0
  ghost hasReinstated: Bool = False
  /// The origin of the last answer that was not marked as a fallback.
  ghost origin: NoAnswer | FromStore | Invented = NoAnswer

  define attemptsAt(b: Backend) = {
    r.current.value
    for r in requests
    where r.current ≠ None ∧ r.current.value.backend = b
  }
  procedure issue() { issued += 1; if issued > reserved { reserved += IdBlock } }

  // Access policy

  action setAccess(user in Option<User>, isAllowed in Bool) when Restrictable {
    if isAllowed { insert user into allowed } else { remove user from allowed }
    granted := if isAllowed then granted ∪ {user} else granted ∖ {user}
  }

  // Requests

  action request(session in Session, sequence in Sequence)
      when len(requests) < Capacity ∧ ¬(∃ r ∈ requests: r.session = session ∧ r.sequence = sequence) {
    pick caller in allowed
    admitted := if None ∈ granted then admitted else if caller ∈ granted then ByName else Intruder
    insert { session: session, sequence: sequence, attempts: 0, current: None } into requests
  }

  define admits(b: Backend) = breaker[b] = Closed ∨ (breaker[b] = HalfOpen ∧ ¬(∃ a ∈ attemptsAt(b): a.isProbe))
  define eligible = { b for b in Backend where status[b] = Ready ∧ admits(b) }

  action dispatch(r in requests, b in eligible) when r.current = None bound issued < MaxId {
    // A retry avoids the backend that has just failed, which may be the least loaded one.
    require Policy = LeastConnections ∧ r.attempts = 0 → ∀ other ∈ eligible: len(attemptsAt(b)) ≤ len(attemptsAt(other))
    issue()
    if r.attempts = 0 { tokens := min(tokens + 1, Budget); firstAttempts += 1 }
    counters[b].forwarded += 1
    let attempt = { id: issued, backend: b, isProbe: breaker[b] = HalfOpen }
    remove r from requests
    insert r with { attempts: r.attempts + 1, current: Some(attempt) } into requests
    send Forward { id: issued, session: r.session, sequence: r.sequence } to b
  }

  define awaits(r: Request, id: Id) = r.current ≠ None ∧ r.current.value.id = id
  on Reply {
    if ¬(∃ r ∈ requests: awaits(r, msg.id)) { return }
    let r = choose one in requests where awaits(one, msg.id)
    if msg.isOk { succeed(r) } else { fail(r) }
  }
  action timeOut(r in requests) when r.current ≠ None { fail(r) }
  action degrade(r in requests) when r.current = None { answer(r, True) }

  procedure succeed(r: Request) {
    counters[r.current.value.backend].succeeded += 1
    if counts(r.current.value) { close(r.current.value.backend) }
    answer(r, False)
  }
  procedure fail(r: Request) {
    let b = r.current.value.backend
    counters[b].failed += 1
    if counts(r.current.value) {
      if breaker[b] = Closed ∧ failures[b] + 1 < Threshold { failures[b] += 1 } else { open(b) }
    }
    if r.attempts < Attempts ∧ tokens ≥ RetryCost {
      tokens := max(tokens - RetryCost, 0)
      retries += 1
      remove r from requests
      insert r with { current: None } into requests
    } else { answer(r, True) }
  }
  procedure answer(r: Request, isFallback: Bool) {
    remove r from requests
    if ¬isFallback { origin := if store.hasSeen(r.session, r.sequence) then FromStore else Invented }
  }
  on restart { firstAttempts := 0; retries := 0 }

  // Circuit breakers

  /// Once a breaker has opened, only the result of its probe counts. Earlier attempts may still succeed or fail.
  define counts(a: Attempt) = breaker[a.backend] = Closed ∨ a.isProbe
  procedure open(b: Backend) { breaker[b] := Open; failures[b] := 0; openedAt[b] := issued }
  procedure close(b: Backend) { breaker[b] := Closed; failures[b] := 0; openedAt[b] := 0 }
  action halfOpen(b in Backend) when breaker[b] = Open { breaker[b] := HalfOpen }

  // Health checks

  action check(b in Backend) when Managed { send Check { instance: instance[b] } to b }
  on Healthy from b { if msg.instance = instance[b] ∧ status[b] ∈ {Starting, Ejected} { status[b] := Ready } }
  action eject(b in Backend) when Managed ∧ status[b] ∈ {Starting, Ready} { status[b] := Ejected }

  // Scaling

  /// An ejected backend is not counted, so another one replaces it.
  define scale = count(b in Backend where status[b] ∈ {Starting, Ready})
  /// A backend that passes its health checks may still fail every request, so it is also replaced while its breaker is not closed.
  define usable = count(b in Backend where status[b] ∈ {Starting, Ready} ∧ breaker[b] = Closed)
  /// This depends on the load alone and not on the current scale, so a constant load cannot cause oscillation.
  define desired = max(max(MinScale, wanted), (len(requests) + Target - 1) div Target)

  action resize(size in 0..Backends) when Managed ∧ Resizable { wanted := size; lastWanted := size }
  action launch(b in Backend) when status[b] = Stopped ∧ usable < desired bound issued < MaxId {
    issue()
    status[b] := Starting
    instance[b] := issued
    send Check { instance: issued } to b
  }
  /// Only usable backends make a surplus. Otherwise a replacement could be stopped as soon as it starts.
  action drain(b in Backend) when Managed ∧ status[b] = Ready ∧ (usable > desired ∨ desired = 0) {
    status[b] := Draining
  }
  action reinstate(b in Backend) when status[b] = Draining ∧ usable < desired {
    status[b] := Ready
    hasReinstated := True
  }
  define isSurplus(b: Backend) = match status[b] {
    Draining: attemptsAt(b) = {},
    Starting: usable > desired,
    Ejected: desired = 0,
    _: False
  }
  action retire(b in Backend) when isSurplus(b) { status[b] := Stopped; instance[b] := 0; close(b) }
}

process Backend as b[1..Backends] {
  volatile isRunning: Bool = ¬Managed

  on Check { isRunning := msg.instance > 0; if isRunning { reply Healthy { instance: msg.instance } } }
  on Forward {
    if isRunning { send Apply { id: msg.id, session: msg.session, sequence: msg.sequence } to store } else {
      reply Reply { id: msg.id, isOk: False }
    }
  }
  on Applied { if isRunning { send Reply { id: msg.id, isOk: True } to gateway } }
}

process Store as store {
  /// The last sequence number of each session. A client starts its next request only when it has finished with the last.
  durable latest: Map<Session, Option<Sequence>> = { s: None for s in Session }
  durable effects: Id = 0

  define hasSeen(s: Session, sequence: Sequence) = latest[s] ≠ None ∧ latest[s].value ≥ sequence
  on Apply {
    if ¬hasSeen(msg.session, msg.sequence) { latest[msg.session] := Some(msg.sequence); effects += 1 }
    if latest[msg.session] = Some(msg.sequence) { reply Applied { id: msg.id } }
  }
}

fault crash { total: 1 }
fault loss
fault partition { total: 0 }
fair weak restart, Gateway.drain, Gateway.launch
fair strong Gateway.retire  // the health of a backend may keep changing
terminal when True

/// Each effect uses up a key, and a key stays used.
step invariant OneEffectPerKey:
  ∧ store.effects > old(store.effects) → store.latest ≠ old(store.latest)
  ∧ ∀ s ∈ Session: old(store.latest)[s] ≠ None → store.hasSeen(s, old(store.latest)[s].value)
/// An answer that is not marked as a fallback comes from the store.
invariant FallbacksAreMarked: gateway.origin ≠ Invented
invariant BoundedAttempts: ∀ r ∈ gateway.requests: r.attempts + (if r.current = None then 1 else 0) ≤ Attempts
/// Retries add at most a fixed share to the load, so they cannot sustain an overload.
invariant BoundedRetries: gateway.retries * RetryCost ≤ Budget + gateway.firstAttempts

define sinceOpening(b: Backend) = { a for a in gateway.attemptsAt(b) where a.id > gateway.openedAt[b] }
invariant OneProbe: ∀ b ∈ Backend:
  len(sinceOpening(b)) ≤ match gateway.breaker[b] { Closed: Capacity, HalfOpen: 1, Open: 0 }
/// A late success does not close a breaker that has opened since that attempt began.
step invariant ClosedByProbe: ∀ b ∈ Backend:
  up(gateway) ∧ old(gateway.breaker)[b] ≠ Closed ∧ gateway.breaker[b] = Closed ∧ gateway.status[b] ≠ Stopped
    → ¬(old(sinceOpening(b)) ⊆ gateway.attemptsAt(b))
step invariant OnlyToReady: ∀ b ∈ Backend:
  gateway.attemptsAt(b) ⊆ old(gateway.attemptsAt(b)) ∨ old(gateway.status)[b] = Ready
/// A backend is never about to stop while the gateway waits for it.
invariant Drained: ∀ b ∈ Backend:
  gateway.attemptsAt(b) ≠ {} → gateway.status[b] ≠ Stopped ∧ ¬inFlight(Check { instance: 0 } to b)

invariant OnlyAllowedCallers: gateway.admitted ≠ Intruder
/// Each attempt is counted once, at its own backend.
invariant CountersAddUp: ∀ b ∈ Backend:
  gateway.counters[b].forwarded
    = gateway.counters[b].succeeded + gateway.counters[b].failed + len(gateway.attemptsAt(b))

define isWorking(b: Backend) = gateway.status[b] ∈ {Starting, Ready} ∧ gateway.breaker[b] = Closed
/// Whatever fails, no backend stays stopped while fewer work than the operator wants.
property KeepsInstances:
  □ ◇ (count(b in Backend where isWorking(b)) ≥ max(MinScale, gateway.lastWanted)
       ∨ ∀ b ∈ Backend: gateway.status[b] ≠ Stopped)

satisfies Services with {
  Node = Backend,
  serving = { b for b in Backend where Managed ∧ b.isRunning },
  failed = Backend ∖ up(Backend)
}
satisfies Faults only { CrashedIsSilent, CrashKeepsMemory } with {
  Node = Store,
  Memory = Id,
  crashed = Store ∖ up(Store),
  byzantine = {},
  correct = up(Store),
  memory = { s: s.effects for s in Store }
}

property ScalesToZero:
  Managed ∧ MinScale = 0 ∧ ◇ □ (gateway.requests = {} ∧ gateway.wanted = 0)
    → ◇ □ ∀ b ∈ Backend: gateway.status[b] = Stopped

/// No request can get stuck, whatever is lost.
invariant Answerable: canReach(gateway.requests = {})

reachable Served: store.effects > 0 ∧ ∃ b ∈ Backend: inFlight(Reply { isOk: True } from b)
reachable Answered: gateway.origin = FromStore
reachable Retried: gateway.retries > 0
reachable Probed: ∃ b ∈ Backend: ∃ a ∈ gateway.attemptsAt(b): a.isProbe
reachable Replaced: ∃ a, b ∈ Backend: gateway.status[a] = Ejected ∧ gateway.status[b] = Ready
reachable Stopping: ∃ b ∈ Backend: b.isRunning ∧ inFlight(Check { instance: 0 } to b)
/// A request that was held for a cold start has got a fallback.
reachable GivenUp: gateway.requests = {} ∧ gateway.issued > 0 ∧ gateway.firstAttempts = 0
reachable Reinstated: gateway.hasReinstated
reachable Resized: Resizable → gateway.lastWanted = gateway.scale ∧ gateway.scale > len(gateway.requests)
reachable Restricted: Restrictable → gateway.admitted = ByName
reachable Bypassed: ∃ a, b ∈ Backend:
  gateway.status[a] = Ready ∧ gateway.breaker[a] = Open ∧ gateway.status[b] = Starting

check default { Sessions = 1, crash.total = 0 } expect holds
check small { Backends = 1, MaxId = 2 }
  checks OneEffectPerKey, FallbacksAreMarked, BoundedAttempts, OneProbe, OnlyToReady, Drained, Served, CountersAddUp, ServedByTheLiving, BackBeforeServing, CrashedIsSilent, CrashKeepsMemory
  expect holds
/// Requests that overlap at one backend, with results that arrive after its breaker has opened.
check breaker { Managed = False, Backends = 1, InFlight = 2, Threshold = 2, MaxId = 4, crash.total = 0 }
  checks OneEffectPerKey, FallbacksAreMarked, BoundedAttempts, BoundedRetries, OneProbe, ClosedByProbe, Probed
  expect holds
/// Replies and retries that outlive a crash.
check crashes { Managed = False, Backends = 1, InFlight = 2, MaxSequence = 2, MaxId = 2, Budget = 3, RetryCost = 3 }
  checks OneEffectPerKey, FallbacksAreMarked, BoundedRetries
  expect holds
/// A backend is stopped and started again while the answer to an old health check is in flight.
check restarted { Backends = 1, Sessions = 1, InFlight = 3, crash.total = 0 } checks Drained expect holds
/// The operator changes the number of backends. Here and in `replacement`, the bounds can stop a backend from starting,
/// so `guarded/gateway.spec` checks KeepsInstances.
check instances { Resizable = True, Sessions = 1, MaxId = 2 } checks Resized expect holds
/// A backend whose breaker has opened is replaced.
check replacement { MinScale = 1, Sessions = 1, crash.total = 0 } checks Bypassed expect holds
/// The access policy changes between requests, and outlives a crash.
check access { Restrictable = True, Managed = False, Backends = 1, Sessions = 1, MaxId = 1 }
  checks OnlyAllowedCallers, Restricted
  expect holds
check deep { InFlight = 2 }
  checks OneEffectPerKey, FallbacksAreMarked, BoundedAttempts, BoundedRetries, OneProbe, ClosedByProbe, OnlyToReady, Drained
  expect holds
