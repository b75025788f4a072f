/// Non-blocking atomic commitment (Babaoğlu and Toueg): participants forward a decision to each other before they
/// decide. Translated from ACP_NB.tla and its base module ACP_SB.tla, with the same states and transitions.
model ACP_NB
  cites "ACP_NB.tla, ACP_SB.tla", "tlaplus/Examples, specifications/acp"
  cites "Babaoğlu & Toueg, Non-Blocking Atomic Commitment, 1993"

// participants = {p0, p1}
param Participants = 2

// The module's constants become cases of these types, which also replace TypeInvNB.
type Vote = Yes | No
type Ballot = Waiting | Voted(vote: Vote)  // the coordinator's record of a participant's vote
type Decision = Undecided | Commit | Abort
type Relay = NotSent | Commit | Abort  // the decision sent to a participant, if any

// coordinator, a record with the fields below. The module has no messages: each side reads the other's variables, and
// a crash is an ordinary step. The fields are therefore `shared`, and the model declares no `fault`.
process Coordinator as coordinator {
  shared requested: Set<Participant> = {}  // request[i]
  shared ballots: Map<Participant, Ballot> = { p: Waiting for p in Participant }  // vote[i]
  shared relays: Map<Participant, Relay> = { p: NotSent for p in Participant }  // broadcast[i]
  shared decision: Decision = Undecided
  shared alive: Bool = True
  shared faulty: Bool = False

  // request(i)
  action request(i in Participant) when alive ∧ i ∉ requested { insert i into requested }

  // getVote(i)
  action getVote(i in Participant)
      when alive ∧ decision = Undecided ∧ requested = Participant ∧ ballots[i] = Waiting ∧ i.voteSent {
    ballots[i] := Voted(i.vote)
  }

  // detectFault(i)
  action detectFault(i in Participant)
      when alive ∧ decision = Undecided ∧ requested = Participant ∧ ballots[i] = Waiting ∧ ¬i.alive ∧ ¬i.voteSent {
    decision := Abort
  }

  // makeDecision, first disjunct: every vote is yes
  action decideCommit when alive ∧ decision = Undecided ∧ (∀ j ∈ Participant: ballots[j] = Voted(Yes)) {
    decision := Commit
  }

  // makeDecision, second disjunct: \E j \in participants : coordinator.vote[j] = no. TLC generates a step for each
  // witness of an existential quantifier, even if the steps are identical. An action parameter has the same effect.
  action decideAbort(j in Participant)
      when alive ∧ decision = Undecided ∧ (∀ k ∈ Participant: ballots[k] ≠ Waiting) ∧ ballots[j] = Voted(No) {
    decision := Abort
  }

  // coordBroadcast(i)
  action tell(i in Participant) when alive ∧ decision ≠ Undecided ∧ relays[i] = NotSent {
    relays[i] := if decision = Commit then Commit else Abort
  }
}

// participant[i]. Next is \E i, j \in participants : parDie(i) \/ parProgNB(i, j), so TLC generates and counts each
// step once per j, even if it does not use j. Every action here takes a parameter j to match.
process Participant as p[0..Participants-1] {
  shared vote: Vote in {Yes, No}
  shared alive: Bool = True
  shared decision: Decision = Undecided
  shared faulty: Bool = False
  shared voteSent: Bool = False
  shared forwarded: Map<Participant, Relay> = { p: NotSent for p in Participant }  // forward; [self] is the predecision

  // sendVote(i)
  action sendVote(j in Participant) when alive ∧ self ∈ coordinator.requested { voteSent := True }

  // abortOnVote(i)
  action abortOnVote(j in Participant) when alive ∧ decision = Undecided ∧ voteSent ∧ vote = No { decision := Abort }

  // abortOnTimeoutRequest(i): the coordinator died before requesting this vote
  action abortUnasked(j in Participant)
      when alive ∧ decision = Undecided ∧ ¬coordinator.alive ∧ self ∉ coordinator.requested {
    decision := Abort
  }

  // forward(i, j)
  action forward(j in Participant) when j ≠ self ∧ alive ∧ forwarded[self] ≠ NotSent ∧ forwarded[j] = NotSent {
    forwarded[j] := forwarded[self]
  }

  // preDecideOnForward(i, j)
  action preDecideOnForward(j in Participant)
      when j ≠ self ∧ alive ∧ forwarded[self] = NotSent ∧ j.forwarded[self] ≠ NotSent {
    forwarded[self] := j.forwarded[self]
  }

  // abortOnTimeout(i): no live participant can still learn a decision
  action abortOnTimeout(j in Participant)
      when ∧ alive
           ∧ decision = Undecided
           ∧ ¬coordinator.alive
           ∧ (∀ k ∈ Participant: k.alive → coordinator.relays[k] = NotSent)
           ∧ (∀ d, k ∈ Participant: ¬d.alive ∧ k.alive → d.forwarded[k] = NotSent) {
    decision := Abort
  }

  // preDecide(i)
  action preDecide(j in Participant) when alive ∧ forwarded[self] = NotSent ∧ coordinator.relays[self] ≠ NotSent {
    forwarded[self] := coordinator.relays[self]
  }

  // decideNB(i): the decision has been forwarded to every participant
  action decide(j in Participant) when alive ∧ (∀ k ∈ Participant: forwarded[k] ≠ NotSent) {
    decision := if forwarded[self] = Commit then Commit else Abort
  }
}

// coordDie
action coordinatorDies when coordinator.alive {
  coordinator.alive := False
  coordinator.faulty := True
}

// parDie(i), also generated once per j
action participantDies(i in Participant, j in Participant) when i.alive {
  i.alive := False
  i.faulty := True
}

// fairnessNB: weak fairness for the program of each participant and of the coordinator. The crash actions are declared
// outside the processes so that fairness does not apply to them.
fair weak Participant, Coordinator

// AC1: all participants that decide reach the same decision
invariant AC1: ∀ i, j ∈ Participant: i.decision ≠ Commit ∨ j.decision ≠ Abort
// AC2: a commit requires that every participant voted yes
invariant AC2: (∃ i ∈ Participant: i.decision = Commit) → ∀ j ∈ Participant: j.vote = Yes
// AC3_1: an abort requires a no vote or a failure
invariant AC3_1:
  (∃ i ∈ Participant: i.decision = Abort) → (∃ j ∈ Participant: j.vote = No ∨ j.faulty) ∨ coordinator.faulty
// AC4_alt: a decision is irreversible
step invariant AC4: ∀ i ∈ Participant: old(i.decision) ≠ Undecided → i.decision = old(i.decision)

// AC3_2 and AC5: liveness
property AC3_2: ◇ ((∀ i ∈ Participant: i.decision ≠ Undecided) ∨ (∃ j ∈ Participant: j.faulty) ∨ coordinator.faulty)
property AC5: ◇ ∀ i ∈ Participant: i.decision ≠ Undecided ∨ i.faulty

// CHECK_DEADLOCK FALSE
terminal when True

check default { } expect holds, states 4284, transitions 23988
