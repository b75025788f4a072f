use "./commit.spec"

/// A proof of MyCommit, with lemmas that `lockstep prove` found.
model MyCommitProof from MyCommit

lemma Lemma1: sent(Commit) → coordinator.committed

proof default { } proves Logged using Lemma1

check default { Managers = 2 } checks Logged, Lemma1 expect holds
