use "../three-phase-commit.spec"

/// Three-phase commit (`three-phase-commit.spec`) with a termination protocol that has no first phase: the backup coordinator
/// applies the decision rule to its own state, and does not move the others to that state before. If the backup fails after it
/// has decided, the next one decides by a state of its own, which may be another. Skeen (1981) has the first phase for that.
model BackupDecidesAtOnce from ThreePhase
  cites "Skeen, Nonblocking Commit Protocols, SIGMOD 1981", "termination protocols"

process Site {
  /// The bug: it does not wait until the others are in its state. The decision rule for backup coordinators: who is in p commits,
  /// because somebody may have; who is in w or q aborts, because nobody can.
  replace action terminate when self ≠ s1 ∧ leads ∧ ¬decided { decide(phase = Prepared) }
}

check default { } expect violates Atomicity
