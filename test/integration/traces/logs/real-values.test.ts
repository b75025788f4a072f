/** Checks that real amounts, times and ids fit small models, that wrong ones are rejected, and that limits are neither. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { logOf, runWithOfferedGrow } from "../../../unit/traces/logs/command-run.ts";

const epoch = 1_767_225_600_123;
const modelOf = (body: string, more = "") => `model Real
param Max = 3
param Count = 3
type Amount = 0..Max
type Id = symmetric o[1..Count]
process Node as node {
  durable n: Amount = 0
  ${body.replaceAll(" | ", "\n  ")}
}
${more}
terminal when True`;

/** A number stands for the action `go` that sets `n` to it. */
type Event = number | Readonly<Record<string, unknown>>;
const conform = (model: string, events: readonly Event[]) => {
  const lines = events.map((one) => ({
    node: "node",
    action: "go",
    ...(typeof one === "number" ? { set: { n: one } } : one),
  }));
  return runWithOfferedGrow(model, logOf("Real", ["node"], lines, { variables: ["n"], steps: true }), [
    "--max-time",
    "30",
  ]);
};
const upTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);
const unnamed = (n: number) => ({ action: null, set: { n } });
const later = "action go { pick t in Amount where t > n; n := t }";
const refunds = "action go(c in Amount) when c > 0 and n + c <= total { n += c } | action close when n = total {}";
const order = `durable total: Amount = 0 | action open(c in Amount) { total := c } | ${refunds}`;
const [open, close] = [{ action: "open" }, { action: "close" }];

describe("conform", () => {
  it.each<[string, string, readonly Event[], Event]>([
    ["epoch times", later, [epoch, epoch + 357], epoch],
    ["events without an action", later, [512, epoch].map(unnamed), unnamed(epoch - 1)],
    ["a sum", "action go(c in Amount) when c > 0 { n += c }", [4999, 2_504_999], 4999],
    ["a fee", "action go(c in Amount) { n += c + c div 10 }", [5498, 11_005_498], 11_005_498 + 10],
    ["two choices", "action go(r in Amount, p in 1..2) { n := r * 100 + p }", [101, 98_765_402], 503],
    ["a record", "action go(r in Option<{ c: Amount }>) when r != None { n += r.value.c }", [epoch], 5],
    [
      "row ids",
      "durable used: Set<Amount> = {} | action go { pick i in 1..Max where i notin used; insert i into used; n := i }",
      [48_211, epoch, 7],
      48_211,
    ],
    ["fresh integers", "action go { pick i in fresh(Amount); n := i }", [48_211, epoch, 7], epoch],
    [
      "the keys of a map",
      "durable rows: Map<Amount, Bool> = { k: False for k in Amount } | action go(i in Amount) when not rows[i] { rows[i] := True; n := i }",
      [4211, 4212],
      4211,
    ],
    ["an amount that shows only later", order, [open, 1500, 4999, close], 5000],
    ["an initial amount", `durable total: Amount in Amount | ${refunds}`, [1500, epoch, close], epoch + 1],
    [
      "a logged argument in a range",
      "action go(c in 1..Max) { n := c }",
      [{ args: { c: epoch }, set: { n: epoch } }],
      0,
    ],
    [
      "a product",
      "durable k: Amount = 0 | action go(c in Amount, q in Amount) { k := q; n := c * q }",
      [{ set: { k: 300, n: 300 * 4999 } }],
      { set: { k: 2, n: 4999 } },
    ],
    [
      "a batch of amounts",
      "durable k: Amount = 0 | action go(c in Amount) when c > 0 { k += 1; n += c }",
      [{ action: null, set: { k: 5, n: 49_999 } }],
      { action: null, set: { k: 8, n: 50_001 } },
    ],
    ["several limited amounts", "action go(c in 1..1000) { n += c }", [unnamed(4500)], unnamed(4499)],
    ["an initial amount in a range", `durable total: Amount in 1..Max | ${refunds}`, [epoch, close], epoch + 1],
    [
      "an amount that a later action of the event changes",
      "durable k: 0..2 = 0 | action go(c in Amount) when k = 0 { n := c; k := 1 } | action triple when k = 1 { n := 3 * n; k := 2 }",
      [{ action: null, set: { k: 2, n: 3 * 4999 } }],
      unnamed(5),
    ],
    ["a die", "action go { pick d in 1..6; n += d }", [6, 12], 19],
  ])("fits %s, and rejects a wrong event after them", { tags: "slow" }, async (_, body, events, wrong) => {
    const [good, bad] = [await conform(modelOf(body), events), await conform(modelOf(body), [...events, wrong])];
    expect(good.code, good.text).toBe(0);
    expect(good.text).not.toMatch(/Count \d+ →/);
    expect([bad.code, bad.result.explained], bad.text).toEqual([12, events.length]);
  });

  it("shows the guard that refuses the real amount", async () => {
    const { text } = await conform(modelOf(order), [{ ...open, args: { c: 4999 } }, 6000]);
    expect(text).toMatch(/n \+ c <= total.*c = 6000/);
  });

  it("follows an amount through a message that is not logged", async () => {
    const model = modelOf(
      "action open(c in Amount) { send Pay { c } to self } | on Pay { n += 2 * msg.c }",
      "message Pay { c: Amount } from Node to Node\nnetwork unordered capacity 1",
    );
    const { code, text } = await conform(model, [open, { action: "on Pay", set: { n: 9998 } }]);
    expect(code, text).toBe(0);
    expect((await conform(model, [open, { action: "on Pay", set: { n: 9999 } }])).code).toBe(12);
  });

  it("rejects a wrong event among the many orders of events on a large table", { tags: "slow" }, async () => {
    const text = `model Real param Count = 3 type Id = symmetric o[1..Count]
      state rows: Map<Id, 0..2> = { id: 0 for id in Id }
      process Pod as p[1..2] { action put(id in Id, n in 1..2) { rows[id] := n } action get(id in Id, n in 0..2) when rows[id] = n {} }`;
    const event = (node: string, action: string, id: number, n: number) => ({ node, action, args: { id, n } });
    const puts = upTo(40).flatMap((id) => [event("p1", "put", id, 1), event("p2", "put", id === 1 ? 1 : -id, 2)]);
    const check = (n: number) =>
      runWithOfferedGrow(
        text,
        logOf("Real", ["p1", "p2"], [...puts, event("p2", "get", 1, n)], {}).replace('["lines"]', "[]"),
      );
    expect([(await check(0)).code, (await check(1)).code, (await check(2)).code]).toEqual([12, 0, 0]);
  });

  it("draws any number of fresh ids", async () => {
    const model = modelOf("durable id: Option<Id> = None | action go { pick i in fresh(Id); id := Some(i) }");
    const events = upTo(200).map((at) => ({ set: { id: `uuid-${at}` } }));
    expect((await conform(model, events)).text).toContain("fit this log: Count 3 → 384");
    expect((await conform(model, [...events.slice(0, 6), events[2]!])).code).toBe(12);
  });

  const depth = "define depth(k: Int): Int = if k = 0 then 0 else 1 + depth(k - 1)";
  it.each<[string, string, string, readonly Event[], number]>([
    ["deep recursion in an invariant", later, `${depth}\ninvariant Same: depth(node.n) = node.n`, [250], 0],
    ["a violation beyond that depth", later, `${depth}\ninvariant Low: depth(node.n) < 250`, [250], 12],
    [
      "recursion beyond the stack in an invariant",
      later,
      `${depth}\ninvariant Same: depth(node.n) = node.n`,
      [epoch],
      3,
    ],
    ["the same in a guard", `${later} | action close when depth(n) > 0 {}`, depth, [epoch, close], 3],
    [
      "the same in an assertion",
      `${later} | action close { assert depth(n) > 0, "positive" }`,
      depth,
      [epoch, close],
      3,
    ],
    ["a typed fold", later, "invariant Same: node.n = fold(t: 0..2 * Max = 0 for e in [node.n]: t + e)", [50], 0],
    ["a quantifier over all times", later, "invariant Known: exists t in Amount: t = node.n", [epoch], 3],
    ["a map over all times", `durable m: Map<Amount, Bool> = { k: False for k in Amount } | ${later}`, "", [epoch], 0],
    [
      "a map that differs at all times",
      `durable m: Map<Amount, Bool> = { k: k > 0 for k in Amount } | ${later}`,
      "",
      [epoch],
      3,
    ],
    ["an overflow", later, "invariant Square: node.n * node.n >= 0", [epoch], 3],
    ["a negative amount", "action go(c in Amount) { n := c }", "", [{ args: { c: -5 }, set: { n: -5 } }], 12],
    [
      "an unlogged even choice",
      `durable m: Map<Amount, 0..1> = { k: 0 for k in Amount } | durable h: Amount = 0 | action open(c in Amount) when c mod 2 = 0 { h := 2 * c } | ${later}`,
      "",
      [50, open],
      0,
    ],
    ["a small square", "action go(c in Amount) { n := c * c }", "", [49 * 49], 0],
    ["a large square", "action go(c in Amount) { n := c * c }", "", [4999 * 4999], 3],
    [
      "a hundred unlogged times",
      "durable seen: Amount = 0 | action go { pick t in Amount where t > seen; seen := t; n += 1 }",
      "",
      upTo(100),
      0,
    ],
  ])("decides %s", async (_, body, more, events, exit) => {
    const { code, text } = await conform(modelOf(body, more), events);
    expect(code, text).toBe(exit);
  });
});

describe("compare", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "lockstep-values-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  let models = 0;
  /** The code sets `n` to 1 and then to `next`. */
  const compare = (text: string, next: number) => {
    const model = path.join(folder, `${models++}.spec`);
    writeFileSync(model, text.replace("durable", "volatile"));
    const Node: Process = {
      recover: () => ({ n: 0 }),
      matching: "inferred",
      inputs: () => [{ type: "work" }],
      step: ({ n }, { type }) => (type === "work" && n < 2 ? { state: { n: n === 0 ? 1 : next } } : undefined),
    };
    return lockstep({ model, processes: { Node }, grow: ["Max"] });
  };

  it.each(["fresh(Id)", "Id where i notin used"])("learns the ids that the code picks from %s", async (domain) => {
    const model = path.join(folder, `${models++}.spec`);
    const body = `volatile used: Set<Id> = {} | volatile open: Option<Id> = None
      action create when open = None { pick i in ${domain}; insert i into used; open := Some(i) }
      action close(i in Id) when open = Some(i) { open := None }`;
    writeFileSync(model, modelOf(body).replace("durable n: Amount = 0", ""));
    const check = (period: number) => {
      const Node: Process = {
        recover: () => ({ used: [], open: null }),
        step({ used, open }, input) {
          const id = `0b0e7c1a-5d55-4a0e-9a10-6f1f4c1d000${used.length % period}`;
          if (input.type === "create" && open === null) return { state: { used: [...used, id], open: id } };
          return input.type === "close" && input.i === open ? { state: { used, open: null } } : undefined;
        },
      };
      return lockstep({ model, processes: { Node }, grow: ["Count"] });
    };
    expect((await check(9)).cutBy).toHaveLength(1);
    await expect(check(2)).rejects.toThrow(/✗.*o1 is "0b0e7c1a/s);
  });

  it.each([
    "action go { pick t in Amount where t > n and t mod 2 = 1; n := t }",
    "action go { pick t in 1..Max where t != n and t mod 2 = 1; n := t }",
    "action go(c in Amount) when (n + c) mod 2 = 1 { n += c }",
  ])(
    "cuts a jump that only the bound prevents, and follows it within a large bound: %s",
    { tags: "slow" },
    async (body) => {
      const [small, large] = [modelOf(body), modelOf(body).replace("Max = 3", `Max = ${2 * epoch}`)];
      expect((await compare(small, epoch)).cutBy.map(({ bound }) => bound)).toEqual(["Max = 3"]);
      expect((await compare(large, epoch)).cutBy).toEqual([]);
      for (const model of [small, large]) await expect(compare(model, epoch + 1)).rejects.toThrow("✗");
    },
  );
});
