// Arithmetic, ordered members, records and variants, and the errors that they can cause.
model Numbers
param N = 2
param Max = 2
param Twice = 2 * Max
type Level = level[0..Max] ordered
type Shape = Dot | Line(width: 0..Max) | Box(height: Bool, width: 0..Max)

state x: -1..Max in 0..Max
state y: 0..Twice = Max
state level: Level = Level[0]
state shape: Shape = Dot
state entry: { term: 0..Max, ok: Bool } = { term: 0, ok: False }
state pair: (Node, Option<0..Max>) in { (p, None) for p in Node }
initially x ≠ 1

process Node as n[1..N] ordered {
  durable own: 0..N = index(self)
  define next = Node[index(self) mod N + 1]
  action pass { pair := (next, Some(x)); own := (own * N + x) mod (N + 1) }
  action copy when pair.0 ≤ self { own := index(pair.0) - 1; y := pair.1.value }
}

action move(by in -1..1) { x += by }
action divide { y := abs(-y div x) + (x - y) mod 3 div 2 }
action multiply bound y ≠ 1 { y := min(x * x + 1, Twice, max(y, 2) * 2) }
action climb { level := Level[index(level) + x] }
action draw(s in Shape) when s ≠ shape { shape := s }
action measure {
  match shape {
    Line(w) { entry.term := w }
    Dot { entry := entry with { ok: ¬entry.ok }; return }
    _ { assert shape.height ∨ x < Max, "flat" }
  }
  y := shape.width
}
action widen { y := shape.width + 1 }
action first { y := choose i in 0..Twice where i > x + y }

invariant Sign: x * y ≥ y ∨ x * Max < 0
invariant Remainder: x ≠ 0 → y mod x = (y div x) mod 2
invariant Ordered: level < Level[Max] <=> (∃ p ∈ Node: p > pair.0)
invariant Widest: match shape { Box(_, w): w = Max, Line(w): w < x, Dot: entry.ok }
invariant Cases: let s = shape in if s is Dot then pair.1 is Some else s.width = entry.term
invariant Least: (choose s in Shape where s ≠ Dot ∧ s ≠ shape) = Line(0)
invariant Pairs: (choose t in { (p.own, p) for p in Node }).1 = pair.0
invariant Partial: pair.1.value < Max
invariant Short: len(x..y) = count(i in 1..Max - 1 where i ≠ x) + 1
step invariant Grows: y ≥ old(y) ∧ old(level) ≤ level
