# Compares the Paxos implementation with its model. Two nodes act as both acceptor and proposer, and one of them is also
# a learner.

$ check compare paxos --fault restart.total=0
| ✓ paxos conforms to Paxos in every state within these limits  0.0 s
|   checked   the state and the messages after each of 899 steps of the code
|             satisfies its contract · reaches its goal
|             11 properties of the model: OneProposalPerNumber, P2b and 9 more
|   within    Acceptors=2, Proposers=2, Learners=1, Values=2, Rounds=1 · no faults
|   left out  steps beyond Rounds · Termination: excepted by the model
|             the named searches: this run has settings of its own
exit 0

# A model whose learners never learn cannot match the last step, so the counterexample shows a complete decision: a
# majority promises a ballot, a majority accepts a value, and a learner learns it.

-- nobody-learns.spec --
use "models/paxos.spec"
model NobodyLearns from Paxos
process Learner {
  replace on Accepted { }
}
--

$ COLUMNS=110 check compare paxos --model nobody-learns.spec --config default --fault restart.total=0
| ✗ the code takes a step that the model does not allow    9 steps, shortest
|   could  the model could instead take `on Accepted`: nothing changes
|   differ
|     variable    the code  the model
|     l1.decided  Some(v1)  None
|   #  who, what happens, what changed, messages
|   1  p1  input prepare  model: prepare · round: 0 → 1 · phase: Idle → Preparing
|          p1 ─Prepare{number: 1}→ a1, a2
|   2  a1  receives Prepare{number: 1} from p1  model: on Prepare · promised: 0 → 1
|          a1 ─Promise{number: 1, accepted: None}→ p1
|   3  p1  receives Promise{number: 1, accepted: None} from a1  model: on Promise · promises: + a1
|   4  a2  receives Prepare{number: 1} from p1  model: on Prepare · promised: 0 → 1
|          a2 ─Promise{number: 1, accepted: None}→ p1
|   5  p1  receives Promise{number: 1, accepted: None} from a2  model: on Promise, accept
|          phase: Preparing → Accepting · promises: + a2 · p1 ─Accept{number: 1, value: v1}→ a1, a2
|   6  a1  receives Accept{number: 1, value: v1} from p1  model: on Accept
|          accepted: None → Some({number: 1, value: v1}) · a1 ─Accepted{number: 1, value: v1}→ l1
|   7  l1  receives Accepted{number: 1, value: v1} from a1
|   8  a2  receives Accept{number: 1, value: v1} from p1  model: on Accept
|          accepted: None → Some({number: 1, value: v1}) · a2 ─Accepted{number: 1, value: v1}→ l1
|   9  l1  receives Accepted{number: 1, value: v1} from a2  decided: None → Some(v1)
|          (compared with the model's on Accepted)
|   code   if the model is right: `step` of Learner must leave l1.decided unchanged on Accepted
|   model  if the code is right: on Accepted must set it to Some(v1) (line 4)
|   within    Acceptors=2, Proposers=2, Learners=1, Values=2, Rounds=1 · no faults
|   0.0 s
|
| ✗ paxos does not conform to NobodyLearns: the code takes a step that the model does not allow
|   next      repeat it: check compare paxos --model nobody-learns.spec --config default --fault restart.total=0
exit 12

# A model with a common bug: after collecting promises, the proposer ignores them and proposes its own value. The code
# proposes the value that may already have been chosen.

-- stubborn.spec --
use "models/paxos.spec"
model Stubborn from Paxos
process Proposer {
  replace action accept when phase = Preparing ∧ isQuorum(promises) {
    phase := Accepting
    broadcast Accept { number, value: wanted } to Acceptor
  }
}
--

$ COLUMNS=110 check compare paxos --model stubborn.spec --config default --fault restart.total=0
| ✗ the code takes a step that the model does not allow    11 steps, shortest
|   could  the model could instead take `on Promise · accept`: phase: Preparing → Accepting; promises: + a2; p2
|          ─Accept{number: 2, value: v2}→ a1, a2
|   differ
|     variable            the code                                    the model
|     messages in flight  p2→a1 Accept{number: 2, value: v1}, p2→a2   p2→a1 Accept{number: 2, value: v2}, p2→a2
|                           Accept{number: 2, value: v1}                Accept{number: 2, value: v2}
|   #   who, what happens, what changed, messages
|   1   p1  input prepare  model: prepare · round: 0 → 1 · phase: Idle → Preparing
|           p1 ─Prepare{number: 1}→ a1, a2
|   2   a1  receives Prepare{number: 1} from p1  model: on Prepare · promised: 0 → 1
|           a1 ─Promise{number: 1, accepted: None}→ p1
|   3   p1  receives Promise{number: 1, accepted: None} from a1  model: on Promise · promises: + a1
|   4   a2  receives Prepare{number: 1} from p1  model: on Prepare · promised: 0 → 1
|           a2 ─Promise{number: 1, accepted: None}→ p1
|   5   p1  receives Promise{number: 1, accepted: None} from a2  model: on Promise, accept
|           phase: Preparing → Accepting · promises: + a2 · p1 ─Accept{number: 1, value: v1}→ a1, a2
|   6   a1  receives Accept{number: 1, value: v1} from p1  model: on Accept
|           accepted: None → Some({number: 1, value: v1}) · a1 ─Accepted{number: 1, value: v1}→ l1
|   7   p2  input prepare  model: prepare · round: 0 → 1 · phase: Idle → Preparing
|           p2 ─Prepare{number: 2}→ a1, a2
|   8   a1  receives Prepare{number: 2} from p2  model: on Prepare · promised: 1 → 2
|           a1 ─Promise{number: 2, accepted: Some({number: 1, value: v1})}→ p2
|   9   a2  receives Prepare{number: 2} from p2  model: on Prepare · promised: 1 → 2
|           a2 ─Promise{number: 2, accepted: None}→ p2
|   10  p2  receives Promise{number: 2, accepted: Some({number: 1, value: v1})} from a1  model: on Promise
|           promises: + a1 · highest: None → Some({number: 1, value: v1})
|   11  p2  receives Promise{number: 2, accepted: None} from a2  phase: Preparing → Accepting · promises: + a2
|           p2 ─Accept{number: 2, value: v1}→ a1, a2 · (compared with the model's on Promise, accept)
|   code   if the model is right: `step` of Proposer must send the same messages as the model on Promise
|   model  if the code is right: accept must send the same messages as the code (line 6)
|   within    Acceptors=2, Proposers=2, Learners=1, Values=2, Rounds=1 · no faults
|   0.0 s
|
| ✗ paxos does not conform to Stubborn: the code takes a step that the model does not allow
|   next      repeat it: check compare paxos --model stubborn.spec --config default --fault restart.total=0
exit 12
