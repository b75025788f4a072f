/**
 * Lays out the verdict of every command. A failure opens with its cause and its steps, and closes with the cause and the
 * command that repeats it, since a CI log may show only its last lines.
 */
import { printable } from "../text/escape.ts";
import { factLines, packLines } from "../text/lists.ts";
import { createPaint, type Paint } from "../text/paint.ts";
import { displayWidth, pad, wrap } from "../text/width.ts";
import type { NextStep, VerdictSummary } from "./summary.ts";

export interface TextStyle {
  readonly paint: Paint;
  readonly width: number;
}

/** The style of the text in a report file, such as JUnit's. */
export const fileStyle: TextStyle = { paint: createPaint(false), width: 100 };

/** What a verdict shows besides its summary. Each item is text that has been laid out. */
export interface Evidence {
  /** Counterexamples and witnesses, each with a heading. They come first. */
  readonly traces?: readonly string[];
  /** What explains the headline and has no heading, such as the event that a model cannot explain. */
  readonly details?: readonly string[];
  /** Warnings, advice and notes. */
  readonly messages?: readonly string[];
}

export const verdictLabels = {
  checked: "checked",
  within: "within",
  sampled: "sampled",
  leftOut: "left out",
  next: "next",
} as const;

/** The columns before the text of a row: the indent and the label. */
const margin = 12;

export const markOf = (tone: VerdictSummary["tone"], paint: Paint): string =>
  ({ good: paint.good("✓"), bad: paint.bad("✗"), open: paint.warning("?") })[tone];

/** All lines but those of `closingLines`. */
export function bodyLines(summary: VerdictSummary, evidence: Evidence, style: TextStyle): readonly string[] {
  const { traces = [], details = [], messages = [] } = evidence;
  const shown = traces.length > 0 ? [traces.join("\n\n")] : [];
  const title = titleLines(summary, summary.headline, style);
  const rest = [...details, ...scopeLines(summary, style)];
  if (summary.cause && shown.length > 0) return [...shown, ...rest, ...figureLines(summary, style), ...messages];
  if (summary.cause) return [...title, ...rest, ...messages];
  return [...shown.map((text) => `${text}\n`), ...title, ...rest, ...nextLines(summary.next, style), ...messages];
}

/** The last lines of a failure. Any other verdict has none. */
export function closingLines(summary: VerdictSummary, style: TextStyle): readonly string[] {
  if (!summary.cause) return [];
  const title = titleLines({ ...summary, figures: [] }, `${summary.headline}: ${summary.cause}`, style);
  return ["", ...title, ...nextLines(summary.next, style)];
}

export const verdictText = (summary: VerdictSummary, evidence: Evidence, style: TextStyle): string =>
  [...bodyLines(summary, evidence, style), ...closingLines(summary, style)].join("\n");

const figureLines = ({ figures }: VerdictSummary, { paint, width }: TextStyle): readonly string[] =>
  factLines(figures, width - 2).map((line) => `  ${paint.faint(line)}`);

function titleLines(summary: VerdictSummary, text: string, style: TextStyle): readonly string[] {
  const [{ tone, figures }, { paint, width }] = [summary, style];
  const lines = wrap(text, width - 2).map((line, at) => `${at === 0 ? markOf(tone, paint) : " "} ${line}`);
  if (figures.length === 0) return lines;
  const size = figures.join(" · ");
  // The layout must not depend on whether the run took 9 or 10 seconds.
  const fits = displayWidth(`  ${wrap(text, width - 2).at(-1)}  ${size.replace(/\b\d\.\d s/, "0$&")}`) <= width;
  return fits ? lines.with(-1, `${lines.at(-1)}  ${paint.faint(size)}`) : [...lines, ...figureLines(summary, style)];
}

const scopeLines = (summary: VerdictSummary, style: TextStyle): readonly string[] =>
  (["checked", "within", "sampled", "leftOut"] as const).flatMap((field) => rowLines(field, summary[field], style));

/** Short facts share a line. A long one has lines of its own, which end at commas where possible. */
export function rowLines(
  field: keyof typeof verdictLabels,
  facts: readonly string[],
  { paint, width }: TextStyle,
): readonly string[] {
  const room = width - margin;
  const lines: string[] = [];
  let isOpen = false;
  for (const fact of facts) {
    const joined = `${lines.at(-1)} · ${printable(fact)}`;
    const own = field === "within" ? commaLines(fact, room) : wrap(fact, room, "  ");
    if (isOpen && displayWidth(joined) <= room) lines[lines.length - 1] = joined;
    else lines.push(...own);
    isOpen = own.length === 1;
  }
  return withLabel(verdictLabels[field], lines, paint);
}

const commaLines = (fact: string, room: number): readonly string[] =>
  fact.includes("`") ? wrap(fact, room, "  ") : packLines(fact.split(/(?<=,) /), room);

/** Text to paste is never wrapped. */
export function nextLines(steps: readonly NextStep[], { paint, width }: TextStyle): readonly string[] {
  const room = width - margin;
  const lines = steps.flatMap(({ text, paste }) => {
    if (paste === undefined) return wrap(text, room, "  ");
    const pasted = paste.split(/\r?\n/).map(printable);
    const whole = `${printable(text)}: ${pasted[0]}`;
    return pasted.length === 1 && displayWidth(whole) <= room ? whole : [...wrap(`${text}:`, room, "  "), ...pasted];
  });
  return withLabel(verdictLabels.next, lines, paint);
}

const withLabel = (label: string, lines: readonly string[], paint: Paint): readonly string[] =>
  lines.map(
    (line, at) => `  ${at === 0 ? paint.faint(label) : ""}${pad("", margin - 2 - (at ? 0 : label.length))}${line}`,
  );
