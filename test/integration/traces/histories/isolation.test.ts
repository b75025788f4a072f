/** Tests `history --isolation`: the name of each anomaly, the levels that forbid it, and the fallback to the search. */
import { expect, it } from "vitest";
import { standardSample } from "../../../sample.ts";
import { event, op, runHistory } from "../../../unit/traces/histories/history-command.ts";
import { isolationTests, levels, otherLevels } from "./isolation.suite.ts";
import { jsonLines, transactionEvents } from "./random-transactions.js";

const serial = (...transactions: string[]) => transactions.map((text) => op("txn", `[${text}]`)).join("");
const ending = (type: string, text: string) => event("invoke", "txn", `[${text}]`) + event(type, "txn", `[${text}]`);
const skew = serial("[:r :x nil] [:w :y 1]", "[:r :y nil] [:w :x 1]");

const outcomes = (history: string, ...options: string[]) => outcomesAt(levels, history, ...options);

async function outcomesAt(chosen: readonly string[], history: string, ...options: string[]) {
  const found = [];
  for (const level of chosen) {
    const { exit, output } = await runHistory(history, ["--isolation", level, "--json", ...options]);
    found.push(JSON.parse(output).results[0]?.partitions[0].anomaly?.name ?? exit);
  }
  return found;
}

it.each([
  ["G0", 0, serial("[:append :x 1] [:append :y 1]", "[:append :x 2] [:append :y 2]", "[:r :x [1 2]] [:r :y [2 1]]")],
  ["G1a", 0, ending("fail", "[:w :x 1]") + serial("[:r :x 1]")],
  ["G1b", 0, serial("[:append :x 1] [:append :x 2]", "[:r :x [1]]")],
  ["G1c", 0, serial("[:w :x 1] [:r :y 1]", "[:w :y 1] [:r :x 1]")],
  ["internal", 0, serial("[:w :x 1] [:r :x nil]")],
  ["unwritten value", 0, serial("[:r :x [7]]")],
  ["duplicate item", 0, serial("[:append :x 1]", "[:r :x [1 1]]")],
  ["incompatible order", 0, serial("[:append :x 1]", "[:append :x 2]", "[:r :x [1 2]]", "[:r :x [2 1]]")],
  ["lost update", 1, serial("[:r :x nil] [:w :x 1]", "[:r :x nil] [:w :x 2]")],
  ["G-single", 1, ending("info", "[:append :x 1] [:append :y 1]") + serial("[:r :x [1]] [:r :y []]")],
  ["G2", 1, serial("[:w :x 1]", "[:w :y 1]", "[:r :x 1] [:r :y nil]", "[:r :x nil] [:r :y 1]")],
  ["G2", 2, skew],
  ["G-single", 3, serial("[:w :x 1]", "[:w :x 2]", "[:r :x 1]")],
])("reports %s from level %i on", async (name, first, history) => {
  expect(await outcomes(history)).toEqual(levels.map((_, at) => (at < first ? 0 : name)));
});

it.each([
  ["a retry of a failed write", ending("fail", "[:w :x 1]") + serial("[:w :x 1]", "[:r :x 1]"), [0, 0, 0, 0]],
  ["a repeated value", serial("[:w :x 1]", "[:w :x 1]", "[:r :x 1]"), [0, 0, 0, 0]],
  ["a repeated value and a stale read", serial("[:w :x 1]", "[:w :x 1]", "[:r :x nil]"), [0, 0, 0, 12]],
  ["a repeated value and an unwritten one", serial("[:w :x 1]", "[:w :x 1]", "[:r :x 2]"), [3, 3, 12, 12]],
  ["a repeated value and a cycle on other keys", skew + serial("[:w :z 1]", "[:w :z 1]"), [3, 3, "G2", "G2"]],
  ["a write of the initial value", serial("[:w :x 1]", "[:w :x nil]", "[:r :x nil]"), [0, 0, 0, 0]],
  ["no processes", skew.replaceAll(":process 0, ", ""), [0, 0, "G2", "G2"]],
  ["only timeouts", ending("info", "[:w :x 1]"), [3, 3, 3, 3]],
  ["no transactions", op("write", "1"), [151, 151, 151, 0]],
])("judges a history with %s", async (_, history, expected) => {
  expect(await outcomes(history)).toEqual(expected);
});

const byOther = (history: string) => history.replaceAll(":process 0", ":process 1");

it.each([
  ["a client that misses its own write", serial("[:w :x 1]", "[:r :x nil]"), ["G-single", 0, "G-single"]],
  ["a client that misses another's write", serial("[:w :x 1]") + byOther(serial("[:r :x nil]")), [0, 0, 0]],
  ["write skew", serial("[:r :x nil] [:w :y 1]") + byOther(serial("[:r :y nil] [:w :x 1]")), [0, "G2", "G2"]],
  ["its own repeated value, missed", serial("[:w :x 1]", "[:w :x 1]", "[:r :x nil]"), [3, 0, 12]],
  ["another's repeated value, missed", serial("[:w :x 1]", "[:w :x 1]") + byOther(serial("[:r :x nil]")), [0, 0, 0]],
])("judges sessions and repeatable read for %s", async (_, history, expected) => {
  expect(await outcomesAt(otherLevels, history)).toEqual(expected);
});

it("accepts a read without a placeholder, but not a completion without its value", async () => {
  const read = (result: string) =>
    serial("[:w :x 1]") + event("invoke", "txn", "[[:r :x]]") + event("ok", "txn", result);
  expect(await outcomes(read("[[:r :x nil]]"))).toEqual([0, 0, 0, "G-single"]);
  expect((await runHistory(read("[[:r :x]]"))).exit).toBe(151);
});

it("starts registers with --initial", async () => {
  expect(await outcomes(skew.replaceAll("nil", "0"), "--initial", "0")).toEqual([0, 0, "G2", "G2"]);
});

it("finds a lost append after many concurrent appends that nobody reads", async () => {
  const pair = (key: number) =>
    ["invoke", "ok"].flatMap((type) =>
      [0, 1].map((client) => event(type, "txn", `[[:append ${key} ${client}]]`, client)),
    );
  const history = Array.from({ length: 25 }, (_, key) => pair(key).join("")).join("");
  const { exit, text } = await runHistory(history + serial("[:append 99 1]", "[:r 99 nil]"), ["--max-states", "100"]);
  expect(exit).toBe(12);
  expect(text).toContain("T2 → T1 rw T2 read key 99 as empty, and missed 1, which T1 appended");
});

it.each([
  ["lists", 0],
  ["registers", 3],
])("needs a search only for unknown version orders: %s", async (kind, exit) => {
  const history = jsonLines(transactionEvents(1, { kind, transactions: 500, clients: 10, keys: 5, timeouts: 5 }));
  expect((await runHistory(history, ["--max-states", "2"])).exit).toBe(exit);
  expect((await runHistory(history)).exit).toBe(0);
});

isolationTests(standardSample);
