/// The part of Raft's leader election that etcd's log shows: terms, votes and roles. Entries are not modelled.
model EtcdElection

param Members = 3
/// This bounds `check`. `conform` raises it to fit a log.
param MaxTerm = 3

type Term = 0..MaxTerm

message RequestVote { term: Term }
message Vote { term: Term }
message Heartbeat { term: Term }

// A message may arrive late, more than once or never.
network set

process Member as m[1..Members] {
  durable currentTerm: Term = 0
  durable votedFor: Option<Member> = None
  volatile role: Follower | Candidate | Leader = Follower
  volatile votes: Set<Member> = {}

  /// A new cluster starts in term 1. Every later term begins with an election.
  action becomeFollower(term in Term) when term ≥ currentTerm ∧ (term ≤ 1 ∨ sent(RequestVote { term })) {
    if term > currentTerm { votedFor := None }
    currentTerm := term
    role := Follower
    votes := {}
  }

  action becomeCandidate(term in Term) when role ≠ Leader ∧ term = currentTerm + 1 {
    currentTerm := term
    votedFor := Some(self)
    role := Candidate
    votes := {self}
    broadcast RequestVote { term }
  }

  on RequestVote from candidate when msg.term = currentTerm ∧ votedFor ∈ {None, Some(candidate)} {
    votedFor := Some(candidate)
    reply Vote { term: currentTerm }
  }

  on Vote from voter when role = Candidate ∧ msg.term = currentTerm { insert voter into votes }

  action becomeLeader(term in Term) when role = Candidate ∧ term = currentTerm ∧ 2 * len(votes) > Members {
    role := Leader
    for member in Member { send Heartbeat { term } to member }
  }

  /// A member recognizes the leader of its term, which may be itself.
  on Heartbeat when msg.term = currentTerm { }
}

fault restart { total: 1 }

invariant OneLeaderPerTerm: ∀ a, b ∈ Member: a.role = Leader ∧ b.role = Leader ∧ a.currentTerm = b.currentTerm → a = b
