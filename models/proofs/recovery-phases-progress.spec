use "../recovery-phases.spec"

/// A proof that a recovery ends, for a checkpoint of any size and any interval between checkpoints.
///
/// It needs no lemma and no rank. Once a recovery has begun, only `advance` changes the phase: it moves to a later one, or
/// leaves fewer parts to copy. So the phase eventually stops changing, although `work` may go on forever. It can stop only
/// at `Recovered`, because `advance` is fair, and is enabled until then.
model RecoveryPhasesProgress from RecoveryPhases
  cites "06-软件架构理论体系-分布式系统理论", "§3.2"

proof default { } proves Ends

check default { Interval = 4 } expect holds
