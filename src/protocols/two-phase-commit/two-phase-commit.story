# The two-phase commit implementation conforms to its model, even when processes crash in the middle of a step.

$ check compare two-phase-commit --set Managers=1
| ✓ two-phase-commit conforms to TwoPhase (recovers) in every state within these
|   limits  0.0 s
|   checked   the state and the messages after each of 220 steps of the code
|             satisfies its contract · reaches its goal
|             8 properties of the model: Atomicity, Consent, Durability and 5 more
|   within    Managers=1 · at most 2 crashes
|   left out  Termination, TCommit: temporal, so check the model itself
|             the named searches: this run has settings of its own
exit 0

# In this model the coordinator never gives up, but in the code it times out. The report shows the step, the guard that
# blocks it with its values, and what to change in the code or the model. The trace is saved as a test.

-- patient.spec --
model TwoPhase
param Managers = 1
type Vote = Working | Prepared | Committed | Aborted
type Decision = Open | Committed | Aborted
message Ready from ResourceManager to Coordinator
message Commit from Coordinator to ResourceManager
message Abort from Coordinator to ResourceManager
network set
process Coordinator as coordinator {
  durable committed: Bool = False
  volatile decision: Decision = if committed then Committed else Open
  volatile prepared: Set<ResourceManager> = {}
  on Ready from manager when decision = Open { insert manager into prepared }
  action commit when decision = Open ∧ prepared = ResourceManager {
    committed := True
    decision := Committed
    broadcast Commit
  }
  action abort when decision = Open ∧ prepared = {} {
    decision := Aborted
    broadcast Abort
  }
}
process ResourceManager as r[1..Managers] {
  durable vote: Vote = Working
  action prepare when vote = Working {
    vote := Prepared
    send Ready to coordinator
  }
  action chooseToAbort when vote = Working { vote := Aborted }
  on Commit { vote := Committed }
  on Abort { vote := Aborted }
}
terminal when True
--

$ check compare two-phase-commit --model patient.spec --config default --set Managers=2 --test-out again.test.ts
| ✗ the code takes a step that the model does not allow    4 steps, shortest
|   can't  commit: prepared = ResourceManager is false, where prepared = {r1}
|          (line 14)
|   can't  abort: prepared = {} is false, where prepared = {r1}   (line 19)
|   differ
|     variable              the code                                    the model
|     coordinator.decision  Aborted                                     Open
|     messages in flight    coordinator→r1 Abort, coordinator→r2 Abort  no others
|   #  who          what happens            model     what changed, messages
|   1  coordinator  starts                  –
|   2  r1           input prepare           prepare   vote: Working → Prepared
|                                                     r1 ─Ready→ coordinator
|                                                     r1 ─outcome { outcome:
|                                                       "Prepared" }→ application
|   3  coordinator  receives Ready from r1  on Ready  prepared: + r1
|   4  coordinator  input patience          –         decision: Open → Aborted
|                                                     coordinator ─Abort→ r1, r2
|   code   if the model is right: `step` of Coordinator must leave
|          coordinator.decision unchanged on patience
|   model  if the code is right: Coordinator needs an action that does this;
|          decision is written by `decision := Committed` in commit (line 16),
|          `decision := Aborted` in abort (line 20)
|   within    Managers=2 · no faults
|   0.0 s
|   test saved to again.test.ts
|
| ✗ two-phase-commit does not conform to TwoPhase: the code takes a step that the
|   model does not allow
|   next      repeat it:
|             check compare two-phase-commit --model patient.spec --config default --set Managers=2
exit 12
$ cat again.test.ts
| /**
|  * Saved by Lockstep. This test fails until the code is fixed:
|  *
|  * ✗ the code takes a step that the model does not allow    4 steps, shortest
|  *   can't  commit: prepared = ResourceManager is false, where prepared = {r1}   (line 14)
|  *   can't  abort: prepared = {} is false, where prepared = {r1}   (line 19)
|  *   differ
|  *     variable              the code                                    the model
|  *     coordinator.decision  Aborted                                     Open
|  *     messages in flight    coordinator→r1 Abort, coordinator→r2 Abort  no others
|  *   #  who          what happens            model     what changed, messages
|  *   1  coordinator  starts                  –
|  *   2  r1           input prepare           prepare   vote: Working → Prepared
|  *                                                     r1 ─Ready→ coordinator
|  *                                                     r1 ─outcome { outcome: "Prepared" }→ application
|  *   3  coordinator  receives Ready from r1  on Ready  prepared: + r1
|  *   4  coordinator  input patience          –         decision: Open → Aborted
|  *                                                     coordinator ─Abort→ r1, r2
|  *   code   if the model is right: `step` of Coordinator must leave coordinator.decision unchanged on
|  *          patience
|  *   model  if the code is right: Coordinator needs an action that does this; decision is written by
|  *          `decision := Committed` in commit (line 16), `decision := Aborted` in abort (line 20)
|  *   within    Managers=2 · no faults
|  *   0.0 s
|  *
|  * ✗ two-phase-commit does not conform to TwoPhase: the code takes a step that the model does not allow
|  *   next      repeat it:
|  *             check compare two-phase-commit --model patient.spec --config default --set Managers=2
|  */
| import { lockstep } from "lockstep";
| import { test } from "vitest";
| import definition from "lockstep/protocols/two-phase-commit";
|
| test("the code takes a step that the model does not allow", () =>
|   lockstep({ ...definition, model: "./patient.spec" }, {}, {
|     config: "default",
|     set: {"Managers":"2"},
|     replayFormat: "lockstep/replay/2",
|     replay: [
|       "coordinator: start",
|       "r1: prepare from application",
|       "coordinator: Ready from r1",
|       "coordinator: patience",
|     ],
|   }));
exit 0

# In this model votes are not durable. It diverges from the code after a crash in the middle of a step.

-- forgetful.spec --
model TwoPhase
param Managers = 1
type Vote = Working | Prepared | Committed | Aborted
type Decision = Open | Committed | Aborted
message Ready from ResourceManager to Coordinator
message Commit from Coordinator to ResourceManager
message Abort from Coordinator to ResourceManager
network set
process Coordinator as coordinator {
  durable committed: Bool = False
  volatile decision: Decision = if committed then Committed else Open
  volatile prepared: Set<ResourceManager> = {}
  on Ready from manager when decision = Open { insert manager into prepared }
  action commit when decision = Open ∧ prepared = ResourceManager {
    committed := True
    decision := Committed
    broadcast Commit
  }
  action abort when decision = Open {
    decision := Aborted
    broadcast Abort
  }
}
process ResourceManager as r[1..Managers] {
  volatile vote: Vote = Working
  action prepare when vote = Working {
    vote := Prepared
    send Ready to coordinator
  }
  action chooseToAbort when vote = Working { vote := Aborted }
  on Commit { vote := Committed }
  on Abort { vote := Aborted }
}
fault crash { of: ResourceManager, total: 1 }
terminal when True
--

$ check compare two-phase-commit --model forgetful.spec --config default
| ✗ the code takes a step that the model does not allow    1 step, shortest
|   differ
|     variable  the code  the model
|     r1.vote   Prepared  Working
|   #  who  what happens                model            what changed, messages
|   1  r1   input prepare, crashes      prepare · crash  vote: Working → Prepared
|             after 1 of 3 writes and
|             messages
|   code   if the model is right: `recover` of ResourceManager must set vote to
|          Working given the disk's contents
|   model  if the code is right: vote must survive a crash, or start as Prepared:
|          `volatile vote` (line 25)
|   within    Managers=1 · at most 1 crash (only ResourceManager)
|   0.0 s
|
| ✗ two-phase-commit does not conform to TwoPhase: the code takes a step that the
|   model does not allow
|   next      repeat it:
|             check compare two-phase-commit --model forgetful.spec --config default
exit 12

# The model has a variable that the code lacks.

-- timed.spec --
model TwoPhase
message Ready from ResourceManager to Coordinator
network set
process Coordinator as coordinator {
  durable committed: Bool = False
  volatile decided: Bool = False
  on Ready { committed := decided }
}
process ResourceManager as r[1..1] {
  action prepare { send Ready to coordinator }
}
--

$ check compare two-phase-commit --model timed.spec --config default
| ✗ the code starts in a state that the model does not allow    0 steps, shortest
|   differ
|     variable             the code                                      the model
|     coordinator.decided  nothing where the model expects true or       False
|                            false
|   in the initial state
|   code   if the model is right: the state of Coordinator must have a field
|          decided of the model's type, or compute it in `shows`
|   model  if the code is right: change the type of `volatile decided` (line 6),
|          or remove it if the code has no such variable
|   within    no faults
|   0.0 s
|
| ✗ two-phase-commit does not conform to TwoPhase: the code starts in a state that
|   the model does not allow
|   next      repeat it:
|             check compare two-phase-commit --model timed.spec --config default
exit 12

# Other runs that end without a verdict.

$ check compare two-phase-commit --config partitioned
| ✓ two-phase-commit conforms to TwoPhase (partitioned) in every state within
|   these limits  0.0 s
|   checked   the state and the messages after each of 11,148 steps of the code
|             satisfies its contract · reaches its goal
|             8 properties of the model: Atomicity, Consent, Durability and 5 more
|   within    Managers=3 · at most 1 two-sided partition
|   left out  Termination, TCommit: temporal, so check the model itself
|             the named searches: this run has settings of its own
exit 0
$ check compare two-phase-commit --search small --max-states 100 --quiet
| ? the check of two-phase-commit against TwoPhase (recovers) is inconclusive: the
|   `--max-states` limit on product states was reached; no violation found so far
|   0.0 s
|   checked   the state and the messages after each of 111 steps of the code
|   within    Managers=3 · at most 2 crashes
|   left out  never taken: commit, on Ready, on Commit, on Abort
|             never reached: EveryoneCommits, EveryoneAborts
|   next      raise the limit that was reached, or check smaller sizes
exit 3
$ check compare two-phase
! error[usage] cannot find the protocol `two-phase`
!   hint     name the folder of a protocol, or a bundled protocol:
!            byzantine-generals, chain-replication, channel, conflict-resolution,
!            failure-detector, gateway, jobs, key-value-store, lease-lock,
!            multi-paxos, multi-primary, optimistic-transactions, paxos, pbft,
!            pn-counter, primary-backup, quorum-replication, raft,
!            raft-compaction, raft-membership, recovery, registry, saga,
!            sharded-store, stream, three-phase-commit, two-phase-commit,
!            vector-clocks, zab
exit 151
$ check compare two-phase-commit --model nowhere.spec
! error[usage] `nowhere.spec` has no model
exit 151
$ check compare two-phase-commit --set Foo=1
! command line error[unknown-parameter] unknown parameter `Foo`
!   --set Foo=1
!         ^^^^^
!   expected Managers
exit 151
