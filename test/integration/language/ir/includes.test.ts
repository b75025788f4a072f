/** Tests `include M as X` through the command line: names, bindings, variants, hygiene, verdicts and errors. */
import { describe, expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";

const files = {
  "terms.spec": `theory Terms
    param MaxTerm = 2
    type Term = 0..MaxTerm
    type Colour = Red | Green
    define twice(a: Int) = a * 2`,
  "log.spec": `use "terms.spec"
model Log
param Slots = 1
param Servers = 1
type Entry = symmetric e[1..2]
type Answer = Stored(slot: 1..Slots) | Refused
message Append { entry: Entry } from Caller to Server
message Reply { answer: Answer } from Server to Caller
network unordered capacity 1 overflow drop
state entries: Seq<Entry, Slots> = []
action truncate when len(entries) > 0 { entries := [] }
process Server as s[1..Servers] {
  volatile isBusy: Bool = False
  action rest when isBusy { isBusy := False }
  on Append bound len(entries) < Slots {
    append msg.entry to entries
    isBusy := True
    reply Reply { answer: Stored(len(entries)) }
  }
}
process Caller as c {
  action call(entry in Entry, server in Server) { send Append { entry } to server }
  on Reply { }
}
invariant Short: len(entries) <= 2
reachable Never: len(entries) > Slots
terminal when True

model Eager from Log
process Server { replace on Append { reply Reply { answer: Refused } } }

model Outer
param Size = 1
include Log as Inner with { Slots = Size }
terminal when True`,
};

async function run(text: string, args = "") {
  const session = createSession(200);
  for (const [path, content] of Object.entries(files)) session.files.set(path, content);
  session.files.set("m.spec", `use "log.spec"\n${text}\nterminal when True`);
  return session.run(["m.spec", "--model", "M", "--workers", "1", ...args.split(" ").filter(Boolean)]);
}

type Row = readonly [what: string, text: string, args: string, exit: number, ...parts: readonly string[]];

const expectAll = (rows: readonly Row[]): void =>
  it.each(rows)("%s", async (_what, text, args, exit, ...parts) => {
    const result = await run(text, args);
    expect(result.code, result.text).toBe(exit);
    for (const part of parts) expect(result.text).toContain(part);
  });

const user = (name: string, inProcess = ""): string => `model ${name}
  param Max = 1
  include Log as L with { Slots = Max, Entry = Bool, Caller = Client }
  process Client as client {
    durable last: Option<L.Answer> = None
    action ask(server in L.Server) { send L.Append { entry: True } to server }
    on L.Reply { last := Some(msg.answer) }
    ${inProcess}
  }`;
const M = user("M");
const variant = `${user("Base")} invariant Accepted: client.last != Some(L.Refused) model M from Base`;
const neverStored = "invariant I: match client.last { Some(L.Stored(slot)): slot = 0, _: True }";

describe("names", () =>
  expectAll([
    ["a trace", `${M} ${neverStored}`, "", 12, "L.s1", "L.Append", "L.Stored(", "L.entries"],
    ["a component's invariant", M, "--set Max=3", 12, "L.Short", "log.spec:25"],
    ["--set", M, "--set L.Servers=2", 0, "L.Servers=2"],
    ["--set with a qualified value", M, "--set L.Servers=L.Slots+1", 0, "L.Servers=2"],
    ["--only", `${M} ${neverStored}`, "--only L.Short", 0],
    [
      "a check",
      `${M} check big { L.Slots = 3, L.network.capacity = 2 } checks L.Short expect violates L.Short`,
      "--all",
      0,
    ],
    [
      "types and tests",
      `${M} state seen: Seq<L.Answer, L.Slots> = [] invariant I: forall a in Set<L.Answer>: forall b in a: b is L.Refused or b.slot <= L.Slots`,
      "",
      0,
    ],
    [
      "messages in flight",
      `${M} invariant I: not inFlight(L.Reply { answer: L.Refused } to client) and copies(L.Reply to client) <= 9`,
      "",
      0,
    ],
    [
      "faults",
      `${M} fault crash { of: L.Server, total: 1 } fault loss { of: {L.Reply} } invariant I: forall p in L.Server: up(p)`,
      "",
      12,
      "crash",
    ],
    [
      "fairness",
      `${M} fair weak L.truncate, L.Server.rest, Client.on L.Reply, deliver L.Reply
       property P: len(L.entries) = 1 leadsto taken(L.truncate)
       property Q: always (taken(L.Server.on L.Append) => eventually taken(L.Server.rest))`,
      "",
      0,
    ],
    [
      "a scenario",
      `${M} run once { client.ask(L.s1); deliver L.Append to L.s1; expect L.s1.isBusy; L.s1.rest; L.truncate; expect L.entries = [] }`,
      "--scenario once",
      0,
    ],
    [
      "a mapping from a component",
      `model A state n: 0..1 = 0 action flip { n := 1 - n } ${M} refines A with { n = len(L.entries) }`,
      "",
      0,
    ],
    [
      "a mapping to a component",
      `model Bit state n: 0..1 = 0 action flip { n := 1 - n } model A include Bit as X
       model M state k: 0..3 = 0 action next { k := (k + 1) mod 4 } refines A with { X.n = k mod 2 }`,
      "",
      0,
    ],
    ["`after`", `${M} ghost cut: Bool = False after L.truncate { cut := True } invariant I: not cut`, "", 12],
    ["nesting", "model M include Outer as O with { Size = 3 }", "", 12, "O.Inner.Short", "O.Inner.s1"],
    [
      "a nested setting",
      "model M include Outer as O with { Inner.Servers = 2 } invariant I: len(O.Inner.Server) = 2",
      "",
      0,
    ],
    [
      "a history",
      `model C object Cell { state v: Bool = False op get(): Bool { return v } } type Id = 1..2 history ops: Cell by Id
       model M include C as X action read { invoke X.ops.get() by 1; respond X.ops with True by 1 }
       invariant I: linearizable(X.ops)`,
      "",
      12,
    ],
  ]));

describe("with", () => {
  const counter = `model C type Kind = Add | Read type Id = k[1..2] ordered state last: Kind = Read state id: Id = k2
    process P as p { action go(Up in Bool) { last := match last { Read: Add, Add: Read } } } invariant Second: index(id) = 2`;
  expectAll([
    [
      "cases and members",
      `${counter} model M type Op = Read | Add type Key = key[1..2] ordered include C as X with { Kind = Op, Id = Key } invariant I: X.last != Add`,
      "",
      12,
    ],
    [
      "a type of a later component",
      `${counter} model M include C as X with { Kind = Y.Kind } include C as Y invariant I: X.last = Y.last`,
      "",
      12,
      "Y.Add",
    ],
    [
      "a member that is named like a local",
      `model C process P as p { } state who: Option<P> = None action go(q in Bool) { who := Some(p) }
      model M process Q as q { } include C as X with { P = Q } invariant I: X.who != Some(q)`,
      "",
      12,
    ],
    [
      "type expressions",
      "model M include Log as A with { Entry = 0..1 } include Log as B with { Entry = Set<Colour> }",
      "",
      0,
    ],
    [
      "the process of another component",
      "model M include Log as A with { Caller = B.Server } include Log as B",
      "",
      150,
      "A.Reply is sent to B.Server",
    ],
    ["`cut by` with a bound parameter", M, "", 0, "cut by   Max = 1"],
    ["`cut by` after a setting", M, "--set L.Slots=1", 0, "cut by   L.Slots = 1"],
    [
      "`cut by` with a number",
      "model M param Slots = 7 include Log as L with { Slots = 1 }",
      "",
      0,
      "cut by   L.Slots = 1",
    ],
    [
      "`cut by` through two levels",
      "model M param N = 1 include Outer as O with { Size = N }",
      "",
      0,
      "cut by   N = 1",
    ],
  ]);
});

describe("variants", () =>
  expectAll([
    ["the base", variant, "", 0],
    [
      "replace include",
      `${variant} replace include Eager as L with { Entry = Bool, Caller = Client }`,
      "",
      12,
      "Accepted",
    ],
    [
      "a nested include",
      "model B include Outer as O model M from B replace include Eager as O.Inner invariant I: O.Inner.entries = []",
      "",
      0,
    ],
    [
      "remove",
      `model B include Log as K include Log as L with { Slots = 3 } model M from B remove L because "it overflows"`,
      "",
      0,
      "it overflows",
    ],
    ["remove a part", `${variant} remove L.Short because "unbounded"`, "--set Max=3", 0, "L.Short"],
    [
      "replace an action",
      `${variant} replace action L.truncate { L.entries := [False] } invariant I: L.entries != [False]`,
      "",
      12,
    ],
    [
      "reopen a process",
      `${variant} process L.Server { replace on L.Append { reply L.Reply { answer: L.Refused } } }`,
      "",
      12,
    ],
    [
      "replace a network",
      `${variant} replace network set carries L.Append, L.Reply invariant I: not sent(L.Reply)`,
      "",
      12,
    ],
    [
      "an edit of a new include",
      `model B model M from B include Log as L with { Slots = 3 } remove L.Short because "a"`,
      "",
      0,
    ],
    [
      "replacing a component discards earlier edits of it",
      `model A include Log as L model B from A remove L.Short because "a" model M from B replace include Log as L with { Slots = 3 }`,
      "",
      12,
    ],
    [
      "a component whose `after` has lost its target",
      `model A ghost g: Bool = False action a { } after a { g := True }
      model B from A remove a because "a" model M include B as X`,
      "",
      0,
    ],
  ]));

describe("hygiene", () => {
  const component = `model C state t: Term = MaxTerm state c: Colour = Red state limit: 0..1 = 1
    define pair: { limit: 0..1, t: Term } = { limit, t }
    invariant I: twice(t) = 4 and Terms.twice(1) = 2 and max(1, 2) = 2 and c != Green and pair.limit = 1 and forall p in Bool: p or not p`;
  const hiding = `param MaxTerm = 7 type Term = Bool type Other = Red | Green state p: Bool = False state Terms: Bool = False
    define twice(a: Int) = 0 define max(a: Int, b: Int) = 0`;
  expectAll([
    [
      "imports, built-ins and binders",
      `${component} model M include C as X ${hiding}`,
      "",
      0,
      "MaxTerm=7",
      "Terms.MaxTerm=2",
    ],
    ["the same in a variant", `${component} model B include C as X model M from B ${hiding}`, "", 0],
    [
      "an undeclared name",
      "model C invariant I: isFine model M define isFine = True include C as X",
      "",
      150,
      "`isFine` is not declared",
    ],
    [
      "the reverse",
      "model M include Log as L invariant I: entries = []",
      "",
      150,
      "`entries` is not declared",
      "L.entries",
    ],
    [
      "a pattern",
      `model C type T = symmetric t[1..2] state x: Option<T> in Option<T> invariant I: match x { Some(a): False, _: True }
      model M type U = a | b include C as X with { T = U } initially X.x = Some(b)`,
      "",
      12,
    ],
    [
      "an action",
      `model C process P as p { action go when False { } define can = enabled(go) } invariant I: not p.can
      model M include C as X action go { }`,
      "",
      0,
    ],
    [
      "a procedure",
      `model C process P as p { durable x: Bool = False procedure f() { } action go { f() } }
      model M include C as X procedure f() { assert False, "captured" }`,
      "",
      0,
    ],
    [
      "default senders and networks",
      `model M include Log as L message Ping
      process N as n { durable isSent: Bool = False durable from_: Option<N> = None action go when not isSent { isSent := True; send Ping to n } on Ping from q { from_ := Some(q) } }`,
      "--set network.capacity=1",
      0,
    ],
    [
      "shadowing within a component",
      "model C state x: Bool = False action a(x in Bool) { } model M include C as X",
      "",
      150,
      "shadowed-name",
    ],
  ]);
});

describe("what is inherited", () => {
  const idle = "model M process P as p { on L.Reply { } } include Log as L with { Caller = P }";
  expectAll([
    ["unused parts do not fail", idle, "--strict", 0],
    [
      "an unused part of the includer does",
      "model M process P as p { durable x: Bool = False on L.Reply { x := True } } include Log as L with { Caller = P }",
      "",
      15,
      "m.spec:2:50 warning[never-received]",
    ],
    [
      "faults",
      "model C process P as p { } fault crash model M include C as X",
      "--strict",
      0,
      "`X` is checked without `fault crash` of C",
    ],
    ["assertions", `model C action a { assert False, "inner" } model M include C as X`, "", 14, "inner"],
    ["assumptions", "model C param N = 1 assume N < 2 model M include C as X with { N = 2 }", "", 10, "N < 2"],
    [
      "a theory's parameter of the same name",
      "model C param MaxTerm = 2 state t: Term = 0 model M include C as X with { MaxTerm = 3 }",
      "",
      150,
      "set `Terms.MaxTerm` too",
    ],
  ]);
});

describe("errors", () =>
  expectAll(
    (
      [
        ["model M include Lg as L", "unknown model `Lg`", "did you mean `Log`"],
        ["model M include Terms as T", "only a model can be included"],
        ["model A include M as X model M include A as Y", "includes itself"],
        ["model M include Log as L include Log as L", "`L` is declared twice"],
        ["model M include Log as L type L = Bool", "cannot be named `L`"],
        ["model M include Log as crash", "cannot be named `crash`"],
        ["model M include Log as L action a(L in Bool) { }", "`L` is already a component"],
        ["model M include Log as L with { Slot = 1 }", "no parameter, type or process `Slot`", "`Slots`"],
        ["model M include Log as L with { MaxTerm = 1 }", "it belongs to Terms"],
        ["model M include Log as L with { Entry = 3 }", "the type `Entry` cannot stand for this"],
        ["model M include Log as L with { Caller = Bool }", "the process `Caller` cannot stand for this"],
        ["model M include Log as L with { Slots = 0 }", "log.spec:6", "Log is included here, as `L`"],
        ["model M include Log as L state L.x: Bool = False", "cannot declare `L.x`"],
        ["model M include Log as L invariant I: L.entris = []", "did you mean `L.entries`"],
        [
          `model C0 ${Array.from({ length: 30 }, (_, n) => `model C${n + 1} include C${n} as A include C${n} as B`).join(" ")} model M include C30 as X`,
          "more than 20,000 declarations",
        ],
      ] as const
    ).map(([text, ...parts]): Row => [parts[0], text, "", 150, ...parts]),
  ));
