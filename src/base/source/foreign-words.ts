/**
 * Hints for keywords from other languages (TLA+, Quint, Promela, TypeScript, …) that users type out of habit. The
 * parser and the type checker share these tables, because the context decides which of them rejects such a word.
 */
import type { Guidance } from "./diagnostic.ts";
import { replace } from "./fix.ts";
import { type Span, spanText } from "./text.ts";

const strings = "the language has no strings; list the values in a type: `type Phase = Idle | Busy`";
const range = "integer types need a range, such as `0..9`";
const initial =
  "give the initial value in the variable's declaration: `state x: 0..3 = 0`, or `in S` for any element of a set";
const parameter = "declare a constant as a parameter: `param N = 3`";
const variable = "declare a variable with `state x: 0..3 = 0`, or with `durable` or `volatile` inside a process";
const definition = "declare a definition with `define name(x: T) = …`";
const process = "declare processes with `process Node as n[1..3] { … }`";
const everyAction = "every `action` is automatically part of the next-state relation; there is no need to combine them";
const standard = "arithmetic, sets, sequences and maps are built in; `use` imports other .spec files";
const loop =
  "loop over a set with `for x in S { … }`; for a loop that waits between iterations, use a `task` with steps and `goto`";
const waiting =
  "to wait for a condition, use a guard (`action a when …`); to wait in the middle of the code, use a step of a `task`";
const awaiting = `a step cannot wait: \`send\` the request, and continue in the handler of its reply (\`on M { … }\`); ${waiting}`;

const resetting =
  "to reset a field, name its initial value with `define Start: T = …`, and write `= Start` in its declaration and `x := Start` in the code; a record field resets several values at once";
const timer =
  "a timer is a field of a process, `volatile timer t: 0..3`, and cannot be part of another type; for a timer per key, declare a process per key, `process Entry as e[1..2] { shared timer t: 0..3 }`, and write `start k.t` for k in Entry";

const fold = "write `fold(total = 0 for x in q: total + x)`: the initial value, the sequence, and the next value";

const foreignDeclarations: Readonly<Record<string, string>> = {
  init: initial,
  initial,
  initialize: initial,
  const: parameter,
  constant: parameter,
  constants: parameter,
  var: variable,
  variable,
  variables: variable,
  int: `${variable}; ${range}`,
  byte: `${variable}; ${range}`,
  enum: "write `type Kind = A | B`",
  datatype: "write `type Kind = A | B`",
  struct: "write `type Entry = { term: 0..3, value: Value }`",
  async: `remove \`async\`, because ${awaiting}`,
  module: "a file starts with `model Name`, without braces",
  machine: process,
  proctype: process,
  role: process,
  node: process,
  ordered: "put `ordered` after the members: `process Node as n[1..3] ordered { … }`",
  event: "declare a message with `message Name { field: T }`",
  mtype: "write `type Kind = A | B`, or `message Name { … }`",
  chan: "instead of channels, declare a network (`network fifo capacity 2 each`) and use `send M to p`",
  extends: standard,
  import: standard,
  instance: standard,
  next: everyAction,
  spec: everyAction,
  val: definition,
  def: definition,
  pure: definition,
  function: definition,
  fn: definition,
  fun: definition,
  operator: definition,
  recursive: "a `define` with a result type can call itself: `define f(n: Int): Int = …`",
  fairness: "write `fair weak a` or `fair strong a`",
  symmetry:
    "declare interchangeable values with `type Value = symmetric v[1..2]`; processes are symmetric unless declared `ordered`",
  safety: "write `invariant Name: …`",
  temporal: "write `property Name: …`",
  always: "write `invariant Name: …`, or `property Name: always …`",
  test: "declare a scenario with `run name { a; expect P }`",
};

const foreignStatements: Readonly<Record<string, string>> = {
  unchanged: "variables that an action does not assign keep their values",
  except: "write `m with { [k]: e }` for a map with one value changed, or assign `m[k] := e` in an action",
  nondet: "use `pick x in S` to choose any element of a set",
  either: "use `pick x in S` to choose between values, and separate actions to choose between effects",
  any: everyAction,
  all: "write statements one after another and put the condition in the guard (`action a when …`); for ∀, write `forall`",
  while: loop,
  do: loop,
  break:
    "a loop has no `break`; move it into a `procedure` and `return`, or guard its body with a `var`: `if not found { … }`",
  continue: "a loop has no `continue`; filter it with `for x in S where P`, or put the rest of its body in an `if`",
  skip: "write an empty block: `{ }`",
  await: awaiting,
  receive: "receive messages with a handler: `on M from p when … { … }`",
  elif: "write `else if`",
  elsif: "write `else if`",
  then: "an `if` statement takes blocks: `if c { … } else { … }`; `then` is used only in `if` expressions",
  atomic: "actions are always atomic",
  reset: resetting,
  clear: resetting,
};

const foreignTypes: Readonly<Record<string, string>> = {
  int: range,
  integer: range,
  nat: range,
  natural: range,
  uint: range,
  number: range,
  boolean: "write `Bool`",
  bool: "write `Bool`",
  string: strings,
  str: strings,
  text: strings,
  list: "write `Seq<T, max>`",
  array: "write `Seq<T, max>`, or `Map<K, V>`",
  vector: "write `Seq<T, max>`",
  queue: "write `Seq<T, max>`",
  dict: "write `Map<K, V>`, which has a value for every key",
  function: "write `Map<K, V>`, which has a value for every key",
  multiset: "write `Bag<T, max>`",
  timer,
};

const foreignValues: Readonly<Record<string, string>> = {
  initially: "in a property, write `initially(P)`, with parentheses",
  true: "write `True`",
  false: "write `False`",
  null: "for an optional value, use the type `Option<T>` with the values `None` and `Some(v)`",
  nil: "for an optional value, use the type `Option<T>` with the values `None` and `Some(v)`",
  cardinality: "write `len(S)`, or `count(x in S where …)`",
  size: "write `len(S)`, or `count(x in S where …)`",
  length: "write `len(q)`",
  subset: "write `subsets(S)`",
  powerset: "write `subsets(S)`",
  domain: "a map has a value for every key, so write the name of its key type",
  contains: "write `x in S`",
  oneof: "use `pick x in S` to choose any element of a set",
  append: "write `append e to q`",
  this: "write `self`",
  await: awaiting,
  fold,
  foldl: fold,
  foldleft: fold,
  foldseq: fold,
  reduce: fold,
  transitiveclosure: "write `closure(pairs)`",
  sender: "name the sender in the handler: `on M from p { … }`",
  all: "write `forall x in S: …` or `∀`",
  some: "write `exists x in S: …` or `∃`",
  any: "write `exists x in S: …` or `∃`",
  next: "there are no primed variables: `x := e` sets the next value, and `old(x)` is the value before the step",
};

const tables = {
  declaration: foreignDeclarations,
  statement: foreignStatements,
  type: foreignTypes,
  value: foreignValues,
};

/**
 * The hint for `word` where a declaration, statement, type or value was expected. Undefined if the word is not in the
 * tables.
 */
export function foreignWordHint(word: string, wanted: keyof typeof tables): string | undefined {
  const fairness = /^(?:WF|SF)_/.exec(word);
  if (fairness && wanted === "declaration")
    return "write `fair weak a` for `WF_x(a)` and `fair strong a` for `SF_x(a)`";
  const key = word.toLowerCase();
  const table = tables[wanted];
  return Object.hasOwn(table, key) ? table[key] : undefined;
}

/** One-word replacements: each of our words, with the space-separated foreign words that it replaces. */
const synonyms: Readonly<Record<keyof typeof tables, Readonly<Record<string, string>>>> = {
  declaration: {
    param: "const constant",
    state: "var variable",
    type: "enum datatype struct",
    model: "module",
    process: "machine role node",
    message: "event",
    define: "val def function fn fun operator",
    fair: "fairness",
    invariant: "safety",
    property: "temporal",
    run: "test",
  },
  statement: { "else if": "elif elsif", pick: "nondet" },
  type: { Bool: "bool boolean", Seq: "list array vector queue", Map: "dict function", Bag: "multiset" },
  value: {
    True: "true",
    False: "false",
    None: "null nil",
    len: "cardinality size length",
    subsets: "powerset",
    self: "this",
    forall: "all",
    exists: "some any",
  },
};

/** The hint for the word at `span`, with a fix if there is a one-word replacement. */
export function foreignWordGuidance(span: Span, wanted: keyof typeof tables): Guidance | undefined {
  const word = spanText(span);
  const hint = foreignWordHint(word, wanted);
  if (hint === undefined) return undefined;
  const [ours] =
    Object.entries(synonyms[wanted]).find(([, others]) => others.split(" ").includes(word.toLowerCase())) ?? [];
  return ours === undefined ? { hint } : { hint, fix: replace(span, ours) };
}
