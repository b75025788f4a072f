/** Suggests the closest known name for a misspelled word ("did you mean …?"). */
import type { Guidance } from "./diagnostic.ts";
import { replace } from "./fix.ts";
import { type Span, spanText } from "./text.ts";

/**
 * The restricted Damerau–Levenshtein distance: the number of single-character edits and adjacent swaps from `a` to `b`.
 */
function distance(a: string, b: string): number {
  const width = b.length + 1;
  const table = new Array<number>((a.length + 1) * width).fill(0);
  const at = (i: number, j: number) => table[i * width + j] ?? 0;
  for (let i = 0; i <= a.length; i++) {
    for (let j = 0; j <= b.length; j++) {
      let minDistance: number;
      if (i === 0 || j === 0) minDistance = i + j;
      else {
        const same = a[i - 1] === b[j - 1] ? 0 : 1;
        minDistance = Math.min(at(i - 1, j) + 1, at(i, j - 1) + 1, at(i - 1, j - 1) + same);
        if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1])
          minDistance = Math.min(minDistance, at(i - 2, j - 2) + 1);
      }
      table[i * width + j] = minDistance;
    }
  }
  return at(a.length, b.length);
}

/**
 * The candidate closest to `word`, ignoring case. Undefined if no candidate is within an edit distance of a third of
 * the word's length.
 */
export function closest(word: string, candidates: Iterable<string>): string | undefined {
  let best: string | undefined;
  // A one-letter word matches only a candidate that differs in case.
  let minDistance = word.length === 1 ? 1 : Math.max(1, Math.floor(word.length / 3)) + 1;
  if (word.length > 64) return undefined;
  for (const candidate of candidates) {
    if (candidate === word || Math.abs(candidate.length - word.length) >= minDistance) continue;
    const edits = distance(word.toLowerCase(), candidate.toLowerCase());
    if (edits < minDistance) {
      minDistance = edits;
      best = candidate;
    }
  }
  return best;
}

/** `path` with its last part replaced by the closest of `names`. The folder's length does not count. */
export function closestPath(path: string, names: Iterable<string>): string | undefined {
  const name = path.split(/[/\\]/).findLast(Boolean) ?? "";
  const at = path.lastIndexOf(name);
  const near = closest(name, names);
  return near && path.slice(0, at) + near + path.slice(at + name.length);
}

/** Suggests replacing `word` with `near`. Includes a fix if `word` occurs exactly once in `span`. */
export function didYouMean(near: string | undefined, span: Span, word = spanText(span)): Guidance | undefined {
  if (near === undefined) return undefined;
  const hint = `did you mean \`${near}\`?`;
  const [left = "", ...others] = spanText(span).split(word);
  if (others.length !== 1) return { hint };
  const start = span.start + left.length;
  return { hint, fix: replace({ ...span, start, end: start + word.length }, near) };
}
