/** Explains a failure whose run has read only a part of a Redis scan. */
import type { Remark, TraceStep } from "../outcome/outcome.ts";

/** Matches a page in the text of a reply, such as `["17", ["a", "b"]]`, unless it is the last. */
const pagePattern = /\["([1-9]\d*)", \[/g;

/** Names the first scan whose cursor its node has not sent back. */
export function unfinishedScanAdvice(steps: readonly TraceStep[]): readonly Remark[] {
  const scans = steps.flatMap(({ event }) => {
    if (event.kind !== "arrive") return [];
    const { from, to, statement } = event.call;
    const words = statement?.text.split(/[;\s]+/) ?? [];
    // Each command of a transaction may be a step, and then the page is in the reply to EXEC.
    const isScan = words.some((word) => /^(?:[SHZ]?SCAN|EXEC|EVAL\w*)$/.test(word));
    const cursors = Array.from(event.result?.text.matchAll(pagePattern) ?? [], ([, cursor]) => cursor!);
    return isScan ? { from, to, words, cursors } : [];
  });
  const unfinished = scans.find(({ from, cursors }, at) =>
    cursors.some((cursor) => !scans.slice(at + 1).some((next) => next.from === from && next.words.includes(cursor))),
  );
  if (!unfinished) return [];
  const { from, to } = unfinished;
  const message = `${from} has not read the next page of a scan; repeat the scan until its cursor is "0". If you know that your server returns everything in one page, declare that in the \`redis()\` of \`${to}\``;
  return [{ severity: "advice", message, accept: 'scans: "whole",' }];
}
