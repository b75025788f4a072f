/** Real-time timers for a node. Starting a running timer restarts it. Timers do not survive the process. */
export type Range = readonly [number, number];

export class Timers {
  readonly #cancel = new Map<string, () => void>();
  readonly #expire: (timer: string) => void;

  constructor(expire: (timer: string) => void) {
    this.#expire = expire;
  }

  /** Starts a timer with a random duration between `from` and `to` milliseconds. */
  start(timer: string, [from, to]: Range): void {
    this.#cancel.get(timer)?.();
    const end = () => {
      this.#cancel.delete(timer);
      this.#expire(timer);
    };
    if (to === 0) {
      // A zero delay fires after the inputs that have already arrived.
      const soon = setImmediate(end);
      this.#cancel.set(timer, () => clearImmediate(soon));
    } else {
      const later = setTimeout(end, from + Math.random() * (to - from));
      this.#cancel.set(timer, () => clearTimeout(later));
    }
  }

  stop(timer: string): void {
    this.#cancel.get(timer)?.();
    this.#cancel.delete(timer);
  }

  stopAll(): void {
    for (const cancel of this.#cancel.values()) cancel();
    this.#cancel.clear();
  }
}
