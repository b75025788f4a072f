use "../models/in-sync-replicas.spec"
model IsrProof from InSyncReplicas
type Log = Seq<Version, MaxRecords>
type Epochs = Map<Broker, Epoch>
ghost leaderOf: Map<Version, Broker> = { e: first for e in Version }
ghost started: Set<Version> = {0}
ghost logOf: Map<Version, Log> = { e: [] for e in Version }
ghost startLen: Map<Version, Offset> = { e: 0 for e in Version }
ghost got: Map<Version, Map<Broker, Offset>> = { e: { b: 0 for b in Broker } for e in Version }
ghost seen: Map<Broker, Version> = { b: 0 for b in Broker }
ghost joins: Set<(Version, Broker, Epoch)> = {}
ghost capper: Map<Broker, Option<Broker>> = { b: None for b in Broker }
ghost ackedIn: Version = 0

define part = controller.partition
define now = controller.partition.leaderEpoch
define prefix(a: Log, b: Log) = len(a) <= len(b) and forall i in 1..len(a): a[i] = b[i]
define clean(c: Broker) = c.epoch = controller.epochs[c]
define listed(c: Broker) = c in part.isr or c in controller.eligible
define member(c: Broker) = (listed(c) and clean(c)) or (part.version, c, c.epoch) in joins
define counts(l: Broker, p: Broker) = p in l.view.isr or (l.proposed != None and p in l.proposed.value)
define acks(l: Broker) = l.leads and len(l.view.isr) >= MinIsr
define reach(l: Broker) = if capper[l] = None then len(l.log) else got[seen[l]][capper[l].value]
define agree(a: Log, b: Log, m: Int) = m <= len(a) and forall n in 1..m: a[n] = b[n]
define due(l: Broker, c: Broker) = if counts(l, c) then min(reach(l), got[seen[l]][c]) else reach(l)
define overtaken(l: Broker) = capper[l] != None
define written(z: Log) = forall i in 1..len(z): z[i] in started and i <= len(logOf[z[i]])
define holds(c: Broker, n: Int) = n <= len(c.log) and forall i in 1..n: c.log[i] = logOf[now][i]

process Controller {
  after elect { leaderOf[partition.leaderEpoch] := b }
}
process Broker {
  after refresh {
    let e = view.leaderEpoch
    seen[self] := e
    capper := {
      l: if l = self
        then None
        else if counts(l, self)
             and seen[l] < e
             and (capper[l] = None or got[seen[l]][self] < got[seen[l]][capper[l].value])
               then Some(self)
               else capper[l]
      for l in Broker
    }
    if leads and e notin started {
      insert e into started
      logOf[e] := log
      startLen[e] := len(log)
      got[e] := {
        c: if not member(c) then len(log) else if seen[c] = e and prefix(c.log, log) then len(c.log) else 0
        for c in Broker
      }
    }
  }
  after produce { logOf[view.leaderEpoch] := log }
  after fetch {
    let e = view.leaderEpoch
    if e in started and prefix(log, logOf[e]) { got[e][self] := max(got[e][self], len(log)) }
  }
  after expand { insert (view.version, p, seenEpoch[p]) into joins }
  after advance { if len(log) > len(old(acked)) { ackedIn := view.leaderEpoch } }
}

lemma Registering: forall b in Broker, e in Epoch: inFlight(Register { epoch: e } from b) => e <= b.epoch
lemma Epochs1 using Registering: forall b in Broker: controller.epochs[b] <= b.epoch and (b.running => clean(b))
lemma Counters: now <= part.version and (forall e in started: e <= now) and forall b in Broker: seen[b] <= now
lemma Views using Counters:
  forall b in Broker:
    b.running
      => b.view.leaderEpoch = seen[b]
         and b.view.version <= part.version
         and (b.view.version = part.version => b.view = part)
lemma Named using Views, Counters:
  (part.leader != None => part.leader.value = leaderOf[now])
  and forall b in Broker: b.running and b.view.leader != None => b.view.leader.value = leaderOf[seen[b]]
lemma Alters using Views, InIsr:
  forall l in Broker, v in Version, s in subsets(Broker), es in Epochs:
    inFlight(Alter { version: v, isr: s, epochs: es } from l)
      => v <= part.version and l in s and (v = part.version => forall c in s: c in part.isr or (v, c, es[c]) in joins)
lemma InIsr using Alters:
  (part.leader != None => part.leader.value in part.isr) and forall b in Broker: b.leads => b in b.view.isr
lemma Eligible: len(part.isr) >= MinIsr => controller.eligible = {}
lemma Resumes using Views, Named, Counters, InIsr, Epochs1:
  now in started and part.leader != None and clean(part.leader.value)
    => part.leader.value.leads and seen[part.leader.value] = now
lemma Unstarted using Leading, Counters:
  forall e in Version: e notin started => logOf[e] = [] and forall c in Broker: got[e][c] = 0
lemma Leading using Views, Named, Resumes, Sent, Counters:
  forall l in Broker: l.leads => seen[l] in started and l.log = logOf[seen[l]]
lemma Starts using Leading, Views:
  forall e in Version: startLen[e] <= len(logOf[e]) and forall c in Broker: got[e][c] <= len(logOf[e])
lemma Sent using Leading, Views, Starts:
  forall e in Version, z in Log:
    inFlight(Records { leaderEpoch: e, log: z }) => e in started and prefix(z, logOf[e]) and startLen[e] <= len(z)
lemma LogsWritten using Leading, Views, Sent, HistoryWritten: forall b in Broker: written(b.log)
lemma HistoryWritten using Leading, Views, LogsWritten: forall e in started: written(logOf[e])
lemma Fetches using Counters, Leading, Views, LogsWritten:
  forall f in Broker, e in Version, z in Log, k in Epoch:
    inFlight(Fetch { leaderEpoch: e, log: z, epoch: k } from f) => k <= f.epoch and e <= seen[f] and written(z)
lemma SeenEpochs using Fetches: forall l, f in Broker: l.seenEpoch[f] <= f.epoch
lemma Joins using Views, SeenEpochs, Leading, Epochs1, InIsr:
  forall (v, c, k) in joins:
    v <= part.version
    and k <= c.epoch
    and (v = part.version
           => now in started
              and part.leader != None
              and (clean(part.leader.value)
                     => part.leader.value.running and part.leader.value.view = part and counts(part.leader.value, c)))
lemma Early using Views, Counters, Fetches, Sent, Joins, Alters, Epochs1, Leading:
  forall f in Broker, e in Version, z in Log:
    inFlight(Fetch { leaderEpoch: e, log: z } from f) and e = now and e notin started and listed(f) and clean(f)
      => z = f.log
lemma Told using Early, Fetches, Leading, Views, Counters, Joins:
  forall f in Broker, e in Version, z in Log:
    inFlight(Fetch { leaderEpoch: e, log: z } from f) and e in started and prefix(z, logOf[e]) => len(z) <= got[e][f]
lemma Idle using Views, Named, Resumes, Leading:
  forall l, f in Broker: l.fetched[f] != None => l.running and seen[l] in started
lemma Fetched using Counters, Told, Leading, Views, Idle, Fetches:
  forall l, f in Broker: l.fetched[f] != None => l.fetched[f].value <= got[seen[l]][f] and seen[l] <= seen[f]
lemma StillHas using Fetches, Views, Counters, Sent, Leading, Early2:
  forall f in Broker, e in Version, z in Log, k in Epoch:
    inFlight(Fetch { leaderEpoch: e, log: z, epoch: k } from f)
    and e = now
    and k = f.epoch
    and e in started
    and prefix(z, logOf[e])
      => prefix(z, f.log)
lemma Early2 using Views, Counters, Fetches, Sent, Leading:
  forall f in Broker, e in Version, z in Log, k in Epoch:
    inFlight(Fetch { leaderEpoch: e, log: z, epoch: k } from f) and e = now and k = f.epoch and e notin started
      => z = f.log
lemma FetchedHas using StillHas, Fetched, Idle, Leading, Views, Counters, Sent, Starts, SeenEpochs:
  forall l, f in Broker:
    l.fetched[f] != None and seen[l] = now and l.seenEpoch[f] = f.epoch => holds(f, l.fetched[f].value)
lemma Capper using Counters, Views:
  forall l in Broker: l.running and capper[l] != None => counts(l, capper[l].value) and seen[capper[l].value] > seen[l]
lemma Covered using InIsr, Views, Counters, Eligible, Alters, Joins, Leading, Named, Epochs1:
  forall l in Broker:
    acks(l) and not overtaken(l)
      => (forall e in started: e <= seen[l])
         and forall c in Broker: listed(c) or (exists k in Epoch: (part.version, c, k) in joins) => counts(l, c)
lemma Current using FetchedHas, Fetched, Views, Counters, Sent, Leading, Starts, Unstarted, Alters, Joins, Epochs1,
    Registering:
  forall c in Broker: member(c) and got[now][c] > 0 => seen[c] = now and holds(c, got[now][c])
lemma Later using Capper, Stale, Covered, Views, Counters, Leading, Starts, InIsr, Epochs1, Named:
  forall l in Broker, u in started:
    acks(l) and u > seen[l] => reach(l) <= startLen[u] and agree(logOf[u], l.log, reach(l))
lemma Stale using Capper, Later, Current, Covered, FetchedHas, Fetched, Views, Counters, Sent, Leading, Starts, Alters,
    Joins, Epochs1, Named:
  forall l, c in Broker:
    acks(l) and seen[l] < now and member(c) and due(l, c) > 0 => seen[c] >= seen[l] and agree(c.log, l.log, due(l, c))
lemma AckedLater using Capper, AckedMembers, Later, Fetched, Leading, Views, Counters, Starts, InIsr, Epochs1:
  ackedIn in started
  and forall u in started: u >= ackedIn => prefix(acked, logOf[u]) and (u > ackedIn => len(acked) <= startLen[u])
lemma AckedMembers using Capper, AckedLater, Stale, Current, Covered, FetchedHas, Fetched, Views, Counters, Sent,
    Leading, Alters, Joins, Epochs1:
  forall c in Broker: member(c) => seen[c] >= ackedIn and prefix(acked, c.log)
proof default { } proves LeaderHasAcked using Views, Counters, Leading, AckedLater
