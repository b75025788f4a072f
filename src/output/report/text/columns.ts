/** Lays out tables of statistics, with names on the left and numbers right-aligned under their headings. */
import { crop, displayWidth, pad } from "./width.ts";

export interface StatisticsRow {
  readonly cells: readonly string[];
  readonly paint?: (text: string) => string;
}

const gap = "  ";

/** Returns lines of at most `width` columns. The first column is truncated if necessary. */
export function statisticsTable(rows: readonly StatisticsRow[], width: number, indent: string): readonly string[] {
  const columns = Math.max(0, ...rows.map(({ cells }) => cells.length));
  const widths = Array.from({ length: columns }, (_none, column) =>
    Math.max(0, ...rows.map(({ cells }) => displayWidth(cells[column] ?? ""))),
  );
  const others = widths.slice(1).reduce((sum, each) => sum + gap.length + each, displayWidth(indent));
  const first = Math.max(8, Math.min(widths[0] ?? 0, width - others));
  return rows.map(({ cells, paint = (text: string) => text }) => {
    const numbers = cells.slice(1).map((cell, at) => " ".repeat((widths[at + 1] ?? 0) - displayWidth(cell)) + cell);
    return indent + paint([pad(crop(cells[0] ?? "", first), first), ...numbers].join(gap).trimEnd());
  });
}
