/// A candidate asks each peer in a separate action, and a follower applies one entry per action.
model LongSteps
param Peers = 4
param UpTo = 28
param Remembers = False
type Term = 0..2
message Ask { term: Term } from Candidate to Peer
message Commit { upTo: 0..30 } from Leader to Follower
network unordered capacity Peers overflow bound

process Candidate as candidate {
  volatile term: Term = 0
  volatile asked: Set<Peer> = {}
  action timeout bound term < 1 { term += 1 }
  action ask(peer in Peer) when term > 0 ∧ ¬Remembers { send Ask { term } to peer }
  action askOnce(peer in Peer) when term > 0 ∧ Remembers ∧ peer ∉ asked {
    insert peer into asked
    send Ask { term } to peer
  }
}

/// The peers never receive, which keeps the search small.
process Peer as p[1..Peers] {
  on Ask when False {}
}

process Leader as leader {
  durable told: Bool = False
  action tell when ¬told { told := True; send Commit { upTo: UpTo } to follower }
}

process Follower as follower {
  volatile committed: 0..30 = 0
  volatile applied: 0..30 = 0
  on Commit { commitUpTo(msg.upTo) }
  procedure commitUpTo(index: 0..30) {
    if index > committed ∧ index < 30 { committed := index }
  }
  action apply when applied < committed { applied += 1 }
}
terminal when True
