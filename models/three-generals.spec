/// Three generals cannot tolerate one traitor. `byzantine-generals.spec` shows this for OM(1), and this model checks
/// every protocol of the same form: the commander sends his order, each lieutenant relays one order to the others, and
/// each then looks up his decision in a table. The paper proves the result for any number of rounds.
model ThreeGenerals
  cites "Lamport, Shostak & Pease, TOPLAS 1982", "§2"
  cites "Rust分布式系统深度分析 2025版", "理论框架"

param Generals = 3
type Order = Retreat | Attack
/// The order that a lieutenant relays for each order received from the commander.
type Relays = Map<Order, Order>
param relays: Relays = { [Retreat]: Retreat, [Attack]: Attack }
/// A lieutenant's view: the commander's order, and the number of other lieutenants that relayed Attack.
type View = (Order, 0..Generals-2)
/// The views in which a lieutenant attacks.
param attacks: Set<View> = majority
define majority = { v for v in View where 2 * (v.1 + (if v.0 = Attack then 1 else 0)) > Generals - 1 }

message Oral { order: Order } from General to General
network synchronous rounds 2

/// The order that the commander, g1, sends if he is loyal.
state order: Order in Order

process General as g[1..Generals] ordered {
  durable told: Order = Retreat
  durable decision: Option<Order> = None

  on round 0 { if self = g1 { broadcast Oral { order } } }
  on round 1 {
    if self ≠ g1 {
      told := if inbox(Oral)[g1] = Some({ order: Attack }) then Attack else Retreat  // no message means Retreat
      broadcast Oral { order: relays[told] } to General ∖ {g1, self}
    }
  }
  on round 2 {
    let others = count(g in General ∖ {g1, self} where inbox(Oral)[g] = Some({ order: Attack }))
    if self ≠ g1 { decision := Some(if (told, others) ∈ attacks then Attack else Retreat) }
  }
}
fault byzantine { atOnce: 1 }

define decisions = { g.decision for g in correct(General) } ∖ {None}
/// All loyal lieutenants obey the same order.
invariant IC1: len(decisions) ≤ 1
/// If the commander is loyal, all loyal lieutenants obey his order.
invariant IC2: correct(g1) → decisions ⊆ {Some(order)}
terminal when decisions ≠ {}

/// Majority voting works with a fourth general, or without a traitor.
check default { Generals = 4 } expect holds
check loyal { byzantine.atOnce = 0 } expect holds
/// The theorem for all 4 × 16 combinations of tables.
check three for relays in Relays, attacks in subsets(View) { } expect violates IC1 or IC2
