use "../lease-lock.spec"

/// A proof that the lease lock has one holder, for any number of clients and requests and any length of the lease, and
/// with any crashes, loss, duplication and partitions. It assumes that clocks do not drift and clients do not pause.
///
/// A client starts its timer when it asks, and the service starts a longer one when it grants. So the client's timer
/// ends first. Until then, nothing in the network can make the service take the lock away.
model LeaseLockProof from LeaseLock
  cites "Gray & Cheriton, Leases, SOSP 1989", "§2", "§5"
  cites "分布式系统深度分析", "分布式锁"

assume Margin > 0  // otherwise both timers could end in the same tick, and the service could act first

type Remaining = Option<0..Lease-Margin>
/// The timer of the lease that c holds, and that of the lease that it has asked for.
define heldTimer(c: Client) = if c.spare = First then c.second else c.first
define askedTimer(c: Client) = if c.spare = First then c.first else c.second
define endsFirst(left: Remaining) = left ≠ None ∧ (service.lease ≠ None → left.value < service.lease.value)
/// The service knows c as the holder of t, and no message in flight can end or replace that lease.
define owns(c: Client, t: Token) =
  ∧ service.isCurrent(t) ∧ service.holder.value.client = c
  ∧ ¬inFlight(Release { token: t })
  ∧ ∀ r ∈ Request: inFlight(Acquire { request: r } from c) → r ≤ service.holder.value.request

// ------------------------------------------------------------------------------------------------ requests in flight

lemma AskersAreTiming: ∀ c ∈ Client: c.isAsking → up(c) ∧ askedTimer(c) ≠ None
lemma AcquiresWereAsked: ∀ c ∈ Client, r ∈ Request: inFlight(Acquire { request: r } from c) → r ≤ c.asked
/// The renewal that a client is waiting for shows the token that it still has.
lemma RenewalsShowTheToken: ∀ c ∈ Client, r ∈ Request, t ∈ Token:
  inFlight(Renew { request: r, token: t } from c) → r ≤ c.asked ∧ (c.isAsking ∧ r = c.asked → c.token = t ∧ t > 0)
/// An old Release cannot end a later lease, whose token is higher.
lemma ReleasesWereIssued using HoldersOwn: ∀ t ∈ Token: inFlight(Release { token: t }) → t ≤ service.token

// ------------------------------------------------------------------------------------------------------------ leases

/// A grant that its client would still accept is as good as a lease.
lemma GrantsAreGood: ∀ c ∈ Client, r ∈ Request, t ∈ Token:
  inFlight(Grant { request: r, token: t } to c)
    → r ≤ c.asked ∧ (c.isAsking ∧ r = c.asked → owns(c, t) ∧ endsFirst(askedTimer(c)))
lemma HoldersOwn using AskersAreTiming, GrantsAreGood:
  ∀ c ∈ Client: c.token > 0 → up(c) ∧ owns(c, c.token) ∧ endsFirst(heldTimer(c))

/// `noModelError` is not claimed: `Token` has room for two tokens per request, and enough duplicates use more.
proof default { drift.total = 0, crash.total = any, crash.atOnce = any, duplication.total = any, partition.total = any }
  proves OneHolder using HoldersOwn
  proves OwnToken using HoldersOwn
  proves Honoured using HoldersOwn
  proves Fenced

check default { drift.total = 0, Lease = 2, Margin = 1, crash.total = 0 } expect holds
