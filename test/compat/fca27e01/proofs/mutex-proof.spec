use "./mutex.spec"

/// A proof of Mutex, with lemmas that `lockstep prove` found.
model MutexProof from Mutex

lemma Lemma1 using Exclusive: ∀ w ∈ Worker: w.busy → ¬free

proof default { }

check default { } checks Exclusive, Lemma1 expect holds
