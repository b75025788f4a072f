/** What the view of states remembers, from one result to the next: the chart, the walk, and how they are shown. */
import { batch, computed, signal } from "@preact/signals";
import type { Reader } from "../result/reader.ts";
import { RemoteSpace, type SpaceConnection } from "./remote.ts";
import { Surveyor } from "./surveyor.ts";
import { HandWalker } from "./walker.ts";

export type SpaceExplorer = ReturnType<typeof createExplorer>;

/** Legs of a route. An address may be a stranger's, and each leg costs an expansion. */
const longestInAddress = 2000;

/** `results`: the reader of the checker's results. */
export function createExplorer(results: Reader) {
  const remote = new RemoteSpace();
  const surveyor = new Surveyor(remote);
  const walker = new HandWalker(remote, results);
  const wanted = signal<"graph" | "folds" | "walk">("graph");
  let model: string | undefined;
  /** Of this connection. */
  let secondsGiven = 0;
  let isWalking = false;

  async function positionInRun() {
    const { result, run, step } = results;
    const route = await remote.ask("routeOfRun", result.value?.runs.indexOf(run.value!) ?? -1);
    return { route, step: step.value };
  }

  // The walk has other places in another chart.
  surveyor.chart.subscribe(() => isWalking && walker.put(() => walker.position));

  return {
    remote,
    surveyor,
    walker,
    results,
    reader: walker.reader,
    wanted,
    shown: computed(() => (wanted.value === "graph" && !surveyor.chart.value?.graph ? "folds" : wanted.value)),
    /** Of the graph; unless somebody has said, all steps are drawn where there are few. */
    allSteps: signal<boolean>(),
    isZoomed: signal(false),

    /** After `results.show`. What is drawn of the same model stays until there is something new. */
    connect(connection: SpaceConnection | undefined): void {
      const result = results.result.peek();
      const next = connection && `${result?.path} ${result?.name}`;
      secondsGiven = 0;
      isWalking = false;
      batch(() => {
        remote.connection.value = connection;
        remote.failure.value = undefined;
        if (next === model) return;
        for (const each of [surveyor.chart, surveyor.mistake, walker.walk, walker.here]) each.value = undefined;
        surveyor.by.value = "level";
        walker.history.value = [];
        walker.reader.show([]);
      });
      model = next;
    },

    /** `walk-2-0.3.1.1`: the tab, the step in focus, and the ordinals of the route. */
    address: computed(() => {
      const route = results.view.value === "states" && walker.walk.value?.route;
      return route
        ? `${wanted.value}-${walker.reader.step.value}-${route
            .slice(0, longestInAddress)
            .map(({ ordinal }) => ordinal)
            .join(".")}`
        : undefined;
    }),

    /** After `connect`. It goes as far as the address leads. */
    goTo(address: string): void {
      const [, tab, step, ordinals] = /^(graph|folds|walk)-(\d+)-([\d.]+)$/.exec(address) ?? [];
      if (!ordinals) return;
      const route = ordinals.split(".", longestInAddress).map((ordinal) => ({ ordinal: Number(ordinal) }));
      isWalking = true;
      wanted.value = tab as typeof wanted.value;
      walker.history.value = [{ route: [], step: 0 }];
      walker.put(() => ({ route, step: Number(step) }));
    },

    /** Sees to it that the search has had so much time. */
    search(seconds: number): void {
      if (seconds <= secondsGiven) return;
      secondsGiven = seconds;
      surveyor.search(seconds);
    },

    /** One's own walk is taken again; else it begins as the counterexample, or at the start. */
    walk(): void {
      if (isWalking) return;
      isWalking = true;
      walker.put(() => {
        if (walker.history.value.length > 0) return walker.position;
        return results.run.value?.tone === "bad" ? positionInRun() : { route: [] };
      });
    },

    /** From the step in focus of the run that is being read. */
    takeOver(): void {
      isWalking = true;
      walker.move(positionInRun);
      wanted.value = "walk";
      results.view.value = "states";
      requestAnimationFrame(() => document.querySelector<HTMLElement>(".offers")?.focus());
    },
  };
}
