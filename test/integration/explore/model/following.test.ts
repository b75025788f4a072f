/** `explore` with a model: forbidden transitions, declared sequences, keys, real values, and what the reports say. */

import { describe, expect, it, onTestFinished, vi } from "vitest";
import { ModelFollower } from "../../../../src/explore/model/follower.ts";
import { explore } from "../../../../src/index.ts";
import { withOfferedAccept } from "../../../offered-accept.ts";
import { offeredGrow } from "../../../offered-grow.ts";
import { outcomeOf } from "../../../unit/explore/outcomes.ts";

/** A system whose `as` returns each of `shown` in turn. */
const showing = (text: string, shown: readonly unknown[], options: object = {}) => ({
  stores: { db: new Map([["at", 0]]) },
  nodes: {
    async app({ db }) {
      for (let at = 1; at < shown.length; at++) await db.set("at", at);
    },
  },
  model: { file: "model.spec", text },
  as: ({ db }) => shown[db.get("at")],
  ...options,
});

type Given = Parameters<typeof showing>;

/** The system, with the `grow` that its verdict offers if it exceeds a size. */
async function withOfferedGrow(...given: Given) {
  const system = showing(...given);
  const grow = offeredGrow((await outcomeOf(system)).advice ?? "");
  return grow ? { ...system, grow } : system;
}

async function passes(...given: Given) {
  const system = await withOfferedGrow(...given);
  return (await withOfferedAccept((more) => explore({ ...system, ...more } as never))).model!;
}

async function fails(...given: Given) {
  const outcome = await outcomeOf(await withOfferedGrow(...given));
  expect(outcome.verdict, outcome.reason ?? outcome.message).toBe("violated");
  return outcome.counterexample.violation;
}

const payout = `model Payout
state status: Draft | Submitted | Approved | Rejected | Sent = Draft
action submit when status = Draft { status := Submitted }
action approve when status = Submitted { status := Approved }
action reject when status = Submitted { status := Rejected }
action pay when status = Approved { status := Sent }
action reopen when status in {Rejected, Sent} { status := Draft }
step invariant OnlyApprovedIsSent: status = Sent => old(status) = Approved`;
const statuses = (text: string) => text.split(" ").map((status) => ({ status }));

const flags = `model Flags state paid: Bool = False state shipped: Bool = False
action pay { paid := True } action ship when paid { shipped := True }`;
const bothFlags = [false, true].map((value) => ({ paid: value, shipped: value }));

const counter = "model Count state n: 0..30000 = 0";
const counting = `${counter} action add when n < 30000 { n += 1 }`;
const counts = (...values: number[]) => values.map((n) => ({ n }));

const order = `model Order
param MaxCents = 3
type Cents = 0..MaxCents
state status: Absent | Pending | Paid | Cancelled = Absent
state total: Cents = 0
state refunded: Cents = 0
action create(cents in Cents) when status = Absent and cents > 0 { status := Pending; total := cents }
action pay when status = Pending { status := Paid }
action cancel { require status = Pending; status := Cancelled }
action refund(cents in Cents) when status = Paid and refunded + cents <= total { refunded += cents }
terminal when status = Cancelled`;
const row = (status: string, refunded = 0, total = 4999) => ({ status, total, refunded });
const absent = row("Absent", 0, 0);
const [first, second] = ["0b0e7c1a-5d55-4a0e-9a10-6f1f4c1d0001", "0b0e7c1a-5d55-4a0e-9a10-6f1f4c1d0002"];

describe("a change", () => {
  it("may not pass through other values, and the report has the nearest action", async () => {
    const { kind, message, source } = await fails(payout, statuses("Draft Submitted Rejected Sent"));
    expect([kind, source.line]).toEqual(["model", 6]);
    expect(message).toMatch(/pay is not enabled: .*status = Approved.*\n {2}status = Rejected/);
    expect(message).toContain('sequences: [["reopen", "submit", "approve", "pay"]]');
  });

  it("is not explained by an unrelated action", async () => {
    const text = `model Bill state status: New | Open | Paid = New state total: 0..3 = 0
      action create(n in 1..3) when status = New { status := Open; total := n }
      action pay when status = Open { status := Paid }`;
    const bill = (status: string, total: number) => ({ status, total });
    const reasonFor = async (...shown: object[]) => (await fails(text, [bill("New", 0), ...shown])).message;
    expect(await reasonFor(bill("Open", 0))).toContain("can take create(1), but the values differ");
    expect(await reasonFor(bill("Open", 2), bill("Paid", 3))).toContain("can take pay, but the values differ");
    expect(await reasonFor(bill("Open", 2), bill("New", 0))).toContain("No action makes a similar change.");
  });

  it("may be a declared sequence, but not a part of one", async () => {
    const options = { sequences: [["submit", "approve", "pay"]] };
    expect(await passes(payout, statuses("Draft Sent"), options)).toMatchObject({
      name: "Payout",
      neverExercised: ["reject", "reopen"],
    });
    await fails(payout, statuses("Draft Approved"), options);
    await fails(payout, statuses("Draft Submitted Sent"), options);
  });

  it("may be several steps on different variables only if that is declared", async () => {
    expect((await fails(flags, bothFlags)).message).toContain('sequences: [["pay", "ship"]]');
    await passes(flags, bothFlags, { sequences: [["pay", "ship"]] });
  });

  it("may be several steps on different members of a set only if that is declared", async () => {
    const text = "model Done state done: Set<1..3> = {} action finish(n in 1..3) { done := done union {n} }";
    const shown = [{ done: [] }, { done: [1, 3] }];
    expect((await fails(text, shown)).message).toContain('sequences: [["finish", "finish"]]');
    await passes(text, shown, { sequences: [["finish", "finish"]] });
  });

  it("may repeat an action if that is declared, within the budget", async () => {
    const { message } = await fails(counting, counts(0, 50));
    expect(message).toContain("n is 50 in the code, and 1 in the model");
    expect(message).toContain('sequences: [["add+"]]');
    const options = { sequences: [["add+"]] };
    await passes(counting, counts(0, 50), options);
    expect((await outcomeOf(showing(counting, counts(0, 25_000), options))).cause).toBe("modelBudget");
  });

  it("may need a hidden step before an earlier change", async () => {
    const text = `${counter} state ready: Bool = False action prepare when n = 0 { ready := True }
      action first when n = 0 { n := 1 } action second when n = 1 ∧ ready { n := 2 }`;
    expect(await passes(text, counts(0, 1, 2))).toMatchObject({
      hidden: ["prepare"],
      neverExercised: [],
    });
  });

  it("is rejected although a hidden clock has no end", async () => {
    const text = `${payout} param MaxTime = 3 state time: 0..MaxTime = 0 action wait bound time < MaxTime { time += 1 }`;
    await fails(text, statuses("Draft Submitted Sent"));
  });

  it("may not skip values while `as` omits a variable", async () => {
    const [pending, omitted] = [row("Pending"), { total: 4999 }];
    await passes(order, [absent, pending, omitted, row("Paid")]);
    await passes(order, [{ status: "Absent" }, { status: "Pending" }, row("Paid")]);
    await fails(order, [absent, { total: 0 }, row("Paid")]);
  });

  it("must happen at least once", async () => {
    expect((await outcomeOf(showing(payout, statuses("Draft Draft")))).cause).toBe("projectionNeverChanges");
  });

  it.each([
    [[["aprove"]], "did you mean `approve`?"],
    [["approve", "pay"], "a list of lists"],
    [[[]], "a list of lists"],
  ])("cannot be declared as %j", async (sequences, message) => {
    await expect(passes(payout, [], { sequences })).rejects.toThrow(message);
  });
});

describe("properties", () => {
  it.each(["invariant Small: n < 2", "step invariant Small: old(n) < 1"])("%s is checked", async (property) => {
    expect(await fails(`${counting}\n${property}`, counts(0, 1, 2))).toMatchObject({
      kind: "invariant",
      message: expect.stringContaining(`the ${property.split(":")[0]} of Count`),
      source: { line: 2 },
    });
  });

  it("an invariant holds after a hidden step, but need not between the steps of one change", async () => {
    const text = `${flags} invariant Together: paid = shipped`;
    await passes(text, bothFlags, { sequences: [["pay", "ship"]] });
    expect((await fails(text, [{ shipped: false }, { shipped: true }])).kind).toBe("invariant");
  });

  it("a step invariant applies to each step of a declared sequence", async () => {
    const text = `${flags} step invariant PaidFirst: shipped => old(paid)`;
    const reversed = `${flags} step invariant ShippedFirst: paid => old(shipped)`;
    expect((await fails(reversed, bothFlags, { sequences: [["pay", "ship"]] })).message).toContain("ShippedFirst");
    await passes(text, bothFlags, { sequences: [["pay", "ship"]] });
  });
});

describe("keys", () => {
  const tables = (...all: object[][]) => all.map((rows) => new Map(rows.map((one, at) => [[first, second][at], one])));

  it("have an instance each, and may change together", async () => {
    const shown = tables([], [row("Pending")], [row("Paid"), row("Pending")], [row("Paid"), row("Cancelled")]);
    expect(await passes(order, shown)).toMatchObject({ keys: 2, neverExercised: ["refund"] });
  });

  it("are named in a rejection, which leaves out the others", async () => {
    const { key, message } = await fails(order, tables([], [row("Pending"), row("Paid")]));
    expect(key).toBe(`"${second}"`);
    expect(message).toContain(second);
    expect(message).not.toContain(first);
    expect(message).toContain('[["create", "pay"]]');
  });

  it.each([row, (status: string) => ({ status })])("may be in the initial data: %#", { tags: "slow" }, async (show) => {
    expect((await passes(order, tables([show("Pending")], [show("Paid")]))).seededKeys).toBe(1);
    await fails(order, tables([show("Paid")], [show("Cancelled")]));
  });

  it("may disappear in a terminal state, or by returning to the initial values", async () => {
    await passes(order, tables([], [row("Pending")], [row("Cancelled")], [], [row("Pending")]));
    const rejected = statuses("Draft Submitted Rejected").map((one) => [one]);
    expect((await passes(payout, tables([], ...rejected, [], ...rejected))).exercised).toContain("reopen");
    expect((await fails(order, tables([], [row("Pending")], []))).message).toContain("may disappear only");
  });

  it.each([
    [[{ [first]: absent }], "return a Map"],
    [[new Map([[undefined, absent]])], "a key must be a string or a number"],
    [[new Map([[7, { status: "paid" }]])], "for the key 7, `as` returns a `status`"],
    [[new Map(), absent], "only in some states"],
  ])("are validated: %#", async (shown, message) => {
    expect((await outcomeOf(showing(order, shown))).message).toContain(message);
  });
});

describe("real values", () => {
  const paid = [absent, row("Pending"), row("Paid")];

  it("raise the bound of an amount", async () => {
    const { lifted } = await passes(order, [...paid, row("Paid", 1250), row("Paid", 4999)]);
    expect(lifted.map(({ name }) => name)).toEqual(["MaxCents"]);
    await passes(order, [absent, row("Paid", 1250)], { sequences: [["create", "pay", "refund"]] });
    await passes(order, [{ status: "Absent" }, row("Pending"), row("Paid")]);
  });

  it("give the same verdicts if every search of the model is too slow for a turn", async () => {
    const { timed } = ModelFollower.prototype;
    const spy = vi.spyOn(ModelFollower.prototype, "timed").mockImplementation(function (turn) {
      return timed.call(this, turn, -1);
    });
    onTestFinished(() => spy.mockRestore());
    await passes(order, paid);
    expect((await fails(order, [...paid, row("Cancelled")])).message).toContain("cancel is not enabled");
  });

  it("do not accumulate over random runs", async () => {
    const text = `model Jobs param Count = 1 type Id = symmetric j[1..Count] state jobs: Set<Id> = {}
      action add(id in Id) { jobs := jobs union {id} }`;
    const { lifted } = await passes(text, [], {
      stores: { db: new Set() },
      nodes: { app: ({ db }) => db.add(crypto.randomUUID()) },
      as: ({ db }) => ({ jobs: [...db] }),
      seeds: 10,
    });
    expect(lifted).toEqual([]);
  });

  it("of a hidden variable do not delay a rejection", { tags: "slow" }, async () => {
    const shown = ["Absent", "Pending", "Paid", "Cancelled"].map((status, at) => ({ status, total: at && 2_500_000 }));
    expect((await fails(order, shown, { sequences: [["create", "pay"]] })).message).toContain("cancel is not enabled");
  });

  it("appear in the false guard", { tags: "slow" }, async () => {
    const { message } = await fails(order, [...paid, row("Paid", 3000), row("Paid", 6000)]);
    expect(message).toContain("refund(3000) is not enabled");
    expect((await fails(order, [...paid, row("Cancelled")])).message).toContain("cancel is not enabled");
  });

  it("may be epoch times, also in the initial state", async () => {
    const text = `model Lease param MaxTime = 3 state n: 0..MaxTime in 0..MaxTime
      action renew(time in 0..MaxTime) when time > n { n := time }`;
    const now = 1_893_456_000_000;
    await passes(text, counts(now, now + 30_000));
    expect((await fails(text, counts(now, now - 1))).message).toContain(`renew(${now - 1}) is not enabled`);
  });

  it("may exceed a `bound`, but not a guard", async () => {
    const text = (word: string) =>
      `model Tries param Max = 2 state n: 0..Max = 0 action retry ${word} n < Max { n += 1 }`;
    await passes(text("bound"), counts(0, 1, 2, 3));
    await fails(text("when"), counts(0, 1, 2, 3));
  });

  const amounts = "model Amounts param Max = 3 state n: 0..Max = 0 action add(c in 1..Max) { n += c }";

  it("may not be negative in `0..Max`", async () => {
    const { message } = await fails(`${amounts} action take(c in 1..Max) { n -= c }`, counts(0, 5, -4));
    expect(message).toMatch(/-4.*outside 0\.\./);
  });

  it("may follow from a later step of a sequence", async () => {
    const text = `${amounts} state isDone: Bool = False action triple when not isDone { n := 3 * n; isDone := True }`;
    const shown = (n: number) => [
      { n: 0, isDone: false },
      { n, isDone: true },
    ];
    const options = { sequences: [["add", "triple"]] };
    await passes(text, shown(3 * 4999), options);
    await fails(text, shown(3 * 4999 + 1), options);
  });

  it("may come from either of two actions whose samples are equal", async () => {
    const text = `model Quotes param Max = 3 state n: 0..Max = 0 state quote: 0..Max = 0
      action capped(c in 0..Max) when n = 0 { quote := min(c, 1000); n := 1 }
      action free(c in 0..Max) when n = 0 { quote := c; n := 1 }
      action accept when n = 1 { n := quote + 2 }`;
    await passes(text, counts(0, 1, 4999));
  });

  it("may be UUIDs, which a rejection shows", async () => {
    const text = `model Jobs param Count = 1 type Id = symmetric j[1..Count] type Status = New | Running | Done
      state jobs: Map<Id, Status> = { id: New for id in Id }
      action begin(id in Id) when jobs[id] = New { jobs[id] := Running }
      action finish(id in Id) when jobs[id] = Running { jobs[id] := Done }`;
    const shown = (status: string) => [{ jobs: {} }, { jobs: { [first]: "Running", [second]: status } }];
    const options = { sequences: [["begin", "begin"]] };
    await passes(text, shown("Running"), options);
    const { message } = await fails(text, shown("Done"), options);
    expect(message).toMatch(new RegExp(`finish\\("?${second}"?\\) is not enabled`));
  });
});

describe("a model whose sizes the code exceeds", () => {
  const ids = (end: string, rest: string) => `model Ids param Max = 2
    type Id = 0..${end}
    state n: Id = 0
    state seen: Set<Id> = {0}
    ${rest}`;
  const step = "{ n += 1; insert n into seen }";
  const fewSeen = "count(i in Id where i in seen) <= 3";
  const [invariant, guard] = [`action add ${step} invariant Few: ${fewSeen}`, `action add when ${fewSeen} ${step}`];

  it("evaluates an invariant over all values of a type that grows", async () => {
    await fails(ids("Max", invariant), counts(0, 1, 2, 3));
  });

  it("is undecided beyond a literal range, unless that is declared a rule", async () => {
    const shown = counts(0, 1, 2, 3, 4);
    await fails(ids("Max", guard), shown);
    await fails(ids("2", guard), shown, { grow: [] });
    expect((await outcomeOf(showing(ids("2", guard), shown))).reason).toContain("the run exceeds `0..2`");
  });
});

it.each([2, 3, 4])("finds the changed key of a map with %i keys, whichever value is the most common", async (size) => {
  const text = `model Done param MaxId = ${size}
    type Id = 1..MaxId
    state done: Map<Id, Bool> = { i: False for i in Id }
    action finish(i in Id) when not done[i] { done[i] := True }`;
  const ids = Array.from({ length: size }, (_, at) => at + 1);
  for (const order of [ids, ids.toReversed()]) {
    const after = (count: number) => ({ done: new Map(order.map((id, at) => [id, at < count])) });
    expect((await passes(text, [0, ...ids].map(after))).exercised).toEqual(["finish"]);
    await fails(text, [0, 2].map(after));
  }
});

it("finds a key whose entry the step has already changed by a chosen amount", async () => {
  const text = `model Fees param MaxId = 2 param MaxCents = 9
    type Id = 1..MaxId
    type Cents = 0..MaxCents
    state m: Map<Id, Cents> = { i: 2 for i in Id }
    action pay(i in Id, fee in Cents) { m[1] += fee; m[i] += 1 }`;
  const balances = (...all: number[][]) => all.map(([first, second]) => ({ m: { 1: first, 2: second } }));
  expect((await passes(text, balances([2, 2], [4, 2]))).exercised).toEqual(["pay"]);
  await fails(text, balances([2, 2], [4, 4]));
});
