/** Tests that `conform` accounts for every file, line, required action and property, in both log formats. */
import { describe, expect, it } from "vitest";
import type { Mapping } from "../../../../src/index.ts";
import { conformResult, doubtsOf, outcomeOf } from "../../../conform-result.ts";
import { checkModel, read } from "../../../unit/traces/logs/keys/order-logs.ts";

const counter = `param Max = 3
  state n: 0..Max = 0
  action up { n += 1 }
  action reset when n > 0 { n := 0 }`;

const useGrowth = 'use "./test/fixtures/order-service/growth.spec"\n';
const modelOf = (more = "") => ({
  file: "m.spec",
  text: `${more.startsWith("refines") ? useGrowth : ""}model M\n${counter}\n${more}`,
});

const header = {
  trace: "lockstep/1",
  model: "M",
  constants: {},
  nodes: ["app"],
  logged: { variables: [], args: true, msg: false, pre: false, faults: true },
  order: [],
};

describe.each(["a service's log", "Lockstep's format"])("%s", (format) => {
  function check(more: string, actions: string, mapping: Mapping = {}) {
    const events = actions.split(" ").map((action) => ({ action }));
    if (format === "a service's log")
      return conformResult(modelOf(more), { lines: events }, { mapping: { read, ...mapping } });
    const numbered = events.map((event, at) => ({ node: "app", i: at + 1, ...event }));
    return conformResult(modelOf(more), { lines: [header, ...numbered, { end: { app: events.length } }] }, { mapping });
  }

  it("only names an action that never occurs, unless it is required", async () => {
    expect(await check("", "up")).toMatchObject({ report: "", neverTaken: ["reset"] });
    for (const required of [true, ["reset"]]) {
      const { verdict, report } = await check("", "up", { required }, false);
      expect([verdict, report]).toEqual(["unknown", expect.stringContaining("the log has no `reset`")]);
      expect((await check("", "up clear", { required, events: { clear: "reset" } })).report).toBe("");
    }
  });

  it("requires an action that two processes share of each of them", async () => {
    const text = "model M process A as a { action timeout { } } process B as b { action timeout { } }";
    const reportOf = async (nodes: readonly string[], required: Mapping["required"]) => {
      const events = nodes.map((node) => ({ node, action: "timeout" }));
      const end = { a: 1, b: nodes.length - 1 };
      const own = [{ ...header, nodes: ["a", "b"] }, ...events.map((event) => ({ ...event, i: 1 })), { end }];
      const [lines, mapping] = format === "a service's log" ? [events, { read, required }] : [own, { required }];
      return (await conformResult({ file: "m.spec", text }, { lines }, { mapping })).report;
    };
    expect(await reportOf(["a"], true)).toContain("the log has no `B.timeout`");
    expect([await reportOf(["a", "b"], true), await reportOf(["a"], ["timeout"])]).toEqual(["", ""]);
  });

  it("does not take a silent step for a required action", async () => {
    const silent = { up: "not logged" };
    expect((await check("", "reset", { silent, required: true })).verdict).toBe("accepted");
    expect((await check("", "reset", { silent, required: ["up"] })).verdict).toBe("unknown");
  });

  it.each([
    [{ required: ["rest"] }, "no action `rest`"],
    [{ required: "up" }, "`required` must be"],
    [{ requierd: true }, "unknown mapping key"],
    [{ properties: { Nope: { ignore: "why" } } }, "no property `Nope`"],
    [{ properties: ["P"] }, "must give a reason"],
  ])("refuses the mapping %j", async (mapping, message) => {
    await expect(check("", "up", mapping as Mapping)).rejects.toThrow(message);
  });

  it.each([
    "always n != 2",
    "not eventually n = 2",
    "(always n != 3) and (always n != 2)",
    "(eventually n = 3) and (always n != 2)",
    "always (n != 2 and eventually n = 3)",
    "forall k in 2..3: always n != k",
    "forall k in {2, 5}: always n != k",
    "Max > 1 => always n != 2",
  ])("evaluates `%s`", async (formula) => {
    expect((await check(`property P: ${formula}`, "up reset")).report).toBe("");
    expect(outcomeOf(await check(`property P: ${formula}`, "up up reset"))).toBe("violated");
  });

  it.each(["eventually n = 3", "n = 1 leadsto n = 3", "eventually always n = 3", "Max > 9 => always n = 0"])(
    "accepts any log for `%s`",
    async (formula) => expect((await check(`property P: ${formula}`, "up")).report).toBe(""),
  );

  it.each(["always (n = 1 => always n > 0)", "n < 2 until n = 3"])(
    "warns that `%s` is not evaluated",
    async (formula) => {
      const more = `property P: ${formula}`;
      expect(outcomeOf(await check(more, "up"))).toBe("unknown unevaluated-property");
      expect((await check(more, "up", { properties: { P: { ignore: "checked on the model" } } })).report).toBe("");
    },
  );

  it("never raises a parameter of the system that is set", async () => {
    const more = `param Limit = 1
      type Cents = 0..Limit
      state spent: Cents = 0
      action pay(cents in Cents) when cents <= Limit { spent := cents }`;
    const pay = async (cents: number, set = { Limit: 500 }) => {
      const event = { action: "pay", args: { cents } };
      const isOwn = format === "Lockstep's format";
      const lines = isOwn ? [header, { node: "app", i: 1, ...event }, { end: { app: 1 } }] : [event];
      const mapping = isOwn ? {} : { read };
      return (await conformResult(modelOf(more), { lines }, { mapping, set })).verdict;
    };
    expect(await pay(500)).toBe("accepted");
    expect(await pay(501)).not.toBe("accepted");
    expect(await pay(500, { Limit: 100 })).not.toBe("accepted");
  });

  it.each([
    ["in 1..2", "n != watched or n = 1", true],
    ["in 1..2", "hits <= 1", true],
    ["in 1..2", "twice < 4", true],
    ["in 1..2", "n <= 2 and steps <= 2", false],
    ["= 1", "hits <= 1", false],
  ])("warns if a ghost `%s` leaves `%s` partly unchecked: %s", async (initial, formula, warns) => {
    const more = `ghost watched: 1..2 ${initial}
      ghost twice: 2..4 = 2 * watched
      ghost hits: 0..2 = 0
      ghost steps: 0..2 = 0
      action hit { hits += if watched = 2 then 1 else 0 }
      action count { steps += 1 }
      invariant P: ${formula}`;
    const { warnings = [] } = await check(more, "up up hit hit count");
    expect(warnings.map(({ message }) => message)).toEqual(warns ? [expect.stringContaining("ghost `watched`")] : []);
  });

  it("names a refinement as not checked", async () => {
    const result = await check("refines Growth with { total = n }", "up");
    expect(result).toMatchObject({
      report: "",
      notChecked: [{ name: "refinement Growth" }, { reason: "never taken: reset" }],
    });
  });
});

describe("several files and containers", () => {
  const line = (action: string, time: number, more = {}) => JSON.stringify({ key: "a", action, time, ...more });
  const check = (files: readonly (readonly string[])[], mapping: Mapping = {}) =>
    conformResult(
      modelOf(),
      files.map((lines) => ({ lines })),
      { mapping: { read, lag: 0, ...mapping } },
    );

  it("is undecided for a file whose lines yield no event", async () => {
    const files = [[line("up", 1)], ['{"event":"reset"}']];
    expect(outcomeOf(await check(files))).toBe("unknown no-events");
    expect(doubtsOf(await check(files, { required: false }))).toMatchObject([{ file: "log 2" }]);
    const events = { boot: { ignore: "an idle replica" } };
    expect((await check([[line("up", 1)], [line("boot", 0)]], { events, required: false })).report).toBe("");
  });

  it("only names an empty file", async () => {
    expect((await check([[line("up", 1)], [], ["", " "]], { required: false })).report).toBe("");
    expect((await check([[line("reset", 1)], []])).report).toContain("empty: log 2");
  });

  it.each([
    ["web-2  | ", {}, "rejected"],
    ["[pod/web-2/app] ", {}, "rejected"],
    ["web-2  | ", { version: 2 }, "rejected"],
    ["web-2  | ", { id: 7 }, "accepted"],
    ["web-1     | ", {}, "accepted"],
    ["", {}, "accepted"],
  ])("judges a line of web-1 that is repeated after %j, with %j", async (prefix, more, outcome) => {
    const reset = line("reset", 2, more);
    const lines = [`web-3  | ${line("up", 1)}`, `web-1  | ${reset}`, prefix + reset];
    const undeclared = await check([lines]);
    expect([undeclared.verdict, undeclared.report.includes("`repeats: true`")]).toEqual([
      "rejected",
      outcome === "accepted",
    ]);
    expect(outcomeOf(await check([lines], { repeats: true }))).toBe(outcome);
  });

  it.each([
    ["2025-03-01T08:07:00Z ", { version: 2 }, "accepted"],
    ["2025-03-01T08:07:00Z ", {}, "accepted"],
    ["web-1  | 2025-03-01T08:07:00Z ", { version: 2 }, "accepted"],
    ["web-2  | 2025-03-01T08:07:00Z ", {}, "rejected"],
    ["2025-03-01T08:07:00Z ", { id: 7 }, "accepted"],
    ["2025-03-01T08:00:00Z ", { version: 2 }, "accepted"],
    ["web-1  | ", { version: 2 }, "accepted"],
  ])("judges a line with a timestamp that is repeated after %j, with %j", async (prefix, more, outcome) => {
    const reset = line("reset", 2, more);
    const lines = [line("up", 1), `web-1  | 2025-03-01T08:00:00Z ${reset}`, prefix + reset];
    const undeclared = await check([lines]);
    expect([undeclared.verdict, undeclared.report.includes("`repeats: true`")]).toEqual([
      "rejected",
      outcome === "accepted",
    ]);
    expect(outcomeOf(await check([lines], { repeats: true }))).toBe(outcome);
  });

  const stamped = (...lines: string[]) => [lines.map((text, at) => `2025-03-01T08:0${at}:00Z ${text}`)];

  it("fails a redelivered line unless the mapping allows it, or if the record has no time", async () => {
    const twice = (more = {}) => {
      const reset = line("reset", 2, { version: 2, ...more });
      return stamped(line("up", 1, { version: 1, ...more }), reset, reset);
    };
    expect(outcomeOf(await check(twice(), { repeats: true }))).toBe("accepted");
    expect(outcomeOf(await check(twice()))).toBe("rejected");
    expect(outcomeOf(await check(twice({ time: undefined }), { lag: undefined, repeats: true }))).toBe("rejected");
  });

  it("assumes no redelivery if a second event conforms", async () => {
    expect(outcomeOf(await check(stamped(line("up", 1), line("up", 1))))).toBe("accepted");
  });

  it("warns if one late time postpones the rest of an ordered file", async () => {
    const files = (time: number) => [[line("up", 1), line("reset", time), line("reset", 3)], [line("up", 900)]];
    expect(outcomeOf(await check(files(2), { ordered: "file" }))).toBe("rejected");
    expect(outcomeOf(await check(files(900), { ordered: "file" }))).toBe("unknown assumed");
    expect((await check(files(900), { ordered: "file" })).warnings).toMatchObject([{ accept: "lag: 897" }]);
    expect((await check(files(900), { ordered: "file", lag: 897 })).report).toBe("");
  });
});

describe("the events of a process", () => {
  const model = `network unordered capacity 2
    message Ping { n: 1..2 } from Node to Node
    process Node as node {
      action ping { send Ping { n: 1 } to node }
      on Ping { }
    }
    fault restart`;

  it("are undecided if a handler's `args` is undefined", async () => {
    const lines = [{ action: "ping" }, { action: "on Ping", fields: { n: 2 } }];
    const check = (field: string) =>
      checkModel(model, lines, { read: (line) => ({ action: line.action, args: line[field] }) });
    expect([await check("fields"), await check("body")].map(outcomeOf)).toEqual(["rejected", "unknown mapping"]);
  });

  it("are listed as skipped if they are restarts outside every key", async () => {
    const { report } = await checkModel(model, [{ action: "restart" }, { key: "a", action: "ping" }], {
      required: true,
    });
    expect(report).toContain("1 crash or restart");
  });
});

describe("the ids in the messages of a key", () => {
  const model = `type Txn = symmetric t[1..2]
    network unordered capacity 2
    message Charge { txn: Txn } from Node to Node
    process Node as node {
      action ask(txn in Txn) { send Charge { txn } to node }
      on Charge { }
    }`;
  const linesOf = (key: string, asked: string, charged: string) => [
    ...[...asked].map((txn) => ({ key, action: "ask", args: { txn } })),
    { key, action: "on Charge", args: { txn: charged } },
  ];
  const runs = ["x", "y", "xy", "yx"].flatMap((asked) => ["x", "y"].map((charged) => [asked, charged] as const));

  it.each(runs)("do not depend on a key before it that asks for %s and charges %s", async (asked, charged) => {
    const lines = runs.flatMap((run) => [...linesOf(`before ${run}`, asked, charged), ...linesOf(`${run}`, ...run)]);
    const { failures } = await checkModel(model, lines);
    expect(failures.flatMap(({ keys }) => keys).filter((key) => !key.startsWith("before"))).toEqual(["x,y", "y,x"]);
  });
});

describe("data in the wrong place of an event", () => {
  const text = `model M
    network unordered capacity 2
    message Ping { n: 1..2 } from Node to Node
    process Node as node {
      action ping(n in 1..2) { send Ping { n } to node }
      on Ping { }
    }`;
  const sent = (more: object) => ({ msg: { sent: [{ message: "Ping", from: "node", to: "node", ...more }] } });
  const valid = { args: { n: 1 }, ...sent({ fields: { n: 1 } }) };

  it.each([
    [{ ...valid, n: 2, host: "a" }, [], ""],
    [{ ...valid, ...sent({ fields: { n: 1 }, id: 7 }) }, [], ""],
    [{ ...valid, ...sent({ n: 2 }) }, [], "`n` of `Ping` is not in `fields`"],
    [{ ...valid, ...sent({ body: { n: 2 } }) }, [], "`n` of `Ping` is not in `fields`"],
    [{ ...valid, args: null, n: 2 }, [], "`n` of `ping` is not in `args`"],
    [{ ...valid, args: null, params: { n: 2 } }, [], "`n` of `ping` is not in `args`"],
    [{ ...valid, ts: 5 }, ["ts"], ""],
    [{ ...valid, at: 5 }, ["ts"], "no event has a `ts`"],
  ])("judges %j with the order %j", async (event, order, warning) => {
    const lines = [
      { ...header, nodes: ["node"], logged: { ...header.logged, msg: true }, order },
      { node: "node", i: 1, action: "ping", ...event },
      { end: { node: 1 } },
    ];
    const result = await conformResult({ file: "m.spec", text }, { lines });
    expect(result.verdict).toBe(warning ? "unknown" : "accepted");
    expect(doubtsOf(result).map(({ reason }) => reason)).toEqual(warning ? [expect.stringContaining(warning)] : []);
  });
});
