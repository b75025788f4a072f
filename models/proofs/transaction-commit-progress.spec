use "../transaction-commit.spec"

/// A proof that every resource manager of transaction commit decides, for any number of them.
///
/// It needs no lemma and no rank. A vote only moves forward, so the votes eventually stop changing. But an undecided
/// resource manager can abort while none has committed. Once one has, none has aborted (`Consistent`), so all can prepare
/// and then commit. Under fairness, the votes therefore stop changing only when all have decided.
model TCommitProgress from TCommit
  cites "Gray & Lamport, TODS 2006", "§2"

proof default { } proves Decided, deadlock, Consistent

check default { } expect holds
