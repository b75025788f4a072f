# Compares the Raft implementation with its model, covering an election, the replication of an entry and a server crash.
# The code conforms.

$ check compare raft --set MaxElections=1
| ✓ raft conforms to Raft (small) in every state within these limits  0.0 s
|   checked   the state and the messages after each of 438 steps of the code
|             satisfies its contract · reaches its goal
|             16 properties of the model: ElectionSafety and 15 more
|   within    Servers=2, MaxTerm=2, MaxLog=1, Values=1, MaxElections=1,
|             Heartbeats=True, 4 more
|             at most 1 restart, any message loss, at most 1 message in flight
|   left out  steps beyond MaxElections, InFlight, MaxLog
|             Termination: excepted by the model
|             the named searches: this run has settings of its own
|             vacuous, or cannot be false: LogMatching
exit 0

# A model that lacks a step yields a trace up to that step. In this model candidates never become leaders, so the
# counterexample is an election: the first server times out, requests a vote and receives it.

-- nobody-leads.spec --
use "models/raft.spec"
model NobodyLeads from Raft
process Server {
  replace procedure becomeLeader() { votesGranted := {} }
}
--

$ COLUMNS=110 check compare raft --model nobody-leads.spec --config default
| ✗ the code takes a step that the model does not allow    4 steps, shortest
|   could  the model could instead take `on RequestVoteResponse`: votesGranted: − s1
|   differ
|     variable  the code  the model
|     s1.role   Leader    Candidate
|   #  who  what happens                           model                   what changed, messages
|   1  s1   input timeout                          timeout                 currentTerm: 0 → 1
|                                                                          votedFor: None → Some(s1)
|                                                                          role: Follower → Candidate
|                                                                          votesGranted: + s1
|   2  s1   input requestVote { peer: "s2" }       requestVote(s2)         s1 ─RequestVote{term: 1,
|                                                                            lastLogIndex: 0, lastLogTerm: 0}→
|                                                                            s2
|   3  s2   receives RequestVote{term: 1,          on RequestVote          currentTerm: 0 → 1
|             lastLogIndex: 0, lastLogTerm: 0}                             votedFor: None → Some(s1)
|             from s1                                                      s2 ─RequestVoteResponse{term: 1,
|                                                                            voteGranted: True}→ s1
|   4  s1   receives RequestVoteResponse{term: 1,  on RequestVoteResponse  role: Candidate → Leader
|             voteGranted: True} from s2                                   votesGranted: − s1
|   code   if the model is right: `step` of Server must leave s1.role unchanged on RequestVoteResponse
|   model  if the code is right: on RequestVoteResponse must set it to Leader (models/raft.spec:117); role is
|          written by `role := Candidate` in timeout (models/raft.spec:97), `role := Follower` in becomeFollower
|          (models/raft.spec:141)
|   within    Servers=2, MaxTerm=2, MaxLog=1, Values=1, MaxElections=2, Heartbeats=True, 4 more
|             at most 1 restart, any message loss, at most 1 message in flight
|   0.0 s
|
| ✗ raft does not conform to NobodyLeads: the code takes a step that the model does not allow
|   next      repeat it: check compare raft --model nobody-leads.spec --config default
exit 12

# In this model the leader never commits. The counterexample follows one entry: the leader receives a client's command,
# sends it to the follower, and commits it when the follower acknowledges it.

-- nothing-is-committed.spec --
use "models/raft.spec"
model NothingIsCommitted from Raft
process Server {
  replace procedure advanceCommitIndex() { }
}
--

$ COLUMNS=110 check compare raft --model nothing-is-committed.spec --config default
| ✗ the code takes a step that the model does not allow    8 steps, shortest
|   could  the model could instead take `on AppendEntriesResponse`: nextIndex[s2]: 1 → 2; matchIndex[s2]: 0 → 1
|   differ
|     variable        the code  the model
|     s1.commitIndex  1         0
|   #  who, what happens, what changed, messages
|   1  s1  input timeout  model: timeout · currentTerm: 0 → 1 · votedFor: None → Some(s1)
|          role: Follower → Candidate · votesGranted: + s1
|   2  s1  input requestVote { peer: "s2" }  model: requestVote(s2)
|          s1 ─RequestVote{term: 1, lastLogIndex: 0, lastLogTerm: 0}→ s2
|   3  s2  receives RequestVote{term: 1, lastLogIndex: 0, lastLogTerm: 0} from s1  model: on RequestVote
|          currentTerm: 0 → 1 · votedFor: None → Some(s1)
|          s2 ─RequestVoteResponse{term: 1, voteGranted: True}→ s1
|   4  s1  receives RequestVoteResponse{term: 1, voteGranted: True} from s2  model: on RequestVoteResponse
|          role: Candidate → Leader · votesGranted: − s1
|   5  s1  input clientRequest { value: { client: "c1", operation: { expected: null, key: "x", kind: "cas",
|            value: "v1" }, sequence: 1 } }  model: clientRequest(v1) · log[1]: + {term: 1, value: v1}
|   6  s1  input appendEntries { follower: "s2" }  model: appendEntries(s2) · s1 ─AppendEntries{term: 1,
|            prevLogIndex: 0, prevLogTerm: 0, entries: [{term: 1, value: v1}], leaderCommit: 0}→ s2
|   7  s2  receives AppendEntries{term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [{term: 1, value: v1}],
|            leaderCommit: 0} from s1  model: on AppendEntries · log[1]: + {term: 1, value: v1}
|          s2 ─AppendEntriesResponse{term: 1, success: True, matchIndex: 1}→ s1
|   8  s1  receives AppendEntriesResponse{term: 1, success: True, matchIndex: 1} from s2  commitIndex: 0 → 1
|          nextIndex[s2]: 1 → 2 · matchIndex[s2]: 0 → 1 · (compared with the model's on AppendEntriesResponse)
|   code   if the model is right: `step` of Server must leave s1.commitIndex unchanged on AppendEntriesResponse
|   model  if the code is right: on AppendEntriesResponse must set it to 1 (models/raft.spec:209); commitIndex
|          is written by `commitIndex := max(commitIndex, index)` in commitUpTo (models/raft.spec:239)
|   within    Servers=2, MaxTerm=2, MaxLog=1, Values=1, MaxElections=2, Heartbeats=True, 4 more
|             at most 1 restart, any message loss, at most 1 message in flight
|   0.0 s
|
| ✗ raft does not conform to NothingIsCommitted: the code takes a step that the model does not allow
|   next      repeat it: check compare raft --model nothing-is-committed.spec --config default
exit 12

# A model with a common bug: a server forgets its vote when it crashes, so it can vote twice in a term. The code
# persists the vote.

-- forgotten-vote.spec --
use "models/raft.spec"
model ForgottenVote from Raft
process Server {
  replace volatile votedFor: Option<Server> = None
}
--

$ COLUMNS=110 check compare raft --model forgotten-vote.spec --config default
| ✗ the code takes a step that the model does not allow    3 steps, shortest
|   could  the model could instead take `restart`: votedFor: Some(s1) → None; role: Candidate → Follower;
|          votesGranted: − s1
|   differ
|     variable     the code  the model
|     s1.votedFor  Some(s1)  None
|   #  who  what happens   model    what changed, messages
|   1  s1   input timeout  timeout  currentTerm: 0 → 1
|                                   votedFor: None → Some(s1)
|                                   role: Follower → Candidate
|                                   votesGranted: + s1
|   2  s1   crashes        –
|   3  s1   restarts       restart
|   code   if the model is right: `recover` of Server must set votedFor to None given the disk's contents
|   model  if the code is right: votedFor must survive a crash, or start as Some(s1): `volatile votedFor` (line
|          4)
|   within    Servers=2, MaxTerm=2, MaxLog=1, Values=1, MaxElections=2, Heartbeats=True, 4 more
|             at most 1 restart, any message loss, at most 1 message in flight
|   0.0 s
|
| ✗ raft does not conform to ForgottenVote: the code takes a step that the model does not allow
|   next      repeat it: check compare raft --model forgotten-vote.spec --config default
exit 12
