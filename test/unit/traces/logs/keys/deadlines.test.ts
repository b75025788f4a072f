/** Tests the mappings that require keys to finish. */
import { expect, it } from "vitest";
import { conformWithOfferedGrow } from "../../../../conform-result.ts";
import { checkModel, checkOrders, linesOf, orderModel, outcomes, read } from "./order-logs.ts";

const keys = {
  prompt: "create:5@0 cancel@110",
  late: "create:5@0 cancel@111",
  stuck: "create:5@0 pay:5@10",
  refunded: "create:5@0 pay:5@1 ship@2 refund:1@900",
  recent: "create:5@790 pay:5@800",
  overdue: "create:5@789 pay:5@800",
};

it("fails the keys that finish late or not at all, allowing for the lag", async () => {
  const result = await checkOrders(keys, { lag: 10, deadline: 100 });
  expect(outcomes(result)).toEqual({ late: "unfinished", stuck: "unfinished", overdue: "unfinished" });
  expect(result).toMatchObject({
    verdict: "rejected",
    unfinished: ["recent"],
    failures: [{ lines: ["log:4", "log:6", "log:14"] }],
  });
  const { report } = await checkOrders({ stuck: keys.stuck, other: keys.recent }, { lag: 10, deadline: 100 });
  expect(report).toMatch(/✗ pay\(cents: 5\).*when the log ends, after 800 ms.*status = Paid/s);
});

it("fails every unfinished key of a complete log, unless its last line may be lost", async () => {
  const unfinished = { stuck: "unfinished", recent: "unfinished", overdue: "unfinished" };
  expect(outcomes(await checkOrders(keys, { lag: 10, complete: true }))).toEqual(unfinished);
  const versioned = { a: "create:5#1", b: "create:5#1 cancel#2" };
  expect(outcomes(await checkOrders(versioned, { complete: true }))).toEqual({ a: "unfinished" });
  expect(outcomes(await checkOrders(versioned, { complete: true, lost: 1 }))).toEqual({ a: "lost lines" });
});

const lock = `state isHeld: Bool = False
  action acquire when not isHeld { isHeld := True }
  action release when isHeld { isHeld := False }
  action use when isHeld { }
  action expire when isHeld { isHeld := False }
  terminal when not isHeld`;

it("starts the clock again when a key leaves a terminal state", async () => {
  const lines = linesOf({
    a: "acquire@0 release@9 acquire@500 release@509",
    b: "acquire@0 release@9 acquire@500 release@511",
  });
  expect(outcomes(await checkModel(lock, lines, { lag: 0, deadline: 10 }))).toEqual({ b: "unfinished" });
});

it("checks a key that began before the log", async () => {
  const lines = linesOf({ stuck: "use@0", fine: "use@0 release@5", other: "acquire@900 release@901" });
  const result = await checkModel(lock, lines, { lag: 0, deadline: 10, window: 5 });
  expect(outcomes(result)).toEqual({ stuck: "unfinished", fine: "began earlier" });
});

it("lets a silent action or one of several outcomes finish a key", async () => {
  const lines = linesOf({ a: "acquire@0 acquire@900", early: "use@0", used: "acquire@10 use@900" });
  const silent = await checkModel(lock, lines, {
    lag: 0,
    deadline: 10,
    complete: true,
    window: 0,
    silent: { expire: "a timer" },
  });
  expect(outcomes(silent)).toEqual({ early: "began earlier", used: "unfinished" });
  const model = "state n: 0..2 = 0 action go { pick next in 1..2 { n := next } } terminal when n = 2";
  expect((await checkModel(model, linesOf({ a: "go" }), { complete: true })).report).toBe("");
});

it.each(["", "terminal when True"])("refuses a model that does not say when a key is finished: %s", async (text) => {
  await expect(checkModel(`action go { } ${text}`, [], { complete: true })).rejects.toThrow("does not say when");
});

it("does not skip a last line that is cut off, if the log is complete", async () => {
  const text = '{"action":"create","args":{"cents":1}}\n{"action":"cancel"}\n{"action":"canc';
  const verdictOf = async (complete: boolean) =>
    (await conformWithOfferedGrow(orderModel, { text }, { mapping: { read, window: 0, complete, required: false } }))
      .verdict;
  expect([await verdictOf(false), await verdictOf(true)]).toEqual(["accepted", "unknown"]);
});
