/** Statements for a loop over `p in Node` that update shared locations, and a model to run them in. */

/** The statements of one group commute with themselves and with each other. */
export const commuting: readonly (readonly string[])[] = [
  [
    "g := max(g, p.x)",
    "g := max(p.x + 1, 1, g)",
    "g := max({g, p.x})",
    "g := larger(p.x, g)",
    "g := if p.x > g then p.x else g",
    "g := if g ≥ p.x + 1 then g else p.x + 1",
    "if p.x > g { g := p.x }",
    "if g ≤ 2 * p.x - 1 { g := 2 * p.x - 1 }",
    "if 2 div p.x > g { g := 2 div p.x }",
    "if p.x ≠ 1 ∧ ¬(p.x ≤ g) { if p ≠ self { g := p.x } }",
    "if count(q in Node where q.x < p.x) > g { g := count(q in Node where q.x < p.x) }",
  ],
  ["g := min(g, p.x - 1)", "if p.x < g { g := p.x }", "g := if p.x > g then g else p.x"],
  ["g := p.x + g", "g := if p.x = 1 then g + 1 else g"],
  ["g := bitOr(g, p.x)"],
  ["v := max(v, p.x)", "if True { let t = p.x  if t > v { v := t } }"],
  ["x := max(x, p.x)", "if p.x > x { x := p.x }"],
  ["x := min(p.x, x)"],
  ["m[a] := max(m[a], m[p])", "if p.x > m[a] { m[a] := p.x }"],
  ["ends.low := min(ends.low, p.x)", "ends.high := max(ends.high, p.x)"],
  ["if (p.x, m[p]) > pair { pair := (p.x, m[p]) }"],
  ["if best = None ∨ p.x < best.value { best := Some(p.x) }"],
  ["s := s ∪ {p.x}", "s := {m[p]} ∪ s ∪ {1}", "if p.x ∉ s { insert p.x into s }"],
  ["s := s ∩ {p.x, 2}", "s := s minus {p.x}", "if p.x ∈ s { remove p.x from s }"],
  ["bag := bag ∪ {p.x}", "insert m[p] into bag"],
  ["b := b ∨ p.x = 1", "b := 2 div p.x = 1 ∨ b", "if ¬b ∧ p.x = 2 { b := True }", "b := oneOf(b, 2 div p.x = 1)"],
  ["b := b ∧ p.x > 0 ∧ m[p] < 2", "if b { b := False }", "if b ≠ False ∧ p.x = 1 { b := False }"],
  ["if p.f { f := True }", "if f = False ∧ p.x > 1 { f := True }", "if ¬f ∧ p.f = True { f := True }"],
  ["if ¬p.f { f := False }", "if p.f = False ∧ p.x > 0 { f := False }"],
  ["if True { let e = p.x  if e > x { x := e } }", "if True { let e = p.x  let d = e  x := max(x, d) }"],
  ["for e in p.seen { insert e into seen }", "insert 0 into seen"],
  ["c := { q: max(c[q], p.c[q]) for q in Node }", "c[a] := max(c[a], p.x)"],
  ["if best = None { best := Some(p.x) } else if p.x > best.value { best := Some(p.x) }"],
];

/** Loop bodies that resemble those, but whose result depends on the order. */
export const orderDependent: readonly string[] = [
  "g := max(g, p.x)  g := min(g, p.x)",
  "g := min(max(g, p.x), p.x)",
  "g := max(g - 1, p.x)",
  "g := p.x - g",
  "g := second(g, p.x)",
  "g := max(g, p.x)  m[p] := g",
  "g := max(g, p.x + 1)  require p.x > 0",
  "if p.x > g { g := 2 - p.x }",
  "if p.x ≠ g { g := p.x }",
  "if p.x > g ∨ p.x = 0 { g := p.x }",
  "if p.x ≥ g { g := p.x } else { g := 0 }",
  "if p.x ≥ g { g := p.x  m[p] := 0 }",
  "if p.x ≥ g ∧ 2 div (p.x - 1) > 0 { g := p.x }",
  "if (p.x, 4 - p.x) > pair { pair := (p.x, 4 - p.x) }",
  "if best = None ∨ p.x - 1 > best.value { best := Some(p.x - 1) }",
  "b := b ∨ 2 div p.x = 1",
  "b := b ∧ 2 div p.x = 1",
  "b := (b ∨ p.x = 1) ∧ p.x ≠ 2",
  "if ¬b ∧ 2 div p.x = 1 { b := True }",
  "s := (s ∪ {p.x}) ∩ {p.x}",
  "s := {p.x} minus s",
  "if p.x ∉ s { insert 2 - p.x into s }",
  "x := max(x, p.x + 1)",
  "x := x + p.x",
  "m[a] := max(m[a], m[p])  m[self] := max(m[self], m[p])  m[p] := max(m[p], m[a])",
  "m[a] := max(m[a], m[p])  m[self] := max(m[self], 2 - p.x)",
  "if p.f { f := False }  if p.x = 0 { f := True }",
  "if p.f { f := True  m[p] := 2 }",
  "if p.f ∧ 2 div p.x > 0 { f := True }",
  "if f = False ∧ 2 div p.x = 1 { f := True }",
  "if True { let e = p.x  x := max(x, min(e + 1, 2)) }",
  "if True { let e = g  g := max(g, p.x)  m[p] := e }",
  "if True { let e = p.x  x := max(x, e)  m[p] := e }",
  "for e in p.seen { insert 2 - e into seen }",
  "for e in p.seen { insert e into seen  m[p] := max(m[p], e) }",
  "c := { q: max(c[q], p.c[q], p.c[a] - 1) for q in Node }  c[a] := max(c[a], p.x)",
  "c := { q: p.c[q] for q in Node }",
  "if best = None { best := Some(2 - p.x) } else if p.x > best.value { best := Some(p.x) }",
  "if best = None { best := Some(p.x) } else if p.x > 0 { best := Some(p.x) }",
];

export const modelWithUpdates = (members: number, body: string): string => `model Updates
state g: 0..2 = 1
state b: Bool in Bool
state s: Set<0..2, 2> = {1}
state bag: Bag<0..2, 5> = {}
state m: Map<Node, 0..2> = { q: 0 for q in Node }
state ends: { low: 0..2, high: 0..2 } = { low: 1, high: 1 }
state pair: (0..2, 0..2) = (0, 1)
state best: Option<0..2> = None
state result: Option<0..2> = None
define larger(i: 0..2, j: 0..2) = if i > j then i else j
define second(i: 0..2, j: 0..2) = if i > j then j else j
define oneOf(i: Bool, j: Bool) = i ∨ j
process Node as n[1..${members}] {
  shared x: 0..2 in 0..2
  shared f: Bool = (x = 1)
  shared seen: Set<0..2> = {x}
  shared c: Map<Node, 0..2> = { q: if q = self then x else 0 for q in Node }
  action go(a in Node) when result = None {
    var v = 0
    m := { q: q.x for q in Node }
    for p in Node { ${body} }
    result := Some(v)
  }
}
terminal when True
`;
