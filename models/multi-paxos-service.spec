use "multi-paxos.spec"

/// Multi-Paxos (`multi-paxos.spec`) with the parts that the paper leaves to implementers: any server may receive any command,
/// the leader sends heartbeats, and a lagging server asks for the chosen values it missed. Acceptors, promises, gap filling and
/// the theorems are unchanged. `Slots` only bounds the search here, so logs of any length can be checked against this model.
model MultiPaxosService from MultiPaxos
  cites "Lamport, Paxos Made Simple, 2001", "§2.3, §2.4, §3"
  cites "Chandra, Griesemer & Redstone, Paxos Made Live, PODC 2007"
  cites "分布式系统深度分析", "Paxos算法"

/// The starting bound for log validation. It differs from `Slots` because equal bounds grow together, and rounds are far fewer.
replace param Rounds = 3
remove AskOnce because "a client retries if it receives no response"
param Commands = 2
/// The maximum number of slots sent in reply to one Learn request.
param Batch = 64
/// The number of times a leader announces progress. This bounds the search; the protocol has no such limit.
param News = 1

replace type Command = symmetric c[1..Commands]
type Skipped = 0..Rounds

/// The leader with proposal number `number` has learned the first `known` slots.
message Heartbeat { number: Number, known: 0..Slots } from Server to Server
message Learn { first: Slot } from Server to Server
message Chosen { slot: Slot, value: Value } from Server to Server

replace ghost asked: Set<Command> = {}
ghost caughtUp: Bool = False

process Server {
  replace define firstUnknown = min({max(Slot) + 1} ∪ { i for i in Slot where log[i] = None })

  /// §2.2: a proposer may skip numbers that are known to be too low.
  replace action prepare(skipped in Skipped)
      when skipped = 0 ∨ isOutbid(round + skipped)
      bound round + skipped < Rounds ∧ firstUnknown ≤ Slots {
    round += skipped + 1
    enter(Preparing)
    broadcast Prepare { number, first: firstUnknown } to Acceptor
  }

  define isOutbid(r: 0..2*Rounds) = ∃ n ∈ Number: n > (r - 1) * Servers + index(self) ∧ sent(Prepare { number: n })

  procedure enter(another: Phase) {
    phase := another
    promises := {}
    highest := { i: None for i in Slot }
    next := 1
  }

  replace action propose(command in Command) when phase = Leading ∧ next < firstUnknown + Window bound next ≤ Slots {
    broadcast Accept { number, slot: next, value: Do(command) } to Acceptor
    insert command into asked
    next += 1
  }

  /// §2.4: progress requires a single distinguished proposer, so the leader announces itself to the other servers.
  action heartbeat
      when phase = Leading
      bound count(known in 0..Slots where sent(Heartbeat { number, known } from self)) ≤ News {
    broadcast Heartbeat { number, known: firstUnknown - 1 } to Server ∖ {self}
  }

  on Heartbeat from leader when msg.number > number {
    enter(Idle)
    if msg.known ≥ firstUnknown { reply Learn { first: firstUnknown } }
  }

  /// §2.3: a learner may learn chosen values from another learner.
  on Learn from learner {
    for slot in msg.first..min(msg.first + Batch, firstUnknown)-1 { reply Chosen { slot, value: log[slot].value } }
  }

  on Chosen when log[msg.slot] = None {
    log[msg.slot] := Some(msg.value)
    caughtUp := True
  }
}

// The same invariants, quantified over issued proposals only. A long log has too many (number, slot, command) triples.
define issued(i: Slot): Set<Proposal> = {
  { number: n, value: v }
  for n in { m for m in Number where sent(Accept { number: m, slot: i }) }, v in Value
  where sent(Accept { number: n, slot: i, value: v })
}
replace invariant OneProposalPerNumber: ∀ i ∈ Slot: ∀ x, y ∈ issued(i): x.number = y.number → x = y
replace invariant P2b: ∀ i ∈ Slot: ∀ x, y ∈ issued(i):
  x.number < y.number ∧ chosen(x.number, i, x.value) → x.value = y.value
replace invariant GapsAreBounded: ∀ i ∈ Slot: i > Window ∧ sent(Accept { slot: i }) → firstChosen[i - Window] ≠ None

reachable CatchesUp: caughtUp

check default { Acceptors = 2, Rounds = 1, Commands = 1 } expect holds
/// With pipelining, a new leader finds gaps in the log.
check pipeline { Acceptors = 1, Rounds = 1, Window = 2 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, SameSequence, Agreement, Validity, Integrity, GapFilled
  expect holds
/// Proposal numbers are skipped, and a process restarts.
check restarts { Acceptors = 1, Slots = 1, Rounds = 2, News = 0, restart.total = 1 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, SameSequence, Agreement, Validity, Integrity
  expect holds
/// Three acceptors, so that different majorities are possible.
check majorities { Slots = 1, Rounds = 1 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, SameSequence, Agreement, Validity, Integrity
  expect holds
