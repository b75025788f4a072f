/** Checks the verdict on logs that exceed a type which no parameter sizes. `test/fuzz/compare` varies the type. */
import { expect, it } from "vitest";
import { logOf, runWithGuess } from "../../../unit/traces/logs/command-run.ts";

const model = `model Ticker
type Count = 0..2
process Node as node {
  volatile n: Count = 0
  action add bound n < 2 { n += 1 }
  MORE
}`;
const add = (n: number) => ({ node: "node", action: "add", set: { n } });
const put = { node: "node", action: "put", args: { v: 50 }, set: { n: 50 } };

it.each([
  ["a longer run", "", [1, 2, 3, 4].map(add), 0, "types widened to fit this log: `0..2` (line 2)"],
  ["a wrong value beyond the type", "", [1, 2, 3, 9].map(add), 12, "✗"],
  ["an argument beyond the type", "action put(v in Count) { n := v }", [put], 3, "exceeds `0..2` (line 2)"],
  ["a gap that exceeds the type", "", [{ gap: "node", from: 1, to: 5 }, add(6)], 3, "only within `0..2` (line 2)"],
])("decides %s", async (_, more, events, exit, phrase) => {
  const log = logOf("Ticker", ["node"], events, { variables: ["n"] });
  const { code, text } = await runWithGuess(model.replace("MORE", more), log);
  expect(text).toContain(phrase);
  expect(code).toBe(exit);
});

it.each([
  ["node.owner[node.n] ≠ None", 12],
  ["node.n > 2 → node.owner[node.n] = None", 0],
  ["node.row[node.n].paid ≠ False", 12],
  ["node.row[node.n].due ≥ node.n", 0],
  ["node.row[node.n].due ≤ 2", 12],
])("reads the initial value of a further key in an invariant: %s", async (formula, exit) => {
  const maps = `durable owner: Map<Count, Option<Bool>> = { i: if i ≤ 2 then Some(True) else None for i in Count }
  durable row: Map<Count, { paid: Bool, due: Count }> = { i: { paid: i ≤ 2, due: i } for i in Count }`;
  const log = logOf("Ticker", ["node"], [1, 2, 3].map(add), { variables: ["n"] });
  const { code, text } = await runWithGuess(`${model.replace("MORE", maps)}\ninvariant P: ${formula}`, log);
  expect(text).not.toContain("cannot be evaluated");
  expect(code).toBe(exit);
});

it.each([
  ["step invariant P: old(node.paid)[node.n]", 12, "does not hold"],
  ["step invariant P: old(node.valid)[node.n]", 0, "holds"],
  ["define flags = node.paid\ninvariant P: flags[node.n]", 12, "does not hold"],
  ["invariant P: node.rows[True][node.n]", 12, "does not hold"],
  ["define has(flags: Flags) = flags[node.n]\ninvariant P: has(node.paid)", 12, "does not hold"],
  ["define has(flags: Flags) = flags[node.n]\ninvariant P: has(node.valid)", 0, "holds"],
  ["define has(flags: Flags) = flags[node.n]\ninvariant P: has(node.valid) ∧ has(node.paid)", 12, "does not hold"],
])("does not take a further key's value from another variable of the type: %s", async (property, exit, phrase) => {
  const maps = `durable paid: Flags = { i: i ≤ 2 for i in Count }
  durable rows: Map<Bool, Flags> = { b: { i: i ≤ 2 for i in Count } for b in Bool }
  durable valid: Flags = { i: True for i in Count }`;
  const log = logOf("Ticker", ["node"], [1, 2, 3].map(add), { variables: ["n"] });
  const source = `${model.replace("MORE", maps)}\ntype Flags = Map<Count, Bool>\n${property}`;
  const { code, text } = await runWithGuess(source, log);
  expect(text).toContain(phrase);
  expect(code).toBe(exit);
});

it.each([
  ["node.paid ≠ old(node.paid)", 12],
  ["node.n > 2 → node.paid = old(node.paid)", 0],
  ["node.book ≠ old(node.book)", 12],
  ["node.n > 2 → node.book = old(node.book)", 0],
  ["node.seen ≠ old(node.seen)", 0],
  ["node.n > 2 → node.seen = old(node.seen)", 12],
])("compares a further key that only one map stores with its initial value: %s", async (formula, exit) => {
  const maps = `durable paid: Map<Count, Bool> = { i: False for i in Count }
  durable seen: Map<Count, Bool> = { i: False for i in Count }
  durable book: { due: Map<Bool, Map<Count, Count>> } = { due: { b: { i: 0 for i in Count } for b in Bool } }`;
  const body = "n += 1; paid[n] := n < 3; seen[n] := True; book.due[True][n] := if n < 3 then 1 else 0";
  const source = `${model.replace("n += 1", body).replace("MORE", maps)}\nstep invariant P: ${formula}`;
  const log = logOf("Ticker", ["node"], [1, 2, 3].map(add), { variables: ["n"] });
  const { code, text } = await runWithGuess(source, log);
  expect(text).toContain(exit === 0 ? "holds" : "does not hold after line 4");
  expect(code).toBe(exit);
});

it.each([
  ["node.n > 2 → (let before = old(node.paid) in before = node.paid)", 0],
  ["let before = old(node.paid) in node.paid ≠ before", 12],
  ["let before = old(node.valid) in node.n > 2 → node.valid ≠ before", 0],
  ["let before = old(node.book) in node.n > 2 → before.due = node.book.due", 0],
  ["node.n > 2 → same(node.paid, old(node.paid))", 0],
  ["¬same(node.paid, old(node.paid))", 12],
  ["node.n > 2 → ¬same(node.valid, old(node.valid))", 0],
  ["node.n > 2 → sameAfter(2, node.paid, old(node.paid))", 0],
])("compares widened maps through a `let` or a parameter: %s", async (formula, exit) => {
  const maps = `durable paid: Flags = { i: False for i in Count }
  durable valid: Flags = { i: True for i in Count }
  durable book: { due: Flags } = { due: { i: False for i in Count } }`;
  const body =
    'let due = book.due; n += 1; paid[n] := n < 3; valid[n] := n < 3; book.due[n] := False; assert due = book.due, "changed"';
  const source = `${model.replace("n += 1", body).replace("MORE", maps)}
type Flags = Map<Count, Bool>
define same(a: Map<Count, Bool>, b: Map<Count, Bool>) = a = b
define sameAfter(k: Count, a: Flags, b: Flags): Bool = if k = 0 then a = b else sameAfter(k - 1, a, b)
step invariant P: ${formula}`;
  const { code, text } = await runWithGuess(
    source,
    logOf("Ticker", ["node"], [1, 2, 3].map(add), { variables: ["n"] }),
  );
  expect(text).toContain(exit === 0 ? "holds" : "does not hold after line 4");
  expect(code).toBe(exit);
});

it.each([
  "let all: Flags = { i: True for i in Count } in node.paid = all",
  "same(node.paid, { i: True for i in Count })",
])("does not give a constructed map the further key of a variable: %s", async (formula) => {
  const body = "n += 1; paid[0] := True; paid[n] := n < 3";
  const source = `${model.replace("n += 1", body).replace("MORE", "durable paid: Flags = { i: False for i in Count }")}
type Flags = Map<Count, Bool>
define same(a: Flags, b: Flags) = a = b
invariant P: node.n > 2 → (${formula})`;
  const log = logOf("Ticker", ["node"], [1, 2, 3].map(add), { variables: ["n"] });
  expect(await runWithGuess(source, log)).toMatchObject({ code: 12, text: expect.stringContaining("does not hold") });
});

it("gives a further key an initial value that depends on its process", async () => {
  const map = "durable owner: Map<Count, Node> = { i: self for i in Count }";
  const source = `${model.replace("MORE", map)}\ninvariant P: node.owner[node.n] = node`;
  const { code, text } = await runWithGuess(
    source,
    logOf("Ticker", ["node"], [1, 2, 3].map(add), { variables: ["n"] }),
  );
  expect(text).toContain("1 property holds");
  expect(code).toBe(0);
});

it.each([
  [[1, 2, 3, 5, 9], 0],
  [[1, 2, 3, 1], 12],
])("raises the parameter of a choice that runs out: %j", async (values, exit) => {
  const text = model
    .replace("0..2", "0..Most\nparam Most = 2")
    .replace("MORE", "action jump { pick b in Count where b > n { n := b } }");
  const log = logOf(
    "Ticker",
    ["node"],
    values.map((n) => ({ ...add(n), action: "jump" })),
    { variables: ["n"] },
  );
  expect((await runWithGuess(text, log)).code).toBe(exit);
});

const sender = (body: string) => `model Sender
param Most = 2
type Count = 0..Most
message Note { v: Count } from Node to Node
network unordered capacity 2
process Node as node {
  volatile isOn: Bool = True
  action tell(v in Count) { ${body} }
  on Note { }
}`;

it.each([
  ["send Note { v } to self", [1, 3, 6, 11], 0],
  ["if isOn { send Note { v } to self }", [1, 3, 6, 11], 0],
  ["for p in Node { send Note { v: max(v, 1) } to p }", [1, 3, 6, 11], 0],
  ["if v mod 2 = 1 { send Note { v } to self }", [1, 3, 6], 12],
  ["if isOn { send Note { v } to self }", [1, -1], 12],
])(
  "raises the range of an argument that only a message shows: %s, %j",
  { tags: "slow" },
  async (body, values, exit) => {
    for (const action of ["tell", null]) {
      const sent = (v: number) => [{ message: "Note", from: "node", to: "node", fields: { v } }];
      const events = values.map((v) => ({ node: "node", action, msg: { sent: sent(v) } }));
      const log = logOf("Sender", ["node"], events, { variables: ["isOn"], args: false, msg: true });
      const { code, text } = await runWithGuess(sender(body), log);
      expect(code, `${action}: ${text}`).toBe(exit);
    }
  },
);
