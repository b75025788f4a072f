// A booking reads a room's calendar, then commits if nobody has booked it since.
// Two confirmed meetings never overlap in the same room.
model RoomBooking
param Meetings = 2
param Rooms = 1
param Slots = 2
param MaxRevision = 2
assume Meetings >= 1 and Rooms >= 1 and Slots >= 1 and MaxRevision >= 1
type Room = 1..Rooms
type Slot = 1..Slots
type Booking = { room: Room, first: Slot, final: Slot }
state revision: Map<Room, 0..MaxRevision> = { r: 0 for r in Room }
define clash(a: Booking, b: Booking) = a.room = b.room and a.first <= b.final and b.first <= a.final

process Meeting as meeting[1..Meetings] {
  shared status: Draft | Checking | Clear | Confirmed = Draft
  shared wanted: Booking = { room: 1, first: 1, final: 1 }
  durable seen: 0..MaxRevision = 0
  action request(room in Room, first in Slot, final in Slot) when status = Draft and first <= final {
    wanted := {room, first, final}
    seen := revision[room]
    status := Checking
  }
  action search when status = Checking {
    let busy = exists m in Meeting: m.status = Confirmed and clash(m.wanted, wanted)
    status := if busy then Draft else Clear
  }
  action commit when status = Clear and seen = revision[wanted.room] bound seen < MaxRevision {
    revision[wanted.room] += 1
    status := Confirmed
  }
  action retry when status = Clear and seen != revision[wanted.room] { status := Draft }
  action cancel when status = Confirmed { status := Draft }
}

invariant NoDoubleBooking: forall a, b in Meeting:
  a != b and a.status = Confirmed and b.status = Confirmed => not clash(a.wanted, b.wanted)
