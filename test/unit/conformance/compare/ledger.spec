model Ledger
type Id = 1..2

message Payment { id: Id } from Payer to Bank
message Receipt { id: Id } from Bank to Payer
network unordered capacity 2 overflow drop

process Payer as payer {
  durable paid: 0..2 = 0
  action pay when paid < 2 { paid += 1; send Payment { id: 1 } to bank }
  on Receipt { }
}
process Bank as bank {
  durable booked: Set<Id> = {}
  durable balance: 0..2 = 0
  on Payment {
    if msg.id notin booked { insert msg.id into booked; balance += 1 }
    reply Receipt { id: msg.id }
  }
}
fault crash { total: 1 }
fault loss { total: 1 }
terminal when True
