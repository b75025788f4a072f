/** A binary min-heap of vertices by distance, for Dijkstra's algorithm. */

type Entry = readonly [distance: number, vertex: number];

export class Heap {
  readonly #entries: Entry[] = [];

  push(entry: Entry): void {
    const entries = this.#entries;
    let at = entries.length;
    for (; at > 0 && entries[(at - 1) >> 1]![0] > entry[0]; at = (at - 1) >> 1) entries[at] = entries[(at - 1) >> 1]!;
    entries[at] = entry;
  }

  pop(): Entry | undefined {
    const entries = this.#entries;
    const first = entries[0];
    const last = entries.pop();
    if (entries.length === 0) return first;
    let at = 0;
    for (let child = 1; child < entries.length; child = 2 * at + 1) {
      if (child + 1 < entries.length && entries[child + 1]![0] < entries[child]![0]) child++;
      if (entries[child]![0] >= last![0]) break;
      entries[at] = entries[child]!;
      at = child;
    }
    entries[at] = last!;
    return first;
  }
}
