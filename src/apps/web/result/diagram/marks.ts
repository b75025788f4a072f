/** Computes the sequence diagram of a run as SVG paths and labels. The result does not depend on the selected step. */
import type { OperationData, RunData, StepData } from "../../../../output/view/run/index.ts";
import { type Caption, caption, captionsOf } from "./captions.ts";
import { type Pixel, type Route, routesOf } from "./routes.ts";
import { headHeight, laneOf, type Sheet } from "./sheet.ts";

export interface Stroke {
  /** The mark's CSS classes in diagram.css. */
  readonly kind: string;
  readonly path: string;
  readonly top: number;
  readonly bottom: number;
  /** It is highlighted when one of these steps is selected. */
  readonly steps?: readonly (number | undefined)[];
}

export interface Marks {
  /** Lines are clipped where they would cross a label. */
  readonly lines: readonly Stroke[];
  readonly symbols: readonly Stroke[];
  readonly captions: readonly Caption[];
}

const pointText = (point: Pixel): string => point.map((value) => Math.round(value * 10) / 10).join(" ");

/** A polyline with rounded corners. */
function line(kind: string, ...points: readonly Pixel[]): Stroke {
  const near = ([ax, ay]: Pixel, [bx, by]: Pixel) => {
    const part = Math.min(0.5, 6 / Math.hypot(bx - ax, by - ay));
    return pointText([ax + (bx - ax) * part, ay + (by - ay) * part]);
  };
  const corners = points
    .slice(1, -1)
    .map(
      (corner, index) => `L${near(corner, points[index]!)}Q${pointText(corner)} ${near(corner, points[index + 2]!)}`,
    );
  const ys = points.map(([, y]) => y);
  return {
    kind,
    path: `M${pointText(points[0]!)}${corners.join("")}L${pointText(points.at(-1)!)}`,
    top: Math.min(...ys),
    bottom: Math.max(...ys),
  };
}

const symbol = (kind: string, outline: string, point: Pixel): Stroke => ({
  kind,
  path: `M${pointText(point)}${outline}`,
  top: point[1],
  bottom: point[1],
});

const circle = (r: number) => `m${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0z`;
const cross = "m-4 -4l8 8m0 -8l-8 8";

function arrowhead(kind: string, [ax, ay]: Pixel, tip: Pixel): Stroke {
  const angle = Math.atan2(tip[1] - ay, tip[0] - ax);
  const corner = (turn: number) =>
    pointText([tip[0] - 8 * Math.cos(angle + turn), tip[1] - 8 * Math.sin(angle + turn)]);
  return symbol(kind, `L${corner(0.42)}L${corner(-0.42)}z`, tip);
}

/** Draws a process's lane. It is dotted while the process is down or paused, which can be so from the start. */
function lane(run: RunData, name: string, x: number, { rows, bottom }: Sheet): Stroke[] {
  const first = run.steps[0]?.state.groups.find(({ owner }) => owner === name);
  let isInactive = first?.values.some((flag) => flag.value === undefined && ["down", "paused"].includes(flag.name));
  let top = headHeight;
  const active = run.byzantine?.includes(name) ? "lane byzantine" : "lane";
  const until = (y: number) => line(isInactive ? "lane down" : active, [x, top], [x, y]);
  const pieces: Stroke[] = [];
  for (const [step, { process, colocated = [process], kind }] of run.steps.entries()) {
    if (!colocated.includes(name) || kind === "step") continue;
    pieces.push(until(rows[step]!.y));
    top = rows[step]!.y;
    isInactive = kind === "crash" || kind === "pause";
  }
  return [...pieces, until(bottom)];
}

function symbolsOfStep({ kind, fails }: StepData, [x, y]: Pixel): Stroke[] {
  if (fails) return [symbol("fails", "m-7 0l7 -7l7 7l-7 7z", [x, y])];
  switch (kind) {
    case "crash":
      return [symbol("fault", cross, [x, y])];
    case "pause":
      return [symbol("ground", "m-3 -6v12h6v-12z", [x, y]), symbol("fault", "m-2.5 -5v10m5 0v-10", [x, y])];
    case "restart":
    case "resume":
      return [symbol("fault", circle(4), [x, y])];
    case "reboot":
      return [symbol("fault", cross, [x, y - 6]), symbol("fault", circle(4), [x, y + 6])];
    default:
      return [symbol("dot", circle(4.5), [x, y])];
  }
}

/**
 * A message that is never delivered waits as a dashed line, to distinguish it from a lane. The line is drawn from the
 * bottom up, so that the dashes of overlapping lines coincide.
 */
function linesOfRoute({ message, points }: Route): Stroke[] {
  if (message.fate !== "in flight") return [line("message", ...points)];
  const [[x, y], foot] = [points.at(-2)!, points.at(-1)!];
  const bend: Pixel = [x, Math.min(foot[1], y + 12)];
  return [line("message", ...points.slice(0, -1), bend), line("message stays", foot, bend)];
}

function symbolsOfRoute({ message: { origin, fate }, points }: Route): Stroke[] {
  const [first, last] = [points[0]!, points.at(-1)!];
  const symbols =
    origin === "forged"
      ? [symbol("fault", cross, first)]
      : origin === "doubled"
        ? [symbol("fault", circle(1), first)]
        : [];
  if (fate === "received") return [...symbols, arrowhead("tip", points.at(-2)!, last)];
  return [
    ...symbols,
    fate === "in flight" ? symbol("flying", circle(3), [last[0], last[1] + 3]) : symbol("fault", cross, last),
  ];
}

/** Draws a horizontal line across the lanes where a partition starts and one where it heals, joined at both sides. */
function partitions({ steps }: RunData, { lanes, rows, bottom }: Sheet): Stroke[] {
  const xs = [...lanes.values()];
  const [left, right] = [xs[0]! - 12, xs.at(-1)! + 12];
  const turns = [...steps.entries()].filter(([, { kind }]) => kind === "partition" || kind === "heal");
  return turns.flatMap(([step, { kind }], index) => {
    const [y, until] = [rows[step]!.y, rows[turns[index + 1]?.[0] ?? -1]?.y ?? bottom];
    if (kind === "heal") return [line("partition edge", [left, y], [right, y])];
    return [
      line("partition", [left, y], [right, y]),
      ...[left, right].map((x) => line("partition edge", [x, y], [x, until])),
    ];
  });
}

/** Draws an operation as a bar from its invocation to its response. Without a response, the bar is open-ended. */
function interval({ client, begin, end, fails }: OperationData, { lanes, rows, bottom }: Sheet): Stroke {
  const [x, top, foot] = [lanes.get(client)!, rows[begin]!.y, rows[end ?? -1]?.y ?? bottom];
  const isOpen = end === undefined;
  const margin = end === begin ? 7 : 0;
  const path = `M${x - 4} ${foot + margin}V${top - margin}h8V${foot + margin}${isOpen ? "" : "z"}`;
  return {
    kind: `operation${fails ? " bad" : ""}${isOpen ? " open" : ""}`,
    path,
    top,
    bottom: foot,
    steps: [begin, end],
  };
}

/** The half width of each kind of span, and how far it extends beyond the dots of its first and last steps. */
const spanSizes = { request: [1.5, 0], transaction: [9, 9], wait: [5, 0] } as const;

function bar(kind: keyof typeof spanSizes, x: number, top: number, bottom: number, isOpen: boolean): Stroke {
  const [half] = spanSizes[kind];
  const path = `M${x - half} ${bottom}V${top}h${2 * half}V${bottom}${isOpen ? "" : "z"}`;
  return { kind: `span ${kind}`, path, top, bottom };
}

/** Draws a request, a transaction or a wait. A wait has an arrow to each lane that holds its lock. */
function span({ kind, client, begin, end, waitsFor = [] }: OperationData, { lanes, rows, bottom }: Sheet): Stroke[] {
  const [, margin] = spanSizes[kind!];
  const [x, y] = [lanes.get(client)!, rows[begin]!.y];
  const foot = end === undefined ? bottom : rows[end]!.y + margin;
  const arrows = waitsFor.flatMap((holder) => {
    const direction = Math.sign(lanes.get(holder)! - x);
    const tip: Pixel = [lanes.get(holder)! - direction * 9, y];
    return direction === 0 ? [] : [line("waits-for", [x, y], tip), arrowhead("waits-for-tip", [x, y], tip)];
  });
  return [{ ...bar(kind!, x, y - margin, foot, end === undefined), steps: [begin, end] }, ...arrows];
}

/** Explains the kinds of spans that the run has, below its last step. */
function legend(run: RunData, sheet: Sheet): Pick<Marks, "symbols" | "captions"> {
  const names = { request: "request", transaction: "transaction", wait: "wait, with an arrow to the lock's holder" };
  const kinds = (["request", "transaction", "wait"] as const).filter((kind) =>
    run.operations.some((operation) => operation.kind === kind),
  );
  const [xOf, y] = [(at: number) => sheet.right + 20.5 + at * 120, sheet.bottom - 12];
  return {
    symbols: kinds.map((kind, at) => bar(kind, xOf(at), y - 7, y + 7, false)),
    captions: kinds.map((kind, at) => caption("name", names[kind], [xOf(at) + 12, y], 1, sheet)),
  };
}

/** Draws the arrow from the last step of a lasso back to the first step of its loop. */
function loop({ loop }: RunData, { rows }: Sheet): Stroke[] {
  const [first, last] = [rows[(loop ?? Infinity) + 1], rows.at(-1)!];
  if (!first) return [];
  const foot = first === last ? last.y + 10 : last.y;
  return [
    line("loop", [18, foot], [8, foot], [8, first.y], [16, first.y]),
    arrowhead("loop-tip", [8, first.y], [21, first.y]),
  ];
}

export function marks(run: RunData, sheet: Sheet): Marks {
  const bundles = routesOf(run.messages, sheet);
  const ofRoutes = (strokes: (course: Route) => Stroke[]) =>
    bundles
      .flat()
      .flatMap((course) =>
        strokes(course).map((stroke) => ({ ...stroke, steps: [course.message.begin, course.message.end] })),
      );
  const dots = run.steps.flatMap((step, index) => {
    const x = sheet.lanes.get(laneOf(step));
    return x === undefined
      ? []
      : symbolsOfStep(step, [x, sheet.rows[index]!.y]).map((stroke) => ({ ...stroke, steps: [index] }));
  });
  const key = legend(run, sheet);
  return {
    lines: [
      ...[...sheet.lanes].flatMap(([name, x]) => lane(run, name, x, sheet)),
      ...partitions(run, sheet),
      ...run.operations.flatMap((operation) => (operation.kind ? span : interval)(operation, sheet)),
      ...ofRoutes(linesOfRoute),
    ],
    symbols: [...ofRoutes(symbolsOfRoute), ...dots, ...loop(run, sheet), ...key.symbols],
    captions: [...captionsOf(run, bundles, sheet), ...key.captions],
  };
}
