use "../spec/storage.spec"
use "raft-compaction.spec"

/// A service registry in the style of etcd and Consul: a state machine on Raft with snapshots, from which this variant
/// inherits elections, replication and compaction.
///
/// * Membership. An agent sends heartbeats for the service that it offers. Only changes go through the log: the leader
///   tracks leases in memory, and marks a member as failed after a whole interval without a heartbeat.
/// * Configuration. Clients write settings, unconditionally or by compare-and-set.
/// * Access control. The administrator gives rights to roles and roles to users, or lets a user write directly. A
///   request is judged when it is applied.
/// * Audit. Every request and membership change gets the next revision and one event. Servers keep the latest events.
/// * Watches and alarms. A watcher follows the events from any server. If those that it needs have been discarded, it
///   gets the whole membership instead. It raises an alarm for each failed member.
/// * Links. A server probes its link to another, and rates it as slow after one timeout and as broken after two.
///
/// Replies to clients are omitted; an event's outcome is the reply.
model Registry from RaftCompaction
  cites "分布式架构理论", "§5.2"
  cites "Rust分布式系统深度分析 2025版", "微服务架构"

replace param Servers = 2
param Agents = 1
param Watchers = 1
/// The maximum number of events that a server keeps.
param Retain = 1
param Services = 1
param Clients = 1
param Users = 1
param Roles = 1
param MaxRules = 2
param MaxProbes = 0
param Keys = 1
param Values = 1
param MaxSequence = 3
param MaxGeneration = 2
param HeartbeatsInFlight = 1
/// These seven parameters turn parts of the system off, so that each check can explore the others in depth.
param MaxRequests = 0
param Writes = True
param Policies = False
param Swaps = True
param Leases = True
param Watches = True
param Snapshots = True
assume Retain > 0

type Service = symmetric service[1..Services]
type Client = symmetric c[1..Clients]
type User = symmetric u[1..Users]
type RoleName = symmetric r[1..Roles]
/// `Write` covers settings, and `Grant` the direct right of other users to write them.
type Right = Write | Grant
type Rule = HasRole(holder: User, name: RoleName) | HasRight(name: RoleName, right: Right)
type Policy = Set<Rule, MaxRules>
type LinkStatus = Untested | Probing | Overdue | Healthy | Slow | Broken
type Key = symmetric k[1..Keys]
type Value = symmetric v[1..Values]
type Sequence = 1..MaxSequence
/// An agent numbers its registrations, because heartbeats can be reordered.
type Generation = 0..MaxGeneration
type Revision = 0..MaxLog
type Offer = Option<Service>
type Content = Option<Value>

/// A member without a service has not registered yet, or has left.
type Member = { generation: Generation, service: Offer, failed: Bool }
type Members = Map<Agent, Member>
/// A put of `None` deletes a setting.
type Operation =
  | Put(key: Key, content: Content)
  | Cas(key: Key, expected: Content, value: Value)
  | Permit(subject: User, allowed: Bool)
  | SetRule(rule: Rule, allowed: Bool)
/// `None` is the administrator.
type Author = Option<User>
type Request = { client: Client, sequence: Sequence, user: Author, operation: Operation }
type Command = Noop | Execute(request: Request) | Update(agent: Agent, member: Member)
type Outcome = Done | Denied | Conflict
type Event = { command: Command, outcome: Outcome }
type Events = Seq<Event, Retain>
type Setting = { key: Key, value: Value }

replace type Entry = { term: Term, command: Command }
replace type Machine = {
  index: Index,
  revision: Revision,
  members: Members,
  settings: Set<Setting, Keys>,
  writers: Set<User, Users>,
  sessions: Set<{ client: Client, sequence: Sequence }, Clients>
}
replace type Snapshot = { lastIndex: Index, lastTerm: Term, state: Machine, events: Events }

define isWrite(operation: Operation) = operation is Put ∨ operation is Cas
define unregistered: Member = { generation: 0, service: None, failed: False }
define noMembers: Members = { a: unregistered for a in Agent }

message Heartbeat { generation: Generation, service: Offer } from Agent to Server
/// Asks for the events after this revision, as soon as there are any.
message Watch { after: Revision } from Watcher to Server
message Changes { after: Revision, events: Events } from Server to Watcher
message Reset { revision: Revision, members: Members } from Server to Watcher
replace message InstallSnapshot { term: Term, snapshot: Snapshot, policy: Option<Policy> }
message Probe { round: 0..MaxProbes } from Server to Server
message Echo { round: 0..MaxProbes } from Server to Server

network unordered capacity HeartbeatsInFlight overflow drop carries Probe, Echo
network unordered capacity HeartbeatsInFlight overflow drop carries Heartbeat
network unordered capacity InFlight overflow block carries Watch, Changes, Reset

process Server {
  replace durable snapshot: Snapshot = {
    lastIndex: 0,
    lastTerm: 0,
    state: { index: 0, revision: 0, members: noMembers, settings: {}, writers: {}, sessions: {} },
    events: []
  }
  /// The latest events, up to the machine's revision.
  volatile events: Events = snapshot.events
  /// The roles and their rights, as of the snapshot and now.
  durable optional savedPolicy: Policy = {}
  volatile optional policy: Policy = savedPolicy
  /// The number of the latest probe of each link, and its result.
  volatile optional rounds: Map<Server, 0..MaxProbes> = { p: 0 for p in Server }
  volatile optional links: Map<Server, LinkStatus> = { p: Untested for p in Server }
  /// On the leader: the live members that have sent no heartbeat since the last sweep.
  volatile silent: Set<Agent> = {}
  /// The number of client requests that this server has appended to its log since it started.
  volatile submitted: Index = 0
  /// The revision after which each watcher waits for events.
  volatile waiting: Map<Watcher, Option<Revision>> = { w: None for w in Watcher }

  /// The term of this server's last sweep, and the agents whose current heartbeat it has received since then.
  ghost sweptIn: Term = 0
  ghost heard: Set<Agent> = {}
  /// The timeouts that have passed during the latest probe of each link.
  ghost timeouts: Map<Server, 0..2> = { p: 0 for p in Server }

  replace define lastApplied = machine.index

  procedure propose(command: Command) { append { term: currentTerm, command: command } to log }
  // lockstep-ignore never-enabled, unused-ignore: a variant may keep `MaxRequests` at 0

  /// A read waits for an entry without effect. So does a new leader, which cannot otherwise commit earlier entries.
  replace action clientRequest when role = Leader bound submitted < MaxRequests ∧ lastLogIndex < MaxLog {
    submitted += 1
    propose(Noop)
  }
  action commitEarlierTerms
      when role = Leader ∧ commitIndex < lastLogIndex ∧ termAt(lastLogIndex) < currentTerm
      bound lastLogIndex < MaxLog {
    propose(Noop)
  }

  // ------------------------------------------------------------------------------------------------------- leases

  /// Whether a change of this member has yet to be applied. If not, the leader's record of it is the latest.
  define isChanging(agent: Agent) = ∃ i ∈ lastApplied+1..lastLogIndex:
    entryAt(i).command is Update ∧ entryAt(i).command.agent = agent
  define live = { a for a in Agent where machine.members[a].service ≠ None ∧ ¬machine.members[a].failed }
  define overdue = { a for a in silent ∩ live where ¬isChanging(a) }
  define isNews(agent: Agent, generation: Generation) =
    generation > machine.members[agent].generation ∨ machine.members[agent].failed

  /// A heartbeat renews a lease. It also registers an agent, removes it, or brings it back after a failure.
  on Heartbeat from agent
      bound role = Leader ∧ isNews(agent, msg.generation) ∧ ¬isChanging(agent) → lastLogIndex < MaxLog {
    if role = Leader ∧ msg.generation ≥ machine.members[agent].generation {
      remove agent from silent
      insert agent into heard
      if isNews(agent, msg.generation) ∧ ¬isChanging(agent) {
        propose(Update(agent, { generation: msg.generation, service: msg.service, failed: False }))
      }
    }
  }

  /// The leader sweeps once in each lease interval.
  action sweep when role = Leader bound Leases ∧ lastLogIndex + len(overdue) ≤ MaxLog {
    lapsed := if sweptIn = currentTerm then lapsed ∪ (Agent ∖ heard) else lapsed
    sweptIn := currentTerm
    heard := {}
    for a in overdue { propose(Update(a, machine.members[a] with { failed: True })) }
    silent := live
  }

  /// A server does not hear heartbeats while it follows, so every lease starts afresh under a new leader.
  replace procedure becomeFollower() {
    role := Follower
    votesGranted := {}
    nextIndex := { p: 1 for p in Server }
    matchIndex := { p: 0 for p in Server }
    silent := {}
  }

  // ------------------------------------------------------------------------------- configuration and access control

  // lockstep-ignore never-enabled, unused-ignore: a variant may keep `MaxRequests` at 0
  action put(client in Client, sequence in Sequence, user in Author, key in Key, value in Content)
      when role = Leader
      bound submitted < MaxRequests ∧ lastLogIndex < MaxLog ∧ isNewOrRetry(client, sequence, user, Put(key, value)) {
    submit(client, sequence, user, Put(key, value))
  }

  // lockstep-ignore never-enabled, unused-ignore: a variant may keep `MaxRequests` at 0
  action cas(client in Client, sequence in Sequence, user in Author, key in Key, expected in Content, value in Value)
      when role = Leader
      bound submitted < MaxRequests
        ∧ lastLogIndex < MaxLog
        ∧ Swaps
        ∧ isNewOrRetry(client, sequence, user, Cas(key, expected, value)) {
    submit(client, sequence, user, Cas(key, expected, value))
  }

  // lockstep-ignore never-enabled, unused-ignore: a variant may keep `MaxRequests` at 0
  action permit(client in Client, sequence in Sequence, user in Author, subject in User, allowed in Bool)
      when role = Leader
      bound submitted < MaxRequests
        ∧ lastLogIndex < MaxLog
        ∧ isNewOrRetry(client, sequence, user, Permit(subject, allowed)) {
    submit(client, sequence, user, Permit(subject, allowed))
  }

  action assign(client in Client, sequence in Sequence, user in Author, subject in User, roleName in RoleName, allowed in Bool)
      when role = Leader
      bound Policies
        ∧ submitted < MaxRequests
        ∧ lastLogIndex < MaxLog
        ∧ isNewOrRetry(client, sequence, user, SetRule(HasRole(subject, roleName), allowed)) {
    submit(client, sequence, user, SetRule(HasRole(subject, roleName), allowed))
  }

  action entitle(client in Client, sequence in Sequence, user in Author, roleName in RoleName, right in Right, allowed in Bool)
      when role = Leader
      bound Policies
        ∧ submitted < MaxRequests
        ∧ lastLogIndex < MaxLog
        ∧ isNewOrRetry(client, sequence, user, SetRule(HasRight(roleName, right), allowed)) {
    submit(client, sequence, user, SetRule(HasRight(roleName, right), allowed))
  }

  /// The leader checks nothing yet: an entry that is still in its log may revoke the user's right.
  procedure submit(client: Client, sequence: Sequence, user: Author, operation: Operation) {
    submitted += 1
    propose(Execute({ client: client, sequence: sequence, user: user, operation: operation }))
  }

  /// The search explores new requests, numbered by their position, and retries of those in the log.
  define isNewOrRetry(client: Client, sequence: Sequence, user: Author, operation: Operation) =
    Writes
    ∧ (sequence = lastLogIndex + 1
       ∨ ∃ entry ∈ log:
           entry.command = Execute({ client: client, sequence: sequence, user: user, operation: operation }))

  // ------------------------------------------------------------------------------------------------ state machine

  replace procedure give(entry: Entry) {
    machine.index += 1
    applied[lastApplied] := Some(entry)
    match entry.command {
      Noop { }
      Update(agent, member) { machine.members[agent] := member; record(entry.command, Done) }
      Execute(request) { if ¬isRetry(request) { execute(request) } }
    }
  }

  define isRetry(request: Request) = ∃ s ∈ machine.sessions: s.client = request.client ∧ s.sequence ≥ request.sequence
  define hasRight(user: User, right: Right) = ∃ rule ∈ policy:
    rule = HasRole(user, rule.name) ∧ HasRight(rule.name, right) ∈ policy
  define isAllowed(request: Request) =
    request.user = None
    ∨ (isWrite(request.operation) ∧ (request.user.value ∈ machine.writers ∨ hasRight(request.user.value, Write)))
    ∨ (request.operation is Permit ∧ hasRight(request.user.value, Grant))
  define valueOf(key: Key): Content =
    if ∃ s ∈ machine.settings: s.key = key then Some((choose s in machine.settings where s.key = key).value) else None

  procedure execute(request: Request) {
    machine.sessions := { s for s in machine.sessions where s.client ≠ request.client }
    insert { client: request.client, sequence: request.sequence } into machine.sessions
    if ¬isAllowed(request) { record(Execute(request), Denied); return }
    match request.operation {
      Put(key, content) { write(key, content) }
      Cas(key, expected, value) {
        if valueOf(key) ≠ expected { record(Execute(request), Conflict); return }
        write(key, Some(value))
      }
      Permit(subject, allowed) {
        if allowed { insert subject into machine.writers } else { remove subject from machine.writers }
      }
      SetRule(rule, allowed) { if allowed { insert rule into policy } else { remove rule from policy } }
    }
    record(Execute(request), Done)
  }

  procedure write(key: Key, content: Content) {
    machine.settings := { s for s in machine.settings where s.key ≠ key }
    if content ≠ None { insert { key: key, value: content.value } into machine.settings }
  }

  /// When the list of events is full, its older half is discarded.
  procedure record(command: Command, outcome: Outcome) {
    machine.revision += 1
    if len(events) = Retain { events := events[(Retain + 1) div 2+1..Retain] }
    append { command: command, outcome: outcome } to events
    audit := if machine.revision > len(audit) then audit + [last(events)] else audit
  }

  replace action takeSnapshot when lastApplied > snapshot.lastIndex bound Snapshots {
    let rest = log[lastApplied-snapshot.lastIndex+1..len(log)]
    snapshot := { lastIndex: lastApplied, lastTerm: termAt(lastApplied), state: machine, events: events }
    savedPolicy := policy
    log := rest
  }

  // These two are Raft's, with the policy next to the snapshot.
  replace action installSnapshot(follower in Server)
      when role = Leader ∧ follower ≠ self ∧ nextIndex[follower] ≤ snapshot.lastIndex {
    let rules = if savedPolicy = {} then None else Some(savedPolicy)
    send InstallSnapshot { term: currentTerm, snapshot: snapshot, policy: rules } to follower
  }
  replace on InstallSnapshot from leader {
    if msg.term > currentTerm { stepDown(msg.term) }
    if msg.term < currentTerm {
      reply InstallSnapshotResponse { term: currentTerm, matchIndex: 0 }
    } else {
      becomeFollower()
      let lastIndex = msg.snapshot.lastIndex
      if lastIndex > snapshot.lastIndex {
        let follows = lastIndex ≤ lastLogIndex ∧ termAt(lastIndex) = msg.snapshot.lastTerm
        let rest = if follows then log[lastIndex-snapshot.lastIndex+1..len(log)] else []
        snapshot := msg.snapshot
        savedPolicy := if msg.policy = None then {} else msg.policy.value
        log := rest
        if lastApplied < lastIndex { reset() }
        commitIndex := max(commitIndex, lastIndex)
      }
      reply InstallSnapshotResponse { term: currentTerm, matchIndex: lastIndex }
    }
  }

  replace procedure reset() {
    machine := snapshot.state
    events := snapshot.events
    policy := savedPolicy
    insert self into installed
  }

  // -------------------------------------------------------------------------------------------------------- links

  define isProbing(peer: Server) = links[peer] ∈ {Probing, Overdue}

  action probe(peer in Server) when peer ≠ self ∧ ¬isProbing(peer) bound rounds[peer] < MaxProbes {
    rounds[peer] += 1
    links[peer] := Probing
    timeouts[peer] := 0
    send Probe { round: rounds[peer] } to peer
  }
  action probeTimeout(peer in Server) when isProbing(peer) {
    timeouts[peer] += 1
    links[peer] := if links[peer] = Probing then Overdue else Broken
  }
  on Probe { reply Echo { round: msg.round } }
  on Echo from peer {
    if isProbing(peer) ∧ msg.round = rounds[peer] { links[peer] := if links[peer] = Probing then Healthy else Slow }
  }

  // ------------------------------------------------------------------------------------------------------ watches

  on Watch from watcher { waiting[watcher] := Some(msg.after) }

  /// Any server answers, once it is ahead of the watcher.
  action notify(watcher in Watcher) when waiting[watcher] ≠ None ∧ waiting[watcher].value < machine.revision {
    let after = waiting[watcher].value
    let missed = machine.revision - after
    if missed ≤ len(events) { send Changes { after, events: events[len(events)-missed+1..len(events)] } to watcher }
    else { send Reset { revision: machine.revision, members: machine.members } to watcher }
    waiting[watcher] := None
  }
}

process Agent as a[1..Agents] ordered {
  durable generation: Generation = 0
  durable offered: Offer = None

  /// Offers a service, or with `None` leaves.
  action offer(service in Offer) when service ≠ offered bound Leases ∧ generation < MaxGeneration {
    generation += 1
    offered := service
  }

  /// Every server gets the heartbeat, so the agent need not know which one leads.
  action heartbeat when generation > 0 { broadcast Heartbeat { generation, service: offered } }
}

process Watcher as w[1..Watchers] {
  durable revision: Revision = 0
  durable view: Members = noMembers

  define alarms = { a for a in Agent where view[a].failed }

  action subscribe(server in Server) bound Watches { send Watch { after: revision } to server }

  /// An answer to an earlier subscription does not continue the view, and is ignored.
  on Changes {
    if msg.after = revision {
      for event in msg.events where event.command is Update { view[event.command.agent] := event.command.member }
      revision += len(msg.events)
    }
  }

  on Reset {
    if msg.revision > revision { revision := msg.revision; view := msg.members }
  }
}

/// These are declared so that logs may contain them and checks can enable them.
fault crash { atOnce: 1, total: 0 }
fault duplication { total: 0 }
replace fault loss { total: 0 }

// ----------------------------------------------------------------------------------------------------------- properties

/// All events, as recorded by the first server to reach each revision.
ghost audit: Seq<Event, MaxLog> = []
/// The agents from which a leader has received no heartbeat between two of its sweeps.
ghost lapsed: Set<Agent> = {}

/// The state that the audit log implies at a revision.
define isUpdate(r: Int, a: Agent) = audit[r].command is Update ∧ audit[r].command.agent = a
define lastUpdate(revision: Int, a: Agent) = max({0} ∪ { r for r in 1..revision where isUpdate(r, a) })
define memberAt(revision: Int, a: Agent): Member =
  if lastUpdate(revision, a) = 0 then unregistered else audit[lastUpdate(revision, a)].command.member
define operationAt(r: Int) = audit[r].command.request.operation
define isDone(r: Int) = audit[r].command is Execute ∧ audit[r].outcome = Done
define lastWrite(revision: Int, key: Key) = max(
  {0} ∪ { r for r in 1..revision where isDone(r) ∧ isWrite(operationAt(r)) ∧ operationAt(r).key = key }
)
define contentAt(r: Int): Content = if operationAt(r) is Put then operationAt(r).content else Some(operationAt(r).value)
define settingAt(revision: Int, key: Key): Content =
  if lastWrite(revision, key) = 0 then None else contentAt(lastWrite(revision, key))
define lastPermit(revision: Int, user: User) = max(
  {0} ∪ { r for r in 1..revision where isDone(r) ∧ operationAt(r) is Permit ∧ operationAt(r).subject = user }
)
define isWriterAt(revision: Int, user: User) =
  lastPermit(revision, user) > 0 ∧ operationAt(lastPermit(revision, user)).allowed
define setsRule(r: Int) = isDone(r) ∧ operationAt(r) is SetRule
define policyAt(revision: Int) = {
  operationAt(r).rule
  for r in 1..revision
  where setsRule(r)
        ∧ operationAt(r).allowed
        ∧ ¬(∃ q ∈ r+1..revision: setsRule(q) ∧ operationAt(q).rule = operationAt(r).rule)
}
define hasRightAt(revision: Int, user: User, right: Right) = ∃ rule ∈ policyAt(revision):
  rule = HasRight(rule.name, right) ∧ HasRole(user, rule.name) ∈ policyAt(revision)
define isAllowedAt(revision: Int, user: User, operation: Operation) =
  if isWrite(operation)
    then isWriterAt(revision, user) ∨ hasRightAt(revision, user, Write)
    else operation is Permit ∧ hasRightAt(revision, user, Grant)
define writtenKeys = { operationAt(r).key for r in 1..len(audit) where isDone(r) ∧ isWrite(operationAt(r)) }
define subjects = { operationAt(r).subject for r in 1..len(audit) where isDone(r) ∧ operationAt(r) is Permit }

/// The properties of single events examine the latest, because every event is the latest in some state.
define latest = len(audit)
define endsWithRequest = latest > 0 ∧ audit[latest].command is Execute
define author = audit[latest].command.request.user
define endsWithUpdate = latest > 0 ∧ audit[latest].command is Update

/// All servers record the same events in the same order, and keep at least the latest.
invariant OneSequence: ∀ s ∈ Server:
  s.events = audit[s.machine.revision-len(s.events)+1..s.machine.revision] ∧ (s.events = [] → s.machine.revision = 0)

/// Every effect has an event and every event has its effect: the audit log explains the whole state of each server.
invariant Audited: ∀ s ∈ Server:
  ∧ ∀ a ∈ Agent: s.machine.members[a] = memberAt(s.machine.revision, a)
  ∧ ∀ key ∈ writtenKeys ∪ { x.key for x in s.machine.settings }: s.valueOf(key) = settingAt(s.machine.revision, key)
  ∧ s.savedPolicy = policyAt(s.snapshot.state.revision)
  ∧ s.policy = policyAt(s.machine.revision)
  ∧ ∀ user ∈ subjects ∪ s.machine.writers: user ∈ s.machine.writers ≡ isWriterAt(s.machine.revision, user)

/// A retried request has no second event, and neither has a membership change.
invariant ExecutedOnce: endsWithRequest → ∀ r ∈ 1..latest-1: audit[r].command ≠ audit[latest].command
invariant ChangesOnce: endsWithUpdate → audit[latest].command.member ≠ memberAt(latest - 1, audit[latest].command.agent)

/// A request is denied exactly if its user lacks the right at the previous revision, whatever held when it was sent.
invariant JudgedAtApply:
  endsWithRequest
    → (audit[latest].outcome = Denied ≡ author ≠ None ∧ ¬isAllowedAt(latest - 1, author.value, operationAt(latest)))

invariant ComparesAndSets:
  endsWithRequest ∧ audit[latest].outcome ≠ Denied
    → (audit[latest].outcome = Conflict
         ≡ operationAt(latest) is Cas ∧ operationAt(latest).expected ≠ settingAt(latest - 1, operationAt(latest).key))

/// Neither a late heartbeat nor the expiry of an earlier lease undoes a registration.
invariant NewestRegistration:
  endsWithUpdate
    → audit[latest].command.member.generation ≥ memberAt(latest - 1, audit[latest].command.agent).generation

/// A member that renews its lease in every interval never fails, whichever servers lead. Nor does one that has left.
invariant RenewingStay: ∀ s ∈ Server, a ∈ Agent:
  s.machine.members[a].failed → a ∈ lapsed ∧ s.machine.members[a].service ≠ None

/// A watcher's view is exactly the membership at its revision, and that revision never decreases.
invariant NoSilentGap: ∀ w ∈ Watcher, a ∈ Agent: w.revision ≤ latest ∧ w.view[a] = memberAt(w.revision, a)
step invariant WatchesAdvance: ∀ w ∈ Watcher: w.revision ≥ old(w.revision)

/// A link's rating says how long its latest probe took.
invariant RatesLinks: ∀ s, p ∈ Server:
  s.links[p] ≠ Untested
    → s.timeouts[p] = (if s.links[p] = Broken then 2 else if s.links[p] ∈ {Overdue, Slow} then 1 else 0)

/// The settings are one shard, which every server holds. A key is settled when all have applied its last write.
type Shard = 1..1
satisfies Storage with {
  Data = Key,
  Shard = Shard,
  Replica = Server,
  Content = Value,
  shardOf = { key: 1 for key in Key },
  replicasOf = { shard: Server for shard in Shard },
  content = { s: { key: s.valueOf(key) for key in Key } for s in Server },
  valid = Shard,
  unsettled = { key for key in Key where ∃ s ∈ Server: s.machine.revision < lastWrite(latest, key) }
}

fair weak Server.sweep when Leases
fair weak Server.commitEarlierTerms
fair strong Watcher.subscribe when Watches for each server
fair strong Server.notify for each watcher
fair strong deliver Watch for each from, to
fair strong deliver Changes for each from, to
fair strong deliver Reset for each from, to

/// Under a stable leader, an agent that stays silent is marked as failed, unless it has left. That includes an agent
/// whose registration only an earlier leader has applied. A full log cuts the step that records the failure, so
/// `guarded/registry.spec` checks this property.
property DeadMembersFail: ∀ s ∈ Server, a ∈ Agent:  // lockstep-ignore unclaimed-property: the variant claims it
  ◇ □ (s.role = Leader ∧ ¬inFlight(Heartbeat from a))
    → ◇ □ (memberAt(latest, a).service = None ∨ memberAt(latest, a).failed)
/// Every lasting failure raises an alarm at every watcher.
property FailuresRaiseAlarms: ∀ w ∈ Watcher, a ∈ Agent: ◇ □ memberAt(latest, a).failed → ◇ □ a ∈ w.alarms

reachable Recorded: ∃ s ∈ Server: s.machine.revision > 0
reachable Alarm: ∃ w ∈ Watcher: w.alarms ≠ {}
reachable BehindCompaction: inFlight(Reset)
reachable Renewed: ∃ s ∈ Server: s.heard ∩ s.live ≠ {}
reachable Returned: endsWithUpdate ∧ memberAt(latest - 1, audit[latest].command.agent).failed
reachable Left: ∃ a ∈ Agent: memberAt(latest, a).generation > 0 ∧ memberAt(latest, a).service = None
reachable UserWrites: endsWithRequest ∧ isDone(latest) ∧ author ≠ None
reachable UsesRole:
  endsWithRequest ∧ isDone(latest) ∧ author ≠ None ∧ policyAt(latest) ≠ {} ∧ ¬isWriterAt(latest - 1, author.value)
reachable LinkAlarms: ∃ s, p ∈ Server: s.links[p] = Slow ∧ p.links[s] = Broken ∧ s.rounds[p] > 1
reachable Revoked:
  endsWithRequest ∧ audit[latest].outcome = Denied ∧ ∃ u ∈ User: isWriterAt(1, u) ∧ ¬isWriterAt(latest, u)
reachable Swapped: endsWithRequest ∧ isDone(latest) ∧ operationAt(latest) is Cas
reachable Read: ∃ s ∈ Server: s.lastApplied > s.snapshot.lastIndex ∧ s.entryAt(s.lastApplied).command = Noop

// Raft's own properties stay, in terms of this state machine.
replace define has(s: Server, i: Slot, entry: Entry) =
  i ≤ s.snapshot.lastIndex ∨ (i ≤ s.lastLogIndex ∧ s.entryAt(i) = entry)
replace invariant SnapshotIsCommitted: ∀ s ∈ Server:
  s.snapshot.state.index = s.snapshot.lastIndex ∧ (s.snapshot.lastIndex > 0 → committed[s.snapshot.lastIndex] ≠ None)
replace invariant MachineFollowsTheLog: ∀ s ∈ Server:
  s.snapshot.lastIndex ≤ s.lastApplied ∧ s.lastApplied ≤ s.commitIndex ∧ s.commitIndex ≤ s.lastLogIndex
remove satisfies Consensus because "RaftCompaction checks it, and it does not depend on the commands"
remove refines ReplicatedLog because "RaftCompaction checks it, and it does not depend on the commands"
remove proposed because "only Consensus reads it"

remove SnapshotAndLog because "RaftCompaction reaches it"

/// An agent registers, fails or leaves, and a watcher follows it through a compaction.
check default { Snapshots = False }
  checks OneSequence, Audited, NewestRegistration, RenewingStay, NoSilentGap, WatchesAdvance, Alarm, BehindCompaction, Left
  expect holds
check small { Snapshots = False, MaxGeneration = 1 }
  checks OneSequence, Audited, NewestRegistration, RenewingStay, NoSilentGap, WatchesAdvance, Recorded
  expect holds
/// Late heartbeats, and changes of a member that wait in the log.
check registrations { MaxLog = 3, MaxGeneration = 3, HeartbeatsInFlight = 2, Watches = False, Snapshots = False }
  checks Audited, ChangesOnce, NewestRegistration, RenewingStay, Renewed, Returned
  expect holds
/// The leader changes twice while a lease runs.
check newLeaders { MaxTerm = 3, MaxElections = 3, MaxLog = 2, MaxGeneration = 1, Watches = False, Snapshots = False }
  checks OneSequence, ChangesOnce, RenewingStay, ElectionSafety, LeaderCompleteness, StateMachineSafety, TwoLeaders
  expect holds
/// A follower's view arrives after the leader's newer one.
check lagging { MaxLog = 3, MaxGeneration = 1, Snapshots = False } checks NoSilentGap, WatchesAdvance expect holds
/// A watcher behind a compaction still gets its alarm.
check compacted { MaxGeneration = 1, Snapshots = False } checks FailuresRaiseAlarms expect holds
/// A notification carries several events.
check notified { Retain = 2, MaxGeneration = 1, Snapshots = False } checks FailuresRaiseAlarms, NoSilentGap expect holds
/// A right is granted and revoked while requests are in the log, and requests are retried.
check rights { MaxLog = 3, MaxRequests = 3, Swaps = False, Leases = False, Watches = False, Snapshots = False }
  checks Audited, ExecutedOnce, JudgedAtApply, UserWrites, Revoked
  expect holds
/// A user gets a right through a role.
check roles {
  MaxLog = 3,
  MaxRequests = 3,
  MaxRules = 3,
  Policies = True,
  Swaps = False,
  Leases = False,
  Watches = False,
  Snapshots = False
}
  checks Audited, JudgedAtApply, UsesRole
  expect holds
check savedRoles { MaxLog = 1, MaxRequests = 1, Policies = True, Leases = False, Watches = False }
  checks Audited
  expect holds
check probes { MaxProbes = 2, MaxElections = 0, Leases = False, Watches = False, Snapshots = False }
  checks RatesLinks, LinkAlarms
  expect holds
/// Two clients write, delete and swap two values.
check settings { Clients = 2, Values = 2, MaxRequests = 2, Leases = False, Watches = False, Snapshots = False }
  checks Audited, ExecutedOnce, JudgedAtApply, ComparesAndSets, Swapped, Read, EveryoneApplied, StorageConsistency, OnItsShardOnly, SomeReplica
  expect holds
/// A server restarts from its snapshot, or gets the leader's.
check snapshots { Servers = 3, MaxLog = 1, MaxGeneration = 1, Watches = False, restart.total = 1 }
  checks OneSequence, Audited, SnapshotIsCommitted, MachineFollowsTheLog, SnapshotInstalled
  expect holds
/// A follower catches up from a snapshot and the entries after it.
check catchUp { Servers = 3, MaxRequests = 2, Writes = False, Leases = False, Watches = False }
  checks StableLeaderBringsUpToDate
  expect holds
/// Leases, watches and snapshots together, with heartbeats that overtake each other.
check deep { HeartbeatsInFlight = 2 }
  checks OneSequence, Audited, ChangesOnce, NewestRegistration, RenewingStay, NoSilentGap, WatchesAdvance
  expect holds
