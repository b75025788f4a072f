model SetNetwork
message Vote { yes: Bool } from Voter to Counter
network set
process Voter as v[1..2] {
  durable voted: Bool = False
  action vote(yes in Bool) when ¬voted { voted := True; send Vote { yes } to counter }
}
process Counter as counter {
  durable agreed: Bool = False
  action agree when ∀ v ∈ Voter: sent(Vote { yes: True } from v) { agreed := True }
}
invariant Asked: counter.agreed → ∀ v ∈ Voter: v.voted
terminal when True
