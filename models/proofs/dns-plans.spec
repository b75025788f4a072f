use "../dns-plans.spec"

/// A proof that the clean-up never deletes the active DNS plan, for any number of enactors and plans.
///
/// The active plan only grows, because Route 53 checks that as it applies a plan. An enactor cleans up only after its
/// plan or a newer one became active, so it deletes only plans that can never be active again.
model DnsPlansProof from DnsPlans

assume Kept ≥ 0  // a negative value would delete the plan that was just applied

/// The number of messages that carry an enactor's current attempt forward.
define pending(e: Enactor) = copies(Read from e) + copies(Active to e) + copies(Apply from e) + copies(Applied to e)

/// An enactor waits for each reply, so no message belongs to an earlier attempt.
lemma OneAtATime: ∀ e ∈ Enactor: pending(e) ≤ (if e.working = None then 0 else 1)
lemma AppliesItsPlan using OneAtATime: ∀ e ∈ Enactor, p ∈ Plan: inFlight(Apply { plan: p } from e) → e.working = Some(p)
lemma AppliedIsReached using OneAtATime, AppliesItsPlan:
  ∀ e ∈ Enactor: inFlight(Applied to e) → e.working ≠ None ∧ e.working.value ≤ dns.active
lemma CleansBehind using AppliedIsReached: ∀ p ∈ Plan: inFlight(CleanUp { plan: p }) → p ≤ dns.active
lemma DeletedAreOlder using CleansBehind: ∀ p ∈ dns.deleted: p < dns.active

proof default { }
  proves Resolves using DeletedAreOlder
  proves noModelError

check default { Enactors = 2 } expect holds
