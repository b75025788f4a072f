/// A server whose behaviour is not modelled, and an object with parameters of many types.
model Desk
type Colour = Red | Mixed(parts: 1..3)
type Note = { colour: Colour, marks: Set<0..3>, ticks: Map<1..2, Bool>, due: Option<(Bool, 5..6)> }
object Slot {
  state held: Option<Note> = None
  op swap(kind: Note): Option<Note> { let before = held; held := Some(kind); return before }
}
process Server as server { action rest {} }
