model Mutex
param Workers = 2

state free: Bool = True
process Worker as w[1..Workers] {
  durable busy: Bool = False
  action enter when free { free := False; busy := True }
  action leave when busy { busy := False; free := True }
}
invariant Exclusive: ∀ p, q ∈ Worker: p.busy ∧ q.busy → p = q
