/** Diagnostic rules for semantic errors in a model: names, types, access to state, faults and properties. */
import type { Rule } from "./rule.ts";

export const semanticRules = {
  "abstract-type": {
    title: "A model's type has no definition",
    explanation:
      "A theory may declare a type without defining it, but a model must give a definition:\n\n    type Value = symmetric v[1..2]",
  },
  "ambiguous-case": {
    title: "Ambiguous constructor",
    explanation:
      "A constructor such as `Committed` may be a case of several types, for example Vote and Decision. The other side of `=` or `:=` usually determines the type. If it does not, add a type annotation:\n\n    let outcome: Decision = Committed",
  },
  "ambiguous-process": {
    title: "Field access on a value that may be one of several process types",
    explanation:
      "A sender declared `from Client | Server` may be of either type. You can compare it and send messages to it, but you cannot read its fields.",
  },
  "argument-count": {
    title: "Wrong number of arguments to a definition, constructor or action",
    explanation: "The error message lists the expected parameters.",
  },
  assumption: {
    title: "An assumption about the parameters is false",
    explanation:
      "`assume N > 1` states the parameter values for which the model is meaningful. Change the parameters (`--set N=3`) or the assumption.",
  },
  "constant-expected": {
    title: "Expected a constant expression",
    explanation:
      "Ranges, capacities, process counts, fault budgets and assumptions are evaluated before the search starts. They may use arithmetic on parameters, but cannot depend on the state.",
  },
  "correct-under-crashes": {
    title: "`correct` is not a state formula when processes can crash",
    explanation:
      "A process is correct if it never crashes, or eventually stays up forever. That cannot be determined from a single state. Use `up(p)` in an invariant, or `◇ □ up(p)` in a temporal property.",
  },
  "cyclic-use": {
    title: "Circular `use`",
    explanation:
      "`use` imports the theories and models of another file. A file cannot import itself, directly or through other files.",
  },
  "duplicate-name": {
    title: "A name is declared twice",
    explanation:
      "Names must be unique within their scope: variables, parameters, definitions and members in a model; fields and definitions in a process; fields in a record. A property cannot be named `deadlock`, and an action cannot have the name of a step of the environment, such as `tick`.",
  },
  "empty-type": {
    title: "A type has no values",
    explanation:
      "A range such as 1..N is empty when N = 0, so a variable of that type could not hold any value. The usual cause is a wrong parameter value.",
  },
  attacker: {
    title: "The network attacker is declared or used incorrectly",
    explanation:
      "`fault attacker` overhears messages and forges any that it can derive. `secrets` lists the types whose values it cannot guess, and `hashes` the types that it can compute from all their fields but not take apart. Both must be union types or named values. It needs a network with a buffer, has no budget, and cannot be combined with `fault byzantine` or `sent(…)`.\n\n    fault attacker { secrets: {Key, Nonce}, hashes: {Tag}, knows: {k2} }",
  },
  fresh: {
    title: "`fresh` is used outside a `pick`",
    explanation:
      "Drawing a fresh value changes the state, so it is a statement. The argument is the name of a declared type. The step is cut if all its values have been drawn.\n\n    pick n in fresh(Nonce)",
  },
  "fault-on-set": {
    title: "A loss or duplication fault applies to a `network set`",
    explanation:
      "A `network set` keeps every message forever, so `sent(…)` stays true once a message is sent. A message may already be delivered any number of times or never, so loss and duplication would add nothing. Remove the fault, restrict it to other messages, or carry these messages on another network.\n\n    network unordered capacity 4 overflow block\n    fault loss { total: 1 }",
  },
  "drops-replies": {
    title: "`dropsReplies` cannot apply here",
    explanation:
      "With `dropsReplies`, a crash drops the replies to the requests that the process sent before it. Each such reply must be sent with `reply` in the handler of its request, and be received by a handler. The setting cannot be used with rounds, or where the messages of code or of a log with crashes are compared with the model.\n\n    on Ask { reply Done }\n    fault crash { of: Client, total: 1, dropsReplies: {Done} }",
  },
  "field-storage": {
    title: "This kind of variable cannot be declared here",
    explanation:
      "A model declares `state` and `ghost` variables. A process declares `durable`, `volatile`, `shared` and `ghost` fields.",
  },
  "ghost-field": {
    title: "This field cannot be a ghost",
    explanation:
      "A field of a message can be a `ghost`, as in `message Sync { clock: Clock, ghost seen: Set<Event> }`. Like any ghost, it must not affect behaviour. It would do so on a synchronous network, on a `network set` with a capacity, in a message that an attacker overhears, and where duplicates wait in an `unordered` network whose room is limited. The fields of records and cases cannot be ghosts.",
  },
  "ghost-read": {
    title: "Code reads a ghost variable",
    explanation:
      "Ghost variables record history for use in properties, and do not exist in an implementation. If an action could read one, the protocol could not be implemented. A ghost can be read by properties, assertions and updates of ghosts. An `if`, `match`, `for` or call of a procedure can read ghosts too, if it does nothing but assert and update ghosts and its own locals. If the real system stores the value, declare it as `durable`, `volatile` or `state`.",
  },
  "ghost-update": {
    title: "An `after` does more than update ghosts",
    explanation:
      "An `after` records history and must leave the model's behaviours as they are. It can assign only to ghosts and to its own `var`s, and cannot send, choose, block, fail an assertion or call a procedure. In a variant, it cannot assign to a ghost of the base, because that would change what the base's properties mean.",
  },
  "goto-outside-task": {
    title: "`goto` outside a task",
    explanation: "`goto` jumps to a step of a `task`, so it is allowed only inside a task.",
  },
  handshake: {
    title: "A handshake is used as if it were an asynchronous message",
    explanation:
      "On a network with `capacity 0`, the receiver's handler runs at the end of the step that sends the message. A step can therefore send only one such message, to one receiver, and any reply must be sent in a separate step. The step belongs to the sender, so fairness, `enabled`, `taken` and scenarios must name the sending action. Code and logs cannot be checked against such a model, because each of their steps involves only one node.",
  },
  "in-flight-read": {
    title: "Code inspects the network",
    explanation:
      "No process can see which messages are in flight, so `inFlight`, `copies` and `incarnation` are not allowed in guards, statements, initial values or parameters, nor in a define that they use. Use it in invariants, temporal properties, `reachable`, `terminal`, `constraint`, mappings and scenarios. In code, keep what the process has sent and received in a field.",
  },
  "inbox-outside-round": {
    title: "Round handlers and message handlers are mixed",
    explanation:
      "On a synchronous network, read the previous round's messages with `inbox(M)` inside `on round k { … }`. On all other networks, messages are delivered one at a time to handlers: `on M from p { … }`.",
  },
  "initial-order": {
    title: "An initializer reads a variable that is not initialized yet",
    explanation:
      "`state` variables are initialized first, then durable and shared fields, then volatile fields, then ghosts, each group in declaration order. An initializer may read only variables that come earlier in this order.",
  },
  "large-set": {
    title: "A set over a large type needs a maximum size",
    explanation:
      "A set with up to 128 possible elements is stored as a bit set. For a larger element type, declare the maximum number of elements:\n\n    state seen: Set<Message, 4> = {}",
  },
  "match-cases": {
    title: "A `match` is not exhaustive, or has an unreachable arm",
    explanation:
      "Every value must match an arm, and every arm must be reachable. The first matching pattern is used, and `_` matches any value.",
  },
  "message-order": {
    title: "`before` requires `inFlight` and a `network fifo`",
    explanation:
      "`inFlight(A from p to q before B)` tests whether a channel holds an A somewhere ahead of a B. Only a `network fifo` keeps messages in order, and both messages must be on the same one. They share the channel, so `from` and `to` are written once, after the first message. `sent` and `copies` do not take `before`.",
  },
  "missing-field": {
    title: "A message is missing fields",
    explanation:
      "Every field of a message needs a value. `send Vote { term }` is short for `send Vote { term: term }`.",
  },
  "missing-initial": {
    title: "A field has no initial value",
    explanation:
      "Write `= e`, or `in S` to start with any element of a set. Only the state symbols of a theory are declared without an initial value.",
  },
  "missing-symbol": {
    title: "A `satisfies` or `refines` mapping is incomplete",
    explanation:
      "`satisfies` must map every type and state symbol of the theory, and `refines` must map every variable of the other model: `with { x = …, Process.field = … }`.",
  },
  "network-carries": {
    title: "A message is not assigned to exactly one network",
    explanation:
      "Each message type is carried by one network. If there are several networks, all but one must list their messages with `carries`; the remaining network carries the rest.",
  },
  "no-self": {
    title: "A process-only construct is used outside a process",
    explanation:
      "`self`, messages, handlers and tasks can be used only inside a process. Top-level actions do not belong to any process.",
  },
  "not-assignable": {
    title: "Invalid assignment target",
    explanation:
      "Only variables, fields, `var`s and their components can be assigned. `let` bindings, parameters and constants are immutable. Timers are changed with `start` and `stop`.",
  },
  "not-callable": {
    title: "The called value is not a function",
    explanation: "Only definitions, constructors with arguments and built-in functions can be called.",
  },
  "old-outside-step": {
    title: "`old` is used outside a step",
    explanation:
      "`old(e)` is the value of e before the step. An invariant or a definition refers to a single state, so it has no previous value. Use a `step invariant` for what holds of every step, or `reachable` for what holds of some step.",
  },
  "parameter-range": {
    title: "Invalid parameter value",
    explanation:
      "A parameter accepts the values of its declared type, or of the type of its default value: `param N: 1..9 = 3`.",
  },
  "private-field": {
    title: "Code accesses a field of another process",
    explanation:
      "In a distributed system, a process can see only its own fields and the messages that it receives. Send the value in a message. If the processes do share memory, write `shared` instead of `durable` or `volatile` (a shared field survives a crash), or `shared task` instead of `task`. Properties and ghosts may read any field.",
  },
  "property-form": {
    title: "This kind of property cannot be declared here",
    explanation:
      "A theory declares `axiom` and `step axiom`. A model declares `invariant`, `step invariant`, `property`, `reachable` and `possible`, and for a proof `lemma`, `step lemma` and `loop invariant`. `using` names invariants, step invariants and lemmas; `proves` can also name refinements, temporal properties, `deadlock` and `noModelError`. `decreases` follows one temporal property.",
  },
  recursion: {
    title: "Invalid recursion",
    explanation:
      "Types, parameters and procedures cannot be recursive. A definition can, if it declares its result type and is not a temporal formula.",
  },
  refinement: {
    title: "Invalid refinement",
    explanation:
      "`refines Other with { … }` defines each variable of Other in terms of this model's state. Other may have variables, actions and messages, but no tasks or faults, because the mapping could not define their state. Each of its process types must also exist in this model, with the same number of members.\n\n    refines TCommit with { ResourceManager.vote = vote }\n\nEach message of Other stands for the one of the same name in this model. Both must have the same fields, senders and receivers, and be on a `network set` without a capacity. No fault may forge or drop it.\n\nA process of Other that has no fields, assigns to nothing, and can send each of its messages at any time is a caller: it stands for any user. In this model it must be able to do the same, and may exchange no other messages. Other code cannot read its fields, or ask whether it is up, partitioned or enabled. For each message, it needs an action without a guard that only sends it:\n\n    action put(key in Key, server in Server) { send Put { key } to server }\n\nA model that includes Other stands for a system with this model in its place. So it may replace only callers, and its code may use only the messages of Other. Its faults, and its questions about faults and enabled actions, must be about its own processes.\n\nA parameter or type of this model replaces the one of the same name in Other. That is an error if Other may then allow more than its text says, as when a quorum is computed differently, or a type has wider fields or more members. Make the declarations agree, or state the replacement in the mapping, as in `Quorum = Quorum`.",
  },
  "reply-outside-handler": {
    title: "`reply` outside a message handler",
    explanation:
      "`reply M { … }` sends a message to the sender of the message being handled, so it is allowed only inside a handler.",
  },
  "restart-guard": {
    title: "`on restart` has a guard, or can block",
    explanation:
      "`on restart` runs at every restart; use `if` in its body for conditional effects. A false `require` or a `pick` from an empty set would prevent the restart, which gets a warning unless a search finds that a restart is always possible. Neither `on restart` nor `on round` can have a `bound`, because the fault budget and the network already limit how often they run.",
  },
  "return-value": {
    title: "Invalid `return`",
    explanation:
      "Only the operations of an object return a value. Procedures and actions may exit early with a bare `return`. A step of a task exits with `goto`.",
  },
  "sent-needs-set": {
    title: "`sent` requires a `network set`",
    explanation:
      "Only a `network set` keeps every message that was ever sent. On any network, a property can test for messages that are currently in flight with `inFlight`, which takes the same patterns. To record what was sent earlier, use a ghost variable.\n\n    invariant Fresh: not inFlight(Invalidate to cache) => cache.value = db.value",
  },
  "silence-not-checked": {
    title: "The silence of a Byzantine process is not checked",
    explanation:
      "If a model can observe that a message was not sent, as with `not sent(Veto)`, each state records what the Byzantine processes have forged. That is limited to 12 distinct forgeries, and to 6 of a type that only safety claims need. The record of one type can have at most 128 possible entries over all senders. Beyond these limits, `sent` is always true of a Byzantine sender, so a violation that needs its silence is missed. Use smaller types, receive the message in a handler, or state that this reading is intended:\n\n    invariant Backed: decided => forall r in Replica: byzantine(r) or sent(Ok from r)\n\n`enabled` of a handler or a round gets this warning too, because it counts every message that could be forged. Write out the condition with `sent` instead.\n\nSo does a check that passes only because `canReach` counts on a forged message, or because a Byzantine process accepts every handshake.",
  },
  "shadowed-name": {
    title: "A name shadows another declaration",
    explanation:
      "A name that hides another, such as a local with the name of a field, or a variable with the name of a case or a type, is easy to misread. So the language does not allow shadowing. Choose another name.",
  },
  "state-size": {
    title: "A variable is too large",
    explanation:
      "Every state reserves space for the largest value of each variable's type, so `Seq<0..9, 1000000>` adds a million numbers to every state. Such a large type is usually unintended, and a small model tends to find the same bugs.\n\n    state log: Seq<Entry, 4> = []",
  },
  "statement-expected": {
    title: "Expected a statement, found an expression",
    explanation: "A statement must have an effect, such as an assignment, a `send` or a procedure call.",
  },
  "frozen-name": {
    title: "A name keeps its value under `old` or a temporal operator",
    explanation:
      "A `let`, and an argument that is not a condition, is evaluated once. `old` and temporal operators do not evaluate it again, so `let t = x in t >= old(t)` would hold for every model. It is an error if an operand reads the state through such a name, unless the name is compared with its own expression, as in `let first = x in always x >= first`. A `define`, and a Bool argument of one, is read where it is used.\n\n    define waiting = phase = Waiting\n    property Served: waiting leadsto phase = Done\n    property Copied: always forall v in {x}: eventually y = v   // keeps a value on purpose",
  },
  "hidden-parameter": {
    title: "Two parameters with the same name have different values",
    explanation:
      "A model's own `param MaxTerm` hides that of a theory, but the theory's types and defines still use the theory's. A setting changes both only if they have the same default. Declare the parameter once, in the theory; `--set` and checks can set it there. If the two are unrelated, rename one. It is also an error if a setting of a theory's parameter names a type, a function or a structured value that both declare. It means the theory's.",
  },
  "misleading-text": {
    title: "A statement or an expression does not do what it seems to",
    explanation:
      "A part of the text would be ignored, which could hide a violation. Examples are a statement after `return`, and `old(p).x`, which reads the current `x`. The hint shows how to write each meaning.\n\n    old(p).term <= p.term      // no: both sides are the current term\n    old(p.term) <= p.term      // yes",
  },
  "sent-and-fault": {
    title: "`sent` does not follow a fault",
    explanation:
      "`sent` reads the whole `network set`. It sees messages from the other side of a partition, so a step that asks for them is not cut off. It does not see messages to a Byzantine process, which are discarded. Either can hide a violation. Test `not partitioned(self, sender)` in the same condition, name a correct receiver with `to`, or record what is sent in a field or a `ghost`.\n\n    action decide when exists p in Node: sent(Vote from p) and not partitioned(self, p) { … }",
  },
  "no-effect": {
    title: "A declaration, clause or setting has no effect",
    explanation:
      "The text is accepted, but the verdict is the same without it, so it may claim less than the file suggests. Remove it, or rewrite it as the hint says.\n\n    check small { N = 5, N = 2 } expect holds   // only N = 2 is checked",
  },
  "unclaimed-property": {
    title: "No check or proof claims a property",
    explanation:
      "Every `proof`, and every `check` other than `deep`, leaves the property out, so even `--all` passes if it is false. Add it to a `checks` or `proves` list, or add a check without a list. A check with `expect violates` claims only that violation.\n\n    check rest { } checks Forgotten expect holds",
  },
  "fixed-bound": {
    title: "A proof stops at a bound that no size is known to lift",
    explanation:
      "A proof says nothing about the steps that a `bound` or `constraint` cuts, or about runs that need more `fresh` values than a type has. If the limit is a parameter, every run is within one of its values. If it is a number, a bug just beyond it goes unnoticed. The same goes for `min(Max, 2)`, for a parameter that its type or an `assume` limits from above, and for any bound that large parameters are not shown to lift. Make the limit a parameter of its own. To prove one value only, set that parameter in the `proof`. If the real system has the limit, write it as a guard.\n\n    action deposit bound deposits < 2 { deposits += 1 }        // covers two deposits\n    action deposit bound deposits < Max { deposits += 1 }      // covers any number",
  },
  "bounded-progress": {
    title: "A proof of progress stops a fair action at a bound",
    explanation:
      "The proof covers every value of the bound, but in each of them the action stops in the end. The real system goes on, perhaps forever: two proposers that outbid each other decide nothing, although the last one wins for any `MaxBallot`. A `constraint` stops all actions. Remove the bound. If the real system has this limit, write it as a guard.\n\n    action retry when attempts < MaxAttempts { attempts += 1 }",
  },
  "only-lemmas": {
    title: "A proof claims lemmas, but no property",
    explanation:
      "`prove` claims a temporal property or `deadlock` only if `proves` or `--only` names it. This proof passes even if that property is false. Name the property, or name the lemmas if they are all that you want to prove.\n\n    proof default { } proves Ends",
  },
  "quorum-whole": {
    title: "It is not evident of what `isQuorum` needs a majority",
    explanation:
      "`isQuorum(S)` counts against the declared type of the elements of S. This set has no such type, combines different ones, or may have elements outside it. Name the whole, or declare the type.\n\n    isQuorum(east, Id)\n    define east: Set<Id> = {1, 2}",
  },
  "taken-position": {
    title: "This use of `taken` is not invariant under stuttering",
    explanation:
      "A stuttering step, which changes nothing, may be inserted anywhere in a behaviour, and must not affect whether a property holds. `taken` is therefore allowed only in forms where stuttering makes no difference.\n\n    ◇ (taken(commit) ∧ ready)      // such a step is eventually taken\n    □ (taken(commit) → ready)      // whenever it is taken\n    waiting until taken(commit)",
  },
  object: {
    title: "An object is not an executable sequential specification",
    explanation:
      "An `object` specifies the behaviour that clients expect. Each operation must depend only on the object's fields and its own arguments; `require` states when the operation is possible. When an object is used in a model, it cannot `pick`, and its ranges and capacities must be small.\n\n    history ops: Queue by Client with { Capacity = 2 }",
  },
  temporal: {
    title: "A temporal formula is used where a state formula is expected",
    explanation:
      "`□`, `◇`, `⇝`, `until` and `taken` describe whole behaviours, so use them in a `property`, or in an `axiom` of a theory. An invariant is a formula about a single state and needs no `□`.",
  },
  "temporal-size": {
    title: "A temporal formula expands to too many instances",
    explanation:
      "A quantifier over a temporal formula is expanded into one copy for each value, and so is `for each`. Quantify only over process members, small ranges and union types.\n\n    property Answered: ∀ c ∈ Client: □ (c.waiting → ◇ ¬c.waiting)",
  },
  "too-many-members": {
    title: "A process type or symmetric type has too many members",
    explanation: "Exhaustive search is practical only with a few processes. Most bugs appear with two to five.",
  },
  "type-arguments": {
    title: "Wrong type arguments",
    explanation:
      "The generic types are `Set<T>`, `Set<T, max>`, `Map<K, V>`, `Seq<T, max>`, `Bag<T, max>` and `Option<T>`.",
  },
  "type-mismatch": {
    title: "Mismatched types",
    explanation:
      "The type of every expression is inferred from its parts. The two operands of an operator must have compatible types, and so must a variable and the value assigned to it. Integer ranges may differ; they are checked when a value is stored.",
  },
  "uncounted-values": {
    title: "The values of a type cannot be enumerated",
    explanation:
      "The compiled engine enumerates a type by numbering its values. It cannot number a type that has few values but whose components have very many. An example is `exists x in T`, where T is a set of at most one subset of a 40-element type. Write the set of values that you need explicitly, or use `--engine interpreter`.\n\n    pick one in { s for s in subsets(Node) where len(s) = 2 }\n\nIt also enumerates every message that a Byzantine process can forge. A message can have about a million contents if a handler receives it, and about two billion if a round does. Use smaller types for the fields of a larger one.",
  },
  unfair: {
    title: "A fault is declared fair",
    explanation:
      "A crash, message loss, partition or pause is never required to happen, so it cannot be fair: behaviours without faults are valid too. Steps that recover from a fault may be fair.\n\n    fair weak restart, heal\n    fair strong deliver Vote for each from, to",
  },
  "unbounded-integer": {
    title: "An unbounded integer is stored in the state",
    explanation:
      "`Int` is meant for the parameters of definitions and procedures, whose values are never stored. Variables and message fields need a range, as in `state count: 0..9 = 0`, so that the state space is finite. Storing a value outside the range is reported as an error, with a trace.",
  },
  "unhandled-message": {
    title: "The receiver has no handler for a message",
    explanation:
      "Nothing would ever react to the message. On a `network set`, it needs no handler if `sent` reads it, or if the receiver is a caller, which has no state and stands for any user. To ignore it on purpose, write a handler with an empty body. A handler whose guard is false is not an error: the message waits until the guard holds.",
  },
  "unknown-action": {
    title: "Unknown action",
    explanation:
      "Refer to an action as `timeout`, `Server.timeout` or `Server.on Vote`. Fault and time steps are named `crash`, `restart`, `heal`, `tick` and so on.",
  },
  "unknown-case": {
    title: "A type has no such case",
    explanation: "The error message lists the cases of the type.",
  },
  "unknown-fault": {
    title: "Unknown fault",
    explanation:
      "The faults are crash, restart, loss, duplication, disconnect, partition, pause, drift, byzantine and attacker.",
  },
  "unknown-field": {
    title: "A record, message or process has no such field",
    explanation: "The error message lists the available fields.",
  },
  "unknown-name": {
    title: "Unknown name",
    explanation:
      "A name must be declared in the same file, before or after its use, or in a file imported with `use`. The fields of a process are in scope in that process's code.",
  },
  family: {
    title: "The configurations of a check family cannot be enumerated",
    explanation:
      "`check NAME for p in S where P { } expect …` runs once for each value of the parameter p. S and P may refer only to parameters, and each set may depend only on the parameters to its left. A family must have at least one member and at most 100,000 combinations of values.",
  },
  "unknown-parameter": {
    title: "Unknown parameter or fault setting",
    explanation:
      "`--set N=5` sets a `param` of the model or one that it uses from a theory, and `--fault crash.total=1` changes a fault budget. Each fault has its own settings, which the error message lists.",
  },
  unordered: {
    title: "An expression breaks the symmetry of interchangeable members",
    explanation:
      "The members of a process type or symmetric type are interchangeable unless the type is declared `ordered`. Naming a specific member, comparing members by order or using their indices would silently break that symmetry. Tuples can be compared by order only if all their components can.\n\n    process Node as n[0..N-1] ordered { … }",
  },
  include: {
    title: "An `include` cannot be expanded",
    explanation:
      "`include M as X` adds the declarations of the model M, under names that start with `X.`. M must be in the same file or in one that it uses, and must not include itself. X must differ from the includer's other names. In `with`, a parameter of M gets a value, a type stands for a type of the includer, and a process stands for a process of the includer.\n\n    include Log as Data with { Slots = 4, Entry = Record, Caller = Server }",
  },
  "omitted-fault": {
    title: "A component is checked without a fault that it has on its own",
    explanation:
      "An `include` does not bring the faults of the included model, because faults and their budgets describe a whole system. The verdict says nothing about a fault that the includer does not declare. To check it, declare it with the component's names:\n\n    fault restart { of: Data.Front, total: 1 }\n\nTo leave it out on purpose, declare it with `total: 0`.",
  },
  "omitted-claim": {
    title: "A safety claim of a component is invalid in its includer",
    explanation:
      "An `include` brings the axioms of the component's `satisfies`, and its temporal properties about safety. This one cannot be stated here, for example because it reads a field of a process that `with` replaces. Write it again in the includer, and accept the warning.",
  },
  "unchecked-size": {
    title: "No check of an implementation has the sizes at which a system uses it",
    explanation:
      "The system includes a specification, for which a loaded model is the implementation. That refinement is known only at the sizes of its `check` and `proof` declarations. An allocator that is right for two clients can be wrong for three. Add a check with the system's sizes to the implementation:\n\n    check three { Clients = 3 } expect holds",
  },
  variant: {
    title: "A variant changes a declaration that does not exist, or does not mark a change",
    explanation:
      '`model B from A` inherits all declarations of A except its checks and runs. Mark changes with `replace` or `remove`, and write new declarations as usual. To change a process, reopen it without `as`.\n\n    model B from A\n    process Server {\n      replace volatile votedFor: Option<Server> = None\n      remove apply because "there is no state machine here"\n    }',
  },
} as const satisfies Record<string, Rule>;
