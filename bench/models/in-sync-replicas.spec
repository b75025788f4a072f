/// One Kafka partition: a controller keeps the in-sync replicas, the leader proposes changes,
/// and a broker may come back from a reboot without its log.
model InSyncReplicas

param Brokers = 2
param MinIsr = 2
param MaxRecords = 1
param MaxVersion = 4
param Reboots = 1
param InFlight = 2
param CheckBrokerEpoch = True     // first fix: an addition names the broker's epoch
param EligibleLeaders = True      // second fix: no last replica standing

type Version = 0..MaxVersion
type Offset = 0..MaxRecords
type Epoch = 0..Reboots
type Partition = { leader: Option<Broker>, leaderEpoch: Version, version: Version, isr: Set<Broker> }

message Fetch { leaderEpoch: Version, log: Seq<Version, MaxRecords>, epoch: Epoch } from Broker to Broker
message Records { leaderEpoch: Version, log: Seq<Version, MaxRecords> } from Broker to Broker
message Alter { version: Version, isr: Set<Broker>, epochs: Map<Broker, Epoch> } from Broker to Controller
message Register { epoch: Epoch } from Broker to Controller
network unordered capacity InFlight overflow drop

state first: Broker in Broker
ghost acked: Seq<Version, MaxRecords> = []

process Controller as controller {
  shared partition: Partition = { leader: Some(first), leaderEpoch: 0, version: 0, isr: Broker }
  shared epochs: Map<Broker, Epoch> = { b: 0 for b in Broker }
  durable fenced: Set<Broker> = {}
  durable eligible: Set<Broker> = {}

  procedure setIsr(isr: Set<Broker>) {
    if EligibleLeaders {
      eligible := if len(isr) >= MinIsr then {} else (eligible union partition.isr) minus isr
    }
    partition.isr := isr
    partition.version += 1
  }
  procedure expel(b: Broker) {
    if b in partition.isr {
      if EligibleLeaders or len(partition.isr) > 1 { setIsr(partition.isr minus {b}) }
      else { partition.version += 1 }
      if partition.leader = Some(b) { partition.leader := None }
    }
  }

  action fence(b in Broker) when b notin fenced bound partition.version < MaxVersion {
    insert b into fenced
    expel(b)
  }
  action unfence(b in fenced) { remove b from fenced }
  on Register from b bound partition.version < MaxVersion {
    if msg.epoch > epochs[b] {
      epochs[b] := msg.epoch
      expel(b)
      remove b from eligible
    }
  }
  action elect(b in Broker) when partition.leader = None and b notin fenced
      and (b in partition.isr or (partition.isr = {} and b in eligible))
      bound partition.version < MaxVersion {
    setIsr(partition.isr union {b})
    partition.leader := Some(b)
    partition.leaderEpoch := partition.version
  }
  on Alter from l bound partition.version < MaxVersion {
    let added = msg.isr minus partition.isr
    if partition.leader = Some(l) and msg.version = partition.version
        and added intersect fenced = {}
        and (CheckBrokerEpoch => forall b in added: msg.epochs[b] = epochs[b]) {
      setIsr(msg.isr)
    }
  }
}

process Broker as b[1..Brokers] {
  durable epoch: Epoch = 0
  volatile log: Seq<Version, MaxRecords> = []       // never flushed
  volatile running: Bool = epoch = 0
  volatile view: Partition = { leader: Some(first), leaderEpoch: 0, version: 0, isr: Broker }
  volatile proposed: Option<Set<Broker>> = None
  volatile fetched: Map<Broker, Option<Offset>> = { p: None for p in Broker }
  volatile seenEpoch: Map<Broker, Epoch> = { p: 0 for p in Broker }
  volatile watermark: Offset = 0

  define leads = running and view.leader = Some(self)
  define maximalIsr = if proposed = None then view.isr else view.isr union proposed.value

  on restart {
    epoch += 1
    running := False
    send Register { epoch } to controller
  }

  action refresh when controller.epochs[self] = epoch and (not running or view != controller.partition) {
    if view.leaderEpoch != controller.partition.leaderEpoch {
      fetched := { p: None for p in Broker }
      seenEpoch := { p: 0 for p in Broker }
    }
    running := True
    view := controller.partition
    proposed := None
  }

  action produce when leads bound len(log) < MaxRecords {
    append view.leaderEpoch to log
  }
  action advance when leads and len(view.isr) >= MinIsr and watermark < len(log)
      and forall p in maximalIsr minus {self}: fetched[p] = Some(len(log)) {
    watermark := len(log)
    acked := if len(log) > len(acked) then log else acked
  }

  action fetch when running and not leads and view.leader != None {
    send Fetch { leaderEpoch: view.leaderEpoch, log, epoch } to view.leader.value
  }
  on Fetch from f {
    if leads and msg.leaderEpoch = view.leaderEpoch {
      if log[..len(msg.log)] = msg.log {
        fetched[f] := Some(len(msg.log))
        seenEpoch[f] := msg.epoch
      }
      if msg.log != log { reply Records { leaderEpoch: view.leaderEpoch, log } }
    }
  }
  on Records from l {
    if running and view.leader = Some(l) and msg.leaderEpoch = view.leaderEpoch
        and log[..len(msg.log)] != msg.log {
      log := msg.log
    }
  }

  procedure propose(isr: Set<Broker>) {
    proposed := Some(isr)
    send Alter { version: view.version, isr, epochs: seenEpoch } to controller
  }
  action shrink(p in view.isr) when leads and proposed = None and p != self {
    propose(view.isr minus {p})
  }
  action expand(p in Broker minus view.isr) when leads and proposed = None and fetched[p] = Some(len(log)) {
    propose(view.isr union {p})
  }
}

fault restart { of: Broker, total: Reboots }

define current(b: Broker) = b.leads and b.view.leaderEpoch = controller.partition.leaderEpoch
invariant LeaderHasAcked: forall b in Broker: current(b) => b.log[..len(acked)] = acked
reachable Acknowledged: len(acked) = MaxRecords
reachable Failover: exists b in Broker: current(b) and b != first and len(acked) > 0
terminal when True

check default { } expect holds
check staleAddition { CheckBrokerEpoch = False } expect violates LeaderHasAcked
check lastStanding { EligibleLeaders = False } expect violates LeaderHasAcked
