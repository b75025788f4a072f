/// Raft with ReadIndex reads. The leader confirms a read with a round of heartbeats that
/// carry the read's context. A quorum for one context releases all reads queued before it.
model ReadIndex

param Servers = 3
param MaxTerm = 2
param MaxLog = 2
param Reads = 2
param Retries = 1
param InFlight = 3
param OwnTokens = True  // the fix: the leader numbers the rounds itself

type Term = 0..MaxTerm
type Index = 0..MaxLog
type ReadId = 1..Reads
type Token = 1..Reads+Retries
type Pending = { read: ReadId, token: Token, index: Index, origin: Server, acks: Set<Server> }

message RequestVote { term: Term, lastTerm: Term, lastIndex: Index } from Server to Server
message Vote { term: Term } from Server to Server
message Append { term: Term, log: Seq<Term, MaxLog>, commit: Index } from Server to Server
message Appended { term: Term, length: Index } from Server to Server
message Heartbeat { term: Term, token: Token } from Server to Server
message HeartbeatAck { term: Term, token: Token } from Server to Server
message ReadRequest { read: ReadId } from Server to Server
message ReadReply { read: ReadId, index: Index } from Server to Server
network unordered capacity InFlight overflow drop

state issued: 0..Reads = 0
state retried: 0..Retries = 0
ghost committed: Index = 0
ghost mustSee: Map<ReadId, Index> = { r: 0 for r in ReadId }
ghost stale: Bool = False

process Server as s[1..Servers] {
  durable term: Term = 0
  durable votedFor: Option<Server> = None
  durable log: Seq<Term, MaxLog> = []
  volatile role: Follower | Candidate | Leader = Follower
  volatile leader: Option<Server> = None
  volatile votes: Set<Server> = {}
  volatile commit: Index = 0
  volatile matched: Map<Server, Index> = { p: 0 for p in Server }
  volatile queue: Seq<Pending, Reads + Retries> = []
  volatile rounds: 0..Reads+Retries = 0
  volatile waiting: Set<ReadId> = {}

  define lastTerm = if len(log) = 0 then 0 else last(log)
  define ready = role = Leader and commit > 0 and log[commit] = term

  procedure observe(t: Term) {
    if t > term {
      term := t
      votedFor := None
      role := Follower
      leader := None
      votes := {}
      queue := []
      rounds := 0
      matched := { p: 0 for p in Server }
    }
  }

  action campaign when role != Leader bound term < MaxTerm {
    observe(term + 1)
    role := Candidate
    votedFor := Some(self)
    votes := {self}
    broadcast RequestVote { term, lastTerm, lastIndex: len(log) }
  }
  on RequestVote from c {
    observe(msg.term)
    if msg.term = term and votedFor in {None, Some(c)} and (msg.lastTerm, msg.lastIndex) >= (lastTerm, len(log)) {
      votedFor := Some(c)
      reply Vote { term }
    }
  }
  on Vote from v bound len(log) < MaxLog {
    if msg.term = term and role = Candidate {
      insert v into votes
      if isQuorum(votes) {
        role := Leader
        leader := Some(self)
        append term to log  // the first entry of a term stands for a write
        broadcast Append { term, log, commit }
      }
    }
  }
  on Append from l {
    observe(msg.term)
    if msg.term = term {
      role := Follower
      leader := Some(l)
      if log[..len(msg.log)] != msg.log { log := msg.log }
      commit := max(commit, msg.commit)
      reply Appended { term, length: len(msg.log) }
    }
  }
  on Appended from f {
    if msg.term = term and role = Leader {
      matched[f] := max(matched[f], msg.length)
      if isQuorum({ p for p in Server where p = self or matched[p] = len(log) }) {
        commit := len(log)
        committed := max(committed, commit)
      }
    }
  }

  // Reads
  action read when leader != None bound issued < Reads {
    issued += 1
    mustSee[issued] := committed
    insert issued into waiting
    send ReadRequest { read: issued } to leader.value
  }
  action retry(r in waiting) when leader != None bound retried < Retries {
    retried += 1
    send ReadRequest { read: r } to leader.value
  }
  on ReadRequest from origin {
    if ready and not (exists p in queue: p.read = msg.read) {
      rounds += 1
      let token = if OwnTokens then rounds else msg.read
      append { read: msg.read, token, index: commit, origin, acks: {self} } to queue
      broadcast Heartbeat { term, token }
    }
  }
  on Heartbeat from l {
    observe(msg.term)
    if msg.term = term {
      role := Follower
      leader := Some(l)
      reply HeartbeatAck { term, token: msg.token }
    }
  }
  on HeartbeatAck from f {
    if msg.term = term and role = Leader and (exists p in queue: p.token = msg.token) {
      let i = choose i in 1..len(queue) where queue[i].token = msg.token
      insert f into queue[i].acks
      if isQuorum(queue[i].acks) {
        for p in queue[..i] { send ReadReply { read: p.read, index: p.index } to p.origin }
        queue := queue[i+1..]
      }
    }
  }
  on ReadReply {
    if msg.read in waiting {
      remove msg.read from waiting
      stale := stale or msg.index < mustSee[msg.read]
    }
  }
}

invariant OneLeader: forall a, b in Server: a.role = Leader and b.role = Leader and a.term = b.term => a = b
invariant NoStaleRead: not stale
reachable SecondTermCommits: committed = 2
reachable ReadsServed: issued = Reads and forall s in Server: s.waiting = {}
terminal when True

check default { } expect holds
check bug { OwnTokens = False } expect violates NoStaleRead
