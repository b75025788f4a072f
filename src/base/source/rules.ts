/**
 * Every rule that a diagnostic can name, with what `explain RULE` says about it. Ids are readable words, stable between
 * versions: people search for them and scripts match them.
 */
import type { Rule } from "./rule.ts";
import { rulesOfCode } from "./rules-of-code.ts";
import { rulesOfLogs } from "./rules-of-logs.ts";
import { rulesOfMeaning } from "./rules-of-meaning.ts";
import { rulesOfProcesses } from "./rules-of-processes.ts";
import { rulesOfVacuity } from "./rules-of-vacuity.ts";

export type RuleId = keyof typeof rules;

/** Mistakes of sizes, which make everything that uses the type look wrong too. */
export const mistakesOfSize: readonly RuleId[] = ["empty-type", "too-many-members"];

export const rules = {
  ...rulesOfMeaning,
  ...rulesOfVacuity,
  ...rulesOfLogs,
  ...rulesOfProcesses,
  ...rulesOfCode,
  syntax: {
    title: "The text does not follow the grammar",
    explanation: "The parser met a word or a sign that can't stand here. The message says which ones can.",
  },
  deprecated: {
    title: "A form of an earlier release",
    explanation:
      "It still has the meaning that it had, and the warning changes the exit code only under `--strict`. `fmt --write` rewrites it to today's syntax. docs/deprecated.md lists all such forms.\n\n    liveness axiom Done: ◇ done     // deprecated\n    axiom Done: ◇ done",
  },
  "operator-order": {
    title: "An operator stands where it needs parentheses",
    explanation:
      "`not`, `always` and `eventually` bind more loosely than comparisons and arithmetic, so they can't follow them directly.\n\n    a = not b          // no\n    a = (not b)        // yes",
  },
  "operator-chain": {
    title: "An operator is chained that can't be",
    explanation:
      "`a < b < c`, `a = b = c` and `a => b <=> c` mean different things in different languages, so they mean nothing here. Write both comparisons, or parentheses.\n\n    0 < x and x < N\n    (p <=> q) <=> r\n    (always p) => (q leadsto r)",
  },
  "misleading-layout": {
    title: "The lines suggest another grouping than the one that is meant",
    explanation:
      "A list of `∧` or `∨` has its signs below each other; each item is read as if in parentheses, and stands right of its sign. Elsewhere, an operator that begins a line continues all that stands right of it above.\n\n    ∧ ∀ p ∈ Node: p.x > 0     // two items\n    ∧ done → x = 1\n\n    ∀ p ∈ Node:               // one formula with a list in it\n      ∧ p.x > 0\n      ∧ done → x = 1\n\nTo continue a list as a whole, put it in parentheses.",
  },
  "open-string": {
    title: "A string is not closed",
    explanation: 'A string ends on the line on which it starts.\n\n    cites "Gray & Lamport, TODS 2006"',
  },
  escape: {
    title: "An unknown escape in a string",
    explanation: 'Strings know \\" for a quote, \\\\ for a backslash, \\n for a new line and \\t for a tab.',
  },
  "number-size": {
    title: "A number is too large",
    explanation: "Integers are exact up to 9007199254740991; the types of a model are finite and far smaller.",
  },
  "foreign-sign": {
    title: "A sign of another language",
    explanation:
      "The sign is from another language or notation. It was read as what was meant, so that the rest of the file could be checked; write it as the hint says.\n\n    x = 1 && y = 2     // no\n    x = 1 and y = 2    // yes, and so is x = 1 ∧ y = 2",
  },
  "angle-equals": {
    title: "`>=` where a type ends and a value starts",
    explanation:
      "`>=` is one sign, so a type that ends in `>` needs a space before `=`.\n\n    state s: Set<P>= {}     // no\n    state s: Set<P> = {}    // yes",
  },
  "stray-character": {
    title: "A character that means nothing",
    explanation: "No word, sign, number or string starts with this character. Comments start with `//`.",
  },
  "hidden-character": {
    title: "A character that can't be seen changes how the text looks",
    explanation:
      "Marks that turn the direction of writing, and line ends that only some editors show, can make a comment look like code and code like a comment (CVE-2021-42574). They are refused everywhere, also in comments and strings; and so are names with letters that have no shape.",
  },
  "look-alike": {
    title: "Two names look the same, or one name mixes letters of two scripts that look the same",
    explanation:
      "A Cyrillic `х` and a Latin `x` are two names that nobody can tell apart, and a property may be about the other one. Which letters look alike is taken from Unicode's list of confusable characters (UTS #39), as far as they look like a letter or digit of ASCII. Letters of any alphabet are fine by themselves.",
  },
  unbalanced: {
    title: "A bracket has no counterpart",
    explanation:
      "Every `(`, `[` and `{` needs its `)`, `]` or `}`. Which one is missing is guessed from the indentation: a declaration that starts no further right than the line of an open bracket is taken to stand outside of it.",
  },
  "too-deep": {
    title: "The text nests too deeply",
    explanation: "Brackets may nest 100 levels deep, expressions and statements 150. Give parts names with `define`.",
  },
  "match-arrow": {
    title: "An arm of a match has a colon",
    explanation:
      "`=>` and `→` are implication, so the arms of a `match` have `:` between pattern and value.\n\n    match decided { Some(v): v in proposed, None: True }",
  },
  assignment: {
    title: "`=` compares, `:=` assigns",
    explanation:
      "Statements assign with `:=`; `let` gives a new name its value with `=`.\n\n    let next = term + 1\n    term := next",
  },
  "mixed-braces": {
    title: "Braces hold neither a set nor a record",
    explanation:
      "Braces with `name: value` in them are a record, braces with plain values a set; they can't be mixed. Only messages may name a field without a value.\n\n    { term: term, value: x }\n    {Follower, Candidate}",
  },
  comprehension: {
    title: "A comprehension has one value",
    explanation:
      "What stands before `for` is the value of each element, and there is one.\n\n    { (p, q) for p in P, q in P where p != q }",
  },
  "file-size": {
    title: "The file is too large",
    explanation: "Specifications are written by people: files above 4 million characters are refused.",
  },
  "no-verdict": {
    title: "It was ended before there was a verdict",
    explanation:
      "Time, memory or patience ran out while a model was read or made ready. `--max-time` counts from the start of each phase that needs it; fewer or smaller types make a model ready sooner.",
  },
  "not-text": {
    title: "The file is not text",
    explanation: "The file holds a zero byte, so it is a binary file. Specifications are UTF-8 text.",
  },
  "empty-file": {
    title: "The file is empty",
    explanation:
      "A file holds at least one theory or model.\n\n    model Counter\n    state count: 0..3 = 0\n    action increment when count < 3 { count += 1 }",
  },
  usage: {
    title: "The command line cannot be understood",
    explanation:
      "An option, its value or a setting is not one that exists.\n\n    check models/raft.spec --set Servers=5 --fault crash.total=1\n\n`check --help` lists all options.",
  },
  "missing-file": {
    title: "A file or folder does not exist",
    explanation:
      "Paths on the command line are relative to the folder in which it runs. A name such as `fmt` is a subcommand; `./fmt` is a file.",
  },
  "unreadable-file": {
    title: "A file cannot be read as text",
    explanation: "A .spec file is UTF-8 text of 2 MB at most, a saved trace is JSON.",
  },
  "no-specs": {
    title: "A folder holds no .spec files",
    explanation: "A folder on the command line means every file below it whose name ends in `.spec`.",
  },
  "unknown-configuration": {
    title: "A configuration does not exist",
    explanation: "`--config NAME` names one of the model's `check NAME { … }` declarations.",
  },
  "unknown-property": {
    title: "A property does not exist",
    explanation:
      "`--only NAME` names an invariant, step invariant or reachable of the model, or an axiom of a theory that it satisfies.",
  },
  scenario: {
    title: "A scenario fails",
    explanation:
      "A `run NAME { … }` follows the states that its steps can lead to. It fails when a step is not possible, when an `expect` does not hold in one of these states, or when `expect disabled` names a step that is possible.",
  },
  "existing-file": {
    title: "A file is there already",
    explanation: "`check new NAME` never overwrites a file.",
  },
  "log-line": {
    title: "A line of a log cannot be read",
    explanation:
      "Logs are UTF-8 text, one record per line where the format is JSON Lines. The message says what is wrong with this line; what stands before it is checked all the same. A last line that is cut off is what a killed process leaves behind.",
  },
  "history-event": {
    title: "An event of a history does not fit those before it",
    explanation:
      'Each operation begins once and ends at most once, and a client without operation ids has one at a time. After an `info`, the client goes on under another name. The rule also reports a file that has two readings with different verdicts, such as timestamps that contradict the order of the lines; the hint names the option that chooses one. What stands before the event is checked all the same.\n\n    {"operation":"invoke","client":"c1","id":1,"call":{"kind":"get","key":"x"}}\n    {"operation":"ok","client":"c1","id":1,"result":{"kind":"value","value":null}}',
  },
  "history-operation": {
    title: "An operation is not one of the object's",
    explanation:
      "`check history --object` says what the operations are held against: the `object` of a .spec file, or one of the package (docs/histories.md). Each operation of the log has to be one of its `op`s, with a value for each parameter. An unused argument or a result of an unexpected shape is refused too; the hint names the option that settles it.",
  },
  "no-operations": {
    title: "A log has no operations",
    explanation:
      "A history is what clients asked for and were answered. Without any operation there is nothing to check, and that is no success.",
  },
  range: {
    title: "Model error: a value leaves its range",
    explanation:
      "A value is checked when it is stored: in a variable, a message, a collection. Widen the type, guard the action, or cut exploration there with `bound`, which is no guard.\n\n    type Term = 0..3\n    action timeout when role = Follower bound term < 3 { term += 1 }",
  },
  capacity: {
    title: "Model error: more items than there is room for",
    explanation:
      "A sequence, a bag or a set would exceed the maximum size in its type, or a set has too many values to enumerate. Raise the maximum, guard the action, or limit the search with `bound`. A full network is reported as `overflow`.",
  },
  missing: {
    title: "Model error: reading what is not there",
    explanation:
      "`log[3]` of a log with two items, `value` of `None`, `head` of an empty sequence. Ask first: `len(log) >= 3`, `x != None`, or a `match`.",
  },
  division: {
    title: "Model error: division by zero",
    explanation: "`div` and `mod` need a divisor other than 0.",
  },
  choose: {
    title: "Model error: `choose` has no witness, or several interchangeable ones",
    explanation:
      "`choose x in S where P` means one value. Over interchangeable members there must be exactly one; use `pick` for any of them.",
  },
  "no-initial-state": {
    title: "Model error: no state can be the first one",
    explanation:
      "Of a model that starts nowhere, everything would hold. `initially P` keeps those initial states that satisfy P, and here none does; or a variable starts with one of an empty set.\n\n    state x: 0..3 in 0..3\n    initially x > 1",
  },
  order: {
    title: "Model error: a loop over interchangeable members depends on their order",
    explanation:
      "The iterations of a `for` over such a set must commute: collect first and assign once, or declare the members `ordered`.",
  },
  overflow: {
    title: "Model error: a message is sent to a full network",
    explanation:
      "A network holds at most `capacity` messages (8 by default). Sending one more is a model error, unless the network says what happens then:\n\n    network unordered capacity 4 overflow block     // the sender waits until there is room\n    network unordered capacity 4 overflow drop      // the message is lost\n    network unordered capacity 4 overflow bound     // the search does not follow that step\n\nRaise the capacity if the protocol needs only a few more messages. The rule also covers a second handshake in one step, and two different messages of one kind to one receiver in one round.\n\nInteger overflow is reported as `range`: integers are exact up to 9007199254740991, and a stored value must fit its type.",
  },
  "partial-map": {
    title: "Model error: a map without a value for some key",
    explanation:
      "Maps are total: a comprehension or a literal has to give one value to every key of its type.\n\n    { s: 0 for s in Server }\n    { [Red]: 3, [Green]: 5 }",
  },
  timelock: {
    title: "Model error: time stands still for ever",
    explanation:
      "A timer runs, but an urgent action comes before time passes, in this state and in all that follow, whatever the system does: so the timer never expires. An urgent action has to end what makes it urgent.\n\n    urgent action ring when expired(t) { rang := True; stop t }",
  },
  assertion: {
    title: "An `assert` of the model fails",
    explanation:
      "The model says that this always holds where it stands. The card shows the way to a state in which it does not.",
  },
} as const satisfies Record<string, Rule>;
