/// A guest holds a room for a while. The desk waits longer before it takes the room back.
model Booking

/// The guest's timer runs for any number of ticks from `Shortest` to `Longest`.
param Longest = 2
param Shortest = 2
/// Whether a repeated confirmation restarts it.
param Extends = False

message Book from Guest to Desk
message Confirm from Desk to Guest
network set

process Desk as desk {
  volatile room: Free | Booked | Closed = Free
  volatile timer term: 0..3
  on Book when room = Free { room := Booked; start term; reply Confirm }
  action close when expired(term) { room := Closed; stop term }
}

process Guest as guest {
  volatile phase: Idle | Waiting | Staying | Gone = Idle
  volatile timer stay: 0..Longest
  action book when phase = Idle {
    phase := Waiting
    pick ticks in Shortest..Longest
    start stay at ticks
    send Book to desk
  }
  on Confirm when phase = Waiting { phase := Staying }
  on Confirm when Extends ∧ phase = Staying { start stay }
  urgent action leave when expired(stay) { phase := Gone; stop stay }
}

terminal when True
