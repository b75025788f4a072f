use "../spec/objects/leased-lock.spec"

/// A lock that is lent for a time, so that a holder who has crashed does not keep it. The holder renews its lease as long as it
/// needs it. It counts from when it asked, and for `Margin` ticks less than the service does: while its clock loses less than
/// that, there is one holder at most.
///
/// That does not protect any data: a holder may be paused, and what it has sent may be late. So each holder gets a larger
/// fencing token than the one before, and storage refuses a token once it has seen a larger one. This needs no clock.
model LeaseLock
  cites "分布式系统深度分析", "分布式锁"
  cites "Gray & Cheriton, Leases, SOSP 1989", "§2", "§3.1", "§5"
  cites "Burrows, The Chubby lock service, OSDI 2006", "§2.4", "§2.8"
  cites "Kleppmann, How to do distributed locking, 2016"

param Clients = 2
param Lease = 4
param Margin = 2
param Fencing = True
param Pauses = 0
/// Requests of all clients together.
param MaxAsks = 2
param InFlight = 2
assume Margin < Lease

type Request = 0..MaxAsks
/// 0 is no token. A request that is doubled may use up two.
type Token = 0..2*MaxAsks

message Acquire { request: Request } from Client to Service
message Renew { request: Request, token: Token } from Client to Service
message Release { token: Token } from Client to Service
message Grant { request: Request, token: Token } from Service to Client
/// A read or a write.
message Access { token: Token } from Client to Storage

network unordered capacity InFlight overflow drop  // what does not fit is lost

/// What the service and the storage decide, when they decide it.
history ops: LeasedLock by Client

process Service as service {
  /// With the request by which it has acquired the lock.
  durable holder: Option<{ client: Client, request: Request }> = None
  durable token: Token = 0
  volatile timer lease: 0..Lease

  /// A holder that asks anew has missed its grant, or given it up. Who is not answered asks again.
  on Acquire from client {
    if holder = None ∨ (holder.value.client = client ∧ holder.value.request < msg.request) {
      holder := Some({ client: client, request: msg.request })
      token += 1
      invoke ops.acquire() by client
      respond ops with token by client
      grant(client, msg.request)
    }
  }
  on Renew from client { if isCurrent(msg.token) { grant(client, msg.request) } }
  on Release { if isCurrent(msg.token) { free(); wasReturned := True } }
  /// Not urgent: a slow clock does no harm here.
  action expire when expired(lease) { free() }
  /// Gray & Cheriton, §2: nobody knows how much of the lease is left, so all of it is.
  on restart { if holder ≠ None { start lease } }

  define isCurrent(shown: Token) = holder ≠ None ∧ shown = token
  procedure grant(client: Client, request: Request) { start lease; send Grant { request, token } to client }
  procedure free() { holder := None; stop lease }
}

process Client as c[1..Clients] {
  durable asked: Request = 0
  volatile isAsking: Bool = False
  volatile token: Token = 0
  /// A lease that is asked for overlaps the one that is held, so two timers take turns. `spare` is for the next request.
  volatile timer first: 0..Lease-Margin
  volatile timer second: 0..Lease-Margin
  volatile spare: First | Second = First

  action ask bound asks < MaxAsks {
    asked += 1
    asks += 1
    isAsking := True
    if spare = First { start first } else { start second }
    if token = 0 { send Acquire { request: asked } to service } else { send Renew { request: asked, token } to service }
  }
  on Grant {
    if isAsking ∧ msg.request = asked {
      isAsking := False
      token := msg.token
      if spare = First { spare := Second; stop second } else { spare := First; stop first }
    }
  }
  action access when token > 0 { send Access { token } to storage }
  urgent action lapse when expired(first) ∨ expired(second) { forget() }
  /// It need not say so: that is also what a fast clock comes to.
  action release when token > 0 ∨ isAsking {
    pick tells in Bool
    if tells ∧ token > 0 { send Release { token } to service }
    forget()
  }

  procedure forget() { isAsking := False; token := 0; spare := First; stop first; stop second }
}

process Storage as storage {
  durable highest: Token = 0

  on Access from client {
    let isAdmitted = Fencing → msg.token ≥ highest
    invoke ops.write(msg.token) by client
    respond ops with isAdmitted by client
    if isAdmitted { highest := msg.token }
  }
}

state asks: Request = 0
ghost wasReturned: Bool = False

/// A service whose clock is fast is the same as clients whose clocks are slow.
fault drift { of: Client, total: 1 }
fault pause { of: Client, total: Pauses }
fault crash { total: 1 }
fault loss
fault duplication { total: 0 }
fault partition { total: 0 }

invariant OneHolder: ∀ a, b ∈ Client: a.token > 0 ∧ b.token > 0 → a = b
/// Nobody's lease is ended behind its back.
invariant Honoured: ∀ c ∈ Client: c.token > 0 → service.isCurrent(c.token)
/// Holders use the storage one after the other: none comes back between the accesses of a later one.
step invariant Fenced: storage.highest ≥ old(storage.highest)
invariant OwnToken: ∀ a, b ∈ Client: a.token > 0 ∧ a.token = b.token → a = b
invariant Linearizable: linearizable(ops)
/// Gray & Cheriton, §5: once nobody asks any more, as within any bounds, the lock is free again, whoever has crashed with it.
property Freed: ◇ □ up(service) → ◇ □ service.holder = None
fair weak Service.expire, Client.lapse, resume

reachable Renewed: ∃ c ∈ Client: c.token > 0 ∧ c.spare = First
reachable HandedOn: storage.highest = 2
reachable Returned: wasReturned
terminal when True

check default { } expect holds
check longer { MaxAsks = 3, Lease = 2, Margin = 1, drift.total = 0, crash.total = 0, duplication.total = 1 }
  checks OneHolder, Honoured, Fenced
  expect holds
/// A clock loses as much as the margin.
check drifts { drift.total = 2, crash.total = 0 } checks OneHolder expect violates OneHolder
check paused { Pauses = 1, drift.total = 0, crash.total = 0 } checks OneHolder expect violates OneHolder
check fenced { Pauses = 1, MaxAsks = 3, InFlight = 1, Lease = 2, Margin = 1, crash.total = 0 }
  checks Fenced, OwnToken, Linearizable
  expect holds
/// Perfect clocks are not enough.
check unfenced { Fencing = False, drift.total = 0, crash.total = 0 } checks Fenced expect violates Fenced
check deep { MaxAsks = 3, InFlight = 3 } checks OneHolder, Honoured, Fenced expect holds
