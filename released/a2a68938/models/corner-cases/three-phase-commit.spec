use "../three-phase-commit.spec"

/// Three-phase commit (`three-phase-commit.spec`), with a configuration for rules that matter only if every site fails.
model ThreePhaseCornerCases from ThreePhase

/// Total failure can block the protocol, but it stays safe: a restarted site does not decide for the others, even if
/// they are all down, because they may have decided without it.
check default { crash.total = 3 } checks Atomicity, Consent, Durability, NobodyIsAhead expect holds
