/** Converts the remarks of a text report to the data that the web UI draws. */
import { spanText } from "../../../base/source/index.ts";
import type { Remark } from "../../report/index.ts";
import type { RemarkData } from "./data.ts";
import { lineRange } from "./line-ranges.ts";

export function remarksData(remarks: readonly Remark[]): readonly RemarkData[] {
  const all: (RemarkData & { lines: string[]; links?: RemarkData["links"] })[] = [];
  for (const {
    label,
    text,
    link,
    aside,
    quoted,
    span = quoted,
    values = [],
    states: [head, ...rows] = [],
  } of remarks) {
    if (label !== "" || all.length === 0) all.push({ label, lines: [], place: span && lineRange(span) });
    const last = all.at(-1)!;
    if (link) last.links = [...(last.links ?? []), { ...link, line: text }];
    last.lines.push(
      aside ? `${text}   ${aside}` : text,
      ...(quoted ? spanText(quoted).split("\n", 1) : []),
      ...values,
      ...rows.flatMap(([owner, ...cells]) =>
        cells.map((cell, at) => `${owner} ${head?.[at + 1]}: ${cell.join(" · ")}`),
      ),
    );
  }
  return all;
}
