/// Benchmark: Viewstamped Replication without recovery, not tuned for the engine. Its messages carry whole logs.
model Unordered

param Replicas = 3
param MaxView = 2
param Values = 2
param InFlight = 8

type Value = symmetric v[1..Values]
type View = 0..MaxView
type Op = 0..Values
type Log = Seq<Value, Values>
type Report = { log: Log, lastNormal: View, commit: Op }

message Prepare { view: View, op: 1..Values, value: Value, commit: Op } from Replica to Replica
message PrepareOk { view: View, op: Op } from Replica to Replica
message StartViewChange { view: View } from Replica to Replica
message DoViewChange { view: View, report: Report } from Replica to Replica
message StartView { view: View, log: Log, commit: Op } from Replica to Replica
network unordered capacity InFlight overflow bound

state primaries: Map<View, Replica> in Map<View, Replica>
initially forall v in 1..MaxView: primaries[v] != primaries[v - 1]
state requested: Set<Value> = {}

define isNewer(a: Report, b: Report) =
  a.lastNormal > b.lastNormal or (a.lastNormal = b.lastNormal and len(a.log) > len(b.log))

process Replica as r[1..Replicas] {
  durable status: Normal | Changing = Normal
  durable view: View = 0
  durable lastNormal: View = 0
  durable log: Log = []
  durable commit: Op = 0
  durable acked: Map<Replica, Op> = { p: 0 for p in Replica }
  durable changers: Set<Replica> = {}
  durable reports: Map<Replica, Option<Report>> = { p: None for p in Replica }

  define leads = primaries[view] = self

  action request(value in Value) when status = Normal and leads and value notin requested {
    insert value into requested
    log := log + [value]
    acked[self] := len(log)
    broadcast Prepare { view, op: len(log), value, commit }
  }
  on Prepare {
    if status = Normal and msg.view = view and msg.op = len(log) + 1 {
      log := log + [msg.value]
      commit := max(commit, msg.commit)
      reply PrepareOk { view, op: msg.op }
    }
  }
  on PrepareOk from backup {
    if status = Normal and msg.view = view {
      acked[backup] := max(acked[backup], msg.op)
      commit := max(
        {commit} union { n for n in 1..len(log) where isQuorum({ p for p in Replica where acked[p] >= n }) }
      )
    }
  }

  procedure enter(next: View) {
    view := next
    status := Changing
    changers := {self}
    acked := { p: 0 for p in Replica }
    reports := { p: None for p in Replica }
    broadcast StartViewChange { view }
  }
  action suspect when not leads bound view < MaxView { enter(view + 1) }
  on StartViewChange from peer {
    if msg.view > view { enter(msg.view) }
    if msg.view = view and status = Changing and not isQuorum(changers) {
      insert peer into changers
      if isQuorum(changers) { send DoViewChange { view, report: {log, lastNormal, commit} } to primaries[view] }
    }
  }
  on DoViewChange from peer {
    if msg.view > view { enter(msg.view) }
    if msg.view = view and status = Changing { reports[peer] := Some(msg.report) }
  }
  action startView(best in Replica)
      when status = Changing
        and leads
        and isQuorum({ p for p in Replica where reports[p] != None })
        and reports[best] != None
        and forall p in Replica: reports[p] != None => not isNewer(reports[p].value, reports[best].value) {
    log := reports[best].value.log
    commit := max(reports[p].value.commit for p in Replica where reports[p] != None)
    status := Normal
    lastNormal := view
    acked[self] := len(log)
    changers := {}
    reports := { p: None for p in Replica }
    broadcast StartView { view, log, commit }
  }
  on StartView {
    if msg.view > view or (msg.view = view and status = Changing) {
      view := msg.view
      lastNormal := view
      status := Normal
      log := msg.log
      commit := msg.commit
      changers := {}
      acked := { p: 0 for p in Replica }
      if len(log) > commit { reply PrepareOk { view, op: len(log) } }
    }
  }
}

fault loss { total: 1 }

invariant CommittedAgree: forall a, b in Replica: forall i in 1..min(a.commit, b.commit): a.log[i] = b.log[i]
invariant CommittedOnQuorum: forall a in Replica: forall i in 1..a.commit: isQuorum(
  { b for b in Replica where len(b.log) >= i and b.log[i] = a.log[i] }
)
invariant NoDuplicates: forall a in Replica: len(toSet(a.log)) = len(a.log)
step invariant ViewsGrow: forall a in Replica: a.view >= old(a.view)
terminal when True

check default { } expect holds

model Fifo from Unordered
replace network fifo capacity 3 each overflow block

model Monotonic from Unordered
replace network set
remove fault loss because "a `set` network need not deliver a message"
