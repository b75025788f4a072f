/** Real-time timers for a node. Starting a running timer restarts it. Timers do not survive the process. */
export type Range = readonly [number, number];

/** The number of zero-delay timers that fire before the node reads its connections again. */
const maxBurst = 256;
/** The longest delay of `setTimeout` in milliseconds. It fires at once for a longer one. */
export const maxDelay = 2 ** 31 - 1;

export class Timers {
  readonly #running = new Map<string, NodeJS.Timeout>();
  /** The zero-delay timers, in the order in which they were started. */
  readonly #due = new Set<string>();
  #burst: NodeJS.Immediate | undefined;
  readonly #expire: (timer: string) => void;

  constructor(expire: (timer: string) => void) {
    this.#expire = expire;
  }

  /** Starts a timer with a random duration between `from` and `to` milliseconds. */
  start(timer: string, [from, to]: Range): void {
    this.stop(timer);
    if (to === 0) {
      this.#due.add(timer);
      this.#burst ??= setImmediate(this.#fireDue);
      return;
    }
    this.#wait(timer, to === Infinity ? to : from + Math.random() * (to - from));
  }

  #wait(timer: string, delay: number): void {
    const end = () => {
      this.#running.delete(timer);
      if (delay > maxDelay) this.#wait(timer, delay - maxDelay);
      else this.#expire(timer);
    };
    this.#running.set(timer, setTimeout(end, Math.min(delay, maxDelay)));
  }

  stop(timer: string): void {
    clearTimeout(this.#running.get(timer));
    this.#running.delete(timer);
    this.#due.delete(timer);
  }

  stopAll(): void {
    for (const timeout of this.#running.values()) clearTimeout(timeout);
    this.#running.clear();
    this.#due.clear();
  }

  /**
   * Zero delays fire after the inputs that have already arrived. Those that they start in turn fire in the same burst,
   * so that their writes share a sync and their messages a system call.
   */
  #fireDue = (): void => {
    let left = maxBurst;
    for (const timer of this.#due) {
      if (left-- === 0) break;
      this.#due.delete(timer);
      this.#expire(timer);
    }
    this.#burst = this.#due.size > 0 ? setImmediate(this.#fireDue) : undefined;
  };
}
