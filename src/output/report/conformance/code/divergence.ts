/**
 * Formats a divergence between code and model as a counterexample: the steps that lead to it, the reason, how the two
 * states differ, and what to change on either side.
 */
import type { DivergenceExplanation } from "../../../../conformance/compare/index.ts";
import { plural } from "../../text/numbers.ts";
import type { Paint } from "../../text/paint.ts";
import { againLines, breaksIn, columnWidths, fill, type Line, labelled, rowLines, table } from "../../text/table.ts";
import { displayWidth, pad, wrap } from "../../text/width.ts";
import { paragraph, prefersParagraphs } from "../../verdict/packed-steps.ts";

type Row = DivergenceExplanation["rows"][number];

/** The parts of a counterexample that are printed. A failure of async code has the same ones. */
export type PrintedTrace = Omit<DivergenceExplanation, "kind">;

/** How the divergence was found. */
interface DivergenceOptions {
  /** The command that reproduces it. */
  readonly again?: string | undefined;
  /** Where the trace came from, such as `seed 7`. Defaults to `shortest`. */
  readonly origin?: string;
  /** A row above the steps, which does not count as one. */
  readonly firstRow?: Row | undefined;
  /** The trace is a run that was abandoned at a limit, not a violation. */
  readonly isUndecided?: boolean;
  /** The heading of the column that shows the rows' `actions`. Defaults to `model`. */
  readonly actionsHeading?: string;
  /** The maximum width of the column that says what happens. */
  readonly eventWidth?: number | undefined;
  /** Moves each step's changes below it, instead of breaking text in the columns at such a place. By default, a long table becomes paragraphs. */
  readonly avoidsBreaks?: "between words" | "within words" | undefined;
}

export const divergenceExtent = ({ rows, calm }: PrintedTrace, origin = "shortest"): string =>
  calm ? `from a state reached in ${plural(rows.length, "step")}` : `${plural(rows.length, "step")}, ${origin}`;

/** The suggested fixes, keyed by their labels in the report. */
export const repairSuggestions = ({ repairs }: PrintedTrace): Readonly<Record<string, string>> =>
  repairs ? { code: `if the model is right: ${repairs.code}`, model: `if the code is right: ${repairs.model}` } : {};

export function formatDivergence(
  explanation: PrintedTrace,
  { again, origin, firstRow, isUndecided, actionsHeading = "model", eventWidth, avoidsBreaks }: DivergenceOptions,
  paint: Paint,
  width: number,
): readonly string[] {
  const { title, rows, calm, notes, details = [], differences } = explanation;
  const note = (label: string, text: string) => labelled(label, text, width, paint.strong);
  return [
    ...wrap(`${isUndecided ? "?" : "✗"} ${title}    ${divergenceExtent(explanation, origin)}`, width, "  ").map(
      isUndecided ? paint.warning : paint.bad,
    ),
    ...(rows.length === 0
      ? [`  ${paint.faint("in the initial state")}`]
      : stepTable(
          firstRow ? [firstRow, ...rows] : rows,
          { actionsHeading, eventWidth, avoidsBreaks, isLastBad: !calm },
          paint,
          width,
        )),
    ...(calm
      ? [
          ...note("then", calm.start),
          ...(calm.rows.length === 0 ? [] : stepTable(calm.rows, { actionsHeading: "model" }, paint, width)),
          ...note("end", calm.end),
        ]
      : []),
    ...notes.flatMap(({ label, text }) => note(label, text)),
    ...details.map((line) => `  ${line}`),
    ...differenceLines(differences, paint, width),
    ...Object.entries(repairSuggestions(explanation)).flatMap(([label, text]) => note(label, text)),
    ...againLines(again, paint),
  ];
}

interface StepTableOptions extends Pick<DivergenceOptions, "eventWidth" | "avoidsBreaks"> {
  readonly numberHeading?: string;
  /** Without it, the table has no column for the rows' `actions`. */
  readonly actionsHeading?: string;
  readonly isLastBad?: boolean;
}

type StepRow = Pick<Row, "who" | "what" | "actions" | "changes" | "sent"> & { readonly number: number | string };

export function stepTable(
  rows: readonly StepRow[],
  options: StepTableOptions,
  paint: Paint,
  width: number,
): readonly string[] {
  const columns = stepColumns(rows, options, paint, width);
  if (options.avoidsBreaks) return columns;
  const paragraphs = stepParagraphs(rows, options, paint, width);
  return prefersParagraphs(columns.length - 1, paragraphs.length - 1) ? paragraphs : columns;
}

function stepParagraphs(
  rows: readonly StepRow[],
  { numberHeading = "#", actionsHeading, isLastBad }: StepTableOptions,
  paint: Paint,
  width: number,
): readonly string[] {
  const numberWidth = rows.reduce((most, { number }) => Math.max(most, String(number).length), numberHeading.length);
  const whoWidth = rows.reduce((most, { who }) => Math.max(most, displayWidth(who)), 0);
  const indent = numberWidth + whoWidth + 6;
  const steps = rows.flatMap(({ number, who, what, actions, changes, sent }, at) => {
    const isBad = isLastBad && at === rows.length - 1;
    const matched = { text: `${actionsHeading}: ${actions.join(", ")}`, paint: isBad ? paint.bad : paint.faint };
    const pieces = [
      ...(actionsHeading && actions.length > 0 ? [matched] : []),
      ...changes.map((text) => ({ text })),
      ...sent.map((text) => ({ text, paint: paint.message })),
    ];
    const start = `  ${paint.faint(pad(String(number), numberWidth))}  ${pad(who, whoWidth)}  `;
    return paragraph({ text: what, paint: paint.strong }, pieces, Math.max(20, width - indent)).map(
      (line, index) => (index === 0 ? start : " ".repeat(indent)) + line,
    );
  });
  return [
    `  ${paint.faint(`${pad(numberHeading, numberWidth)}  who, what happens, what changed, messages`)}`,
    ...steps,
  ];
}

function stepColumns(
  rows: readonly StepRow[],
  { numberHeading = "#", actionsHeading, isLastBad, eventWidth, avoidsBreaks }: StepTableOptions,
  paint: Paint,
  width: number,
): readonly string[] {
  const faint = (text: string) => ({ pieces: [text], paint: paint.faint });
  const header: Line = [
    faint(numberHeading),
    faint("who"),
    faint("what happens"),
    ...(actionsHeading ? [{ ...faint(actionsHeading), keepsWords: actionsHeading === "source" }] : []),
    faint("what changed, messages"),
  ];
  const maxWidth = eventWidth ?? (width >= 110 ? 60 : actionsHeading ? 26 : 30);
  const lines = rows.map((row, at): Line => {
    const isBad = isLastBad && at === rows.length - 1;
    const actions = { pieces: row.actions.length === 0 ? ["–"] : row.actions, paint: isBad ? paint.bad : undefined };
    return [
      faint(String(row.number)),
      { pieces: [row.who] },
      { pieces: [row.what], paint: paint.strong, maxWidth },
      ...(actionsHeading ? [actions] : []),
      { pieces: [...row.changes, ...row.sent], stacked: true },
    ];
  });
  const breaks = avoidsBreaks ? breaksIn([header, ...lines], width - 2) : "nowhere";
  return breaks === "within words" || breaks === avoidsBreaks
    ? withChangesBelow(header, lines, width)
    : table([header, ...lines], width, "  ");
}

/** Renders the last cell of each line below the third, so that both can use most of the width. */
function withChangesBelow(header: Line, lines: readonly Line[], width: number): readonly string[] {
  const headOf = (line: Line): Line =>
    line.slice(0, -1).map((cell) => ({ ...cell, stacked: true, maxWidth: undefined }));
  const widths = columnWidths([header, ...lines].map(headOf), width - 2);
  const headLines = (line: Line) => rowLines(headOf(line), widths).map((text) => `  ${text}`);
  const indent = " ".repeat(widths[0]! + widths[1]! + 6);
  const changeLines = (line: Line) =>
    fill({ pieces: line.at(-1)!.pieces }, width - indent.length - 2).map(
      (text) => `${indent}${/^[ →]/.test(text) ? text : `↳ ${text}`}`,
    );
  return [...headLines(header), ...lines.flatMap((line) => [...headLines(line), ...changeLines(line)])];
}

function differenceLines(
  differences: DivergenceExplanation["differences"],
  paint: Paint,
  width: number,
): readonly string[] {
  if (differences.length === 0) return [];
  const rows = differences.map(
    ({ what, code, model }): Line => [{ pieces: [what] }, { pieces: [code], paint: paint.bad }, { pieces: [model] }],
  );
  const faint = (text: string) => ({ pieces: [text], paint: paint.faint });
  return [
    `  ${paint.strong("differ")}`,
    ...table([[faint("variable"), faint("the code"), faint("the model")], ...rows], width, "    "),
  ];
}
