// Bidders send rising bids, and the house accepts each one that beats the best.
// There is at most one winner, whose price is no lower than any accepted bid.
model OnlineAuction
param Bidders = 2
param MaxPrice = 2
assume Bidders >= 1 and MaxPrice >= 1
type Price = 0..MaxPrice
message Bid { amount: Price } from Bidder to House
message Outcome { ok: Bool } from House to Bidder
message Won { amount: Price } from House to Bidder
network unordered capacity Bidders + 1

process House as house {
  durable phase: Open | Closed | Settled = Open
  durable best: Price = 0
  durable leader: Option<Bidder> = None
  on Bid from b {
    let ok = phase = Open and msg.amount > best
    if ok { best := msg.amount; leader := Some(b) }
    reply Outcome { ok }
  }
  action close when phase = Open { phase := Closed }
  action settle when phase = Closed {
    if leader is Some { send Won { amount: best } to leader.value }
    phase := Settled
  }
}

process Bidder as bidder[1..Bidders] {
  durable waiting: Bool = False
  durable offer: Price = 0
  durable accepted: Price = 0
  durable owes: Price = 0
  action bid(amount in Price) when not waiting and amount > offer {
    offer := amount
    waiting := True
    send Bid { amount } to house
  }
  on Outcome {
    waiting := False
    if msg.ok { accepted := offer }
  }
  on Won { owes := msg.amount }
}

invariant OneWinner: forall a, b in Bidder: a.owes > 0 and b.owes > 0 => a = b
invariant HighestWins: forall a, b in Bidder: a.owes > 0 => a.owes >= b.accepted
terminal when house.phase = Settled
