/** The steps of a run: the command line's trace table as a listbox, overlaid with the sequence diagram. */
import { type Signal, useComputed, useSignal } from "@preact/signals";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { RunData, StepData } from "../../../output/view/run/index.ts";
import { characterWidth, keepInView, useExtent, useIsPhone, useWidth } from "../controls/screen.ts";
import { Marked } from "./components.tsx";
import { Diagram } from "./diagram/diagram.tsx";
import { maxLength } from "./diagram/lists.ts";
import { marks } from "./diagram/marks.ts";
import { changesHeading, fitted, headHeight, laneHeading, laneOf, measure, type Sheet } from "./diagram/sheet.ts";
import { firstLoopStep, lastStep, type Reader, stepAfter } from "./reader.ts";
import { useWatchedColumns, type WatchedColumn } from "./watch.tsx";

/**
 * Runs with at least this many steps render only the rows near the viewport, and re-render after each `stride` pixels
 * of scrolling.
 */
const virtualizationThreshold = 400;
const stride = 400;

const maxWatchedCharacters = 24;

const watchedText = (value: string | undefined): string | undefined =>
  value && fitted(value, maxWatchedCharacters).join("\n");

function stepByKey(key: string, run: RunData, step: number): number | undefined {
  if (["ArrowDown", "ArrowRight", "j"].includes(key)) return stepAfter(run, step);
  if (["ArrowUp", "ArrowLeft", "k"].includes(key)) return Math.max(0, step - 1);
  return { Home: 0, End: lastStep(run), PageUp: Math.max(0, step - 10), PageDown: Math.min(lastStep(run), step + 10) }[
    key
  ];
}

/**
 * Whether a key event is needed elsewhere, such as in an input field or a scrollable panel. Otherwise it moves between
 * steps.
 */
function isHandledElsewhere({ target, key, metaKey, ctrlKey, altKey, defaultPrevented }: KeyboardEvent): boolean {
  if (metaKey || ctrlKey || altKey || defaultPrevented || !(target instanceof Element)) return true;
  if (target.closest("input, select, textarea, dialog, .editor")) return true;
  if (!target.matches(".dock > section") || key.length === 1) return false;
  const scrolls = (pane: Element) =>
    /Left|Right/.test(key) ? pane.scrollWidth > pane.clientWidth : pane.scrollHeight > pane.clientHeight;
  return scrolls(target) || scrolls(target.parentElement!);
}

function useStepKeys(run: RunData, step: Signal<number>): void {
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent) => {
      const next = stepByKey(event.key, run, step.value);
      if (next === undefined || isHandledElsewhere(event)) return;
      event.preventDefault();
      step.value = next;
    };
    document.addEventListener("keydown", listener);
    return () => document.removeEventListener("keydown", listener);
  }, [run, step]);
}

/** The other cells of a row flow around this one. */
const lanesCell = ({ lanesAt }: Sheet) => ({ gridArea: `1 / ${lanesAt + 1}` });

interface RowProps {
  readonly index: number;
  readonly data: StepData;
  readonly sheet: Sheet;
  readonly watched?: readonly WatchedColumn[];
  readonly step: Signal<number>;
  readonly isPhone: boolean;
  readonly isOnLoop: boolean;
}

/** One step. It re-renders only when it is selected or deselected. */
function Row({ index, data, sheet, watched, step, isPhone, isOnLoop }: RowProps) {
  const isSelected = useComputed(() => step.value === index).value;
  const { top, height, cells } = sheet.rows[index]!;
  const titleOf = (lines: readonly string[], { name, characters }: Sheet["columns"][number]) =>
    name === changesHeading ? data.changes.join("\n") : maxLength(lines) > characters ? lines.join("\n") : undefined;
  const screenReaderText = [
    ...(isPhone ? [data.process, ...data.changes] : []),
    data.lane && `on the lane ${data.lane}`,
    ...data.messages,
    isOnLoop && "in the loop",
    data.fails && "fails",
  ];
  return (
    // biome-ignore lint/a11y: the listbox handles focus and keyboard input
    <div
      id={`step-${index}`}
      class={data.fails || data.violations ? "row failing" : "row"}
      role="option"
      aria-selected={isSelected}
      aria-posinset={index + 1}
      aria-setsize={sheet.rows.length}
      style={{ top: `${top}px`, height: `${height}px` }}
      onClick={() => (step.value = index)}
    >
      {cells.map((lines, column) => (
        <span title={titleOf(lines, sheet.columns[column]!)}>{lines.join("\n")}</span>
      ))}
      <span style={lanesCell(sheet)}>
        <span class="hidden">{screenReaderText.filter(Boolean).join(", ")}</span>
      </span>
      {watched?.map(({ expression, values }) => (
        <span key={expression} class="watched" title={values[index]}>
          <span class="hidden">{expression} = </span>
          <Marked now={watchedText(values[index]) ?? "–"} old={watchedText(values[index - 1])} />
        </span>
      ))}
    </div>
  );
}

function Head({
  sheet,
  watched,
  byzantine,
  onUnwatch,
}: Pick<RowProps, "sheet" | "watched"> & Pick<RunData, "byzantine"> & { onUnwatch(expression: string): void }) {
  return (
    <div class="row head">
      {sheet.columns.map(({ name }) => (
        <span key={name} aria-hidden="true">
          {name}
        </span>
      ))}
      <span aria-hidden="true" style={lanesCell(sheet)}>
        {[...sheet.lanes].map(([name, x]) => (
          <code
            key={name}
            title={name}
            class={byzantine?.includes(name) ? "by-fault" : undefined}
            style={{ left: `${x}px` }}
          >
            {laneHeading(name)}
          </code>
        ))}
      </span>
      {watched?.map(({ expression, error }) => (
        <button
          key={expression}
          type="button"
          class={error ? "watched bad" : "watched"}
          aria-label={`Stop watching ${expression}`}
          title={error?.message ?? `Stop watching ${expression}`}
          onClick={() => onUnwatch(expression)}
        >
          {expression}
        </button>
      ))}
    </div>
  );
}

export function Steps({ reader, run }: { readonly reader: Reader; readonly run: RunData }) {
  const pane = useRef<HTMLDivElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const [width, inView] = [useWidth(pane), useExtent(pane, "clientHeight")];
  const isPhone = useIsPhone();
  const columns = useWatchedColumns(reader);
  const watched = isPhone ? undefined : columns;
  const sheet = useMemo(() => {
    const characters = watched?.map(
      ({ expression, values }) => Math.min(maxWatchedCharacters, maxLength([expression.slice(0, 14), ...values])) + 1,
    );
    const watchedLines =
      watched &&
      run.steps.map((_, at) =>
        Math.max(...watched.map(({ values }) => fitted(values[at] ?? "", maxWatchedCharacters).length)),
      );
    return measure(run, { width, height: inView, ch: characterWidth(), isPhone, watched: characters, watchedLines });
  }, [run, width, inView, isPhone, watched]);
  const diagram = useMemo(() => marks(run, sheet), [run, sheet]);
  const step = reader.step.value;
  useStepKeys(run, reader.step);

  const scrolled = useSignal(0);
  const noteScroll = ({ scrollTop }: Element) => (scrolled.value = Math.floor(scrollTop / stride) * stride);
  // Open a lasso with its loop heading at the top, to show as much of the loop as possible.
  useLayoutEffect(() => {
    if (sheet.forever && step === firstLoopStep(run)) pane.current!.scrollTop = sheet.forever.top - headHeight - 28;
  }, [run, width > 0]);
  useLayoutEffect(() => {
    if (width === 0) return;
    const { y, height } = sheet.rows[step]!;
    // Scroll to the row's last line and then its first, which must not end up under the header.
    for (const part of [y + height - 28, y - headHeight])
      keepInView(pane.current!, sheet.lanes.get(laneOf(run.steps[step]!)), part);
    noteScroll(pane.current!);
  }, [step, sheet, inView]);
  const height = sheet.bottom + 12;
  const [top, bottom] =
    lastStep(run) < virtualizationThreshold
      ? [0, height]
      : [scrolled.value - stride, scrolled.value + inView + 2 * stride];
  const drawn = [...sheet.rows.entries()].filter(
    ([index, row]) => index === step || (row.top + row.height >= top && row.top <= bottom),
  );

  function unwatch(expression: string) {
    reader.watched.value = reader.watched.value.filter((other) => other !== expression);
    list.current?.focus({ preventScroll: true });
  }

  return (
    <div class="steps" ref={pane} onScroll={(event) => noteScroll(event.currentTarget)}>
      {width > 0 && (
        <div
          class="sheet"
          style={{ "--columns": `${sheet.widths.join("px ")}px`, width: `${sheet.width}px`, height: `${height}px` }}
        >
          <Head sheet={sheet} byzantine={run.byzantine} watched={watched} onUnwatch={unwatch} />
          <div
            ref={list}
            role="listbox"
            aria-label="Steps"
            aria-activedescendant={`step-${step}`}
            tabIndex={0}
            data-area
          >
            {drawn.map(([index]) => (
              <Row
                key={index}
                data={run.steps[index]!}
                step={reader.step}
                isOnLoop={index > (run.loop ?? Infinity)}
                {...{ index, sheet, watched, isPhone }}
              />
            ))}
          </div>
          {sheet.forever && (
            <p class="forever" style={{ top: `${sheet.forever.top}px` }}>
              {sheet.forever.text}
            </p>
          )}
          <svg aria-hidden="true" width={sheet.width} height={height}>
            <Diagram marks={diagram} width={sheet.width} top={top} bottom={bottom} focus={step} />
          </svg>
        </div>
      )}
    </div>
  );
}
