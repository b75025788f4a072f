/** Tests `grow` on logs, the guess that stands in for it, and the maps of a resized model. */
import { describe, expect, it } from "vitest";
import type { ConformOptions } from "../../../../src/index.ts";
import { conformResult, outcomeOf } from "../../../conform-result.ts";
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

it.each(["n in Id", "n in 0..3", "n > 0 => n + 1 in Id"])("a widened type does not weaken `%s`", async (formula) => {
  const text = `type Id = 0..3 | state n: Id = 0 | action go { n += 2 } | invariant I: ${formula}`;
  expect((await check(text, "go, go")).verdict).toBe("violated");
});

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

  it("does not start below the written value", async () => {
    const options = { grow: ["N"], mapping: { bounds: { N: 1 } } };
    expect((await check(tasks, "go 1, end", options)).verdict).toBe("rejected");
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

  it("refuses an unknown name, a number of processes and a conflict with `bounds`", async () => {
    await expect(check(counter, "go", { grow: ["Max"] })).rejects.toThrow("no such integer parameter");
    await expect(check(`${counter} | process P as p[1..N] { }`, "go", { grow: ["N"] })).rejects.toThrow("cannot grow");
    await expect(check(counter, "go", { mapping: { grow: [], bounds: { N: 9 } } })).rejects.toThrow("does not list");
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

  it("is undecided, and offers both declarations", async () => {
    expect(await check(counter, "go, go, go")).toMatchObject({
      verdict: "unknown",
      guessedGrow: ["N"],
      report: expect.stringMatching(/grow: \["N"\].*grow: \[\]/s),
    });
  });

  it.each([
    ["a pool of numbers", `type C = 1..N | ${pool}`, "go 1, go 2", "go 1, go 2, go 3", {}],
    ["a pool of ids", `type C = symmetric c[1..N] | ${pool}`, "go 1, go 2", "go 1, go 2, go 3", {}],
    ["an invented id", tasks, "go 3, go 2, wait", "go 1, go 2, go 3, wait", {}],
    ["a set value", counter, "go, go, go", "go, go, go, go", { N: 3 }],
  ])("warns about %s only if the log depends on it", async (_, text, right, wrong, set) => {
    expect(outcomeOf(await check(text, right, { set }))).toBe("accepted");
    expect(outcomeOf(await check(text, wrong, { set }))).toBe("unknown widened-type");
  });

  it("is undecided if the log conforms with a smaller size", async () => {
    expect((await check(tasks, "go 1, go 2, go 3, end")).undecided[0]!.reason).toContain("conforms with N = 3");
  });

  it("does not enlarge the range of a choice for a counter that ends at the same number", async () => {
    const text = `type W = 1..2 | state n: 0..2 = 0 | state ready: Set<W> = {} | action tick { n += 1 }
      action go(v in W) { insert v into ready } | action end when n > 0 and forall w in W: w in ready { }`;
    expect(outcomeOf(await check(text, "tick, tick, tick, go 1, go 2, end"))).toBe("accepted");
  });

  describe.each([1, 70_000, 5_000_000_000])("a map whose keys are %i apart", (distance) => {
    it.each([
      ["{ k: False for k in 1..2 }", 0],
      ["blank", 0],
      ["{ [1]: True, [2]: False }", 1],
    ])("starts as %s", async (initial, warned) => {
      const text = `define blank = { k: False for k in 1..2 } | state n: 1..2 = 2
        state a: Map<1..2, Bool> = ${initial} | state b: Map<1..2, Bool> = ${initial}
        action next { n += ${distance} } | action mark when not a[n] { a[n] := True }
        action undo { a[n] := False } | action same when a = b { }`;
      expect(outcomeOf(await check(text, "next, mark, undo, same, next, mark"))).toBe(
        warned ? "unknown widened-type" : "accepted",
      );
      for (const wrong of ["next, mark, mark", "next, mark, same"])
        expect((await check(text, wrong)).verdict).toBe("rejected");
    });
  });

  describe("a map with too many keys to list", () => {
    const bank = (initial: string, more: string) => `type A = 1..2 | state c: A = 1 | action next { c += 7000001 }
      state m: Map<A, -9..9> = { a: ${initial} for a in A } | action add(v in -3..3) { m[c] += v } | ${more}`;

    it("may start with values that depend on the key", async () => {
      const text = bank("a mod 4", "invariant I: m[c] >= 0 | action same when m = { a: a mod 4 for a in A } { }");
      expect(outcomeOf(await check(text, "next, add -2, add 2, same"))).toBe("accepted");
      expect((await check(text, "next, add -3")).verdict).toBe("violated");
      expect((await check(text, "next, add -1, same")).verdict).not.toBe("accepted");
    });

    it("is not compared with one that has another formula", async () => {
      const text = bank(
        "if a = 2 then 1 else 0",
        "action differ when m != { a: 0 for a in A } { } | action clear { m[2] := 0 }",
      );
      expect((await check(text, "next, clear, differ")).verdict).toBe("unknown");
    });

    it.each([
      ["invariant I: forall a in A: m[a] >= 0 | action end { }", "unevaluated-property"],
      ["invariant I: sum(m[a] for a in A) = m[c] | action end { }", "unevaluated-property"],
      ["action end when forall a in A: m[a] >= 0 { }", "widened-type"],
    ])("doubts the guess for `%s`", async (more, rule) => {
      for (const log of ["next, add 1, end", "next, add -1, end"])
        expect(outcomeOf(await check(bank("0", more), log))).toBe(`unknown ${rule}`);
    });

    it("fails only for certain", async () => {
      const text = bank("0", "invariant I: forall a in A: m[a] >= 0 | action take { m[1] -= 1 }");
      expect((await check(text, "next, take")).verdict).toBe("violated");
      expect((await check(bank("0", "action end when exists a in A: m[a] > 0 { }"), "next, add 1, end")).verdict).toBe(
        "unknown",
      );
    });
  });

  it("gives the keys that a logged map omits the initial values of its own variable", async () => {
    const text = `type K = 1..2 | type T = Map<K, 0..9> | state n: K = 2
      state a: T = { k: 0 for k in K } | state b: T = { k: 1 for k in K } | action go { n += 1; a[n] := 5 }`;
    const set = { a: { 1: 0, 2: 0, 3: 5 }, b: { 1: 1, 2: 1 } };
    expect(outcomeOf(await check(text, [{ action: "go", set }]))).toBe("accepted");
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

it("a widened type does not weaken an invariant in the replay of a log of nodes", async () => {
  const text =
    "model M\ntype T = 0..2\nstate n: T = 0\nstate m: 0..9 = 0\naction up { n += 3 }\naction jump { m := 3 }\ninvariant I: m in T";
  const logged = { variables: [], args: false, msg: false, pre: false, faults: true };
  const lines = [
    { trace: "lockstep/1", model: "M", constants: {}, nodes: ["a"], logged, order: ["lines"] },
    ...["jump", "up"].map((action, at) => ({ node: "a", i: at + 1, action })),
    { end: { a: 2 } },
  ];
  expect((await conformResult({ file: "m.spec", text }, { lines })).verdict).toBe("violated");
});
