// `var`: in straight code, under conditions, in loops, and with parts that are assigned.
model Straight
type Entry = { term: 0..3, seen: Set<0..2> }
state x: 0..7 = 0
state entry: Entry = { term: 0, seen: {} }
state log: Seq<0..2, 3> = []
state stock: Bag<0..1, 2> = {}
action step(i in 0..2) when len(log) < 2 {
  var next = x // the old value
  next += i
  next := next * 2 - i

  var copy: Entry = entry
  copy.term := min(copy.term + 1, 3)
  insert i into copy.seen
  remove 0 from copy.seen
  var list = log
  append i to list
  list[1] := i
  var bag = stock
  insert i mod 2 into bag
  x := next mod 8; entry := copy; log := list; stock := bag
}
terminal when len(log) = 2

model Branches
message Note { level: 0..5 } from Node to Node
network unordered capacity 2 overflow drop
type Shape = Dot | Box(width: 0..2)
process Node as n[1..2] {
  shared y: 0..5 = 0
  durable shape: Shape = Dot
  action decide(a in Bool, b in Bool) when y < 2 {
    var level = 0
    if a {
      level := 1
      shape := Box(level)
      if b { level += 2 } else { require y = 0 }
    } else if b {
      level := 2
    }
    match shape {
      Box(w) { level += w }
      Dot { }
    }
    if level > 2 { let half = level div 2; level := half + 1 }
    y := level
    broadcast Note { level }
  }
  action poke when y = 3 { var who = self; pick other in Node { who := other }; who.y := 5 }
  on Note { y := max(y, msg.level) }
}
terminal when True

model Loops
process Node as n[1..3] {
  shared load: 0..2 = 0
  action work when load < 2 { load += 1 }
}
state total: 0..6 = 0
state busy: Set<Node> = {}
state code: 0..7 = 0
state first: 0..3 = 0
action add {
  var sum_ = 0
  var found: Set<Node> = {}
  var any = False
  for p in Node {
    sum_ += p.load
    if p.load = 2 { insert p into found; any := True }
  }
  total := sum_
  if any { busy := found }
}
action encode {
  var bits = 0
  for i in 1..3 { for j in 1..1 { bits := bits * 2 + (if total ≥ 2 * i then j else 0) } }
  code := bits
  search()
}
procedure search() {
  var tried = first
  tried := 0
  for i in 1..3 {
    tried += 1
    if i * 2 ≥ total { first := tried; return }
  }
}
invariant Small: code ∈ {0, 4, 6, 7}

model OutOfRange
state x: 0..3 = 0
action step { var small: 0..1 = 0; small := x; x := small + 1 }

model Abstract
state x: 0..9 = 0
action go {
  var pair = (x, True)
  pair.0 := min(x + 1, 9)
  var n = 0
  for i in 1..2 { n += pair.0 }
  x := min(n, 9)
}

model Concrete
state y: 0..9 = 0
action go { y := min(2 * (y + 1), 9) }
refines Abstract with { x = y }

model TooLong
state log: Seq<0..1, 1> = [0]
action go { var copy = log; append 1 to copy; log := tail(copy) }
