/// Paxos Commit: one Paxos instance per resource manager's vote. Translated from PaxosCommit.tla, with the same states.
model PaxosCommit
  cites "PaxosCommit.tla", "tlaplus/Examples, specifications/transaction_commit"
  cites "Gray & Lamport, TODS 2006", "§4"

// RM = {r1, r2}; Acceptor = {a1, a2, a3}; Majority is every pair of acceptors; Ballot = {0, 1}
param Managers = 2
param MaxBallot = 1

// These types replace PCTypeOK. Ballot -1 with the value "none" becomes None.
type Ballot = 0..MaxBallot
type Choice = Prepared | Aborted
type Status = Working | Prepared | Committed | Aborted
type Vote = { ballot: Ballot, choice: Choice }
type Ask = { instance: ResourceManager, ballot: Ballot }
type Promise = { instance: ResourceManager, ballot: Ballot, last: Option<Vote>, acceptor: Acceptor }
type Propose = { instance: ResourceManager, vote: Vote }
type Accept = { instance: ResourceManager, vote: Vote, acceptor: Acceptor }
type Majority = Set<Acceptor>
define majorities = { M for M in subsets(Acceptor) where len(M) = 2 }

// msgs, split into one set per message type
state asks: Set<Ask> = {}  // phase1a
state promises: Set<Promise> = {}  // phase1b
state proposals: Set<Propose> = {}  // phase2a
state acceptances: Set<Accept> = {}  // phase2b
state commitSent: Bool = False
state abortSent: Bool = False

process ResourceManager as r[1..Managers] {
  shared status: Status = Working  // rmState

  // RMPrepare(rm)
  action prepare when status = Working {
    status := Prepared
    insert { instance: self, vote: { ballot: 0, choice: Prepared } } into proposals
  }
  // RMChooseToAbort(rm)
  action chooseToAbort when status = Working {
    status := Aborted
    insert { instance: self, vote: { ballot: 0, choice: Aborted } } into proposals
  }
  // RMRcvCommitMsg(rm), RMRcvAbortMsg(rm)
  action hearCommit when commitSent { status := Committed }
  action hearAbort when abortSent { status := Aborted }
}

process Acceptor as a[1..3] {
  shared promised: Map<ResourceManager, Ballot> = { r: 0 for r in ResourceManager }  // mbal
  shared last: Map<ResourceManager, Option<Vote>> = { r: None for r in ResourceManager }  // bal and val

  // Phase1b(acc)
  action promise(m in asks) when promised[m.instance] < m.ballot {
    promised[m.instance] := m.ballot
    insert { instance: m.instance, ballot: m.ballot, last: last[m.instance], acceptor: self } into promises
  }
  // Phase2b(acc)
  action accept(m in proposals) when promised[m.instance] ≤ m.vote.ballot {
    promised[m.instance] := m.vote.ballot
    last[m.instance] := Some(m.vote)
    insert { instance: m.instance, vote: m.vote, acceptor: self } into acceptances
  }
}

// Phase1a(bal, rm)
action ask(b in Ballot, r in ResourceManager) when b > 0 { insert { instance: r, ballot: b } into asks }

// Phase2a(bal, rm): \E MS \in Majority becomes a `pick`, because the value depends on it. Promises that report the
// same earlier ballot report the same vote, so CHOOSE has a single candidate.
action propose(b in Ballot, r in ResourceManager)
    when b > 0 ∧ (∀ m ∈ proposals: ¬(m.instance = r ∧ m.vote.ballot = b)) {
  pick M in majorities where ∀ a ∈ M: ∃ m ∈ promises: m.instance = r ∧ m.ballot = b ∧ m.acceptor = a
  let reported = { m.last.value for m in promises where m.instance = r ∧ m.ballot = b ∧ m.acceptor ∈ M ∧ m.last ≠ None }
  let choice: Choice =
    if reported = {} then Aborted else (choose v in reported where ∀ w ∈ reported: v.ballot ≥ w.ballot).choice
  insert { instance: r, vote: { ballot: b, choice: choice } } into proposals
}

// Decide. TLC generates a step for each ballot and majority that shows a decision, whereas Lockstep generates one.
// This model therefore has fewer transitions than TLC's 16959159.
define decided(r: ResourceManager, c: Choice) = ∃ b ∈ Ballot, M ∈ majorities: ∀ a ∈ M:
  { instance: r, vote: { ballot: b, choice: c }, acceptor: a } ∈ acceptances
action decideCommit when ∀ r ∈ ResourceManager: decided(r, Prepared) { commitSent := True }
action decideAbort when ∃ r ∈ ResourceManager: decided(r, Aborted) { abortSent := True }

// THEOREM PCSpec => TC!TCSpec: only the invariant of TCommit is checked here
invariant Consistent: ∀ m, n ∈ ResourceManager: ¬(m.status = Aborted ∧ n.status = Committed)

check default { Managers = 1 } expect holds, states 1461
check deep { } expect holds, states 1321761, transitions 15242979
