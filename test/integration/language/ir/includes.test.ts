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
      `model Feed message News from Source to Reader network unordered capacity 1 overflow drop
      process Source as source { action tell { broadcast News } } process Reader as reader { on News { } }
      model M include Feed as A with { Reader = B.Server } include Log as B`,
      "",
      150,
      "A.News is sent to B.Server",
    ],
    ["the bound that cuts, with a bound parameter", M, "", 0, "walks with Max=2"],
    ["the bound that cuts, after a setting", M, "--set L.Slots=1", 0, "walks with L.Slots=2"],
    [
      "the bound that cuts, with a number",
      "model M param Slots = 7 include Log as L with { Slots = 1 }",
      "",
      0,
      "walks with L.Slots=2",
    ],
    [
      "the bound that cuts, through two levels",
      "model M param N = 1 include Outer as O with { Size = N }",
      "",
      0,
      "walks with N=2",
    ],
  ]);
});

describe("names that look like numbered members", () => {
  const system = (component: string, rest: string, range = "1..2") =>
    `model C param N = 2 type V = v[${range}] ordered state x: V = v2 ${component}
    model M type W = w[1..2] ordered state w3: Bool = False include C as A with { V = W }
    invariant Own: not w3 and A.x = w2 ${rest}`;
  expectAll([
    ...["1..2", "1..N"].flatMap((range): Row[] => [
      [
        `a variable beside v[${range}]`,
        system("state v3: Bool = False action a { v3 := True }", "invariant Unset: not A.v3", range),
        "",
        12,
        "Unset",
      ],
      [
        `a field beside v[${range}]`,
        system(
          "process P as p { durable v3: Bool = False action a { v3 := True } }",
          "invariant Unset: not A.p.v3",
          range,
        ),
        "",
        12,
        "Unset",
      ],
    ]),
    ...[
      "invariant I: exists v3 in Bool: v3",
      "invariant I: exists (v3, b) in {(True, True)}: v3 and b",
      "invariant I: match Some(True) { Some(v3): v3, None: False }",
      "define f(v3: Bool) = v3 invariant I: f(True)",
      'action a { let v3 = True; assert v3, "captured" }',
      "type U = v3 | v4 state u: U = v3 invariant I: u is v3",
    ].map((text): Row => [text, system(text, "", "1..N"), "", 0]),
    [
      "another type with the prefix",
      system("type U = v[3..4] ordered state u: U = v3", "invariant I: A.u = A.v3"),
      "",
      0,
    ],
    [
      "a member that the includer's type lacks",
      `model C type V = v[1..3] ordered state x: V = v3
      model M type W = w[1..2] ordered define w3 = w1 include C as A with { V = W }`,
      "",
      150,
      "`w3` is not declared",
    ],
  ]);
});

describe("a case of several types", () => {
  const component = `model C type Answer = Yes | No | Maybe(n: 0..1) type Vote = Yes | Abstain | Maybe(n: 0..1)
    state answer: Answer = No state vote: Vote = Abstain state last: Option<Answer> = None
    action agree { answer := Yes; vote := Yes; last := Some(Yes) }
    action doubt { answer := Maybe(1); vote := Maybe(1); last := None }
    invariant Same: (answer is Yes) = (Yes = vote) and match last { Some(Yes): vote is Yes, _: answer != Yes }
    invariant Doubt: match answer { Maybe(n): vote = Maybe(n), Yes: True, No: vote = Abstain }`;
  const [my, ballot] = ["type My = No | Yes | Maybe(n: 0..1)", "type Ballot = Abstain | Maybe(n: 0..1) | Yes"];
  expectAll(
    [
      `model M ${my} include C as A with { Answer = My } reachable R: A.answer = Yes and A.vote = A.Yes`,
      `model M ${my} include C as A with { Answer = My, Vote = B.Vote } include C as B reachable R: A.vote = B.Yes`,
      `model O ${my} include C as A with { Answer = My } model M include O as X reachable R: X.A.answer = X.Yes`,
      `model O include C as A model M ${my} include O as X with { A.Answer = My } reachable R: X.A.answer = Yes`,
      `model O ${my} include C as A with { Answer = My }
      model M ${ballot} include O as X with { A.Vote = Ballot } reachable R: X.A.vote = Yes and X.A.answer = X.Yes`,
    ].map((text): Row => [text, `${component} ${text}`, "", 0]),
  );
});

describe("a replaced process", () => {
  const system = (inComponent: string) => `model C param Clients = 2 param Size = Clients assume Clients > 0
    process Client as c[1..Size] { } ${inComponent}
    model M param Workers = 3 process Worker as w[1..Workers] { } include C as L with { Client = Worker }`;
  it("leaves its size out of the verdict", async () => {
    for (const args of ["", "--verbose"]) {
      const { text } = await run(system(""), args);
      expect(text).toContain("Workers=3");
      expect(text).not.toMatch(/Clients|Size|more parameter/);
    }
  });
  expectAll([["unless something else uses it", system("state n: 0..Size = 0"), "", 0, "L.Clients=2", "L.Size=2"]]);
});

describe("a missing entry of `with`", () => {
  const system = (entries: string, code: string) => `model Queue type Job = symmetric j[1..2]
    message Put { job: Job } from Client to Server message Got { job: Job } from Server to Client network set
    process Server as server { on Put { reply Got { job: msg.job } } } process Client as c[1..2] { on Got { } }
    model M type Job = symmetric job[1..2] include Queue as Q with { ${entries} }
    process Worker as w[1..2] { durable last: Option<Job> = None ${code} }`;
  const put = "action put(job in Job) { send Q.Put { job } to Q.server }";
  const got = "on Q.Got { last := Some(msg.job) }";
  expectAll([
    ["none", system("Job = Job, Client = Worker", `${put} ${got}`), "", 0],
    ["a sender", system("Job = Job", put), "", 150, "`with { Client = Worker }`"],
    ["a receiver", system("Job = Job", got), "", 150, "`with { Client = Worker }`"],
    ["a type that is sent", system("Client = Worker", `${put} on Q.Got { }`), "", 150, "`with { Job = Job }`"],
    ["a type that is received", system("Client = Worker", got), "", 150, "`with { Job = Job }`"],
  ]);
});

describe("omitted faults", () => {
  const system = (
    inner: string,
    outer: string,
  ) => `model C message Ping from Client to Server message Pong from Server to Client
    network unordered capacity 1 overflow drop
    process Server as server { on Ping { reply Pong } }
    process Client as c { action ping { send Ping to server } on Pong { } } fault ${inner}
    model M process W as w { action ping { send A.Ping to A.server } on A.Pong { } }
    include C as A with { Client = W } fault ${outer}`;
  it.each([
    ["restart { of: Server }", "restart { of: W }", "`fault restart` (for A.Server)"],
    ["restart { of: Server }", "restart { who: w }", "`fault restart` (for A.Server)"],
    ["restart", "restart { of: A.Server }", "`fault restart` (for W)"],
    ["loss", "loss { of: A.Ping }", "`fault loss` (for A.Pong)"],
    ["restart { of: Server }", "restart", undefined],
    ["restart { of: Client }", "restart { of: W }", undefined],
    ["restart { who: server }", "restart { of: A.Server }", undefined],
    ["restart { of: Server }", "restart { total: 0 }", undefined],
    ["loss { of: Ping }", "loss { of: A.Ping }", undefined],
  ])("%s in the component, %s in the includer", async (inner, outer, omitted) => {
    const { code, text } = await run(system(inner, outer));
    expect(code, text).toBe(omitted ? 15 : 0);
    expect(/is checked without (.*) of C/.exec(text)?.[1]).toBe(omitted);
  });
});

describe("`on disconnect`", () => {
  // `Ordered` holds only if the notice arrives before what is sent after the reset.
  const system = (
    fault: string,
  ) => `model C message Data { isLate: Bool } from Sender to Receiver network fifo capacity 4
    process Sender as s { durable isSent: Bool = False on disconnect when not isSent { isSent := True; send Data { isLate: True } to r } }
    process Receiver as r {
      durable isReset: Bool = False durable isEarly: Bool = False
      on disconnect { isReset := True } on Data { isEarly := not isReset }
    }
    invariant Ordered: not r.isEarly
    model M include C as A include C as B fault disconnect { ${fault} total: 1 }`;
  expectAll([
    ...["A", "B"].map(
      (name): Row => [
        `in ${name}`,
        `${system(`of: {${name}.Sender, ${name}.Receiver},`)} reachable R: ${name}.s.isSent`,
        "",
        0,
      ],
    ),
    ["in both", system(""), "", 150, "would not be ordered with its messages on `B.network`"],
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
      "",
      15,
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

describe("a message on a set without a handler", () => {
  const service = `model Service
    message Ask from Client to Server
    message Answer from Server to Client
    network set
    process Client as client { action ask { send Ask to server } on Answer { } }
    process Server as server { on Ask { reply Answer } }
    terminal when True`;
  const check = (text) => run(`${service}\n${text}\nterminal when True`, "--model M");

  it("is refused between separate components, which would never communicate", async () => {
    const { code, text } = await check(
      "model M include Service as A with { Server = B.Server } include Service as B with { Client = A.Client }",
    );
    expect([code, text]).toEqual([150, expect.stringContaining("A.Ask is sent to B.Server, which has no handler")]);
    expect(text).toContain("a component receives only its own messages");
  });

  it("is refused from the includer to a component", async () => {
    const { code, text } = await check(`model M include Service as S with { Client = App }
      message Ask from App to S.Server
      network set
      process App as app { action ask { send Ask to S.server } }`);
    expect([code, text]).toEqual([150, expect.stringContaining("Ask is sent to S.Server, which has no handler")]);
  });

  it("is allowed among the includer's own processes, also if it names no receiver", async () => {
    const { code } = await check(`model M include Service as S
      message Hello
      network set
      process App as app { action greet { send Hello to app } }`);
    expect(code).toBe(0);
  });

  it("is allowed for the includer, also if that is a component itself", async () => {
    const { code } = await check(`model Inner
      include Service as S with { Client = App }
      process App as app { action ask { send S.Ask to S.server } }
      model M include Inner as I`);
    expect(code).toBe(0);
  });
});
