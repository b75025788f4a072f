/** Generates bodies for loops over `p in Node`. Many of them depend on the iteration order. */
import fc from "fast-check";

const value = fc.integer({ min: 0, max: 2 });
const number = fc.oneof(
  value.map(String),
  fc.constantFrom(
    "g",
    "p.x",
    "m[p]",
    "k",
    "g + 1",
    "p.x + 1",
    "m[p] + 1",
    "k + 1",
    "len(seen)",
    "own(p)",
    "all",
    "pair.a",
  ),
);
const condition = fc.oneof(
  fc
    .tuple(fc.constantFrom("g", "p.x", "m[p]", "k", "k"), fc.constantFrom("=", "≠", "<"), value)
    .map((parts) => parts.join(" ")),
  fc.constantFrom("p ∈ seen", "last = None", "flag", "∃ other ∈ Node: other.x = 2", "∀ other ∈ Node: m[other] = p.x"),
);
const changes = fc.oneof(
  fc
    .tuple(
      fc.constantFrom("g", "p.x", "m[p]", "k", "pair.a", "pair.b"),
      fc.constantFrom(":=", ":=", "+=", "-="),
      number,
    )
    .map((parts) => parts.join(" ")),
  fc.constantFrom(
    "k += 1",
    "last := Some(p)",
    "last := None",
    "flag := True",
    "insert p into seen",
    "remove p from seen",
    "insert p.x into values",
    "remove 1 from values",
    "g += 1",
  ),
);
const endings = fc.oneof(
  condition.map((test) => `require ${test}`),
  condition.map((test) => `assert ${test}, "so"`),
  fc.constantFrom("if True { return }", "send Note { n: 1 } to p", "send Note { n: k mod 2 } to p", "mark(p)"),
  fc.constant("pick v in 0..1 { g := v }"),
);

const { statements } = fc.letrec<{ statement: string; statements: string }>((tie) => ({
  statement: fc.oneof(
    { depthSize: "small" },
    { weight: 6, arbitrary: changes },
    { weight: 1, arbitrary: endings },
    { weight: 3, arbitrary: fc.tuple(condition, tie("statements")).map(([test, then]) => `if ${test} { ${then} }`) },
  ),
  statements: fc.array(tie("statement"), { minLength: 1, maxLength: 3 }).map((lines) => lines.join("\n")),
}));

export const bodies: fc.Arbitrary<string> = statements;

export const networks = fc
  .tuple(
    fc.constantFrom("unordered", "fifo", "set"),
    fc.integer({ min: 1, max: 6 }),
    fc.constantFrom("", " overflow block", " overflow bound"),
  )
  .map(([discipline, capacity, overflow]) => `network ${discipline} capacity ${capacity}${overflow}`);

const globals = `state g: 0..4 in 0..1
state m: Map<Node, 0..4> = { q: 1 for q in Node }
state last: Option<Node> = None
state seen: Set<Node> = {}
state values: Set<0..2> = {}
state flag: Bool = False
state done: Bool = False
state k: 0..9 = 0
state pair: { a: 0..4, b: 0..4 } = { a: 1, b: 1 }
define own(who: Node) = m[who]
define all = count(who in Node where own(who) = who.x)
`;

/** A model with one action that runs `loop`. Its initial states distinguish the members in several ways. */
export const modelWith = (members: number, network: string, loop: string): string => `model Loops
message Note { n: 0..2 } from Leader to Node
${network}
process Node as n[1..${members}] { shared x: 0..2 in 0..1 on Note { } }
${globals}
process Leader as leader {
  procedure mark(q: Node) { if q.x = 0 { return } m[q] := 2 }
  action go when ¬done {
    done := True
    ${loop}
  }
}
terminal when True
`;

/** A model in which everything that a body can modify is a global state variable. */
export const globalsWith = (members: number, inNode: string, more: string): string => `model Loops
process Node as n[1..${members}] { shared x: 0..2 in 0..1 ${inNode} }
${globals}
${more}
terminal when True
`;

export const roundWith = (members: number, guard: string, body: string): string =>
  globalsWith(
    members,
    `on round 0 when ${guard} { ${body} }`,
    "message Nothing from Node to Node network synchronous rounds 1",
  );
