# Raft's code beside its model: an election, an entry that is replicated, a server that fails. Whatever happens, the code does
# only what the model can.

$ check lockstep raft --set MaxElections=1
| ✓ raft conforms to Raft for Servers=2, MaxTerm=2, MaxLog=1, Values=1,
|   MaxElections=1, InFlight=1, Heartbeats=True, Prompt=False, AskOnce=False,
|   restart ≤ 1, loss, network ≤ 1 (within bounds: 378 steps cut)
|   298 product states · 368 steps of the code · 0.0 s
exit 0

# What does it do? A model that can't follow shows the way to what it lacks. Here is one whose candidates never become leaders.
# The card is an election: the first server has waited to the end, asks for a vote, and gets it.

-- nobody-leads.spec --
use "models/raft.spec"
model NobodyLeads from Raft
process Server {
  replace procedure becomeLeader() { votesGranted := {} }
}
--

$ COLUMNS=110 check lockstep raft --model nobody-leads.spec --config default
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
|   could  on RequestVoteResponse: votesGranted: − s1
|   differ
|     variable  the code  the model
|     s1.role   Leader    Candidate
|   code   if the model is right: `step` of Server must set s1.role to Candidate on RequestVoteResponse
|   model  if the code is right: on RequestVoteResponse must set it to Leader (models/raft.spec:112)
|   again  check compare raft --model nobody-leads.spec --config default
| ✗ raft does not conform to NobodyLeads for Servers=2, MaxTerm=2, MaxLog=1, Values=1, MaxElections=2,
|   InFlight=1, Heartbeats=True, Prompt=False, AskOnce=False, restart ≤ 1, loss, network ≤ 1 (within bounds: 14
|   steps cut)
|   57 product states · 44 steps of the code · 0.0 s
exit 12

# A leader that never commits. The card is the life of an entry: a client's command, which the leader sends to its follower, and
# takes for committed when it hears that the follower has it, too.

-- nothing-is-committed.spec --
use "models/raft.spec"
model NothingIsCommitted from Raft
process Server {
  replace procedure advanceCommitIndex() { }
}
--

$ COLUMNS=110 check lockstep raft --model nothing-is-committed.spec --config default
| ✗ the code takes a step that the model does not allow    8 steps, shortest
|   #  who  what happens                          model                     what changed, messages
|   1  s1   input timeout                         timeout                   currentTerm: 0 → 1
|                                                                           votedFor: None → Some(s1)
|                                                                           role: Follower → Candidate
|                                                                           votesGranted: + s1
|   2  s1   input requestVote { peer: "s2" }      requestVote(s2)           s1 ─RequestVote{term: 1,
|                                                                             lastLogIndex: 0, lastLogTerm: 0}→
|                                                                             s2
|   3  s2   receives RequestVote{term: 1,         on RequestVote            currentTerm: 0 → 1
|             lastLogIndex: 0, lastLogTerm: 0}                              votedFor: None → Some(s1)
|             from s1                                                       s2 ─RequestVoteResponse{term: 1,
|                                                                             voteGranted: True}→ s1
|   4  s1   receives RequestVoteResponse{term:    on RequestVoteResponse    role: Candidate → Leader
|             1, voteGranted: True} from s2                                 votesGranted: − s1
|   5  s1   input clientRequest { value: {        clientRequest(v1)         log[1]: + {term: 1, value: v1}
|             client: "c1", operation: {
|             expected: null, key: "x", kind:
|             "cas", value: "v1" }, sequence: 1
|             } }
|   6  s1   input appendEntries { follower: "s2"  appendEntries(s2)         s1 ─AppendEntries{term: 1,
|             }                                                               prevLogIndex: 0, prevLogTerm: 0,
|                                                                             entries: [{term: 1, value: v1}],
|                                                                             leaderCommit: 0}→ s2
|   7  s2   receives AppendEntries{term: 1,       on AppendEntries          log[1]: + {term: 1, value: v1}
|             prevLogIndex: 0, prevLogTerm: 0,                              s2 ─AppendEntriesResponse{term: 1,
|             entries: [{term: 1, value: v1}],                                success: True, matchIndex: 1}→ s1
|             leaderCommit: 0} from s1
|   8  s1   receives AppendEntriesResponse{term:  on AppendEntriesResponse  commitIndex: 0 → 1
|             1, success: True, matchIndex: 1}                              nextIndex[s2]: 1 → 2
|             from s2                                                       matchIndex[s2]: 0 → 1
|   could  on AppendEntriesResponse: nextIndex[s2]: 1 → 2; matchIndex[s2]: 0 → 1
|   differ
|     variable        the code  the model
|     s1.commitIndex  1         0
|   code   if the model is right: `step` of Server must set s1.commitIndex to 0 on AppendEntriesResponse
|   model  if the code is right: on AppendEntriesResponse must set it to 1 (models/raft.spec:190)
|   again  check compare raft --model nothing-is-committed.spec --config default
| ✗ raft does not conform to NothingIsCommitted for Servers=2, MaxTerm=2, MaxLog=1, Values=1, MaxElections=2,
|   InFlight=1, Heartbeats=True, Prompt=False, AskOnce=False, restart ≤ 1, loss, network ≤ 1 (within bounds: 342
|   steps cut)
|   380 product states · 393 steps of the code · 0.0 s
exit 12

# A model with a mistake that people make: a server that fails forgets for whom it has voted, and may vote twice in a term. The
# code has written it down.

-- forgotten-vote.spec --
use "models/raft.spec"
model ForgottenVote from Raft
process Server {
  replace volatile votedFor: Option<Server> = None
}
--

$ COLUMNS=110 check lockstep raft --model forgotten-vote.spec --config default
| ✗ the code takes a step that the model does not allow    3 steps, shortest
|   #  who  what happens   model    what changed, messages
|   1  s1   input timeout  timeout  currentTerm: 0 → 1
|                                   votedFor: None → Some(s1)
|                                   role: Follower → Candidate
|                                   votesGranted: + s1
|   2  s1   crashes        –
|   3  s1   restarts       restart
|   could  restart: votedFor: Some(s1) → None; role: Candidate → Follower; votesGranted: − s1
|   differ
|     variable     the code  the model
|     s1.votedFor  Some(s1)  None
|   code   if the model is right: `recover` of Server must set votedFor to None given the disk's contents
|   model  if the code is right: votedFor must survive a crash, or start as Some(s1): `volatile votedFor` (line
|          4)
|   again  check compare raft --model forgotten-vote.spec --config default
| ✗ raft does not conform to ForgottenVote for Servers=2, MaxTerm=2, MaxLog=1, Values=1, MaxElections=2,
|   InFlight=1, Heartbeats=True, Prompt=False, AskOnce=False, restart ≤ 1, loss, network ≤ 1
|   17 product states · 12 steps of the code · 0.0 s
exit 12
