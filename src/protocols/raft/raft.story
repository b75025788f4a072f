# Compares the Raft implementation with its model, covering an election, the replication of an entry and a server crash.
# The code conforms.

$ check compare raft --set MaxElections=1
| ✓ raft conforms to Raft (small) for Servers=2, MaxTerm=2, MaxLog=1, Values=1,
|   MaxElections=1, InFlight=1, Heartbeats=True, Prompt=False, AskOnce=False,
|   BatchSize=64, SingleSteps=16, restart ≤ 1, loss, network ≤ 1 (within bounds:
|   484 steps cut)
|   356 product states · 438 steps of the code · 0.0 s
|   steps cut: 290 by MaxElections = 1, 108 by InFlight = 1, 86 by MaxLog = 1
|   full network: InFlight = 1 (blocked a send)
|   the design satisfies ElectionSafety, LeaderAppendOnly, LogMatching,
|     LeaderCompleteness, StateMachineSafety, AppliedInOrder, Agreement,
|     Validity, Integrity, CorrectMeansNoFault, MajorityIsCorrect,
|     CrashedIsSilent, CrashKeepsMemory, ByzantineForEver, ServedByTheLiving,
|     BackBeforeServing, ReplicatedLog
|   not checked: Termination of Consensus: elections can fail indefinitely
|     (Fischer, Lynch & Paterson, 1985), and the model bounds their number
|   not checked: the named searches: this run has settings of its own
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
|   could  the model could instead take `on RequestVoteResponse`: votesGranted: − s1
|   differ
|     variable  the code  the model
|     s1.role   Leader    Candidate
|   code   if the model is right: `step` of Server must leave s1.role unchanged on RequestVoteResponse
|   model  if the code is right: on RequestVoteResponse must set it to Leader (models/raft.spec:117); role is
|          written by `role := Candidate` in timeout (models/raft.spec:97), `role := Follower` in becomeFollower
|          (models/raft.spec:141)
|   again  check compare raft --model nobody-leads.spec --config default
| ✗ raft does not conform to NobodyLeads for Servers=2, MaxTerm=2, MaxLog=1, Values=1, MaxElections=2,
|   InFlight=1, Heartbeats=True, Prompt=False, AskOnce=False, BatchSize=64, SingleSteps=16, restart ≤ 1, loss,
|   network ≤ 1 (within bounds: 14 steps cut)
|   57 product states · 44 steps of the code · 0.0 s
|   not checked: the named searches: this run has settings of its own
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
|   could  the model could instead take `on AppendEntriesResponse`: nextIndex[s2]: 1 → 2; matchIndex[s2]: 0 → 1
|   differ
|     variable        the code  the model
|     s1.commitIndex  1         0
|   code   if the model is right: `step` of Server must leave s1.commitIndex unchanged on AppendEntriesResponse
|   model  if the code is right: on AppendEntriesResponse must set it to 1 (models/raft.spec:209); commitIndex
|          is written by `commitIndex := max(commitIndex, index)` in commitUpTo (models/raft.spec:239)
|   again  check compare raft --model nothing-is-committed.spec --config default
| ✗ raft does not conform to NothingIsCommitted for Servers=2, MaxTerm=2, MaxLog=1, Values=1, MaxElections=2,
|   InFlight=1, Heartbeats=True, Prompt=False, AskOnce=False, BatchSize=64, SingleSteps=16, restart ≤ 1, loss,
|   network ≤ 1 (within bounds: 342 steps cut)
|   383 product states · 393 steps of the code · 0.0 s
|   not checked: the named searches: this run has settings of its own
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
|   #  who  what happens   model    what changed, messages
|   1  s1   input timeout  timeout  currentTerm: 0 → 1
|                                   votedFor: None → Some(s1)
|                                   role: Follower → Candidate
|                                   votesGranted: + s1
|   2  s1   crashes        –
|   3  s1   restarts       restart
|   could  the model could instead take `restart`: votedFor: Some(s1) → None; role: Candidate → Follower;
|          votesGranted: − s1
|   differ
|     variable     the code  the model
|     s1.votedFor  Some(s1)  None
|   code   if the model is right: `recover` of Server must set votedFor to None given the disk's contents
|   model  if the code is right: votedFor must survive a crash, or start as Some(s1): `volatile votedFor` (line
|          4)
|   again  check compare raft --model forgotten-vote.spec --config default
| ✗ raft does not conform to ForgottenVote for Servers=2, MaxTerm=2, MaxLog=1, Values=1, MaxElections=2,
|   InFlight=1, Heartbeats=True, Prompt=False, AskOnce=False, BatchSize=64, SingleSteps=16, restart ≤ 1, loss,
|   network ≤ 1
|   17 product states · 12 steps of the code · 0.0 s
|   not checked: the named searches: this run has settings of its own
exit 12
