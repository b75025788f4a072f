/**
 * Tests damaged logs: each error is reported with its line, and the readable part is still checked. A damaged log never
 * passes, and always produces a diagnostic rather than an exception.
 */
import { describe, expect, it } from "vitest";
import { positionAt } from "../../../../src/base/source/index.ts";
import { readLines } from "../../../../src/traces/input/index.ts";
import { conform } from "../../../../src/traces/logs/index.ts";
import { checkLog, requestOf, verdictOf } from "../../../unit/traces/logs/logs.ts";
import { header, model } from "./counter-log.ts";

const event = (node: string, i: number, more = "") =>
  `{"node":"${node}","i":${i},"action":"add","set":{"value":${i}},"vc":{"${node}":${i}${more}}}`;
const intact = [header, event("c1", 1), event("c2", 1), event("c1", 2, ',"c2":1'), '{"end":{"c1":2,"c2":1}}'];

/** Returns the verdict, followed by each diagnostic as `line: message`. */
function validate(lines: readonly string[] | Uint8Array, text = model): readonly string[] {
  const outcome = checkLog(text, lines instanceof Uint8Array ? lines : `${lines.join("\n")}\n`);
  const diagnostics = outcome.kind === "held" ? outcome.conformance.damage : outcome.diagnostics;
  const messages = diagnostics.map(
    ({ span, message }) => `${span ? positionAt(span.source, span.start).line : "–"}: ${message}`,
  );
  return [outcome.kind === "held" ? outcome.conformance.result.verdict : "refused", ...messages];
}

it("reports no diagnostics for an intact log", () => {
  expect(validate(intact)).toEqual(["accepted"]);
});

describe("the header", () => {
  const cases: readonly [string, readonly string[], string][] = [
    ["an empty file", [], "the log is empty: it has no header"],
    ["no header", intact.slice(1), "the first line must be the header"],
    [
      "text that is not a log",
      ["hello", "world"],
      "the log has no header and no events: all 2 lines are unrelated output",
    ],
    ["another model", intact.with(0, header.replace('"Counter"', '"Raft"')), "the log was recorded for model `Raft`"],
    [
      "a constant that the model does not have",
      intact.with(0, header.replace('"Step":1', '"Stepp":1')),
      "the log's constant `Stepp` is not a parameter of the model",
    ],
    ["other nodes", intact.with(0, header.replace('"c2"]', '"c3"]')), "the node `c2` is not listed in the header"],
    [
      "a missing field",
      intact.with(0, header.replace('"nodes":["c1","c2"],', "")),
      "this `trace` line is missing the field `nodes`",
    ],
    ["another version", intact.with(0, header.replace("lockstep/1", "lockstep/9")), 'has the format "lockstep/9"'],
  ];
  it.each(cases)("%s", (_name, lines, message) => {
    const [verdict, ...messages] = validate(lines.length === 0 ? new Uint8Array() : lines);
    expect(verdict).toBe("refused");
    expect(messages.join("\n")).toContain(message);
  });

  it("constants that contradict the events cause a rejection", () => {
    expect(validate(intact.with(0, header.replace('"Step":1', '"Step":2')))[0]).toBe("rejected");
  });
});

describe("the lines", () => {
  const cases: readonly [string, readonly string[], string][] = [
    ["a line that is not JSON", intact.with(2, "{"), "3: this line is not JSON"],
    [
      "other output instead of an event",
      intact.with(2, '{"hello":1}'),
      "5: `end` says that c2 logged 1 event, but the log contains 0",
    ],
    [
      "an event without a number",
      intact.with(2, intact[2]?.replace('"i":1,', "") ?? ""),
      "3: this `action` line is missing the field `i`",
    ],
    [
      "an event number that is a string",
      intact.with(2, intact[2]?.replace('"i":1,', '"i":"1",') ?? ""),
      "3: `i` must be a positive integer",
    ],
    ["an unknown node", intact.with(2, event("c7", 1)), "3: the node `c7` is not listed in the header"],
    ["a missing event", intact.toSpliced(1, 1), "–: event 1 of c1 is missing"],
    [
      "a huge event number",
      intact.with(3, event("c1", 2_000_000_000, ',"c2":1')),
      "–: events 2 to 1999999999 of c1 are missing",
    ],
    [
      "a duplicate event",
      intact.toSpliced(2, 0, intact[1] ?? ""),
      "3: event 1 of c1 appears twice; this line is ignored",
    ],
    [
      "events out of order",
      [intact[0], intact[3], intact[2], intact[1], intact[4]].map(String),
      "4: event 1 of c1 appears after event 2; it is checked in numerical order",
    ],
    ["a second header", intact.toSpliced(2, 0, header), "3: the log has a second header"],
    ["a line after `end`", [...intact, event("c2", 2)], "6: unexpected line after the `end` at line 5"],
    ["no `end` line", intact.slice(0, -1), "–: the log was cut off: its last line, 4, is not an `end` line"],
    [
      "wrong counts in `end`",
      intact.with(4, '{"end":{"c1":3,"c2":1}}'),
      "5: `end` says that c1 logged 3 events, but the log contains 2",
    ],
    [
      "a clock whose own entry is wrong",
      intact.with(1, intact[1]?.replace('"vc":{"c1":1', '"vc":{"c1":2') ?? ""),
      "2: the node's own entry in the vector clock is 2, but must equal `i`, which is 1",
    ],
    [
      "a clock that goes backwards",
      intact
        .with(2, event("c2", 1, ',"c1":1'))
        .toSpliced(4, 0, event("c2", 2))
        .with(5, '{"end":{"c1":2,"c2":2}}'),
      "5: the vector clock goes backwards: the entry for c1 drops from 1 to 0",
    ],
    [
      "a clock that refers to a nonexistent event",
      intact.with(3, event("c1", 2, ',"c2":9')),
      "4: this vector clock refers to event 9 of c2, which has only 1",
    ],
  ];
  it.each(cases)("%s", (_name, lines, message) => {
    const [verdict, ...messages] = validate(lines);
    expect(messages).toContain(message);
    expect(["accepted", "rejected", "unknown"]).toContain(verdict);
  });

  it("cause a rejection if they contradict each other, but not if they are merely unreadable", () => {
    const outcomes = cases.map(([name, lines]) => [name, checkLog(model, `${lines.join("\n")}\n`)] as const);
    const [contradictory, others] = [true, false].map((wanted) =>
      outcomes.filter(([, one]) => one.kind === "held" && one.conformance.isContradictory === wanted),
    );
    expect(others?.map(([name]) => name)).toEqual([
      "a line that is not JSON",
      "other output instead of an event",
      "an event without a number",
      "an event number that is a string",
      "an unknown node",
      "a second header",
      "a line after `end`",
      "no `end` line",
    ]);
    expect(contradictory?.map(([, one]) => verdictOf(one))).toEqual(
      Array.from({ length: cases.length - 8 }, () => "rejected"),
    );
  });

  it("truncated in the middle of a line", () => {
    const bytes = new TextEncoder().encode(intact.slice(0, 4).join("\n").slice(0, -12));
    expect(validate(bytes)).toEqual([
      "accepted",
      "4: this line is not JSON: the log was cut off in the middle of it",
      "–: the log was cut off: its last line, 4, is not an `end` line",
    ]);
  });

  it("not UTF-8", () => {
    const bytes = new TextEncoder().encode(`${intact.join("\n")}\n`);
    const at = bytes.indexOf("a".charCodeAt(0), header.length + 20);
    expect(validate(bytes.with(at, 0xff))).toContain("2: this line is not UTF-8");
  });

  it("are reported only up to a limit when many have errors", () => {
    const outcome = checkLog(model, `${header}\n${'{"node":nonsense}\n'.repeat(5000)}`);
    expect(outcome.kind === "held" && [outcome.conformance.damage.length, outcome.conformance.damageCount]).toEqual([
      20, 5001,
    ]);
  });
});

describe("reading in chunks", () => {
  it("handles chunk boundaries anywhere in a line", () => {
    const bytes = new TextEncoder().encode(`${intact.join("\n")}\n`);
    for (const size of [1, 7, 64]) {
      const pieces = Array.from({ length: Math.ceil(bytes.length / size) }, (_none, at) =>
        bytes.subarray(at * size, (at + 1) * size),
      );
      const outcome = conform({ ...requestOf(model, ""), open: () => pieces });
      expect(outcome.kind === "held" && outcome.conformance.result.verdict).toBe("accepted");
    }
  });

  it("stops at the limit on an unterminated line", () => {
    const piece = new Uint8Array(1024 * 1024).fill(0x61);
    function* pieces(): Iterable<Uint8Array> {
      yield new TextEncoder().encode(`${header}\n`);
      for (let count = 0; count < 300; count++) yield piece;
    }
    expect(() => [...readLines(pieces)]).toThrow("line 2 is longer than the limit of 256 MB");
  });
});
