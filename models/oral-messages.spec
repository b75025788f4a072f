/// OM(m) as generals can run it. In `byzantine-generals.spec` its calls are made one after the other, and everybody sees whose
/// turn it is. Here nobody sees anything but his messages: all calls go on at once, a message says which it belongs to (§3), its
/// absence is noticed when a round ends (§6), and a general may fail and come back. That takes many more states, so the theorems
/// about larger armies are checked there.
model OralMessages
  cites "Lamport, Shostak & Pease, TOPLAS 1982", "§3: algorithm OM(m); §6: time-outs"
  cites "Rust分布式系统深度分析 2025版", "理论框架"

param Generals = 4
/// How many traitors the algorithm is made for: m.
param M = 1
/// A3, §6: rounds are so long that what loyal generals send comes in time.
param Timely = True
assume M ≥ 1 ∧ Generals ≥ M + 2

type Order = Retreat | Attack
/// A call is known by the lieutenants who have passed its value on. `[]` is OM(m), and `[g2]` the OM(m − 1) that g2 commands.
type Call = Seq<General, M>

message Oral { call: Call, order: Order } from General to General
/// Asks for what was sent, which a set brings again anyhow.
message Listening from General to General
network set

define commanderOf(c: Call) = if c = [] then g1 else last(c)
define lieutenantsOf(c: Call) = General ∖ ({g1} ∪ toSet(c))
define isCall(c: Call) = g1 ∉ c ∧ len(toSet(c)) = len(c)
/// The call that g commands within c.
define inner(c: Call, g: General) = [if i ≤ len(c) then c[i] else g for i in 1..len(c)+1]

process General as g[1..Generals] ordered {
  /// 0 until he begins. What k lieutenants have passed on is due in round k + 1.
  durable round: 0..M+2 = 0
  /// The calls in which he has a value from the commander, and those in which that is Attack.
  durable heard: Set<Call> = {}
  durable heardAttack: Set<Call> = {}
  /// While he decides: the calls whose result is Attack. A model has no recursion.
  volatile usesAttack: Set<Call> = {}
  /// Of the commander: what he has ordered.
  durable decision: Option<Order> = None

  define awaits(c: Call) = c ∉ heard ∧ isCall(c) ∧ self ∈ lieutenantsOf(c)
  define due = { c for c in Call where len(c) + 1 = round ∧ awaits(c) }

  /// Step (1): the commander sends his value to every lieutenant.
  action begin(order in Order) when round = 0 {
    round := 1
    if self = g1 {
      decision := Some(order)
      broadcast Oral { call: [], order } to General ∖ {g1}
    } else { broadcast Listening to General ∖ {self} }
  }

  on Oral from sender when round > 0 ∧ awaits(msg.call) ∧ sender = commanderOf(msg.call) { hear(msg.call, msg.order) }

  /// Step (2): who receives nothing takes it for RETREAT. No general can know that only traitors are late: that is no guard.
  action endRound when round ∈ 1..M+1 ∧ decision = None bound Timely → ∀ c ∈ due: byzantine(commanderOf(c)) {
    for c in due { hear(c, Retreat) }
    round += 1
  }

  /// Step (2): he acts as the commander of OM(m − 1), to tell the others.
  procedure hear(c: Call, order: Order) {
    insert c into heard
    if order = Attack { insert c into heardAttack }
    if len(c) < M { broadcast Oral { call: inner(c, self), order } to lieutenantsOf(c) ∖ {self} }
  }

  /// Step (3), from the calls of OM(0) outwards.
  action decide when self ≠ g1 ∧ decision = None ∧ ¬∃ c ∈ Call: awaits(c) {
    usesAttack := { c for c in heardAttack where len(c) = M }
    for m in 1..M { usesAttack := usesAttack ∪ { c for c in heard where len(c) = M - m ∧ mostAttack(c) } }
    decision := Some(if [] ∈ usesAttack then Attack else Retreat)
    usesAttack := {}
  }
  define mostAttack(c: Call) =
    2 * count(g in lieutenantsOf(c) where if g = self then c ∈ heardAttack else inner(c, g) ∈ usesAttack)
      > len(lieutenantsOf(c))
}

fault byzantine { atOnce: M }
fault restart

define loyalLieutenants = correct(General) ∖ {g1}

/// IC1: all loyal lieutenants obey the same order.
invariant IC1 cites "Lamport, Shostak & Pease, TOPLAS 1982", "§1": ∀ a, b ∈ loyalLieutenants:
  a.decision ≠ None ∧ b.decision ≠ None → a.decision = b.decision
/// IC2: if the commander is loyal, every loyal lieutenant obeys the order he sends.
invariant IC2 cites "Lamport, Shostak & Pease, TOPLAS 1982", "§1":
  correct(g1) → ∀ a ∈ loyalLieutenants: a.decision ∈ {None, g1.decision}
reachable Decided: ∀ a ∈ loyalLieutenants: a.decision ≠ None
terminal when ∀ a ∈ loyalLieutenants: a.decision ≠ None

check default { } expect holds
/// §2: there is no solution for three generals with one traitor.
check three { Generals = 3 } expect violates IC2
/// Without A3 it takes no traitor.
check hasty { Timely = False, byzantine.atOnce = 0 } expect violates IC2
check deep { Generals = 5, byzantine.who = {g1} } checks IC1, Decided, deadlock expect holds
