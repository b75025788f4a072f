/**
 * Tests the library functions `check` and `load`. The examples in `docs/reference/library.md` test them in the
 * installed package.
 */
import path from "node:path";
import { describe, expect, it } from "vitest";
import { check, load, type ModelState } from "../../../src/index.ts";
import { resultOf } from "../../outcome.ts";

const model = {
  file: "counter.spec",
  text: `model Counter
param Most = 3
process P as p[1..2] {
  volatile x: 0..9 = 0
  action up(step in 1..2) when x < Most { x += step }
}
invariant Small: ∀ a ∈ P: a.x < 4
terminal when True
`,
};

/** A model with every kind of value, a timer, a queue and faults. */
const busy = {
  file: "busy.spec",
  text: `model Busy
message Ping { number: 0..2, note: Option<Bool> } from A to B
network fifo capacity 2
fault crash { of: B, total: 1 }
fault loss { total: 1 }
process A as a {
  volatile pings: 0..2 = 0
  volatile timer patience: 0..1
  action ping when pings < 2 { pings += 1; send Ping { number: pings, note: None } to b; start patience }
  action giveUp when expired(patience) { pings := 2; stop patience }
}
process B as b {
  volatile got: Seq<0..2, 2> = []
  volatile known: Map<Bool, 0..2> = { k: 0 for k in Bool }
  durable last: Option<0..2> = None
  on Ping { last := Some(msg.number); got := [msg.number]; known[True] := msg.number }
}
terminal when True
`,
};

describe("check", () => {
  it("rejects with a violation as data, with a trace and a report", async () => {
    await expect(check(model)).rejects.toThrow("invariant Small violated");
    const result = await resultOf(check(model));
    expect(result).toMatchObject({ verdict: "violated", property: "Small", config: "default", within: "Most=3" });
    expect(result.trace?.steps.at(-1)?.next.nodes).toMatchObject({ p1: { x: 4 } });
    expect(result.report).toContain("✗ invariant Small violated    2 steps, shortest    counter.spec:7");
    expect(JSON.parse(JSON.stringify(result))).toEqual(result);
  });

  it("has a report whenever it fails", async () => {
    expect((await check(model, { set: { Most: 2 } })).report).toBe("");
    const limited = await resultOf(check(model, { set: { Most: 2 }, maxStates: 2 }));
    expect([limited.verdict, limited.limit, limited.report]).toEqual([
      "inconclusive",
      "states",
      expect.stringMatching(/^\?/),
    ]);
    const counted = { ...model, text: `${model.text}check default { Most = 2 } expect states 1\n` };
    await expect(check(counted)).rejects.toThrow("expected states 1; found holds, states 16");
  });

  it("rejects with the command line's message, and the same diagnostics as data", async () => {
    const wrong = { ...model, text: model.text.replace("x += step", "y += step") };
    const error: unknown = await check(wrong).catch((problem: unknown) => problem);
    expect(error).toMatchObject({
      message: expect.stringContaining("counter.spec:5:"),
      diagnostics: [{ rule: "unknown-name", file: "counter.spec", line: 5 }],
    });
    await expect(check("none.spec")).rejects.toThrow("cannot find the model `none.spec`");
    await expect(check(model, { maxState: 1 } as object)).rejects.toThrow("did you mean `maxStates`?");
    const several = { ...model, text: `${model.text}\nmodel Other\nstate z: Bool = False\nterminal when True\n` };
    await expect(check(several)).rejects.toThrow("has several models: Counter, Other");
    expect((await check(several, { model: "Other" })).states).toBe(1);
  });

  it("rejects with the reason of an abort signal", async () => {
    await expect(check(model, { signal: AbortSignal.abort("enough") })).rejects.toBe("enough");
    const file = path.resolve("models/two-phase-commit.spec");
    const options = { config: "seven", symmetry: "off", workers: 1 } as const;
    await expect(check(file, { ...options, signal: AbortSignal.timeout(100) })).rejects.toThrow("timeout");
  });
});

describe("load", () => {
  it.each([model, busy, path.resolve("models/two-phase-commit.spec")])(
    "enumerates all states of a model as plain data, and explains each step",
    async (of) => {
      const set: Record<string, number> = typeof of === "string" ? { Managers: 2 } : {};
      const { states } = await check(of, { set, only: ["deadlock"], symmetry: "off" });
      const loaded = await load(of, { set });
      const seen = new Set<string>();
      const open = [...loaded.start()];
      for (let state = open.pop(); state; state = open.pop()) {
        const text = JSON.stringify(state);
        if (seen.has(text)) continue;
        seen.add(text);
        const stored = JSON.parse(text) as ModelState;
        for (const { node, next, ...step } of loaded.steps(stored)) {
          open.push(next);
          if (node !== undefined) expect(loaded.explain(stored, { node, ...step }).next).toContainEqual(next);
        }
      }
      expect(seen.size).toBe(states);
    },
  );

  it("explains why an event is impossible, and reports an invalid state", async () => {
    const loaded = await load(busy);
    const [start] = loaded.start();
    if (!start) throw new Error("no state");
    const { next, why } = loaded.explain(start, { node: "a", action: "ping", set: { pings: 2 } });
    expect([next, why]).toEqual([[], expect.arrayContaining([expect.stringMatching(/^ {2}pings +\S+ +2$/)])]);
    expect(loaded.explain(start, { node: "b", action: "on Ping" }).why).toEqual([expect.stringContaining("no Ping")]);
    expect(loaded.explain(start, { node: "c" }).why).toEqual(["the model has no process `c`"]);
    const strange = { ...start, nodes: { ...start.nodes, a: { ...start.nodes.a, pings: "two" } } };
    expect(() => loaded.steps(strange)).toThrow('a.pings: "two" where the model expects an integer');
  });
});
