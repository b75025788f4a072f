/// A distributed version of OM(m). `byzantine-generals.spec` runs the recursive calls one at a time, using a global
/// call stack. Here each general sees only his own messages. All calls run concurrently, each message identifies its
/// call (§3), a missing message is detected at the end of a round (§6), and a general may crash and restart. This takes
/// many more states, so the theorems for larger numbers of generals are checked in the other model.
model OralMessages
  cites "Lamport, Shostak & Pease, TOPLAS 1982", "§3: algorithm OM(m); §6: time-outs"
  cites "Rust分布式系统深度分析 2025版", "理论框架"

param Generals = 4
/// m: the number of traitors that the algorithm tolerates.
param M = 1
/// A3, §6: whether rounds are long enough for every message from a loyal general to arrive in time.
param Timely = True
assume M ≥ 1 ∧ Generals ≥ M + 2

type Order = Retreat | Attack
/// A call is identified by the lieutenants who relayed its value: `[]` is OM(m), and `[g2]` is the OM(m − 1) commanded by g2.
type Call = Seq<General, M>

message Oral { call: Call, order: Order } from General to General
/// Requests retransmission. Its handler does nothing, because a `set` network can always redeliver a message.
message Listening from General to General
network set

define commanderOf(c: Call) = if c = [] then g1 else last(c)
define lieutenantsOf(c: Call) = General ∖ ({g1} ∪ toSet(c))
define isCall(c: Call) = g1 ∉ c ∧ len(toSet(c)) = len(c)
/// The nested call that g commands within c.
define inner(c: Call, g: General) = [if i ≤ len(c) then c[i] else g for i in 1..len(c)+1]

process General as g[1..Generals] ordered {
  /// 0 until the general starts. A value relayed by k lieutenants is due in round k + 1.
  durable round: 0..M+2 = 0
  /// The calls for which he has the commander's value, and those for which that value is Attack.
  durable heard: Set<Call> = {}
  durable heardAttack: Set<Call> = {}
  /// Scratch space for `decide`, since the language has no recursion: the calls whose result is Attack.
  volatile usesAttack: Set<Call> = {}
  /// A lieutenant's decision, or the order that the commander sent.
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

  on Listening { }

  on Oral from sender when round > 0 ∧ awaits(msg.call) ∧ sender = commanderOf(msg.call) { hear(msg.call, msg.order) }

  /// Step (2): a missing value counts as RETREAT. Timeliness is a `bound`, not a guard, because a general cannot observe it.
  action endRound when round ∈ 1..M+1 ∧ decision = None bound Timely → ∀ c ∈ due: byzantine(commanderOf(c)) {
    for c in due { hear(c, Retreat) }
    round += 1
  }

  /// Step (2): the lieutenant records the value and relays it as the commander of OM(m − 1).
  procedure hear(c: Call, order: Order) {
    insert c into heard
    if order = Attack { insert c into heardAttack }
    if len(c) < M { broadcast Oral { call: inner(c, self), order } to lieutenantsOf(c) ∖ {self} }
  }

  /// Step (3): computes the majorities from the OM(0) calls outwards.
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
/// Without A3, IC2 fails even if there is no traitor.
check hasty { Timely = False, byzantine.atOnce = 0 } expect violates IC2
check deep { Generals = 5, byzantine.who = {g1} } checks IC1, Decided, deadlock expect holds
