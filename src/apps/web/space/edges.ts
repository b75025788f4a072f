/** The geometry of the graph's edges: curves, arrowheads and labels. Pure functions, in pixels. */
import type { GraphLayout, Spot } from "./layout.ts";

type Node = GraphLayout["spots"][number];

/** The control points of a cubic Bézier curve. */
type Curve = readonly [Spot, Spot, Spot, Spot];

export const point = (x: number, y: number): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

/** An edge within a level or to an earlier level is curved, so that it does not hide a forward edge. */
function curveBetween(from: Node, to: Node): Curve {
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  if (from === to) return [from, { x: from.x - 20, y: from.y - 26 }, { x: from.x + 20, y: from.y - 26 }, to];
  if (to.level > from.level) return [from, { x: middle.x, y: from.y }, { x: middle.x, y: to.y }, to];
  const bow = to.level === from.level ? { x: middle.x + 28, y: middle.y } : { x: middle.x, y: middle.y - 28 };
  const towardsBow = ({ x, y }: Spot): Spot => ({ x: (x + 2 * bow.x) / 3, y: (y + 2 * bow.y) / 3 });
  return [from, towardsBow(from), towardsBow(to), to];
}

function pointOn([a, b, c, d]: Curve, t: number): Spot {
  const u = 1 - t;
  const mix = (axis: "x" | "y") =>
    u ** 3 * a[axis] + 3 * u * u * t * b[axis] + 3 * u * t * t * c[axis] + t ** 3 * d[axis];
  return { x: mix("x"), y: mix("y") };
}

/** SVG path data. */
export function edgePath(from: Node, to: Node): string {
  const [start, ...rest] = curveBetween(from, to).map(({ x, y }) => point(x, y));
  return `M${start}C${rest.join(" ")}`;
}

/** SVG path data of a triangle that lies on the edge, and ends `gap` pixels before the centre of its target. */
export function arrowheadPath(from: Node, to: Node, gap: number, length: number): string {
  const curve = curveBetween(from, to);
  const before = (distance: number): Spot => {
    let [far, near] = [0.5, 1];
    for (let round = 0; round < 12; round++) {
      const { x, y } = pointOn(curve, (far + near) / 2);
      if (Math.hypot(x - to.x, y - to.y) > distance) far = (far + near) / 2;
      else near = (far + near) / 2;
    }
    return pointOn(curve, far);
  };
  const [tip, base] = [before(gap), before(gap + length)];
  const [dx, dy] = [0.45 * (tip.y - base.y), 0.45 * (base.x - tip.x)];
  return `M${point(tip.x, tip.y)}L${point(base.x + dx, base.y + dy)} ${point(base.x - dx, base.y - dy)}z`;
}

export interface Box extends Spot {
  readonly width: number;
  readonly height: number;
}

export interface EdgeLabel {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** The character width of the `.edge-action` font. */
const labelCharacter = 6.1;
const labelHeight = 11;

const overlap = (one: Box, other: Box): boolean =>
  one.x < other.x + other.width &&
  other.x < one.x + one.width &&
  one.y < other.y + other.height &&
  other.y < one.y + one.height;

/**
 * Centres each label on its edge, in the given order. A label that would cover a state, a box in `taken` or an earlier
 * label is omitted.
 */
export function placeLabels<Label extends EdgeLabel>(
  labels: readonly Label[],
  { spots }: GraphLayout,
  taken: readonly Box[],
): readonly (Label & Box)[] {
  // The margin keeps labels off the arrowheads.
  const states = spots.map(({ x, y, radius }) => ({
    x: x - radius - 8,
    y: y - radius,
    width: 2 * radius + 10,
    height: 2 * radius,
  }));
  const placed: (Label & Box)[] = [];
  for (const label of labels) {
    const { x, y } = pointOn(curveBetween(spots[label.from]!, spots[label.to]!), 0.5);
    const width = label.text.length * labelCharacter + 2;
    const box = { x: x - width / 2, y: y - labelHeight / 2, width, height: labelHeight };
    if (![placed, taken, states].some((boxes) => boxes.some((other) => overlap(box, other))))
      placed.push({ ...label, ...box });
  }
  return placed;
}
