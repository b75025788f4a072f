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
    len(collection) # How many items a set, sequence, map or bag has.
    min(a, b) # The least of several integers, or of a set that is not empty.
    max(a, b) # The greatest of several integers, or of a set that is not empty.
    abs(n) # The absolute value.
    subsets(set) # The set of all subsets.
    isQuorum(set) # Whether the set has more than half of its type's values, or of a second set's.
    index(member) # The number in the name of a member of an ordered type.
    head(sequence) # The first item.
    last(sequence) # The last item.
    tail(sequence) # All items but the first.
    toSet(sequence) # The set of the items of a sequence or a bag.
    indexOf(sequence, item) # The first place of the item, counted from 1.
    bitAnd(a, b) # The bits that both have.
    bitOr(a, b) # The bits that either has.
    bitXor(a, b) # The bits in which they differ.
    old(e) # The value before the step.
    up(p) # Whether the process is not down. Of a set: those that are up.
    paused(p) # Whether the process is paused. Of a set: those that are.
    byzantine(p) # Whether the process is byzantine. Of a set: those that are.
    correct(p) # Whether the process is not byzantine. Of a set: those that are not.
    partitioned(p, q) # Whether a partition separates the two; without arguments, whether one stands.
    running(timer) # Started, and above 0.
    expired(timer) # Started, and at 0.
    inbox(Message) # In a round: for each sender, what it sent in the round before, if anything.
    idle(history, client) # Whether the client has no operation open.
    linearizable(history) # Whether one order of the operations explains every answer so far.
    taken(action) # Whether the step is one of this action.
    enabled(action) # Whether some branch of the action completes now.
    canReach(P) # Whether some way leads from this state to one where P holds.
    inFlight(Message) # Whether such a message is in the network now. Fields, \`from\` and \`to\` narrow it.`,
  ),
  bool: table("type", "Bool # True or False."),
  types: table(
    "type",
    `
    Int # Any integer: for what is passed on, and never stored.
    Option<T> # None, or Some(value).
    Set<T> # A set. Where T has more than 128 values: Set<T, max>.
    Seq<T, max> # A sequence of at most max items, counted from 1.
    Bag<T, max> # A multiset of at most max items.
    Map<K, V> # A value for every key.`,
  ),
  options: table("case", "None # The option that holds nothing.\nSome(value) # The option that holds this value."),
  value: table("field", "value # What the option holds; a model error of None."),
  wildcard: table("local", "_ # Fits anything."),
  self: table("local", "self # The process whose code runs."),
  msg: table("local", "msg # The fields of the message at hand."),
  round: table("variable", "round # The number of the next round to run."),
  done: table("step", "done # Where a task stands after its last step."),
  deadlock: table("property", "deadlock # A state that is not terminal, and in which nothing can happen."),
  ways: table("param", "ways = N # How many explanations of the history a state has room for."),
  ends: table("local", "from # The sender.\nto # The receiver."),
  model: table("action", "model # All steps but those of faults: somebody goes on as long as anybody can."),
  steps: table(
    "action",
    `
    tick # Counts all running timers down by one.
    round # Every process runs its handler of the next round.
    restart # Brings a crashed process back.
    heal # Ends the partition.
    resume # Lets a paused process go on.`,
  ),
  faults: table(
    "action",
    `
    crash # A process goes down, and loses what is volatile.
    restart # Crash and restart in one step.
    loss # A message in flight disappears.
    duplication # A message in flight is doubled.
    partition # The processes split in two sides, between which nothing is delivered.
    pause # A process takes no steps until it resumes.
    drift # A tick that some processes miss.
    byzantine # Some processes may send anything, at any time.`,
  ),
  budgets: table(
    "param",
    `
    total: N # How often the fault may happen; 0 takes it out of the model.
    atOnce: N # How many processes it may befall at a time.
    of: P # The processes, or the messages, that it may befall.
    restart: False # Whether crashed processes come back.
    who: {p} # Exactly these are byzantine.
    forges: {M} # The messages that may be forged.`,
  ),
};

/** Each line here has an extra first column: the words that it describes. */
const keywords = `
  use # use "other.spec" # Brings in the theories and models of another file; "lockstep/…" are the package's.
  model # model Name # A state machine. With \`from Base\`: that model after some edits.
  theory # theory Name # Declares symbols, and says what must hold of them.
  cites # cites "title", "place" # Where this comes from.
  param # param N = 3 # A constant that a check or --set can change.
  assume # assume N > 1 # For which values of its parameters the model means anything.
  type # type Name = … # A finite type. Its name is also the set of its values.
  symmetric # symmetric v[1..2] # Named values that are interchangeable.
  ordered # n[1..3] ordered # The members differ: they can be named, compared and counted.
  message # message M { field: T } from A to B # A kind of message.
  network # network unordered capacity 2 # How messages travel.
  unordered # network unordered # Any message in flight may be delivered next.
  fifo # network fifo # A queue for each sender and receiver.
  set # network set # What was sent stays; receiving removes nothing.
  synchronous rounds # network synchronous rounds K # One step runs every process; what is sent arrives in the next round.
  capacity # capacity N # How many messages may be in flight; with 0 each is a handshake.
  each # capacity N each · fair … for each x # Separately for each message and channel, or for each value of x.
  overflow drop block # overflow drop | block | bound # When a message does not fit: it is lost, the sender waits, or the step is cut.
  carries # carries M, … # The messages that travel on this network.
  state # state x: T = e # A variable of the whole model.
  ghost # ghost x: T = e # Remembered for properties; code can't read it.
  durable # durable x: T = e # A field that survives a crash.
  volatile # volatile x: T = e # A field that starts anew after a crash.
  shared # shared x: T = e # Other processes may read and change it. It replaces \`durable\` or \`volatile\`, and survives a crash.
  timer # volatile timer t: 0..K # Holds a number of ticks, or is stopped.
  process # process P as p[1..N] { … } # A kind of process, with its fields and its code.
  as # process P as p · fair weak (a | b) as Name # What the members, or the group, are called.
  on # on M from p when … { … } # Runs when such a message is delivered; also \`on restart\` and \`on round\`.
  action # action a(x in S) when … { … } # An atomic step, for each value of its parameters.
  urgent # urgent action a … # No time passes while it is enabled.
  when # when P # Only where P holds.
  bound # bound P · overflow bound # Limits what is explored: a step beyond it is cut, which is no deadlock.
  task # task t { step a { … } … } # Code that waits between its steps.
  step # step a { … } · step invariant I: P # An atomic part of a task; or a claim about every step that changes something.
  goto # goto step # Ends this step; the task goes on at that one.
  procedure # procedure f(x: T) { … } # Statements with a name. It does not recurse.
  define # define f(x: T) = e # An expression with a name. It does not recurse.
  fault # fault crash { total: 1 } # What the environment may do, and how often.
  fair weak # fair weak action # What stays enabled is taken at last.
  strong # fair strong action # What is enabled again and again is taken at last.
  satisfies # satisfies Theory with { symbol = e } # The theory's axioms become properties of this model.
  refines # refines Model with { x = e } # Each step is one of that model, or changes nothing there.
  only # only { Axiom, … } # Just these axioms.
  except # except Axiom because "…" # Leaves an axiom out.
  because # because "…" # The reason, which every verdict repeats.
  axiom # axiom Name: P # What every model of this theory must keep.
  invariant # invariant Name: P # Holds in every reachable state.
  property # property Name: ◇ P # Holds of every fair behaviour.
  reachable # reachable Name: P # Holds in some reachable state.
  possible # possible Name: ◇ P # Holds of some fair behaviour.
  terminal # terminal when P # Stopping here is no deadlock.
  constraint # constraint P # The search does not go on from states outside P.
  initially # initially P # Only initial states in which P holds.
  object op # object O { state … op f(x: T): U { … } } # What clients believe they use, one operation after the other.
  history by # history h: Object by Client # Whose operations on the object count.
  invoke # invoke h.op(x) # The client asks for an operation.
  respond # respond h with e # The client is answered.
  check # check name { N = 3 } expect holds # A configuration, and what should come of it.
  checks # checks P, Q # Looks at these properties only.
  expect # expect … # What a check should find, or what holds at this point of a scenario.
  holds # expect holds # Nothing is violated.
  deadlocks # expect deadlocks # A deadlock is found.
  violates # expect violates A or B # At least one of these is violated.
  states transitions # expect states N, transitions M # The search counts exactly so many.
  run # run name { … } # A scenario: these steps are possible, in this order.
  disabled # expect disabled step # This step is not possible now.
  deliver # deliver M # A message in flight is received.
  lose duplicate # lose M · duplicate M # A message in flight disappears, or is doubled.
  forge # forge M { … } from p to q # A byzantine process makes up a message.
  replace # replace declaration # Stands where the base's declaration of that name stood.
  remove # remove x from set · remove name because "…" # Takes out an item; in a variant, a declaration of the base.
  send # send M { field: e } to p # To one process, or to each of a set.
  broadcast # broadcast M { field: e } # To all receivers but self.
  reply # reply M { field: e } # To the sender of the message at hand.
  sent # sent(M { field: e } from p to q) # Whether such a message was ever sent, on a \`network set\`.
  inFlight # inFlight(M { field: e } from p to q) # Whether such a message is in the network now, on any network. For properties only.
  from to # from … to … # Where something comes from, and where it goes.
  insert into # insert x into set # Adds an item to a set or a bag.
  append # append x to sequence # Adds an item at the end.
  start stop # start timer at ticks · stop timer # Sets a timer; without \`at\`, to its largest value.
  require # require P # Where P is false, this branch does not exist.
  assert # assert P, "why" # A violation where P is false.
  return # return # Leaves the code at hand; an operation says its result.
  let # let x = e # A name for a value, to the end of the block.
  pick # pick x in S where P # One branch for each such value.
  for where # for x in S where P # For each value of S of which P holds.
  if then else # if P then a else b · if P { … } else { … } # One of two values, or of two blocks.
  match # match e { Some(x): a, _: b } # The first arm whose pattern fits.
  with # r with { field: e } # A copy with these changes; behind a declaration or a step, what its names stand for.
  is # e is Case # Whether the value is of this case.
  at # p at step · start timer at ticks # Where a task stands, or where a timer starts.
  count # count(x in S where P) # How many there are.
  sum # sum(e for x in S) # The sum; equal values count as often as they occur.
  choose # choose x in S where P # The first such value; of an unordered type there must be just one.
  True False # Bool # A truth value.
  forall # forall x in S: P · ∀ # P holds of every value of S.
  exists # exists x in S: P · ∃ # P holds of some value of S.
  and or not # P and Q · ∧ · P or Q · ∨ · not P · ¬ # Evaluated from left to right, and no further than needed.
  => # P => Q · → # If P, then Q.
  <=> # P <=> Q · ≡ # Both or neither.
  in notin # x in S · ∈ · x notin S · ∉ # Whether x is an item of S; behind a new name, what it ranges over.
  subset # A subset B · ⊆ # Every item of A is in B.
  union # A union B · ∪ # What is in either.
  intersect # A intersect B · ∩ # What is in both.
  minus # A minus B · ∖ # What is in A and not in B.
  = != # a = b · a != b · ≠ # Whether two values of one type are equal. Assignment is \`:=\`.
  < <= > >= # a < b · a <= b · ≤ · a > b · a >= b · ≥ # Compares integers, or members of an ordered type.
  .. # low..high # The integers from low to high, both included: a type, or a set.
  + - * # a + b · a - b · a * b # Integer arithmetic; \`+\` also joins two sequences.
  := += -= # x := e · x += e · x -= e # Assigns a variable, or a part of one.
  div mod # a div b · a mod b # Euclidean: the remainder is never negative.
  always # always P · □ # From now on.
  eventually # eventually P · ◇ # Now or later.
  leadsto # P leadsto Q · ⇝ # Whenever P holds, Q does then or later.
  until # P until Q # Q comes to hold, and P holds before that.`;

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
