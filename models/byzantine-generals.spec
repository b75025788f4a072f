/// The Byzantine generals problem and the oral message algorithm OM(m) of Lamport, Shostak & Pease (TOPLAS 1982). A
/// commander sends an order to the lieutenants, who recursively relay what they received. The loyal generals agree if more
/// than two thirds of all generals are loyal, which is the familiar bound n > 3f. No algorithm lets three generals tolerate
/// one traitor, because a lieutenant cannot distinguish a commander who gives two different orders from a lieutenant who
/// relays the wrong one. Rust Analysis lists the problem under "Theoretical framework" (see docs/sources.md).
///
/// OM(m) is recursive, and the model runs the recursive calls one at a time. The calls share no state, so running them
/// in another order or concurrently would give the same result. The paper's assumptions A1 to A3 hold: messages are
/// delivered correctly, the receiver knows the sender, and the absence of a message can be detected. The traitors are
/// fixed in the initial state and may send any message, including different orders to different generals.
model ByzantineGenerals
  cites "Lamport, Shostak & Pease, TOPLAS 1982", "§3: algorithm OM(m)"
  cites "Rust分布式系统深度分析 2025版", "理论框架"

/// n: the number of generals, including the commander.
param Generals = 4
/// m: the number of traitors that the algorithm tolerates.
param M = 1
assume M ≥ 1 ∧ Generals ≥ M + 2  // so that the innermost call has a lieutenant

type Order = Retreat | Attack
/// The recursion depth: 1 for OM(m), 2 for OM(m − 1), and so on. Calls of OM(0) have depth m + 1.
type Depth = 1..M

message Oral { order: Order } from General to General
network unordered capacity Generals

/// The order that the commander sends if he is loyal.
state order: Order in {Retreat, Attack}
/// The call stack, as the commander of each active call. All other generals are the lieutenants of the innermost call.
state calls: Seq<General, M + 1> = [g1]
/// For each depth, the lieutenants that have already acted as commander of a nested call.
state called: Map<Depth, Set<General>> = { d: {} for d in Depth }
/// Whether the commander of the innermost call has sent his value.
state sentAll: Bool = False

define depth = len(calls)
define commander = last(calls)
define lieutenants = General ∖ toSet(calls)

process General as g[1..Generals] ordered {
  /// v₁, …, vₙ₋₁ of step (3) at each depth: the value obtained from each lieutenant. His own entry holds the commander's value.
  shared obtained: Map<Depth, Map<General, Option<Order>>> = { d: nothing for d in Depth }
  shared decision: Option<Order> = None

  /// Whether this lieutenant has computed the result of the innermost call.
  define hasResult = if depth = 1 then decision ≠ None else obtained[depth - 1][commander] ≠ None
  /// Whether he has received a value from the commander of the innermost call.
  define hasHeard = hasResult ∨ (depth ≤ M ∧ obtained[depth][self] ≠ None)

  /// Step (1) of OM(m): the commander sends his value to every lieutenant.
  action send when self = commander ∧ ¬sentAll {
    let value = if depth = 1 then order else obtained[depth - 1][self].value
    broadcast Oral { order: value } to lieutenants
    sentAll := True
  }

  on Oral from sender when sender = commander ∧ self ∈ lieutenants ∧ ¬hasHeard { hear(msg.order) }

  /// A3 and step (2): a lieutenant who receives no value uses RETREAT. Only a traitor can omit a message.
  action miss when byzantine(commander) ∧ self ∈ lieutenants ∧ ¬hasHeard { hear(Retreat) }

  /// In OM(0) a lieutenant uses the value directly. Otherwise he stores it, to relay it as the commander of OM(m − 1).
  procedure hear(value: Order) { if depth > M { use(value) } else { obtained[depth][self] := Some(value) } }

  /// Step (3): once every lieutenant has relayed his value, each uses the majority of the values.
  action decide when depth ≤ M ∧ self ∈ lieutenants ∧ called[depth] = lieutenants ∧ ¬hasResult {
    use(majority(depth))
    obtained[depth] := nothing
  }

  /// Records the result of the innermost call: the final decision, or this commander's entry in the enclosing call.
  procedure use(value: Order) {
    if depth = 1 { decision := Some(value) } else { obtained[depth - 1][commander] := Some(value) }
  }

  /// The majority of v₁, …, vₙ₋₁, or RETREAT if there is no majority.
  define majority(d: Depth) =
    if 2 * count(g in lieutenants where obtained[d][g] = Some(Attack)) > len(lieutenants) then Attack else Retreat
}
define nothing = { g: None for g in General }

/// Step (2): once all loyal lieutenants have the commander's value, each lieutenant in turn commands OM(m − 1).
action call(g in General)
    when depth ≤ M
      ∧ (∀ l ∈ correct(General) ∩ lieutenants: l.hasHeard)
      ∧ g ∈ lieutenants ∖ called[depth]
      ∧ ∀ earlier ∈ lieutenants ∖ called[depth]: g ≤ earlier {
  insert g into called[depth]
  append g to calls
  sentAll := False
}

/// Returns to the enclosing call once all loyal lieutenants have the result of the innermost call.
action finish when depth > 1 ∧ ∀ l ∈ correct(General) ∩ lieutenants: l.hasResult {
  if depth ≤ M { called[depth] := {} }
  calls := calls[1..depth-1]
  sentAll := True
}

/// Up to m generals may be traitors, including the commander.
fault byzantine { atOnce: M }

define loyalLieutenants = correct(General) ∖ {g1}

/// IC1: all loyal lieutenants obey the same order.
invariant IC1 cites "Lamport, Shostak & Pease, TOPLAS 1982", "§1": ∀ a, b ∈ loyalLieutenants:
  a.decision ≠ None ∧ b.decision ≠ None → a.decision = b.decision
/// IC2: if the commander is loyal, every loyal lieutenant obeys the order he sends.
invariant IC2 cites "Lamport, Shostak & Pease, TOPLAS 1982", "§1":
  correct(g1) → ∀ a ∈ loyalLieutenants: a.decision ∈ {None, Some(order)}
reachable Decided: ∀ a ∈ loyalLieutenants: a.decision ≠ None
/// The hard case: the commander is a traitor and has sent different orders to the lieutenants.
reachable TwoOrders:
  ¬correct(g1)
  ∧ called[1] = General ∖ {g1}
  ∧ ∃ a, b ∈ loyalLieutenants: a.obtained[1][a] = Some(Attack) ∧ b.obtained[1][b] = Some(Retreat)
terminal when ∀ a ∈ loyalLieutenants: a.decision ≠ None

/// §3, figure 3: lieutenant 3 (g4) is the traitor. The commander orders an attack, and g2 obtains attack, attack and retreat.
run traitorousLieutenant {
  g1.send
  deliver Oral { order: Attack } from g1 to g2
  deliver Oral from g1 to g3
  call(g2)
  g2.send
  deliver Oral from g2 to g3
  finish
  call(g3)
  g3.send
  deliver Oral from g3 to g2
  finish
  call(g4)
  forge Oral { order: Retreat } from g4 to g2
  forge Oral { order: Retreat } from g4 to g3
  finish
  expect byzantine(g4)
    ∧ g2.obtained[1][g2] = Some(Attack)
    ∧ g2.obtained[1][g3] = Some(Attack)
    ∧ g2.obtained[1][g4] = Some(Retreat)
  g2.decide; g3.decide
  expect g2.decision = Some(Attack) ∧ g3.decision = Some(Attack)
}

/// §3, figure 4: a traitorous commander gives different orders. After relaying them, all lieutenants have the same values.
run traitorousCommander {
  forge Oral { order: Attack } from g1 to g2
  forge Oral { order: Retreat } from g1 to g3
  g4.miss
  call(g2)
  g2.send
  deliver Oral from g2 to g3
  deliver Oral from g2 to g4
  finish
  call(g3)
  g3.send
  deliver Oral from g3 to g2
  deliver Oral from g3 to g4
  finish
  call(g4)
  g4.send
  deliver Oral from g4 to g2
  deliver Oral from g4 to g3
  finish
  expect g2.obtained = g3.obtained ∧ g3.obtained = g4.obtained
  g2.decide; g3.decide; g4.decide
  expect ∀ l ∈ General ∖ {g1}: l.decision = Some(Retreat)
}

check default { } expect holds
/// With four lieutenants, the vote can be tied.
check five { Generals = 5 } expect holds
/// Theorem 1: n > 3m is sufficient. The `deep` check covers seven generals with two traitors.
check enough for Generals in 3..6, M in 1..2 where Generals > 3 * M { } expect holds
/// n > 3m is also necessary for OM(m). `three-generals.spec` checks other algorithms.
check few for Generals in 3..5, M in 1..2 where M + 2 ≤ Generals ∧ Generals ≤ 3 * M { } expect violates IC1 or IC2
check six { Generals = 6, M = 2, byzantine.who = {g2, g3} } expect violates IC2
/// Theorem 1 when the commander and one lieutenant are traitors, a case that OM(1) cannot handle.
check seven { Generals = 7, M = 2, byzantine.who = {g1, g2} } checks IC1, Decided, deadlock expect holds
/// §2: there is no solution for three generals with one traitor.
check three { Generals = 3 } expect violates IC2
/// OM(1) does not tolerate two traitors.
check two { byzantine.atOnce = 2 } expect violates IC2
/// Lemma 1: OM(m) satisfies IC2 with k traitors and more than 2k + m generals, even if k > m.
check lemma1 { Generals = 6, byzantine.atOnce = 2 } checks IC2 expect holds
/// With only 2k + m generals IC2 can fail: among five generals, OM(3) is defeated by one traitor, although OM(1) is not.
check tooDeep { Generals = 5, M = 3, byzantine.who = {g2} } expect violates IC2
/// Theorem 1: OM(2) tolerates any two traitors among seven generals.
check deep { Generals = 7, M = 2 } expect holds
