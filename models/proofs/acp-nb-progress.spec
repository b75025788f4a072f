use "../from-tla/acp-nb.spec"

/// A proof that non-blocking atomic commitment does not block: every participant decides or crashes, for any number of
/// them, even if the coordinator crashes for good.
///
/// Each request, vote, relay and crash happens at most once, so all eventually stop. Suppose that a live participant is
/// then still undecided. A live coordinator would have decided and told it. A live participant that had been told would
/// have forwarded the decision to it. So the coordinator is dead and no live participant has been told, which is when
/// `abortOnTimeout` is enabled.
model ACP_NBProgress from ACP_NB
  cites "Babaoğlu & Toueg, Non-Blocking Atomic Commitment, 1993"

/// The guards read `alive`, and the property reads `faulty`.
lemma DeadAreFaulty: ∀ i ∈ Participant: ¬i.alive → i.faulty

/// The participants whose decision `decide` would change. That action stays enabled after a decision, so the proof needs a
/// reason why decisions stop changing: once nothing more is forwarded, this set can only shrink.
define unsettled = { i for i in Participant where i.decision ≠ (if i.forwarded[i] = Commit then Commit else Abort) }

proof default { } proves AC5 decreases unsettled

check default { } expect holds
