/** The result pane: the verdict, and below it the steps, the summary or the state space. */
import type { ComponentChildren } from "preact";
import type { LineRange, RunData } from "../../../output/view/run/index.ts";
import { Switch } from "../controls/buttons.tsx";
import { ShowLocation } from "./components.tsx";
import { lastStep, type Reader } from "./reader.ts";
import { StatePanel } from "./state.tsx";
import { Steps } from "./steps.tsx";
import { Summary } from "./summary.tsx";
import { Headline, Selectors } from "./verdict.tsx";
import { WatchField } from "./watch.tsx";
import { Why } from "./why.tsx";

interface Props {
  readonly reader: Reader;
  readonly onLocation?: (place: LineRange) => void;
  /** Replaces the verdict's second line. */
  readonly status?: ComponentChildren;
  /** Replaces the verdict, and must have its own `<h1>`. The content below stays visible but dimmed. */
  readonly notice?: ComponentChildren;
  /** Extra controls next to the verdict. */
  readonly tools?: ComponentChildren;
  /** The state-space view: a diagram and its `.dock`. */
  readonly states?: ComponentChildren;
  /** Called when the user wants to continue manually from the selected step. */
  readonly onTakeOver?: () => void;
  /** The summary's chart of states per search depth. */
  readonly levels?: ComponentChildren;
}

/**
 * In a scenario, the panel is about what the selected step violates, or else about the next violation. Where the
 * scenario fails for another reason, its last step has that reason too.
 */
function WhyAtStep({ reader, run }: { readonly reader: Reader; readonly run: RunData }) {
  const step = reader.step.value;
  const [first, ...others] = run.steps.find(({ violations }, at) => violations && at >= step)?.violations ?? [];
  if (!first) return <Why reader={reader} run={run} />;
  const remarks = [
    ...first.remarks,
    ...others.flatMap(({ title, place, remarks }) => [{ label: "also", lines: [title], place }, ...remarks]),
    ...(step === lastStep(run) ? run.remarks : []),
  ];
  const steps = first.steps.map(({ formula }, at) => ({ ...run.steps[at]!, formula }));
  return <Why reader={reader} run={{ ...first, steps, remarks }} />;
}

function Body({ reader, states, levels, onTakeOver }: Props) {
  const [result, run, view] = [reader.result.value, reader.run.value, reader.view.value];
  if (view === "states" && states) return states;
  if (view !== "steps" || !run) return result && <Summary reader={reader} result={result} levels={levels} />;
  if (run.steps.length === 0)
    return (
      <div class="dock whole">
        <Why reader={reader} run={run} />
      </div>
    );
  return (
    <>
      <Steps reader={reader} run={run} />
      <div class={run.layout === "statements" ? "dock fitted low" : run.layout === "calls" ? "dock fitted" : "dock"}>
        <StatePanel run={run} step={reader.step} onTakeOver={onTakeOver} />
        <WhyAtStep reader={reader} run={run} />
      </div>
    </>
  );
}

export function Result({ reader, onLocation, status, notice, tools, states, levels, onTakeOver }: Props) {
  const result = reader.result.value;
  const views = {
    ...(reader.run.value && { steps: "Steps" }),
    summary: "Summary",
    ...(states ? { states: "States" } : {}),
  };
  return (
    <ShowLocation.Provider value={onLocation}>
      <section class={notice ? "result stale" : "result"} aria-label="Result">
        <header class="verdict" data-area>
          <div class="said" aria-live="polite">
            {notice}
            {!result && status}
          </div>
          {result && <Headline reader={reader} result={result} status={status} />}
          {result && (
            <div class="tools">
              {tools}
              <Selectors reader={reader} result={result} />
              {reader.view.value === "steps" && <WatchField reader={reader} />}
              {Object.keys(views).length > 1 && (
                <div class="tabs">
                  <Switch chosen={reader.view} among={views} />
                </div>
              )}
            </div>
          )}
        </header>
        <Body reader={reader} states={states} levels={levels} onTakeOver={onTakeOver} />
      </section>
    </ShowLocation.Provider>
  );
}
