model Example
param K = 3
message Note { level: 0..3 }
network unordered capacity 4 overflow drop
type Shape = Dot | Box(width: 0..3)
process Node as n[1..3] {
  durable x: 0..3 = 0
  durable seen: Set<Node> = {}
  durable log: Seq<0..3, 3> = []
  durable stock: Bag<0..3, 4> = {}
  durable shape: Shape = Dot
  durable entry: { term: 0..3, ok: Bool } = { term: 0, ok: False }
  durable clock: Map<Node, 0..3> = { p: 0 for p in Node }
  durable timer alarm: 0..3
  action example(peer in Node) {
x := 1                                  // assignment; `=` is equality
x += 1; x -= 1                          // on integers
entry.term := 2                         // a part of a record,
clock[peer] := min(clock[peer] + 1, 3)  // of a map,
if len(log) > 0 { log[1] := 0 }         // of a sequence

insert peer into seen                   // sets and bags
remove peer from seen                   // removing what is not there does nothing
insert 2 into stock
if len(log) < 3 { append 1 to log }

let total = x + entry.term              // a name for a value
var rest: 0..6 = total                  // a name that can be assigned
rest := 0
if rest = 0 { x := 0 } else if rest = 1 { x := 1 } else { x := 2 }
match shape {                           // as a statement: blocks instead of values
  Box(width) { x := width }
  Dot { }                               // every case, or `_` for the rest
}
for p in seen where p ≠ self { clock[p] := 0 }
pick step in 0..2 where step ≠ x        // any of these: one branch for each; in scope from here on
x := step
pick who in Node { insert who into seen }   // in scope in its block only
require x < 3                           // this branch does not exist when it is false
assert x ≤ K, "x stays small"           // a violation when it is false
send Note { level: x } to peer
broadcast Note { level: 0 } to seen
start alarm at 2; stop alarm            // `start alarm` alone starts at its largest value
  }
  on Note from sender_ { x := msg.level }
}
terminal when True
