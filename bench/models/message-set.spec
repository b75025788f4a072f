/// Paxos as TLA+ users write it: one set of message records, and quorums as subsets.
model MessageSet
param N = 3
param B = 3
type Acc = symmetric a[1..N]
type Val = symmetric v[1..2]
type Kind = P1a | P1b | P2a | P2b
type Msg = { kind: Kind, bal: 1..B, acc: Option<Acc>, mbal: 0..B, val: Option<Val> }
state msgs: Set<Msg, 40> = {}
state maxBal: Map<Acc, 0..B> = { a: 0 for a in Acc }
state vBal: Map<Acc, 0..B> = { a: 0 for a in Acc }
state vVal: Map<Acc, Option<Val>> = { a: None for a in Acc }
define Quorums = { q for q in subsets(Acc) where 2 * len(q) > N }
action p1a(b in 1..B) { insert { kind: P1a, bal: b, acc: None, mbal: 0, val: None } into msgs }
action p1b(a in Acc, m in msgs) when m.kind = P1a ∧ m.bal > maxBal[a] {
  maxBal[a] := m.bal
  insert { kind: P1b, bal: m.bal, acc: Some(a), mbal: vBal[a], val: vVal[a] } into msgs
}
action p2a(b in 1..B, v in Val)
    when ¬(∃ m ∈ msgs: m.kind = P2a ∧ m.bal = b)
      ∧ ∃ q ∈ Quorums:
          let got = { m for m in msgs where m.kind = P1b ∧ m.bal = b ∧ m.acc.value ∈ q } in
          (∀ a ∈ q: ∃ m ∈ got: m.acc = Some(a))
          ∧ ((∀ m ∈ got: m.mbal = 0) ∨ ∃ m ∈ got: m.val = Some(v) ∧ ∀ o ∈ got: m.mbal ≥ o.mbal) {
  insert { kind: P2a, bal: b, acc: None, mbal: 0, val: Some(v) } into msgs
}
action p2b(a in Acc, m in msgs) when m.kind = P2a ∧ m.bal ≥ maxBal[a] {
  maxBal[a] := m.bal
  vBal[a] := m.bal
  vVal[a] := m.val
  insert { kind: P2b, bal: m.bal, acc: Some(a), mbal: 0, val: m.val } into msgs
}
define chosen = {
  v
  for v in Val
  where ∃ b ∈ 1..B, q ∈ Quorums: ∀ a ∈ q: { kind: P2b, bal: b, acc: Some(a), mbal: 0, val: Some(v) } ∈ msgs
}
invariant Agreement: len(chosen) ≤ 1
