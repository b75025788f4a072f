/// Logless reconfiguration of a replica set. Configurations spread by heartbeats, apart from
/// the log, and secondaries pull the log.
model LoglessReconfiguration

param Servers = 3
param MaxTerm = 3
param MaxVersion = 3
param MaxLog = 1
param InFlight = 1
param ConfigTerms = True          // first fix: a configuration carries its primary's term
param CarryCommits = True         // second fix: committed entries reach a quorum of the current members

type Term = 0..MaxTerm
type Log = Seq<Term, MaxLog>
type Config = { members: Set<Server>, version: 1..MaxVersion, term: Term }
type Status = { term: Term, version: 1..MaxVersion, configTerm: Term, last: Term, length: 0..MaxLog }

message RequestVote { term: Term, config: Config, last: Term, length: 0..MaxLog } from Server to Server
message Vote { term: Term } from Server to Server
message Heartbeat { term: Term, config: Config, log: Log } from Server to Server
message Report { status: Status } from Server to Server
network unordered capacity InFlight overflow drop

state founders: Set<Server> in { m for m in subsets(Server) where m != {} }
ghost committed: Set<(1..MaxLog, Term, Term)> = {}

define age(c: Config) = (if ConfigTerms then c.term else 0, c.version)

process Server as s[1..Servers] {
  durable term: Term = 0
  durable voted: Bool = True
  durable config: Config = { members: founders, version: 1, term: 0 }
  durable log: Log = []
  volatile role: Secondary | Candidate | Primary = Secondary
  volatile votes: Set<Server> = {}
  volatile reports: Map<Server, Option<Status>> = { p: None for p in Server }
  volatile inherited: 0..MaxLog = 0
  volatile commit: 0..MaxLog = 0

  define lastTerm = if log = [] then 0 else last(log)
  define status: Status =
    { term, version: config.version, configTerm: config.term, last: lastTerm, length: len(log) }
  define statusOf(p: Server) = if p = self then Some(status) else reports[p]
  define inTerm = { p for p in config.members where statusOf(p) != None and statusOf(p).value.term = term }
  define haveConfig = { p for p in inTerm
    where statusOf(p).value.version = config.version and statusOf(p).value.configTerm = config.term }
  define haveEntry(i: 0..MaxLog) = { p for p in inTerm
    where i = 0 or (statusOf(p).value.last = term and statusOf(p).value.length >= i) }

  procedure observe(t: Term) {
    if t > term {
      term := t
      voted := False
      role := Secondary
      votes := {}
      reports := { p: None for p in Server }
      inherited := 0
      commit := 0
    }
  }
  procedure tally() {
    if isQuorum(votes, config.members) {
      role := Primary
      votes := {}
      inherited := len(log)
      if ConfigTerms { config.term := term }
    }
  }

  action campaign when role != Primary and self in config.members bound term < MaxTerm {
    observe(term + 1)
    role := Candidate
    voted := True
    votes := {self}
    broadcast RequestVote { term, config, last: lastTerm, length: len(log) } to config.members minus {self}
    tally()
  }
  on RequestVote {
    observe(msg.term)
    if msg.term = term and not voted and age(msg.config) >= age(config)
        and (msg.last, msg.length) >= (lastTerm, len(log)) {
      voted := True
      reply Vote { term }
    }
  }
  on Vote from v {
    if role = Candidate and msg.term = term {
      insert v into votes
      tally()
    }
  }

  action heartbeat(p in Server) when role = Primary and p != self {
    send Heartbeat { term, config, log } to p
  }
  on Heartbeat {
    observe(msg.term)
    if msg.term = term {
      role := Secondary
      votes := {}
      if age(msg.config) > age(config) { config := msg.config }
      if msg.log != [] and (last(msg.log), len(msg.log)) > (lastTerm, len(log)) {
        pick copies in Bool           // the log may lag behind the configuration
        if copies { log := msg.log }
      }
    }
    reply Report { status }
  }
  on Report from p {
    observe(msg.status.term)
    if role = Primary and msg.status.term = term { reports[p] := Some(msg.status) }
  }

  action write when role = Primary bound len(log) < MaxLog { append term to log }
  action commitEntry when role = Primary and commit < len(log) and lastTerm = term
      and isQuorum(haveEntry(len(log)), config.members) {
    commit := len(log)
    for i in 1..commit { insert (i, log[i], term) into committed }
  }

  define mayReconfigure =
    and role = Primary
    and isQuorum(haveConfig, config.members)
    and CarryCommits => commit >= inherited and isQuorum(haveEntry(commit), config.members)

  action add(p in Server) when mayReconfigure and p notin config.members bound config.version < MaxVersion {
    insert p into config.members
    config.version += 1
  }
  action drop(p in config.members) when mayReconfigure and p != self bound config.version < MaxVersion {
    remove p from config.members
    config.version += 1
  }
}

invariant OnePrimaryPerTerm: forall a, b in Server:
  a.role = Primary and b.role = Primary and a.term = b.term => a = b
invariant PrimaryHasCommitted: forall (i, t, inTerm) in committed: forall p in Server:
  p.role = Primary and p.term > inTerm => len(p.log) >= i and p.log[i] = t
reachable TwoChanges: exists p in Server: p.config.version = 3
reachable Commits: committed != {}
terminal when True

check default { } expect holds
check noConfigTerms { ConfigTerms = False } expect violates OnePrimaryPerTerm or PrimaryHasCommitted
check noCarry { CarryCommits = False } expect violates PrimaryHasCommitted
