model Shelves

param Slots = 2
type Slot = 1..Slots
type Contents = Map<Slot, Option<Bool>>

message Inventory { slots: Contents } from Shelf to Shelf
network set

process Shelf as shelf {
  durable slots: Contents = { n: None for n in Slot }
  durable used: 0..Slots = 0

  action fill bound used < Slots {
    used += 1
    slots[used] := Some(True)
    send Inventory { slots: { n: if n = 1 then slots[n] else None for n in Slot } } to self
  }
  on Inventory { }
}
