/** The simulator's event queue: a binary min-heap ordered by virtual time, with ties broken by insertion order. */
interface ScheduledEvent {
  readonly time: number;
  readonly order: number;
  readonly callback: () => void;
}

export class EventQueue {
  /** Virtual milliseconds since the start. */
  now = 0;
  readonly #heap: ScheduledEvent[] = [];
  #entered = 0;

  /**
   * Schedules a callback. The delay is rounded up to whole milliseconds, so that timers take exactly their stated time.
   */
  after(delay: number, callback: () => void): void {
    const heap = this.#heap;
    const entered = { time: this.now + Math.ceil(delay), order: this.#entered++, callback };
    let index = heap.length;
    for (let parent = (index - 1) >> 1; index > 0 && isLater(heap[parent]!, entered); parent = (index - 1) >> 1) {
      heap[index] = heap[parent]!;
      index = parent;
    }
    heap[index] = entered;
  }

  /** Advances the clock to the next event and runs it. Returns false if there is no event at or before `end`. */
  runNext(end: number): boolean {
    const heap = this.#heap;
    const first = heap[0];
    if (!first || first.time > end) return false;
    const last = heap.pop()!;
    let index = 0;
    for (let left = 1; left < heap.length; left = 2 * index + 1) {
      const child = left + 1 < heap.length && isLater(heap[left]!, heap[left + 1]!) ? left + 1 : left;
      if (!isLater(last, heap[child]!)) break;
      heap[index] = heap[child]!;
      index = child;
    }
    if (last !== first) heap[index] = last;
    this.now = first.time;
    first.callback();
    return true;
  }
}

const isLater = (one: ScheduledEvent, other: ScheduledEvent): boolean =>
  one.time > other.time || (one.time === other.time && one.order > other.order);
