model Orders

param Count = 2
type Id = 1..Count
type Status = New | Placed | Paid | Shipped | Cancelled

message Dispatch { id: Id, items: 1..2 } from Shop to Warehouse
network unordered capacity 2

process Shop as shop {
  durable status: Map<Id, Status> = { id: New for id in Id }
  durable items: Map<Id, 0..2> = { id: 0 for id in Id }
  durable stock: 0..3 = 3
  durable charged: Set<Id> = {}
  durable refunds: 0..2 = 0

  action place(id in Id, count in 1..2) when status[id] = New and count <= stock {
    status[id] := Placed
    items[id] := count
    stock -= count
  }
  action pay(id in Id) when status[id] = Placed { status[id] := Paid; insert id into charged }
  action ship(id in Id) when status[id] = Paid {
    status[id] := Shipped
    send Dispatch { id: id, items: items[id] } to warehouse
  }
  action cancel(id in Id) when status[id] in {Placed, Paid} { status[id] := Cancelled; stock += items[id] }
  action refund(id in charged) when status[id] = Cancelled { remove id from charged; refunds += 1 }
}

process Warehouse as warehouse {
  durable packed: 0..3 = 0
  on Dispatch { packed += msg.items }
}

invariant ShippedIsPaid: forall id in Id: shop.status[id] = Shipped => id in shop.charged
terminal when True
