/** Samples that together use every clause of the grammar, and the places in which each is tried. */

/**
 * A program with a hole, `HERE`. `USE` is a condition that refers to what the sample declares. The text before a line
 * `---` is the imported file. The result is that of the model `M`.
 */
type Place = string;

/** The text under test, and optionally the condition for `USE`. */
export type Sample = string | readonly [text: string, use: string];

export interface Group {
  readonly places: Readonly<Record<string, Place>>;
  readonly samples: readonly Sample[];
}

const common = "param N = 2 state x: 0..9 = 0 ghost g: 0..9 = 0";
const code = "action a(i in 0..1) { for j in 0..1 { x := j } }";
const model = (inProcess = ""): string =>
  `${common} ${code} process P as p[1..2] { action b(k in Bool) { for j in 0..1 { x := j } } ${inProcess} } invariant I: x < N`;
const others = `theory Spec state v: 0..9 axiom A1: v < 5 axiom A2: v < 6
  model Abstract param K = 1 param S = {1} state v: 0..9 = K action c when v in S { v := 0 }`;
const theory = `theory T param N = 2 state x: 0..9\nHERE\naxiom Use: USE and x < N`;
const satisfying = "model M state z: 0..9 = 0 satisfies T with { x = z }";

const declarations: Group = {
  places: {
    model: `${others}\n---\nmodel M ${model()}\nHERE\ninvariant Use: USE`,
    process: `model M ${model("\nHERE\naction uses when USE { }")}`,
    variant: `${others} model B ${model()}\n---\nmodel M from B\nHERE\ninvariant Use: USE`,
    "reopened process": `model B ${model()}\n---\nmodel M from B process P {\nHERE\naction uses when USE { } }`,
    theory: `${others}\n---\n${theory} ${satisfying}`,
    "imported theory": `${theory}\n---\n${satisfying}`,
    object: `model M object O { state x: 0..9 = 0\nHERE\nop get(): Bool { return USE } } history h: O by C
      process C as c { action a { invoke h.get() respond h with True } } invariant I: linearizable(h)`,
  },
  samples: [
    ["param Q = 1", "x < Q"],
    ["param Q: Set<0..1> = { n for n in 0..3 }", "x in Q"],
    "assume N = 2",
    ["type U = Red | Green(n: 0..1)", "exists u in U: u = Red"],
    ["define d(n: Bool): Set<0..1> = if n then {x} else {}", "d(True) = {1}"],
    ...["state", "ghost", "shared", "durable", "volatile"].flatMap((storage) => [
      `${storage} y: 0..3 = 1`,
      `${storage} y: 0..3 in {1}`,
      `${storage} timer y: 0..3 = 1`,
      `${storage} optional y: Bool = True`,
    ]),
    "durable timer y: 0..3 in 1..2",
    "process R as r[1..2] ordered { durable y: Bool = True }",
    "urgent action c(n in 0..1) when x = 1 bound x < 3 { x := n }",
    "shared task t { step s1 when x = 1 { goto s1 } }",
    "task t { step s1 { x := 1 } }",
    "procedure q(n: Bool) { require n } action c { q(True) }",
    "after a { g := 1 }",
    "after b { g := 1 }",
    "loop invariant L in a for j using I: x < 3",
    "loop invariant L in b for j using I: x < 3",
    'invariant J cites "a", "b": x < 3',
    ...["axiom", "invariant", "lemma", "reachable"].flatMap((form) => [
      `${form} J: x < 3`,
      `step ${form} J: x < 3`,
      `${form} J using Use: x < 3`,
    ]),
    ...["axiom", "property", "possible"].flatMap((form) => [
      `${form} J cites "a": eventually x = 3`,
      `step ${form} J: eventually x = 3`,
      `${form} J using Use: eventually x = 3`,
    ]),
    "terminal when x = 1",
    "constraint x < 3",
    "initially x < 3",
    "fault crash { total: 2 }",
    "fair weak a as F, P.b",
    "fair strong (a | P) as F",
    "fair weak a for each i",
    "message V from P to R network set process R as r { }",
    "satisfies Spec only { A1 } for (n in 0..1) with { v = n }",
    'satisfies Spec with { v = 1 } except A1 because "a"',
    "refines Abstract with { K = 2, S = {2}, v = x }",
    "check c { N = 3 } checks I expect holds, states 1, transitions 2",
    "check c for N in 1..3 where N > 1 { crash.total = 2 } expect violates I or Use, deadlocks",
    "proof c { N = 3 } proves I using Use",
    "property L: eventually x = 1 proof c { } proves L decreases x, N",
    "run r { a(1) expect x = 1 expect disabled p1.b }",
    "check default { } expect holds check c { N = 1 } expect holds run r in c with { N = 3 } { a(1) require x = 1 }",
    [
      `object Cell { state v: 0..3 = 0 op put(n: Bool): 0..3 { require n return v } }
       history ops: Cell by P with { ways = 3 } action c(q in P) { invoke ops.put(True) by q respond ops with 1 by q }`,
      "linearizable(ops)",
    ],
  ],
};

const messages = "message V { n: 0..3 } from P to P message W from P to P";
const sender = "action go { broadcast V { n: 1 } }";
const handlers = "on V { pick k in 0..3 x := k } on W { }";
const system = (inProcess = "", network = "network fifo capacity 2"): string =>
  `model M ${common} ${messages} ${network} process P as p[1..2] { ${sender} ${handlers} ${inProcess} }`;

const networks: Group = {
  places: {
    handlers: system("", "\nHERE\n"),
    rounds: `model M ${messages}\nHERE\nprocess P as p[1..2] { on round { broadcast W } }`,
  },
  samples: [
    ...["unordered", "fifo", "set", "synchronous"].flatMap((kind) =>
      [
        "rounds 2",
        "capacity 2 each",
        "each",
        "overflow drop",
        "capacity 2 overflow drop",
        "capacity 0 each",
        "capacity 0 overflow drop",
      ].map((clause) => `network ${kind} ${clause}`),
    ),
    "network fifo capacity 1 overflow block carries V network unordered capacity 1 overflow bound",
  ],
};

const events: Group = {
  places: {
    process: `${system("\nHERE\n")} fault crash`,
    "process with rounds": `model M ${common} ${messages} network synchronous rounds 3 process P as p[1..2] {\nHERE\n} fault crash`,
    model: `${system()} process R as r { } fault crash\nHERE`,
  },
  samples: [
    ...["V from q", "restart", "round 1"].flatMap((event) =>
      ["", "when x = 1", "bound x < 2"].map((clause) => `on ${event} ${clause} { x := 1 }`),
    ),
    "after on V { g := 1 }",
    "after on V from s { g := if s = self then 1 else 2 }",
    "message X { n: Bool, ghost g: Bool } from P to R",
    ...["on V", "P.on V", "deliver V", "restart", "P", "model"].flatMap((target) => [
      `fair weak ${target} as F`,
      `fair weak ${target} for each from, to`,
    ]),
  ],
};

const steps: Group = {
  places: {
    run: `${system("volatile timer t: 0..1 volatile y: 0..3 in 0..3 action c { pick k in 0..3 start t }")}
      fault crash fault pause fault drift fault partition fault disconnect fault loss fault duplication { total: 1 }
      fault byzantine run r {\nHERE\n}`,
    "run with rounds": `model M ${messages} network synchronous rounds 1 process P as p { on round { pick k in 0..3 } } run r {\nHERE\n}`,
  },
  samples: [
    "p1.c with { k: 1 }",
    "deliver V { n: 1 } from p1 to p2 with { k: 1 }",
    "lose V duplicate V forge V",
    "crash p1 restart p1 with { y: 1 } pause p1 resume p1",
    "drift {p1} partition {p1} partition {p1} from {p2} disconnect {p1, p2}",
    "heal tick",
    "round with { k: 1 }",
  ],
};

const data = `${common} state s: Set<0..3> = {} state q: Seq<0..3, 3> = [] state o: Option<0..3> = None`;

const statements: Group = {
  places: {
    handler: `model M ${data} ${messages} network set process P as p[1..2] { durable timer t: 0..3 on V { } on W {\nHERE\n} }
      process Clock as clock[1..2] ordered { shared timer ttl: 0..3 }`,
  },
  samples: [
    "if x = 0 { x := 1 } else if x = 1 { x += 2 } else { x -= 3 }",
    "match o { Some(n) { x := n } None { x := 1 } }",
    "match o { None { x := 1 } _ { x := 2 } }",
    "for n in s where n > 1 { x := n }",
    "pick n in s where n > 1 { x := n }",
    "let n: 0..1 = x var m: 0..2 = x m := n x := m",
    "send V { n: 1 } to self broadcast W to {self} reply W",
    "insert 1 into s remove 2 from s append 3 to q",
    "start t at 1 stop t",
    "start clock1.ttl stop Clock[2].ttl",
    'require x = 1 assert x = 1, "a"',
    "if x = 1 { return } x := 2",
  ],
};

const expressions: Group = {
  places: {
    invariant: `model M ${data} ${messages} network fifo capacity 2 state r: { a: 0..3, b: Bool } = { a: 0, b: True }
      state m: Map<0..1, 0..3> = { n: 0 for n in 0..1 } process P as p { ${sender} on V { } } invariant I:\nHERE`,
  },
  samples: [
    "not o is None or x not in s or False",
    "∧ x = 1\n∧ x = 2",
    "forall (a, b) in {(1, 2)}: exists c, d in s: a + b = c + d",
    "q[1..] = q[..2] and q[1] = (x, 2).1",
    "[n for n in q where n > 1] = [1]",
    "{ n for n in s where n > 1 } = {1}",
    "r.b and r with { a: 1 } = { a: 2, b: True }",
    "m with { [0]: 1 } = { [0]: 1, [1]: 2 }",
    "match o { Some(n): n = 1, None: x = 2 }",
    "inFlight(V { n: 1 } from p to p before W)",
    "copies(V { n: 1 } from p) = 1",
    "copies(V before W) = 1",
    "count(n in s where n > 1) = sum(n for n in s where n > 1)",
    "count(n + 1 for n in s) = 1",
    "max(n for n in s where n > 1) = (choose n in s where n > 1)",
    "fold(t: 0..5 = 0 for n in q where n > 1: t + n) = (let k: 0..1 = x in k)",
    "enabled(P.on V)",
  ],
};

const types: Group = {
  places: { type: "model M type U =\nHERE\nstate u: U in U" },
  samples: [
    "symmetric { a, b }",
    "symmetric v[1..2]",
    "v[1..2] ordered",
    "symmetric v[1..2] ordered",
    "(Bool, { a: 0..1 })",
    "Seq<Bool, 2>",
    "Set<0..3, 1>",
    "Bag<Bool, 2>",
    "Bool<1>",
    "Option<Bool, 1>",
    "Map<Bool, Bool, 1>",
    "A<1> | B",
    "Option<Bool(a: Bool)>",
  ],
};

const edits: Group = {
  places: {
    variant: `${others} model B ${common} ${messages} network set fault crash satisfies Spec with { v = x } refines Abstract with { v = x }
      process P as p { durable y: 0..3 = 0 ${handlers} action c { } task t { step s1 { } step s2 { } } }\n---\nmodel M from B\nHERE`,
  },
  samples: [
    "replace param N = 3",
    'remove fault crash because "a" remove satisfies Spec because "a" remove refines Abstract because "a"',
    'process P { replace durable y: 0..3 = 1 replace action c { require sent(V { n: 1 } from p to p) } remove on W because "a" }',
    'process P { remove on W from q because "a" }',
    'process P { task t { replace step s1 { x := 1 } remove s2 because "a" step s3 { } } }',
    "invariant J: sent(V before W)",
  ],
};

const includes: Group = {
  places: {
    includer: `model C param K = 1 type T = 0..K state v: T = 0 process Q as q { action a { v := K } }
      object O { state s: Bool = False op get() { } } history h: O by Q\n---\nmodel M\nHERE`,
  },
  samples: [
    "include C as X with { K = 2, T = 0..3 } state y: X.T = 0 fair weak X.Q.a",
    "include C as X action b { invoke X.h.get() by X.q }",
  ],
};

const files: Group = {
  places: { file: "model B process P as p { durable y: Bool = True action a { } }\n---\nHERE" },
  samples: [
    'model M from B cites "a" refines B with { P.y = y }',
    "theory T type U axiom A: count(U) = 2 model M satisfies T with { U = Bool }",
  ],
};

const conditions: Group = {
  places: { fair: `model M ${model()} fair weak a\nHERE` },
  samples: ["when False"],
};

export const groups: Readonly<Record<string, Group>> = {
  declarations,
  includes,
  networks,
  events,
  steps,
  statements,
  expressions,
  types,
  edits,
  files,
  conditions,
};
