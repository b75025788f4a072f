/** Tests the faults that the search of a key assumes, and the verdicts of keys that faults do not explain. */
import { describe, expect, it } from "vitest";
import type { LogEvent, Mapping } from "../../../../../src/index.ts";
import { bucketOf, runSeed } from "../../../../sample.ts";
import { checkModel, eventsOf, linesOf, outcomes } from "../../../../unit/traces/logs/keys/order-logs.ts";

const worker = (faults: string, more = "") => `param MaxEpoch = 2
  process Runner as runner {
    durable isDone: Bool = False
    durable epoch: 0..MaxEpoch = 0
    volatile isHolding: Bool = False
    action acquire when not isHolding { isHolding := True }
    action write when isHolding and not isDone { isDone := True }
    action release when isHolding { isHolding := False }
    ${more}
  }
  ${faults}`;

const unlogged: Mapping = { loggedFaults: false };

const keys = {
  clean: "acquire write",
  once: "acquire acquire",
  twice: "acquire acquire acquire",
  bad: "acquire release write",
};

describe.each([
  ["restart", ["restart"]],
  ["crash", ["crash", "restart"]],
])("with `fault %s`", (kind, steps) => {
  const model = worker(`fault ${kind} { total: 1 }`);

  it("lists what a pass assumed, and fails unless the mapping allows it", async () => {
    const lines = linesOf({ clean: keys.clean, once: keys.once });
    const assumedFaults = steps.map((fault) => ({ key: "once", fault, node: "runner", before: "log:4" }));
    expect(await checkModel(model, lines, { loggedFaults: false })).toMatchObject({
      verdict: "accepted",
      assumedFaults,
    });
    const undeclared = await checkModel(model, lines);
    expect(undeclared).toMatchObject({ verdict: "rejected", assumedFaults: [], failures: [{ lines: ["log:4"] }] });
  });

  it("separates a budget that is too small from a violation", async () => {
    const result = await checkModel(model, linesOf(keys), unlogged);
    expect(outcomes(result)).toEqual({ twice: "undecided", bad: "rejected" });
    expect(result.failures).toMatchObject([{ cause: "`write` is not enabled: isHolding is false", lines: ["log:10"] }]);
    expect(result.undecided[0]?.reason).toContain(`--fault ${kind}.total=2`);
    expect(result.report).toMatch(/furthest failure.*✗ acquire {4}log:7/s);
    const raised = await checkModel(model, linesOf(keys), unlogged, { set: { [`${kind}.total`]: 2 } });
    expect(outcomes(raised)).toEqual({ bad: "rejected" });
  });

  it("counts logged faults towards the total", async () => {
    const logged = `acquire ${steps.join(" ")} acquire`;
    const result = await checkModel(
      model,
      linesOf({ logged: `${logged} ${steps.join(" ")}`, more: `${logged} acquire` }),
      unlogged,
    );
    expect([outcomes(result), result.assumedFaults]).toEqual([{ more: "undecided" }, []]);
  });

  it("assumes none if faults are logged, and takes a restart for evidence of a crash", async () => {
    const lines = linesOf({ ...keys, logged: "acquire restart acquire restart acquire" });
    for (const loggedFaults of [undefined, true, ["restart"]] as const) {
      const result = await checkModel(model, lines, { loggedFaults });
      expect(outcomes(result)).toEqual({ once: "rejected", twice: "rejected", bad: "rejected" });
      expect(result.assumedFaults).toEqual([]);
    }
  });
});

it("rejects a key although every restart leads to a new state", async () => {
  const model = worker("fault restart { total: 1 }", "on restart { epoch += 1 }");
  expect(outcomes(await checkModel(model, linesOf(keys), unlogged))).toEqual({ twice: "undecided", bad: "rejected" });
});

it("rejects a message that was never sent, however many duplicates there may be", async () => {
  const model = `message Ping { n: 0..3 } from Node to Node
    network unordered
    process Node as node {
      action ping(n in 0..3) { send Ping { n } to self }
      on Ping { }
    }
    fault duplication { total: 1 }`;
  const run = (key: string, ...received: number[]) => [
    { key, action: "ping", args: { n: 1 } },
    ...received.map((n) => ({ key, action: "on Ping", args: { n } })),
  ];
  const result = await checkModel(model, [...run("copied", 1, 1), ...run("forged", 1, 2)], unlogged);
  expect(outcomes(result)).toEqual({ forged: "rejected" });
  expect(result.assumedFaults).toMatchObject([{ key: "copied", fault: "duplication" }]);
});

it("prefers an order that the lag allows to a fault", async () => {
  const lines = eventsOf("a", "acquire@0 acquire@10 release@12");
  const result = await checkModel(worker("fault restart"), lines, { ...unlogged, lag: 5 });
  expect(result).toMatchObject({ assumedFaults: [], reorderedKeys: ["a"] });
});

it("assumes exactly the restarts that counting finds", async () => {
  const model = `process Node as n[1..3] {
      volatile isOn: Bool = False
      action turnOn when not isOn { isOn := True }
      action turnOff when isOn { isOn := False }
    }
    fault restart { total: 2 }`;
  let draws = 0;
  const below = (limit: number) => bucketOf(`${runSeed} ${draws++}`, limit);
  const runs = Array.from({ length: 150 }, (_, key) =>
    Array.from({ length: 1 + below(7) }, () => ({
      key,
      node: `n${1 + below(3)}`,
      action: below(4) ? "turnOn" : "turnOff",
    })),
  );
  const restartsOf = (run: (typeof runs)[number]) => {
    const on = new Set<string>();
    let restarts = 0;
    for (const { node, action } of run) {
      if (action === "turnOff" && !on.delete(node)) return "rejected";
      if (action === "turnOn" && on.size === on.add(node).size) restarts += 1;
    }
    return restarts > 2 ? "undecided" : restarts;
  };
  const result = await checkModel(model, runs.flat(), unlogged);
  const failed = outcomes(result);
  const found = runs.map((_, key) => failed[key] ?? result.assumedFaults.filter((one) => one.key === `${key}`).length);
  expect(found).toEqual(runs.map(restartsOf));
  expect(new Set(found)).toEqual(new Set([0, 1, 2, "rejected", "undecided"]));
});

const logOf = (text: string) => {
  const logged = { variables: [], args: true, msg: false, pre: false, faults: false };
  const events = text.split(" ").map((action, at) => ({ node: "runner", i: at + 1, action }));
  const header = { trace: "lockstep/1", model: "M", constants: {}, nodes: ["runner"], logged, order: ["lines"] };
  return [header, ...events, { end: { runner: events.length } }];
};

it.each(["restart", "crash"])("rejects a log in Lockstep's format that no %s explains", async (kind) => {
  const check = (text: string) => checkModel(worker(`fault ${kind} { total: 1 }`), logOf(text), { read: undefined });
  expect((await check(keys.bad)).verdict).toBe("rejected");
  expect((await check(keys.twice)).report).toMatch(/inconclusive.*--fault/s);
});

it("lists the faults that a log in Lockstep's format needs", async () => {
  const result = await checkModel(worker("fault restart"), logOf(keys.once), { read: undefined });
  const assumedFaults = [{ fault: "restart", node: "runner", before: "log:3" }];
  expect(result).toMatchObject({ verdict: "accepted", assumedFaults });
});

it.each([
  ["byzantine", ["forgery", "byzantine"]],
  ["attacker { }", ["forgery"]],
])("lists the message that `fault %s` must have forged", async (fault, kinds) => {
  const model = `message Vote from Node to Node
    network set
    process Node as n[1..3] {
      durable hasVote: Bool = False
      action cast(peer in Node) { send Vote to peer }
      on Vote { hasVote := True }
      action lead when hasVote { }
    }
    fault ${fault}`;
  const count = { action: "on Vote", node: "n2", from: "n1" };
  const lines = [
    { key: "cast", action: "cast", node: "n1" },
    { key: "cast", ...count },
    { key: "forged", ...count },
  ];
  const { assumedFaults } = await checkModel(model, lines, unlogged);
  expect(assumedFaults).toMatchObject(kinds.map((fault) => ({ key: "forged", fault, node: "n1" })));
  const { failures } = await checkModel(model, lines);
  expect(failures).toMatchObject([{ keys: ["forged"], cause: expect.stringContaining("not in flight") }]);
  const elect = (loggedFaults: boolean) =>
    checkModel(model, [{ action: "lead", node: "n2" }], { silent: { "on Vote": "not logged" }, loggedFaults });
  expect((await elect(false)).assumedFaults.map(({ fault }) => fault)).toEqual(kinds);
  expect((await elect(true)).verdict).toBe("rejected");
});

it("does not let an excerpt hide faults", async () => {
  const lines = linesOf({ ...keys, early: "write release", both: "write acquire acquire" });
  const result = await checkModel(worker("fault restart { total: 1 }"), lines, { ...unlogged, window: 0 });
  expect(outcomes(result)).toEqual({
    twice: "undecided",
    bad: "rejected",
    early: "began earlier",
    both: "began earlier",
  });
  expect(result.report).toContain("excused only together with unlogged faults: 1 key, both");
  const lossy = linesOf({ a: "acquire#1 acquire#2 release#3 write#5" });
  const { report } = await checkModel(worker("fault restart"), lossy, { ...unlogged, lost: 1 });
  expect(report).toContain("excused only together with unlogged faults: 1 key, a");
});

it.each([true, false])("applies a restart without a key to the keys around it (with times: %s)", async (hasTimes) => {
  const order = ["over", "over", "across", undefined, "across", "after", "after"];
  const lines = order.map((key, time) => ({
    ...(key ? { key, action: "acquire" } : { action: "restart" }),
    ...(hasTimes && { time }),
  }));
  const result = await checkModel(worker("fault crash"), lines, { loggedFaults: true, lag: 0 });
  expect([outcomes(result), result.keys?.total]).toEqual([{ over: "rejected", after: "rejected" }, 3]);
});

it("refuses a restart without a key that nothing orders", async () => {
  const lines = [{ action: "restart" }, ...eventsOf("a", "acquire@1")];
  await expect(checkModel(worker("fault crash"), lines, { lag: 0 })).rejects.toThrow("nothing orders");
});

it("lists a Byzantine node that the header of a log does not name", async () => {
  const model = `message Vote from Peer to Runner
    network set
    process Runner as runner { on Vote { } }
    process Peer as peer { action idle { } }
    fault byzantine { of: Peer }`;
  const [header, event] = logOf("vote");
  const lines = [
    { ...header, nodes: ["runner", "peer"] },
    { ...event, action: "on Vote" },
    { end: { runner: 1, peer: 0 } },
  ];
  expect((await checkModel(model, lines, { read: undefined })).assumedFaults).toEqual([
    { fault: "byzantine", node: "peer" },
  ]);
});

describe("a restart without a key", () => {
  const check = (text: string, mapping: Mapping = {}) => {
    const lines = text.split(", ").map((line) => ({
      events: eventsOf("a", line).map(({ key, ...event }: LogEvent) =>
        event.action === "restart" ? event : { key, ...event },
      ),
    }));
    const model = worker("fault restart terminal when runner.isDone");
    return checkModel(model, lines, { read: ({ events }) => events, loggedFaults: true, lag: 0, ...mapping });
  };

  it.each<[string, Mapping, string]>([
    ["acquire, restart acquire", {}, "accepted"],
    ["acquire, restart write", {}, "rejected"],
    ["acquire@50, restart@10, acquire@11", { ordered: "file" }, "accepted"],
    ["acquire@50, restart@10, write@11", { ordered: "file" }, "rejected"],
    ["acquire@1#1, restart@2, restart@3, acquire@4#2", {}, "accepted"],
    ["acquire@1#1, restart@2, acquire@3#5", {}, "unknown"],
    ["restart@0, acquire@5, write@20", { ordered: "file", lag: 5, deadline: 10 }, "accepted"],
  ])("takes its place in %s", async (text, mapping, verdict) => {
    expect(await check(text, mapping)).toMatchObject({ verdict, sharedVersions: [] });
  });
});

it("gives each key that began before the log its own ids", async () => {
  const model = `type User = symmetric u[1..2]
    process Node as node {
      durable isOpen: Bool = False
      action open { isOpen := True }
      action use(user in User) when isOpen { }
    }
    fault restart { total: 1 }`;
  const lines = Array.from({ length: 9 }, (_, key) => ({ key, action: "use", args: { user: `user-${key}` } }));
  const { keys, report } = await checkModel(model, lines, { ...unlogged, window: 0 });
  expect(keys?.unchecked).toBe(9);
  expect(report).not.toMatch(/widened|raised/);
});
