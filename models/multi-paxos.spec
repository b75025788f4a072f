use "../spec/consensus.spec"
use "replicated-log.spec"

/// Multi-Paxos, from §3 "Implementing a State Machine" of Lamport's "Paxos Made Simple" (2001). One command is chosen for
/// each slot of a log, and a single phase 1 covers all slots. Each slot runs the algorithm of §2.2, which `paxos.spec`
/// models on its own. Messages may be delayed, duplicated, reordered or lost, and processes may crash and restart.
///
/// As in §3, each server is a proposer and a learner for every slot. Acceptors are separate processes here, so that the
/// two counts can be set independently. Leader election is unspecified: any server may consider itself the leader.
model MultiPaxos
  cites "Lamport, Paxos Made Simple, 2001", "§3"
  cites "分布式系统深度分析", "Paxos算法"
  cites "06-软件架构理论体系-分布式系统理论", "§4.1"

param Acceptors = 3
param Servers = 2
param Slots = 2
/// α in §3: a leader proposes nothing for slot i + α until it has learned the value of slot i.
param Window = 1
/// The number of proposal numbers that each server may try. This bounds the search; the protocol has no such limit.
param Rounds = 1
/// Whether each server receives only one client request. This only reduces the number of states.
param AskOnce = True

/// Each server has its own clients and its own command: p1 proposes c1, and so on.
type Command = c[1..Servers] ordered
/// The value of a slot: a client command, or a no-op that fills a gap.
type Value = NoOp | Do(command: Command)
type Slot = 1..Slots
type Number = 0..Servers*Rounds  // 0 is lower than every proposal number
type Proposal = { number: Number, value: Value }
type Report = Option<Proposal>  // the proposal that an acceptor has accepted in a slot, if any
type Phase = Idle | Preparing | Leading

/// A prepare request for all slots from `first` onwards.
message Prepare { number: Number, first: Slot } from Server to Acceptor
message Promise { number: Number, accepted: Map<Slot, Report> } from Acceptor to Server
message Accept { number: Number, slot: Slot, value: Value } from Server to Acceptor
message Accepted { number: Number, slot: Slot, value: Value } from Acceptor to Server

network set  // sent messages stay in the network, so they may be delayed, duplicated or never delivered

/// The commands that clients have submitted.
state asked: Set<Command> = {}

process Server as p[1..Servers] ordered {
  durable round: 0..Rounds = 0  // durable, so that a number is never reused after a crash
  /// The chosen values that this server has learned. Its state machine executes them in slot order.
  durable log: Map<Slot, Option<Value>> = { i: None for i in Slot }

  volatile phase: Phase = Idle
  volatile promises: Set<Acceptor> = {}
  volatile highest: Map<Slot, Report> = { i: None for i in Slot }  // the highest-numbered proposal reported for each slot
  volatile next: 1..Slots+1 = 1  // the next slot to propose in

  /// §2.5: proposers draw their numbers from disjoint sets. p1 uses 1, 3, 5, … and p2 uses 2, 4, 6, …
  define number = if round = 0 then 0 else (round - 1) * Servers + index(self)
  /// The first slot whose chosen value this server has not learned.
  define firstUnknown = min({Slots + 1} ∪ { i for i in Slot where log[i] = None })

  // --------------------------------------------------------------------------------- phase 1, once for all slots

  /// §3: a server that considers itself the leader sends a single prepare request for all slots it has not learned.
  action prepare when firstUnknown ≤ Slots bound round < Rounds {
    round += 1
    phase := Preparing
    promises := {}
    highest := { i: None for i in Slot }
    broadcast Prepare { number, first: firstUnknown } to Acceptor
  }

  /// §2.2: the server keeps the highest-numbered reported proposal for each slot.
  on Promise from acceptor when phase = Preparing ∧ msg.number = number {
    insert acceptor into promises
    for i in Slot { highest[i] := higher(highest[i], msg.accepted[i]) }
  }

  define higher(one: Report, other: Report): Report =
    if one = None ∨ (other ≠ None ∧ other.value.number > one.value.number) then other else one

  /// §3: with promises from a majority, the server becomes leader. It starts phase 2 with the reported value for each
  /// slot that has one, and fills the gaps below the last such slot with no-ops.
  action lead when phase = Preparing ∧ isQuorum(promises) {
    phase := Leading
    let lastReported = max({firstUnknown - 1} ∪ { i for i in Slot where highest[i] ≠ None })
    for i in firstUnknown..lastReported where log[i] = None {
      broadcast Accept {
        number,
        slot: i,
        value: match highest[i] { Some(proposal): proposal.value, None: NoOp }
      } to Acceptor
    }
    next := lastReported + 1
  }

  // --------------------------------------------------------------------------------- phase 2, for each slot

  /// §3: the leader proposes a client command in the next slot. It may run up to α slots ahead of what it has learned.
  action propose
      when phase = Leading ∧ next ≤ Slots ∧ next < firstUnknown + Window
      bound ¬AskOnce ∨ Command[index(self)] ∉ asked {
    broadcast Accept { number, slot: next, value: Do(Command[index(self)]) } to Acceptor
    insert Command[index(self)] into asked
    next += 1
  }

  /// §2.3: a server learns a value once a majority has accepted the proposal.
  on Accepted when log[msg.slot] = None ∧ acceptedByMajority(msg.number, msg.slot, msg.value) {
    log[msg.slot] := Some(msg.value)
  }

  define acceptedByMajority(n: Number, i: Slot, v: Value) = isQuorum(
    { a for a in Acceptor where sent(Accepted { number: n, slot: i, value: v } from a to self) }
  )
}

process Acceptor as a[1..Acceptors] {
  durable promised: Number = 0  // the highest number it has responded to, shared by all slots
  durable accepted: Map<Slot, Report> = { i: None for i in Slot }

  /// Phase 1(b): the acceptor promises to reject lower numbers in every slot, and reports its accepted proposals in one message.
  on Prepare from server when msg.number > promised {
    promised := msg.number
    reply Promise { number: msg.number, accepted: { i: if i ≥ msg.first then accepted[i] else None for i in Slot } }
  }

  /// Phase 2(b): the acceptor accepts the proposal unless it has promised a higher number.
  on Accept when msg.number ≥ promised {
    promised := msg.number
    accepted[msg.slot] := Some({ number: msg.number, value: msg.value })
    broadcast Accepted { number: msg.number, slot: msg.slot, value: msg.value } to Server
    firstChosen[msg.slot] :=
      if firstChosen[msg.slot] = None ∧ chosen(msg.number, msg.slot, msg.value)
        then Some(msg.value)
        else firstChosen[msg.slot]
  }
}

/// A restart loses volatile state. A restarted server must run phase 1 again with an unused number.
fault restart { total: 0 }

/// The first value chosen for each slot.
ghost firstChosen: Map<Slot, Option<Value>> = { i: None for i in Slot }

/// A proposal is chosen once a majority has accepted it, even if no server has learned that yet.
define chosen(n: Number, i: Slot, v: Value) = isQuorum(
  { a for a in Acceptor where sent(Accepted { number: n, slot: i, value: v } from a) }
)

/// §2.5: each number belongs to one proposer, so no two proposals for a slot have the same number.
invariant OneProposalPerNumber: ∀ n ∈ Number, i ∈ Slot, v ∈ Value:
  sent(Accept { number: n, slot: i, value: v }) → ∀ w ∈ Value: sent(Accept { number: n, slot: i, value: w }) → w = v

/// §2.2, P2b for every slot: once a value is chosen, every higher-numbered proposal has that value.
invariant P2b: ∀ m ∈ Number, i ∈ Slot, v ∈ Value:
  chosen(m, i, v) → ∀ n ∈ Number, w ∈ Value: m < n ∧ sent(Accept { number: n, slot: i, value: w }) → w = v

/// §2.2, P1a: an acceptor's promised number never decreases, even across a crash.
step invariant PromisesAreKept: ∀ a ∈ Acceptor: a.promised ≥ old(a.promised)

/// §3: all servers execute the same sequence of commands. For any two servers, the sequence executed by one is a prefix
/// of the sequence executed by the other.
invariant SameSequence cites "Lamport, Paxos Made Simple, 2001", "§3": ∀ p, q ∈ Server: ∀ i ∈ Slot:
  i < p.firstUnknown ∧ i < q.firstUnknown → p.log[i] = q.log[i]

/// §3: a gap spans at most α - 1 slots, because nothing is proposed for slot i + α until a value is chosen for slot i.
invariant GapsAreBounded: ∀ i ∈ Slot, n ∈ Number, v ∈ Value:
  i > Window ∧ sent(Accept { number: n, slot: i, value: v }) → firstChosen[i - Window] ≠ None

/// Each slot is a separate instance of consensus.
satisfies Consensus for (i in Slot) with {
  Process = Server,
  Value = Value,
  proposed = { Do(c) for c in asked } ∪ {NoOp},
  decided = { p: p.log[i] for p in Server },
  correct = Server
}
  except Termination because "leaders can preempt each other indefinitely (Fischer, Lynch & Paterson, 1985), and the model bounds the rounds"

/// §3: together the servers implement a single reliable state machine. Its log is the sequence of chosen values up to
/// the first gap, whether or not any server has learned them.
refines ReplicatedLog with {
  Value = Value,
  MaxLog = Slots,
  log = [firstChosen[i].value for i in Slot where ∀ j ∈ 1..i: firstChosen[j] ≠ None],
  Server.executed = [log[i].value for i in 1..firstUnknown-1]
}

/// §3: progress requires a single stable leader and a majority of acceptors. That leader eventually learns every slot it proposed.
fair weak Server.lead, Server.on Promise, Server.on Accepted, Acceptor
define leadsAlone(p: Server) = p.phase ≠ Idle ∧ ∀ a ∈ Acceptor: a.promised ≤ p.number
property OneLeaderFinishes: ∀ p ∈ Server: ◇ □ leadsAlone(p) → □ ◇ (p.phase = Leading ∧ p.firstUnknown = p.next)

reachable Learned: ∀ p ∈ Server: p.firstUnknown = Slots + 1
/// With α > 1, a later slot can be chosen before an earlier one.
reachable OutOfOrder: Window = 1 ∨ ∃ p ∈ Server: p.log[1] = None ∧ p.log[2] ≠ None
/// With α > 1, a new leader can fill a gap left by its predecessor.
reachable GapFilled: Window = 1 ∨ ∃ p ∈ Server: p.log[1] = Some(NoOp) ∧ p.log[2] ≠ None ∧ p.log[2] ≠ Some(NoOp)
/// The system may stop once every server has learned the whole log.
terminal when ∀ p ∈ Server: p.firstUnknown = Slots + 1

/// §3: p1 leads and its command is chosen for slot 1. p2 learns this, so its prepare request covers only the later slots.
run oneSlotAfterTheOther {
  p1.prepare
  deliver Prepare from p1 to a1
  deliver Prepare from p1 to a2
  deliver Promise from a1 to p1
  expect disabled p1.lead
  deliver Promise from a2 to p1
  p1.lead
  p1.propose
  deliver Accept from p1 to a1
  expect disabled deliver Accepted from a1 to p1
  deliver Accept from p1 to a2
  deliver Accepted from a1 to p1
  deliver Accepted from a1 to p2
  expect p1.log[1] = Some(Do(c1)) ∧ p2.log[1] = Some(Do(c1))

  p2.prepare
  deliver Prepare { first: 2 } from p2 to a2
  deliver Prepare { first: 2 } from p2 to a3
  deliver Promise from a2 to p2
  deliver Promise from a3 to p2
  p2.lead
  p2.propose
  deliver Accept { slot: 2 } from p2 to a2
  deliver Accept { slot: 2 } from p2 to a3
  deliver Accepted { slot: 2 } from a3 to p1
  expect p1.log[2] = Some(Do(c2)) ∧ p2.log[2] = None
}

/// §3: a new leader finds a value that may have been chosen for slot 1, completes it, and proposes its own command in slot 2.
run takesOver {
  p1.prepare
  deliver Prepare from p1 to a1
  deliver Prepare from p1 to a2
  deliver Promise from a1 to p1
  deliver Promise from a2 to p1
  p1.lead
  p1.propose
  deliver Accept from p1 to a2

  p2.prepare
  deliver Prepare { first: 1 } from p2 to a2
  deliver Prepare { first: 1 } from p2 to a3
  deliver Promise {
    accepted: { i: if i = 1 then Some({ number: 1, value: Do(c1) }) else None for i in Slot }
  } from a2 to p2
  deliver Promise from a3 to p2
  p2.lead
  expect sent(Accept { number: 2, slot: 1, value: Do(c1) } from p2 to a3)
  expect disabled p2.propose
  expect disabled deliver Accept { number: 1 } from p1 to a3
  deliver Accept { number: 2 } from p2 to a2
  deliver Accept { number: 2 } from p2 to a3
  deliver Accepted { number: 2 } from a2 to p2
  p2.propose
  expect sent(Accept { number: 2, slot: 2, value: Do(c2) } from p2 to a1)
}

check default { } expect holds
/// A server may receive one client request per slot.
check again { AskOnce = False } expect holds
/// α = 2: the leader proposes for slot 2 before it has learned slot 1, so a new leader can find gaps.
check pipeline { Window = 2, AskOnce = False }
  checks OneProposalPerNumber, P2b, PromisesAreKept, SameSequence, Agreement, Validity, Integrity, OutOfOrder, GapFilled
  expect holds
/// Three ballots: the third leader receives reports of two proposals and must adopt the higher-numbered one.
check ballots { Servers = 3, Slots = 1 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, SameSequence, Agreement, Validity, Integrity
  expect holds
/// Leaders retry with a new number, for which the earlier promises do not count.
check anew { Acceptors = 2, Slots = 1, Rounds = 2 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, SameSequence, Agreement, Validity, Integrity
  expect holds
/// One process may restart at any point.
check restarts { Slots = 1, restart.total = 1 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, SameSequence, Agreement, Validity, Integrity
  expect holds
/// A server may receive one client request per slot, and one process may restart at any point.
check deep { AskOnce = False, restart.total = 1 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, SameSequence, Agreement, Validity, Integrity
  expect holds
/// With five acceptors, two can be disjoint from a majority.
check five { Acceptors = 5, Slots = 1 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, SameSequence, Agreement, Validity, Integrity, ReplicatedLog
  expect holds
