/// Benchmark: Raft without membership changes, translated from raft.tla in the danwt/specl showcase. It has exactly the
/// same states as the original, so state counts can be compared.
model Raft
  cites "raft.tla", "danwt/specl, specl/examples/showcase"
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5"

// Three servers 0..2; N = 2, MaxVal = 0, MaxElections = 2, MaxRestarts = 0, MaxLogLen = 1
param Values = 1
param MaxElections = 2
param MaxRestarts = 0
param MaxLog = 1
assume MaxLog ≥ Values  // a value is submitted once, so no log is longer than this

type Term = 1..1+MaxElections
type Value = v[0..Values-1] ordered
type Index = 0..MaxLog
type Next = 1..MaxLog+1
type Role = Follower | Candidate | Leader
type Entry = { term: Term, value: Value }  // logTerm and logValue, which always have the same length
type Last = 0..1+MaxElections  // the term of an entry, 0 if there is none
type Acknowledgement = Unknown | Submitted | Committed

// The four sets of messages. Handling a message removes it.
type VoteRequest = { term: Term, source: Server, target: Server, lastTerm: Last, lastIndex: Index }
type VoteResponse = { term: Term, source: Server, target: Server, granted: Bool }
type AppendRequest = {
  term: Term,
  source: Server,
  target: Server,
  previousIndex: Index,
  previousTerm: Last,
  entry: Option<Entry>,
  commit: Index
}
type AppendResponse = { term: Term, source: Server, target: Server, success: Bool, match_: Index }
state voteRequests: Set<VoteRequest, 8> = {}
state voteResponses: Set<VoteResponse, 8> = {}
state appendRequests: Set<AppendRequest, 8> = {}
state appendResponses: Set<AppendResponse, 8> = {}

state acknowledged: Map<Value, Acknowledgement> = { v: Unknown for v in Value }
state elections: 0..MaxElections = 0
state restarts: 0..MaxRestarts = 0

process Server as s[0..2] {
  shared term: Term = 1
  shared role: Role = Follower
  shared votedFor: Option<Server> = None
  shared log: Seq<Entry, MaxLog> = []
  shared commitIndex: Index = 0
  shared votes: Set<Server> = {}
  shared nextIndex: Map<Server, Next> = { s: 1 for s in Server }
  shared matchIndex: Map<Server, Index> = { s: 0 for s in Server }
  shared awaiting: Set<Server> = {}  // pendingResponse

  define lastTerm: Last = if log = [] then 0 else last(log).term

  // Restart(i)
  action restart_ when restarts < MaxRestarts {
    restarts += 1
    role := Follower
    commitIndex := 0
    votes := {}
    nextIndex := { s: 1 for s in Server }
    matchIndex := { s: 0 for s in Server }
    awaiting := {}
  }

  // RequestVote(i)
  action requestVote when elections < MaxElections ∧ role ∈ {Follower, Candidate} {
    elections += 1
    role := Candidate
    term += 1
    votedFor := Some(self)
    votes := {self}
    voteRequests :=
      voteRequests
        ∪ { { term: term, source: self, target: s, lastTerm: lastTerm, lastIndex: len(log) } for s in Server ∖ {self} }
  }

  // BecomeLeader(i)
  action becomeLeader when role = Candidate ∧ isQuorum(votes, Server) {
    role := Leader
    nextIndex := { s: len(log) + 1 for s in Server }
    matchIndex := { s: 0 for s in Server }
    awaiting := {}
  }

  // ClientRequest(i, v)
  action propose(v in Value) when role = Leader ∧ acknowledged[v] = Unknown {
    append { term: term, value: v } to log
    acknowledged[v] := Submitted
  }

  // AppendEntries(i, j)
  action appendEntries(j in Server) when j ≠ self ∧ role = Leader ∧ j ∉ awaiting {
    let previous = nextIndex[j] - 1
    insert j into awaiting
    insert {
      term: term,
      source: self,
      target: j,
      previousIndex: previous,
      previousTerm: if previous > 0 then log[previous].term else 0,
      entry: if nextIndex[j] ≤ len(log) then Some(log[nextIndex[j]]) else None,
      commit: min(commitIndex, min(len(log), nextIndex[j]))
    } into appendRequests
  }

  // AdvanceCommitIndex(i, k), the largest k
  define agreed(k: Index) =
    k ≤ len(log) ∧ log[k].term = term ∧ isQuorum({ s for s in Server where matchIndex[s] ≥ k ∨ s = self }, Server)
  action advanceCommitIndex(k in 1..MaxLog)
      when role = Leader ∧ k > commitIndex ∧ agreed(k) ∧ (∀ l ∈ 1..MaxLog: l > k → ¬agreed(l)) {
    for i in commitIndex+1..k {
      if acknowledged[log[i].value] = Submitted { acknowledged[log[i].value] := Committed }
    }
    commitIndex := k
  }

  // UpdateTermReqVoteReq, …ReqVoteResp, …AEReq, …AEResp: one action per message type. The message is not consumed.
  action updateByVoteRequest(m in voteRequests) when m.target = self ∧ m.term > term { follow(m.term) }
  action updateByVoteResponse(m in voteResponses) when m.target = self ∧ m.term > term { follow(m.term) }
  action updateByAppendRequest(m in appendRequests) when m.target = self ∧ m.term > term { follow(m.term) }
  action updateByAppendResponse(m in appendResponses) when m.target = self ∧ m.term > term { follow(m.term) }
  procedure follow(newer: Term) { term := newer; role := Follower; votedFor := None }

  // HandleRequestVoteRequest
  action handleVoteRequest(m in voteRequests) when m.target = self ∧ m.term ≤ term {
    let upToDate = m.lastTerm > lastTerm ∨ (m.lastTerm = lastTerm ∧ m.lastIndex ≥ len(log))
    let grant = m.term = term ∧ upToDate ∧ votedFor ∈ {None, Some(m.source)}
    if grant { votedFor := Some(m.source) }
    remove m from voteRequests
    insert { term: term, source: self, target: m.source, granted: grant } into voteResponses
  }

  // HandleRequestVoteResponse
  action handleVoteResponse(m in voteResponses) when m.target = self ∧ m.term = term {
    if m.granted { insert m.source into votes }
    remove m from voteResponses
  }

  // RejectAppendEntriesRequest. TLC generates a step for each of the two disjuncts, but they are mutually exclusive.
  action rejectAppend(m in appendRequests)
      when m.target = self ∧ (m.term < term ∨ (m.term = term ∧ role = Follower ∧ ¬matches(m))) {
    remove m from appendRequests
    insert { term: term, source: self, target: m.source, success: False, match_: 0 } into appendResponses
  }
  define matches(m: AppendRequest) =
    m.previousIndex = 0 ∨ (m.previousIndex ≤ len(log) ∧ log[m.previousIndex].term = m.previousTerm)

  // AcceptAppendEntriesRequest
  action acceptAppend(m in appendRequests)
      when m.target = self ∧ m.term = term ∧ role ∈ {Follower, Candidate} ∧ matches(m) {
    role := Follower
    log := log[1..m.previousIndex]
    match m.entry {
      Some(entry) { append entry to log }
      None { }
    }
    commitIndex := m.commit
    remove m from appendRequests
    insert {
      term: term,
      source: self,
      target: m.source,
      success: True,
      match_: m.previousIndex + (if m.entry = None then 0 else 1)
    } into appendResponses
  }

  // HandleAppendEntriesResponse
  action handleAppendResponse(m in appendResponses) when m.target = self ∧ m.term = term {
    if m.success {
      nextIndex[m.source] := m.match_ + 1
      matchIndex[m.source] := m.match_
    } else {
      nextIndex[m.source] := max(nextIndex[m.source] - 1, 1)
    }
    remove m.source from awaiting
    remove m from appendResponses
  }
}

// NoLogDivergence
invariant NoLogDivergence: ∀ a, b ∈ Server:
  a ≠ b → ∀ i ∈ 1..MaxLog: i ≤ min(a.commitIndex, b.commitIndex) ∧ i ≤ min(len(a.log), len(b.log)) → a.log[i] = b.log[i]

// LeaderHasAllAckedValues
invariant LeaderHasAllAckedValues: ∀ v ∈ Value:
  acknowledged[v] = Committed
    → ¬∃ s ∈ Server:
      s.role = Leader ∧ (∀ t ∈ Server: t = s ∨ t.term ≤ s.term) ∧ (∀ i ∈ 1..len(s.log): s.log[i].value ≠ v)

terminal when True

check default { } expect holds, states 5932369
