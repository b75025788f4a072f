/**
 * Lays out states and folds, with levels from left to right and bands from top to bottom. Pure functions, in pixels.
 */

import type { Band, Fold, GraphNode } from "../../../output/view/space/index.ts";
import { sum } from "../result/diagram/lists.ts";

export interface Viewport {
  readonly width: number;
  readonly height: number;
  /** The width of a character. */
  readonly character: number;
}

export interface Spot {
  readonly x: number;
  readonly y: number;
}

/** The layout data shared by the graph and the bar chart. */
export interface Grid {
  readonly width: number;
  readonly height: number;
  /** The x position of the first column; `pitch` is the width of each column. */
  readonly left: number;
  readonly pitch: number;
  readonly columns: number;
  /** The vertical extent of each band. If `namesAbove`, it excludes the line with the band's name. */
  readonly strips: readonly { readonly top: number; readonly height: number }[];
  readonly namesAbove: boolean;
}

export interface GraphLayout extends Grid {
  /** The position of each state. */
  readonly spots: readonly (Spot & { readonly level: number; readonly radius: number })[];
  /** Whether some states of a level are placed side by side. */
  readonly isCrowded: boolean;
}

export const margin = 16;
export const nameHeight = 20;
export const axisHeight = 24;
/** The minimum height of a band: its name, and its statistics below. */
const minStrip = 34;
const padding = 8;
/** The distance between two states in a crowded layout, and in one where each edge can be followed. */
const tight = 7;
const loose = 12;

const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));
export const counted = (number: number, noun: string): string =>
  `${number.toLocaleString("en")} ${noun}${number === 1 ? "" : "s"}`;

export const statisticsOf = ({ states, steps }: Band): string =>
  steps === undefined ? counted(states, "state") : `${counted(states, "new state")} · ${counted(steps, "step")}`;

export const middleOf = ({ left, pitch }: Grid, column: number): number => left + (column + 0.5) * pitch;

/** `heights` computes the heights of the bands from the space available to all of them. */
function gridOf(
  bands: readonly Band[],
  columns: number,
  { width, height, character }: Viewport,
  [minPitch, maxPitch]: readonly [number, number],
  heights: (free: number, pitch: number) => readonly number[],
): Grid {
  const names = Math.max(
    0,
    ...bands.map((band) => character * Math.max(band.name.length, 0.8 * statisticsOf(band).length)),
  );
  const namesAbove = names > width / 4;
  const above = namesAbove ? nameHeight : 0;
  const left = margin + (namesAbove ? 32 : Math.ceil(names) + padding);
  const pitch = clamp((width - left - margin) / columns, minPitch, maxPitch);
  let bottom = axisHeight;
  const strips = heights(height - axisHeight - padding - above * bands.length, pitch).map((wanted) => {
    const strip = { top: bottom + above, height: Math.max(minStrip - above, Math.floor(wanted)) };
    bottom = strip.top + strip.height;
    return strip;
  });
  const right = Math.floor(left + columns * pitch + margin);
  return { width: Math.max(width, right), height: bottom + padding, left, pitch, columns, strips, namesAbove };
}

export const layOutBars = (bands: readonly Band[], viewport: Viewport): Grid =>
  gridOf(bands, bands[0]?.counts.length ?? 0, viewport, [4, 48], (free) =>
    bands.map(() => clamp(free / bands.length, minStrip, 320)),
  );

/**
 * Places each state as close to its parent as its neighbours allow, in the order of the parents, so that shortest paths
 * never cross within a band. Unless `isZoomed`, a level that is too tall for the view is staggered into several
 * columns.
 */
export function layOutGraph(
  graph: readonly GraphNode[],
  bands: readonly Band[],
  viewport: Viewport,
  isZoomed: boolean,
): GraphLayout {
  const levels = (graph.at(-1)?.level ?? -1) + 1;
  const cells = Array.from({ length: levels }, () => bands.map((): number[] => []));
  for (const [state, { level, band }] of graph.entries()) cells[level]![band]!.push(state);
  const rows = bands.map((_, band) => Math.max(0, ...cells.map((cell) => cell[band]!.length)));
  let minGap = 0;
  const grid = gridOf(bands, levels, viewport, [isZoomed ? 96 : 16, 160], (free, pitch) => {
    const maxAbreast = Math.floor((0.75 * pitch) / tight);
    minGap = clamp((free - 2 * padding * bands.length) / sum(rows), isZoomed ? loose : tight / maxAbreast, 32);
    return rows.map((count) => count * minGap + 2 * padding);
  });
  const spots = new Array<GraphLayout["spots"][number]>(graph.length);
  for (const [level, cell] of cells.entries())
    for (const [band, states] of cell.entries()) {
      const { top, height } = grid.strips[band]!;
      const [middle, span] = [top + height / 2, (rows[band]! - 1) * minGap];
      const gap = Math.max(minGap, states.length > 1 ? Math.min(loose, span / (states.length - 1)) : loose);
      // Allow for rounding: the quotient may be slightly above an integer.
      const abreast = Math.ceil(tight / gap - 1e-9);
      const radius = clamp(Math.floor(gap) / 4 + 0.5, 2, 4);
      const target = (state: number) => spots[graph[state]!.parent ?? -1]?.y ?? middle;
      states.sort((one, other) => target(one) - target(other));
      const heights = spread(states.map(target), gap, middle - span / 2, middle + span / 2);
      for (const [row, state] of states.entries()) {
        const x = middleOf(grid, level) + ((row % abreast) - (abreast - 1) / 2) * tight;
        spots[state] = { x, y: heights[row]!, level, radius };
      }
    }
  return { ...grid, spots, isCrowded: minGap < tight };
}

/**
 * Returns the positions closest to the ascending `targets` that are at least `gap` apart. This is isotonic regression
 * by the pool-adjacent-violators algorithm.
 */
function spread(targets: readonly number[], gap: number, min: number, max: number): readonly number[] {
  const pools: { sum: number; size: number }[] = [];
  for (const [row, target] of targets.entries()) {
    const pool = { sum: clamp(target, min, max) - row * gap, size: 1 };
    for (let last = pools.at(-1); last && last.sum / last.size > pool.sum / pool.size; last = pools.at(-1)) {
      pool.sum += last.sum;
      pool.size += last.size;
      pools.pop();
    }
    pools.push(pool);
  }
  return pools
    .flatMap(({ sum, size }) => new Array<number>(size).fill(sum / size))
    .map((first, row) => clamp(first, min, max - (targets.length - 1) * gap) + row * gap);
}

/** Returns the state under the pointer, if any. */
export function stateNear({ spots }: GraphLayout, { x, y }: Spot): number | undefined {
  const distances = spots.map((spot) => Math.hypot(spot.x - x, spot.y - y));
  const min = Math.min(...distances);
  return min <= 24 ? distances.indexOf(min) : undefined;
}

/** Returns the state `rows` rows below `state` in its level, clamped to the ends of the level. */
export function stateBelow({ spots }: GraphLayout, state: number, rows: number): number | undefined {
  const level = [...spots.keys()].filter((other) => spots[other]!.level === spots[state]?.level);
  level.sort((one, other) => spots[one]!.y - spots[other]!.y);
  return level[clamp(level.indexOf(state) + rows, 0, level.length - 1)];
}

/**
 * Returns the nearest non-empty fold to the right (`right` = 1) or below (`down` = 1). Negative values go left and up.
 */
export function foldBeside(bands: readonly Band[], from: Fold, right: number, down: number): Fold | undefined {
  const distance = ({ band, column }: Fold) => Math.abs(band - from.band) * 1000 + Math.abs(column - from.column);
  return bands
    .flatMap(({ counts }, band) => counts.flatMap((count, column) => (count > 0 ? { band, column } : [])))
    .filter(({ band, column }) => (band - from.band) * down + (column - from.column) * right > 0)
    .sort((one, other) => distance(one) - distance(other))[0];
}
