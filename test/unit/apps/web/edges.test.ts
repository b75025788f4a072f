/** Tests the arrowheads and labels of the state graph's edges. */
import { expect, it } from "vitest";
import { arrowheadPath, placeLabels } from "../../../../src/apps/web/space/edges.ts";
import { layOutGraph } from "../../../../src/apps/web/space/layout.ts";
import { chartOf, spaceOf } from "../../output/view/space-models.ts";

const { space } = spaceOf(`model Dial
state x: 0..2 = 0
action up when x < 2 { x += 1 }
action reset when x = 2 { x := 0 }`);
const { graph = [], bands } = chartOf(space, "level");
const layout = layOutGraph(graph, bands, { width: 900, height: 480, character: 7 }, false);

it("records the action of each edge", () => {
  expect(graph.map(({ actions }) => actions)).toEqual([["up"], ["up"], ["reset"]]);
});

it.each([
  [0, 1],
  [2, 0],
])("points the arrowhead of the edge from %i to %i at its target", (from, to) => {
  const target = layout.spots[to]!;
  const numbers = arrowheadPath(layout.spots[from]!, target, 5, 7)
    .match(/-?[\d.]+/g)!
    .map(Number);
  const distances = [0, 2, 4].map((at) => Math.round(Math.hypot(numbers[at]! - target.x, numbers[at + 1]! - target.y)));
  expect(distances).toEqual([5, 12, 12]);
  expect(Math.sign(numbers[0]! - target.x)).toBe(Math.sign(from - to));
});

it("leaves out a label that would cover a state or an earlier label", () => {
  const labels = ["x".repeat(60), "first", "second"].map((text) => ({ from: 0, to: 1, text }));
  expect(placeLabels(labels, layout, []).map(({ text }) => text)).toEqual(["first"]);
});
