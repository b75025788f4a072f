/**
 * Tests the reports of `history`: the timeline is valid SVG that shows every operation within its bounds, and the text
 * fits the terminal.
 */

import { describe, expect, it } from "vitest";
import { createPaint, displayWidth } from "../../../../src/output/report/index.ts";
import { type HistoryReport, historyText, historyTimeline } from "../../../../src/output/report/traces/index.ts";
import { checkHistory, inferInitialValue, type Operation } from "../../../../src/traces/histories/index.ts";
import { type Element, readXml } from "../../../unit/output/report/xml.ts";
import { objectNames, objectOf, specified } from "../../../unit/traces/histories/objects.ts";
import { createHistory, smallShape } from "../../../unit/traces/histories/random-history.ts";

const all = (element: Element, name: string): readonly Element[] => [
  ...(element.name === name ? [element] : []),
  ...element.children.flatMap((child) => all(child, name)),
];

const reportOf = (operations: readonly Operation[], object: (typeof objectNames)[number]): HistoryReport => ({
  path: "a <&> b.jsonl",
  object,
  events: 2 * operations.length,
  result: checkHistory(operations, { object: objectOf(object, operations) }),
  seconds: 0,
});

const histories = objectNames.flatMap((object) =>
  Array.from({ length: 12 }, (_, seed) => ({
    object,
    operations: createHistory(seed + 1, smallShape(object, seed + 1)),
  })),
);

describe("a timeline", () => {
  it("has a bar within bounds for each linearized or open operation, and linearization points in order", () => {
    for (const { object, operations } of histories) {
      const report = reportOf(operations, object);
      const { result } = report;
      const picture = readXml(historyTimeline(report));
      const [width, height] = [Number(picture.attributes.width), Number(picture.attributes.height)];
      const violation = result.partitions[0]?.violation;
      const placed = violation?.order ?? result.partitions[0]?.order ?? [];
      const bars = all(picture, "g");
      expect(bars).toHaveLength(placed.length + (violation?.unplaced.length ?? 0));
      const rectangles = [...bars.flatMap((bar) => all(bar, "rect")), ...all(picture, "circle")];
      for (const { attributes } of rectangles) {
        const [x, y] = [Number(attributes.x ?? attributes.cx), Number(attributes.y ?? attributes.cy)];
        expect(x).toBeGreaterThan(0);
        expect(y).toBeGreaterThan(0);
        expect(x + Number(attributes.width ?? 0)).toBeLessThanOrEqual(width);
        expect(y + Number(attributes.height ?? 0)).toBeLessThanOrEqual(height);
      }
      const points = all(picture, "circle").map((dot) => Number(dot.attributes.cx));
      expect(points).toHaveLength(placed.length);
      for (const [at, point] of points.entries()) {
        expect(point).toBeGreaterThan(points[at - 1] ?? 0);
        // Each linearization point lies between the invocation and the completion of its operation.
        const bar = all(bars[at] as Element, "rect")[0]?.attributes;
        expect(point).toBeGreaterThan(Number(bar?.x));
        expect(point).toBeLessThan(Number(bar?.x) + Number(bar?.width));
      }
    }
  });

  it("marks an operation that cannot be linearized with a symbol as well as a colour", () => {
    const { operations, object } = histories.find(
      (item) => reportOf(item.operations, item.object).result.verdict === "violated",
    ) as (typeof histories)[number];
    const picture = readXml(historyTimeline(reportOf(operations, object)));
    expect(all(picture, "text").filter((item) => item.text.startsWith("✗ "))).toHaveLength(2); // The second mark is in the legend.
  });

  it("stays small for long histories", () => {
    const operations = createHistory(1, { ...smallShape("register", 1), operations: 3000, lies: 0 });
    const picture = historyTimeline(reportOf(operations, "register"));
    expect(picture.length).toBeLessThan(40_000);
    expect(picture).toContain("later operations are not drawn");
  });
});

describe("the text report", () => {
  it("fits the width of the terminal", () => {
    for (const { object, operations } of histories) {
      for (const width of [60, 80, 120]) {
        const lines = historyText(reportOf(operations, object), { paint: createPaint(false), width }).split("\n");
        for (const line of lines) expect(displayWidth(line), line).toBeLessThanOrEqual(width);
      }
    }
  });
});

describe("the initial value", () => {
  type Called = readonly [name: string, key: string, value?: string];
  /** Builds a sequential history. The value of a read is its result. */
  const history = (...calls: readonly Called[]): readonly Operation[] =>
    calls.map(([name, key, value], at) => ({
      client: "c1",
      call: name === "get" ? { name, key } : { name, key, ...(value === undefined ? {} : { value }) },
      ...(name === "get" ? { result: value ?? null } : {}),
      outcome: "ok",
      begin: 2 * at,
      end: 2 * at + 1,
      firstLine: at,
    }));
  const hint = (...calls: readonly Called[]) => inferInitialValue(history(...calls), specified("kv"));

  it("is inferred when all first reads return the same unwritten value", () => {
    expect(hint(["get", "x", ""], ["get", "y", ""], ["put", "x", "a"], ["get", "x", "a"])).toEqual({
      value: "",
      explains: true,
    });
    expect(hint(["put", "z", "a"], ["get", "z", "a"], ["get", "x", "0"])).toEqual({ value: "0", explains: true });
  });

  it("is inferred even if it does not explain the whole violation", () => {
    expect(hint(["get", "x", ""], ["put", "x", "a"], ["get", "x", ""])).toEqual({ value: "", explains: false });
  });

  it.each<readonly [string, readonly Called[]]>([
    [
      "the first reads return different values",
      [
        ["get", "x", ""],
        ["get", "y", "b"],
      ],
    ],
    [
      "a first read returns no value",
      [
        ["get", "x"],
        ["get", "y", "b"],
      ],
    ],
    [
      "the value was written",
      [
        ["put", "x", "b"],
        ["put", "x", "c"],
        ["get", "x", "b"],
      ],
    ],
  ])("is not inferred when %s", (_what, calls) => expect(hint(...calls)).toBeUndefined());
});
