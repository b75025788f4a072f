// Capitalized names in patterns, and arms that are never taken.
model Patterns
type Shape = Dot | Box(width: 0..2)
state place: Option<0..2> = None
state shape: Shape = Dot
state out: 0..9 = 0
action put(i in 0..2) { place := Some(i); shape := Box(2 - i) }
action read { out := match place { Some(V): V + 1, None: 0, _: 9 } }
action measure {
  match shape {
    Dot { out := 4 }
    _ { out := 5 }
    // never reached
    Box(To) { out := 6 + To }
  }
}
invariant NoRest: match shape { _: out < 6, Dot: False }
