use "recovery.spec"
use "recovery-phases.spec"

/// The unchanged steps of `recovery.spec`, under the assumptions of `recovery-timed.spec`: one of two members is replaced by an
/// empty replica, and nothing else fails.
model Failover from Recovery
  cites "06-软件架构理论体系-分布式系统理论", "§3.2"

assume Replicas = 2 ∧ Copies = 2 ∧ Wipes = 1

define emptied = if count(id in Disk where sent(Register { disk: id } from r1)) > 1 then r1 else r2
define survivor = if emptied = r1 then r2 else r1
define isAdmitted = survivor.config.members[emptied] = emptied.disk
define isFollowing = emptied.epoch = survivor.epoch ∧ emptied.verified

/// Only a failed member is suspected.
constraint emptied.proposal = None ∧ (wipes = 0 → survivor.proposal = None)
/// The failure hits a member. By the time it is detected, its acknowledgements have arrived and the log has been truncated.
constraint
  wipes > 0
    → ∧ survivor.epoch > 0 ∧ (survivor.epoch = 1 → ¬isAdmitted)
      ∧ survivor.truncated = survivor.checkpointed
      ∧ isAdmitted
        ∨ ∀ p ∈ Position:
            sent(Ack { epoch: survivor.epoch, disk: survivor.config.members[emptied].value, position: p })
              → p ≤ survivor.acked[emptied]

type Phase = Serving | Promoting | Copying(parts: 1..Parts) | Fetching | Replaying | Admitting | Verifying | Recovered

/// A replica replays records in the step that receives them or their commit, so `Replaying` does not occur.
define phase: Phase =
  if wipes = 0
    then Serving
    else if ¬survivor.isPrimary
           then (if survivor.proposal = None then Serving else Promoting)
           else if isAdmitted
                  then (if isFollowing then Recovered else Verifying)
                  else if isFollowing ∧ emptied.end ≥ survivor.committed ∨ survivor.proposal ≠ None
                         then Admitting
                         else if emptied.trusted < survivor.truncated
                                then Copying(Parts - len(emptied.staged))
                                else Fetching

refines RecoveryPhases with { phase = phase, backlog = survivor.committed - survivor.checkpointed }

reachable CopiesLastPart: phase = Copying(1) ∧ survivor = r2
reachable Recovers: phase = Recovered ∧ emptied.checkpointed > 0

/// `Parts` and `Interval` are those of `check cluster recovery`. Checkpoints are written on request.
check default { Parts = 4, Interval = 32, Epochs = 3 } checks RecoveryPhases, CopiesLastPart, Recovers expect holds
