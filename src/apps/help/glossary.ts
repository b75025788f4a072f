/** The terms of the manual and of messages, as `explain` defines them. The terms that a verdict counts are in `verdictTerms`. */

export const glossary: Readonly<Record<string, string>> = {
  // Models
  action: "A guarded, atomic change of state that a process may make.",
  bound:
    'A limit that keeps a model finite, such as a network\'s capacity. A step that would exceed a bound is "cut", and the verdict counts such steps.',
  caller: "A process of a specification that stands for any user of it.",
  case: "One alternative of a union type, such as `Leader` or `Granted(term: Term)`.",
  family: 'A set of configurations that one `check … for` declares. Each of them is a "family member".',
  "fault budget": "The maximum number of times that a fault, such as a crash, may occur.",
  "forged message":
    "A message that a handler receives from a Byzantine process or an attacker, although no correct process sent it.",
  ghost: "A variable that records history for properties and does not affect behaviour.",
  member: "One process of a process type, or one value of a type such as `v[1..2]`.",
  process: 'A participant with its own state. A "process type" declares several alike.',
  scenario: "A `run` declaration: a fixed sequence of steps that serves as a test of a model.",
  state: "The values of all variables, and the messages in flight.",
  step: "One execution of an action, a message handler or a fault.",
  "union type": "A type whose values are one of several cases: `Follower | Candidate | Leader`.",
  variant: "A model defined by changes to another: `model B from A`.",
  component:
    "A model that another one includes: `include M as X`. `lockstep explain components` shows how to check a system of several.",
  // Checking
  behaviour: 'An infinite sequence of states that the model allows. A "trace" is a finite sequence of steps.',
  candidate:
    "A formula that the search for lemmas considers as a lemma. It holds in every sample, but is not proved yet.",
  checkpoint: "The saved progress of a search on disk, from which `--resume` continues.",
  claim: "Something that a command is asked to decide. In `prove`, a property, a lemma or the absence of model errors.",
  counterexample:
    'A trace that violates a property. For a temporal property it is a "lasso" (a prefix and a loop that repeats forever) or a finite prefix.',
  "dead data": "Variables and messages that can never matter again. Large searches remove them.",
  deadlock: "A state that has no step and is not declared `terminal`.",
  fairness:
    "The assumption that an action is eventually taken if it stays enabled (weak) or is enabled infinitely often (strong).",
  fingerprint:
    'A hash that stands for a state in the visited set. The "hash collision risk" bounds the probability that a collision hid a state.',
  inductive:
    'True initially, and preserved by every step from every state that satisfies it, even an unreachable one. A "counterexample to induction" is a state and a step that show otherwise.',
  invariant: "A condition that must hold in every reachable state.",
  lemma: "An invariant that is stated so that a proof can assume it. `prove` finds many lemmas itself.",
  progress: "In `prove`, a temporal property or the absence of deadlocks. It is claimed by name.",
  "proof attempt": "One try of `prove` to show the claims with the lemmas that it has so far.",
  rank: "A value that cannot fall forever, with which a proof shows that steps come to an end.",
  refinement: "The relation in which every behaviour of a model maps to a behaviour of a more abstract one.",
  sample:
    "In `prove`, a reachable state of a small instance, against which the search for lemmas tests its candidates.",
  strict: 'A check that fails on "advice" too. See `lockstep explain kinds of message`.',
  "temporal property": 'A condition on whole behaviours, such as "every request is eventually answered".',
  vacuous: "True for a trivial reason, like an implication whose premise is never true.",
  verdict:
    'The result of a check: it "holds", is "violated", or is "undecided". A model with a violation "fails". A command with an undecided check and no violation is "inconclusive", and exits with 3. What the user or the command leaves out is an "omission", and is printed under "left out".',
  // Conformance
  "assumed fault": "A fault that a log needs in order to conform, although no line shows it.",
  Byzantine: "Able to deviate from the protocol, for example by forging messages.",
  "conforms to": "Code or a log conforms to a model if the model allows each of its steps.",
  contract: "Postconditions that are checked after every step of the code.",
  delay:
    "In `explore`, the holding back of one step while other work goes on. The option `delays` bounds their number.",
  divergence: "The first step of the code that the model does not allow.",
  "explore scenario": "The object given to `explore`: the stores, nodes, faults and conditions of one search.",
  goal: "The progress that the code must make once faults stop.",
  handler:
    'In a definition with `system`, the function that performs one action on the real system. In a model, a "message handler" is an `on` declaration.',
  "held message": "A message that the code has received and not yet acted on. It is still in flight for the model.",
  "hidden action":
    "An action that sends nothing, sets no timer and changes no variable that is compared with the code.",
  history: "The invocations and responses of client operations.",
  "identifying sequence":
    "In the check of a `system`, a sequence of calls that tells a position from others that look the same.",
  key: "The entity that an event of a service's log is about, such as one order. Each key is checked against its own instance of the model.",
  lease: "A lock that expires.",
  linearizable:
    "A history is linearizable if each operation appears to take effect at one instant between its invocation and its response.",
  "lock-step": "The exhaustive comparison of code with a model: `lockstep compare`, or the `lockstep` function.",
  match: "The sequence of model actions that explains one step of the code.",
  mutant: 'A copy of a model or an implementation with one planted bug. It "survives" if the check still passes.',
  "named search": "One of the lock-step searches that a protocol lists in `searches`, each with its own bounds.",
  node: 'A running instance of an implementation. In `explore`, it is a function that stands for one process. Elsewhere, it may have several "roles", each a process type of the model.',
  object: "A sequential specification, such as a register or a queue, that defines linearizability.",
  operation:
    "In `explore`, a request or call that is run concurrently with each other one, and compared with their serial orders.",
  pair: "In a tour, a call at a position, together with the action that led there. Only `system.tours.pairs` counts these; other fields named `pairs` count product states or positions.",
  "pending call": "A call of a `system` whose outcome is unknown, and that may still take effect.",
  "polling cycle": "In `explore`, one firing of a repeating timer, with the steps that follow it.",
  protocol: "A definition that ties a model to its implementation, contract, goal and workload.",
  reading: "The time or a random value that a step receives as a field of its input.",
  rejection:
    "The negative answer of a service to a request or a connection. Despite its name, the option `refusals` counts rejected connections.",
  reordering:
    "An order of a log's events that departs from their times, or that swaps lines of one file with equal times.",
  request: "An input that asks the code to perform an action of the model.",
  schedule:
    "One order of the calls, answers, timers and faults of async code. A search tries those that the `explore` scenario allows, or only those with a bounded number of delays, each of which holds one step back.",
  "serial run": "A run in which operations follow one another. `explore` compares concurrent runs with these.",
  simulation:
    "Seeded runs of code in virtual time (`lockstep simulate`). The option `--simulate` is different: it takes random walks through a model.",
  "stand-in": "In `explore`, a replacement for a module that cannot run in a node, like a test runner's mock.",
  store:
    "In `explore`, an in-memory object that plays a service, or a private PostgreSQL or Redis server. It survives crashes.",
  tour: "A run of a `system` that `compare` steers towards untried pairs. Together, the tours make every call at every position that the system reaches.",
  "virtual time": "The clock of `explore` and `simulate`. It jumps to the next timer, so waiting takes no real time.",
  workload: "The behaviour of clients in a simulation or a cluster.",
};
