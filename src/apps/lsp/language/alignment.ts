/**
 * Maps offsets between two versions of a text with a patience diff. Editors may send only the new text, not the edits.
 */

interface Common {
  readonly before: number;
  readonly after: number;
  readonly length: number;
}

/** The recursion limit. Each level halves the remaining text, unless lines were reordered. */
const maxDepth = 12;

export class Alignment {
  readonly #common: Common[] = [];

  constructor(before: string, after: string) {
    this.#align(before, after, 0, 0, 0);
  }

  /** Maps an offset in the old text to the new text. Returns undefined if the character was deleted. */
  forward(offset: number): number | undefined {
    const part = this.#common.find(({ before, length }) => before <= offset && offset < before + length);
    return part && offset - part.before + part.after;
  }

  back(offset: number): number | undefined {
    const part = this.#common.find(({ after, length }) => after <= offset && offset < after + length);
    return part && offset - part.after + part.before;
  }

  #align(one: string, other: string, before: number, after: number, depth: number): void {
    const shorter = Math.min(one.length, other.length);
    let head = 0;
    while (head < shorter && one[head] === other[head]) head++;
    let tail = 0;
    while (tail < shorter - head && one.at(-1 - tail) === other.at(-1 - tail)) tail++;
    this.#common.push(
      { before, after, length: head },
      { before: before + one.length - tail, after: after + other.length - tail, length: tail },
    );
    const [left, right] = [one.slice(head, one.length - tail), other.slice(head, other.length - tail)];
    const anchor = depth < maxDepth ? anchorOf(left, right) : undefined;
    if (!anchor) return;
    const [i, j] = anchor;
    this.#align(left.slice(0, i), right.slice(0, j), before + head, after + head, depth + 1);
    this.#align(left.slice(i), right.slice(j), before + head + i, after + head + j, depth + 1);
  }
}

/** Returns the offsets of a line near the middle that occurs exactly once in each text. */
function anchorOf(one: string, other: string): readonly [number, number] | undefined {
  const others = uniqueLines(other);
  const shared = [...uniqueLines(one)].flatMap(([line, at]) => {
    const there = others.get(line);
    return at === undefined || there === undefined ? [] : [[at, there] as const];
  });
  return shared[shared.length >> 1];
}

function uniqueLines(text: string): ReadonlyMap<string, number | undefined> {
  const starts = new Map<string, number | undefined>();
  for (const { 0: line, index } of text.matchAll(/\S.*/g)) starts.set(line, starts.has(line) ? undefined : index);
  return starts;
}
