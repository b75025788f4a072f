/** The navigation state of the result pane: the selected result, run and step. */
import { batch, computed, signal } from "@preact/signals";
import type { Alternatives, RemarkData, ResultData, RunData, WatchedData } from "../../../output/view/run/index.ts";

/** Answers queries about a run by evaluating its model. */
interface RunEvaluator {
  watch(expression: string): Promise<WatchedData>;
  alternatives(step: number): Promise<Alternatives>;
  decisions?(step: number): Promise<readonly RemarkData[]>;
}

type View = "steps" | "summary" | "states";
export type Reader = ReturnType<typeof createReader>;

interface Shown {
  readonly results: readonly ResultData[];
  /** Looks up the oracle by the indexes of a run and its result. */
  readonly oracleOf?: (run: number, result: number) => RunEvaluator;
}

export const lastStep = (run: RunData | undefined): number => Math.max(0, (run?.steps.length ?? 0) - 1);

/** Returns the next step. In a lasso, the last step is followed by the first step of the loop. */
export const stepAfter = (run: RunData, step: number): number =>
  Math.min(lastStep(run), (step === lastStep(run) ? (run.loop ?? step) : step) + 1);

/** Undefined unless the run is a lasso whose loop has steps. */
export const firstLoopStep = (run: RunData | undefined): number | undefined =>
  run?.loop !== undefined && run.loop < lastStep(run) ? run.loop + 1 : undefined;

const isFinding = (run: RunData): boolean => run.kind === "finding" || run.tone === "bad";

/**
 * Start on the steps if there is a violation. If there are only witnesses, start on the summary, which shows the bounds
 * of the verdict. So does a fixed model, whose scenario of the bug now fails.
 */
const firstView = (result: ResultData | undefined): View =>
  !result?.fixed && result?.runs.some((run) => isFinding(run) || result.asked.length === 0) ? "steps" : "summary";

const indexOrFirst = <Item>(items: readonly Item[], ...tests: ((item: Item) => boolean)[]): number =>
  tests.map((test) => items.findIndex(test)).find((index) => index >= 0) ?? 0;

export function createReader() {
  const shown = signal<Shown>({ results: [] });
  const chosen = signal({ result: 0, run: 0 });
  const step = signal(0);
  const view = signal<View>("steps");
  const results = computed(() => shown.value.results);
  const result = computed(() => results.value[chosen.value.result]);
  const run = computed(() => result.value?.runs[chosen.value.run]);

  /** Opens a run at its end or its first violation, a lasso at the start of its loop, and a result without `runIndex` at its first finding. */
  const open = (resultIndex: number, runIndex?: number): void =>
    batch(() => {
      const opened = results.value[resultIndex];
      chosen.value = { result: resultIndex, run: runIndex ?? indexOrFirst(opened?.runs ?? [], isFinding) };
      const failing = run.value?.steps.findLastIndex(({ fails }) => fails) ?? -1;
      const violating = run.value?.remarks.length === 0 ? run.value.steps.findIndex((one) => one.violations) : -1;
      step.value =
        failing >= 0 ? failing : violating >= 0 ? violating : (firstLoopStep(run.value) ?? lastStep(run.value));
      view.value = runIndex === undefined ? firstView(opened) : "steps";
    });

  const row = (at: number): string => {
    const { process, action } = run.value?.steps[at] ?? {};
    return `${process} ${action}`;
  };

  /** Replaces the results atomically, and keeps the selection if it still exists. */
  const show = (next: readonly ResultData[], oracleOf?: Shown["oracleOf"]): void =>
    batch(() => {
      const old = { result: result.value, run: run.value, step: step.value, row: row(step.value), view: view.value };
      shown.value = { results: next, oracleOf };
      const index = indexOrFirst(
        next,
        ({ tone }) => tone === "bad",
        ({ name }) => name === old.result?.name,
      );
      open(index);
      const same = result.value?.runs.findIndex(({ title }) => title === old.run?.title) ?? -1;
      if (same >= 0 && view.value === firstView(old.result)) {
        open(index, same);
        view.value = old.view;
        if (row(old.step) === old.row) step.value = old.step;
      }
      if (old.view === "states" && next.length > 0) view.value = old.view;
    });

  /**
   * The selection as text: `7` or `summary`. Unless the first run of the first result is selected, their 1-based
   * numbers come first: `1.2.7`.
   */
  const address = computed(() => {
    const { result, run } = chosen.value;
    return `${result + run > 0 ? `${result + 1}.${run + 1}.` : ""}${view.value === "steps" ? step.value : view.value}`;
  });

  /** Selects the position that an address describes. An invalid address is ignored. */
  function goTo(text: string): void {
    const [, resultNumber = 1, runNumber = 1, position] = /^(?:(\d+)\.(\d+)\.)?(\d+|summary|states)$/.exec(text) ?? [];
    const [resultIndex, runIndex] = [Number(resultNumber) - 1, Number(runNumber) - 1];
    const target = results.value[resultIndex];
    if (!position || !target) return;
    batch(() => {
      open(resultIndex, target.runs[runIndex] && runIndex);
      if (position === "summary" || position === "states") view.value = position;
      else step.value = Math.min(Number(position), lastStep(run.value));
    });
  }

  return {
    results,
    result,
    run,
    step,
    view,
    address,
    oracle: computed(() => shown.value.oracleOf?.(chosen.value.run, chosen.value.result)),
    /** The watched expressions, each of which has a column. They persist across results. */
    watched: signal<readonly string[]>([]),
    open,
    show,
    goTo,
  };
}
