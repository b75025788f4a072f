/** Tests the layout of sequence diagrams and the shapes drawn for each step. */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { overlap } from "../../../../src/apps/web/result/diagram/captions.ts";
import { marks } from "../../../../src/apps/web/result/diagram/marks.ts";
import { routesOf } from "../../../../src/apps/web/result/diagram/routes.ts";
import { measure } from "../../../../src/apps/web/result/diagram/sheet.ts";
import { tablesByKind } from "../../../../src/apps/web/result/tabulate.ts";
import { Traffic } from "../../../../src/checker/counterexample/index.ts";
import type { MessageData, RunData } from "../../../../src/output/view/run/index.ts";
import { message, run, step } from "../../../e2e/web/runs.ts";

/** The size of the result pane in a window 1440 pixels wide. */
const pane = { width: 938, ch: 7.25 };
const abc = ["a", "b", "c"];
const nodes = (count: number) => Array.from({ length: count }, (_, index) => `n${index + 1}`);

function drawn(data: RunData, width = pane.width) {
  const sheet = measure(data, { ...pane, width });
  const { lines, symbols, captions } = marks(data, sheet);
  const stepAt = (y: number) => sheet.rows.findIndex((row) => row.y === y);
  return {
    sheet,
    captions,
    strokes: [...lines, ...symbols],
    texts: captions.map(({ text }) => text),
    courses: routesOf(data.messages, sheet).flat(),
    /** Returns the first and last step of each shape of this kind. */
    spans: (kind: string) =>
      [...lines, ...symbols]
        .filter((stroke) => stroke.kind === kind)
        .map(({ top, bottom }) => [top, bottom].map(stepAt)),
  };
}
const sending = (...messages: MessageData[]) => drawn(run(abc, ["a", "b", "b", "b"], { messages }));

describe("the layout", () => {
  it.each([10, 14])("has room for %i processes", (count) => {
    const steps = [step("n1", { action: "on RequestVoteResponse", changes: ["x".repeat(200)] })];
    expect(measure(run(nodes(count), steps, { messages: [message("n1", "n2", 1)] }), pane).width).toBe(pane.width);
  });

  it("breaks lines between changes, at 72 characters", () => {
    const [short, long] = ["x".repeat(30), "y".repeat(100)];
    const { rows, columns } = measure(run(abc, [step("a", { changes: [short, short, short, `${long} → 1`] })]), pane);
    expect(rows[1]?.cells.at(-1)).toEqual([`${short} · ${short}`, short, long.slice(0, 72), `  ${long.slice(72)} → 1`]);
    expect(rows.map(({ height }) => height)).toEqual([28, 82]);
    expect(columns.at(-1)?.characters).toBe(72);
  });

  it("indents every continuation of an action", () => {
    const action = `receives Append{${"previous: {term: 1, index: 2}, ".repeat(4)}last: 0}`;
    const [, ...rest] = measure(run(abc, [step("a", { action })]), pane).rows[1]!.cells.at(-1)!;
    expect(new Set(rest.map((line) => line.search(/\S/)))).toEqual(new Set([2]));
  });

  it("has room for clients that are records", () => {
    const clients = nodes(6).map((name) => `{client: ${name}, session: 1}`);
    expect(measure(run([...abc, ...clients], ["a"]), pane).width).toBe(pane.width);
  });

  it("omits empty columns, and on a phone everything but the action", () => {
    const names = (data: RunData, isPhone = false) =>
      measure(data, { ...pane, isPhone }).columns.map(({ name }) => name);
    expect(names(run([], [step("–", { changes: ["x: 0 → 1"] })]))).toEqual(["#", "action", "what changed"]);
    expect(names(run(abc, [step("a", { changes: ["x: 0 → 1"] })]), true)).toEqual(["#", "action"]);
    expect(names(run(abc, []))).toEqual(["#", "action"]);
  });
});

describe("a message", () => {
  it("that is forged comes from a marked lane, and does not hide another", () => {
    const messages = ["One", "Two"].map(
      (text): MessageData => ({
        from: "a",
        to: "b",
        name: text,
        text,
        origin: "forged",
        begin: 1,
        end: 1,
        fate: "received",
      }),
    );
    const { texts, spans } = drawn(run(abc, ["b"], { messages, byzantine: ["a"] }));
    expect(texts).toEqual(expect.arrayContaining(["Byzantine", "One", "Two"]));
    expect(spans("lane byzantine")).toHaveLength(1);
    expect(drawn(run([...abc, ...nodes(10)], ["b"], { messages })).texts).toEqual(["One", "Two"]);
  });

  it("shows its fields, its name or nothing, depending on the available width", () => {
    const data = run(abc, ["a", "b"], { messages: [message("a", "b", 1, 2)] });
    expect([900, 400, 200].map((width) => drawn(data, width).texts)).toEqual([["Ping{round: 1}"], ["Ping"], []]);
  });

  it("to several receivers is labelled once, without fields if they differ", () => {
    expect(sending(message("a", "b", 1, 2), message("a", "c", 1)).texts).toEqual(["Ping{round: 1}"]);
    expect(sending(message("a", "b", 1, 2), message("a", "c", 1, 3, { text: "Ping{round: 2}" })).texts).toEqual([
      "Ping",
    ]);
  });

  it("is marked as late, lost, dropped or forged", () => {
    expect(sending(message("a", "b", 1, 3, { late: true })).texts).toContain("late");
    expect(sending(message("a", "b", 1, 2, { fate: "lost" })).texts).toContain("lost");
    expect(sending(...["b", "c"].map((to) => message("a", to, 1, 1, { fate: "dropped" }))).texts).toEqual([
      "dropped to b, c",
    ]);
    expect(sending(message("a", "b", 2, 2, { origin: "forged" })).spans("fault")).toEqual([[2, 2]]);
  });

  it("that is duplicated branches off from the original's path", () => {
    const { courses } = sending(message("a", "b", 1, 3), message("a", "b", 2, 4, { origin: "doubled", original: 0 }));
    const [first, second] = courses.map(({ points }) => points.map(([x]) => x));
    expect(second?.[0]).toBe(first?.[1]);
    expect(second?.[1]).not.toBe(first?.[1]);
  });

  it("in random traffic ends at its receiver's step or away from all lanes, and no labels overlap", () => {
    const kinds = fc.constantFrom("send", "double", "received", "lost", "dropped", "forged");
    const event = fc.tuple(kinds, fc.nat(13), fc.nat(13), fc.constantFrom("A", "Append"));
    const steps = fc.array(fc.array(event, { maxLength: 4 }), { minLength: 1 });
    fc.assert(
      fc.property(fc.constantFrom(1, 2, 3, 14), steps, (count, events) => {
        const [members, traffic] = [nodes(count), new Traffic()];
        for (const [index, some] of events.entries())
          for (const [kind, from, to, name] of some) {
            const one = { from: members[from % count]!, to: members[to % count]!, name, text: name };
            if (kind === "send" || kind === "double") traffic[kind](one, index + 1);
            else if (kind === "dropped") traffic.pass(one, index + 1, kind);
            else if (kind === "forged") traffic.pass(one, index + 1, "received", kind);
            else traffic.end(one, index + 1, kind);
          }
        const { sheet, courses, captions, strokes } = drawn(
          run(
            members,
            events.map(() => "n1"),
            { messages: traffic.messages() },
          ),
        );
        expect(courses).toHaveLength(traffic.messages().length);
        for (const { message, points } of courses) {
          const [x, y] = points.at(-1)!;
          const touched = [...sheet.lanes].filter(([, lane]) => Math.abs(lane - x) <= 6).map(([name]) => [name, y]);
          expect(touched).toEqual(message.fate === "received" ? [[message.to, sheet.rows[message.end!]!.y]] : []);
        }
        expect(strokes.map(({ path }) => path).join()).not.toMatch(/NaN|Infinity|undefined/);
        expect(
          captions.filter((caption) => captions.some((other) => other !== caption && overlap(caption, other))),
        ).toEqual([]);
      }),
    );
  });
});

describe("lanes", () => {
  it("go down and come up together if their processes share a node", () => {
    const colocated = ["a", "b"];
    const steps = [step("b", { kind: "crash", colocated }), step("a", { kind: "restart", colocated })];
    expect(drawn(run(abc, steps)).spans("lane down")).toEqual([
      [1, 2],
      [1, 2],
    ]);
  });

  it("are dotted while a process is down or paused", () => {
    const steps = (["crash", "restart", "reboot", "pause", "resume"] as const).map((kind) => step("a", { kind }));
    expect(drawn(run(abc, steps)).spans("lane down")).toEqual([
      [1, 2],
      [4, 5],
    ]);
  });

  it("show a divider for a partition until it heals, and no dot for network steps", () => {
    const split = step("network", { kind: "partition", sides: [["a", "c"], ["b"]] });
    const { texts, spans } = drawn(run(abc, [split, "a", step("network", { kind: "heal" })]));
    expect(texts).toEqual(["a, c | b", "heal"]);
    expect(spans("partition edge")).toContainEqual([1, 3]);
    expect(spans("dot")).toEqual([[2, 2]]);
  });

  it("show operations, and a bracket for the loop of a lasso", () => {
    const operations = [{ client: "c", text: "read → 1", begin: 1, end: 3, fails: true }];
    const { texts, spans } = drawn(run(abc, ["c", "a", "c"], { operations, loop: 1 }));
    expect([texts, spans("operation bad"), spans("loop")]).toEqual([["✗ read → 1"], [[1, 3]], [[2, 3]]]);
  });
});

it("a state table is transposed above 56 characters, and split after seven processes", () => {
  const tables = (count: number, value: string) =>
    tablesByKind([{ kind: "Node", members: nodes(count) }], {
      groups: nodes(count).map((owner) => ({ owner, values: [{ name: "x", value }, { name: "down" }] })),
      inFlight: [],
    }).map(({ members, variables, isTransposed }) => `${members.length} ${variables} ${isTransposed}`);
  expect(tables(10, "0")).toEqual(["7 x false", "3 x false"]);
  expect(tables(2, "0".repeat(57))).toEqual(["2 x true"]);
});
