use "./votes.spec"

/// A proof of Votes, with lemmas that `lockstep prove` found.
model VotesProof from Votes

lemma Lemma1: ∀ i ∈ 1..MaxTerm, n ∈ Node: sent(Vote { term: i } from n) → i ≤ n.term
lemma Lemma2: ∀ p, q ∈ Node, i ∈ 1..MaxTerm: q ∈ p.votes ∧ p.term = i → sent(Vote { term: i } from q to p)
lemma Lemma3 using Lemma1:
  ∀ i ∈ 1..MaxTerm, p, q, r ∈ Node: sent(Vote { term: i } from p to q) ∧ sent(Vote { term: i } from p to r) → q = r

proof default { crash.total = any }

check default { crash.total = 1 } checks OneLeader, Lemma1, Lemma2, Lemma3 expect holds
