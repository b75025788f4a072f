/** Tests hints that ask for another construct. Following each must give a valid model. */
import { expect, it } from "vitest";
import { spanText } from "../../../../src/base/source/index.ts";
import { selectJobs } from "../../../../src/checker/driver/index.ts";
import { parse } from "../../../../src/language/syntax/index.ts";
import { checkResult as check } from "../../../check-result.ts";

const queue = "process Queue as q[1..1] ordered { shared n: 0..1 = 0  shared timer ttl: 0..1 }";

function errorsOf(text: string) {
  const main = parse({ path: "main", text });
  const files = new Map([
    ["main", main],
    ["a", parse({ path: "a", text: `model A ${queue}` })],
  ]);
  const library = {
    resolve: String,
    load: (path: string) => files.get(path) && { file: files.get(path)!.value, failed: false },
  };
  return [...main.diagnostics, ...selectJobs("main", library, { all: true, only: [], settings: [] }).diagnostics];
}

const worker = (code: string): string => `process Worker as w[1..1] { ${code} }`;

type Case = [hint: string, text: string, edits: Record<string, string>];

const inWorker = (hint: string, code: string, edits: Case[2]): Case => [hint, `model B ${worker(code)}`, edits];
const timeout = "urgent action timeout when expired(t) { stop t }";
const network = "model B message M from Worker to Worker network set";

const firstDrafts: readonly Case[] = [
  inWorker("`step s { pick k in S where P; … }`", "task t { step s(k in Bool) { } }", {
    "(k in Bool) {": " { pick k in Bool",
  }),
  inWorker("its steps take `when`", "task t when True { step s { } }", {
    " when True { step s": " { step s when True",
  }),
  inWorker("`when self at s`", "task t { urgent step s { } }", {
    "task t { urgent": "urgent action a when self at s { } task t {",
  }),
  inWorker("`when P and Q bound R`", "task t { step s bound True when True { } }", {
    "bound True when True": "when True bound True",
  }),
  inWorker("`require P`", "procedure f() when True { } action a { f() }", { "when True {": "{ require True" }),
  inWorker("`bound P` before the body of each", "procedure f() bound True { } action a { f() }", {
    "bound True ": "",
    "action a": "action a bound True",
  }),
  inWorker("`action a when P bound Q { … }`", "volatile x: 0..2 = 0 action a { bound x < 2 }", {
    "{ bound x < 2": "bound x < 2 {",
  }),
  ...["reset x", "reset(x)", "clear x", "x := initial(x)", "x := initially(x)"].map((reset) =>
    inWorker("`define Start: T = …`", `volatile x: Bool = False action a { ${reset} }`, {
      [reset]: "x := Start",
      "= False": "= Start",
      process: "define Start: Bool = False process",
    }),
  ),
  ...["timer m: Map<Bool, 0..2>", "m: Map<Bool, timer 0..2>", "timer m[Bool]: 0..2"].map((field) =>
    inWorker("a process per key", `volatile ${field}`, {
      [`volatile ${field}`]: "action put(k in Entry) { start k.t }",
      process: "process Entry as e[1..2] { shared timer t: 0..3 } process",
    }),
  ),
  inWorker("a process per key", "action put(k in Bool) { start m[k] at 2 }", {
    "Bool) { start m[k]": "Entry) { start k.t",
    process: "process Entry as e[1..2] { shared timer t: 0..3 } process",
  }),
  inWorker("when expired(t) { stop t; … }`", "volatile timer t: 0..2 on t { }", { "on t { }": timeout }),
  inWorker("`on restart { … }`", "on crash { }", { crash: "restart" }),
  inWorker("`{ k: … for k in Bool }`", "volatile m: Map<Bool, 0..2> = {}", { "{}": "{ k: 0 for k in Bool }" }),
  inWorker(
    "`m[True] := None`",
    "volatile m: Map<Bool, Option<Bool>> = { k: None for k in Bool } action a { remove True from m }",
    { "remove True from m": "m[True] := None" },
  ),
  inWorker("`q := [e for e in q where e != 1]`", "volatile q: Seq<0..1, 2> = [] action a { remove 1 from q }", {
    "remove 1 from q": "q := [e for e in q where e != 1]",
  }),
  [
    "`on M from p { … }`",
    `${network} ${worker("on M { send M to msg.from }")}`,
    { "on M": "on M from p", "msg.from": "p" },
  ],
  [
    "`leader.value`",
    `${network} ${worker("volatile leader: Option<Worker> = None on M when leader != None { send M to leader }")}`,
    { "to leader": "to leader.value" },
  ],
];

it.each<Case>([
  ["`model B from A`", `use "a" model B ${worker("action a { q1.n := 1 }")}`, { "model B": "model B from A" }],
  ["`model B from A`", 'use "a" model B state s: Set<Queue> = {}', { "model B": "model B from A" }],
  [
    "`procedure put(owner: Queue, v: 0..1)`, and call `put(q1, 1)`",
    `model B ${queue.replace("}", "procedure put(v: 0..1) { n := v } }")} ${worker("action a { q1.put(1) }")}`,
    {
      "procedure put(v: 0..1) { n := v } }": "} procedure put(owner: Queue, v: 0..1) { owner.n := v }",
      "q1.put(1)": "put(q1, 1)",
    },
  ],
  ["`f()`", `model B ${worker("procedure f() { } action a { self.f() }")}`, { "self.": "" }],
  ["`start q1.ttl at e`", `model B ${queue} ${worker("action a { q1.ttl := 1 }")}`, { "q1.ttl :=": "start q1.ttl at" }],
  [
    "`volatile turn: T = …`",
    `model B param Turns = 1 ${worker("task t { step a { let turn = 1 } step b { require turn = Turns } }")}`,
    { task: "volatile turn: 0..1 = 0 task", "let turn =": "turn :=" },
  ],
  [
    "`if flag { flag := False; goto done }`",
    `model B ${worker("action timeout { goto done } task t { step a { } }")}`,
    {
      "goto done": "flag := True",
      task: "volatile flag: Bool = False task",
      "a { }": "a { if flag { flag := False; goto done } }",
    },
  ],
  ["`a + b`", "model B state s: Seq<Bool, 2> = [] action a { s := s ++ [True] }", { "++": "+" }],
  ["`x += 1`", "model B state x: 0..1 = 0 action a { x++ }", { "++": " += 1" }],
  ...firstDrafts,
])("suggests %s", (hint, text, edits) => {
  expect(errorsOf(text).map((error) => error.hint)).toEqual([expect.stringContaining(hint)]);
  expect(errorsOf(Object.entries(edits).reduce((edited, [from, to]) => edited.replace(from, to), text))).toEqual([]);
});

it.each([
  [
    "a step that picks waits for a value, and takes any",
    `process W as w { durable ready: Set<1..2> = {}  durable got: 0..2 = 0
      action offer(k in 1..2) { insert k into ready }
      task t { step s { pick k in 1..2 where k in ready; got := k } } }
    invariant Waits: w at done => w.got in w.ready
    reachable Any: w.got = 2 and 1 in w.ready`,
  ],
  [
    "the timers of a process per key expire separately",
    `process Entry as e[1..2] { shared timer t: 0..3 }
    process Cache as cache { volatile held: Set<Entry> = {}
      action put(k in Entry) { insert k into held; start k.t }
      urgent action evict(k in held) when expired(k.t) { remove k from held; stop k.t } }
    invariant Timed: forall k in Entry: k in cache.held <=> k.t != None
    reachable Apart: exists a, b in Entry: expired(a.t) and running(b.t)`,
  ],
  [
    "a named initial value resets a record",
    `type Tally = { votes: Set<1..2>, hasWon: Bool }
    define Start: Tally = { votes: {}, hasWon: False }
    process W as w { volatile tally: Tally = Start
      action vote(k in 1..2) { insert k into tally.votes; tally.hasWon := len(tally.votes) = 2 }
      action reset { tally := Start } }
    step invariant Clears: old(w.tally.hasWon) and not w.tally.hasWon => w.tally.votes = {}
    reachable Won: w.tally.hasWon`,
  ],
])("suggests a form in which %s", async (_what, text) => {
  expect((await check({ file: "m.spec", text: `model M\n${text}` }, { strict: true })).verdict).toBe("holds");
});

it("names the configuration in which an assumption is false", () => {
  const errors = errorsOf(
    "model B param N = 1 assume N > 0 check one { } expect holds check none { N = 0 } expect holds",
  );
  const related = errors.flatMap((error) => error.related ?? []);
  expect(related.map(({ message, span }) => [message, spanText(span)])).toEqual([
    ["in the configuration `none`", expect.stringContaining("none")],
  ]);
});

it("does not say that it found a missing file", () => {
  const [error] = errorsOf('use "gone" model B');
  expect(error?.found).toBe("no file at gone");
});
