/**
 * Tests the linearizability search, mainly by comparing it with the brute-force oracle on random histories of every
 * object.
 */

import { describe, expect, it } from "vitest";
import { checkHistory, HistoryCheck, type Operation } from "../../../../src/traces/histories/index.ts";
import { standardSample } from "../../../sample.ts";
import { type ObjectName, objectNames, objectOf } from "../../../unit/traces/histories/objects.ts";
import { createHistory, type Shape } from "../../../unit/traces/histories/random-history.ts";
import { historySearchTests } from "./history-search.suite.ts";

describe("the explanation of a violation", () => {
  it.each([
    [
      "lock",
      ["acquire", "release", "acquire", "acquire"],
      ["the holder is c", "there is no holder", "the holder is c"],
    ],
    ["kv", ["put", "delete", "get"], ["the value is 1", "there is no value"]],
  ] as const)("shows the empty state of a %s", (object, names, states) => {
    const operations = names.map(
      (name, at): Operation => ({
        client: "c",
        call: { name, key: "x", ...(name === "put" && { value: 1 }) },
        ...(name === "get" && { result: 1 }),
        outcome: "ok",
        begin: 2 * at,
        end: 2 * at + 1,
        firstLine: at + 1,
      }),
    );
    const { partitions } = checkHistory(operations, { object: objectOf(object, operations) });
    expect(partitions[0]?.violation?.order.map(({ state }) => state)).toEqual(states);
  });
});

const long = (object: ObjectName, changes: Partial<Shape> = {}): Shape => ({
  object,
  clients: 6,
  operations: 2000,
  values: 5,
  pending: 0.01,
  failing: 0.02,
  lies: 0,
  ...changes,
});

describe("a long history", () => {
  it.each(objectNames.map((name) => [name]))("of a correct %s is linearizable", (object) => {
    const shape = long(object, { unique: object === "queue" });
    const operations = createHistory(7, shape);
    // The interpreter would reach the same verdict, but much more slowly, because it has no shortcuts.
    expect(objectOf(object, operations).narrow).toBeDefined();
    const result = checkHistory(operations, { object: objectOf(object, operations), maxConfigurations: 1_000_000 });
    expect(result.verdict).toBe("linearizable");
  });

  it("with an impossible result fails at that operation", () => {
    const operations = createHistory(3, long("register", { pending: 0.002 }));
    const at = operations.findLastIndex((operation) => operation.call.name === "read" && operation.outcome === "ok");
    const corrupted: Operation = { ...(operations[at] as Operation), result: 99 };
    operations[at] = corrupted;
    const { verdict, partitions } = checkHistory(operations, { object: objectOf("register", operations) });
    expect(verdict).toBe("violated");
    expect(partitions[0]?.violation?.exact).toBe(true);
    expect(partitions[0]?.violation?.operation).toBe(corrupted);
    expect(partitions[0]?.violation?.unplaced[0]?.reasons).not.toEqual([]);
  });

  it("with an impossible result after many pending operations fails immediately, with a prefix marked as inexact", () => {
    const operations = createHistory(3, long("register", { pending: 0.02 }));
    const at = operations.findLastIndex((operation) => operation.call.name === "read" && operation.outcome === "ok");
    operations[at] = { ...(operations[at] as Operation), result: 99 };
    const { verdict, partitions } = checkHistory(operations, {
      object: objectOf("register", operations),
      maxConfigurations: 10,
    });
    expect(verdict).toBe("violated");
    expect(partitions[0]?.violation?.exact).toBe(false);
    expect(partitions[0]?.violation?.order.length).toBeGreaterThan(1000);
  });

  it("with many keys is checked per key, so a hard key does not hide an easy violation", () => {
    const hard = createHistory(1, {
      ...long("queue"),
      clients: 40,
      operations: 400,
      values: 2,
      pending: 0,
      keys: ["hard"],
    });
    const keyed = hard.map((operation) => ({ ...operation, call: { ...operation.call, key: "hard" } }));
    const after = 10_000;
    const common = { client: "other", outcome: "ok", firstLine: 1 } as const;
    const easy: Operation[] = [
      { ...common, call: { name: "enqueue", key: "easy", value: 1 }, begin: after, end: after + 1 },
      { ...common, call: { name: "dequeue", key: "easy" }, result: 2, begin: after + 2, end: after + 3 },
    ];
    const all = [...keyed, ...easy];
    const check = new HistoryCheck(all, { object: objectOf("queue", all) });
    check.advance(3000);
    expect(check.verdict).toBe("violated");
    const found = check.result().partitions.find((item) => item.violation);
    expect(found?.key).toBe("easy");
  });

  it("with several keys gets a linearization for each key", () => {
    const operations = createHistory(5, long("kv", { keys: ["x", "y", "z"], operations: 900 }));
    const { verdict, partitions } = checkHistory(operations, { object: objectOf("kv", operations) });
    expect(verdict).toBe("linearizable");
    expect(partitions.map((item) => item.key).sort()).toEqual(["x", "y", "z"]);
    for (const { key, order } of partitions) expect(order.every((operation) => operation.call.key === key)).toBe(true);
  });
});

describe("limits", () => {
  const operations = createHistory(2, long("queue", { clients: 20, values: 2, pending: 0, lies: 3 }));

  it("on configurations are exact and give no verdict", () => {
    const result = checkHistory(operations, { object: objectOf("queue", operations), maxConfigurations: 50 });
    expect(result.verdict).toBe("unknown");
    expect(result.configurations).toBe(50);
  });

  it("on time are enforced by the caller", () => {
    let polls = 0;
    const result = checkHistory(operations, { object: objectOf("queue", operations) }, () => polls++ < 1);
    expect(polls).toBeLessThanOrEqual(2);
    expect(result.configurations).toBeGreaterThan(0);
  });

  it("an interrupted check resumes where it stopped", () => {
    const right = createHistory(9, long("register", { operations: 300 }));
    const check = new HistoryCheck(right, { object: objectOf("register", right) });
    while (!check.finished) check.advance(7);
    const whole = checkHistory(right, { object: objectOf("register", right) });
    expect(check.result()).toEqual(whole);
  });
});

historySearchTests(standardSample);
