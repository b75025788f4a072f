/** A simple diff of two texts, based on their common prefix and suffix. */

function sharedEnds<Item>(old: ArrayLike<Item>, now: ArrayLike<Item>): { head: number; tail: number } {
  const maxLength = Math.min(old.length, now.length);
  let head = 0;
  let tail = 0;
  while (head < maxLength && old[head] === now[head]) head++;
  while (head + tail < maxLength && old[old.length - 1 - tail] === now[now.length - 1 - tail]) tail++;
  return { head, tail };
}

/** Returns a function that maps a 1-based line of `old` to its line in `now`, or to undefined if that is ambiguous. */
export function movedLines(old: string, now: string): (line: number) => number | undefined {
  const [before, after] = [old.split("\n"), now.split("\n")];
  const { head, tail } = sharedEnds(before, after);
  const added = after.length - before.length;
  const isOneEdited = added === 0 && head + tail + 1 === before.length;
  return (line) => {
    if (line <= head || isOneEdited) return line;
    if (line > before.length - tail) return line + added;
    return [line, line + added].find((candidate) => after[candidate - 1] === before[line - 1]);
  };
}

/**
 * Returns the changes that turn `old` into `now`. If only whitespace differs, only whitespace is changed, so the cursor
 * and highlighting stay in place.
 */
export function changesBetween(old: string, now: string): { from: number; to: number; insert: string }[] {
  const [before, after] = [old.split(/(\S)/u), now.split(/(\S)/u)];
  if (before.length !== after.length) {
    const { head, tail } = sharedEnds(old, now);
    return [{ from: head, to: old.length - tail, insert: now.slice(head, now.length - tail) }];
  }
  let to = 0;
  return before.flatMap((part, at) => {
    to += part.length;
    return part === after[at] ? [] : [{ from: to - part.length, to, insert: after[at]! }];
  });
}
