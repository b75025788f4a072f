/// A coordinator starts all workers, and waits until a counter is 0.
model WaitGroup
param Workers = 3
state phase: Setup | Running | Joined = Setup
state pending: 0..Workers = 0
action start when phase = Setup { phase := Running; pending := Workers }
action join when phase = Running ∧ pending = 0 { phase := Joined }
process Worker as w[1..Workers] {
  durable finished: Bool = False
  action finish when phase = Running ∧ ¬finished { finished := True; pending -= 1 }
}
invariant AllFinished: phase = Joined → ∀ w ∈ Worker: w.finished
terminal when True
