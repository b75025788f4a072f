use "../spec/consensus.spec"

/// Zab, the atomic broadcast of ZooKeeper: a primary broadcasts transactions, and every server delivers them in the order in
/// which they were broadcast, across changes of the primary. Phases, steps (f.1.1, l.1.1, …) and names are those of
/// Junqueira, Reed and Serafini, "Zab: High-performance broadcast for primary-backup systems" (DSN 2011), §IV.
///
/// Who is to lead is left to an oracle, as in the paper: any server may follow any server at any moment, and give up again.
/// Channels are first in, first out. What is in one when a server gives up stays there; it is known by its epoch.
/// In the paper, a connection that breaks ends the following. Here it loses messages and goes on: a follower has to see the gap.
model Zab
  cites "Junqueira, Reed & Serafini, DSN 2011", "§III, §IV"
  cites "Day 49: 高级分布式系统语义分析", "共识算法实现"

param Servers = 3
param MaxLog = 2
param Values = 1
/// How many messages a channel holds: as many as there ever are in one, unless a server restarts.
param InFlight = 6
/// How often a server may take itself for the leader. The protocol knows no such number.
param MaxElections = 2
/// How often a server may give up whom it follows, or its leading.
param MaxGivingUp = 1
/// Whether leaders send heartbeats, and how many. Without clocks, they only matter where something is lost.
param Heartbeats = False
param MaxHeartbeats = 1
assume Servers > 1  // a leader hears of the quorum that it has by a message

/// Each election begins one epoch at most.
type Epoch = 0..MaxElections
type Index = 0..MaxLog
type Slot = 1..MaxLog
type Value = symmetric v[1..Values]
/// ⟨v, z⟩: a zxid z is an epoch and a counter. It says who has broadcast it, so that one value is enough to tell them apart.
type Transaction = { epoch: Epoch, counter: Slot, primary: Server, value: Value }
type History = Seq<Transaction, MaxLog>
type Phase = Election | Discovery | Synchronization | Broadcast

message CEpoch { epoch: Epoch }
message NewEpoch { epoch: Epoch }
message AckEpoch { epoch: Epoch, currentEpoch: Epoch, history: History }
message NewLeader { epoch: Epoch, history: History }
message AckLeader { epoch: Epoch, upTo: Index }
message Propose { epoch: Epoch, transaction: Transaction }
message Ack { epoch: Epoch, upTo: Index }
message Commit { epoch: Epoch, upTo: Index }
/// `epoch` is 0 as long as the leader is a prospective one.
message Ping { epoch: Epoch, proposed: Index, committed: Index }

network fifo capacity InFlight each overflow bound

state elections: 0..MaxElections = 0
state givenUp: 0..MaxGivingUp = 0
state heartbeats: 0..MaxHeartbeats = 0

process Server as s[1..Servers] {
  // Persistent state, §IV: f.p is the last epoch that a follower has promised, f.a the last whose leader it has accepted.
  durable acceptedEpoch: Epoch = 0
  durable currentEpoch: Epoch = 0
  durable history: History = []

  volatile phase: Phase = Election
  volatile leader: Option<Server> = None  // whom it follows; itself, if it leads
  volatile delivered: Index = 0  // how much of its history it has given to the application, which keeps nothing

  // The leader's; empty on everybody else.
  volatile heard: Set<Server> = {}  // whose CEPOCH it has
  volatile highestEpoch: Epoch = 0  // that it has heard of
  volatile promised: Set<Server> = {}  // Q: whose ACK-E it has, and who has been sent the history since
  volatile bestEpoch: Epoch = 0  // f.a of the follower whose history is the best so far
  volatile bestHistory: History = []
  volatile synced: Set<Server> = {}  // who has accepted the initial history
  volatile acked: Map<Server, Index> = { p: 0 for p in Server }  // how far each has accepted what was proposed
  volatile committed: Index = 0

  /// The transaction that this server has delivered at each place, last time that it did: also before a failure.
  ghost deliveries: Map<Slot, Option<Transaction>> = { i: None for i in Slot }

  define leads = leader = Some(self)
  define counter = if history ≠ [] ∧ last(history).epoch = acceptedEpoch then last(history).counter else 0

  // -------------------------------------------------------------------------------- phase 0: leader election, §IV

  /// The oracle names somebody else. Step f.1.1: the follower tells the prospective leader its last promise.
  action follow(other in Server) when phase = Election ∧ other ≠ self {
    leader := Some(other)
    phase := Discovery
    send CEpoch { epoch: acceptedEpoch } to other
  }

  /// The oracle names this server. It is one of its own followers.
  action lead when phase = Election bound elections < MaxElections {
    elections += 1
    leader := Some(self)
    phase := Discovery
    heard := {self}
    highestEpoch := acceptedEpoch
  }

  /// §IV: who hears no more from its leader, or from a quorum of followers, goes back to phase 0.
  action giveUp when phase ≠ Election bound givenUp < MaxGivingUp {
    givenUp += 1
    leader := None
    phase := Election
    heard := {}
    highestEpoch := 0
    promised := {}
    bestEpoch := 0
    bestHistory := []
    synced := {}
    acked := { p: 0 for p in Server }
    committed := 0
  }

  /// §IV: leader and followers exchange heartbeats. The leader's go to everybody, for the oracle to go by.
  action heartbeat when Heartbeats ∧ leads bound heartbeats < MaxHeartbeats {
    heartbeats := min(heartbeats + 1, MaxHeartbeats)  // a log has thousands, for which no type has to grow
    broadcast Ping { epoch: if phase = Broadcast then currentEpoch else 0, proposed: len(history), committed }
  }

  /// They make up for a COMMIT or an ACK that was lost.
  on Ping from sender when Heartbeats {
    if leader = Some(sender) ∧ phase = Broadcast ∧ msg.epoch = currentEpoch ∧ msg.proposed = len(history) {
      deliverUpTo(msg.committed)
      reply Ack { epoch: currentEpoch, upTo: len(history) }
    }
  }

  // --------------------------------------------------------------------------------------- phase 1: discovery

  /// Step l.1.1: when a quorum has told its promises, the leader proposes an epoch that is later than all of them.
  /// Step l.3.3: a follower that comes later is told the epoch, too. If it has promised it already, it only lacks the history.
  on CEpoch from follower {
    if ¬leads { return }
    if phase = Discovery ∧ promised = {} {
      insert follower into heard
      highestEpoch := max(highestEpoch, msg.epoch)
      if isQuorum(heard) { startEpoch() }
    } else if msg.epoch < acceptedEpoch {
      send NewEpoch { epoch: acceptedEpoch } to follower
    } else if msg.epoch = acceptedEpoch ∧ phase ≠ Discovery {
      admit(follower)
    }
  }

  procedure startEpoch() {
    acceptedEpoch := highestEpoch + 1
    promised := {self}
    bestEpoch := currentEpoch
    bestHistory := history
    broadcast NewEpoch { epoch: acceptedEpoch } to heard ∖ {self}
  }

  /// Step f.1.2: the follower promises, unless it has promised as much already, and tells what it has accepted.
  on NewEpoch from sender {
    if leader = Some(sender) ∧ phase = Discovery ∧ msg.epoch > acceptedEpoch {
      acceptedEpoch := msg.epoch
      reply AckEpoch { epoch: msg.epoch, currentEpoch, history }
    }
  }

  /// Step l.1.2: of a quorum's histories the leader takes the one with the latest epoch, and of those the longest.
  on AckEpoch from follower {
    if leads ∧ self ∈ promised ∧ msg.epoch = acceptedEpoch {
      if phase = Discovery {
        insert follower into promised
        if msg.currentEpoch > bestEpoch ∨ (msg.currentEpoch = bestEpoch ∧ len(msg.history) > len(bestHistory)) {
          bestEpoch := msg.currentEpoch
          bestHistory := msg.history
        }
        if isQuorum(promised) { synchronize() }
      } else {
        admit(follower)
      }
    }
  }

  /// Step l.3.3: a follower that comes later is sent all that has been proposed so far. What is proposed from now on goes to
  /// it, too, as in ZooKeeper. (The paper adds it to Q with its answer only, in l.3.4, and leaves open what happens between.)
  procedure admit(follower: Server) {
    insert follower into promised
    send NewLeader { epoch: acceptedEpoch, history } to follower
  }

  // --------------------------------------------------------------------------------- phase 2: synchronization

  /// Step l.2.1: the leader proposes itself as the leader of the epoch, with the history in which the epoch begins.
  procedure synchronize() {
    phase := Synchronization
    currentEpoch := acceptedEpoch
    history := bestHistory
    synced := {self}
    acked[self] := len(history)
    broadcast NewLeader { epoch: acceptedEpoch, history } to promised ∖ {self}
  }

  /// Step f.2.1: the follower accepts the leader of the epoch that it has promised, and its history in place of its own.
  on NewLeader from sender {
    if leader = Some(sender) ∧ phase = Discovery ∧ msg.epoch = acceptedEpoch {
      phase := Synchronization
      currentEpoch := msg.epoch
      history := msg.history
      reply AckLeader { epoch: msg.epoch, upTo: len(history) }
    }
  }

  /// Step l.2.2: a quorum has accepted the initial history: it is committed, and the leader is the primary of the epoch.
  /// Step l.3.4: whoever accepts it later belongs to the quorum from then on, and is told what is committed. It has accepted all
  /// that it was sent, also what was not committed then.
  on AckLeader from follower {
    if leads ∧ msg.epoch = acceptedEpoch ∧ phase ≠ Discovery {
      insert follower into synced
      acked[follower] := max(acked[follower], msg.upTo)
      if phase = Broadcast {
        if canCommit(msg.upTo) { commit(msg.upTo) }
        else { send Commit { epoch: acceptedEpoch, upTo: committed } to follower }
      } else if isQuorum(synced) {
        phase := Broadcast
        established[acceptedEpoch] := Some({ primary: self, initial: history })
        commit(len(history))
      }
    }
  }

  // --------------------------------------------------------------------------------------- phase 3: broadcast

  /// Step l.3.1: the primary proposes a transaction to those who follow it, with the next zxid of its epoch.
  action propose(value in Value) when leads ∧ phase = Broadcast bound len(history) < MaxLog {
    let transaction = { epoch: acceptedEpoch, counter: counter + 1, primary: self, value: value }
    append transaction to history
    append transaction to broadcasts[acceptedEpoch]
    acked[self] := len(history)
    broadcast Propose { epoch: acceptedEpoch, transaction } to promised ∖ {self}
  }

  /// Step f.3.1: followers accept what is proposed in the order in which it comes, and nothing behind a gap.
  on Propose from sender {
    if msg.transaction.counter ≠ counter + 1 { return }
    if leader = Some(sender) ∧ phase ∈ {Synchronization, Broadcast} ∧ msg.epoch = currentEpoch {
      append msg.transaction to history
      reply Ack { epoch: currentEpoch, upTo: len(history) }
    }
  }

  /// Step l.3.2: what a quorum has accepted is committed.
  on Ack from follower {
    if leads ∧ msg.epoch = acceptedEpoch ∧ phase = Broadcast ∧ follower ∈ synced {
      acked[follower] := max(acked[follower], msg.upTo)
      if canCommit(msg.upTo) { commit(msg.upTo) }
    }
  }

  define canCommit(index: Index) = index > committed ∧ isQuorum({ p for p in synced where acked[p] ≥ index })

  procedure commit(index: Index) {
    committed := index
    deliverUpTo(committed)
    broadcast Commit { epoch: acceptedEpoch, upTo: committed } to synced ∖ {self}
  }

  /// Steps f.2.2 and f.3.2: what is committed is delivered, after all that comes before it.
  on Commit from sender {
    if msg.upTo > len(history) { return }
    if leader = Some(sender) ∧ phase ∈ {Synchronization, Broadcast} ∧ msg.epoch = currentEpoch {
      phase := Broadcast
      deliverUpTo(msg.upTo)
    }
  }

  procedure deliverUpTo(index: Index) {
    for i in delivered+1..index { deliveries[i] := Some(history[i]) }
    delivered := max(delivered, index)
  }
}

/// A server fails and comes back: what is volatile is gone, and it is in phase 0.
fault restart { total: 0 }
fault loss

// --------------------------------------------------------------------------------- §III, the properties of the broadcast

/// What the primary of each epoch has broadcast, in its order.
ghost broadcasts: Map<Epoch, History> = { e: [] for e in Epoch }
/// The primary of each epoch, as soon as there is one, and what it has delivered by then.
ghost established: Map<Epoch, Option<{ primary: Server, initial: History }>> = { e: None for e in Epoch }

define deliveredBy(s: Server) = { s.deliveries[i].value for i in Slot where s.deliveries[i] ≠ None }
/// What s has delivered before u.
define before(s: Server, u: Transaction) = {
  s.deliveries[i].value
  for j in { k for k in Slot where s.deliveries[k] = Some(u) }, i in Slot
  where i < j ∧ s.deliveries[i] ≠ None
}

/// §III: what somebody delivers, somebody has broadcast.
invariant ZabIntegrity cites "Junqueira, Reed & Serafini, DSN 2011", "§III, Integrity": ∀ s ∈ Server: ∀ t ∈ deliveredBy(
  s
):
  t ∈ toSet(broadcasts[t.epoch])

/// §III: if somebody delivers t before u, whoever delivers u delivers t before it.
invariant TotalOrder cites "Junqueira, Reed & Serafini, DSN 2011", "§III, Total order": ∀ p, q ∈ Server:
  p ≠ q → ∀ u ∈ deliveredBy(q): before(p, u) ⊆ before(q, u)

/// §III: of two servers, one has delivered all that the other has.
invariant OneIsAhead cites "Junqueira, Reed & Serafini, DSN 2011", "§III, Agreement": ∀ p, q ∈ Server:
  deliveredBy(p) ⊆ deliveredBy(q) ∨ deliveredBy(q) ⊆ deliveredBy(p)

/// §III: what one primary broadcasts is delivered in the order in which it has broadcast it, and without gaps.
invariant LocalPrimaryOrder cites "Junqueira, Reed & Serafini, DSN 2011", "§III, Local primary order": ∀ e ∈ Epoch, j ∈ Slot:
  1 < j ∧ j ≤ len(broadcasts[e])
    → ∀ s ∈ Server:
        broadcasts[e][j] ∈ deliveredBy(s) → { broadcasts[e][i] for i in Slot where i < j } ⊆ before(s, broadcasts[e][j])

/// §III: what primaries of different epochs broadcast is delivered in the order of the epochs.
invariant GlobalPrimaryOrder cites "Junqueira, Reed & Serafini, DSN 2011", "§III, Global primary order": ∀ s ∈ Server: ∀ u ∈ deliveredBy(
  s
):
  { t for t in deliveredBy(s) where t.epoch < u.epoch } ⊆ before(s, u)

/// §III: a primary broadcasts only after it has delivered whatever of earlier epochs anybody ever delivers.
invariant PrimaryIntegrity cites "Junqueira, Reed & Serafini, DSN 2011", "§III, Primary integrity": ∀ e ∈ Epoch: match established[e] {
  None: broadcasts[e] = [],
  Some(start): broadcasts[e] ≠ [] → ∀ s ∈ Server: ∀ t ∈ deliveredBy(s): t.epoch < e → t ∈ toSet(start.initial)
}

/// §IV: at most one primary in an epoch. (l.1.1 and f.1.2: a follower promises an epoch once.)
step invariant OnePrimaryPerEpoch: ∀ e ∈ Epoch: old(established[e]) ≠ None → established[e] = old(established[e])

/// What the paper's proofs rest on: histories of servers that have accepted the same epoch are prefixes of one another.
invariant PrefixOfTheEpoch: ∀ p, q ∈ Server:
  p.currentEpoch = q.currentEpoch ∧ p.currentEpoch > 0
    → ∀ i ∈ Slot: i ≤ len(p.history) ∧ i ≤ len(q.history) → p.history[i] = q.history[i]

/// Each place in the sequence of deliveries is a consensus of its own.
satisfies Consensus for (i in Slot) with {
  Process = Server,
  Value = Transaction,
  proposed = { t for e in Epoch, t in toSet(broadcasts[e]) },
  decided = { s: s.deliveries[i] for s in Server },
  correct = Server
}
  except Termination because "the oracle may name another leader for ever (Fischer, Lynch & Paterson, 1985), and here elections are bounded"

/// §IV: progress needs a leader that stays and a quorum that follows it.
fair weak Server.on CEpoch, Server.on NewEpoch, Server.on AckEpoch, Server.on NewLeader, Server.on AckLeader
fair weak Server.on Propose, Server.on Ack, Server.on Commit
define following(l: Server) = {
  s
  for s in Server
  where s.leader = Some(l) ∧ s.phase = Broadcast ∧ s.currentEpoch = l.acceptedEpoch
}
property StableLeaderDelivers: ∀ l ∈ Server:
  ◇ □ (l ∈ following(l) ∧ isQuorum(following(l))) → □ ◇ l.delivered = len(l.history)

reachable EveryoneDelivers: ∀ s ∈ Server: s.delivered = MaxLog
/// An epoch that begins with what an earlier primary has broadcast.
reachable InheritedHistory: ∃ e ∈ Epoch: match established[e] { Some(start): start.initial ≠ [], None: False }
/// What a primary has broadcast is dropped with it, and what another broadcasts takes its place.
reachable Dropped: ∃ s ∈ Server, e ∈ Epoch:
  broadcasts[e] ≠ [] ∧ s.deliveries[1] ≠ None ∧ s.deliveries[1].value.epoch > e
/// A server that has missed the beginning of an epoch is admitted to it.
reachable LateFollower: ∃ l ∈ Server: l.leader = Some(l) ∧ l.committed > 0 ∧ l.synced = Server
/// A heartbeat comes to a follower that has not heard of a commit.
reachable Reminded: ¬Heartbeats ∨ ∃ l ∈ Server: ∃ s ∈ following(l): s.delivered < l.committed ∧ enabled(s.on Ping)

/// §IV: s1 leads, with s2: discovery, synchronization, broadcast. Later s3 comes and is told everything.
run threePhases {
  s1.lead; s2.follow(s1)
  deliver CEpoch from s2 to s1
  expect s1.acceptedEpoch = 1
  deliver NewEpoch from s1 to s2
  deliver AckEpoch from s2 to s1
  expect s1.phase = Synchronization
  deliver NewLeader from s1 to s2
  expect s2.currentEpoch = 1
  deliver AckLeader from s2 to s1
  expect s1.phase = Broadcast ∧ s2.phase = Synchronization

  s1.propose(v1)
  deliver Commit { upTo: 0 } from s1 to s2
  deliver Propose from s1 to s2
  expect s2.history = s1.history ∧ s1.delivered = 0
  deliver Ack from s2 to s1
  expect s1.delivered = 1 ∧ s2.delivered = 0
  deliver Commit from s1 to s2
  expect s2.delivered = 1

  s3.follow(s1)
  deliver CEpoch from s3 to s1
  deliver NewEpoch from s1 to s3
  deliver AckEpoch from s3 to s1
  deliver NewLeader from s1 to s3
  deliver AckLeader from s3 to s1
  deliver Commit from s1 to s3
  expect s3.delivered = 1
}

/// §III: s1 fails after a quorum has accepted its transaction. The next primary, s3, finds it with s2 and delivers it first.
run theNextPrimaryDeliversIt {
  s1.lead; s2.follow(s1)
  deliver CEpoch from s2 to s1
  deliver NewEpoch from s1 to s2
  deliver AckEpoch from s2 to s1
  deliver NewLeader from s1 to s2
  deliver AckLeader from s2 to s1
  s1.propose(v1)
  deliver Commit from s1 to s2
  deliver Propose from s1 to s2

  s2.giveUp
  s3.lead; s2.follow(s3)
  deliver CEpoch { epoch: 1 } from s2 to s3
  deliver NewEpoch { epoch: 2 } from s3 to s2
  deliver AckEpoch { currentEpoch: 1 } from s2 to s3
  expect s3.history = s2.history
  deliver NewLeader from s3 to s2
  deliver AckLeader from s2 to s3
  expect s3.delivered = 1 ∧ s3.history[1].epoch = 1
  s3.propose(v1)
  expect s3.history[2].epoch = 2
}

check default { loss.total = 0 } expect holds
/// One leader, and nobody gives up.
check steady { MaxLog = 1, InFlight = 2, MaxGivingUp = 0, MaxElections = 1, loss.total = 0 }
  checks EveryoneDelivers, LateFollower
  expect holds
/// Two servers give up, so that two who have been in an epoch meet in the next one.
check epochs { MaxLog = 1, InFlight = 1, MaxGivingUp = 2, loss.total = 0 }
  checks ZabIntegrity, TotalOrder, OneIsAhead, PrimaryIntegrity, OnePrimaryPerEpoch, PrefixOfTheEpoch, Agreement, Integrity
  expect holds
/// Three epochs: the third leader finds histories of two, and has to take the one of the later epoch (l.1.2).
check threeEpochs { MaxLog = 1, InFlight = 1, MaxElections = 3, MaxGivingUp = 3, loss.total = 0 }
  checks ZabIntegrity, TotalOrder, OneIsAhead, PrimaryIntegrity, OnePrimaryPerEpoch, PrefixOfTheEpoch, Agreement, Integrity
  expect holds
/// A server gives up, and one fails and comes back.
check restarts { MaxLog = 1, InFlight = 1, restart.total = 1, loss.total = 0 }
  checks ZabIntegrity, TotalOrder, OneIsAhead, PrimaryIntegrity, OnePrimaryPerEpoch, PrefixOfTheEpoch, Agreement, Integrity
  expect holds
/// A connection breaks.
check losses { Servers = 2, InFlight = 2, MaxElections = 1, Heartbeats = True, loss.total = 1 }
  checks ZabIntegrity, TotalOrder, OneIsAhead, LocalPrimaryOrder, PrefixOfTheEpoch, Agreement, Integrity, Reminded
  expect holds
/// A restart, with longer histories.
check deep { restart.total = 1, loss.total = 0 } expect holds
