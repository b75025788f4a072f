/**
 * Formats a counterexample: the violated property and its location, a table of steps, the final state, why that state
 * is a violation, and the command to reproduce it. The report fits in 80 columns, and uses more if available.
 */

import type { Span } from "../../../base/source/index.ts";
import type {
  BlockedAction,
  Explanation,
  FormattedTrace,
  Row,
  Snapshot,
} from "../../../checker/counterexample/index.ts";
import { excerpt, formatLocation } from "../text/diagnostics.ts";
import { plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { againLines, type Cell, columnWidths, type Line, labelled, rowLines, table } from "../text/table.ts";
import { displayWidth, wrap } from "../text/width.ts";
import type { CounterexampleOptions } from "./counterexample-options.ts";
import { packedSteps, prefersParagraphs, type StepLayout, screenLines } from "./packed-steps.ts";
import { extentText, lineName, type Remark, remarksOf } from "./remarks.ts";

export function formatCounterexample(explanation: Explanation, options: CounterexampleOptions): string {
  const { paint, width } = options;
  const lines: string[] = [...heading(explanation, options)];
  for (const citation of explanation.cites)
    lines.push(...labelled("cites", citation.texts.join(" · "), width, paint.faint));
  const story = explanation.formattedTrace;
  if (story && options.from) lines.push(...startLines(story, options.from, options));
  else if (story) {
    const steps = stepLines(story, options);
    lines.push(...steps, ...endLines(story.final, explanation.relevantState, steps.length, options));
  }
  if (explanation.blocked.length > 0)
    lines.push(...blockedLines(explanation.blocked, "no action is enabled:", options));
  lines.push(...remarksOf(explanation, options.path).flatMap((remark) => remarkLines(remark, options)));
  lines.push(...againLines(options.again, paint));
  return lines.join("\n");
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
  const height = ({ steps }: StepLayout) => steps.flat().length;
  const inColumns = tabulatedSteps(story, shown, options);
  const packed = trace.full ? undefined : packedSteps(shown, options);
  const { header, steps } = packed && prefersParagraphs(height(inColumns), height(packed)) ? packed : inColumns;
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

/**
 * Lays out steps in columns. On narrow terminals, long messages go under the changes instead of in their own column.
 */
function tabulatedSteps(
  story: FormattedTrace,
  shown: readonly Row[],
  { paint, width }: CounterexampleOptions,
): StepLayout {
  const withMessages = story.rows.some((row) => row.messages.length > 0);
  const longest = Math.max(
    0,
    ...story.rows.flatMap((row) => row.messages.map((message) => displayWidth(message.text))),
  );
  const withHistory = story.rows.some((row) => row.history?.length);
  const hasMessageColumn = withMessages && (withHistory ? width >= 140 : width >= 110 || longest <= 26);
  const faint = (text: string): Cell => ({ pieces: [text], paint: paint.faint });
  const header: Line = [
    faint("#"),
    faint("process"),
    faint("action"),
    ...(withHistory ? [faint("history")] : []),
    faint(hasMessageColumn || !withMessages ? "what changed" : "what changed, messages"),
    ...(hasMessageColumn ? [faint("messages")] : []),
  ];
  const line = (row: Row): Line => {
    const changes = row.changes.length === 0 && row.messages.length === 0 ? ["–"] : row.changes;
    const messages = row.messages.map((message) => message.text);
    const start: Line = [
      { pieces: [String(row.number)], paint: paint.faint },
      { pieces: [row.process] },
      { pieces: [row.action], paint: paint.strong, maxWidth: width < 110 ? narrowLabelWidth(row.action) : 60 },
      ...(withHistory ? [{ pieces: row.history ?? [], stacked: true, maxWidth: width < 110 ? 20 : 40 }] : []),
    ];
    return hasMessageColumn
      ? [...start, { pieces: changes }, { pieces: messages, stacked: true, paint: paint.message }]
      : [...start, { pieces: changes }];
  };
  const lines = shown.map(line);
  const available = width - 2;
  // Messages that go under the changes count towards the width of that column.
  const measured = hasMessageColumn ? lines : lines.map((cells, index) => stackedWidth(cells, shown[index]));
  const widths = columnWidths([header, ...measured], available);
  const last = widths.length - 1;
  const offset = widths.slice(0, last).reduce((sum, item) => sum + item + 2, 2);
  const steps = shown.map((row, index) => {
    const cells = lines[index] ?? [];
    const own =
      row.changes.length === 0 && row.messages.length > 0 && !hasMessageColumn
        ? []
        : rowLines(cells, widths).map((text) => `  ${text}`);
    const messages = hasMessageColumn
      ? []
      : row.messages.flatMap((message) => wrap(message.text, Math.max(20, width - offset), "  "));
    if (own.length === 0) {
      // The step changed nothing, so its first message goes on the row's first line.
      const head = rowLines([...cells.slice(0, last), { pieces: messages.slice(0, 1), paint: paint.message }], widths);
      own.push(...head.map((text) => `  ${text}`));
      messages.shift();
    }
    return [...own, ...messages.map((text) => `${" ".repeat(offset)}${paint.message(text)}`)];
  });
  return { header: rowLines(header, widths).map((text) => `  ${text}`), steps };
}

/** On a narrow terminal a step's label wraps at 22 columns, but it may take 32 so that a word such as `timeout(job1)` stays whole. */
const narrowLabelWidth = (label: string): number =>
  Math.min(32, Math.max(22, ...label.split(" ").map((word, at) => displayWidth(word) + (at > 0 ? 2 : 0))));

const loopMark = (paint: Paint): string => `  ${paint.warning("↻ the following steps repeat forever:")}`;

function stackedWidth(cells: Line, row: Row | undefined): Line {
  const changes = cells.at(-1)?.pieces ?? [];
  const messages = row?.messages.map((message) => message.text) ?? [];
  const longest = [changes.join(" · "), ...messages].reduce((a, b) => (displayWidth(b) > displayWidth(a) ? b : a), "");
  return [...cells.slice(0, -1), { pieces: [longest] }];
}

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
