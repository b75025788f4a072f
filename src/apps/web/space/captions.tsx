/**
 * The controls and captions around the state-space chart: the grouping, how much of the state space is shown, and the
 * current position. A fold is the group of states that one bar stands for.
 */

import type { Chart, Extent } from "../../../output/view/space/index.ts";
import { ExpressionField } from "../controls/expression-field.tsx";
import { sum } from "../result/diagram/lists.ts";
import { drawsAllSteps, pageThrough, placesSoFar } from "./chart.tsx";
import type { ChartBuilder } from "./chart-builder.ts";
import { diamond, disc, distanceText } from "./drawings.tsx";
import type { SpaceExplorer } from "./explorer.ts";
import { counted } from "./layout.ts";

/** How many seconds a search runs when the user continues it. */
const continueSeconds = 60;

export function GroupBy({ surveyor }: { readonly surveyor: ChartBuilder }) {
  const by = surveyor.by.value;
  const typed = typeof by === "string" ? "" : by.expression;
  return (
    <form
      class="group-by watch"
      onSubmit={(event) => {
        event.preventDefault();
        const expression = event.currentTarget.querySelector("input")!.value.trim();
        surveyor.group(expression ? { expression } : "level");
      }}
    >
      group by
      <div class="tabs">
        {(["level", "action"] as const).map((each) => (
          <button type="reset" aria-pressed={surveyor.chart.value?.by === each} onClick={() => surveyor.group(each)}>
            {each}
          </button>
        ))}
      </div>
      <ExpressionField
        label="Group by an expression"
        placeholder="an expression"
        defaultValue={typed}
        names={surveyor.chart.value?.variables ?? []}
        error={surveyor.error}
      />
    </form>
  );
}

export function extentCaption({ states, transitions, depth, cut, end }: Extent): string {
  const statistics = `${counted(states, "state")} · ${counted(transitions, "transition")} · depth ${depth}`;
  if (end === "complete") return `all ${statistics}${cut > 0 ? ` · ${counted(cut, "step")} cut` : ""}`;
  if (end === "depth") return `only the first ${statistics} · deeper levels are omitted`;
  return `only the first ${statistics} · the last level is incomplete${end ? " · the memory limit was reached" : ""}`;
}

export function ExtentLine({ explorer: { surveyor, remote, results, shown } }: { readonly explorer: SpaceExplorer }) {
  // The walk tab runs no search, so the chart may belong to an older text.
  const isWalk = shown.value === "walk" && results.view.value === "states";
  const extent = isWalk ? undefined : surveyor.chart.value?.extent;
  const progress = surveyor.progress.value ?? (remote.overdue.value > 0 ? "working" : undefined);
  if (remote.failure.value)
    return (
      <p class="extent bad" role="alert">
        {remote.failure.value} Run the check again to continue.
      </p>
    );
  const isReduced = results.result.value?.isReduced;
  return (
    <p class={progress || extent?.end === "complete" ? "extent soft" : "extent by-fault"}>
      {(progress || (extent && !extent.end)) && (
        <button
          type="button"
          class="link"
          onClick={() => (progress ? surveyor.stop() : surveyor.search(continueSeconds))}
        >
          {progress ? "Stop" : "Continue search"}
        </button>
      )}
      {progress ?? (extent && `${extentCaption(extent)}${isReduced ? " · without symmetry or other reductions" : ""}`)}
    </p>
  );
}

interface Props {
  readonly explorer: SpaceExplorer;
  readonly chart: Chart;
}

const centre = { x: 7, y: 7 };

const Mark = ({ kind, mark }: { readonly kind: string; readonly mark: typeof disc }) => (
  <svg aria-hidden="true" width={18} height={14}>
    <path class={`node ${kind}`} d={mark(centre, 5)} />
  </svg>
);

/** The legend text for each CSS class of edges. */
const edgeKinds = { walked: "current path", next: "outgoing step", before: "other incoming step" };

const Arrow = ({ kind }: { readonly kind: string }) => (
  <svg aria-hidden="true" width={26} height={14}>
    <path class={`edge ${kind}`} d="M0 7h16" />
    <path class={`arrowhead ${kind}`} d="M22 7l-7 3v-6z" />
  </svg>
);

/** Pages through the states of the fold that contains the selected state. */
function Pager({ explorer: { walker }, chart }: Props) {
  const [place, rank = 0] = [walker.place.value, walker.here.value?.rank];
  const band = place && chart.bands[place.band];
  if (!band)
    return (
      <span class="pager">
        {placesSoFar(walker).at(-1) === null && "The walk has left the states shown in the chart."}
      </span>
    );
  const size = band.counts[place.column] ?? 0;
  function choose(field: HTMLInputElement) {
    const wanted = Math.max(1, Math.min(size, Math.round(Number(field.value.replaceAll(",", ""))) || 1));
    walker.jump(() => place && { ...place, rank: wanted - 1 });
  }
  return (
    <span class="pager">
      <button type="button" aria-label="Previous state in this group" onClick={() => pageThrough(walker, -1)}>
        ‹
      </button>
      <input
        class="expression"
        inputMode="numeric"
        aria-label="State in this group"
        value={rank + 1}
        onChange={(event) => choose(event.currentTarget)}
      />
      <button type="button" aria-label="Next state in this group" onClick={() => pageThrough(walker, 1)}>
        ›
      </button>
      <span aria-live="polite">
        {`of ${counted(size, "state")} after ${distanceText(chart, place.column)}`}
        {chart.by !== "level" && [
          chart.by === "action" ? ", first reached by " : ", with the value ",
          <code>{band.name}</code>,
        ]}
      </span>
    </span>
  );
}

export function Legend({ explorer, chart }: Props) {
  const { walker, allSteps, isZoomed, shown } = explorer;
  const graph = shown.value === "graph" ? chart.graph : undefined;
  const violating = sum(chart.bands.flatMap(({ flawed }) => flawed));
  return (
    <div class="legend">
      <Pager explorer={explorer} chart={chart} />
      {graph && (
        <span>
          <Mark kind="initial" mark={disc} />
          start
        </span>
      )}
      {graph ? (
        Object.entries(edgeKinds).map(([kind, text]) => (
          <span>
            <Arrow kind={kind} />
            {text}
          </span>
        ))
      ) : (
        <span>
          <Mark kind="walked" mark={disc} />
          current path
        </span>
      )}
      {violating > 0 && (
        <button
          type="button"
          class="link"
          title="An invariant is violated or the state is deadlocked. A hollow mark means that a step from the state fails. Temporal properties are not marked."
          onClick={() => walker.jump(() => ({ flawedAfter: walker.place.value?.state ?? -1 }))}
        >
          <Mark kind="wrong-state" mark={diamond} />
          {violating.toLocaleString("en")} violating: go to next
        </button>
      )}
      {graph && (
        <>
          <label title="When off, only one shortest path to each state is drawn. All steps of the selected state are always drawn, including backward ones.">
            <input
              type="checkbox"
              checked={drawsAllSteps(explorer, graph)}
              onChange={(event) => (allSteps.value = event.currentTarget.checked)}
            />
            all forward steps
          </label>
          <label>
            <input
              type="checkbox"
              checked={isZoomed.value}
              onChange={(event) => (isZoomed.value = event.currentTarget.checked)}
            />
            zoom
          </label>
        </>
      )}
    </div>
  );
}
