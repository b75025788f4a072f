/// A replica set whose primary adds or removes one member at a time, as in MongoDB. The configuration is not in the
/// log: each server stores only its latest one, and heartbeats spread it.
///
/// Majorities of two configurations that differ by one member intersect, but those of others need not. So a primary
/// makes a change only when a majority of the current members have its configuration, and the committed entries.
///
/// An entry is only its term. A heartbeat carries the whole log, which a secondary may copy later than the
/// configuration.
model LoglessReconfiguration
  cites "Schultz, Zhou, Dardik & Tripakis, OPODIS 2021", "MongoRaftReconfig"

param Servers = 3
param MaxTerm = 2
param MaxVersion = 3
param MaxLog = 1
param InFlight = 1

type Term = 0..MaxTerm
type Version = 1..MaxVersion
type Index = 0..MaxLog
type Log = Seq<Term, MaxLog>
type Config = { members: Set<Server>, term: Term, version: Version }
/// How recent a server's configuration and its log are.
type Progress = { configTerm: Term, version: Version, lastTerm: Term, length: Index }

message RequestVote { term: Term, progress: Progress } from Server to Server
message Vote { term: Term } from Server to Server
message Heartbeat { config: Config, log: Log } from Server to Server
message Report { term: Term, progress: Progress } from Server to Server
network unordered capacity InFlight overflow drop
fault restart { total: 1 }

state founders: Set<Server> ∈ subsets(Server) ∖ {{}}
/// Each committed entry, with its index and the term of the primary that committed it.
ghost committed: Set<{ index: 1..MaxLog, entry: Term, term: Term }> = {}

define lastTermOf(log: Log) = if len(log) = 0 then 0 else log[len(log)]

process Server as s[1..Servers] {
  durable term: Term = 0
  durable voted: Bool = True
  durable config: Config = { members: founders, term: 0, version: 1 }
  durable log: Log = []
  volatile role: Secondary | Candidate | Primary = Secondary
  volatile votes: Set<Server> = {}
  /// The servers that have reported the primary's configuration.
  volatile informed: Set<Server> = {}
  /// The length of the primary's log that each server has reported, if it ends with an entry of this term.
  volatile matched: Map<Server, Index> = { p: 0 for p in Server }
  /// The length of the primary's log at its election.
  volatile inherited: Index = 0
  volatile commitIndex: Index = 0

  define progress: Progress = {
    configTerm: config.term,
    version: config.version,
    lastTerm: lastTermOf(log),
    length: len(log)
  }

  procedure observe(t: Term) {
    if t > term {
      term := t
      voted := False
      role := Secondary
      votes := {}
      informed := {}
      matched := { p: 0 for p in Server }
      inherited := 0
      commitIndex := 0
    }
  }

  action campaign when role ≠ Primary ∧ self ∈ config.members bound term < MaxTerm {
    observe(term + 1)
    role := Candidate
    voted := True
    votes := {self}
    broadcast RequestVote { term, progress } to config.members ∖ {self}
  }

  on RequestVote from candidate {
    observe(msg.term)
    let hasConfig = (msg.progress.configTerm, msg.progress.version) ≥ (config.term, config.version)
    let hasLog = (msg.progress.lastTerm, msg.progress.length) ≥ (lastTermOf(log), len(log))
    if msg.term = term ∧ ¬voted ∧ hasConfig ∧ hasLog {
      voted := True
      reply Vote { term }
    }
  }

  on Vote from voter {
    if role = Candidate ∧ msg.term = term { insert voter into votes }
  }

  /// The new term makes this configuration more recent than any change that an earlier primary has left unfinished.
  action becomePrimary when role = Candidate ∧ isQuorum(votes, config.members) {
    role := Primary
    votes := {}
    config.term := term
    informed := {self}
    inherited := len(log)
  }

  action heartbeat(p in Server) when role = Primary ∧ p ≠ self { send Heartbeat { config, log } to p }

  on Heartbeat {
    observe(msg.config.term)
    if msg.config.term = term {
      role := Secondary
      votes := {}
      if (term, msg.config.version) > (config.term, config.version) { config := msg.config }
      if (lastTermOf(msg.log), len(msg.log)) > (lastTermOf(log), len(log)) {
        pick copiesLog in Bool
        if copiesLog { log := msg.log }
      }
    }
    reply Report { term, progress }
  }

  on Report from p {
    observe(msg.term)
    if role = Primary ∧ msg.term = term {
      if msg.progress.configTerm = term ∧ msg.progress.version = config.version { insert p into informed }
      if msg.progress.lastTerm = term { matched[p] := max(matched[p], msg.progress.length) }
    }
  }

  action write when role = Primary bound len(log) < MaxLog {
    append term to log
    matched[self] := len(log)
  }

  define isOnMajority(index: Index) = isQuorum({ p for p in Server where matched[p] ≥ index }, config.members)

  action commit when role = Primary ∧ commitIndex < len(log) ∧ isOnMajority(len(log)) {
    commitIndex := len(log)
    for index in 1..commitIndex { insert { index, entry: log[index], term } into committed }
  }

  /// Earlier primaries may have committed any inherited entry.
  define mayChange =
    ∧ role = Primary
    ∧ isQuorum(informed, config.members)
    ∧ commitIndex ≥ inherited
    ∧ isOnMajority(commitIndex)

  /// Adds p to the members, or removes it.
  action change(p in Server) when mayChange ∧ p ≠ self bound config.version < MaxVersion {
    if p ∈ config.members { remove p from config.members } else { insert p into config.members }
    config.version += 1
    informed := {self}
  }
}

invariant OnePrimaryPerTerm: ∀ a, b ∈ Server: a.role = Primary ∧ b.role = Primary ∧ a.term = b.term → a = b
invariant PrimaryHasCommitted: ∀ c ∈ committed, p ∈ Server:
  p.role = Primary ∧ p.term > c.term → c.index ≤ len(p.log) ∧ p.log[c.index] = c.entry
reachable NewMemberLeads: ∃ p ∈ Server: p.role = Primary ∧ p ∉ founders ∧ committed ≠ {}

check default { } expect holds
check small { restart.total = 0 } expect holds
/// Enough terms for a primary to change the members with an entry that it has inherited.
check terms { MaxTerm = 3 } expect holds
check deep { MaxTerm = 3, MaxLog = 2 } expect holds
