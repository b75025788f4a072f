/**
 * Tests a node's trace across crashes (no duplicate events, and no missing events without a gap), and the merging of
 * traces.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { EventLine, HeaderLine, TraceLine } from "../../../../src/base/log/index.ts";
import { openFile } from "../../../../src/conformance/cluster/disk/storage.ts";
import { ClientRecords } from "../../../../src/conformance/cluster/index.ts";
import { NodeTrace, type Past } from "../../../../src/conformance/cluster/traces/node-trace.ts";
import { mergeTraces } from "../../../unit/conformance/cluster/merge-files.ts";
import { readTrace } from "../../../unit/conformance/cluster/witness.ts";

const header: HeaderLine = {
  trace: "lockstep/1",
  model: "M",
  constants: { N: 2 },
  nodes: ["a", "b"],
  logged: { variables: ["x"], args: true, msg: true, pre: false, faults: false },
  order: ["vc"],
  source: "test, processes; this file: a",
};
const first: Past = { events: [], restarted: false, complete: false };
const again: Past = { events: [], restarted: true, complete: true };

let folder: string;
let file: string;
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), "lockstep-trace-"));
  file = path.join(folder, "a.jsonl");
});
beforeEach(() => rmSync(file, { force: true }));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function open(past: Past, name = file): NodeTrace {
  const trace = NodeTrace.open(openFile(name), name, "a", header, past);
  if ("failure" in trace) throw new Error(trace.failure);
  return trace;
}

const step = (trace: NodeTrace, action: string) => trace.write(trace.stamp([{ action }], undefined));
const tracedLines = () => readTrace(file).slice(1);

describe("a restarted node", () => {
  it("continues after its last event, with its vector clock", () => {
    const trace = open(first);
    trace.write(trace.stamp([{ action: "one" }], { b: 4 }));
    const back = open(again);
    back.writeRestart(back.stampRestart({ set: { x: 1 } }, 2));
    step(back, "two");
    expect(tracedLines()).toEqual([
      { node: "a", i: 1, action: "one", vc: { a: 1, b: 4 } },
      { fault: "crash", node: "a", i: 1 },
      { fault: "restart", node: "a", i: 1, start: 2, set: { x: 1 } },
      { node: "a", i: 2, action: "two", vc: { a: 2, b: 4 } },
    ]);
  });

  it("leaves no `end` line or partial line in the middle of the trace", () => {
    const trace = open(first);
    step(trace, "one");
    trace.close();
    const back = open(again);
    step(back, "two");
    writeFileSync(file, `${readFileSync(file, "utf8")}{"node":"a","i":3,"act`);
    const third = open(again);
    step(third, "three");
    third.close();
    expect(tracedLines().map((line) => ("action" in line ? line.action : line))).toEqual([
      "one",
      "two",
      "three",
      { end: { a: 3 } },
    ]);
  });

  it("copies an untraced event from its log exactly once", () => {
    const trace = open(first);
    step(trace, "one");
    const [event] = trace.stamp([{ action: "two" }], undefined);
    const events: readonly EventLine[] = event ? [event] : [];
    for (const round of [1, 2]) {
      const back = open({ ...again, events });
      back.writeRestart(back.stampRestart({}, 2));
      expect(tracedLines().filter((line) => "action" in line).length, `round ${round}`).toBe(2);
    }
    expect(tracedLines()[1]).toEqual({ node: "a", i: 2, action: "two", vc: { a: 2 } });
  });

  it("writes a gap for missing events before an event from its log", () => {
    step(open(first), "one");
    open({ ...again, events: [{ node: "a", i: 4, action: "four", vc: { a: 4 } }] });
    expect(tracedLines().slice(1)).toEqual([
      { gap: "a", from: 2, to: 3 },
      { node: "a", i: 4, action: "four", vc: { a: 4 } },
    ]);
  });

  it("writes an open-ended gap if the machine went down or the trace is missing", () => {
    step(open(first), "one");
    step(open({ ...again, complete: false }), "later");
    expect(tracedLines().slice(1)).toEqual([
      { gap: "a", from: 2 },
      { node: "a", i: 3, action: "later", vc: { a: 3 } },
    ]);
    rmSync(file);
    open(again);
    expect(tracedLines()).toEqual([{ gap: "a", from: 1 }]);
  });

  it("starts a new trace if its data is new", () => {
    step(open(first), "one");
    step(open(first), "two");
    expect(tracedLines()).toEqual([{ node: "a", i: 1, action: "two", vc: { a: 1 } }]);
  });

  it("refuses to continue another system's trace, or a file that is not a trace", () => {
    for (const text of [`${JSON.stringify({ ...header, nodes: ["a"] })}\n`, "notes\n", "{}\n"]) {
      writeFileSync(file, text);
      expect(NodeTrace.open(openFile(file), file, "a", header, again)).toMatchObject({ about: "trace" });
      expect(readFileSync(file, "utf8")).toBe(text);
    }
  });
});

describe("merged traces", () => {
  const write = (name: string, lines: readonly (TraceLine | string)[]) => {
    const at = path.join(folder, name);
    writeFileSync(at, lines.map((line) => `${typeof line === "string" ? line : JSON.stringify(line)}\n`).join(""));
    return at;
  };
  const event = (node: string, i: number, vc: Record<string, number>): EventLine => ({ node, i, action: "step", vc });
  const out = () => path.join(folder, "out.jsonl");
  const join = (...files: readonly string[]) => mergeTraces(files, out());

  it("are in causal order, with faults in position and a single `end` line", async () => {
    const merged = await join(
      write("a1", [header, event("a", 1, { a: 1 }), event("a", 2, { a: 2, b: 3 }), { end: { a: 2 } }]),
      write("b1", [
        { ...header, source: "test, processes; this file: b" },
        event("b", 1, { b: 1 }),
        { fault: "crash", node: "b", i: 1 },
        { fault: "restart", node: "b", i: 1 },
        event("b", 2, { a: 1, b: 2 }),
        event("b", 3, { a: 1, b: 3 }),
      ]),
      write("c1", [
        header,
        { operation: "invoke", client: "c", id: 1, call: { kind: "get" } },
        { operation: "ok", client: "c", id: 1, result: 1 },
        { end: {} },
      ]),
    );
    expect(merged).toMatchObject({ events: 5, operations: 2, unfinished: ["b"], dropped: [] });
    const lines = readTrace(out());
    expect(lines[0]).toEqual({ ...header, source: "test, processes; joined from 3 files" });
    const places = lines.map((line) => ("action" in line ? `${line.node}${line.i}` : Object.keys(line)[0]));
    expect(places.join(" ")).toBe("trace operation operation a1 b1 fault fault b2 b3 a2 end");
    expect(lines.at(-1)).toEqual({ end: { a: 2, b: 3 } });
  });

  /** Merges traces of `a` and `b` with the given guarantees, and a client history without any. */
  const mergeWithGuarantees = async (
    one: Partial<HeaderLine["logged"]> & Pick<HeaderLine, "order">,
    other: Partial<HeaderLine["logged"]> & Pick<HeaderLine, "order">,
  ) => {
    const headerOf = ({ order, ...logged }: typeof one): HeaderLine => ({
      ...header,
      order,
      logged: { ...header.logged, ...logged },
    });
    const merged = await join(
      write("pa", [headerOf(one), { ...event("a", 1, { a: 1 }), ts: [5, 6] }, { end: { a: 1 } }]),
      write("pb", [headerOf(other), { ...event("b", 1, { b: 1 }), ts: [1, 2] }, { end: { b: 1 } }]),
      write("pc", [{ ...header, order: [] }, { operation: "invoke", client: "c", id: 1 }, { end: {} }]),
    );
    if ("failure" in merged) throw new Error(merged.failure);
    const [whole] = readTrace(out());
    if (!whole || !("trace" in whole)) throw new Error("no header");
    return {
      order: whole.order,
      logged: whole.logged,
      dropped: merged.dropped.join("; ").replaceAll(`${folder}/`, ""),
    };
  };

  it("keep each order that all files guarantee, and report those that only some do", { tags: "slow" }, async () => {
    const all = ["vc", "ts", "lines"] as const;
    const subsets = [0, 1, 2, 3, 4, 5, 6, 7].map((bits) => all.filter((_order, at) => (bits >> at) & 1));
    for (const one of subsets)
      for (const other of subsets) {
        const { order, dropped } = await mergeWithGuarantees({ order: one }, { order: other });
        const both = (["vc", "ts"] as const).filter((item) => one.includes(item) && other.includes(item));
        expect(order, `${one} and ${other}`).toEqual(both);
        for (const [item, words] of [
          ["vc", "vector clocks are not guaranteed by"],
          ["ts", "timestamps are not guaranteed by"],
        ] as const)
          expect(dropped.includes(words), `${one} and ${other}: ${dropped}`).toBe(
            one.includes(item) !== other.includes(item),
          );
        expect(dropped.includes("events of different files are unordered")).toBe(both.length === 0);
      }
  });

  it("guarantee no more than each file does", async () => {
    const order = ["vc"] as const;
    const { logged, dropped } = await mergeWithGuarantees(
      { order, variables: ["x", "y"], msg: true, faults: ["crash", "restart"] },
      { order, variables: ["x"], msg: false, faults: ["crash", "restart"] },
    );
    expect(logged).toEqual({
      variables: { a: ["x", "y"], b: ["x"] },
      args: true,
      msg: false,
      pre: false,
      faults: ["crash", "restart"],
    });
    expect(dropped).toBe("all messages are not guaranteed by `pb`, so the merged trace does not guarantee them");
  });

  it("keep the line order if one file has all events", async () => {
    const lines: HeaderLine = { ...header, order: ["lines"] };
    await join(
      write("all", [lines, event("b", 1, {}), event("a", 1, {}), { end: { a: 1, b: 1 } }]),
      write("cl", [lines, { operation: "invoke", client: "c", id: 1 }, { end: {} }]),
    );
    const joined = readTrace(out());
    expect(joined[0]).toMatchObject({ order: ["lines"] });
    expect(joined.flatMap((line) => ("action" in line ? [line.node] : []))).toEqual(["b", "a"]);
    expect(joined.at(-1)).toEqual({ end: { b: 1, a: 1 } });
  });

  it("may have unnamed events", async () => {
    const nameless = '{"node":"a","i":1,"set":{"x":1},"vc":{"a":1}}';
    const merged = await join(write("an", [header, nameless]), write("bn", [header, event("b", 1, { b: 1 })]));
    expect(merged).toMatchObject({ events: 2, unfinished: ["a", "b"] });
  });

  it("must come from the same system, and from different nodes", async () => {
    const a = write("a2", [header, event("a", 1, { a: 1 })]);
    const failures = [
      [a, write("a3", [header, event("a", 1, { a: 1 })])],
      [a, write("b2", [{ ...header, constants: { N: 3 } }, event("b", 1, { b: 1 })])],
      [a, write("b3", [event("b", 1, { b: 1 })])],
      [a, write("b4", [header, '{"node":"b"', event("b", 1, { b: 1 })])],
      [a, write("ba", [header, event("b", 1, { b: 1 }), event("a", 2, { a: 2 })])],
      [path.join(folder, "nowhere")],
    ];
    const said = [];
    for (const files of failures) {
      const merged = await join(...files);
      said.push("failure" in merged ? merged.failure.replaceAll(`${folder}/`, "") : "joined");
    }
    expect(said).toEqual([
      "`a2` and `a3` both contain events of a",
      "`b2` and `a2` come from different systems: their headers differ in `constants`",
      "`b3` is not a trace, because it has no header",
      "line 2 of `b4`: this line is not JSON",
      "line 3 of `ba`: a file may contain only one node, and this one belongs to b",
      "cannot read `nowhere`: there is no such file",
    ]);
  });

  it("may end in a torn line", async () => {
    const a = write("a6", [header, event("a", 1, { a: 1 })]);
    writeFileSync(a, `${readFileSync(a, "utf8")}{"node":"a","i":2,`);
    expect(await join(a)).toMatchObject({ events: 1, operations: 0, unfinished: ["a"], dropped: [] });
  });
});

it("earlier client traces are included when the system resumes", () => {
  const open = (continues: boolean) => {
    const fail = ({ failure }: { readonly failure: string }) => expect.fail(failure);
    const records = ClientRecords.open({ folder, continues, clients: ["a", "b"], header: () => header, fail });
    if ("failure" in records) throw new Error(records.failure);
    return records;
  };
  const names = ({ files }: ClientRecords) => files.map((name) => path.basename(name, ".jsonl"));
  const before = open(false);
  before.traceOf("a");
  before.close();
  const after = open(true);
  expect([after.old, names(after)]).toEqual([["a"], ["clients", "a"]]);
  after.traceOf("a");
  expect([after.old, names(after)]).toEqual([[], ["clients", "a"]]);
  after.close();
  const fresh = open(false);
  expect(names(fresh)).toEqual(["clients"]);
  fresh.close();
});

describe("a closed trace after a reboot", () => {
  it.each([
    ["has no gap if the last run closed it", 1, false],
    ["has a gap if the lines of a later run were lost", 2, true],
    ["has a gap if the last run wrote no trace", undefined, true],
  ])("%s", (_title, tracedStart, hasGap) => {
    open(first).close();
    open({ ...again, complete: false, tracedStart }).close();
    expect(readFileSync(file, "utf8").includes('"gap"')).toBe(hasGap);
  });
});

it("a node with new data keeps each earlier log, byte for byte", () => {
  const name = path.join(folder, "kept.jsonl");
  const logs = ["one", "two", "three"].map((action) => {
    const trace = open(first, name);
    step(trace, action);
    trace.close();
    return readFileSync(name, "utf8");
  });
  expect([".earlier", ".earlier.2", ""].map((suffix) => readFileSync(name + suffix, "utf8"))).toEqual(logs);
});
