/** Tests logs that exceed the sizes of their model, with and without `grow`. */
import { describe, expect, it } from "vitest";
import type { ConformOptions } from "../../../../src/index.ts";
import { conformResult } from "../../../conform-result.ts";
import { logOf, runConform } from "../../../unit/traces/logs/command-run.ts";

/** `go 5` stands for the action `go` with the argument `v: 5`. */
const eventsOf = (log: string) =>
  log.split(", ").map((line) => {
    const [action, v] = line.split(" ");
    return { action, ...(v && { args: { v: Number(v) } }) };
  });
const check = (text: string, log: string | readonly object[], options: ConformOptions = {}) =>
  conformResult(
    { file: "m.spec", text: `model M\n${text.replaceAll(" | ", "\n")}` },
    { lines: typeof log === "string" ? eventsOf(log) : log },
    { ...options, mapping: { read: (line) => line, repeats: false, ...options.mapping } },
  );

const counter = "param N = 2 | state n: 0..N = 0 | action go bound n < N { n += 1 }";
const tasks = `param N = 2 | type Task = 1..N | state done: Set<Task> = {} | action go(v in Task) { insert v into done }
  action end when forall t in Task: t in done { } | action wait when exists t in Task: t notin done { }`;

describe("with `grow`", () => {
  it.each([
    ["0..N", counter, "go, go, go"],
    ["1..N", "param N = 2 | action go(v in 1..N) { }", "go 9"],
    ["1..N", tasks, "go 9"],
    ["0..Top", "param N = 2 | param Top = N + 0 | state n: 0..Top = 0 | action go { n += 3 }", "go"],
    ["Seq<Bool, N>", "param N = 1 | state s: Seq<Bool, N> = [] | action go { append True to s }", "go, go"],
    ["u[1..N]", "param N = 1 | type U = symmetric u[1..N] | action go(v in U) { }", "go 7, go 8"],
  ])("`%s` grows if it is listed, and is a rule otherwise", async (type, text, log) => {
    expect((await check(text, log, { grow: ["N"] })).report).toBe("");
    const { verdict, report } = await check(text, log, { mapping: { grow: [] } });
    expect(report.replace(/\s+/g, " ").replace(/ \(line \d+\)/g, "")).toContain(`${type}\` is a rule`);
    expect(verdict).toBe("rejected");
  });

  it.each([
    ["a literal type", "param N = 2 | state n: 0..100 = 0 | action go { n += 60 }", "go, go", "rejected"],
    ["a guard that names the parameter", counter.replace("bound", "when"), "go, go, go, go, go", "accepted"],
    ["an exact size", tasks, "go 1, go 2, go 3, end", "accepted"],
    ["a log that fits no size", tasks, "go 1, go 3, end", "rejected"],
  ])("decides %s", async (_, text, log, verdict) => {
    expect(await check(text, log, { grow: ["N"] })).toMatchObject({ verdict });
  });

  it("raises three parameters that have the same value", async () => {
    const text = [..."ABC"].map((p) => `param ${p} = 2 | action go${p}(v in 0..${p}) { }`).join(" | ");
    expect((await check(text, "goA 3, goB 3, goC 3", { grow: [..."ABC"] })).report).toBe("");
  });

  it("does not reorder a key because it was sized in advance", async () => {
    const text = `param A = 2 | param B = 3 | state b: 0..A + B = 0
      action add(v in 0..A) { b += v } | action alarm when b > B { }`;
    const sums = [{ b: 4 }, undefined, { b: 7 }];
    const lines = eventsOf("add 4, alarm, add 3").map((event, time) => ({ ...event, time, set: sums[time] }));
    expect((await check(text, lines, { grow: ["A", "B"], mapping: { lag: 10 } })).report).toBe("");
  });

  it("does not size a total that is also lowered by the sum of its additions", async () => {
    const text = `param N = 3 | state b: 0..N = 0 | action add(v in 1..N) { b += v } | action sub(v in 1..N) { b -= v }
      action no when False { }`;
    const log = `${"add 2, sub 2, ".repeat(20)}no`;
    const lines = eventsOf(log).map((event) => ({ ...event, key: event.action === "no" ? 2 : 1 }));
    const { report } = await check(text, lines, { grow: ["N"] });
    expect(report).toContain("False");
    expect(report).not.toContain("bounds raised");
  });

  it("takes coarse steps for several parameters that no formula reads", async () => {
    const text = [..."AB"]
      .map((p) => `param ${p} = 2 | type T${p} = 0..${p} | action go${p}(v in T${p}) { }`)
      .join(" | ");
    // Only a failure has a report, which gives the largest sizes of any key.
    const lines = eventsOf("goA 20, goB 90, no").map((event) => ({ ...event, key: event.action === "no" ? 2 : 1 }));
    const { report } = await check(`${text} | action no when False { }`, lines, { grow: ["A", "B"] });
    expect(report).toContain("A 2 → 256, B 2 → 256");
  });

  it.each([
    [400, false],
    [5000, true],
    [3_000_000, true],
  ])("suggests a symmetric type for the key %i of a map: %s", async (id, isSuggested) => {
    const text = `param N = 3 | type Id = 1..N | state on: Map<Id, Bool> = { i: False for i in Id }
      action go(v in Id) { on[v] := True } | action no when False { } | invariant I: count(i in Id where on[i]) <= 4`;
    const { report } = await check(text, `go ${id}, no`, { grow: ["N"] });
    expect(/key type `1..N`.*`symmetric`/s.test(report)).toBe(isSuggested);
  });

  it("raises a parameter of an initial value, and names a value that did not help", async () => {
    const stock = "param N = 2 | state n: 0..N = N | action go when n > 0 { n -= 1 } | action end when n = 0 { }";
    expect((await check(stock, "go, go, go, go, go", { grow: ["N"] })).report).toBe("");
    expect((await check(stock, "end", { grow: ["N"] })).report).toContain("also tried N = 16");
  });

  it("follows a derived parameter unless it is set", async () => {
    const text = `${counter} | param K = N | process P as p[1..K] { } | state k: 0..K = 0 | action up { k += 3 }`;
    await expect(check(text, "go", { grow: ["N"] })).rejects.toThrow("cannot grow");
    expect((await check(text, "up", { grow: ["N"], set: { K: 2 } })).verdict).toBe("rejected");
  });

  it("starts at the set value", async () => {
    const options = { grow: ["N"], set: { N: 3 } };
    expect((await check(tasks, "go 1, go 2, end", options)).verdict).toBe("rejected");
    expect((await check(tasks, "go 9", options)).verdict).toBe("accepted");
  });

  it("refuses an unknown name, and a number of processes", async () => {
    await expect(check(counter, "go", { grow: ["Max"] })).rejects.toThrow("no such integer parameter");
    await expect(check(`${counter} | process P as p[1..N] { }`, "go", { grow: ["N"] })).rejects.toThrow("cannot grow");
  });

  it.each([
    // No step reads `n`, so the first search omits it.
    ["[]", [], 12],
    ["[]", ["--grow", "N"], 0],
    ['["N"]', ["--grow", ""], 12],
  ])("takes the header's %s unless there is a flag: %j", async (grow, flags, code) => {
    const events = eventsOf("go, go, go").map((event) => ({ node: "app", ...event }));
    const log = logOf("M", ["app"], events).replace('"lockstep/1"', `"lockstep/2","grow":${grow}`);
    expect(await runConform(`model M\n${counter.replaceAll(" | ", "\n")}`, log, flags)).toMatchObject({
      code,
      text: expect.stringContaining(code ? "is a rule" : "N 2 → 4"),
    });
  });
});

describe("without `grow`", () => {
  const pool = "param N = 2 | state idle: Set<C> = C | action go(v in C) when v in idle { remove v from idle }";
  const ofNode = (text: string, log: string, flags: readonly string[] = []) => {
    const events = eventsOf(log).map((event) => ({ node: "app", ...event }));
    return runConform(`model M\n${text.replaceAll(" | ", "\n")}`, logOf("M", ["app"], events), flags);
  };
  const sized: readonly (readonly [string, string, string, string])[] = [
    ["a counter", counter, "go, go", "go, go, go"],
    ["a negative counter", "param N = 2 | state n: -N..0 = 0 | action go { n -= 1 }", "go, go", "go, go, go"],
    ["an argument", "param N = 2 | action go(v in 1..N) { }", "go 2", "go 3"],
    ["a pool of numbers", `type C = 1..N | ${pool}`, "go 1, go 2", "go 1, go 2, go 3"],
    ["a pool of ids", `type C = symmetric c[1..N] | ${pool}`, "go 1, go 2", "go 1, go 2, go 3"],
    ["a sequence", "param N = 1 | state s: Seq<Bool, N> = [] | action go { append True to s }", "go", "go, go"],
    ["a ghost", "param N = 1 | ghost g: 0..N = 0 | action go { g += 1 }", "go", "go, go"],
    [
      "an unlogged choice",
      "param N = 1 | type Id = 1..N | state s: Set<Id> = {} | action go { pick i in Id where i notin s; insert i into s }",
      "go",
      "go, go",
    ],
  ];

  it.each(sized)("offers both declarations if a log exceeds %s", async (_, text, within, beyond) => {
    expect((await check(text, within)).verdict).toBe("accepted");
    const { verdict, report } = await check(text, beyond);
    expect(report.replace(/\s+/g, " ")).toMatch(/write `grow: \["N"\]`.*write `grow: \[\]`/);
    expect(verdict).toBe("unknown");
    expect((await check(text, beyond, { grow: ["N"] })).verdict).toBe("accepted");
    expect(await ofNode(text, beyond)).toMatchObject({
      code: 3,
      text: expect.stringMatching(/pass `--grow N`.*pass `--grow ""`/),
    });
  });

  it.each(sized)("advises a parameter if a log exceeds the literal limit of %s", async (_, text, __, beyond) => {
    const [, value, rest] = /param N = (\d) \| (.*)/.exec(text.replace(/^(type C.*?) \| (param N = 2)/, "$2 | $1"))!;
    const { verdict, report } = await check(rest!.replace(/\bN\b/g, value!), beyond);
    expect(report.replace(/\s+/g, " ")).toMatch(/make it a parameter.*write `grow: \[\]`/);
    expect(verdict).toBe("unknown");
  });

  it("lists the sizes that the log exceeds only later, but no rule and no number of processes", async () => {
    const text = `${counter} | param Cents = 3 | param Quorum = 1 | param Nodes = 1 | process P as p[1..Nodes] { }
      state b: 0..Cents = 0 | action pay(v in 1..Cents) when b + v <= Cents and n >= Quorum { b += v }`;
    const log = "go, go, go, pay 4999";
    expect((await check(text, log)).report.replace(/\s+/g, " ")).toContain('`grow: ["N", "Cents"]`');
    expect((await check(text, log, { grow: ["N", "Cents"] })).verdict).toBe("accepted");
  });

  it.each([
    ["a false guard", counter.replace("bound", "when"), "go, go, go"],
    ["a negative balance", "param N = 2 | state n: 0..N = 0 | action go { n -= 1 }", "go"],
  ])("rejects %s", async (_, text, log) => {
    expect((await check(text, log)).verdict).toBe("rejected");
  });
});

it("names the arguments that no event supplied", async () => {
  const text = "action go(v in 1..2, w in 1..2) { } | action stop(v in 1..2) { } | action never(v in 1..2) { }";
  expect((await check(text, "go, go 1, stop 2")).omittedArguments).toEqual(["go(w)"]);
  const log = logOf("M", ["app"], [{ node: "app", action: "go" }], { args: false });
  expect((await runConform(`model M\n${text.replaceAll(" | ", "\n")}`, log)).text).toContain(
    "no event supplied: go(v, w)",
  );
});

it.each([
  ["violated", "go 1, go 2"],
  ["unknown", "go 1, go 9"],
])("names those arguments if the verdict is %s", async (verdict, log) => {
  const text = "type V = 1..2 | state n: V = 1 | action go(v in V, w in Bool) { n := v } | invariant I: n != 2";
  expect(await check(text, log)).toMatchObject({ verdict, report: expect.stringContaining("supplied: go(w)") });
  const events = eventsOf(log).map((event) => ({ node: "app", ...event }));
  const result = await runConform(`model M\n${text.replaceAll(" | ", "\n")}`, logOf("M", ["app"], events));
  expect(result.text).toContain("supplied: go(w)");
});

it.each([
  "param B = 2 | state n: 0..99 = 0 | action go when n < A and n < B { n += 1 }",
  "param B = A + 1 | assume B > A | state n: 0..A = 0 | state m: 0..B = 0 | action go { n += 1 }",
])("two parameters grow together in `%s`", async (text) => {
  expect((await check(`param A = 2 | ${text}`, "go, go, go", { grow: ["A", "B"] })).verdict).toBe("accepted");
});

describe("an exact size", () => {
  const counters = "param N = 2 | state n: 0..N = 0 | state m: 0..N = 0 | action a { n += 1 } | action b { m += 1 }";
  const log = `${"a, ".repeat(11)}b, b, b, end`;
  const options = { grow: ["N"] };

  it.each([
    ["n + m = N", "accepted"],
    ["2 * n = N", "accepted"],
    ["N - 1000 = n * m", "accepted"],
    ["2 * n + 2 * m = 2 * N", "accepted"],
    ["n + m <= N and n + m >= N", "accepted"],
    ["not (n + m != N)", "accepted"],
    ["forall k in 1..1: n + m + k = N", "accepted"],
    ["isFull", "accepted"],
    ["n + m + 21 = 2 * N", "rejected"],
    ["n + m = N and m = 0", "rejected"],
    ["N * N = 200 * n + 201", "unknown"],
  ])("for `%s` is %s", async (formula, verdict) => {
    const model = `${counters} | define isFull = n + m = N`;
    const guard = `${model} | action end when ${formula} { }`;
    const required = `${model} | action end { require ${formula} }`;
    const terminal = `${model} | action end { } | terminal when ${formula}`;
    const invariant = `${model} | state d: Bool = False | action end { d := True } | invariant I: not d or (${formula})`;
    expect((await check(guard, log, options)).verdict).toBe(verdict);
    expect((await check(required, log, options)).verdict).toBe(verdict);
    expect((await check(terminal, log, { ...options, mapping: { complete: true } })).verdict).toBe(verdict);
    expect((await check(invariant, log, options)).verdict.replace("violated", "rejected")).toBe(verdict);
    const events = eventsOf(log).map((event) => ({ node: "app", ...event }));
    for (const text of [guard, invariant]) {
      const run = await runConform(`model M\n${text.replaceAll(" | ", "\n")}`, logOf("M", ["app"], events), [
        "--grow",
        "N",
      ]);
      expect({ 0: "accepted", 3: "unknown" }[run.code] ?? "rejected").toBe(verdict);
      expect(run.text.includes("may need an exact value of N")).toBe(verdict === "unknown");
    }
  });

  it.each([
    ["two sizes at once", "action end when n + m = N and 7 * m = K { }"],
    ["a local", "action end { pick k in {m} { require n + k = N } }"],
    ["a changed state", "action end { m += 1; require n + m = N }"],
    ["the old state", "state d: Bool = False | action end { d := True } | step invariant I: not d or old(n) + m = N"],
  ])("is no violation if it needs %s", async (_, text) => {
    const { verdict } = await check(`param K = 2 | ${counters} | ${text}`, log, { grow: ["N", "K"] });
    expect(["accepted", "unknown"]).toContain(verdict);
  });
});

it.each([
  ["bound n < N { n += 1 }", "n < N"],
  ["{ n += 1 } | constraint n <= N", "n <= N"],
])("says that a log exceeds the limit in `%s`", async (rest, limit) => {
  const text = `model M\nparam N = 2\nstate n: 0..9 = 0\naction go ${rest.replace(" | ", "\n")}`;
  const go = (count: number) => runConform(text, logOf("M", ["app"], Array(count).fill({ node: "app", action: "go" })));
  expect(await go(3)).toMatchObject({ code: 0, text: expect.stringContaining(`\`${limit}\`, which the log exceeds`) });
  expect(await go(2)).toMatchObject({ code: 0, text: expect.not.stringContaining("exceeds") });
  for (const options of [{}, { grow: [] }]) {
    const { notChecked } = await check(`param N = 2 | state n: 0..9 = 0 | action go ${rest}`, "go, go, go", options);
    expect(JSON.stringify(notChecked)).toContain("which the log exceeds");
  }
});

it("says that a log exceeds a `bound` on the field of a message", async () => {
  const text = `model M
    message Put { v: 0..9 } from P to P
    network unordered
    process P as p { action put(v in 0..9) { send Put { v } to p }
      on Put bound msg.v < 2 { } }`;
  const events = [{ action: "put", args: { v: 5 } }, { action: "on Put" }].map((one) => ({ node: "p", ...one }));
  expect((await runConform(text, logOf("M", ["p"], events))).text).toContain("`msg.v < 2`, which the log exceeds");
});

it("does not reject an event whose steps go far beyond a size and come back", async () => {
  const text = `model M
    param N = 2
    message Ping from P to P
    network unordered
    process P as p {
      durable n: 0..N = 0
      durable isDone: Bool = False
      action jump(k in 0..N) when n = 0 and k > n and k = n + 3 { n := k }
      action up when n > 2 and n < 14 { n += 1 }
      action finish when n = 14 { n := 0; isDone := True }
      on Ping { }
    }`;
  const event = { node: "p", action: null, set: { isDone: true } };
  const log = logOf("M", ["p"], [event], { variables: ["n", "isDone"], steps: true });
  expect(await runConform(text, log)).toMatchObject({ code: 3, text: expect.stringContaining("--grow N") });
  expect((await runConform(text, log, ["--grow", "N"])).code).toBe(0);
});
