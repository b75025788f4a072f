/// The Byzantine generals' problem and its solution by oral messages, OM(m), as Lamport, Shostak & Pease tell it (TOPLAS 1982): a
/// commander sends an order to the lieutenants, who tell each other what they have heard, and what they have heard that others
/// have heard. Loyal generals agree when more than two thirds of them all are loyal. Among three, one of whom is a traitor, they
/// can't, whatever they do: a lieutenant can't tell a commander who gives two orders from a lieutenant who passes on the wrong
/// one. "n > 3f" is what the document means.
///
/// OM(m) calls itself, and the model makes one call after the other, as it is written. The calls share nothing, so nobody would
/// notice another order, or all of them at once. Assumptions A1 to A3 of the paper hold: messages arrive as they were sent, a
/// receiver knows the sender, and a missing message is noticed. Who is a traitor is settled at the start; a traitor sends what it
/// likes, to each something else.
model ByzantineGenerals
  cites "Lamport, Shostak & Pease, TOPLAS 1982", "§3: algorithm OM(m)"
  cites "Rust分布式系统深度分析 2025版", "理论框架"

/// The commander and the lieutenants: n.
param Generals = 4
/// How many traitors the algorithm is made for: m.
param M = 1
assume M ≥ 1 ∧ Generals ≥ M + 2  // so that the innermost call has a lieutenant

type Order = Retreat | Attack
/// 1 is the call of OM(m), 2 the call of OM(m − 1) that is made within it, and so on. Calls of OM(0) have depth m + 1.
type Depth = 1..M

message Oral { order: Order } from General to General
network unordered capacity Generals

/// What the commander orders, if he is loyal.
state order: Order in {Retreat, Attack}
/// The calls under way: who is the commander of each. The others take part in the last one, as its lieutenants.
state calls: Seq<General, M + 1> = [g1]
/// Who has acted as commander of a call within the call of this depth.
state called: Map<Depth, Set<General>> = { d: {} for d in Depth }
/// Whether the commander of the last call has sent his value.
state sentAll: Bool = False

define depth = len(calls)
define commander = last(calls)
define lieutenants = General ∖ toSet(calls)

process General as g[1..Generals] ordered {
  /// v₁, …, vₙ₋₁ of step (3), for each call: what a lieutenant has from each, and in his own place what he has from the commander.
  shared obtained: Map<Depth, Map<General, Option<Order>>> = { d: nothing for d in Depth }
  shared decision: Option<Order> = None

  /// Whether this lieutenant has the value that he uses as the result of the last call.
  define hasResult = if depth = 1 then decision ≠ None else obtained[depth - 1][commander] ≠ None
  /// Whether he has heard from its commander.
  define hasHeard = hasResult ∨ (depth ≤ M ∧ obtained[depth][self] ≠ None)

  /// Step (1) of OM(m): the commander sends his value to every lieutenant.
  action send when self = commander ∧ ¬sentAll {
    let value = if depth = 1 then order else obtained[depth - 1][self].value
    broadcast Oral { order: value } to lieutenants
    sentAll := True
  }

  on Oral from sender when sender = commander ∧ self ∈ lieutenants ∧ ¬hasHeard { hear(msg.order) }

  /// A3, and step (2): a lieutenant who receives nothing takes it for RETREAT. Only traitors do not send what they should.
  action miss when byzantine(commander) ∧ self ∈ lieutenants ∧ ¬hasHeard { hear(Retreat) }

  /// In OM(0) a lieutenant uses what he has heard; before that, he acts as the commander of OM(m − 1) to tell it to the others.
  procedure hear(value: Order) { if depth > M { use(value) } else { obtained[depth][self] := Some(value) } }

  /// Step (3): when everybody has told what he has heard, each lieutenant uses the majority of it.
  action decide when depth ≤ M ∧ self ∈ lieutenants ∧ called[depth] = lieutenants ∧ ¬hasResult {
    use(majority(depth))
    obtained[depth] := nothing
  }

  /// The result of the last call: what he does, or what he has from its commander in the call that this one was made in.
  procedure use(value: Order) {
    if depth = 1 { decision := Some(value) } else { obtained[depth - 1][commander] := Some(value) }
  }

  /// The majority of v₁, …, vₙ₋₁, RETREAT if there is none.
  define majority(d: Depth) =
    if 2 * count(g in lieutenants where obtained[d][g] = Some(Attack)) > len(lieutenants) then Attack else Retreat
}
define nothing = { g: None for g in General }

/// Step (2): when all have heard from the commander, each lieutenant in turn acts as the commander of OM(m − 1).
action call(g in General)
    when depth ≤ M
      ∧ (∀ l ∈ correct(General) ∩ lieutenants: l.hasHeard)
      ∧ g ∈ lieutenants ∖ called[depth]
      ∧ ∀ earlier ∈ lieutenants ∖ called[depth]: g ≤ earlier {
  insert g into called[depth]
  append g to calls
  sentAll := False
}

/// The last call ends, and the one that it was made in goes on, when all its lieutenants have its result.
action finish when depth > 1 ∧ ∀ l ∈ correct(General) ∩ lieutenants: l.hasResult {
  if depth ≤ M { called[depth] := {} }
  calls := calls[1..depth-1]
  sentAll := True
}

/// Any m generals may be traitors, the commander too.
fault byzantine { atOnce: M }

define loyalLieutenants = correct(General) ∖ {g1}

/// IC1: all loyal lieutenants obey the same order.
invariant IC1 cites "Lamport, Shostak & Pease, TOPLAS 1982", "§1": ∀ a, b ∈ loyalLieutenants:
  a.decision ≠ None ∧ b.decision ≠ None → a.decision = b.decision
/// IC2: if the commander is loyal, every loyal lieutenant obeys the order he sends.
invariant IC2 cites "Lamport, Shostak & Pease, TOPLAS 1982", "§1":
  correct(g1) → ∀ a ∈ loyalLieutenants: a.decision ∈ {None, Some(order)}
reachable Decided: ∀ a ∈ loyalLieutenants: a.decision ≠ None
/// The hard case: the commander is the traitor, and has told the lieutenants different orders.
reachable TwoOrders:
  ¬correct(g1)
  ∧ called[1] = General ∖ {g1}
  ∧ ∃ a, b ∈ loyalLieutenants: a.obtained[1][a] = Some(Attack) ∧ b.obtained[1][b] = Some(Retreat)
terminal when ∀ a ∈ loyalLieutenants: a.decision ≠ None

/// §3, figure 3: lieutenant 3, g4, is the traitor. The commander says attack, and what g2 has is attack, attack and a lie.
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

/// §3, figure 4: the commander is the traitor, and gives different orders. The lieutenants tell each other, and all have the same.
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
/// §2: there is no solution for three generals with one traitor.
check three { Generals = 3 } expect violates IC2
/// Theorem 1 needs n > 3m: four generals are too few for two traitors, and so are six, also for OM(2).
check two { byzantine.atOnce = 2 } expect violates IC2
check six { Generals = 6, M = 2, byzantine.who = {g2, g3} } expect violates IC2
/// Lemma 1: OM(m) satisfies IC2 with k traitors among more than 2k + m generals, for k > m, too.
check lemma1 { Generals = 6, byzantine.atOnce = 2 } checks IC2 expect holds
/// Among 2k + m it may not: five generals who tell each other too much are misled by one traitor, whom OM(1) copes with.
check tooDeep { Generals = 5, M = 3, byzantine.who = {g2} } checks IC2 expect violates IC2
/// Theorem 1: OM(2) copes with any two traitors among seven generals.
check deep { Generals = 7, M = 2 } expect holds
