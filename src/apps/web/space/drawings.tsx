/** Renders the state graph and the bar chart as SVG. For speed, all marks of one kind are combined into one path. */

import type { Chart, Fold, GraphNode } from "../../../output/view/space/index.ts";
import { arrowheadPath, type Box, edgePath, placeLabels, point } from "./edges.ts";
import {
  counted,
  type GraphLayout,
  type Grid,
  margin,
  middleOf,
  nameHeight,
  type Spot,
  statisticsOf,
} from "./layout.ts";

export const disc = ({ x, y }: Spot, r: number): string =>
  `M${point(x - r, y)}a${r} ${r} 0 0 0 ${2 * r} 0a${r} ${r} 0 0 0 ${-2 * r} 0`;

export const diamond = ({ x, y }: Spot, r: number): string => `M${point(x - r, y)}l${r} ${-r} ${r} ${r} ${-r} ${r}z`;

/** Formats the depth of a column: `12 steps` or `12 to 15 steps`. */
export function distanceText({ levelsPerColumn, extent }: Chart, column: number): string {
  const first = column * levelsPerColumn;
  const last = Math.min(first + levelsPerColumn, extent.depth) - 1;
  return `${first < last ? `${first.toLocaleString("en")} to ` : ""}${counted(last, "step")}`;
}

interface GridProps {
  readonly chart: Chart;
  readonly grid: Grid;
}

export function LevelAxis({ chart, grid }: GridProps) {
  const levelsPerColumn = "spots" in grid ? 1 : chart.levelsPerColumn;
  const needed = 8 * String(chart.extent.depth).length + 10;
  const every = [1, 2, 5, 10].find((count) => count * grid.pitch >= needed) ?? 20;
  return (
    <>
      <text class="small" x={margin} y={16}>
        steps
      </text>
      {Array.from({ length: Math.ceil(grid.columns / every) }, (_, tick) => (
        <text class="small" x={middleOf(grid, tick * every)} y={16} text-anchor="middle">
          {tick * every * levelsPerColumn}
        </text>
      ))}
    </>
  );
}

export function BandNames({ chart, grid: { strips, namesAbove, width } }: GridProps) {
  return (
    <>
      {chart.bands.map((band, index) => (
        <g class="band" transform={`translate(${margin} ${strips[index]!.top - (namesAbove ? nameHeight : 0)})`}>
          <title>{band.name}</title>
          <path class="band-rule" d={`M0 0.5H${width - 2 * margin}`} />
          <text class="label" y={15}>
            {band.name}
            <tspan class="band-figures" {...(namesAbove ? { dx: 8 } : { x: 0, y: 29 })}>
              {statisticsOf(band)}
            </tspan>
          </text>
        </g>
      ))}
    </>
  );
}

interface GraphProps {
  readonly graph: readonly GraphNode[];
  readonly layout: GraphLayout;
  readonly allSteps: boolean;
}

interface Edge {
  readonly from: number;
  readonly to: number;
}

/** Returns the edges to draw. Without `allSteps`, these are only the edges by which each state was first reached. */
const drawnEdges = (graph: readonly GraphNode[], allSteps: boolean): readonly Edge[] =>
  graph.flatMap(({ successors, level }, from) =>
    successors
      .filter((to) => (allSteps ? graph[to]!.level > level : graph[to]!.parent === from))
      .map((to) => ({ from, to })),
  );

/** The radius of the ring around the selected state. */
const chosenRadius = 9;
/** With more edges than this, only those of the path and of the selected state have labels. */
const maxLabelledEdges = 200;

export function Graph({ graph, layout, allSteps }: GraphProps) {
  const { spots } = layout;
  // One path per level, because a browser paints only the paths that are in view.
  const steps = new Array<string>(layout.columns).fill("");
  const heads = new Array<string>(layout.columns).fill("");
  for (const { from, to } of drawnEdges(graph, allSteps)) {
    const [source, target] = [spots[from]!, spots[to]!];
    steps[source.level] += edgePath(source, target);
    // In a crowded layout, arrowheads would hide states. These edges all point right anyway.
    if (!layout.isCrowded) heads[source.level] += arrowheadPath(source, target, target.radius + 1, 6);
  }
  const marks = (kind: string, mark: typeof disc, more: number, has: (node: GraphNode) => boolean) => (
    <path
      class={`node ${kind}`}
      d={spots.map((spot, state) => (has(graph[state]!) ? mark(spot, spot.radius + more) : "")).join("")}
    />
  );
  return (
    <>
      {steps.map((path) => (
        <path class={layout.isCrowded ? "edge crowded" : "edge"} d={path} />
      ))}
      {heads.map((path) => path && <path class="arrowhead" d={path} />)}
      {marks("plain", disc, 0, ({ level, flaw }) => level > 0 && !flaw)}
      {marks("initial", disc, 1.5, ({ level }) => level === 0)}
      {marks("wrong-step", diamond, 1.5, ({ flaw }) => flaw === "step")}
      {marks("wrong-state", diamond, 1.5, ({ flaw }) => flaw === "state")}
    </>
  );
}

interface TrailProps extends GraphProps {
  /** The states of the walk up to the selected one; undefined for those that are not in the graph. */
  readonly route: readonly (number | undefined)[];
  /** The names of the selected state's outgoing steps, by target state. */
  readonly names: ReadonlyMap<number | undefined, string>;
  readonly considered?: number;
}

/** Draws the walk, and all steps into and out of the selected state. */
export function Trail({ graph, layout, allSteps, route, names, considered }: TrailProps) {
  const { spots, width } = layout;
  const dots = (states: TrailProps["route"]) =>
    states.map((state = -1) => (graph[state]?.level && !graph[state].flaw ? disc(spots[state]!, 3.5) : "")).join("");
  const chosen = route.at(-1) ?? -1;
  const next = graph[chosen]?.successors ?? [];
  // In a crowded layout, labels would hide states.
  const hasName = (state: number) =>
    state !== chosen && names.has(state) && (!layout.isCrowded || state === considered);
  const named: number[] = [];
  for (const state of next.toSorted((one, other) => Number(other === considered) - Number(one === considered)))
    if (hasName(state) && named.every((other) => Math.abs(spots[other]!.y - spots[state]!.y) > 11.5)) named.push(state);
  const plates = named.map((state) => {
    const { x, y } = spots[state]!;
    const text = names.get(state)!.replace(/\{.*\}/, "");
    const length = text.length * 6.7 + 4;
    const isLeft = x + length + 10 > width || (x < spots[chosen]!.x && x > length + 10);
    return { text, x: isLeft ? x - 10 - length : x + 10, y: y - 6, width: length, height: 12 };
  });
  const between = (from = -1, to = -1): readonly Edge[] => (spots[from] && spots[to] ? [{ from, to }] : []);
  const edges = {
    before: graph.flatMap(({ successors }, from) => (successors.includes(chosen) ? between(from, chosen) : [])),
    next: next.flatMap((to) => between(chosen, to)),
    considered: between(chosen, considered),
    walked: route.flatMap((to, at) => between(route[at - 1], to)),
  };
  const others = drawnEdges(graph, allSteps);
  const labelled = [
    ...edges.walked,
    ...edges.before,
    ...edges.next,
    ...(others.length <= maxLabelledEdges ? others : []),
  ]
    .filter(({ from, to }) => from !== chosen || !named.includes(to))
    .map(({ from, to }) => ({ from, to, text: graph[from]!.actions[graph[from]!.successors.indexOf(to)] ?? "" }));
  const head = ({ from, to }: Edge) =>
    arrowheadPath(spots[from]!, spots[to]!, to === chosen ? chosenRadius + 1 : spots[to]!.radius + 1, 7);
  return (
    <>
      {Object.entries(edges).map(([kind, list]) => [
        <path class={`edge ${kind}`} d={list.map(({ from, to }) => edgePath(spots[from]!, spots[to]!)).join("")} />,
        <path class={`arrowhead ${kind}`} d={list.map(head).join("")} />,
      ])}
      <path class="node next" d={dots(next)} />
      <path class="node walked" d={dots(route)} />
      {placeLabels(labelled.slice(0, 2 * maxLabelledEdges), layout, plates).map((label) => (
        <Plate kind="edge-action" {...label} />
      ))}
      {plates.map((plate) => (
        <Plate kind="edge-name" {...plate} />
      ))}
      {spots[chosen] && <path class="chosen" d={disc(spots[chosen], chosenRadius)} />}
    </>
  );
}

const Plate = ({ kind, text, x, y, width, height }: Box & { readonly kind: string; readonly text: string }) => (
  <g transform={`translate(${point(x, y)})`}>
    <rect class="edge-plate" width={width} height={height} />
    <text class={kind} x={1} y={height - 2}>
      {text}
    </text>
  </g>
);

export function boxOf({ left, pitch, strips }: Grid, { band, column }: Fold) {
  const { top = 0, height = 0 } = strips[band] ?? {};
  return { x: left + column * pitch, y: top + 1, width: pitch, height: Math.max(0, height - 1) };
}

interface BarsProps extends GridProps {
  /** The folds that the walk passes through. */
  readonly route?: readonly (Fold | null)[];
  readonly onChoose?: (fold: Fold) => void;
}

/** Draws the bars on a common scale, with a minimum height so that each is visible. */
export function Bars({ chart, grid, route = [], onChoose }: BarsProps) {
  const maxCount = Math.max(...chart.bands.map(({ counts }) => Math.max(...counts)));
  const walked = new Set(route.map((fold) => `${fold?.band} ${fold?.column}`));
  return chart.bands.map(({ counts, flawed }, band) =>
    counts.map((count, column) => {
      if (count === 0) return null;
      const box = boxOf(grid, { band, column });
      const heightOf = (states: number) => Math.max(2, (states / maxCount) * (box.height - 8));
      const bar = (kind: string, states: number) => (
        <rect
          class={kind}
          x={box.x + box.width / 8}
          y={box.y + box.height - heightOf(states)}
          width={0.75 * box.width}
          height={heightOf(states)}
        />
      );
      const violating = flawed[column]!;
      const above = { x: middleOf(grid, column), y: box.y + box.height - heightOf(count) - 5 };
      return (
        // biome-ignore lint/a11y: the chart handles focus and keyboard input
        <g class="fold" onClick={() => onChoose?.({ band, column })}>
          <title>{`${counted(count, "state")} after ${distanceText(chart, column)}${violating > 0 ? `, ${violating.toLocaleString("en")} violating` : ""}`}</title>
          <rect class="fold-area" {...box} />
          {bar(walked.has(`${band} ${column}`) ? "amount walked" : "amount", count)}
          {violating > 0 && [
            bar("amount wrong-state", violating),
            <path class="node wrong-state" d={diamond(above, 2)} />,
          ]}
        </g>
      );
    }),
  );
}
