/// Any voter may ask the others for support, and wins with a majority.
model Ballot

param Voters = 3
param Loud = False
assume Voters < 7

message Ask from Voter to Voter
message Yes from Voter to Voter
network unordered capacity 1 each

process Voter as v[1..Voters] {
  volatile asked: Bool = False
  volatile votes: Set<Voter> = {}
  volatile won: Bool = False

  action ask when ¬asked {
    asked := True
    for peer in Voter where peer ≠ self { send Ask to peer }
  }
  on Ask { reply Yes }
  on Yes from peer {
    votes := votes ∪ {peer}
    won := 2 * (len(votes) + 1) > Voters
  }
}

invariant Quiet: Loud ⇒ ∀ v in Voter: ¬v.won
