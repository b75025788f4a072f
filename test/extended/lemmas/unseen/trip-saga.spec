// A trip is booked one supplier at a time, and undone in reverse if one refuses.
// A confirmed trip has every booking, and a failed trip has none.
model TripSaga
param Legs = 2
assume Legs >= 1
message Book from Agency to Supplier
message Answer { ok: Bool } from Supplier to Agency
message Cancel from Agency to Supplier
message Cancelled from Supplier to Agency
network unordered capacity 2

process Agency as agency {
  durable status: New | Booking | Undoing | Confirmed | Failed = New
  durable leg: 1..Legs = 1
  action begin when status = New {
    status := Booking
    send Book to Supplier[leg]
  }
  on Answer when msg.ok {
    if leg = Legs { status := Confirmed } else {
      leg += 1
      send Book to Supplier[leg]
    }
  }
  on Answer when not msg.ok { undo() }
  on Cancelled { undo() }
  procedure undo() {
    if leg = 1 { status := Failed } else {
      status := Undoing
      leg -= 1
      send Cancel to Supplier[leg]
    }
  }
}

process Supplier as supplier[1..Legs] ordered {
  durable booked: Bool = False
  on Book {
    pick ok in Bool
    booked := ok
    reply Answer { ok }
  }
  on Cancel { booked := False; reply Cancelled }
}

invariant WholeTrip: agency.status = Confirmed => forall s in Supplier: s.booked
invariant NothingLeft: agency.status = Failed => forall s in Supplier: not s.booked
terminal when agency.status in {Confirmed, Failed}
