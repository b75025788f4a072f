use "../three-phase-commit.spec"

/// Three-phase commit (`three-phase-commit.spec`) without the first phase of Skeen's termination protocol (1981). The
/// backup coordinator applies the decision rule to its own state without first moving the other sites to that state. If
/// it crashes after deciding, the next backup may be in a different state and reach the opposite decision.
model BackupDecidesAtOnce from ThreePhase
  cites "Skeen, Nonblocking Commit Protocols, SIGMOD 1981", "termination protocols"

process Site {
  /// The bug: the backup decides without waiting for the other sites to adopt its state. The decision rule is to commit
  /// in state p, because some site may have committed, and to abort in w or q, because no site can have.
  replace action terminate when self ≠ s1 ∧ leads ∧ ¬decided { decide(phase = Prepared) }
}

check default { } expect violates Atomicity
