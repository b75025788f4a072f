use "../spec/consensus.spec"

/// Zab, ZooKeeper's atomic broadcast protocol. A primary broadcasts transactions, and every server delivers them in
/// broadcast order, even across changes of primary. Phases, step numbers (f.1.1, l.1.1, …) and names follow §IV of
/// Junqueira, Reed and Serafini, "Zab: High-performance broadcast for primary-backup systems" (DSN 2011).
///
/// As in the paper, leader election is left to an oracle: any server may start or stop following any other at any time.
/// Channels are FIFO. Messages stay in a channel when a server abandons its leader, and are recognized as stale by their
/// epoch. In the paper a broken connection ends the session; here it only loses messages, so a follower must detect the gap.
model Zab
  cites "Junqueira, Reed & Serafini, DSN 2011", "§III, §IV"
  cites "Day 49: 高级分布式系统语义分析", "共识算法实现"

param Servers = 3
param MaxLog = 2
param Values = 1
/// The capacity of each channel. The default is never exceeded unless a server restarts.
param InFlight = 6
/// The maximum number of times that a server becomes a prospective leader. This bounds the search; the protocol has no such limit.
param MaxElections = 2
/// The maximum number of times that a server stops following or leading.
param MaxGivingUp = 1
/// Whether leaders send heartbeats, and how many. The model has no clocks, so heartbeats matter only after message loss.
param Heartbeats = False
param MaxHeartbeats = 1
assume Servers > 1  // a leader checks for a quorum only when it receives a message

/// Each election starts at most one epoch.
type Epoch = 0..MaxElections
type Index = 0..MaxLog
type Slot = 1..MaxLog
type Value = symmetric v[1..Values]
/// ⟨v, z⟩, where the zxid z is an epoch and a counter. Recording the primary keeps transactions distinct even with a single value.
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
/// A heartbeat. `epoch` is 0 while the sender is only a prospective leader.
message Ping { epoch: Epoch, proposed: Index, committed: Index }

network fifo capacity InFlight each overflow bound

state elections: 0..MaxElections = 0
state givenUp: 0..MaxGivingUp = 0
state heartbeats: 0..MaxHeartbeats = 0

process Server as s[1..Servers] {
  // Persistent state (§IV): f.p, the last epoch promised, and f.a, the last epoch whose leader was accepted.
  durable acceptedEpoch: Epoch = 0
  durable currentEpoch: Epoch = 0
  durable history: History = []

  volatile phase: Phase = Election
  volatile leader: Option<Server> = None  // the server it follows, or itself if it leads
  volatile delivered: Index = 0  // the prefix of the history delivered to the application, which is volatile

  // Leader state, reset on all other servers.
  volatile heard: Set<Server> = {}  // the followers whose CEPOCH has arrived
  volatile highestEpoch: Epoch = 0  // the highest epoch in those messages
  volatile promised: Set<Server> = {}  // Q: the followers that sent ACK-E or were admitted later
  volatile bestEpoch: Epoch = 0  // f.a of the follower with the best history so far
  volatile bestHistory: History = []
  volatile synced: Set<Server> = {}  // the followers that have accepted the initial history
  volatile acked: Map<Server, Index> = { p: 0 for p in Server }  // the prefix that each server has acknowledged
  volatile committed: Index = 0

  /// The transaction most recently delivered at each position. This history survives restarts.
  ghost deliveries: Map<Slot, Option<Transaction>> = { i: None for i in Slot }

  define leads = leader = Some(self)
  define counter = if history ≠ [] ∧ last(history).epoch = acceptedEpoch then last(history).counter else 0

  // -------------------------------------------------------------------------------- phase 0: leader election, §IV

  /// The oracle selects another server. Step f.1.1: the follower sends its last promise to the prospective leader.
  action follow(other in Server) when phase = Election ∧ other ≠ self {
    leader := Some(other)
    phase := Discovery
    send CEpoch { epoch: acceptedEpoch } to other
  }

  /// The oracle selects this server. A leader also counts as one of its own followers.
  action lead when phase = Election bound elections < MaxElections {
    elections += 1
    leader := Some(self)
    phase := Discovery
    heard := {self}
    highestEpoch := acceptedEpoch
  }

  /// §IV: a follower that loses its leader, or a leader that loses its quorum, returns to phase 0.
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

  /// §IV: the leader and its followers exchange heartbeats. The leader sends them to all servers, as input for the oracle.
  action heartbeat when Heartbeats ∧ leads bound heartbeats < MaxHeartbeats {
    heartbeats := min(heartbeats + 1, MaxHeartbeats)  // saturates, so that logs with thousands of heartbeats fit the type
    broadcast Ping { epoch: if phase = Broadcast then currentEpoch else 0, proposed: len(history), committed }
  }

  /// Heartbeats also recover from a lost COMMIT or ACK.
  on Ping from sender when Heartbeats {
    if leader = Some(sender) ∧ phase = Broadcast ∧ msg.epoch = currentEpoch ∧ msg.proposed = len(history) {
      deliverUpTo(msg.committed)
      reply Ack { epoch: currentEpoch, upTo: len(history) }
    }
  }

  // --------------------------------------------------------------------------------------- phase 1: discovery

  /// Step l.1.1: with CEPOCH from a quorum, the leader proposes an epoch later than any that they have promised.
  /// Step l.3.3: a late follower is also sent the epoch, or just the history if it has already promised that epoch.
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

  /// Step f.1.2: if the epoch is later than its last promise, the follower promises it and replies with its history.
  on NewEpoch from sender {
    if leader = Some(sender) ∧ phase = Discovery ∧ msg.epoch > acceptedEpoch {
      acceptedEpoch := msg.epoch
      reply AckEpoch { epoch: msg.epoch, currentEpoch, history }
    }
  }

  /// Step l.1.2: from a quorum of histories, the leader selects the one with the latest epoch, breaking ties by length.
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

  /// Step l.3.3: a late follower is sent all proposals so far and, as in ZooKeeper, every new proposal from now on. The
  /// paper adds it to Q only when it acknowledges (l.3.4), and does not specify what happens in between.
  procedure admit(follower: Server) {
    insert follower into promised
    send NewLeader { epoch: acceptedEpoch, history } to follower
  }

  // --------------------------------------------------------------------------------- phase 2: synchronization

  /// Step l.2.1: the leader proposes itself as leader of the new epoch, along with the epoch's initial history.
  procedure synchronize() {
    phase := Synchronization
    currentEpoch := acceptedEpoch
    history := bestHistory
    synced := {self}
    acked[self] := len(history)
    broadcast NewLeader { epoch: acceptedEpoch, history } to promised ∖ {self}
  }

  /// Step f.2.1: the follower accepts the leader of the epoch it promised, and replaces its history with the leader's.
  on NewLeader from sender {
    if leader = Some(sender) ∧ phase = Discovery ∧ msg.epoch = acceptedEpoch {
      phase := Synchronization
      currentEpoch := msg.epoch
      history := msg.history
      reply AckLeader { epoch: msg.epoch, upTo: len(history) }
    }
  }

  /// Step l.2.2: once a quorum has accepted the initial history, the leader commits it and becomes the epoch's primary.
  /// Step l.3.4: a follower that accepts it later joins the quorum and is sent the commit point. Its acknowledgement
  /// covers everything it was sent, including proposals that were not yet committed.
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

  /// Step l.3.1: the primary proposes a transaction to its followers, with the next zxid in its epoch.
  action propose(value in Value) when leads ∧ phase = Broadcast bound len(history) < MaxLog {
    let transaction = { epoch: acceptedEpoch, counter: counter + 1, primary: self, value: value }
    append transaction to history
    append transaction to broadcasts[acceptedEpoch]
    acked[self] := len(history)
    broadcast Propose { epoch: acceptedEpoch, transaction } to promised ∖ {self}
  }

  /// Step f.3.1: a follower accepts proposals in order, and ignores any that arrive after a gap.
  on Propose from sender {
    if msg.transaction.counter ≠ counter + 1 { return }
    if leader = Some(sender) ∧ phase ∈ {Synchronization, Broadcast} ∧ msg.epoch = currentEpoch {
      append msg.transaction to history
      reply Ack { epoch: currentEpoch, upTo: len(history) }
    }
  }

  /// Step l.3.2: the leader commits a proposal once a quorum has acknowledged it.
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

  /// Steps f.2.2 and f.3.2: a follower delivers a committed transaction after all transactions that precede it.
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

/// A restart loses volatile state and returns the server to phase 0.
fault restart { total: 0 }
fault loss

// --------------------------------------------------------------------------------- §III, the properties of the broadcast

/// The transactions that each epoch's primary has broadcast, in order.
ghost broadcasts: Map<Epoch, History> = { e: [] for e in Epoch }
/// The primary of each epoch, once it is established, and the history it had delivered at that point.
ghost established: Map<Epoch, Option<{ primary: Server, initial: History }>> = { e: None for e in Epoch }

define deliveredBy(s: Server) = { s.deliveries[i].value for i in Slot where s.deliveries[i] ≠ None }
/// The transactions that s delivered before u.
define before(s: Server, u: Transaction) = {
  s.deliveries[i].value
  for j in { k for k in Slot where s.deliveries[k] = Some(u) }, i in Slot
  where i < j ∧ s.deliveries[i] ≠ None
}

/// §III, integrity: every delivered transaction was broadcast by some server.
invariant ZabIntegrity cites "Junqueira, Reed & Serafini, DSN 2011", "§III, Integrity": ∀ s ∈ Server: ∀ t ∈ deliveredBy(
  s
):
  t ∈ toSet(broadcasts[t.epoch])

/// §III, total order: if one server delivers t before u, every server that delivers u delivers t before it.
invariant TotalOrder cites "Junqueira, Reed & Serafini, DSN 2011", "§III, Total order": ∀ p, q ∈ Server:
  p ≠ q → ∀ u ∈ deliveredBy(q): before(p, u) ⊆ before(q, u)

/// §III, agreement: for any two servers, one has delivered every transaction that the other has.
invariant OneIsAhead cites "Junqueira, Reed & Serafini, DSN 2011", "§III, Agreement": ∀ p, q ∈ Server:
  deliveredBy(p) ⊆ deliveredBy(q) ∨ deliveredBy(q) ⊆ deliveredBy(p)

/// §III, local primary order: the transactions of one primary are delivered in broadcast order, without gaps.
invariant LocalPrimaryOrder cites "Junqueira, Reed & Serafini, DSN 2011", "§III, Local primary order": ∀ e ∈ Epoch, j ∈ Slot:
  1 < j ∧ j ≤ len(broadcasts[e])
    → ∀ s ∈ Server:
        broadcasts[e][j] ∈ deliveredBy(s) → { broadcasts[e][i] for i in Slot where i < j } ⊆ before(s, broadcasts[e][j])

/// §III, global primary order: transactions from different epochs are delivered in epoch order.
invariant GlobalPrimaryOrder cites "Junqueira, Reed & Serafini, DSN 2011", "§III, Global primary order": ∀ s ∈ Server: ∀ u ∈ deliveredBy(
  s
):
  { t for t in deliveredBy(s) where t.epoch < u.epoch } ⊆ before(s, u)

/// §III, primary integrity: before broadcasting, a primary has delivered every earlier-epoch transaction that any server delivers.
invariant PrimaryIntegrity cites "Junqueira, Reed & Serafini, DSN 2011", "§III, Primary integrity": ∀ e ∈ Epoch: match established[e] {
  None: broadcasts[e] = [],
  Some(start): broadcasts[e] ≠ [] → ∀ s ∈ Server: ∀ t ∈ deliveredBy(s): t.epoch < e → t ∈ toSet(start.initial)
}

/// §IV: each epoch has at most one primary, because a follower promises an epoch only once (l.1.1 and f.1.2).
step invariant OnePrimaryPerEpoch: ∀ e ∈ Epoch: old(established[e]) ≠ None → established[e] = old(established[e])

/// The paper's proofs rely on this: if two servers have accepted the same epoch, one's history is a prefix of the other's.
invariant PrefixOfTheEpoch: ∀ p, q ∈ Server:
  p.currentEpoch = q.currentEpoch ∧ p.currentEpoch > 0
    → ∀ i ∈ Slot: i ≤ len(p.history) ∧ i ≤ len(q.history) → p.history[i] = q.history[i]

/// Each position in the delivery sequence is a separate instance of consensus.
satisfies Consensus for (i in Slot) with {
  Process = Server,
  Value = Transaction,
  proposed = { t for e in Epoch, t in toSet(broadcasts[e]) },
  decided = { s: s.deliveries[i] for s in Server },
  correct = Server
}
  except Termination because "the leader can change indefinitely (Fischer, Lynch & Paterson, 1985), and the model bounds the number of elections"

/// §IV: progress requires a stable leader with a quorum of followers.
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
/// An epoch's initial history includes transactions broadcast by an earlier primary.
reachable InheritedHistory: ∃ e ∈ Epoch: match established[e] { Some(start): start.initial ≠ [], None: False }
/// One primary's proposal is dropped, and a later primary's transaction is delivered in its position.
reachable Dropped: ∃ s ∈ Server, e ∈ Epoch:
  broadcasts[e] ≠ [] ∧ s.deliveries[1] ≠ None ∧ s.deliveries[1].value.epoch > e
/// A server that missed the start of an epoch joins it later.
reachable LateFollower: ∃ l ∈ Server: l.leader = Some(l) ∧ l.committed > 0 ∧ l.synced = Server
/// A follower accepts the initial history of an epoch.
reachable Synchronized: ∃ s ∈ Server: s.currentEpoch > 0 ∧ s.leader ≠ None ∧ s.leader ≠ Some(s)
/// A heartbeat reaches a follower that has missed a commit.
reachable Reminded: ¬Heartbeats ∨ ∃ l ∈ Server: ∃ s ∈ following(l): s.delivered < l.committed ∧ enabled(s.on Ping)

/// §IV: s1 leads s2 through discovery, synchronization and broadcast. s3 joins later and catches up.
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

/// §III: s1 loses its follower after a quorum has accepted its transaction. The next primary, s3, gets it from s2 and delivers it first.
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
/// One leader, which no server abandons.
check steady { MaxLog = 1, InFlight = 2, MaxGivingUp = 0, MaxElections = 1, loss.total = 0 }
  checks EveryoneDelivers, LateFollower
  expect holds
/// Two servers leave an epoch, so they can meet again in the next one.
check epochs { MaxLog = 1, InFlight = 1, MaxGivingUp = 2, loss.total = 0 }
  checks ZabIntegrity, TotalOrder, OneIsAhead, PrimaryIntegrity, OnePrimaryPerEpoch, PrefixOfTheEpoch, Agreement, Integrity
  expect holds
/// Three epochs: the third leader receives histories from two epochs and must select the one from the later epoch (l.1.2).
check threeEpochs { MaxLog = 1, InFlight = 1, MaxElections = 3, MaxGivingUp = 3, loss.total = 0 }
  checks ZabIntegrity, TotalOrder, OneIsAhead, PrimaryIntegrity, OnePrimaryPerEpoch, PrefixOfTheEpoch, Agreement, Integrity
  expect holds
/// One server leaves its epoch, and one restarts.
check restarts { MaxLog = 1, InFlight = 1, restart.total = 1, loss.total = 0 }
  checks ZabIntegrity, TotalOrder, OneIsAhead, PrimaryIntegrity, OnePrimaryPerEpoch, PrefixOfTheEpoch, Agreement, Integrity
  expect holds
/// A broken connection loses a message.
check losses { Servers = 2, InFlight = 2, MaxElections = 1, Heartbeats = True, loss.total = 1 }
  checks ZabIntegrity, TotalOrder, OneIsAhead, LocalPrimaryOrder, PrefixOfTheEpoch, Agreement, Integrity, Reminded
  expect holds
/// A restart, with longer histories.
check deep { restart.total = 1, loss.total = 0 } expect holds

// ---------------------------------------------------------------------------------------------------------- quorums

// A leader counts itself and tests for a quorum only when a follower's message arrives, so it always counts at least two
// servers. Two of three are a majority, so only a larger cluster can reveal a quorum that is too small.

/// Step l.1.1: a leader proposes an epoch only after hearing from a quorum.
invariant QuorumHeard: ∀ l ∈ Server: l.promised ≠ {} → isQuorum(l.heard)
/// Step l.1.2: a server accepts an epoch's initial history only after a quorum has promised that epoch.
invariant QuorumPromised: ∀ s ∈ Server: isQuorum({ p for p in Server where p.acceptedEpoch ≥ s.currentEpoch })
/// Step l.2.2: an epoch is established only after a quorum has accepted its initial history.
invariant QuorumSynchronized: ∀ e ∈ Epoch:
  established[e] ≠ None → isQuorum({ p for p in Server where p.currentEpoch ≥ e })
/// Step l.3.2: a quorum stores every delivered transaction.
invariant QuorumStores: ∀ s ∈ Server: ∀ t ∈ deliveredBy(s): isQuorum({ p for p in Server where t ∈ toSet(p.history) })

/// With four servers, a leader and one follower are not a quorum. A channel must hold two messages, so that a commit
/// can be sent to a follower that has not yet received the proposal.
check four { Servers = 4, MaxLog = 1, InFlight = 2, MaxElections = 1, MaxGivingUp = 0, loss.total = 0 }
  checks QuorumHeard, QuorumPromised, QuorumSynchronized, QuorumStores, EveryoneDelivers
  expect holds
