/** Renders the state-space view for export, with a caption that states what it shows and the bounds. */
import { type Picture, pictureScale } from "../controls/picture.tsx";
import { lineHeight, wrapParts } from "../result/diagram/sheet.ts";
import { pictureOf } from "../result/run-picture.tsx";
import { extentCaption } from "./captions.tsx";
import { drawsAllSteps, placesSoFar } from "./chart.tsx";
import { BandNames, Bars, Graph, LevelAxis, Trail } from "./drawings.tsx";
import type { SpaceExplorer } from "./explorer.ts";
import { layOutBars, layOutGraph, margin } from "./layout.ts";

const viewport = { ...pictureScale, height: 480 };

/** Returns the `draw` function for `PictureButton`. */
export function pictureOfSpace(explorer: SpaceExplorer): (() => Picture | Promise<Picture>) | undefined {
  const [chart, shown] = [explorer.surveyor.chart.value, explorer.shown.value];
  if (shown === "walk") return pictureOf(explorer.reader);
  if (!chart) return undefined;
  return async () => {
    const { title, bands, by, extent, graph = [] } = chart;
    const layout = shown === "graph" ? layOutGraph(graph, bands, viewport, explorer.isZoomed.value) : undefined;
    const grid = layout ?? layOutBars(bands, viewport);
    const allSteps = drawsAllSteps(explorer, graph);
    const steps = layout ? ` · ${allSteps ? "all forward steps" : "one shortest path to each state"}` : "";
    const caption = [title, `${extentCaption(extent)} · by ${typeof by === "string" ? by : by.expression}${steps}`];
    const lines = caption.flatMap((line) => wrapParts(line.split(" "), grid.width / viewport.character, " "));
    const height = grid.height + (lines.length + 1) * lineHeight;
    const path = placesSoFar(explorer.walker).map((place) => place?.state);
    const drawing = (
      <svg width={grid.width} height={height} viewBox={`0 0 ${grid.width} ${height}`}>
        <title>{title}</title>
        {layout ? (
          [
            <Graph {...{ graph, layout, allSteps }} />,
            <Trail {...{ graph, layout, allSteps, route: path }} names={new Map()} />,
          ]
        ) : (
          <Bars chart={chart} grid={grid} />
        )}
        <BandNames chart={chart} grid={grid} />
        <LevelAxis chart={chart} grid={grid} />
        {lines.map((line, index) => (
          <text class="small" x={margin} y={grid.height + (index + 1) * lineHeight}>
            {line}
          </text>
        ))}
      </svg>
    );
    const dot = layout && (await explorer.remote.ask("dot").catch(explorer.remote.report));
    return { title: `States of ${title.split(" ")[0]}`, drawing, texts: dot ? { dot } : undefined };
  };
}
