/** Small models, one for each rule of fairness and stuttering, with the expected verdicts. */

export interface Rule {
  readonly rule: string;
  readonly text: string;
  /** In the format of `summary`. */
  readonly expected: string;
}

const toggle = (fair: string, property: string) => `
model Toggle
type Place = Here | There | Away
state at_: Place = Here
action go when at_ = Here { at_ := There }
action back when at_ = There { at_ := Here }
action leave when at_ = Here { at_ := Away }
${fair}
property Leaves: ${property}
terminal when True
`;

const counter = (lines: string, property: string) => `
model Counter
state x: 0..9 = 0
action count when x < 9 ${lines}
property Reaches: ${property}
terminal when True
`;

/** Two consecutive steps, both fair. */
const stairs = (properties: string) => `
model Stairs
state x: 0..2 = 0
action first when x = 0 { x := 1 }
action second when x = 1 { x := 2 }
fair weak first, second
${properties}
terminal when True
`;

export const rules: readonly Rule[] = [
  {
    rule: "a fairness condition is satisfied by an edge inside the cycle, not by its states",
    text: toggle("fair weak go, back\nfair strong leave", "◇ at_ = Away"),
    expected: "Leaves: holds",
  },
  {
    rule: "weak fairness is satisfied if the action is disabled infinitely often",
    text: toggle("fair weak go, back, leave", "◇ at_ = Away"),
    expected: "Leaves: violated 0+2",
  },
  {
    rule: "every state has a stuttering step, so a behaviour may stop",
    text: counter("{ x := x + 1 }", "◇ x = 1"),
    expected: "Reaches: violated 0+0",
  },
  {
    rule: "fairness forces progress",
    text: counter("{ x := x + 1 }\nfair weak count", "◇ x = 9"),
    expected: "Reaches: holds",
  },
  {
    rule: "a constraint does not affect which actions are enabled",
    text: counter("{ x := x + 1 }\nfair weak count\nconstraint x < 3", "◇ x = 5"),
    expected: "Reaches: holds, held up by count",
  },
  {
    rule: "a step that a bound cuts still counts as enabled",
    text: counter("bound x < 3 { x := x + 1 }\nfair weak count", "◇ x = 5"),
    expected: "Reaches: holds, held up by count",
  },
  {
    rule: "a behaviour may stop under a constraint if no fair action is enabled",
    text: counter("{ x := x + 1 }\nconstraint x < 3", "◇ x = 2"),
    expected: "Reaches: violated 0+0",
  },
  {
    rule: "a stuttering step does not satisfy fairness",
    text: `
model Idle
state x: 0..1 = 0
action idle { x := x }
action rise when x = 0 { x := 1 }
fair weak (idle | rise) as either
property Rises: ◇ x = 1
terminal when True
`,
    expected: "Rises: holds",
  },
  {
    rule: "steps of different processes between the same states are distinct",
    text: `
model Two
state x: 0..1 = 0
process P as p[1..2] { action flip { x := 1 - x } }
fair weak P
property Both: ∀ p ∈ P: □ ◇ taken(p.flip)
property First: ◇ taken(P.flip)
terminal when True
`,
    expected: "Both: holds, First: holds",
  },
  {
    rule: "when a step ends an `until`, the left operand must hold before it, because a behaviour may stutter there",
    text: stairs(`
property Late: x = 0 until taken(second)
property Same: x = 0 until (x = 1 ∧ taken(second))
property Never: ¬(x = 0 until taken(second))
property InTime: x ≤ 1 until taken(second)
property Either: x = 0 until (taken(second) ∨ x = 1)
property Quiet: ¬taken(second) until taken(first)
possible Shown: x = 0 until taken(second)
possible First: x = 0 until taken(first)
`),
    expected:
      "Late: violated 2+0, Same: violated 2+0, Never: holds, InTime: holds, Either: holds, Quiet: holds, Shown: violated, First: holds",
  },
  {
    rule: "without `for each`, any one parameter value satisfies fairness",
    text: `
model Choice
state last: 0..2 = 0
action serve(i in 1..2) { last := if last = i then 0 else i }
fair strong serve
property Second: □ ◇ last = 2
terminal when True
`,
    expected: "Second: violated 0+2",
  },
  {
    rule: "`for each` is fair to every value",
    text: `
model Choice
state last: 0..2 = 0
action serve(i in 1..2) { last := if last = i then 0 else i }
fair strong serve for each i
property Second: □ ◇ last = 2
terminal when True
`,
    expected: "Second: holds",
  },
  {
    rule: "a message that is resent forever arrives over a fair lossy channel",
    text: `
model Lossy
message Ping from A to B
network unordered capacity 1 overflow drop
process A as a { action ping { send Ping to b } }
process B as b { durable got: Bool = False
  on Ping { got := True } }
fault loss { }
fair weak A
fair strong deliver Ping for each from, to
property Arrives: ◇ b.got
terminal when True
`,
    expected: "Arrives: holds",
  },
  {
    rule: "a weakly fair lossy channel may lose every copy of a message",
    text: `
model Lossy
message Ping from A to B
network unordered capacity 1 overflow drop
process A as a { action ping { send Ping to b } }
process B as b { durable got: Bool = False
  on Ping { got := True } }
fault loss { }
fair weak A
fair weak deliver Ping
property Arrives: ◇ b.got
terminal when True
`,
    expected: "Arrives: violated 0+2",
  },
  {
    rule: "an eventuality that is postponed forever is not fulfilled",
    text: `
model Blink
state on_: Bool = False
action flip { on_ := ¬on_ }
fair weak flip
property Shines: □ ◇ on_
terminal when True
`,
    expected: "Shines: holds",
  },
  {
    rule: "ticks are implicitly fair",
    text: `
model Clock
process P as p { durable timer t: 0..3
  durable rang: Bool = False
  action begin when ¬running(t) ∧ ¬expired(t) ∧ ¬rang { start t at 3 }
  action ring when expired(t) { rang := True; stop t } }
fair weak P
property Rings: ◇ p.rang
terminal when True
`,
    expected: "Rings: holds",
  },
  {
    rule: "members in a sequence are not symmetric",
    text: `
model Row
process P as p[1..3] { durable served: Bool = False
  action serve when row[1] = self ∨ generous { served := True } }
state row: Seq<P, 3> = [q for q in P]
state generous: Bool = False
action treat { generous := True }
fair weak P
property Served: ∀ q ∈ P: ◇ q.served
terminal when True
`,
    expected: "Served: violated 1+0",
  },
  {
    rule: "a property that holds only because of a bound is reported, even if it has many cases",
    text: `
model Many
process P as p[1..3] ordered { durable x: 0..5 = 0
  action count bound x < 2 { x := x + 1 }
  action leap when x = 0 { x := 5 } }
fair weak P
property Reaches: ∀ q ∈ P: ◇ q.x = 5
terminal when True
`,
    expected: "Reaches: holds, held up by p1: P and p2: P and p3: P",
  },
  {
    rule: "a behaviour that stops violates a property with many cases",
    text: `
model Many
process P as p[1..3] ordered { durable x: 0..5 = 0
  action count when x < 2 { x := x + 1 }
  action leap when x = 0 { x := 5 } }
fair weak P
property Reaches: ∀ q ∈ P: ◇ q.x = 5
terminal when True
`,
    expected: "Reaches: violated 4+0",
  },
  {
    rule: "a dependence on a bound is reported for every symmetric member",
    text: `
model Alike
process P as p[1..3] { durable x: 0..5 = 0
  action count bound x < 2 { x := x + 1 } }
fair strong P
property Reaches: ∀ q ∈ P: ◇ q.x = 5
terminal when True
`,
    expected: "Reaches: holds, held up by p1: P and p2: P and p3: P",
  },
  {
    rule: "strong fairness without cut steps does not depend on bounds",
    text: `
model Nothing
state x: 0..1 = 0
state y: 0..1 = 0
action flip { x := 1 - x }
action leave when x = 0 ∧ y = 0 { y := 1 }
fair strong flip, leave
property Leaves: ◇ y = 1
terminal when True
`,
    expected: "Leaves: holds",
  },
  {
    rule: "formulas quantified over twelve recurring values",
    text: `
model Turns
state x: 0..11 = 0
state y: 0..11 = 0
action up { x := (x + 1) mod 12 }
action copy { y := x }
fair weak up, copy
property Settles: ∃ v ∈ 0..11: ◇ □ x = v
property Returns: (∀ v ∈ 0..11: □ ◇ x = v) → □ ◇ y = y
property Copied: ∀ v ∈ 0..11: □ ◇ y = v
property Followed: (∀ v ∈ 0..11: □ ◇ x = v → □ ◇ y = v) → □ ◇ y = 3
property Nested: □ ◇ (◇ (◇ (◇ (◇ (◇ (x = 0 ∧ ◇ x = 0) ∧ ◇ x = 1) ∧ ◇ x = 2) ∧ ◇ x = 0) ∧ ◇ x = 1) ∧ ◇ x = 2)
terminal when True
`,
    expected: "Settles: violated 0+12, Returns: holds, Copied: violated 2+12, Followed: holds, Nested: holds",
  },
  {
    rule: "fairness never forces the delivery of a forged message",
    text: `
model Forged
message Ping from P to P
network set
process P as p[1..2] ordered { durable heard: Bool = False
  on Ping { heard := True } }
fault byzantine { who: {p1} }
fair weak P.on Ping, deliver Ping for each from
property Hears: ◇ p2.heard
possible Quiet: □ ¬p2.heard
terminal when True
`,
    expected: "Hears: violated 0+0, Quiet: holds",
  },
];
