/**
 * A set of positive integers that mostly arrive in order. It is stored as ranges, so millions of them take almost no
 * memory.
 */
export class RangeSet {
  /** Inclusive ranges, sorted and non-adjacent. */
  readonly #ranges: [number, number][] = [];
  size = 0;

  /** The largest member, or 0 if the set is empty. */
  get last(): number {
    return this.#ranges.at(-1)?.[1] ?? 0;
  }

  get ranges(): readonly (readonly [number, number])[] {
    return this.#ranges;
  }

  has(number: number): boolean {
    return this.#find(number) !== undefined;
  }

  add(number: number): void {
    if (this.has(number)) return;
    this.size += 1;
    const ranges = this.#ranges;
    let index = ranges.length;
    while (index > 0 && (ranges[index - 1]?.[0] ?? 0) > number) index -= 1;
    const [before, after] = [ranges[index - 1], ranges[index]];
    const joinsBefore = before !== undefined && before[1] === number - 1;
    const joinsAfter = after !== undefined && after[0] === number + 1;
    if (joinsBefore && joinsAfter) {
      before[1] = after[1];
      ranges.splice(index, 1);
    } else if (joinsBefore) before[1] = number;
    else if (joinsAfter) after[0] = number;
    else ranges.splice(index, 0, [number, number]);
  }

  #find(number: number): [number, number] | undefined {
    const ranges = this.#ranges;
    const last = ranges.at(-1);
    if (!last || number > last[1]) return undefined;
    let [low, high] = [0, ranges.length - 1];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((ranges[middle]?.[1] ?? 0) < number) low = middle + 1;
      else high = middle;
    }
    const range = ranges[low];
    return range && range[0] <= number ? range : undefined;
  }
}
