/**
 * The state-space view: the graph, the grouped states or the manual walk, above the selected state and its steps. Also
 * the small bar chart in the summary.
 */
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import type { Fold } from "../../../output/view/space/index.ts";
import { characterWidth, useWidth } from "../controls/screen.ts";
import { StatePanel } from "../result/state.tsx";
import { Steps } from "../result/steps.tsx";
import { WatchField } from "../result/watch.tsx";
import { ExtentLine, GroupBy, Legend } from "./captions.tsx";
import { ChartPane } from "./chart.tsx";
import { BandNames, Bars, LevelAxis } from "./drawings.tsx";
import type { SpaceExplorer } from "./explorer.ts";
import { layOutBars } from "./layout.ts";
import { Offers } from "./offers.tsx";

/** How many seconds states are searched before the user has to ask for more. */
const searchFor = { space: 8, summary: 2 };

const tabs = [
  ["graph", "Graph"],
  ["folds", "Grouped"],
  ["walk", "Walk"],
] as const;

const keys = { graph: "← → step · ↑ ↓ other states", folds: "← → ↑ ↓ groups · PgUp PgDn states", walk: undefined };

export function Space({ explorer }: { readonly explorer: SpaceExplorer }) {
  const { remote, surveyor, walker, reader } = explorer;
  const [chart, run, shown] = [surveyor.chart.value, reader.run.value, explorer.shown.value];
  useLayoutEffect(() => {
    explorer.walk();
    if (shown !== "walk") explorer.search(searchFor.space);
  }, [remote.connection.value, shown]);
  return (
    <>
      <div class="state-space">
        <div class="space-tools" data-area>
          <div class="tabs">
            {tabs.map(([tab, name]) => (
              <button
                type="button"
                aria-pressed={tab === (chart ? shown : explorer.wanted.value)}
                disabled={tab === "graph" && chart && !chart.graph}
                title={tab === "graph" ? "Up to 2,000 states" : undefined}
                onClick={() => (explorer.wanted.value = tab)}
              >
                {name}
              </button>
            ))}
          </div>
          {shown === "walk" ? <WatchField reader={reader} /> : <GroupBy surveyor={surveyor} />}
          <ExtentLine explorer={explorer} />
        </div>
        {shown === "walk"
          ? run && <Steps reader={reader} run={run} />
          : chart && [<ChartPane explorer={explorer} chart={chart} />, <Legend explorer={explorer} chart={chart} />]}
      </div>
      <div class="dock">
        {run ? <StatePanel run={run} step={reader.step} keys={keys[shown]} /> : <section />}
        <Offers walker={walker} />
      </div>
    </>
  );
}

export function LevelBars({ explorer }: { readonly explorer: SpaceExplorer }) {
  const { remote, surveyor, walker } = explorer;
  const frame = useRef<HTMLDivElement>(null);
  const width = useWidth(frame);
  useEffect(() => explorer.search(searchFor.summary), [remote.connection.value]);
  const chart = surveyor.chart.value;
  const grid = chart && layOutBars(chart.bands, { width, height: 128, character: characterWidth() });
  function open(fold: Fold) {
    explorer.walk();
    walker.jump(() => ({ ...fold, rank: 0 }));
    explorer.results.view.value = "states";
  }
  return (
    <>
      <GroupBy surveyor={surveyor} />
      <div class="levels" ref={frame}>
        {chart && grid && (
          <svg
            role="img"
            aria-label="Bar chart of states per depth; the States tab has the same data as text"
            viewBox={`0 0 ${grid.width} ${grid.height}`}
          >
            <BandNames chart={chart} grid={grid} />
            <LevelAxis chart={chart} grid={grid} />
            <Bars chart={chart} grid={grid} onChoose={open} />
          </svg>
        )}
      </div>
      <ExtentLine explorer={explorer} />
    </>
  );
}
