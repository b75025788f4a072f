model Procedures
process Node as n[1..2] {
  durable level: 0..3 = 0
  define next = min(level + 1, 3)
  define atLeast(bar: 0..3) = level ≥ bar
  action up when ¬atLeast(3) { raise(next) }
  procedure raise(to_: 0..3) {
    if to_ ≤ level { return }            // ends the procedure, not the action
    level := to_
  }
}
define top = { p for p in Node where p.level = 3 }
define above(bar: Int): Set<Node> = { p for p in Node where p.atLeast(bar) }
invariant Top: top = above(3) ∧ above(-1) = Node
terminal when top = Node
