/** Tests one record per operation, omitted optional arguments, and nondeterministic objects. */
import { expect, it } from "vitest";
import { calls, event, op, runHistory } from "./history-command.ts";

const put = (times: string) => `{"ClientId":0,"Input":{"Op":"Put","Key":"a","Value":1},${times}}\n`;
const get = (output: string, call: number) =>
  `{"ClientId":0,"Input":{"Op":"Get","Key":"a"},"Call":${call},"Output":${output},"Return":${call + 5}}\n`;
const done = put('"Call":10,"Output":null,"Return":20');

it.each([
  ["records in any order", get("1", 30) + done, 0],
  ["a stale read", get("null", 30) + done, 12],
  ["an array", `[${done},${get("null", 30)}]`, 12],
  ["lower-case fields", (done + get("null", 30)).toLowerCase(), 12],
  ["outputs that are structs", put('"Call":10,"Output":{},"Return":20') + get('{"Value":1}', 30), 0],
  ["touching intervals of two clients, which are concurrent", done + get("null", 20).replace(":0", ":1"), 0],
  ["touching intervals of one client, which are in order", done + get("null", 20), 12],
  ["no return", put('"Call":10') + get("null", 30) + get("1", 40), 0],
  ["the largest return time", put('"Call":10,"Output":"timeout","Return":9223372036854775807') + get("null", 30), 0],
  ["a return before the call", put('"Call":10,"Return":5'), 151],
  ["no times", put('"Output":null') + get("null", 30), 151],
  ["no call time", put('"Return":20') + get("null", 30), 151],
  ["an output without a return", put('"Call":10,"Output":1') + get("null", 30), 151],
  ["a numbered operation", done.replace('"Put"', "1"), 151],
  ["a truncated record", get("1", 30) + done.slice(0, 40), 151],
])("reads intervals with %s", async (_, history, exit) => {
  const run = await runHistory(history);
  expect(run.exit, run.text).toBe(exit);
});

const exitWith = async (object: string, history: string) =>
  (await runHistory(history, ["--object", "o.spec"], { files: { "o.spec": `theory T\ntype Value\n${object}` } })).exit;

const log = `object Log {
  state used: 0..9 = 0
  op grow(amount: 1..3, offset: Option<0..9>, tag: Option<Value>) { require offset = None or offset = Some(used); used += amount }
}`;

it.each([
  [calls(['{"kind":"grow","amount":2}'], ['{"kind":"grow","amount":1,"offset":2}']), 0],
  [calls(['{"kind":"grow","amount":1,"offset":2}']), 12],
  [op("grow", "2") + op("grow", "{:amount 1 :offset 2}"), 0],
  [calls(['{"kind":"grow","offset":0}']), 151],
  [calls(['{"kind":"grow","amount":1,"att":2}']), 151],
])("reads an omitted optional argument as None: %#", async (history, exit) => {
  expect(await exitWith(log, history)).toBe(exit);
});

const pool = `object Pool {
  state items: Set<Value> = {}
  op give(item: Value) { insert item into items }
  op take(): Value { pick one in items; remove one from items; return one }
  op evict() { pick one in items; remove one from items }
  op has(item: Value): Bool { return item in items }
}`;

it.each([
  [op("take", "nil", "2") + op("take", "nil", "1"), 0],
  [op("take", "nil", "2") + op("take", "nil", "2"), 12],
  [op("evict", "nil") + op("has", "1", "true"), 0],
  [op("evict", "nil") + op("has", "2", "true"), 0],
  [op("evict", "nil") + op("has", "1", "true") + op("has", "2", "true"), 12],
  [event("invoke", "take", "nil", 1) + op("has", "2", "false"), 0],
  [op("evict", "nil").repeat(3), 12],
])("follows every choice of a nondeterministic object: %#", async (history, exit) => {
  expect(await exitWith(pool, op("give", "1") + op("give", "2") + history)).toBe(exit);
});
