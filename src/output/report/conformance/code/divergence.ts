/**
 * Formats a divergence between code and model as a counterexample: the reason, how the two states differ, the steps
 * that lead there, and what to change on either side.
 */
import type { DivergenceExplanation } from "../../../../conformance/compare/index.ts";
import { plural } from "../../text/numbers.ts";
import type { Paint } from "../../text/paint.ts";
import { type Fallback, type Step, stepTable } from "../../text/step-table.ts";
import { type Line, labelled, table } from "../../text/table.ts";
import { wrap } from "../../text/width.ts";

type Row = DivergenceExplanation["rows"][number];

/** The parts of a counterexample that are printed. A failure of async code has the same ones. */
export type PrintedTrace = Omit<DivergenceExplanation, "kind">;

/** For a result. An explanation has a function from which a picture is drawn. */
export const plainExplanation = ({ course: _, ...fields }: DivergenceExplanation): object => fields;

/** How the divergence was found. */
interface DivergenceOptions {
  /** Further lines of the cause. */
  readonly causeLines?: readonly string[];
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
  calm ? `from a state reached in ${plural(rows.length, "step")}` : `${plural(stepCount(rows), "step")}, ${origin}`;

/** Calls that overlap are one step. The first steps of a long run may have no rows. */
const stepCount = (rows: readonly Row[]): number =>
  rows.some((row) => row.overlap) ? rows.at(-1)!.number : rows.length;

/** The suggested fixes, keyed by their labels in the report. */
export const repairSuggestions = ({ repairs }: PrintedTrace): Readonly<Record<string, string>> =>
  repairs ? { code: `if the model is right: ${repairs.code}`, model: `if the code is right: ${repairs.model}` } : {};

/** The notes that say how to turn off a default come last in a report. */
export const splitNotes = ({ notes }: PrintedTrace): Readonly<Record<"notes" | "optOuts", PrintedTrace["notes"]>> => ({
  notes: notes.filter(({ label }) => label !== "option"),
  optOuts: notes.filter(({ label }) => label === "option"),
});

/** Ends a failing step. In front of the step's effects, the actions would make those seem to be the model's. */
export const comparedActions = (actions: readonly string[]): readonly string[] =>
  actions.length > 0 ? [`(compared with the model's ${actions.join(", ")})`] : [];

export function formatDivergence(
  explanation: PrintedTrace,
  {
    causeLines = [],
    origin,
    firstRow,
    isUndecided,
    actionsHeading = "model",
    eventWidth,
    avoidsBreaks,
  }: DivergenceOptions,
  paint: Paint,
  width: number,
): readonly string[] {
  const { title, rows, calm, details = [], differences } = explanation;
  const { notes, optOuts } = splitNotes(explanation);
  const note = (label: string, text: string) => labelled(label, text, width, paint.strong);
  const isOpen = isUndecided || explanation.isUncheckable;
  const noteLines = (some: typeof notes) => some.flatMap(({ label, text }) => note(label, text));
  // The differences from the requested action come before a match with other actions.
  const match = notes.findIndex(({ label }) => label === "match");
  const end = match < 0 ? notes.length : match;
  return [
    ...wrap(`${isOpen ? "?" : "✗"} ${title}    ${divergenceExtent(explanation, origin)}`, width, "  ").map(
      isOpen ? paint.warning : paint.bad,
    ),
    ...causeLines,
    ...noteLines(notes.slice(0, end)),
    ...details.map((line) => `  ${line}`),
    ...differenceLines(differences, paint, width),
    ...noteLines(notes.slice(end)),
    ...(rows.length === 0
      ? [`  ${paint.faint("in the initial state")}`]
      : codeStepLines(
          firstRow ? [firstRow, ...rows] : rows,
          { actionsHeading, eventWidth, avoidsBreaks, isLastBad: !calm },
          paint,
          width,
        )),
    ...(calm
      ? [
          ...note("then", calm.start),
          ...(calm.rows.length === 0 ? [] : codeStepLines(calm.rows, { actionsHeading: "model" }, paint, width)),
          ...note("end", calm.end),
        ]
      : []),
    ...Object.entries(repairSuggestions(explanation)).flatMap(([label, text]) => note(label, text)),
    ...noteLines(optOuts),
  ];
}

interface CodeStepOptions extends Pick<DivergenceOptions, "eventWidth" | "avoidsBreaks"> {
  readonly numberHeading?: string;
  /** Without it, the table has no column for the rows' `actions`. */
  readonly actionsHeading?: string;
  readonly isLastBad?: boolean;
}

type StepRow = Omit<Row, "number"> & { readonly number: number | string };

/** Puts a bar before each call of an overlap, as in `b   ├───┤ incr`. It ends with `?` if the call has no known end. */
function withBars(rows: readonly StepRow[]): readonly StepRow[] {
  return rows.map((row) => {
    if (!row.overlap) return row;
    const { name, start, end } = row.overlap;
    const events = rows.flatMap(({ number, overlap }) => (number === row.number && overlap) || []);
    const isOpen = events.some((one) => one.end === undefined);
    const last = Math.max(...events.map((one) => one.end ?? one.start)) + (isOpen ? 1 : 0);
    const bar = `${" ".repeat(2 * start)}├${"─".repeat(2 * ((end ?? last) - start) - 1)}${end === undefined ? "?" : "┤"}`;
    return { ...row, what: `${name} ${bar.padEnd(2 * last + 1)} ${row.what}` };
  });
}

/** Renders the steps that code took. */
export function codeStepLines(
  rows: readonly StepRow[],
  { numberHeading = "#", actionsHeading, isLastBad, eventWidth, avoidsBreaks }: CodeStepOptions,
  paint: Paint,
  width: number,
): readonly string[] {
  const headings = {
    number: numberHeading,
    actor: "who",
    event: "what happens",
    extra: actionsHeading,
    changes: "what changed, messages",
  };
  const barWidth = rows.some(({ overlap }) => overlap) ? 14 : 0;
  const maxWidth = barWidth + (eventWidth ?? (width >= 110 ? 60 : actionsHeading ? 26 : 30));
  const steps = withBars(rows).map(({ number, who, what, actions, changes, sent, overlap, fails }, at): Step => {
    const bad = isLastBad && (overlap ? fails : at === rows.length - 1) ? paint.bad : undefined;
    const matched = { text: `${actionsHeading}: ${actions.join(", ")}`, paint: bad ?? paint.faint };
    const isCompared = bad && actionsHeading === "model";
    return {
      number: String(number),
      actor: who,
      event: { text: what, maxWidth },
      extra: { pieces: actions.length === 0 ? ["–"] : actions, paint: bad, keepsWords: actionsHeading === "source" },
      changes: { pieces: changes, stacked: true },
      messages: sent,
      paragraph: isCompared
        ? { title: what, lead: [], messages: [...sent, ...comparedActions(actions)] }
        : { title: what, lead: actionsHeading && actions.length > 0 ? [matched] : [], messages: sent },
    };
  });
  const fallback: Fallback = avoidsBreaks ? { layout: "changes below", avoidsBreaks } : { layout: "paragraphs" };
  const layout = stepTable({ headings, steps, fallback }, paint, width);
  return [...layout.header, ...layout.steps.flat()];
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
