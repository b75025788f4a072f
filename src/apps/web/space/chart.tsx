/** The pane that shows the state graph or the bar chart of folds, with mouse and keyboard navigation. */

import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { Chart, Fold, GraphNode } from "../../../output/view/space/index.ts";
import { characterWidth, keepInView, useExtent, useWidth } from "../controls/screen.ts";
import { sum } from "../result/diagram/lists.ts";
import { BandNames, Bars, boxOf, Graph, LevelAxis, Trail } from "./drawings.tsx";
import type { SpaceExplorer } from "./explorer.ts";
import { axisHeight, foldBeside, type GraphLayout, layOutBars, layOutGraph, stateBelow, stateNear } from "./layout.ts";
import type { ManualWalk } from "./walker.ts";

/** With more edges than this, they obscure each other, so by default only shortest paths are drawn. */
const maxEdgesByDefault = 600;

export const drawsAllSteps = ({ allSteps }: SpaceExplorer, graph: readonly GraphNode[]): boolean =>
  allSteps.value ?? sum(graph.map(({ successors }) => successors.length)) <= maxEdgesByDefault;

export const placesSoFar = ({ walk, reader }: ManualWalk) => walk.value?.places.slice(0, reader.step.value + 1) ?? [];

/** Moves to another state of the same fold. */
export const pageThrough = (walker: ManualWalk, by: number): void =>
  walker.jump(() => walker.place.value && { ...walker.place.value, rank: (walker.here.value?.rank ?? 0) + by });

type Keys = Readonly<Record<string, () => void>>;

function graphKeys(walker: ManualWalk, layout: GraphLayout): Keys {
  const down = (rows: number) => () =>
    walker.jump(() => {
      const state = walker.place.value?.state ?? -1;
      const other = stateBelow(layout, state, rows);
      return other === state ? undefined : other;
    });
  return {
    ArrowLeft: () => walker.back(),
    ArrowRight: () => walker.forward(),
    ArrowUp: down(-1),
    ArrowDown: down(1),
    PageUp: down(-10),
    PageDown: down(10),
  };
}

function foldKeys(walker: ManualWalk, { bands }: Chart): Keys {
  const beside = (right: number, down: number) => () =>
    walker.jump(() => {
      const fold = foldBeside(
        bands,
        walker.place.value ?? { band: 0, column: bands[0]?.counts.length ?? 0 },
        right,
        down,
      );
      return fold && { ...fold, rank: 0 };
    });
  return {
    ArrowLeft: beside(-1, 0),
    ArrowRight: beside(1, 0),
    ArrowUp: beside(0, -1),
    ArrowDown: beside(0, 1),
    PageUp: () => pageThrough(walker, -1),
    PageDown: () => pageThrough(walker, 1),
  };
}

export function ChartPane({ explorer, chart }: { readonly explorer: SpaceExplorer; readonly chart: Chart }) {
  const { walker } = explorer;
  const pane = useRef<HTMLDivElement>(null);
  const [width, height] = [useWidth(pane), useExtent(pane, "clientHeight")];
  const graph = explorer.shown.value === "graph" ? chart.graph : undefined;
  const [isZoomed, allSteps] = [explorer.isZoomed.value, drawsAllSteps(explorer, graph ?? [])];
  // Memoize the parts that do not change from step to step.
  const {
    layout,
    grid,
    ground: background,
  } = useMemo(() => {
    const viewport = { width, height, character: characterWidth() };
    const layout = graph && layOutGraph(graph, chart.bands, viewport, isZoomed);
    const grid = layout ?? layOutBars(chart.bands, viewport);
    const background = (
      <g>
        {layout && <Graph graph={graph} layout={layout} allSteps={allSteps} />}
        <BandNames chart={chart} grid={grid} />
      </g>
    );
    return { layout, grid, ground: background };
  }, [chart, graph, width, height, isZoomed, allSteps]);

  const place = walker.place.value;
  const spot = place && (layout ? layout.spots[place.state] : boxOf(grid, place));
  useLayoutEffect(() => {
    if (spot) pane.current!.scrollTop = spot.y - height / 2;
  }, [grid, Boolean(spot)]);
  useLayoutEffect(() => {
    if (spot) keepInView(pane.current!, spot.x, spot.y);
  }, [spot?.x, spot?.y]);

  function press(event: KeyboardEvent) {
    const keys: Keys = {
      ...(layout ? graphKeys(walker, layout) : foldKeys(walker, chart)),
      Home: () => walker.jump(() => 0),
      End: () => walker.jump(() => chart.extent.states - 1),
    };
    if (!keys[event.key] || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    keys[event.key]!();
  }

  /** Clicking a successor takes its step. Clicking any other state jumps there along a shortest path. */
  function click({ clientX, clientY }: MouseEvent) {
    const { left, top } = pane.current!.lastElementChild!.getBoundingClientRect();
    const state = layout && stateNear(layout, { x: clientX - left, y: clientY - top });
    if (state === undefined || state === place?.state) return;
    if (names.has(state)) walker.take((offers) => offers.find((offer) => offer.state === state));
    else walker.jump(() => state);
  }

  const choose = (fold: Fold) => walker.jump(() => ({ ...fold, rank: 0 }));
  const names = new Map(walker.here.value?.offers.toReversed().map(({ state, name }) => [state, name]));
  const path = placesSoFar(walker);
  const label = layout
    ? "State graph. Left and right arrows: step back and forward. Up and down arrows: other states at this depth."
    : "Grouped states. Arrow keys: other groups. Page Up and Page Down: other states in this group.";
  return (
    <div
      class="chart"
      ref={pane}
      role="application"
      aria-label={label}
      tabIndex={0}
      data-area
      onKeyDown={press}
      onClick={click}
    >
      <svg class="level-axis" aria-hidden="true" width={grid.width} height={axisHeight}>
        <LevelAxis chart={chart} grid={grid} />
      </svg>
      {width > 0 && (
        <svg aria-hidden="true" width={grid.width} height={grid.height}>
          {background}
          {graph && layout ? (
            <Trail
              {...{ graph, layout, allSteps, names }}
              route={path.map((each) => each?.state)}
              considered={walker.considered.value}
            />
          ) : (
            <>
              <Bars chart={chart} grid={grid} route={path} onChoose={choose} />
              {place && <rect class="chosen" {...boxOf(grid, place)} />}
            </>
          )}
        </svg>
      )}
    </div>
  );
}
