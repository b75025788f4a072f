/**
 * Lays out tables whose cells are lists of short pieces. Pieces share a line while they fit, and a piece that is too
 * long is wrapped. Column widths follow the content, and the widest columns shrink first if the terminal is too narrow.
 */

import { quoteCiCommands } from "./escape.ts";
import { displayWidth, pad, wrap } from "./width.ts";

export interface Cell {
  readonly pieces: readonly string[];
  /** Puts each piece on its own line. */
  readonly stacked?: boolean;
  /** The maximum width of the cell, in columns. */
  readonly maxWidth?: number;
  /** Its column never shrinks so far that a word is split, as a source location must not be. */
  readonly keepsWords?: boolean;
  readonly paint?: (text: string) => string;
}

export type Line = readonly Cell[];

const gap = 2;
const separator = " · ";
const hangingIndent = "  ";

/** Chooses column widths so that a line fits in `available` columns, if possible. */
export function columnWidths(lines: readonly Line[], available: number): readonly number[] {
  const count = Math.max(0, ...lines.map((line) => line.length));
  const natural = Array.from({ length: count }, (_, column) =>
    Math.max(0, ...lines.map((line) => naturalWidth(line[column]))),
  );
  const minimum = Array.from({ length: count }, (_, column) =>
    Math.min(natural[column] ?? 0, Math.max(10, ...lines.map((line) => longestWord(line[column])))),
  );
  const floors = minimum.map((width, column) =>
    lines.some((line) => line[column]?.keepsWords) ? width : Math.min(width, 24),
  );
  const widths = [...natural];
  const total = () => widths.reduce((sum, width) => sum + width, 0) + gap * (count - 1);
  while (total() > available) {
    let widest = -1;
    for (const [column, width] of widths.entries()) {
      if (width > (floors[column] ?? 0) && (widest < 0 || width > (widths[widest] ?? 0))) widest = column;
    }
    if (widest < 0) break;
    widths[widest] = (widths[widest] ?? 0) - 1;
  }
  return widths;
}

function naturalWidth(cell: Cell | undefined): number {
  if (!cell) return 0;
  const width = cell.stacked
    ? Math.max(0, ...cell.pieces.map(displayWidth))
    : displayWidth(cell.pieces.join(separator));
  return Math.min(width, cell.maxWidth ?? width);
}

const longestWord = (cell: Cell | undefined) =>
  Math.max(0, ...(cell?.pieces ?? []).flatMap((piece) => piece.split(" ").map(displayWidth)));

/** Where `table` would have to break the pieces of these lines. */
export function breaksIn(lines: readonly Line[], available: number): "nowhere" | "between words" | "within words" {
  const widths = columnWidths(lines, available);
  const pieces = lines.flatMap((line) =>
    line.flatMap((cell, column) => cell.pieces.map((piece) => ({ piece, width: widths[column] ?? 0 }))),
  );
  const wrapped = pieces.filter(({ piece, width }) => displayWidth(piece) > width);
  const splitsWord = ({ piece, width }: (typeof pieces)[number]) =>
    piece.split(" ").some((word, at) => displayWidth(word) > width - (at > 0 ? hangingIndent.length : 0));
  return wrapped.some(splitsWord) ? "within words" : wrapped.length > 0 ? "between words" : "nowhere";
}

/** Renders one table row, which may take several lines. */
export function rowLines(line: Line, widths: readonly number[]): readonly string[] {
  const cells = line.map((cell, column) => fill(cell, widths[column] ?? 0));
  const height = Math.max(1, ...cells.map((cell) => cell.length));
  return Array.from({ length: height }, (_, row) => {
    let text = "";
    cells.forEach((cell, column) => {
      const part = cell[row] ?? "";
      const last = column === cells.length - 1;
      const shown = line[column]?.paint && part !== "" ? line[column].paint(part) : part;
      text += shown + (last ? "" : " ".repeat(Math.max(0, (widths[column] ?? 0) - displayWidth(part)) + gap));
    });
    return text.trimEnd();
  });
}

/** Fills the pieces of a cell into lines of at most `width` columns. */
export function fill(cell: Cell, width: number): readonly string[] {
  const lines: string[] = [];
  for (const piece of cell.pieces) {
    const before = lines.at(-1);
    if (before !== undefined && !cell.stacked && displayWidth(before + separator + piece) <= width) {
      lines[lines.length - 1] = before + separator + piece;
    } else lines.push(...wrap(piece, Math.max(8, width), hangingIndent));
  }
  return lines;
}

/** Renders a table, with `indent` before each line. */
export function table(given: readonly Line[], available: number, indent: string): readonly string[] {
  // Quotes that were added only on output would shift the columns.
  const lines = given.map((line) => line.map((cell) => ({ ...cell, pieces: cell.pieces.map(quoteCiCommands) })));
  const widths = columnWidths(lines, available - displayWidth(indent));
  return lines.flatMap((line) => rowLines(line, widths).map((text) => (text === "" ? "" : indent + text)));
}

/** Renders a label followed by text, which wraps with a hanging indent. */
export function labelled(
  label: string,
  text: string,
  width: number,
  paintLabel: (text: string) => string,
): readonly string[] {
  const indent = 9;
  return wrap(text, width - indent).map(
    (line, index) => `  ${index === 0 ? paintLabel(pad(label, indent - 2)) : " ".repeat(indent - 2)}${line}`,
  );
}
