/**
 * The state of the state-space view, which persists across results: the chart, the manual walk, and the display
 * settings.
 */
import { batch, computed, signal } from "@preact/signals";
import type { Reader } from "../result/reader.ts";
import { ChartBuilder } from "./chart-builder.ts";
import { RemoteSpace, type SpaceConnection } from "./remote.ts";
import { ManualWalk } from "./walker.ts";

export type SpaceExplorer = ReturnType<typeof createExplorer>;

/**
 * The maximum number of steps in a route from a URL. The URL may be untrusted, and each step costs one state expansion.
 */
const maxRouteLength = 2000;

/** `results` is the navigation state of the checker's results. */
export function createExplorer(results: Reader) {
  const remote = new RemoteSpace();
  const surveyor = new ChartBuilder(remote);
  const walker = new ManualWalk(remote, results);
  const wanted = signal<"graph" | "folds" | "walk">("graph");
  let model: string | undefined;
  /** The search time granted on this connection. */
  let secondsGiven = 0;
  let isWalking = false;

  async function positionInRun() {
    const { result, run, step } = results;
    const route = await remote.ask("routeOfRun", result.value?.runs.indexOf(run.value!) ?? -1);
    return { route, step: step.value };
  }

  // The walk's positions must be recomputed when the chart changes.
  surveyor.chart.subscribe(() => isWalking && walker.put(() => walker.position));

  return {
    remote,
    surveyor,
    walker,
    results,
    reader: walker.reader,
    wanted,
    shown: computed(() => (wanted.value === "graph" && !surveyor.chart.value?.graph ? "folds" : wanted.value)),
    /** Whether the graph shows all edges. If the user has not chosen, it does when there are few. */
    allSteps: signal<boolean>(),
    isZoomed: signal(false),

    /** Call after `results.show`. For the same model, the old chart stays visible until the new one is ready. */
    connect(connection: SpaceConnection | undefined): void {
      const result = results.result.peek();
      const next = connection && `${result?.path} ${result?.name}`;
      secondsGiven = 0;
      isWalking = false;
      batch(() => {
        remote.connection.value = connection;
        remote.failure.value = undefined;
        if (next === model) return;
        for (const each of [surveyor.chart, surveyor.error, walker.walk, walker.here]) each.value = undefined;
        surveyor.by.value = "level";
        walker.history.value = [];
        walker.reader.show([]);
      });
      model = next;
    },

    /**
     * The position as text, such as `walk-2-0.3.1.1`: the tab, the selected step, and the ordinals of the route's
     * steps.
     */
    address: computed(() => {
      const route = results.view.value === "states" && walker.walk.value?.route;
      return route
        ? `${wanted.value}-${walker.reader.step.value}-${route
            .slice(0, maxRouteLength)
            .map(({ ordinal }) => ordinal)
            .join(".")}`
        : undefined;
    }),

    /** Call after `connect`. Follows the address as far as it is valid. */
    goTo(address: string): void {
      const [, tab, step, ordinals] = /^(graph|folds|walk)-(\d+)-([\d.]+)$/.exec(address) ?? [];
      if (!ordinals) return;
      const route = ordinals.split(".", maxRouteLength).map((ordinal) => ({ ordinal: Number(ordinal) }));
      isWalking = true;
      wanted.value = tab as typeof wanted.value;
      walker.history.value = [{ route: [], step: 0 }];
      walker.put(() => ({ route, step: Number(step) }));
    },

    /** Ensures that the search has been given at least this much time. */
    search(seconds: number): void {
      if (seconds <= secondsGiven) return;
      secondsGiven = seconds;
      surveyor.search(seconds);
    },

    /** Starts the walk: the user's previous walk if there is one, else the counterexample, else the initial state. */
    walk(): void {
      if (isWalking) return;
      isWalking = true;
      walker.put(() => {
        if (walker.history.value.length > 0) return walker.position;
        return results.run.value?.tone === "bad" ? positionInRun() : { route: [] };
      });
    },

    /** Continues manually from the selected step of the current run. */
    takeOver(): void {
      isWalking = true;
      walker.move(positionInRun);
      wanted.value = "walk";
      results.view.value = "states";
      requestAnimationFrame(() => document.querySelector<HTMLElement>(".offers")?.focus());
    },
  };
}
