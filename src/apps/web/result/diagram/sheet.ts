/** Lays out the columns, lanes and rows of a run, in pixels. */

import { groupBy, shorten } from "../../../../base/support/index.ts";
import { wrap } from "../../../../output/report/index.ts";
import type { MessageData, RunData, StepData } from "../../../../output/view/run/index.ts";
import { maxLength, sum } from "./lists.ts";
import { type Column, proseColumns, wrappedColumn } from "./prose-columns.ts";

interface LayoutOptions {
  readonly width: number;
  /** The height of the pane. If it is too low for `minStepsInView`, rows list only their first changes. */
  readonly height?: number;
  /** The width of a character. */
  readonly ch: number;
  readonly isPhone?: boolean;
  /** The width of each watched column, in characters. */
  readonly watched?: readonly number[];
  /** For each step, the number of lines of its longest watched value. */
  readonly watchedLines?: readonly number[];
}

interface Row {
  readonly top: number;
  readonly height: number;
  /** The vertical centre of its first line, where its marks are drawn. */
  readonly y: number;
  /** The lines of each column. */
  readonly cells: readonly (readonly string[])[];
}

export interface Sheet {
  readonly ch: number;
  readonly columns: readonly { readonly name: string; readonly x: number; readonly characters: number }[];
  /** The widths of the text columns, of all lanes together, and of the watched columns, from left to right. */
  readonly widths: readonly number[];
  /** The index of the lanes among `widths`. */
  readonly lanesAt: number;
  readonly lanes: ReadonlyMap<string, number>;
  /** The horizontal extent of the lanes and their marks. */
  readonly left: number;
  readonly right: number;
  /** The minimum distance between two lanes. */
  readonly gap: number;
  readonly rows: readonly Row[];
  /** The heading of a lasso's loop. */
  readonly forever?: { readonly top: number; readonly text: string };
  /** The y coordinate at which the lanes end. */
  readonly bottom: number;
  readonly width: number;
}

export const headHeight = 28;
export const lineHeight = 18;
export const changesHeading = "what changed";
/**
 * The preferred distance between two lanes, to fit message names. With more than four lanes it is smaller, since names
 * then cross lanes anyway.
 */
const namedGap = 160;
/** A run of code gets at least this many characters for its actions and changes, even if it then scrolls sideways. */
const minProse = 48;
/** Statements name their source in a column only if this many characters are left. */
const roomyProse = 72;
const minStepsInView = 8;
/** The space between the last row and the end of the sheet. */
const footHeight = 32;

export const laneOf = ({ process, lane = process }: StepData): string => lane;

/** A client that is a record is headed by its values alone, to leave room for the other lanes. */
export const laneHeading = (name: string): string => name.replace(/(?<=\{|, )\w+: /g, "");

/** Joins parts into lines of at most `maxCharacters`, without breaking any part. */
export function wrapParts(parts: readonly string[], maxCharacters: number, separator: string): string[] {
  const lines: string[] = [];
  for (const part of parts) {
    const joined = `${lines.at(-1)}${separator}${part}`;
    if (lines.length > 0 && joined.length <= maxCharacters) lines[lines.length - 1] = joined;
    else lines.push(part);
  }
  return lines;
}

/** Wraps a line that is too long, and keeps its indentation. */
export function fitted(line: string, maxCharacters: number): readonly string[] {
  if (line.length <= maxCharacters) return [line];
  const text = line.trimStart();
  const indent = " ".repeat(line.length - text.length);
  return wrap(text, maxCharacters - indent.length, "  ").map((part) => indent + part);
}

/** Returns a column, or an empty list if all its cells would be empty. */
function column(
  run: RunData,
  name: string,
  maxCharacters: number,
  lines: (step: StepData, index: number) => string[],
): Column[] {
  const cells = run.steps.map((step, index) => lines(step, index).flatMap((line) => fitted(line, maxCharacters)));
  const texts = cells.flat().filter((text) => text && text !== "–");
  return texts.length > 0 ? [{ name, cells, characters: Math.min(maxCharacters, maxLength([name, ...texts])) }] : [];
}

/** Each nondeterministic choice, such as `dropped = {b2}`, starts a new line. */
const actionLines = ({ action }: StepData): string[] => action.split(/ (?=\S+ = )/);

/** A change that is too long breaks before its arrow, unless that takes more lines. */
const changeLines = (changes: readonly string[], maxCharacters: number): string[] =>
  wrapParts(changes, maxCharacters, " · ").flatMap((line) => {
    const filled = fitted(line, maxCharacters);
    const atArrow = line
      .replace(" → ", "\n  → ")
      .split("\n")
      .flatMap((part) => fitted(part, maxCharacters));
    return atArrow.length <= filled.length ? atArrow : filled;
  });

/** Lists the first changes that fit in `maxLines`, and an ellipsis for the others. */
function firstChangeLines(changes: readonly string[], maxCharacters: number, maxLines: number): string[] {
  const all = changeLines(changes, maxCharacters);
  if (all.length <= maxLines) return all;
  const kept = maxLines === 1 ? wrapParts(changes, maxCharacters - 2, " · ").slice(0, 1) : all.slice(0, maxLines);
  return kept.with(-1, shorten(`${kept.at(-1)} …`, maxCharacters));
}

/** Assigns a line of its row to each forged message, so that those to one receiver do not hide each other. */
export function forgeryLines(messages: readonly MessageData[]): ReadonlyMap<MessageData, number> {
  const groups = groupBy(
    messages.filter(({ origin }) => origin === "forged"),
    ({ begin, to }) => `${begin} ${to}`,
  );
  return new Map([...groups.values()].flatMap((group) => group.map((message, line) => [message, line] as const)));
}

function rowsOf(
  run: RunData,
  columns: readonly Column[],
  watchedLines: readonly number[],
): Pick<Sheet, "rows" | "forever" | "bottom"> {
  const leaving = groupBy(
    run.messages.filter(({ original }) => original === undefined),
    ({ begin }) => begin,
  );
  let top = headHeight;
  let forever: Sheet["forever"];
  const rows = run.steps.map((_, step) => {
    const cells = columns.map((column) => column.cells[step]!);
    const arrows = groupBy(leaving.get(step) ?? [], ({ name, end }) => `${name} ${end === step}`).size;
    const forged = 1 + Math.max(0, ...forgeryLines(leaving.get(step) ?? []).values());
    const height =
      10 +
      lineHeight * Math.max(forged, Math.min(4, arrows), watchedLines[step] ?? 0, ...cells.map(({ length }) => length));
    const row = { top, height, y: top + 14, cells };
    top += height;
    if (step === run.loop) {
      forever = { top, text: `↻ from here on, ${run.steps[step + 1] ? "forever:" : "no further steps"}` };
      top += 28;
    }
    return row;
  });
  return { rows, forever, bottom: top + (run.layout === "statements" ? 28 : 20) };
}

/** Computes the layout, with as many lines of changes in a row as leave `minStepsInView` steps in view. */
export function measure(run: RunData, options: LayoutOptions): Sheet {
  const { height = Infinity, isPhone } = options;
  const fits = ({ rows }: Sheet) =>
    rows.every((row, at) => {
      const first = rows[Math.max(Math.min(at, 1), at + 1 - minStepsInView)]!;
      return row.top + row.height - first.top <= height - headHeight - footHeight;
    });
  let sheet = layOut(run, options, Infinity);
  // The changes in a run of code are its subject, and no panel repeats them.
  if (isPhone || run.layout || run.steps.some(({ state }) => state.groups.length === 0)) return sheet;
  for (const maxLines of [4, 3, 2, 1]) if (!fits(sheet)) sheet = layOut(run, options, maxLines);
  return sheet;
}

/**
 * The lanes get their minimum width first, then the column of changes gets up to 72 characters, and the lanes get the
 * rest. In a run with statements, the text gets the rest.
 */
function layOut(run: RunData, options: LayoutOptions, maxLines: number): Sheet {
  const { width, ch, isPhone, watched = [], watchedLines = [] } = options;
  const names = run.lanes.flatMap(({ members }) => members);
  const hasStatements = run.layout === "statements";
  const needs = names.map((name) => Math.max(hasStatements ? 36 : 30, laneHeading(name).length * ch + 10));
  const hasWords = !hasStatements && run.messages.length + run.operations.length > 0;
  // Operations, and messages that a single process sends to itself, are labelled to the right of their lane.
  const gaps = run.operations.length > 0 || names.length === 1 ? names.length : Math.max(0, names.length - 1);
  const forNames = 40 + namedGap * (gaps <= 3 ? gaps : 2.4);
  const wanted = Math.max(sum(needs), hasWords ? forNames : 0);
  const widthOf = ({ characters }: Pick<Column, "characters">) => Math.ceil(characters * ch) + 14;
  const watchedWidths = watched.map((characters) => widthOf({ characters }));

  const columns = column(run, "#", 16, ({ label }, step) => [label ?? (step > 0 ? String(step) : " ")]);
  const rest = () => width - 24 - sum(columns.map(widthOf)) - sum(watchedWidths);
  const charactersLeft = (pixels: number) => Math.floor((rest() - pixels - 15) / ch);
  if (isPhone) {
    const maxCharacters = Math.max(run.layout ? 24 : 11, charactersLeft(Math.max(sum(needs), wanted / 2)));
    const actions = run.steps.map(({ action }) => [action]);
    if (run.layout) columns.push(wrappedColumn("action", actions, maxCharacters));
    else columns.push(...column(run, "action", maxCharacters, ({ action }) => [action.split(/ \S+ = /)[0]!]));
  } else if (run.layout) {
    columns.push(...column(run, "process", 24, ({ process }) => [process]));
    const source = column(run, "source", 32, ({ source = "" }) => [source]).filter(
      (one) => charactersLeft(wanted + widthOf(one)) >= roomyProse,
    );
    const characters = charactersLeft(wanted + sum(source.map(widthOf)) + 24);
    columns.push(...proseColumns(run, Math.max(minProse, characters)), ...source);
  } else {
    columns.push(...column(run, "process", 24, ({ process }) => [process]));
    // Actions get almost half of the space for text, and at least 24 characters unless that would push lanes out of
    // view.
    const minCharacters = Math.min(24, Math.max(12, charactersLeft(sum(needs)) - 26));
    const forAction = Math.max(minCharacters, Math.floor(charactersLeft(wanted) * 0.45));
    columns.push(...column(run, "action", forAction, actionLines));
    // Labels of messages give way to a long name of a variable.
    const longestWord = maxLength(run.steps.flatMap(({ changes }) => changes.flatMap((change) => change.split(" "))));
    const forWords = Math.min(maxLines === 1 ? 36 : Math.min(32, longestWord), charactersLeft(sum(needs)));
    const maxCharacters = Math.min(names.length > 0 ? 72 : Infinity, Math.max(24, forWords, charactersLeft(wanted)));
    const linesOf = ({ changes, fails }: StepData) =>
      firstChangeLines(changes, maxCharacters, fails ? Infinity : maxLines);
    columns.push(...column(run, changesHeading, maxCharacters, linesOf));
  }

  const widths = columns.map(widthOf);
  const lanesAt = hasStatements ? 1 : columns.length;
  const left = 12 + sum(widths.slice(0, lanesAt)) + (hasStatements ? 8 : 0);
  const all = hasStatements ? sum(needs) + 8 : Math.max(sum(needs), rest());
  const spare = hasStatements ? 0 : Math.min(hasWords ? 240 : 48, (all - sum(needs)) / Math.max(1, gaps));
  // Thin lines are sharp at half-pixel positions.
  const xs = needs.map((need, lane) => Math.floor(left + sum(needs.slice(0, lane)) + need / 2 + lane * spare) + 0.5);
  return {
    ch,
    columns: columns.map(({ name, characters }, index) => ({
      name,
      characters,
      x: 24 + sum(widths.slice(0, index)) + (index < lanesAt ? 0 : all),
    })),
    widths: [...widths.toSpliced(lanesAt, 0, all), ...watchedWidths],
    lanesAt,
    lanes: new Map(names.map((name, lane) => [name, xs[lane]!])),
    left,
    right: left + all,
    gap: Math.min(all, ...xs.slice(1).map((x, lane) => x - xs[lane]!)),
    ...rowsOf(run, columns, watchedLines),
    width: Math.max(hasStatements ? width : 0, Math.ceil(24 + sum(widths) + all + sum(watchedWidths))),
  };
}
