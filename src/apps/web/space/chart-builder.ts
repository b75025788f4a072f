/**
 * Searches and groups states in time slices, and produces a chart of all states or of those found within the time
 * limit.
 */
import { signal } from "@preact/signals";
import type { DiagnosticData } from "../../../output/view/run/index.ts";
import type { Chart, Grouping } from "../../../output/view/space/index.ts";
import { counted } from "./layout.ts";
import type { RemoteSpace } from "./remote.ts";

/** Work that takes fewer milliseconds than this shows no progress. */
const progressDelayMs = 300;

export class ChartBuilder {
  readonly chart = signal<Chart>();
  /** The requested grouping. If it fails, the chart is grouped by level. */
  readonly by = signal<Grouping>("level");
  readonly error = signal<DiagnosticData>();
  readonly progress = signal<string>();
  readonly #remote: RemoteSpace;
  #work: { isStopped: boolean } | undefined;
  #searchesUntil = 0;

  constructor(remote: RemoteSpace) {
    this.#remote = remote;
  }

  search(seconds: number): void {
    this.#searchesUntil = performance.now() + seconds * 1000;
    this.group(this.by.peek());
  }

  group(by: Grouping): void {
    const work = { isStopped: false };
    this.by.value = by;
    this.#work = work;
    this.#draw(by, work)
      .catch(this.#remote.report)
      .finally(() => {
        if (this.#work === work) this.progress.value = undefined;
      });
  }

  stop(): void {
    if (this.#searchesUntil > 0) this.#searchesUntil = 0;
    else if (this.#work) this.#work.isStopped = true;
    this.#remote.hurry();
  }

  async #draw(by: Grouping, work: { readonly isStopped: boolean }): Promise<void> {
    const { ask } = this.#remote;
    const started = performance.now();
    const showProgress = (phase: string, states: number) => {
      if (performance.now() - started > progressDelayMs) this.progress.value = `${phase} · ${counted(states, "state")}`;
    };
    while (this.#searchesUntil > 0) {
      const { states, end } = await ask("search");
      if (this.#work !== work) return;
      if (end || performance.now() > this.#searchesUntil) this.#searchesUntil = 0;
      else showProgress("searching", states);
    }
    for (let error: DiagnosticData | undefined; ; ) {
      const answer = await ask("chart", error ? "level" : by);
      if (this.#work !== work) return;
      if ("bands" in answer) {
        this.chart.value = answer;
        this.error.value = error;
        return;
      }
      if ("error" in answer) error = answer.error;
      else if (work.isStopped)
        error = { message: "grouping was stopped", hint: "press Enter in the field to continue" };
      else showProgress("grouping", answer.grouped);
    }
  }
}
