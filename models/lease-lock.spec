use "../spec/objects/leased-lock.spec"

/// A lock with leases, so that a crashed holder does not keep it forever. The holder renews its lease for as long as it
/// needs the lock. It measures the lease from the time of its request and gives it up `Margin` ticks earlier than the
/// service does. As long as its clock falls behind by less than that margin, there is at most one holder.
///
/// Leases alone do not protect data, because a holder may be paused or its messages delayed. Each holder therefore gets a higher
/// fencing token than the last, and storage rejects any token lower than the highest it has seen. Fencing needs no clocks.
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
/// The total number of requests across all clients.
param MaxAsks = 2
param InFlight = 2
assume Margin < Lease

type Request = 0..MaxAsks
/// A fencing token; 0 means none. A duplicated request may consume two tokens.
type Token = 0..2*MaxAsks

message Acquire { request: Request } from Client to Service
message Renew { request: Request, token: Token } from Client to Service
message Release { token: Token } from Client to Service
message Grant { request: Request, token: Token } from Service to Client
/// A read or a write of the protected storage.
message Access { token: Token } from Client to Storage

network unordered capacity InFlight overflow drop  // messages beyond the capacity are lost

/// Operations are recorded at the moment the service or the storage handles them.
history ops: LeasedLock by Client

process Service as service {
  /// The current holder, and the request with which it acquired the lock.
  durable holder: Option<{ client: Client, request: Request }> = None
  durable token: Token = 0
  volatile timer lease: 0..Lease

  /// A new request from the holder means that it missed or abandoned its grant. Other requests are ignored, and clients retry.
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
  /// Expiry is not urgent, because a slow clock at the service is safe.
  action expire when expired(lease) { free() }
  /// Gray & Cheriton, §2: after a restart the remaining lease time is unknown, so the service assumes a full term.
  on restart { if holder ≠ None { start lease } }

  define isCurrent(shown: Token) = holder ≠ None ∧ shown = token
  procedure grant(client: Client, request: Request) { start lease; send Grant { request, token } to client }
  procedure free() { holder := None; stop lease }
}

process Client as c[1..Clients] {
  durable asked: Request = 0
  volatile isAsking: Bool = False
  volatile token: Token = 0
  /// A requested lease overlaps the current one, so the client alternates two timers. `spare` names the one for the next request.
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
  /// A client may give up the lock without notifying the service. This also models a client with a fast clock.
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

/// Only client clocks drift: a fast clock at the service is equivalent to slow clocks at the clients.
fault drift { of: Client, total: 1 }
fault pause { of: Client, total: Pauses }
fault crash { total: 1 }
fault loss
fault duplication { total: 0 }
fault partition { total: 0 }

invariant OneHolder: ∀ a, b ∈ Client: a.token > 0 ∧ b.token > 0 → a = b
/// The service never ends a lease while the client still believes that it holds it.
invariant Honoured: ∀ c ∈ Client: c.token > 0 → service.isCurrent(c.token)
/// Holders access the storage in token order: an earlier holder is never admitted after a later one.
step invariant Fenced: storage.highest ≥ old(storage.highest)
invariant OwnToken: ∀ a, b ∈ Client: a.token > 0 ∧ a.token = b.token → a = b
invariant Linearizable: linearizable(ops)
/// Gray & Cheriton, §5: once requests stop (as they must in a bounded model), the lock is freed even if its holder crashed.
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
/// A client's clock falls behind by the full margin.
check drifts { drift.total = 2, crash.total = 0 } checks OneHolder expect violates OneHolder
check paused { Pauses = 1, drift.total = 0, crash.total = 0 } checks OneHolder expect violates OneHolder
check fenced { Pauses = 1, MaxAsks = 3, InFlight = 1, Lease = 2, Margin = 1, crash.total = 0 }
  checks Fenced, OwnToken, Linearizable
  expect holds
/// Without fencing, even perfect clocks do not protect the storage.
check unfenced { Fencing = False, drift.total = 0, crash.total = 0 } checks Fenced expect violates Fenced
check deep { MaxAsks = 3, InFlight = 3 } checks OneHolder, Honoured, Fenced expect holds
