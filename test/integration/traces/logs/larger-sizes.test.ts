/** A run that any large value of a parameter in `grow` explains passes in every command, although no value overflows. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { simulate } from "../../../../src/index.ts";
import { conformResult } from "../../../conform-result.ts";
import { outcomeOf } from "../../../unit/explore/outcomes.ts";
import { logOf, runConform } from "../../../unit/traces/logs/command-run.ts";

function modelFile(text: string): string {
  const declaration = text.startsWith("param A") ? "" : "param A = 3 | ";
  const folder = mkdtempSync(join(tmpdir(), "lockstep-sizes-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "m.spec"), `model M | ${declaration}${text}`.replaceAll(" | ", "\n"));
  return join(folder, "m.spec");
}

const go = (v: unknown, more: object = {}) => ({ action: "go", args: { v, ...more } });
const byKey = (text: string, lines: readonly object[], grow = ["A"]) =>
  conformResult(modelFile(text), { lines }, { grow, mapping: { read: (line) => line, repeats: false } });
const ofNodes = (text: string, events: readonly object[], grow = ["A"]) => {
  const lines = events.map((event) => ({ node: "app", ...event }));
  return conformResult(modelFile(text), { lines: logOf("M", ["app"], lines).trim().split("\n") }, { grow });
};

const wallet = "state n: 0..A = 0 | action go(v in 1..A) when n + v <= A { n += v }";
const ids =
  "type Id = 1..A | state used: Set<Id> = {} | action go(v in Id minus used, w in 0..9999999999) { insert v into used }";

describe.each([
  ["a log with keys", byKey],
  ["a log of nodes", ofNodes],
])("%s", (_, check) => {
  it.each([
    ["a guard", wallet, [go(4999), go(5_000_000_000)]],
    ["a product in a guard", "action go(v in 1..99) when v * v * v <= A { }", [go(90)]],
    ["a computed domain, beside a time", ids, [go(50, { w: 1_790_000_000 })]],
    ["a computed domain that a quantifier visits", `${ids} | invariant I: ∀ a ∈ Id: a > 0`, [go(500, { w: 1 })]],
    ["the length of an argument", "type Batch = Seq<1..2, A> | action go(v in Batch) { }", [go(Array(20).fill(1))]],
    [
      "an earlier `min`",
      "state n: 0..A = 0 | action go(v in 1..999) { n := min(v, A) } | action end when n > 400 { }",
      [go(500), { action: "end" }],
    ],
    ["an invariant", "state n: 0..9999 = 0 | action go(v in 1..99) { n += v * v } | invariant I: n <= A", [go(90)]],
    ["an assertion", 'action go(v in 1..99) { assert v <= A, "v fits" }', [go(90)]],
    [
      "the type of the parameter",
      "param A: 1..1000 = 3 | state n: 0..A = 0 | action go(v in 1..A) { n += v }",
      [go(900), go(100)],
    ],
  ])("makes room for %s", async (_, text, events) => {
    expect((await check(text, events)).report).toBe("");
  });

  it.each([
    ["rejected", ids, [go(50, { w: 1 }), go(50, { w: 1 })]],
    ["violated", "state n: 0..99 = 0 | action go(v in 1..99) { n := v } | invariant I: n <= A and n != 90", [go(90)]],
  ])("is still %s if no size helps", async (verdict, text, events) => {
    expect((await check(text, events)).verdict).toBe(verdict);
  });

  it.each([
    ["param B = 9 | assume B = A * A | action go(v in 1..A) { }", ["A", "B"], /assumption/],
    ["param B = 9 | action go(v in A..2 * A) { }", ["A"], /A\.\.2 \* A/],
  ])("is undecided if it finds no sizes for `%s`", async (text, grow, reason) => {
    const { verdict, report } = await check(text, [go(50), go(100)], grow);
    expect([verdict, report]).toEqual(["unknown", expect.stringMatching(reason)]);
    expect(report).not.toMatch(/\d{6}/);
  });

  it("does not pass beyond the type of a parameter", async () => {
    const outcome = await check(`param A: 1..1000 = 3 | ${wallet}`, [go(900), go(101)]).catch((error) => error);
    expect(outcome.verdict).not.toBe("accepted");
  });

  it("raises the parameters that an assumption relates", async () => {
    const text = "param B = 4 | param C = 5 | assume A <= B | assume B < C | action go(v in 1..A) { }";
    expect((await check(text, [go(4999)], ["A", "B", "C"])).report).toBe("");
  });

  it.each([
    ["B = A + 1", ["A", "B"]],
    ["A mod 2 = 1", ["A"]],
  ])("grows within `assume %s`", async (assumption, grow) => {
    const text = `param B = 4 | assume ${assumption} | action go(v in 1..A) { }`;
    expect((await check(text, [go(100)], grow)).report).toBe("");
  });

  it.each(["(v in 1..A)", "(v in 1..99) when v <= A"])(
    "raises a parameter alone if that suffices for `go%s`",
    async (head) => {
      const text = `param B = 100 | assume A <= B | state left: 0..B = B | action go${head} { left -= v } | action end when left = 30 { }`;
      expect((await check(text, [go(70), { action: "end" }], ["A", "B"])).report).toBe("");
    },
  );

  it("leaves a listed parameter alone if the run needs its set value", async () => {
    const text = `param Quorum = 2 | assume Quorum <= A | ${wallet} | action end(v in 1..9) when v = Quorum { }`;
    expect((await check(text, [{ action: "end", args: { v: 2 } }, go(4999)], ["A", "Quorum"])).report).toBe("");
  });
});

it("the verdict of a key does not depend on the sizes of another", async () => {
  const text = `${wallet} | action end when n = A { }`;
  const small = [go(3), { action: "end" }].map((event) => ({ key: "small", ...event }));
  const large = [go(4999), go(70_000)].map((event) => ({ key: "large", ...event }));
  for (const lines of [small.concat(large), large.concat(small)]) expect((await byKey(text, lines)).report).toBe("");
});

it.each([
  [
    "two arguments",
    "param Q = 2 | param B = 100 | assume A <= B | state left: 0..B = B | action go(v in 1..A, w in 1..Q) { left -= v }",
    [{ ...go(30, { w: 3 }), set: { left: 70 } }],
    ["A", "B", "Q"],
  ],
  [
    "a sum",
    "param B = 3 | assume A <= B | state n: 0..A = 0 | action go(v in 1..3) { n += v } | action end when n = B { n := 0 }",
    [go(3), { action: "end" }, go(3), { action: "end" }],
    ["A", "B"],
  ],
])("sizing a key in advance for %s does not change its verdict", async (_, text, events, grow) => {
  expect((await byKey(text, events, grow)).report).toBe("");
});

it.each([2, 4])("raises the capacity of a network that drops to %i", async (capacity) => {
  const text =
    "param A = 1 | message P { v: 0..9 } from S to R | network fifo capacity A overflow drop | process S as s { action go(v in 0..9) { send P { v } to r } } | process R as r { durable n: 0..9 = 0 | on P { n := msg.v } }";
  const kept = [1, 2, 3, 4].slice(0, capacity);
  const received = (v: number) => ({ action: "on P", args: { v } });
  const events = [...[...kept, 8].map((v) => go(v)), ...kept.map(received), go(9), received(9)];
  expect((await byKey(text, events)).report).toBe("");
});

it("does not size a parameter that a quantifier visits from an unrelated amount", async () => {
  const text =
    "state sold: 0..A = 0 | action go(v in 1..A, cents in 0..9999) when sold < A and v > sold { sold += 1 } | invariant I: ∀ a ∈ 1..A: a + sold > 0";
  const { report } = await byKey(text, [go(1, { cents: 4999 }), go(1, { cents: 4999 })]);
  expect(report).toMatch(/also tried A = \d\d?;/);
});

it("blames the event that is furthest with the set sizes", async () => {
  const { report } = await byKey(`${wallet} | action end when n = A { }`, [go(3), { action: "end" }, go(50), go(0)]);
  expect(report).toContain("✗ go(v: 50)");
});

it("does not name the values that were tried in vain on the way to a pass", async () => {
  const text = `${wallet} | action end when n = A { }`;
  const events = [go(100), { action: "end" }].map((event) => ({ node: "app", ...event }));
  const model = `model M | param A = 3 | ${text}`.replaceAll(" | ", "\n");
  const { code, text: output } = await runConform(model, logOf("M", ["app"], events), ["--grow", "A"]);
  expect([code, output]).toEqual([0, expect.not.stringContaining("also tried")]);
  const keyed = [
    { ...go(100), key: 1 },
    { action: "end", key: 1 },
    { action: "end", key: 2 },
  ];
  expect((await byKey(text, keyed)).report).toMatch(/also tried A = \d\d?;/);
});

describe("explore", () => {
  const explored = (text: string, values: readonly number[], as: (n: number) => unknown = (n) => ({ n })) =>
    outcomeOf({
      stores: { db: new Map([["n", 0]]) },
      nodes: {
        async client({ db }: { db: Map<string, number> }) {
          for (const value of values) await db.set("n", value);
        },
      },
      as: ({ db }: { db: Map<string, number> }) => as(db.get("n")!),
      model: modelFile(`state n: 0..9999 = 0 | ${text}`),
      grow: ["A"],
    });

  it.each([
    ["holds", "action go when n < A { n += 1 }", [1, 2, 3, 4, 5, 6, 7]],
    ["holds", "action go { n += 900 } | invariant I: n <= A", [900, 1800]],
    ["violated", "action go when n < A { n += 1 }", [1, 2, 3, 4, 6]],
    ["violated", "action go { n += 900 } | invariant I: n <= A and n < 1000", [900, 1800]],
  ])("%s with `%s`", async (verdict, text, values) => {
    expect((await explored(text, values)).verdict).toBe(verdict);
  });

  it("says that the exact value may matter", async () => {
    const outcome = await explored("action go when n < A { n += 1 }", [1, 2, 3, 4, 6]);
    expect(JSON.stringify(outcome)).toContain("if the exact value matters, set it");
  });

  it.each([
    ["without keys", (n: number) => ({ n })],
    ["with a key", (n: number) => new Map([["k", { n }]])],
  ])("does not blame a step that the set sizes allow, %s", async (_, as) => {
    const text = "action go when n < A { n += 1 } | action reset when n = A { n := 0 }";
    const outcome = await explored(text, [1, 2, 3, 0, 1, 2, 3, 4], as);
    expect(outcome.verdict).toBe("violated");
    expect(JSON.stringify(outcome)).toContain("no step from { n: 3 } to { n: 4 }");
  });

  it("gives a key its own sizes", async () => {
    const as = (n: number) => new Map(Object.entries({ large: { n: 900 * n }, small: { n: 3 * Math.min(n, 1) } }));
    const text = "action go when n + 900 <= A { n += 900 } | action fill { n := A }";
    expect((await explored(text, [1, 2], as)).verdict).toBe("holds");
  });
});

it.each([
  [4999, "passes"],
  [5000, "the code takes a step that the model does not allow"],
])("simulate makes room for a guard, if the code adds %i: %s", async (cents, expected) => {
  const text =
    "process Server as server { volatile n: 0..99999 = 0 | action go when n + 4999 <= A and n < 9000 { n += 4999 } }";
  const step = ({ n }: { n: number }, { type }: { type: string }) =>
    type === "go" && n < 9000 ? { state: { n: n + cents } } : undefined;
  const definition = {
    model: modelFile(text),
    grow: ["A"],
    processes: { Server: { recover: () => ({ n: 0 }), step } },
  };
  expect(await simulate(definition as never, { seeds: 3 }).then(() => "passes", String)).toContain(expected);
});
