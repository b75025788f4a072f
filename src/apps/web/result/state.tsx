/** The left panel: the full state after the selected step, and that step's messages. */
import { type Signal, useSignal } from "@preact/signals";
import type { RunData } from "../../../output/view/run/index.ts";
import { useIsPhone } from "../controls/screen.ts";
import { Listed, LocationLink } from "./components.tsx";
import { lastStep, stepAfter } from "./reader.ts";
import { StateTables } from "./state-tables.tsx";

interface Props {
  readonly run: RunData;
  readonly step: Signal<number>;
  /** A hint that describes the keyboard shortcuts. */
  readonly keys?: string;
  readonly onTakeOver?: () => void;
}

export function StatePanel({ run, step, keys = "↑ ↓ step", onTakeOver }: Props) {
  const [at, last] = [step.value, lastStep(run)];
  const { label, process, action, statement, source, places, changes, messages, state, stateNote, fails } =
    run.steps[at]!;
  const numberOf = (index: number) => run.steps[index]?.number ?? index;
  const isPartway = numberOf(at + 1) === numberOf(at) && at < last;
  const name = label === undefined || run.steps[at]!.number ? `step ${numberOf(at)}` : label;
  const isLarge = useSignal(false);
  const isPhone = useIsPhone();
  const pending = run.operations.filter(({ begin, end = Infinity }) => begin <= at && at < end);
  // The effects of a failing step appear in no state, so list them separately.
  const listsChanges = fails || state.groups.length === 0;
  return (
    <section aria-label="State" aria-live="polite" tabIndex={0} data-area>
      <h2>
        <button type="button" aria-label="Step back" onClick={() => (step.value = Math.max(0, at - 1))}>
          ‹
        </button>
        <button type="button" aria-label="Step forward" onClick={() => (step.value = stepAfter(run, at))}>
          ›
        </button>
        {numberOf(at) === 0
          ? "start"
          : at === last && run.loop === undefined
            ? "end"
            : `${isPartway ? "during" : "after"} ${name}`}
        <span class="soft">{`${numberOf(at)} of ${numberOf(last)}`}</span>
        {onTakeOver && (
          <button type="button" class="link" onClick={onTakeOver}>
            Continue manually
          </button>
        )}
        <span class="soft keys" aria-hidden="true">
          {keys}
        </span>
        <button
          type="button"
          class="enlarge wide-only"
          aria-label="Enlarge the state panel"
          title="Enlarge the state panel"
          aria-pressed={isLarge.value}
          onClick={() => (isLarge.value = !isLarge.value)}
        >
          ↕
        </button>
      </h2>
      {statement !== undefined && (
        <p class="mono">
          <b>{process}</b> {source && <LocationLink place={places[0]}>{source}</LocationLink>} {statement}
        </p>
      )}
      {at > 0 && statement === undefined && (isPhone || listsChanges) && (
        <p class="mono">
          <b>{`${process} ${action}`}</b>
        </p>
      )}
      {stateNote && <p class="soft">{stateNote}</p>}
      <StateTables lanes={run.lanes} state={state} before={run.steps[at - 1]?.state} sample={run.steps[last]!.state} />
      <dl class={messages.length <= 3 && messages.join("").length <= 240 ? "pinned" : undefined}>
        <Listed name="messages" lines={messages} />
      </dl>
      <dl>
        <Listed name="changes" lines={listsChanges ? changes : []} />
        <Listed name="in flight" lines={state.inFlight} />
        <Listed name="pending" lines={pending.map(({ client, text }) => `${client} ${text}`)} />
      </dl>
    </section>
  );
}
