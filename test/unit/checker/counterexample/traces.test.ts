/**
 * Tests operations on traces: formatting, ITF encoding and decoding, replay, conversion to scenarios, and reordering.
 */
import { describe, expect, test } from "vitest";
import {
  asRun,
  decodeValue,
  encodeTrace,
  encodeValue,
  explainFinding,
  readDocument,
  reorder,
  replay,
  replaySteps,
  storedDocument,
  type TraceOrigin,
} from "../../../../src/checker/counterexample/index.ts";
import { is } from "../../../../src/checker/interpreter/index.ts";
import { resultOf } from "../result-of.ts";
import { machineOf, scenarioOf, walk } from "./fixtures.ts";

const everything = `model Everything
type Colour = Red | Mixed(who: P, parts: 0..3) | Blue(shade: 0..1)
type Pair = (0..2, Bool)
type Row = { at: Pair, to: Option<P> }
message Paint { colour: Colour, row: Row } from P to P
message Wipe from P to P
network unordered capacity 3 overflow block carries Wipe
network fifo capacity 2 overflow block carries Paint
state board: Map<P, Colour> = { p: Red for p in P }
state log: Seq<Row, 3> = []
state stock: Bag<Colour, 3> = {}
state level: 0..3 in 1..2
process P as p[1..2] ordered {
  durable friends: Set<P> = {}
  volatile mood: Option<0..3> = None
  volatile timer alarm: 0..2
  action paint(c in Colour) when len(log) < 3 {
    board[self] := c
    append { at: (1, True), to: Some(self) } to log
    pick q in P where q ≠ self
    send Paint { colour: c, row: { at: (2, False), to: None } } to q
    mood := Some(2)
    start alarm at 2
  }
  action meet { friends := P; if len(log) > 0 { log[1].at := (0, False) } }
  on Paint from q { insert q into friends; insert msg.colour into stock; send Wipe to q }
  on Wipe { mood := Some(1) }
}
fault crash { total: 1 }
terminal when True
invariant Quiet: ∀ p ∈ P: p.mood ≠ Some(1)
`;

const origin: TraceOrigin = {
  source: "test.spec",
  model: "Everything",
  configuration: "default",
  parameters: {},
  set: [],
  fault: [],
  kind: "violated",
  property: "Quiet",
};

const machine = machineOf(everything);
const trace = walk(machine, "p1.paint(Mixed(p2, 3), p2)", "p2.meet", "p2.on Paint", "p1.on Wipe");
const property = machine.model.properties[0]!;

test("each step lists its changes", () => {
  const { formattedTrace } = explainFinding({ kind: "violated", property, trace }, machine);
  expect(formattedTrace?.rows.map((row) => [row.process, row.action, [...(row.picks ?? []), ...row.changes]])).toEqual([
    ["", "start", ["level = 1"]],
    [
      "p1",
      "paint(Mixed(p2, 3))",
      [
        "picks q = p2",
        "mood: None → Some(2)",
        "alarm: stopped → 2",
        "board[p1]: Red → Mixed(p2, 3)",
        "log[1]: + {at: (1, True), to: Some(p1)}",
      ],
    ],
    ["p2", "meet", ["friends: + p1, p2", "log[1].at: (1, True) → (0, False)"]],
    ["p2", "on Paint", ["stock: + Mixed(p2, 3)"]],
    ["p1", "on Wipe", ["mood.value: 2 → 1"]],
  ]);
  expect(formattedTrace?.rows[3]?.messages.map((message) => message.text)).toEqual([
    "received Paint{colour: Mixed(p2, 3), row: {at: (2, False), to: None}} from p1",
    "p2 ─Wipe→ p1",
  ]);
});

test("values round-trip through ITF", () => {
  const states = [trace.initial, ...trace.steps.map((step) => step.target)];
  for (const variable of machine.model.variables) {
    for (const owner of variable.process?.members ?? [undefined]) {
      for (const state of states) {
        const value = state.get(variable, owner);
        const json = JSON.parse(JSON.stringify(encodeValue(variable.type, value)));
        const back = decodeValue(variable.type, json);
        expect(back !== undefined && is(back, value), `${variable.name}: ${JSON.stringify(json)}`).toBe(true);
      }
    }
  }
});

test("decoding rejects values of the wrong type", () => {
  const wrong = [
    null,
    1.5,
    "x",
    [],
    {},
    { "#set": 3 },
    { "#map": [[1]] },
    { "#bigint": "x" },
    { tag: "Red" },
    { tag: "Nothing", value: {} },
  ];
  for (const variable of machine.model.variables.filter((item) => item.role === "field")) {
    for (const json of wrong) {
      if (variable.type.kind === "seq" && Array.isArray(json)) continue;
      expect(decodeValue(variable.type, json as never), `${variable.name}: ${JSON.stringify(json)}`).toBeUndefined();
    }
  }
});

describe("replay", () => {
  const text = JSON.stringify(encodeTrace(trace, origin));
  const opened = readDocument(text);
  if ("failure" in opened) throw new Error(opened.failure);
  const answer = (changed: string) => {
    const result = replay(opened.document, opened.origin, machineOf(changed));
    return result.kind === "confirmed" ? (result.difference ?? result.kind) : result.reason;
  };
  test("confirms the trace on the same model", () => expect(answer(everything)).toBe("confirmed"));
  test("a saved file has only strings in `#meta` and is read like the previous format", () => {
    const stored = storedDocument(encodeTrace(trace, { ...origin, set: ['Name="a b"'], fault: ["crash.total=1"] }));
    const meta = stored["#meta"] as Record<string, unknown>;
    expect(Object.values(meta).filter((value) => typeof value !== "string")).toEqual([]);
    expect(readDocument(JSON.stringify(stored))).toMatchObject({
      document: { states: opened.document.states },
      origin: { ...opened.origin, set: ['Name="a b"'], fault: ["crash.total=1"] },
    });
    const changed = (more: object) =>
      readDocument(JSON.stringify({ "#meta": { ...meta, ...more }, states: stored.states }));
    expect(changed({ "format-version": "lockstep/itf/4" })).toEqual({
      failure: expect.stringContaining('"lockstep/itf/4"'),
    });
    expect(changed({ set: "[N=3" })).toEqual({ failure: expect.stringContaining("`set`") });
  });
  test("accepts an extra variable and plain JSON numbers", () => {
    expect(answer(everything.replace("state log", "state extra: Bool = True\nstate log"))).toBe("confirmed");
    const plain = JSON.parse(text.replace(/\{"#bigint":"(\d+)"\}/g, "$1"));
    expect(replay(plain, opened.origin, machine).kind).toBe("confirmed");
  });
  test("reports a step that a new guard disables", () => {
    expect(answer(everything.replace("action meet {", "action meet when level = 2 {"))).toBe(
      "step 2 (P.meet) is no longer possible: level = 2 is false",
    );
  });
  test("reports a step with a different effect", () => {
    expect(
      replaySteps(opened.document, machineOf(everything.replace("mood := Some(2)", "mood := Some(3)"))).reason,
    ).toMatch(/^step 1 \(P\.paint\) leads to a different state: p1\.mood is Some\(3\)/);
  });
  test("reports that the property now holds", () => {
    expect(answer(everything.replace("≠ Some(1)", "≠ Some(3)"))).toBe("Quiet holds after every step");
  });
  test("reports a different initial state", () => {
    expect(answer(everything.replace("state level: 0..3 in 1..2", "state level: 0..3 = 0"))).toMatch(
      /^the saved initial state is not an initial state of the model: level is 0/,
    );
  });
  test.each(["", "[]", "{}", '{"states": []}', '{"states": [1]}', '{"states": [{}], "#meta": {}}'])(
    "rejects an invalid document: %j",
    (wrong) => {
      expect(readDocument(wrong)).toHaveProperty("failure");
    },
  );
});

test("a trace becomes a scenario that passes", () => {
  const text = asRun(trace, machine, "again");
  expect(text).toMatchInlineSnapshot(`
    "run again {
      require level = 1
      p1.paint(Mixed(p2, 3)) with { q: p2 }
      p2.meet
      deliver Paint { colour: Mixed(p2, 3), row: {at: (2, False), to: None} } from p1 to p2
      deliver Wipe from p2 to p1
      expect board[p1] = Mixed(p2, 3)
      expect log = [{at: (0, False), to: Some(p1)}]
      expect p2.friends = {p1, p2}
      expect p1.mood = Some(1)
    }
    "
  `);
  expect(scenarioOf(machineOf(`${everything}${text}`), "again")).toBe("passes");
});

test("reordering groups the steps of each process", () => {
  const counters = machineOf(`model Counters
process P as p[1..2] ordered { durable x: 0..3 = 0 action up when x < 3 { x += 1 } }
invariant Low: p1.x + p2.x < 6`);
  const mixed = walk(counters, "p1.up", "p2.up", "p1.up", "p2.up", "p1.up", "p2.up");
  const better = resultOf(reorder(mixed, counters, 0));
  expect(better.steps.map((step) => step.label.self).join(" ")).toBe("p1 p1 p1 p2 p2 p2");
  expect(counters.key(better.steps.at(-1)!.target)).toBe(counters.key(mixed.steps.at(-1)!.target));
  // The last step must stay last when it violates a step invariant.
  expect(resultOf(reorder(mixed, counters, 1)).steps.at(-1)?.label.self).toBe("p2");
});
