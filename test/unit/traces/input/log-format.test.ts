/**
 * Tests logs as real loggers write them: a correct run is accepted, an incorrect run is rejected, and an ambiguous line
 * is an error.
 */
import { describe, expect, it } from "vitest";
import { verdictOf } from "../../../../src/traces/logs/index.ts";
import { checkLog } from "../logs/logs.ts";

const model = `model Relay
message Baton from First to Second
network unordered capacity 1
process First as a {
  durable done: Bool = False
  action pass when ¬done { done := True; send Baton to b }
}
process Second as b {
  durable got: Bool = False
  on Baton { got := True }
}
`;
const baton = { message: "Baton", from: "a", to: "b", fields: {} };
const logged = { variables: ["done", "got"], args: true, msg: true, pre: false, faults: true };
const header = { trace: "lockstep/1", model: "Relay", constants: {}, nodes: ["a", "b"], logged, order: ["lines"] };
const passed = { node: "a", i: 1, action: "pass", set: { done: true }, msg: { sent: [baton] } };
const got = { node: "b", i: 1, action: "on Baton", set: { got: true }, msg: { received: baton } };
const end = { end: { a: 1, b: 1 } };
const correct = [header, passed, got, end];
const swapped = [header, got, passed, end];
const nameless = (run: readonly object[]) => run.map((line) => ({ ...line, action: undefined }));

const json = (line: object | string): string => (typeof line === "string" ? line : JSON.stringify(line));
const textOf = (lines: readonly (object | string)[]): string => `${lines.map(json).join("\n")}\n`;
/** Prepends a logger's fields to those of `line`. Colliding keys appear twice. */
const withLogger = (fields: string) => (line: object) => `{${fields},${json(line).slice(1)}`;

/** The verdict, or the first error. */
function validate(lines: readonly (object | string)[], text = model): string {
  const outcome = checkLog(text, textOf(lines));
  if (outcome.kind !== "held") return `error: ${outcome.diagnostics.at(-1)?.message}`;
  const { damage, isContradictory } = outcome.conformance;
  return damage.length > 0 && !isContradictory ? `error: ${damage[0]?.message}` : verdictOf(outcome.conformance);
}

function surveyOf(lines: readonly (object | string)[]) {
  const outcome = checkLog(model, textOf(lines));
  if (outcome.kind !== "held") throw new Error("the log was refused");
  return outcome.conformance.survey;
}

describe("a logger's own fields", () => {
  const nulls = { action: null, fault: null, gap: null, end: null, args: null, pre: null, vc: null, ts: null };
  it.each<[string, (line: object) => string]>([
    ["pino", (line) => `{"level":30,"time":1740816000123,"pid":7,"hostname":"h",${json(line).slice(1, -1)},"msg":"t"}`],
    ["winston", (line) => json({ ...line, level: "info", message: "t", timestamp: "2025-03-01T08:00:00.123Z" })],
    ["winston without a message", (line) => json({ level: "info", message: line })],
    ["zap", withLogger('"level":"info","ts":1740816000.1234567,"caller":"main.go:1","msg":"t"')],
    ["zap with nanoseconds", withLogger('"level":"info","ts":1740816000123456789,"msg":"t"')],
    ["zap's console", (line) => `2025-03-01T08:00:00.123+0100\tINFO\tmain.go:1\tt\t${json(line)}`],
    ["slog", withLogger('"time":"2025-03-01T08:00:00Z","level":"INFO","source":{"file":"a.go","line":1},"msg":"t"')],
    ["structlog", (line) => json({ ...line, event: "t", level: "info", timestamp: 1740816000.5, request: "r1" })],
    ["a logger that is bound to a node", (line) => json({ level: "info", node: "a", ...line })],
    ["a struct with null for absent fields", (line) => json({ ...nulls, ...JSON.parse(json(line)) })],
  ])("%s", (_name, write) => {
    const runs = [
      correct,
      nameless(correct),
      swapped,
      nameless(swapped),
      correct.with(2, { ...got, msg: { received: { ...baton, from: "b" } } }),
    ];
    expect(runs.map((run) => validate(run.map(write)))).toEqual([
      "accepted",
      "accepted",
      "rejected",
      "rejected",
      "rejected",
    ]);
  });

  it("do not turn a network fault into a node fault", () => {
    const lost = { level: "warn", node: "b", fault: "loss", msg: baton };
    const lossy = model.replace("process First", "fault loss\nprocess First");
    expect(validate([header, passed, lost, { end: { a: 1, b: 0 } }], lossy)).toBe("accepted");
  });

  it("may be null inside `msg`", () => {
    expect(
      validate(correct.with(1, { ...passed, msg: { sent: [{ ...baton, fields: null }], received: null } } as never)),
    ).toBe("accepted");
  });
});

describe("other output", () => {
  it.each([
    "",
    "Listening on :8080 (node=a)",
    '{"level":"info","msg":"ready","node":"a"}',
    '{"level":"info","msg":"retry","node":"db-7","i":2}',
    '{"level":"info","msg":"login","action":"login","user":"u"}',
    '{"level":"error","msg":"failed","trace":"Error: x\\n  at y"}',
    '{"level":"info","msg":"query","operation":"select","client":"c","id":4,"end":1740816000}',
    '{"level":"warn","msg":"slow","gap":12,"fault":"none"}',
    '12:00 ERROR Get "http://h": refused {"attempt": 2}',
  ])("is skipped and counted: %s", (other) => {
    const lines = [other, header, passed, other, got, end, other];
    expect(validate(lines)).toBe("accepted");
    expect(surveyOf(lines).input).toMatchObject({ lines: 7, used: 4, skipped: 3 });
  });

  it("that quotes or resembles an event is an error, not a violation", () => {
    for (const other of [
      `DEBUG sending ${json(passed)}`,
      json({ level: "debug", message: passed }),
      json({ level: "debug", msg: json(passed) }),
      '{"level":"debug","msg":"retry","node":"a","i":1}',
    ])
      expect(validate([header, other, passed, got, end])).toContain(
        "error: the log contradicts itself, possibly because this line was read as an event",
      );
  });
});

describe("a damaged event is an error", () => {
  const { set, msg, action, i, ...rest } = got;
  it.each<[object | string, string]>([
    [{ ...rest, i, action, msg, sets: set }, "unknown field `sets`: did you mean `set`?"],
    [{ ...rest, i, action, msg, state: set }, "unknown field `state`: did you mean `set`?"],
    [{ ...rest, i, set, msg, actoin: action }, "unknown field `actoin`: did you mean `action`?"],
    [{ ...rest, i, set, message: msg }, "unknown field `message`: did you mean `msg`?"],
    [{ ...rest, i, set, received: baton }, "unknown field `received`: did you mean `msg`?"],
    [{ ...got, msg: { recieved: baton } }, "unknown field `recieved`: did you mean `received`?"],
    [{ ...got, msg: { in: baton } }, "a message in `msg` must be under `received` or `sent`"],
    [{ ...rest, action, level: "info" }, "this `action` line is missing the field `i`"],
    [{ Node: "b", I: 1, Action: action, level: "info" }, "unknown field `Node`: did you mean `node`?"],
    [{ falt: "crash", node: "b", i: 1 }, "unknown field `falt`: did you mean `fault`?"],
    [{ falt: "heal", level: "info" }, "unknown field `falt`: did you mean `fault`?"],
    [withLogger('"set":{"got":false}')(got), "the field `set` occurs twice, with different values"],
    ["level=info node=b i=1 action=x", "this line is not JSON"],
    ["{'node': 'b', 'i': 1}", "this line is not JSON"],
    ['":"b"}}}', "this line is not JSON"],
  ])("%j", (line, message) => {
    expect(validate([header, passed, line, end])).toBe(`error: ${message}`);
  });

  it("including when its vector clock is under another name", () => {
    const lines = [{ ...header, order: ["vc"] }, { ...passed, clock: { a: 1 } }, { end: { a: 1 } }];
    expect(validate(lines)).toBe("error: unknown field `clock`: did you mean `vc`?");
  });

  it("but other unknown fields are only noted in the result", () => {
    const { notes } = surveyOf([header, { ...passed, seq: 4, level: "info" }, got, end]);
    expect(notes).toEqual(["ignored fields that are not part of the log format: `seq`"]);
  });
});

describe("order", () => {
  const timed = (first: string, second: string, name = "ts") => [
    { ...header, order: ["ts"] },
    withLogger(`"${name}":${first}`)(passed),
    withLogger(`"${name}":${second}`)(got),
    end,
  ];

  it("of lines holds within a compact array", () => {
    expect([correct, swapped].map((run) => validate([run]))).toEqual(["accepted", "rejected"]);
  });

  it.each([
    ["1740816000000000001", "1740816000000000002"],
    ["1740816000.000000001", "1740816000.000000002"],
    ["9007199254740991", "9007199254740993"],
    ["-0.5", "1e-3"],
    ['"2025-03-01T09:00:00.000000001+01:00"', '"2025-03-01T08:00:00.000000002Z"'],
  ])("of timestamps is exact: %s before %s", (early, late) => {
    for (const write of [(time: string) => time, (time: string) => `[${time}, ${time}]`])
      expect([timed(write(early), write(late)), timed(write(late), write(early))].map((run) => validate(run))).toEqual([
        "accepted",
        "rejected",
      ]);
  });

  it("of timestamps uses the event's own `ts` rather than the logger's", () => {
    expect(validate(timed('1.5,"ts":[3,4]', '2.5,"ts":[1,2]'))).toBe("rejected");
  });

  it("of timestamps is an error if they go backwards within a node", () => {
    const again = json({ ...passed, i: 2, ts: [1, 2] });
    expect(validate(timed("[3,4]", "[5,6]").toSpliced(2, 0, again))).toContain("event 2 of a happened before event 1");
  });

  it("of timestamps is an error if they cannot be compared", () => {
    expect(validate(timed("[1,2]", "1740816000.5"))).toContain("they cannot be compared");
    expect(validate(timed("[2,1]", "[3,4]"))).toBe("error: `ts` ends before it begins");
    expect(validate(timed('"noon"', '"later"'))).toContain("error: `ts` must be");
    expect(validate(timed("2", "1", "time"))).toBe("error: the header orders events by `ts`, but no event has one");
  });

  it("of lines gets a note if the timestamps of a logger or a prefix contradict it", () => {
    const notesOf = (write: (line: object, second: number) => object | string, seconds: readonly number[]) =>
      surveyOf(correct.map((line, at) => write(line, seconds[at]!))).notes.join();
    for (const write of [
      (line: object, second: number) => ({ ...line, time: second }),
      (line: object, second: number) => `[pod/p/c] 2025-03-01T08:00:0${second}Z ${json(line)}`,
    ]) {
      expect(notesOf(write, [0, 2, 1, 3])).toContain("the logger's time contradicts the line order at line 3");
      expect(notesOf(write, [0, 1, 2, 3])).toBe("");
    }
  });

  it("of lines gets a note if the events' timestamps contradict it", () => {
    expect(surveyOf(timed("[3,4]", "[1,2]").with(0, header)).notes[0]).toContain("contradicts the line order");
  });
});
