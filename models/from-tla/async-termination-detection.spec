/// The abstract specification of termination detection with asynchronous messages. Translated from
/// AsyncTerminationDetection.tla, with the same states and transitions under the state constraint of its configuration.
model AsyncTerminationDetection
  cites "AsyncTerminationDetection.tla", "tlaplus/Examples, specifications/ewd998"

// CONSTANT N
param N = 4
param MostPending = 3
assume N > 0

// Replaces TypeOK. The range exceeds the constraint by one, because states just outside it are generated but not explored.
type Count = 0..MostPending+1

process Node as n[1..N] {
  shared active: Bool in {False, True}
  shared pending: Count = 0

  // Terminate(i): termination may or may not be detected in the same step, so the set has one or two values
  action terminate when active {
    active := False
    pick detection in {detected, terminated}
    detected := detection
  }

  // SendMsg(i, j), where j may equal i
  action sendMessage(j in Node) when active { j.pending += 1 }

  // RcvMsg(i)
  action receive when pending > 0 {
    active := True
    pending -= 1
  }
}

// terminationDetected \in {FALSE, terminated}. Global state is initialized before process fields and cannot depend on
// them, so `initially` filters the initial states down to those of the module.
state detected: Bool in {False, True}
initially detected → terminated

define terminated = ∀ n ∈ Node: ¬n.active ∧ n.pending = 0

// DetectTermination
action detect when terminated { detected := True }
fair weak detect

// StateConstraint
constraint ∀ n ∈ Node: n.pending ≤ MostPending

invariant Safe: detected → terminated

// Quiescence, as the module's QuiescenceAsActionInv
step invariant Quiescence: old(terminated) → terminated

property Live: terminated ⇝ detected

check default { } expect holds, states 4097, transitions 53271
