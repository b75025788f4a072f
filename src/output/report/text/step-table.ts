/**
 * Lays out the numbered steps of a trace, for models and for code. Steps are shown in columns, unless the caller allows
 * a fallback that suits them better: short paragraphs, or changes below their step.
 */
import type { Paint } from "./paint.ts";
import { breaksIn, type Cell, columnWidths, fill, type Line, rowLines } from "./table.ts";
import { displayWidth, pad, wrap } from "./width.ts";

/** A part of a paragraph. */
export interface Piece {
  readonly text: string;
  readonly paint?: (text: string) => string;
}

export interface Step {
  readonly number: string;
  readonly actor: string;
  readonly event: { readonly text: string; readonly maxWidth: number };
  /** Shown if there is a heading for it. */
  readonly extra: Cell;
  /**
   * If they are stacked, messages without a column of their own continue the stack. `placeholder` fills the column of a
   * step that has neither changes nor messages.
   */
  readonly changes: Cell & { readonly placeholder?: string };
  readonly messages: readonly string[];
  /** The wording as a paragraph: a title, what precedes the changes, and the messages that follow them. */
  readonly paragraph: { readonly title: string; readonly lead: readonly Piece[]; readonly messages: readonly string[] };
}

interface Headings {
  readonly number: string;
  readonly actor: string;
  readonly event: string;
  readonly extra?: string | undefined;
  readonly changes: string;
  /** Without it, messages share the column of the changes. */
  readonly messages?: string | undefined;
  /** Explains a notation that only paragraphs use. */
  readonly paragraphNote?: string | undefined;
}

/** What replaces the columns: paragraphs if they are much shorter, or changes below if text would break at such a place. */
export type Fallback =
  | { readonly layout: "paragraphs" }
  | { readonly layout: "changes below"; readonly avoidsBreaks: "between words" | "within words" };

interface StepTable {
  readonly headings: Headings;
  readonly steps: readonly Step[];
  readonly fallback?: Fallback | undefined;
}

/** The heading of the steps, and the lines of each. */
export interface StepLayout {
  readonly header: readonly string[];
  readonly steps: readonly (readonly string[])[];
}

/** A table of steps or a report of up to this many lines is never shortened. */
export const screenLines = 24;

const margin = "  ";
const minTextWidth = 20;

export function stepTable(table: StepTable, paint: Paint, width: number): StepLayout {
  const { fallback } = table;
  if (fallback?.layout === "changes below") {
    const breaks = breaksIn(cellsOf(table, paint), width - margin.length);
    if (breaks === "within words" || breaks === fallback.avoidsBreaks) return withChangesBelow(table, paint, width);
  }
  const columns = inColumns(table, paint, width);
  if (fallback?.layout !== "paragraphs" || height(columns) <= screenLines) return columns;
  const paragraphs = inParagraphs(table, paint, width);
  return height(paragraphs) <= 0.75 * height(columns) ? paragraphs : columns;
}

const height = ({ steps }: StepLayout): number => steps.flat().length;

const indented = (line: Line, widths: readonly number[]): readonly string[] =>
  rowLines(line, widths).map((text) => margin + text);

/** Returns the cells of the header, and then those of each step. */
function cellsOf({ headings, steps }: StepTable, paint: Paint): readonly Line[] {
  const faint = (text: string): Cell => ({ pieces: [text], paint: paint.faint });
  const titles = [headings.number, headings.actor, headings.event, headings.extra, headings.changes, headings.messages];
  const effects = ({ changes: own, messages }: Step): Line => {
    const changes = own.placeholder && own.pieces.length + messages.length === 0 ? { pieces: [own.placeholder] } : own;
    if (headings.messages) return [changes, { pieces: messages, stacked: true, paint: paint.message }];
    return [changes.stacked ? { ...changes, pieces: [...changes.pieces, ...messages] } : changes];
  };
  return [
    titles.flatMap((title) => (title ? [faint(title)] : [])),
    ...steps.map((step) => [
      faint(step.number),
      { pieces: [step.actor] },
      { pieces: [step.event.text], paint: paint.strong, maxWidth: step.event.maxWidth },
      ...(headings.extra ? [step.extra] : []),
      ...effects(step),
    ]),
  ];
}

function inColumns(table: StepTable, paint: Paint, width: number): StepLayout {
  const [header = [], ...lines] = cellsOf(table, paint);
  // Messages that no cell holds go under the last one, and count towards the width of its column.
  const under = table.steps.map(({ changes, messages }) =>
    table.headings.messages || changes.stacked ? [] : messages,
  );
  const measured = lines.map((cells, at) => widened(cells, under[at]!));
  const widths = columnWidths([header, ...measured], width - margin.length);
  const offset = widths.slice(0, -1).reduce((sum, item) => sum + item + 2, margin.length);
  const steps = lines.map((cells, at) => {
    const messages = under[at]!.flatMap((text) => wrap(text, Math.max(minTextWidth, width - offset), "  "));
    // If the step changed nothing, its first message goes on its first line.
    const last =
      cells.at(-1)!.pieces.length > 0 ? cells.at(-1)! : { pieces: messages.splice(0, 1), paint: paint.message };
    return [
      ...indented([...cells.slice(0, -1), last], widths),
      ...messages.map((text) => " ".repeat(offset) + paint.message(text)),
    ];
  });
  return { header: indented(header, widths), steps };
}

/** Replaces the last cell with the widest of its own text and `texts`. */
function widened(cells: Line, texts: readonly string[]): Line {
  if (texts.length === 0) return cells;
  const own = cells.at(-1)!.pieces.join(" · ");
  const widest = texts.reduce((a, b) => (displayWidth(b) > displayWidth(a) ? b : a), own);
  return [...cells.slice(0, -1), { pieces: [widest] }];
}

/** Renders the changes and messages of each step below its event, so that both can use most of the width. */
function withChangesBelow(table: StepTable, paint: Paint, width: number): StepLayout {
  const heads = cellsOf(table, paint).map(
    (line): Line =>
      line.slice(0, table.headings.extra ? 4 : 3).map((cell) => ({ ...cell, stacked: true, maxWidth: undefined })),
  );
  const widths = columnWidths(heads, width - margin.length);
  const indent = " ".repeat(widths[0]! + widths[1]! + 6);
  const steps = table.steps.map(({ changes, messages }, at) => [
    ...indented(heads[at + 1]!, widths),
    ...fill({ pieces: [...changes.pieces, ...messages] }, width - indent.length - 2).map(
      (text) => `${indent}${/^[ →]/.test(text) ? text : `↳ ${text}`}`,
    ),
  ]);
  return { header: indented(heads[0]!, widths), steps };
}

function inParagraphs({ headings, steps }: StepTable, paint: Paint, width: number): StepLayout {
  const widest = (texts: readonly string[]) => texts.reduce((most, text) => Math.max(most, displayWidth(text)), 0);
  const numberWidth = widest([headings.number, ...steps.map(({ number }) => number)]);
  const actorWidth = widest(steps.map(({ actor }) => actor));
  const indent = numberWidth + actorWidth + 6;
  const note = headings.paragraphNote ? ` (${headings.paragraphNote})` : "";
  const legend = `${pad(headings.number, numberWidth)}  ${headings.actor}, ${headings.event}, what changed, messages${note}`;
  return {
    header: wrap(legend, width - margin.length, " ".repeat(numberWidth + 2)).map((line) => margin + paint.faint(line)),
    steps: steps.map(({ number, actor, changes, paragraph: { title, lead, messages } }) => {
      const pieces = [
        { text: title, paint: paint.strong },
        ...lead,
        ...changes.pieces.map((text) => ({ text })),
        ...messages.map((text) => ({ text, paint: paint.message })),
      ];
      const start = `${margin}${paint.faint(pad(number, numberWidth))}  ${pad(actor, actorWidth)}  `;
      return paragraphLines(pieces, Math.max(minTextWidth, width - indent)).map(
        (line, at) => (at === 0 ? start : " ".repeat(indent)) + line,
      );
    }),
  };
}

/**
 * Fills lines with the pieces, of which the first is the title. Only a piece that is longer than a line is split, and it
 * starts on the current line if that saves one.
 */
function paragraphLines(pieces: readonly Piece[], width: number): readonly string[] {
  const lines: string[] = [];
  let used = width;
  for (const [at, { text, paint = (plain: string) => plain }] of pieces.entries()) {
    const separator = at === 1 ? "  " : " · ";
    const start = used + separator.length;
    const alone = wrap(text, width, "  ");
    // The filler stands for the text that is already on the line.
    const [first = "", ...rest] = wrap("_".repeat(Math.min(start, width)) + text, width, "  ");
    const isJoined = start + displayWidth(text.split(" ", 1)[0]!) <= width && rest.length < alone.length;
    if (isJoined) lines.push(lines.pop() + separator + paint(first.slice(start)));
    const added = isJoined ? rest : alone;
    lines.push(...added.map(paint));
    used = displayWidth(added.at(-1) ?? first);
  }
  return lines;
}
