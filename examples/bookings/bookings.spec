/// A workshop with a few seats. When a seated guest cancels, the first on the waiting list gets the seat.
model Bookings

param Guests = 3
param Seats = 1

type Guest = 1..Guests

state seated: Set<Guest> = {}
state waiting: Seq<Guest, Guests> = []
/// The answer to `book`.
ghost status: 200..599 = 409

action book(guest in Guest) when guest notin seated and guest notin waiting {
  if len(seated) < Seats { insert guest into seated; status := 201 }
  else { append guest to waiting; status := 202 }
}

action cancel(guest in Guest) when guest in seated or guest in waiting {
  seated := { other for other in seated where other != guest }
  waiting := [other for other in waiting where other != guest]
  if len(seated) < Seats and len(waiting) > 0 {
    insert head(waiting) into seated
    waiting := tail(waiting)
  }
}

invariant NotOverbooked: len(seated) <= Seats
invariant NoSeatWasted: len(waiting) > 0 => len(seated) = Seats
invariant BookedOnce: forall guest in seated: guest notin waiting
