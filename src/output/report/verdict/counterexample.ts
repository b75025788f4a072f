/**
 * Formats a counterexample: the violated property and its location, why it is violated, a table of steps, and the final
 * state. The report fits in 80 columns, and uses more if available.
 */

import type { Span } from "../../../base/source/index.ts";
import type { BlockedAction, Explanation, FormattedTrace, Snapshot } from "../../../checker/counterexample/index.ts";
import { excerpt, formatLocation } from "../text/diagnostics.ts";
import { plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { screenLines } from "../text/step-table.ts";
import { type Line, labelled, table } from "../text/table.ts";
import { displayWidth, wrap } from "../text/width.ts";
import { briefExplanation } from "./brief.ts";
import type { CounterexampleOptions } from "./counterexample-options.ts";
import { modelSteps } from "./model-steps.ts";
import { extentText, lineName, type Remark, remarkGroupsOf } from "./remarks.ts";

export function formatCounterexample(whole: Explanation, options: CounterexampleOptions): string {
  const { paint, width, trace, from } = options;
  const explanation = trace.full ? whole : briefExplanation(whole);
  const { formattedTrace: story, blocked, lasso } = explanation;
  const { cause, others } = remarkGroupsOf(explanation, options.path, trace.full);
  const linesOf = (remarks: readonly Remark[]): readonly string[] =>
    remarks.flatMap((remark, at) => (remark.link ? writeLines(remarks, at, options) : remarkLines(remark, options)));
  const steps = story && (from ? startLines(story, from, options) : stepLines(story, options));
  return [
    ...heading(explanation, options),
    ...explanation.cites.flatMap(({ texts }) => labelled("cites", texts.join(" · "), width, paint.faint)),
    ...(blocked.length > 0 && !lasso ? blockedLines(blocked, "no action is enabled:", options) : []),
    ...linesOf(cause),
    ...(steps ?? []),
    ...(story && !from ? endLines(story.final, explanation.relevantState, steps!.length, options) : []),
    ...(blocked.length > 0 && lasso ? blockedFairLines(blocked, options) : []),
    ...linesOf(others),
  ].join("\n");
}

/** Renders a trace that starts in a state other than an initial one. */
export function startLines(story: FormattedTrace, from: Snapshot, options: CounterexampleOptions): readonly string[] {
  const rows = story.rows.filter(({ number }) => number > 0);
  return [
    ...labelledStateLines("state", from, options),
    ...(rows.length > 0 ? stepLines({ ...story, rows }, options) : []),
  ];
}

function heading(explanation: Explanation, { paint, width, shortest, path }: CounterexampleOptions): readonly string[] {
  const extent = explanation.steps === undefined ? [] : [extentText(explanation, shortest)];
  const where = [explanation.span === undefined ? path : shortLocation(explanation.span)];
  const title = `${explanation.isWitness ? "✓" : "✗"} ${explanation.title}`;
  const paintTitle = explanation.isWitness ? paint.good : paint.bad;
  const parts = [title, ...extent, ...where];
  const color = (part: string, index: number) => (index === 0 ? paintTitle(part) : paint.faint(part));
  if (displayWidth(parts.join("    ")) <= width) return [parts.map(color).join("    ")];
  return [
    ...wrap(title, width, "  ").map((line) => paintTitle(line)),
    ...wrap([...extent, ...where].join("    "), width - 2).map((line) => `  ${paint.faint(line)}`),
  ];
}

const shortLocation = (span: Span) => formatLocation(span).replace(/:\d+$/, "");

/** Renders the selected steps, as a table or as paragraphs. */
function stepLines(story: FormattedTrace, options: CounterexampleOptions): readonly string[] {
  const { paint, trace } = options;
  if (story.rows.length === 0) return [`  ${paint.faint("the initial state")}`];
  const shown = story.rows.filter(
    (row) => row.number >= (trace.first ?? 0) && row.number <= (trace.last ?? Number.POSITIVE_INFINITY),
  );
  const { header, steps } = modelSteps(story.rows, shown, options);
  const skipped = (rows: number) => (rows > 0 ? [`  ${paint.faint(`… ${plural(rows, "step")} not shown`)}`] : []);
  const before = story.rows.filter((row) => row.number < (trace.first ?? 0)).length;
  return [
    ...header,
    ...skipped(before),
    ...shown.flatMap((row, index) => [
      ...(row.number - 1 === story.loop ? [loopMark(paint)] : []),
      ...steps[index]!,
      ...(trace.full ? stateLines(row.state, options, 6).map((text) => paint.faint(text)) : []),
    ]),
    ...skipped(story.rows.length - before - shown.length),
  ];
}

const loopMark = (paint: Paint): string => `  ${paint.warning("↻ the following steps repeat forever:")}`;

/** Renders the last state. If it is large and the report is long, only its `relevant` part is shown. */
function endLines(
  state: Snapshot,
  relevant: Snapshot | undefined,
  linesAbove: number,
  options: CounterexampleOptions,
): readonly string[] {
  const { paint, width, trace } = options;
  const whole = labelledStateLines("end", state, options);
  if (!relevant || trace.full || linesAbove + whole.length <= screenLines) return whole;
  const note = labelled("", "… and variables that the formula does not read (see --trace full)", width, paint.faint);
  const part = [...labelledStateLines("end", relevant, options), ...note.map((line) => paint.faint(line))];
  return part.length <= whole.length - minLinesSaved ? part : whole;
}

const minLinesSaved = 4;

/** Renders a state, including in-flight messages. */
function labelledStateLines(label: string, state: Snapshot, options: CounterexampleOptions): readonly string[] {
  const lines = stateLines(state, options, 9);
  const first = lines[0];
  if (first === undefined) return [];
  return [`  ${options.paint.faint(label.padEnd(7))}${first.slice(9)}`, ...lines.slice(1)];
}

function stateLines(state: Snapshot, { width, paint }: CounterexampleOptions, indent: number): readonly string[] {
  const groups = state.groups.map(
    (group): Line => [{ pieces: [group.owner === "" ? "model" : group.owner] }, { pieces: group.values }],
  );
  const flight: Line[] =
    state.inFlight.length === 0 ? [] : [[{ pieces: ["in flight"] }, { pieces: state.inFlight, paint: paint.message }]];
  return table([...groups, ...flight], width, " ".repeat(indent));
}

/** Fills lines with adjacent remarks about the steps that wrote values. All are rendered with the first. */
function writeLines(all: readonly Remark[], at: number, { width }: CounterexampleOptions): readonly string[] {
  if (all[at - 1]?.link) return [];
  const end = all.findIndex(({ link }, index) => index > at && !link);
  const pieces = all.slice(at, end < 0 ? undefined : end).map(({ text }) => text);
  return table([[{ pieces }]], width, " ".repeat(9));
}

function remarkLines(remark: Remark, { width, paint }: CounterexampleOptions): readonly string[] {
  const { label, text, aside, style, quoted, values = [], states = [] } = remark;
  const labelledLines = (name: string, words: string) => labelled(name, words, width, paint[style]);
  const whole = aside === undefined ? text : `${text}   ${aside}`;
  const indent = " ".repeat(9);
  const rows = states.map(
    (row, at): Line => row.map((pieces) => (at === 0 ? { pieces, paint: paint.faint } : { pieces })),
  );
  return [
    // If the aside does not fit next to the formula, put it on its own line, so that a location is never split.
    ...(aside && displayWidth(whole) > width - 9
      ? [...labelledLines(label, text), ...labelledLines("", aside)]
      : labelledLines(label, whole)),
    ...(quoted ? excerpt(quoted, paint, width - 7, paint.bad).map((line) => `       ${line}`) : []),
    ...(values.length > 0 ? table([[{ pieces: values }]], width, indent) : []),
    ...(rows.length > 0 ? table(rows, width, indent) : []),
  ];
}

const maxFairActions = 12;

function blockedFairLines(actions: readonly BlockedAction[], options: CounterexampleOptions): readonly string[] {
  const isWhole = options.trace.full || options.verbose;
  const shown = isWhole ? actions : actions.filter(({ isUninvolved }) => !isUninvolved).slice(0, maxFairActions);
  const more = `… ${shown.length > 0 ? "and " : ""}${actions.length - shown.length} more (see --verbose)`;
  return [
    ...blockedLines(shown, "fair actions that are never taken again:", options),
    ...(shown.length < actions.length ? [`    ${options.paint.faint(more)}`] : []),
  ];
}

/** Renders each action with the condition that blocks it, in declaration order. */
export function blockedLines(
  actions: readonly BlockedAction[],
  caption: string,
  { width, paint, path }: CounterexampleOptions,
): readonly string[] {
  const rows = actions.map((item): Line => {
    const where = lineName(item.span, path);
    return [
      { pieces: [item.processes.length === 0 ? "–" : item.processes.join(", ")] },
      { pieces: [item.action], paint: paint.strong },
      { pieces: [item.reason, ...item.values], stacked: true },
      { pieces: [where], paint: paint.faint },
    ];
  });
  return [`  ${paint.strong("blocked")}  ${paint.faint(caption)}`, ...table(rows, width, "    ")];
}
