/// A Raft election as written in Day 49, "Consensus implementation" (see docs/sources.md). `start_election` holds the
/// write lock on the server's state until it returns, including while it awaits the votes. The lock does prevent the
/// term from changing before the votes arrive. However, it also blocks incoming vote requests, so two simultaneous
/// candidates wait for each other and deadlock.
///
/// The source omits `request_votes`, which leaves two questions open. It may await every response, or it may time out,
/// which avoids the deadlock. Its result may or may not include the candidate's own vote. The votes are compared with the
/// number of peers, that is, of other servers. More than half of the peers plus the candidate form a majority, but if the
/// result includes the candidate's vote, two of four servers suffice and each half of the cluster can elect a leader.
///
/// Line numbers refer to that article. Responding needs the peer's write lock, because the vote is stored in the state
/// it protects. Servers grant votes by Raft's rule (Ongaro & Ousterhout, USENIX ATC 2014, §5.2).
model RaftStartElection
  cites "Day 49: 高级分布式系统语义分析", "RaftNode::start_election"

param Servers = 3
param MaxTerm = 2
/// False: the code as written. True: the fixed version, which releases the lock while waiting, rechecks the term
/// afterwards, and requires a majority of all servers.
param LetsGo = False
/// Interpretations of `request_votes`: whether it times out on missing responses, and whether it includes the candidate's vote.
param GivesUp = False
param CountsItself = False

type Term = 0..MaxTerm
type Role = Follower | Candidate | Leader

message RequestVote { term: Term } from Server to Server
message Vote { term: Term, granted: Bool } from Server to Server
network unordered capacity 1 each overflow block

process Server as s[1..Servers] {
  durable currentTerm: Term = 0
  durable votedFor: Option<Server> = None
  volatile role: Role = Follower
  /// The write lock on `state`.
  volatile locked: Bool = False
  /// The term of the election in progress.
  volatile asking: Term = 0
  volatile answered: Set<Server> = {}
  volatile votes: Set<Server> = {}

  task startElection {
    step lock when ¬locked ∧ currentTerm < MaxTerm {
      // line 1312: state.write().await, held until the function returns. Fix 1 of 3: do not hold it while waiting.
      locked := ¬LetsGo
      currentTerm += 1  // line 1313
      votedFor := Some(self)  // line 1314
      role := Candidate  // line 1315
      asking := currentTerm  // line 1318: request_votes().await
      answered := {}  // line 1318
      votes := {}  // line 1318
      broadcast RequestVote { term: currentTerm }  // line 1318
    }
    step count when GivesUp ∨ answered = Server ∖ {self} {
      let returned = if CountsItself then votes ∪ {self} else votes  // line 1318
      // line 1320: more than half of the peers. Fix 2 of 3: require a majority of all servers.
      let enough = if LetsGo then isQuorum(votes ∪ {self}) else len(returned) > (Servers - 1) div 2
      // line 1320: the term is not rechecked. Fix 3 of 3: ignore the result if the term or role has changed.
      let counts = ¬LetsGo ∨ (currentTerm = asking ∧ role = Candidate)
      if counts { role := if enough then Leader else Follower }  // lines 1321 and 1325
      locked := False  // lines 1323 and 1326: the function returns
      goto lock  // a server that lost tries again after its election timeout
    }
  }

  on RequestVote from candidate when ¬locked {
    if msg.term > currentTerm { currentTerm := msg.term; votedFor := None; role := Follower }
    let granted = msg.term = currentTerm ∧ (votedFor = None ∨ votedFor = Some(candidate))
    if granted { votedFor := Some(candidate) }
    reply Vote { term: msg.term, granted: granted }
  }
  // A response returns to the pending call and does not touch the state, so it needs no lock.
  on Vote from voter {
    if msg.term = asking {
      insert voter into answered
      if msg.granted { insert voter into votes }
    }
  }
}

/// At most one leader per term. The original satisfies this only if the candidate's vote is excluded; the fixed version always does.
invariant ElectionSafety cites "Day 49: 高级分布式系统语义分析", "Raft安全机制: 领导者选举": ∀ p, q ∈ Server:
  p.role = Leader ∧ q.role = Leader ∧ p.currentTerm = q.currentTerm → p = q
/// The term cannot change while a candidate holds the lock and awaits votes.
invariant StillInItsTerm: ∀ s ∈ Server: s.locked → s.currentTerm = s.asking
reachable Elected: ∃ s ∈ Server: s.role = Leader
// A server that has reached MaxTerm starts no more elections. This is a bound of the model, not a deadlock.
terminal when ∃ s ∈ Server: s.currentTerm = MaxTerm

/// The intended behaviour: one server requests votes, and the others are free to respond.
run oneCandidate {
  s1.lock
  deliver RequestVote from s1 to s2; deliver RequestVote from s1 to s3
  deliver Vote from s2 to s1; deliver Vote from s3 to s1
  s1.count
  expect s1.role = Leader ∧ ¬s1.locked
}

/// Two candidates always deadlock: each waits for a response that only the other can send.
run twoCandidates {
  s1.lock; s2.lock
  deliver RequestVote from s1 to s3; deliver RequestVote from s2 to s3
  deliver Vote from s3 to s1; deliver Vote from s3 to s2
  expect disabled s1.count; expect disabled s2.count
}

check default { } expect deadlocks
/// With timeouts there is no deadlock. These checks try both interpretations of `votes` on an even number of servers.
check othersVotes { Servers = 4, MaxTerm = 1, GivesUp = True } expect holds
check ownVoteToo { Servers = 4, MaxTerm = 1, GivesUp = True, CountsItself = True } expect violates ElectionSafety
check twinOfFour { Servers = 4, MaxTerm = 1, CountsItself = True, LetsGo = True } expect holds
check twin { LetsGo = True } expect holds
