model Messages
message Ask  { amount: 1..2 } from Client to Server
message Done                  from Server to Client
network unordered capacity 2

process Server as server {
  durable given: 0..4 = 0
  on Ask from client when given + msg.amount ≤ 2 {     // `msg` has the fields, `from` names the sender
    given += msg.amount
    reply Done                                         // to the sender
  }
  on Ask when given + msg.amount > 2 { }                // received and ignored
}
process Client as c[1..2] {
  durable asked: Bool = False
  action ask(amount in 1..2) when ¬asked {
    asked := True
    send Ask { amount } to server                      // short for { amount: amount }
  }
  on Done { }
}
terminal when ∀ c ∈ Client: c.asked
invariant Limit: server.given ≤ 2
