/** The simulator's event queue: a binary min-heap ordered by virtual time, with ties broken by insertion order. */
interface Appointment {
  readonly time: number;
  readonly order: number;
  readonly happen: () => void;
}

export class Agenda {
  /** Virtual milliseconds since the start. */
  now = 0;
  readonly #heap: Appointment[] = [];
  #entered = 0;

  /**
   * Schedules a callback. The delay is rounded up to whole milliseconds, so that timers take exactly their stated time.
   */
  after(delay: number, happen: () => void): void {
    const heap = this.#heap;
    const entered = { time: this.now + Math.ceil(delay), order: this.#entered++, happen };
    let place = heap.length;
    for (let parent = (place - 1) >> 1; place > 0 && isLater(heap[parent]!, entered); parent = (place - 1) >> 1) {
      heap[place] = heap[parent]!;
      place = parent;
    }
    heap[place] = entered;
  }

  /** Advances the clock to the next event and runs it. Returns false if there is no event at or before `end`. */
  proceed(end: number): boolean {
    const heap = this.#heap;
    const first = heap[0];
    if (!first || first.time > end) return false;
    const last = heap.pop()!;
    let place = 0;
    for (let left = 1; left < heap.length; left = 2 * place + 1) {
      const child = left + 1 < heap.length && isLater(heap[left]!, heap[left + 1]!) ? left + 1 : left;
      if (!isLater(last, heap[child]!)) break;
      heap[place] = heap[child]!;
      place = child;
    }
    if (last !== first) heap[place] = last;
    this.now = first.time;
    first.happen();
    return true;
  }
}

const isLater = (one: Appointment, other: Appointment): boolean =>
  one.time > other.time || (one.time === other.time && one.order > other.order);
