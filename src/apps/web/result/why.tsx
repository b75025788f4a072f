/**
 * The right panel: the formula and the values that it reads, the closing remarks of the counterexample, and the
 * selected step's guard, branches and alternatives.
 */
import { type Signal, useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { type RunData, valueLine } from "../../../output/view/run/index.ts";
import { useAnswer } from "./answer.ts";
import { BlockedTable, Listed, LocationLink, Marked, splitAnnotation } from "./components.tsx";
import { lastStep, type Reader } from "./reader.ts";

interface Props {
  readonly reader: Reader;
  readonly run: RunData;
}

function Alternatives({ reader, run }: Props) {
  const [step, oracle] = [reader.step.value, reader.oracle.value];
  const asked = useAnswer(() => oracle?.alternatives(step).catch((error: Error) => error), [oracle, step]);
  const found = run.steps[step]?.alternatives ?? asked;
  if (found instanceof Error) return <p class="soft">{found.message} Run the check again to continue.</p>;
  if (!found) return <p class="soft">{oracle ? "…" : "This report has no alternatives for this step."}</p>;
  return (
    <>
      <dl>
        <Listed
          name={run.steps[step]?.fails ? "possible" : step < lastStep(run) ? "instead" : "next"}
          lines={found.instead.length > 0 ? found.instead : ["no other step is enabled"]}
        />
      </dl>
      <BlockedTable blocked={found.blocked} />
    </>
  );
}

interface DecisionsProps extends Props {
  readonly isOpen: Signal<boolean>;
  onStep(step: number): void;
}

/** The guard of the selected step, and the branches that it took. */
function Decisions({ reader, run, isOpen, onStep }: DecisionsProps) {
  const [step, oracle] = [reader.step.value, reader.oracle.value];
  const asked = useAnswer(() => oracle?.decisions?.(step).catch((error: Error) => error), [oracle, step]);
  const found = run.steps[step]?.decisions ?? asked;
  return (
    <details class="decisions" open={isOpen.value} onToggle={(event) => (isOpen.value = event.currentTarget.open)}>
      <summary>why step {step} was allowed</summary>
      {found instanceof Error ? (
        <p class="soft">{found.message} Run the check again to continue.</p>
      ) : found?.length ? (
        <dl>
          {found.map(({ label, ...remark }) => (
            <Listed name={label} {...remark} onStep={onStep} />
          ))}
        </dl>
      ) : (
        <p class="soft">{found ? "It has no guard, and took no branch." : "…"}</p>
      )}
    </details>
  );
}

function Reads({ run, step }: { readonly run: RunData; readonly step: number }) {
  const { holds, values = [] } = run.steps[step]?.formula ?? {};
  if (holds === undefined && values.length === 0) return null;
  const before = new Map(run.steps[step - 1]?.formula?.values.map(({ name, value }) => [name, value]));
  return (
    <>
      <dt>here</dt>
      <dd>
        {holds !== undefined && (
          <p class={holds ? "good" : "bad"}>{holds ? "✓ the formula is true" : "✗ the formula is false"}</p>
        )}
        {values.map(({ name, value }) => (
          <p class="hanging">
            {name}
            {value !== undefined && [" = ", <Marked now={value} old={before.get(name)} />]}
          </p>
        ))}
      </dd>
    </>
  );
}

/** The command that reproduces the run. One click selects all of it, and its spaces are copied as they are. */
const Command = ({ text }: { readonly text: string }) => (
  <>
    <dt>again</dt>
    <dd>
      <p class="command">{text}</p>
    </dd>
  </>
);

/** Returns the values that the formula reads in the last state, formatted as in the text report. */
export const lastReads = ({ steps }: RunData): string[] => steps.at(-1)?.formula?.values.map(valueLine) ?? [];

/** Returns the counterexample's remarks, without the lines that repeat the formula or its values. */
export function furtherRemarks(run: RunData): RunData["remarks"] {
  const said = new Set([...lastReads(run), `¬(${run.formula?.text})`]);
  const isNew = (line: string) => !said.has(splitAnnotation(line)[0]!);
  return run.remarks.map((remark) =>
    remark.label === "why" ? { ...remark, lines: remark.lines.filter(isNew) } : remark,
  );
}

/** The lines that link to steps. They stay when a link is followed, so that the next one is at hand. */
const stepLinks = ({ remarks }: RunData): RunData["remarks"] =>
  remarks.flatMap(({ links }) => (links ? { label: "end", lines: links.map(({ line }) => line), links } : []));

/** These remarks come last, so that the cause is visible without scrolling. */
const backgroundLabels: ReadonlySet<string> = new Set(["loop", "fair", "cites", "again"]);

/** The remarks of a run of code keep their order, because `.dock.fitted` needs the final values to come last. */
const isBackground = (label: string, { layout }: RunData): boolean =>
  layout !== undefined || backgroundLabels.has(label);

export function Why({ reader, run }: Props) {
  const step = reader.step.value;
  const isOpen = useSignal(false);
  const { formula, blocked } = run;
  const isEnd = step === lastStep(run);
  const canAsk = run.steps.some(({ alternatives }) => alternatives ?? reader.oracle.value);
  const isStuck = isEnd && blocked.length > 0 && run.loop === undefined;
  const showsDecisions = useSignal(true);
  const panel = useRef<HTMLElement>(null);
  const linked = useSignal<number | undefined>(undefined);
  useLayoutEffect(() => {
    if (linked.value !== step) linked.value = undefined;
  }, [step]);
  /** Selects a step, and shows its explanation. The link that has the focus may disappear, so the panel takes it. */
  function follow(target: number): void {
    reader.step.value = linked.value = target;
    panel.current!.focus({ preventScroll: true });
    panel.current!.scrollTop = 0;
    panel.current!.scrollIntoView();
  }
  const decisions = step > 0 && (run.steps[step]?.decisions ?? reader.oracle.value?.decisions) && (
    <Decisions reader={reader} run={run} isOpen={showsDecisions} onStep={follow} />
  );
  // Where a run opens, at its end or in its loop, the cause of its outcome comes first. Elsewhere, or after a
  // link, the step does.
  const isOutcome =
    step !== linked.value && (isEnd || step > (run.loop ?? step)) && (run.remarks.length > 0 || blocked.length > 0);
  // Hide remarks about the last state at earlier steps, where they would seem to describe the selected one.
  const remarks =
    isEnd || run.loop !== undefined || (!formula && blocked.length === 0) ? furtherRemarks(run) : stepLinks(run);
  const onlyAsks = canAsk && !formula && !isStuck && remarks.length === 0;
  const title = isStuck ? "blocked" : onlyAsks ? "why not another step?" : (formula?.name ?? run.title);
  const entry = ({ label, ...remark }: RunData["remarks"][number]) =>
    label === "again" ? <Command text={remark.lines.join(" ")} /> : <Listed name={label} {...remark} onStep={follow} />;

  return (
    <section ref={panel} class="why" aria-label="Why" tabIndex={0} data-area>
      {!isOutcome && decisions}
      <h2>
        {title}
        {isStuck ? <span class="soft">no step is enabled</span> : <LocationLink place={formula?.place} />}
      </h2>
      {formula && <p class="mono">{formula.text}</p>}
      {run.loop !== undefined && blocked.length > 0 && (
        <p class="soft">blocked after step {lastStep(run)}: fair actions that are never taken again</p>
      )}
      {(isStuck || run.loop !== undefined) && blocked.length > 0 && <BlockedTable blocked={blocked} />}
      <dl>
        {remarks.filter(({ label }) => !isBackground(label, run)).map(entry)}
        <Reads run={run} step={step} />
        {remarks.filter(({ label }) => isBackground(label, run)).map(entry)}
      </dl>
      {onlyAsks && <Alternatives reader={reader} run={run} />}
      {isOutcome && decisions}
      {canAsk && !onlyAsks && !isStuck && (
        <details open={isOpen.value} onToggle={(event) => (isOpen.value = event.currentTarget.open)}>
          <summary>why not another step?</summary>
          {isOpen.value && <Alternatives reader={reader} run={run} />}
        </details>
      )}
    </section>
  );
}
