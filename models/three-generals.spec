/// Three generals can't cope with one traitor. `byzantine-generals.spec` shows that OM(1) does not; here it is checked for all
/// protocols of its shape: the commander sends his order, each lieutenant passes on one order to the others, and then looks up in
/// a table what he does. The paper proves it for any number of rounds.
model ThreeGenerals
  cites "Lamport, Shostak & Pease, TOPLAS 1982", "§2"
  cites "Rust分布式系统深度分析 2025版", "理论框架"

param Generals = 3
type Order = Retreat | Attack
/// What a lieutenant passes on, by what the commander has told him.
type Relays = Map<Order, Order>
param relays: Relays = { [Retreat]: Retreat, [Attack]: Attack }
/// What the commander has told him, and how many of the others say attack.
type View = (Order, 0..Generals-2)
/// The views in which he attacks.
param attacks: Set<View> = majority
define majority = { v for v in View where 2 * (v.1 + (if v.0 = Attack then 1 else 0)) > Generals - 1 }

message Oral { order: Order } from General to General
network synchronous rounds 2

/// What the commander, g1, orders if he is loyal.
state order: Order in Order

process General as g[1..Generals] ordered {
  durable told: Order = Retreat
  durable decision: Option<Order> = None

  on round 0 { if self = g1 { broadcast Oral { order } } }
  on round 1 {
    if self ≠ g1 {
      told := if inbox(Oral)[g1] = Some({ order: Attack }) then Attack else Retreat  // silence stands for retreat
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
/// If the commander is loyal, it is his.
invariant IC2: correct(g1) → decisions ⊆ {Some(order)}
terminal when decisions ≠ {}

/// With a fourth general, or without the traitor, going by the majority is enough.
check default { Generals = 4 } expect holds
check loyal { byzantine.atOnce = 0 } expect holds
/// The theorem, for all 4 × 16 tables.
check three for relays in Relays, attacks in subsets(View) { } expect violates IC1 or IC2
