/** Tests the layout of the state graph and of the grouped view. */
import { describe, expect, it } from "vitest";
import { foldBeside, layOutBars, layOutGraph, stateBelow, stateNear } from "../../../../src/apps/web/space/layout.ts";
import { chartOf, spaceOf } from "../../output/view/space-models.ts";

const { space } = spaceOf(`model Cube
state x: 0..19 = 0
state y: 0..9 = 0
state z: 0..9 = 0
action a when x < 19 { x += 1 }
action b when y < 9 { y += 1 }
action c when z < 9 { z += 1 }`);
const viewport = { width: 900, height: 480, character: 7 };

describe("a graph of 2,000 states", () => {
  const { graph = [], bands } = chartOf(space, { expression: "z div 4" });
  const layout = layOutGraph(graph, bands, viewport, true);
  const { spots, strips } = layout;

  it("has each state in its band", () => {
    const astray = graph.filter(({ band }, state) => {
      const depth = spots[state]!.y - strips[band]!.top;
      return !(depth > 0 && depth < strips[band]!.height);
    });
    expect([spots.length, astray]).toEqual([2000, []]);
  });

  it("keeps states apart, and shortest paths into a band do not cross", () => {
    const sorted = graph.map((node, state) => ({ ...node, ...spots[state]! })).sort((a, b) => a.x - b.x || a.y - b.y);
    const clashes = sorted.filter(({ x, y, band, parent }, at) => {
      const above = sorted[at - 1];
      if (above?.x !== x) return false;
      return y - above.y < 11.99 || (above.band === band && spots[above.parent!]!.y > spots[parent!]!.y);
    });
    expect(clashes).toEqual([]);
  });

  it("fits the viewport without zoom, and no two states touch", () => {
    const whole = chartOf(space);
    const { width, height, spots } = layOutGraph(whole.graph!, whole.bands, viewport, false);
    expect(width).toBe(viewport.width);
    expect(height).toBeLessThanOrEqual(viewport.height);
    const touching = spots.filter((one, at) =>
      spots
        .slice(at + 1, at + 200)
        .some(({ x, y, radius }) => Math.hypot(x - one.x, y - one.y) < radius + one.radius + 2),
    );
    expect(touching).toEqual([]);
  });

  it("finds states by pointer and by key", () => {
    expect(stateNear(layout, { x: spots[777]!.x + 4, y: spots[777]!.y - 4 })).toBe(777);
    expect(stateNear(layout, { x: 0, y: 0 })).toBeUndefined();
    expect([-9, 1, 9].map((rows) => stateBelow(layout, 1, rows))).toEqual([1, 2, 3]);
  });
});

describe("groups", () => {
  const band = (name: string, ...counts: number[]) => ({ name, counts, states: 1, flawed: [] });

  it("show long names above the bars", () => {
    expect(["x", "x".repeat(60)].map((name) => layOutBars([band(name, 1)], viewport).namesAbove)).toEqual([
      false,
      true,
    ]);
  });

  it("are skipped by the arrow keys if they are empty", () => {
    const bands = [band("a", 1, 0, 1), band("b", 0, 0, 0), band("c", 0, 1, 1)];
    const from = { band: 0, column: 0 };
    expect(foldBeside(bands, from, 1, 0)).toEqual({ band: 0, column: 2 });
    expect(foldBeside(bands, from, 0, 1)).toEqual({ band: 2, column: 1 });
    expect(foldBeside(bands, from, -1, 0)).toBeUndefined();
  });
});
