/** Reports how many lines of a log or history were skipped, and why. */

import type { InputSummary, SkipCount } from "../../../../traces/input/index.ts";
import type { Merged } from "../../../../traces/logs/merge/index.ts";
import { count, plural } from "../../text/numbers.ts";

/** For example, `3 of 10 lines` and `2 plain text (first at line 1), 1 blank (line 3)`. Undefined if no line was skipped. */
export function skippedLines({
  lines,
  skipped,
  reasons,
}: InputSummary): readonly [total: string, reasons: string] | undefined {
  if (reasons.length === 0) return undefined;
  // If several records share a line, as in a compact JSON array, count records: a line count would hide the skipped
  // ones.
  const byEntries = reasons.some((one) => one.entries > one.lines);
  const amount = (one: SkipCount): number => (byEntries ? one.entries : one.lines);
  const parts = reasons.map(
    (one) => `${count(amount(one))} ${one.reason} (${one.entries > 1 ? "first at " : ""}line ${one.firstLine})`,
  );
  const entries = reasons.reduce((sum, one) => sum + one.entries, 0);
  const total = byEntries ? plural(entries, "record") : `${count(skipped)} of ${plural(lines, "line")}`;
  return [total, parts.join(", ")];
}

/** Says what a merged log lacks: the ends of files, guarantees and skipped lines. */
export const mergeNotes = ({ unfinished, dropped, files }: Merged): readonly string[] => [
  ...(unfinished.length > 0
    ? [`${unfinished.join(", ")}: incomplete (crashed or still running); using the events logged so far`]
    : []),
  ...dropped,
  ...files.flatMap(({ path, summary, tornLine }) => {
    const skipped = skippedLines(summary);
    return [
      ...(skipped ? [`${path}: skipped ${skipped.join(": ")}`] : []),
      ...(tornLine ? [`${path}: skipped line ${tornLine}, which is truncated`] : []),
    ];
  }),
];

/** Builds the `input` field of a JSON result. */
export const skippedLinesJson = ({ lines, used, skipped, damaged, reasons }: InputSummary) => ({
  lines,
  used,
  skipped,
  damaged,
  skippedBecause: reasons,
});
