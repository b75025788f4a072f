/** Two texts by what they have in common at their start and at their end. */

function sharedEnds<Item>(old: ArrayLike<Item>, now: ArrayLike<Item>): { head: number; tail: number } {
  const most = Math.min(old.length, now.length);
  let head = 0;
  let tail = 0;
  while (head < most && old[head] === now[head]) head++;
  while (head + tail < most && old[old.length - 1 - tail] === now[now.length - 1 - tail]) tail++;
  return { head, tail };
}

/** Where a line of `old` is now, from 1; nowhere, if that is not clear. */
export function movedLines(old: string, now: string): (line: number) => number | undefined {
  const [before, after] = [old.split("\n"), now.split("\n")];
  const { head, tail } = sharedEnds(before, after);
  const added = after.length - before.length;
  const isOneEdited = added === 0 && head + tail + 1 === before.length;
  return (line) => {
    if (line <= head || isOneEdited) return line;
    if (line > before.length - tail) return line + added;
    return [line, line + added].find((place) => after[place - 1] === before[line - 1]);
  };
}

/** Changes that make `now` of `old`. Where only spaces differ, only they change: cursor and colours stay at their words. */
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
