/** Tests the order that a mapping declares, and the reorderings that a verdict names. */
import { expect, it } from "vitest";
import type { Mapping } from "../../../../../src/index.ts";
import { conformWithOfferedGrow } from "../../../../conform-result.ts";
import { bucketOf, runSeed } from "../../../../sample.ts";
import { checkOrders, eventsOf, orderModel, outcomes, read } from "../../../../unit/traces/logs/keys/order-logs.ts";

const checkFiles = (texts: string[], mapping: Mapping) =>
  conformWithOfferedGrow(
    orderModel,
    texts.map((text) => ({ lines: eventsOf("a", text) })),
    { mapping: { read, grow: ["MaxCents"], ...mapping } },
  );

const swapped = {
  tie: "create:5@0 ship@1 pay:5@1",
  near: "create:5@0 ship@1 pay:5@3",
  back: "create:5@0 ship@9 pay:5@1",
};

it("names every reordering, and makes none between equal times with `lag: 0`", async () => {
  expect(await checkOrders(swapped, { lag: 5, grow: ["MaxCents"] })).toMatchObject({
    verdict: "accepted",
    reorderedKeys: ["tie", "near"],
  });
  const { report } = await checkOrders({ tie: swapped.tie, back: swapped.back, bad: "ship@0" }, { lag: 0 });
  expect(report).toContain("2 of 3 keys do not conform");
  expect(report).toContain("lines were reordered by their times: 1 key, back");
});

it("keeps the order of a file, whatever the times and the lag", async () => {
  const result = await checkOrders({ ...swapped, stepped: "create:5@900 pay:5@0" }, { lag: 5, ordered: "file" });
  expect(outcomes(result)).toEqual({ tie: "rejected", near: "rejected", back: "rejected" });
  expect(result.report).not.toContain("With `lag");
});

it("does not excuse a failure at the end of an excerpt of one ordered file", async () => {
  const keys = { good: "create:1@0", last: "create:5@500 ship@1000" };
  expect(outcomes(await checkOrders(keys, { lag: 5, window: 0 }))).toEqual({ last: "cut off" });
  expect(outcomes(await checkOrders(keys, { lag: 5, window: 0, ordered: "file" }))).toEqual({ last: "rejected" });
});

it("does not take the order of the files for an order of equal times", async () => {
  const files = ["create:5@0 ship@1", "pay:5@1"];
  for (const texts of [files, files.toReversed()]) expect((await checkFiles(texts, { lag: 0 })).report).toBe("");
});

it("interleaves files without times", async () => {
  expect((await checkFiles(["pay:5 refund:1", "create:5 ship"], { ordered: "file" })).report).toBe("");
  expect(outcomes(await checkFiles(["refund:1 pay:5", "create:5 ship"], { ordered: "file" }))).toEqual({
    a: "rejected",
  });
});

it("does not pass a version that goes backwards in an ordered file", async () => {
  expect(outcomes(await checkOrders({ a: "pay:5#2 create:5#1" }, { ordered: "file" }))).toEqual({ a: "undecided" });
});

it("keeps the order of versions that are further apart than the lag", async () => {
  const keys = { a: "create:5@0 pay:5@5#2 refund:1@12#1" };
  expect(outcomes(await checkOrders(keys, { lag: 10 }))).toEqual({ a: "rejected" });
});

it("does not take the same line of two nodes for a copy", async () => {
  const model = {
    file: "m.spec",
    text: "model M state led: Bool = False process N as n[1..2] { action lead when not led { led := True } }",
  };
  const logs = ["n1", "n2"].map((file) => ({ file, text: "elected\n" }));
  const mapping: Mapping = { lag: 0, read: (_, { file }) => ({ action: "lead", node: file, time: 1 }) };
  expect((await conformWithOfferedGrow(model, logs, { mapping })).verdict).toBe("rejected");
});

it.each([undefined, "node"] as const)("agrees with trying all permutations, with `ordered: %s`", async (ordered) => {
  const text = `model M
    state n: 0..20 = 0
    action up { n += 1 }
    action down when n > 0 { n -= 1 }
    invariant Small: n < 3`;
  type Event = { key: number; action: string; time: number; node: number };
  const isPossible = (n: number, rest: Event[], mustPrecede: (one: Event, other: Event) => boolean): boolean =>
    rest.length === 0 ||
    rest.some((event, at) => {
      const next = n + (event.action === "up" ? 1 : -1);
      if (next < 0 || next > 2 || rest.some((other) => mustPrecede(other, event))) return false;
      return isPossible(next, rest.toSpliced(at, 1), mustPrecede);
    });
  let draws = 0;
  const below = (limit: number) => bucketOf(`${runSeed} ${draws++}`, limit);
  const runs = Array.from({ length: 400 }, (_, key) => {
    let time = 0;
    return Array.from({ length: 1 + below(6) }, () => {
      time += below(2);
      return { key, action: below(2) ? "up" : "down", time, node: below(3) };
    });
  });
  const expected = runs.map((run) => {
    const isEarlierLine = (one: Event, other: Event) =>
      run.indexOf(one) < run.indexOf(other) && (!ordered || one.node === other.node);
    if (isPossible(0, run, (one, other) => one.time < other.time || isEarlierLine(one, other))) return "in order";
    const isAllowed = isPossible(
      0,
      run,
      (one, other) => one.time < other.time - 1 || (!!ordered && isEarlierLine(one, other)),
    );
    return isAllowed ? "reordered" : "fails";
  });
  const mapping = { read, lag: 1, repeats: false, ordered };
  const result = await conformWithOfferedGrow({ file: "m.spec", text }, { lines: runs.flat() }, { mapping });
  const failed = outcomes(result);
  const verdictOf = (key: string) =>
    failed[key] ? "fails" : result.reorderedKeys.includes(key) ? "reordered" : "in order";
  expect(runs.map((_, key) => verdictOf(`${key}`))).toEqual(expected);
  expect(new Set(expected).size).toBe(3);
});

it("has no warning for a lost or copied line that the mapping declares", async () => {
  const accepts = async (keys: Record<string, string>, mapping: Mapping) => {
    const { verdict, warnings = [] } = await checkOrders(keys, mapping, { strict: true });
    expect(verdict).toBe(warnings.length > 0 ? "unknown" : "accepted");
    return warnings.map(({ accept }) => accept);
  };
  expect(await accepts({ a: "create:3 ship", b: "create:1" }, { lost: 1 })).toEqual([]);
  expect(await accepts({ a: "create:3#1 pay:3#3" }, {})).toEqual(["lost: 1"]);
  expect(await accepts({ a: "create:3#1 pay:3#3" }, { lost: 1 })).toEqual([]);
  expect(await accepts({ a: "create:3@0 cancel@1 cancel@1" }, { lag: 0, repeats: true })).toEqual([]);
  const lines = [...eventsOf("a", "create:3"), '{"key":"b",'];
  const { report, notChecked } = await conformWithOfferedGrow(orderModel, { lines }, { mapping: { read, lost: 1 } });
  expect([report, notChecked?.map(({ name }) => name)]).toEqual(["", expect.arrayContaining(["1 damaged line"])]);
});

it.each<[object, string]>([
  [{ ordered: true }, '`ordered` must be "file" or "node"'],
  [{ ordered: "node" }, "this event has no `node`"],
  [{ loggedFaults: ["reboot"] }, "`loggedFaults` must be"],
  [{ deadline: "1h" }, "`deadline` must be a number"],
  [{ deadline: 5 }, "this event has no `time`"],
])("refuses the mapping %j", async (mapping, message) => {
  await expect(checkOrders({ a: "create:5" }, mapping)).rejects.toThrow(message);
});

it("refuses times in two units next to a number that is no date", async () => {
  const files = ["create:5@0 pay:5@1772359250", "ship@1772359200000"];
  await expect(checkFiles(files, { lag: 0 })).rejects.toThrow("the unit of `time` is unclear");
});

it("keeps the order of a file whose line is a copy from another file", async () => {
  const mapping: Mapping = { ordered: "file", repeats: true, read: (line) => ({ ...line, id: line.action }) };
  expect((await checkFiles(["create:5 pay:5", "pay:5 ship pay:5"], mapping)).report).toBe("");
  expect(outcomes(await checkFiles(["create:5 pay:5", "ship pay:5"], mapping))).toEqual({ a: "rejected" });
});
