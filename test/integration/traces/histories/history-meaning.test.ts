/**
 * Tests how `history` interprets operations. An ambiguous argument, result, order or object must give the correct
 * verdict or an error.
 */
import { describe, expect, it } from "vitest";
import { calls, event, op, runHistory } from "../../../unit/traces/histories/history-command.ts";

/** `expected` is either the exit code of a verdict or a substring of the expected error message. */
type Case = readonly [title: string, history: string, expected: number | string, options?: string];

async function check(...[, history, expected, options]: Case): Promise<void> {
  const { exit, text, output } = await runHistory(history, options?.split(" "));
  expect(exit, text).toBe(typeof expected === "number" ? expected : 151);
  if (typeof expected === "number") return;
  expect(text).toContain(expected);
  expect(output).not.toMatch(/[✓✗]/);
}

function checkAll(cases: readonly Case[]): void {
  for (const one of cases) it(one[0], () => check(...one));
}

const write = (value: string, result?: string, more = "") =>
  [`{"kind":"write","value":${value}${more}}`, result] as const;
const read = (result: string, more = "") => [`{"kind":"read"${more}}`, result] as const;

describe("results", () => {
  /** Histories in which the compare-and-set must fail or must succeed, respectively. */
  const failing = (result: string) => calls(write("1"), ['{"kind":"cas","expected":2,"value":3}', result]);
  const succeeding = (result: string) => calls(write("2"), ['{"kind":"cas","from":2,"to":3}', result]);

  it.each([
    '{"ok":false}',
    '{"success":false,"current":1}',
    '{"kind":"conflict"}',
    '"mismatch"',
    '{"status":"ok","result":false}',
  ])("%s is a failure", async (result) => {
    await check("", failing(result), 0);
    await check("", succeeding(result), 12);
  });

  it("null is a success only if no other result reports success explicitly", async () => {
    await check("", succeeding("null"), 0);
    const swap = (result: string) => ['{"kind":"cas","expected":1,"value":2}', result] as const;
    await check("", calls(write("1"), swap('"OK"'), swap("null")), "does not say whether it succeeded");
  });

  it.each(['{"applied":true,"revision":9}', '{"kind":"swapped","swapped":true}', '{"type":"cas_ok"}', '"OK"'])(
    "%s is a success",
    async (result) => {
      await check("", failing(result), 12);
      await check("", succeeding(result), 0);
    },
  );

  it.each([
    "0",
    '"maybe"',
    '{"ok":true,"swapped":false}',
    '{"ok":true,"matched":0}',
    '{"kind":"error","retry":true}',
    "[false]",
  ])("%s is ambiguous", (result) => check("", succeeding(result), "does not say whether it succeeded"));

  checkAll([
    ["an explicit result field", failing('{"ok":true,"swapped":false}'), 0, "--result-field swapped"],
    ["a write that reports a failure", calls(write("1", '{"ok":false}')), "returns nothing"],
    ["a write that reports a timeout", calls(write("1", '"timed out"')), "returns nothing"],
    ["a write that returns a number", calls(write("1", "17")), "--ignore-result write"],
    ["the same, ignored", calls(write("1", "17"), read("1")), 0, "--ignore-result write"],
    ["a write that completes with another value", op("write", "1", "2"), "returns nothing"],
    ["a value with metadata", calls(write("1"), read('{"value":1,"version":2}')), 0],
    ["a stale value with metadata", calls(write("1"), write("2"), read('{"value":1,"version":2}')), 12],
    ["a value with an unknown field", calls(write("1"), read('{"value":1,"stale":true}')), "--ignore-field"],
    ["the same, ignored", calls(write("1"), read('{"value":1,"stale":true}')), 0, "--ignore-field stale"],
    ["a value that was not found", calls(read('{"found":false,"value":0}')), 0],
    [
      "an error instead of a value",
      calls(write('"a"'), read('{"kind":"error","message":"x"}')),
      "does not resemble the values",
    ],
    ["a keyword instead of a number", op("write", "1") + op("read", "nil", ":timeout"), "does not resemble the values"],
    [
      "a status instead of a string",
      op("enqueue", '"a"') + op("dequeue", "nil", '"empty"'),
      "does not resemble the values",
    ],
    ["a value that looks like a status", op("enqueue", '"empty"') + op("dequeue", "nil", '"empty"'), 0],
    ["a number as a string", calls(write("1"), read('"1"')), "does not resemble the values"],
    ["a list instead of a number", calls(write("1"), read("[1]")), "does not resemble the values"],
    ["records as values", calls(write('{"kind":"a","value":1}'), read('{"kind":"a","value":1}')), 0],
    ["stale records", calls(write('{"value":1}'), write('{"value":2}'), read('{"value":1}')), 12],
    ["a value that was never written", calls(write("1"), read("2")), 12],
    ["a sum that equals the argument", op("add", "1") + op("add", "1") + op("add", "1", "3"), 12],
    ["a read of nil", op("write", "1") + op("read", "nil"), 12],
    ["the same, as Knossos interprets it", op("write", "1") + op("read", "nil"), 0, "--ignore-nil-reads"],
    ["a counter that reads nil", op("add", "1") + op("read", "nil"), "--ignore-nil-reads"],
  ]);
});

describe("arguments", () => {
  const files = calls(write("1", undefined, ',"file":"a"'), read("1", ',"file":"b"'));
  const [first, second] = [op("acquire", '"a"', '"a"', 1), op("acquire", '"b"', '"b"', 2)];

  checkAll([
    ["an amount", calls(['{"kind":"increment","delta":3}'], read("3")), 0],
    ["an unknown amount", calls(['{"kind":"increment","n":3}'], read("1")), "does not take the argument `n`"],
    ["an unused argument", files, "--key-field file"],
    ["the same, used as the key", files, 12, "--key-field file"],
    ["the same, ignored", files, 0, "--ignore-field file"],
    ["an unused null", calls(write("1"), read("1", ',"value":null,"expected":null,"ttl":null')), 0],
    ["a write with an expected value", calls(write("1", undefined, ',"expected":0')), "argument `expected`"],
    [
      "an argument in addition to Jepsen's value",
      event("invoke", "read", "nil", 0, ", :register 2") + event("ok", "read", "nil"),
      "`register`",
    ],
    [
      "an annotation in addition to Jepsen's value",
      event("invoke", "read", "nil", 0, ", :final? true") + event("ok", "read", "nil"),
      0,
    ],
    ["a key on some operations only", calls(write("1", undefined, ',"key":"x"'), read("1")), "has no key"],
    ["a value that may name the lock", first + second, "--key-field value"],
    ["the same, used as the lock name", first + second, 0, "--key-field value"],
    ["the same, used as the holder", first + second, 12, "--no-keyed"],
    ["one named lock", first + op("acquire", '"a"', '"a"', 2), 12],
  ]);
});

describe("independent keys", () => {
  const writes = op("write", "[:a 1]") + op("write", "[:b 2]");

  checkAll([
    ["inferred from a read", writes + op("read", "[:a nil]", "[:a 1]"), 0],
    ["with a stale read", writes + op("cas", "[:a [1 3]]") + op("read", "[:a nil]", "[:a 1]"), 12],
    ["inferred from a compare-and-set", writes + op("cas", "[:a [1 3]]"), 0],
    ["with triples", writes + op("cas", "[:a 1 3]") + op("read", "[:a nil]", "[:a 3]"), 0, "--object store"],
    ["of queues", op("enqueue", "[1 7]") + op("enqueue", "[2 8]") + op("dequeue", "[2 nil]", "[2 8]"), 0],
    ["of sets", op("add", "[1 7]") + op("add", "[2 8]") + op("read", "[2 nil]", "[2 #{8}]"), 0],
    ["of transactions", op("txn", "[1 [[:w :x 1]]]") + op("txn", "[2 [[:r :x nil]]]"), 0],
    ["that may be values", writes + op("read", "nil", "[:a 1]"), "--keyed"],
    ["the same, read as keys", writes + op("read", "nil", "[:a 1]"), 0, "--keyed"],
    ["the same, read as values", writes + op("read", "nil", "[:a 1]"), 12, "--no-keyed"],
    ["with a violation under both interpretations", writes + op("read", "nil", "[:a 2]"), 12],
    ["turned off", writes + op("read", "[:a nil]", "[:a 1]"), "--keyed", "--no-keyed"],
    ["that differ between invocation and completion", writes + op("read", "[:a nil]", "[:b 2]"), "a different key"],
  ]);
});

describe("timestamps", () => {
  const timed = (
    f: string,
    value: string,
    result: string,
    process: number,
    begin: string,
    end: string,
    field = "time",
  ) =>
    event("invoke", f, value, process, `, :${field} ${begin}`) + event("ok", f, result, process, `, :${field} ${end}`);
  const at = (nanoseconds: number) => String(1800000000000000000n + BigInt(nanoseconds));
  const byClient = (field?: string) =>
    timed("read", "nil", "nil", 1, at(3), at(4), field) + timed("write", "1", "1", 0, at(1), at(2), field);
  const logged = (second: number, line: string) => `INFO [2024-05-01 08:00:0${second},000] jepsen.util ${line}\n`;
  const log =
    logged(3, "1 :invoke :read nil") +
    logged(4, "1 :ok :read nil") +
    logged(1, "0 :invoke :write 1") +
    logged(2, "0 :ok :write 1");

  checkAll([
    ["that change the verdict", byClient(), "--order time"],
    ["used for ordering", byClient(), 12, "--order time"],
    ["ignored", byClient(), 0, "--order lines"],
    ["in the prefix of a log", log, "--order time"],
    ["that do not affect a pass", timed("read", "nil", "nil", 1, "1", "4") + timed("write", "1", "1", 0, "2", "3"), 0],
    [
      "that do not affect a violation",
      timed("read", "nil", "2", 1, "1", "4") + timed("write", "1", "1", 0, "2", "3"),
      12,
    ],
    ["that are equal", timed("write", "1", "1", 0, "5", "5") + timed("read", "nil", "nil", 1, "5", "5"), 12],
    [
      "that are equal within a client",
      timed("write", "1", "1", 0, "5", "5") + timed("read", "nil", "nil", 0, "5", "5"),
      12,
      "--order time",
    ],
    ["that some events lack", byClient() + op("write", "2"), "this operation has no timestamp"],
    ["that run backwards", timed("write", "1", "1", 0, "5", "4"), "completes before it is invoked"],
    [
      "that are indexes",
      timed("read", "nil", "nil", 1, "2", "3", "index") + timed("write", "1", "1", 0, "0", "1", "index"),
      "`index`",
    ],
  ]);
});

describe("workloads", () => {
  const txn = (asked: string, answered = asked) =>
    `{:process 0 :type :invoke :value ${asked}}\n{:process 0 :type :ok :value ${answered}}\n`;
  const appends =
    txn("[[:append 1 5] [:append 2 9]]") + txn("[[:append 1 6] [:r 1 nil]]", "[[:append 1 6] [:r 1 [5 6]]]");
  const adds = op("add", "1") + op("add", "2");
  const enqueues = ["1", "2", "3"].map((item) => op("enqueue", item)).join("");
  const drains = (one: string, other: string) =>
    enqueues + event("invoke", "drain", "nil", 1) + op("drain", "nil", one) + event("ok", "drain", other, 1);

  checkAll([
    ["transactions without a name", txn("[[:w :x 1]]") + txn("[[:r :x nil]]"), 12],
    ["the same, ignoring nil", txn("[[:write :x 1]]") + txn("[[:read :x nil]]"), 0, "--ignore-nil-reads"],
    [
      "transactions named read and write",
      op("write", "[[:w 0 1]]") + op("read", "[[:r 0 nil] [:r 1 nil]]", "[[:r 0 1] [:r 1 nil]]"),
      0,
    ],
    [
      "a transaction that differs between invocation and completion",
      txn("[[:w :x 1]]", "[[:w :x 2]]"),
      "different micro-operations",
    ],
    ["list-append", appends + txn("[[:r 2 nil] [:r 3 nil] [:r 4 nil]]", "[[:r 2 [9]] [:r 3 nil] [:r 4 []]]"), 0],
    ["list-append out of order", appends + txn("[[:r 1 nil]]", "[[:r 1 [6 5]]]"), 12],
    ["list-append with a lost item", appends + txn("[[:r 2 nil]]"), 12],
    ["list-append as registers", appends, "--object", "--object registers"],
    ["a set", adds + op("read", "nil", "[2 1]"), 0],
    ["a set with a lost element", adds + op("read", "nil", "#{2}"), 12],
    ["a set with a duplicate", adds + op("read", "nil", "[1 2 2]"), "but it returns"],
    ["a set with removals", adds + op("remove", "1") + op("contains", "1", "false") + op("read", "nil", "#{2}"), 0],
    ["a set as a counter", adds + op("read", "nil", "#{1 2}"), "--object", "--object counter"],
    ["a counter as a set", adds + op("read", "nil", "3"), "--object", "--object set"],
    ["a set as a register", op("write", "1") + op("read", "nil", "#{1}"), "--object"],
    ["get and put without keys", op("put", "1") + op("get", "nil", "1"), 0],
    ["a lock that another process releases", op("acquire", "nil") + op("release", "nil", "nil", 1), 12],
    ["the same as a mutex", op("acquire", "nil") + op("release", "nil", "nil", 1), 0, "--object mutex"],
    ["a drain", enqueues + op("drain", "nil", "[1 2 3]"), 0],
    ["a drain out of order", enqueues + op("drain", "nil", "[1 3 2]"), 12],
    ["a drain that leaves an item", enqueues + op("drain", "nil", "[1 2]"), 12],
    ["drains that interleave", drains("[1 3]", "[2]"), 0],
    ["drains that share an item", drains("[1 3]", "[2 3]"), 12],
    ["a drain that crashed", enqueues + event("invoke", "drain", "nil", 1) + op("dequeue", "nil", "3"), 0],
    ["a drain that returns a set", enqueues + op("drain", "nil", "#{1 2 3}"), "not a sequence"],
    ["broadcast", op("broadcast", "1") + op("read", "nil", "[1]"), "Maelstrom's `broadcast` workload"],
    ["echo", op("echo", '"hello"'), "Maelstrom's `echo` workload"],
    ["unique-ids", op("generate", "nil", "7"), "Maelstrom's `unique-ids` workload"],
    ["kafka", op("send", '[[:send "1" 2]]'), "Maelstrom's `kafka` workload", "--object queue"],
  ]);
});
