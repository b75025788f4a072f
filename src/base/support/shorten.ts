/**
 * Cuts long text, and marks the cut with an ellipsis. Lengths are in UTF-16 code units, and a surrogate pair is never
 * split. Text that must fit terminal columns needs `crop` of `output/report` instead.
 */

/** The first `keptLength` units of `text`, followed by an ellipsis if there are more. */
export const truncate = (text: string, keptLength: number): string =>
  text.length <= keptLength ? text : `${text.slice(0, keptLength).replace(/[\ud800-\udbff]$/, "")}…`;

/** Fits `text` into `maxLength` units, which include the ellipsis. The last `tailLength` units follow the ellipsis. */
export function shorten(text: string, maxLength: number, tailLength = 0): string {
  if (text.length <= maxLength) return text;
  const tail = text.slice(text.length - tailLength).replace(/^[\udc00-\udfff]/, "");
  return truncate(text, Math.max(0, maxLength - 1 - tailLength)) + tail;
}
