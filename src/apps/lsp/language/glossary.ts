/**
 * Hover and `explain` texts for keywords and built-in names. Each table line has the syntax, then ` # `, then the
 * description.
 */
import type { SpecSymbols, SymbolRole } from "./symbols.ts";

const linesOf = (text: string) =>
  text
    .trim()
    .split("\n")
    .map((line) => line.trim().split(" # ") as [string, string, string]);

const table = (role: SymbolRole, text: string): SpecSymbols =>
  linesOf(text).map(([usage, doc]) => ({ name: usage.replace(/\W.*/, ""), role, usage, doc }));

export const builtIn = {
  functions: table(
    "define",
    `
    len(collection) # The number of items in a set, sequence, map or bag.
    count(collection) # The number of items in a set, sequence or bag.
    sum(set) # The sum of a set of integers.
    min(a, b) # The smallest of several integers, of a non-empty set, or of \`e for x in S\`.
    max(a, b) # The largest of several integers, of a non-empty set, or of \`e for x in S\`.
    abs(n) # The absolute value.
    subsets(set) # The set of all subsets.
    isQuorum(set) # Whether the set contains more than half the values of its type, or of a second set, which a computed set of integers should get.
    index(member) # The number in the name of a member of an ordered type.
    head(sequence) # The first item.
    last(sequence) # The last item.
    tail(sequence) # All items but the first.
    toSet(sequence) # The set of the items of a sequence or a bag.
    indexOf(sequence, item) # The position of the first occurrence of the item, starting at 1.
    bitAnd(a, b) # Bitwise AND.
    bitOr(a, b) # Bitwise OR.
    bitXor(a, b) # Bitwise exclusive OR.
    old(e) # The value before the step. In a loop invariant or an \`after\`, the value when the loop or the target starts.
    up(p) # Whether the process is up (not crashed). For a set, the members that are up.
    paused(p) # Whether the process is paused. For a set, the members that are paused.
    byzantine(p) # Whether the process is Byzantine. For a set, the Byzantine members.
    correct(p) # Whether the process is not Byzantine. For a set, the correct members.
    partitioned(p, q) # Whether a partition separates the two processes. Without arguments, whether there is a partition.
    running(timer) # Whether the timer is started and above 0.
    expired(timer) # Whether the timer is started and has reached 0.
    inbox(Message) # In a round handler: the message that each sender sent in the previous round, if any.
    idle(history, client) # Whether the client has no pending operation.
    linearizable(history) # Whether some sequential order of the operations explains every response so far.
    taken(action) # Whether the current step is an instance of this action.
    enabled(action) # Whether some branch of the action can complete in this state.
    canReach(P) # Whether some path leads from this state to a state in which P holds.
    initially(P) # In a property: P holds at the start of the behaviour.
    closure(pairs) # The transitive closure: the pairs (a, b) such that a path of one or more pairs leads from a to b.
    fresh(Type) # In \`pick n in fresh(Type)\`: the values that were never drawn. The step is cut if there are none.
    known(value) # Whether the attacker can derive the value. Allowed wherever a ghost is.
    inFlight(Message) # Whether a matching message is in flight. Filter by fields, \`from\` and \`to\`.
    copies(Message) # The number of matching messages in flight, including duplicates. Filter by fields, \`from\` and \`to\`.
    incarnation(p) # The number that dropsReplies gives the requests of the process until its next crash. Only for properties.`,
  ),
  bool: table("type", "Bool # True or False."),
  types: table(
    "type",
    `
    Int # An unbounded integer, for values that are passed around but never stored in the state.
    Option<T> # None, or Some(value).
    Set<T> # A set. If T has more than 128 values, give a maximum size: Set<T, max>.
    Seq<T, max> # A sequence of at most max items, indexed from 1.
    Bag<T, max> # A multiset of at most max items.
    Map<K, V> # A total map, with a value for every key.`,
  ),
  options: table("case", "None # The empty option.\nSome(value) # An option that contains this value."),
  value: table("field", "value # The content of an option. Reading it from None is a model error."),
  wildcard: table("local", "_ # A pattern that matches anything."),
  self: table("local", "self # The process that is executing."),
  msg: table("local", "msg # The message being handled."),
  round: table("variable", "round # The number of the next round to run."),
  done: table("step", "done # The position of a task after its last step."),
  deadlock: table("property", "deadlock # A non-terminal state in which no step is enabled."),
  noModelError: table("property", "noModelError # The claim that no reachable step has a model error."),
  any: table("param", "any # As the `total` or `atOnce` of a fault: no limit."),
  ways: table(
    "param",
    "ways = N # The maximum number of candidate linearizations of the history that a state can store.",
  ),
  ends: table("local", "from # The sender.\nto # The receiver."),
  fairTargets: table(
    "action",
    `
    model # All steps except faults. As a fairness target: some step is taken as long as any is enabled.
    deliver # As a fairness target: the delivery of each message type, for each sender and receiver.
    `,
  ),
  steps: table(
    "action",
    `
    tick # Decrements every running timer.
    round # Every process runs its handler for the next round.
    restart # Restarts a crashed process.
    heal # Ends the partition.
    resume # Resumes a paused process.`,
  ),
  faults: table(
    "action",
    `
    crash # A process goes down and loses its volatile fields.
    restart # Crash and restart in one step.
    loss # A message in flight is lost.
    duplication # A message in flight is duplicated.
    disconnect # The messages in flight between two processes are lost, and each of the two then runs \`on disconnect\`.
    partition # The processes split into two groups, and no message is delivered between them. With partial: True, other processes can still reach both.
    pause # A process takes no steps until it resumes.
    drift # A clock tick that some processes miss.
    attacker # Overhears messages, and forges any that it can derive from them.
    byzantine # Some processes may send arbitrary messages at any time.`,
  ),
  budgets: table(
    "param",
    `
    total: N # The maximum number of occurrences of the fault; 0 disables it.
    atOnce: N # The maximum number of processes affected at the same time.
    of: P # The processes or messages that the fault can affect.
    restart: False # Whether crashed processes can restart.
    partial: True # Whether a partition can leave processes that reach both of its sides, so that single links fail.
    dropsReplies: True # Whether a crash drops the replies to earlier requests of the process; or a set of such replies.
    who: {p} # Exactly these processes are Byzantine; or only these can crash, restart, pause or drift.
    secrets: {T} # The types whose values the attacker cannot guess.
    hashes: {T} # The types that the attacker can compute from all their fields, but not take apart.
    knows: {v} # The secret values that the attacker knows from the start.
    memory: N # How many values the attacker can remember of a type with more than 128 values.
    active: False # Whether there is an attacker.
    forges: {M} # The only messages that a Byzantine process sends.`,
  ),
};

/** Each line here has an extra first column: the words that it describes. */
const keywords = `
  use # use "other.spec" # Imports the theories and models of another file, and the definitions and types of its theories. Paths that start with "lockstep/" name bundled files.
  model # model Name # Declares a state machine. With \`from Base\`, it is a variant of Base with some edits.
  theory # theory Name # Declares symbols and the axioms that they must satisfy.
  cites # cites "title", "place" # Cites the source of a declaration.
  param # param N = 3 # A constant that a check or --set can override.
  assume # assume N > 1 # Restricts the parameter values for which the model is valid.
  type # type Name = … # A finite type. Its name is also the set of its values.
  symmetric # symmetric v[1..2] # Named values that are interchangeable.
  ordered # n[1..3] ordered # The members are distinguishable: they can be named, compared and numbered.
  message # message M { field: T } from A to B # Declares a message type.
  network # network unordered capacity 2 # Declares how messages are delivered.
  unordered # network unordered # Any message in flight may be delivered next.
  fifo # network fifo # Messages are delivered in order for each sender and receiver.
  set # network set # Sent messages stay in the network; receiving does not remove them.
  synchronous rounds # network synchronous rounds K # Each step runs every process, and messages arrive in the next round.
  capacity # capacity N # The maximum number of messages in flight. With 0, every send is a rendezvous.
  each # capacity N each · fair … for each x # Applies separately to each message type and channel, or to each value of x.
  overflow drop block # overflow drop | block | bound # What happens when the network is full: the message is lost, the sender blocks, or the step is pruned.
  carries # carries M, … # The message types that use this network.
  state # state x: T = e # A global variable.
  ghost # ghost x: T = e # A variable or a field of a message for properties and assertions, on which no behaviour can depend.
  durable # durable x: T = e # A field that survives a crash.
  volatile # volatile x: T = e # A field that is reset to its initial value by a crash.
  shared # shared x: T = e # A field that other processes may read and write, even while its owner is down or partitioned from them. It replaces \`durable\` or \`volatile\`, and survives a crash.
  timer # volatile timer t: 0..K # Holds a number of ticks, or is stopped.
  optional # durable optional x: T = e # A field that an implementation need not expose.
  process # process P as p[1..N] { … } # Declares a process type with its fields and code.
  as # process P as p · fair weak (a | b) as Name # Names the members of a process type, or a group of actions.
  on # on M from p when … { … } # A handler that runs when a matching message is delivered. See also \`on restart\` and \`on round\`.
  action # action a(x in S) when … { … } # An atomic step, with one instance for each value of its parameters.
  urgent # urgent action a … # Time does not advance while the action is enabled.
  when # when P # A guard: the step is enabled only if P holds.
  bound # bound P · overflow bound # Limits the search. A step that exceeds the bound is pruned, which does not count as a deadlock.
  task # task t { step a { … } … } # Sequential code made of atomic steps, between which other steps can interleave.
  step # step a { … } · step invariant I: P # An atomic part of a task; or an invariant over every step that changes the state.
  goto # goto step # Ends this step and continues the task at the named step.
  procedure # procedure f(x: T) { … } # A named block of statements. It cannot be recursive.
  define # define f(x: T) = e # A named expression. With a result type, it can be recursive.
  fault # fault crash { total: 1 } # Declares a fault that the environment can inject, and its budget.
  fair weak # fair weak action # Weak fairness: an action that stays enabled is eventually taken.
  strong # fair strong action # Strong fairness: an action that is enabled infinitely often is eventually taken.
  include # include Model as X with { Param = e } # Adds a copy of another model as a component. Its names are X.name.
  satisfies # satisfies Theory with { symbol = e } # The theory's axioms become properties of this model.
  refines # refines Model with { x = e } # Every step maps to a step of that model, or leaves its state unchanged.
  only # only { Axiom, … } # Claims only these axioms.
  except # except Axiom because "…" # Excludes an axiom.
  because # because "…" # Gives the reason, which is repeated in every verdict.
  axiom # axiom Name: P # A property that every model of this theory must satisfy.
  invariant # invariant Name: P # Holds in every reachable state.
  lemma # lemma Name using A, B: P # An invariant that exists for a proof. With \`step\`, a step invariant.
  using # using A, B # The invariants and lemmas that the proof of this claim assumes.
  loop # loop invariant Name in target for i: P # Holds before each iteration of that loop, and after it.
  after # after target { … } # Updates ghosts when the body of an action, procedure or handler ends.
  proof # proof name { crash.total = any } # The settings and claims of a proof for all sizes.
  proves # proves A, B · proves A using L decreases e # The properties that a proof claims.
  decreases # proves A decreases e, … # The ranks for the proof of a temporal property: values that cannot fall forever.
  property # property Name: ◇ P # Holds in every fair behaviour.
  reachable # reachable Name: P # Holds in some reachable state or, if P uses old, for some step.
  possible # possible Name: ◇ P # Holds in some fair behaviour.
  terminal # terminal when P # A state that satisfies P is a valid end state, not a deadlock.
  constraint # constraint P # The search does not expand states that violate P.
  initially # initially P # Restricts the initial states to those that satisfy P.
  object op # object O { state … op f(x: T): U { … } } # The sequential specification of the object that clients use.
  history by # history h: Object by Client # Records the operations that these clients perform on the object.
  invoke # invoke h.op(x) # Records the invocation of an operation.
  respond # respond h with e # Records the response to the client's pending operation.
  check # check name { N = 3 } expect holds # A configuration and its expected verdict.
  checks # checks P, Q # Checks only these properties.
  expect # expect … # The expected verdict of a check, or an assertion at this point of a scenario.
  holds # expect holds # No property is violated.
  deadlocks # expect deadlocks # A deadlock is found.
  violates # expect violates A or B # At least one of these properties is violated.
  states transitions # expect states N, transitions M # The exact number of states or transitions that the search must find.
  run # run name { … } # A scenario: these steps must be possible, in this order. \`run name in bug { … }\` uses the settings of \`check bug\`.
  disabled # expect disabled step # The step must be disabled at this point.
  deliver # deliver M # Delivers a message that is in flight. \`fair weak deliver\` alone covers every message type.
  lose duplicate # lose M · duplicate M # Loses or duplicates a message that is in flight.
  forge # forge M { … } from p to q # A Byzantine process or the attacker forges a message.
  replace # replace declaration # In a variant, replaces the base's declaration of the same name.
  remove # remove x from set · remove name because "…" # Removes an item from a collection; in a variant, removes a declaration of the base.
  send # send M { field: e } to p # Sends a message to one process, or to each process in a set.
  broadcast # broadcast M { field: e } # Sends a message to all its possible receivers except self.
  reply # reply M { field: e } # Sends a message to the sender of the message being handled.
  sent # sent(M { field: e } from p to q) # Whether a matching message was ever sent. Requires a \`network set\`.
  inFlight # inFlight(M { field: e } from p to q) # Whether a matching message is in flight, on any network. Allowed only in properties.
  before # inFlight(A from p to q before B) # Whether a channel of a \`network fifo\` holds an A somewhere ahead of a B.
  from to # from … to … # The source and the destination.
  insert into # insert x into set # Adds an item to a set or a bag.
  append # append x to sequence # Adds an item at the end.
  start stop # start timer at ticks · stop timer # Starts or stops a timer. Without \`at\`, it starts at its largest value.
  require # require P # Discards this branch of the step if P is false.
  assert # assert P, "why" # Reports a violation if P is false.
  return # return # Exits the current code; in an operation, it also gives the result.
  let # let x = e · let x = e in body # Binds a name until the end of the block, or in an expression.
  var # var x = e # Declares a local that can be assigned. It is not part of the state.
  fold # fold(total = 0 for x in q: total + x) # Computes a value from the items of a sequence, from first to last.
  pick # pick x in S where P # Nondeterministic choice, with one branch for each matching value.
  for where # for x in S where P # Iterates over the values of S that satisfy P.
  if then else # if P then a else b · if P { … } else { … } # A conditional expression or statement.
  match # match e { Some(x): a, _: b } # Selects the first arm whose pattern matches.
  with # r with { field: e } # A copy of a record with these fields changed. After a declaration or a step, it binds names to values.
  is # e is Case # Whether the value is this case of its type.
  at # p at step · start timer at ticks # Tests which step a task is at, or gives a timer's start value.
  count # count(x in S where P) # The number of values that satisfy P.
  sum # sum(e for x in S) # The sum of e over S. Equal values are each counted.
  choose # choose x in S where P # The first value that satisfies P. For an unordered type, there must be exactly one.
  True False # Bool # A Boolean literal.
  forall # forall x in S: P · ∀ # P holds for every value of S.
  exists # exists x in S: P · ∃ # P holds for some value of S.
  and or not # P and Q · ∧ · P or Q · ∨ · not P · ¬ # Boolean operators, evaluated left to right with short-circuiting.
  => # P => Q · → # If P, then Q.
  <=> # P <=> Q · ≡ # P if and only if Q.
  in notin # x in S · ∈ · x notin S · ∉ # Whether x is an element of S. After a new name, \`in\` gives its domain.
  subset # A subset B · ⊆ # Every item of A is in B.
  union # A union B · ∪ # The items in A or B.
  intersect # A intersect B · ∩ # The items in both A and B.
  minus # A minus B · ∖ # The items in A but not in B.
  = != # a = b · a != b · ≠ # Whether two values of one type are equal. Assignment is \`:=\`.
  < <= > >= # a < b · a <= b · ≤ · a > b · a >= b · ≥ # Compares integers, or members of an ordered type.
  .. # low..high # The integers from low to high inclusive, as a type or a set.
  + - * # a + b · a - b · a * b # Integer arithmetic. \`+\` also concatenates sequences.
  := += -= # x := e · x += e · x -= e # Assigns to a variable or to a part of one.
  div mod # a div b · a mod b # Euclidean division: the remainder is never negative.
  always # always P · □ # P holds in this state and in all later states.
  eventually # eventually P · ◇ # P holds in this state or in some later state.
  leadsto # P leadsto Q · ⇝ # Whenever P holds, Q holds then or later.
  until # P until Q # Q eventually holds, and P holds in every state before that.`;

export const keywordEntries = new Map<string, { readonly usage?: string; readonly doc?: string }>([
  ...[...builtIn.faults, ...builtIn.steps].map((symbol) => [symbol.name, symbol] as const),
  ...linesOf(keywords).flatMap(([words, usage, doc]) =>
    words.split(" ").map((word) => [word, { usage, doc }] as const),
  ),
]);

/** Every keyword, operator and built-in name that has an entry. */
export const languageWords = (): readonly string[] => [
  ...new Set([
    ...keywordEntries.keys(),
    ...Object.values(builtIn).flatMap((symbols) => symbols.map(({ name }) => name)),
  ]),
];

/** Returns the syntax and description of each meaning of a keyword or built-in name. */
export function meaningsOf(word: string): readonly { readonly usage: string; readonly doc: string }[] {
  const symbols = Object.values(builtIn)
    .flat()
    .filter(({ name }) => name === word);
  return [...new Set([keywordEntries.get(word), ...symbols])].flatMap((one) =>
    one?.usage && one.doc ? { usage: one.usage, doc: one.doc } : [],
  );
}
