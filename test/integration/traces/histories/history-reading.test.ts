/**
 * Tests the parsing of intact and damaged histories in every supported format. The golden transcripts cover the same
 * cases through the command line.
 */

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Json } from "../../../../src/base/log/index.ts";
import { positionAt } from "../../../../src/base/source/index.ts";
import { objectFiles } from "../../../../src/runs/objects.ts";
import { type History, isFields, prefixOf, prepareHistory } from "../../../../src/traces/histories/index.ts";
import { likelyObject } from "../../../../src/traces/histories/objects/index.ts";
import { StateTable } from "../../../../src/traces/histories/state-table.ts";
import { expectations } from "../../../unit/traces/histories/history-expectations.ts";
import { specified } from "../../../unit/traces/histories/objects.ts";
import { createHistory, smallShape } from "../../../unit/traces/histories/random-history.ts";

const specify = (operations: History["operations"]) => ({
  value: likelyObject(objectFiles.map(specified), operations),
  diagnostics: [],
});
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const read = (text: string, keyed = false) => prepareHistory("a.log", bytes(text), { keyed, specify });

/** The operations without their line numbers, which differ between formats. */
const withoutLines = (history: History) =>
  history.operations.map(({ client, call, result, outcome, begin, end }) => ({
    client,
    call,
    result,
    outcome,
    begin,
    end,
  }));

interface Event {
  readonly type: "invoke" | "ok" | "info" | "fail";
  readonly process: number;
  readonly f: string;
  readonly value: Json;
}

const events: readonly Event[] = [
  { type: "invoke", process: 0, f: "write", value: 3 },
  { type: "invoke", process: 1, f: "read", value: null },
  { type: "invoke", process: 2, f: "cas", value: [3, 4] },
  { type: "ok", process: 1, f: "read", value: 3 },
  { type: "ok", process: 2, f: "cas", value: [3, 4] },
  { type: "invoke", process: 1, f: "cas", value: [3, 5] },
  { type: "fail", process: 1, f: "cas", value: [3, 5] },
];

const edn = (value: Json): string => {
  if (value === null) return "nil";
  if (Array.isArray(value)) return `[${value.map(edn).join(" ")}]`;
  return JSON.stringify(value);
};
const ednMap = ({ type, process, f, value }: Event) =>
  `{:type :${type}, :f :${f}, :value ${edn(value)}, :process ${process}}`;

describe("a history", () => {
  const lines = events.map((event) => JSON.stringify(event));
  const want = withoutLines(read(`${lines.join("\n")}\n`).history);

  it("has operations with begin, end, outcome and result", () => {
    expect(want).toEqual([
      { client: "0", call: { name: "write", value: 3 }, outcome: "pending", begin: 0, end: Number.POSITIVE_INFINITY },
      { client: "1", call: { name: "read" }, result: 3, outcome: "ok", begin: 1, end: 3 },
      { client: "2", call: { name: "cas", value: [3, 4] }, result: [3, 4], outcome: "ok", begin: 2, end: 4 },
      { client: "1", call: { name: "cas", value: [3, 5] }, outcome: "fail", begin: 5, end: 6 },
    ]);
  });

  it.each([
    ["a JSON array", `[${lines.join(",\n")}]`, "JSON"],
    ["an indented JSON array", JSON.stringify(events, undefined, 2), "JSON"],
    ["EDN maps", events.map(ednMap).join("\n"), "EDN"],
    ["an EDN vector", `; a comment\n[${events.map(ednMap).join("\n ")}]`, "EDN"],
    ["EDN records", `(${events.map((event) => `#jepsen.history.Op${ednMap(event)}`).join(" ")})`, "EDN"],
    [
      "Jepsen's log",
      events
        .map(({ type, process, f, value }) => `INFO  jepsen.util - ${process}\t:${type}\t:${f}\t${edn(value)}`)
        .join("\n"),
      "Jepsen's log",
    ],
  ])("is the same as %s", (_, text, format) => {
    const input = read(text);
    expect(input.diagnostics).toEqual([]);
    expect(input.format).toBe(format);
    expect(withoutLines(input.history)).toEqual(want);
  });

  it("round-trips through the trace format", () => {
    for (let seed = 1; seed <= 50; seed++) {
      const operations = createHistory(seed, { ...smallShape("kv", seed), keys: ["x", "y"] });
      const written = operations.flatMap(({ client, call, result, outcome, begin, end }, at) => {
        const { name: kind, ...rest } = call;
        const about = { client, id: at };
        const first = { operation: "invoke", ...about, call: { kind, ...rest } };
        if (outcome === "pending") return [{ at: begin, line: first as object }];
        const last = { operation: outcome, ...about, ...(result === undefined ? {} : { result }) };
        return [
          { at: begin, line: first },
          { at: end, line: last },
        ];
      });
      const text = written.sort((a, b) => a.at - b.at).map(({ line }) => `${JSON.stringify(line)}\n`);
      const input = prepareHistory("a.jsonl", bytes(text.join("")), { keyed: false, specify });
      expect(input.diagnostics).toEqual([]);
      expect(withoutLines(input.history)).toEqual(
        withoutLines({ operations, events: 0 }).map((item) => ({ ...item, result: item.result })),
      );
      expect(input.about?.specification.name).toBe("store");
    }
  });

  it("with keys is partitioned by its [key, value] pairs", () => {
    const text = [
      "{:process 0, :type :invoke, :f :write, :value [:x 1]}",
      "{:process 0, :type :ok, :f :write, :value [:x 1]}",
      "{:process 1, :type :invoke, :f :read, :value [:y nil]}",
      "{:process 1, :type :info, :f :read, :error :timeout}",
    ].join("\n");
    expect(read(text, true).about?.operations.map((operation) => operation.call)).toEqual([
      { name: "write", key: ":x", value: 1 },
      { name: "read", key: ":y" },
    ]);
  });
});

describe("a damaged history", () => {
  const whole = events.map((event) => JSON.stringify(event)).join("\n");

  it("is read up to the first error, wherever it is truncated", () => {
    const total = read(whole).history.events;
    fc.assert(
      fc.property(fc.integer({ min: 1, max: whole.length - 1 }), (length) => {
        const input = read(whole.slice(0, length));
        const full = whole.slice(0, length).split("\n").length - 1;
        expect([full, full + 1]).toContain(input.history.events);
        expect(input.history.events).toBeLessThanOrEqual(total);
        const unclosed = !whole.slice(0, length).endsWith("}") && !whole.slice(0, length).endsWith("\n");
        expect(input.diagnostics.map((item) => item.message)).toEqual(
          unclosed ? ["this line is not JSON: the file was cut off in the middle of it"] : [],
        );
      }),
    );
  });

  it("never throws on corrupted bytes", () => {
    const samples = [whole, events.map(ednMap).join("\n"), `[${whole.replaceAll("\n", ",")}]`, "0 :invoke :read nil"];
    fc.assert(
      fc.property(
        fc.constantFrom(...samples),
        fc.array(fc.tuple(fc.nat(400), fc.nat(255)), { maxLength: 4 }),
        fc.boolean(),
        (text, changes, keyed) => {
          const damaged = bytes(text);
          for (const [at, value] of changes) damaged[at % damaged.length] = value;
          const input = prepareHistory("a.log", damaged, { keyed, specify });
          for (const { message, span } of input.diagnostics) {
            expect(message).not.toBe("");
            if (span) expect(span.end).toBeLessThanOrEqual(span.source.text.length);
          }
          if (input.diagnostics.length === 0) expect(input.cutAt).toBeUndefined();
        },
      ),
      { numRuns: 500, seed: 4 },
    );
  });

  it("has its errors reported at the right lines", () => {
    const notText = new Uint8Array([...bytes(`${whole}\n{"value": "`), 0xff, ...bytes('"}\n')]);
    const firstDiagnostic = ({ diagnostics, cutAt }: ReturnType<typeof read>) => {
      const span = diagnostics[0]?.span;
      return [diagnostics[0]?.message, span && positionAt(span.source, span.start).line, cutAt];
    };
    expect(firstDiagnostic(prepareHistory("a.jsonl", notText, { keyed: false, specify }))).toEqual([
      "this line is not UTF-8",
      8,
      8,
    ]);
    expect(firstDiagnostic(read(`${whole}\n{"type": "invoke", "process": 9}`))).toEqual([
      "an operation must have a name, `f`",
      8,
      8,
    ]);
    expect(firstDiagnostic(read(`${whole}\n{"process": 1, "f": "read"}`))).toEqual([
      "`type` must be `invoke`, `ok`, `fail` or `info`",
      8,
      8,
    ]);
    expect(firstDiagnostic(read('[{"type": "invoke", "process": 1, "f": "read"}\n, oh]'))).toEqual([
      "expected a JSON object or the `]` that closes the array",
      2,
      2,
    ]);
    expect(firstDiagnostic(read(`{:type :ok, :process 1\n :f :read`))).toEqual(["`{` has no matching `}`", 1, 1]);
    expect(firstDiagnostic(read("{:type :invoke, :process 1, :f :read}\n\n{:type :ok ")).slice(1)).toEqual([3, 3]);
    expect(read('[{"type": "invoke", "process": 1, "f": "read"},').diagnostics[0]?.message).toMatch(/not closed/);
  });

  it("has pending operations where the completion was not read", () => {
    const { history } = read(whole);
    const cut = prefixOf(history, 4);
    expect(cut.operations.map((operation) => operation.outcome)).toEqual(["pending", "ok", "pending"]);
    expect(cut.operations[2]).not.toHaveProperty("result");
  });
});

describe("supporting code", () => {
  it("the state table numbers states across several maps", () => {
    const table = new StateTable([], [0, { a: 0, b: null }], undefined, 3);
    const states: Json[] = Array.from({ length: 20 }, (_, at) => [at, { a: at, b: null }]);
    expect(states.map((state) => table.number(state))).toEqual([...states.keys()]);
    expect(states.map((state) => table.number(state))).toEqual([...states.keys()]);
    expect(table.number([4, { b: null, a: 4 }])).toBe(4);
    expect(table.number("4")).not.toBe(table.number(4));
    expect(isFields(table.state(3))).toBe(false);
  });

  it("expected verdicts are parsed in both formats", () => {
    expect(expectations('checkJepsen(t, 7, false)\n checkKv(t, "c01-ok", true, true)')).toEqual(
      new Map([
        ["etcd_007.log", "violated"],
        ["c01-ok.txt", "linearizable"],
      ]),
    );
    expect(expectations("a.log linearizable\nb.log  unknown\n# c\n").get("b.log")).toBe("unknown");
  });
});
