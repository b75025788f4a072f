/** Timers for the polling loops of the client and the worker. */

const step = 100;

/**
 * Awaits `work` for at most `milliseconds`, and returns `undefined` if it takes longer or `signal` is aborted. Time during
 * which this process is blocked or suspended does not count, since it could not have received a reply.
 */
export function within<T>(milliseconds: number, work: Promise<T>, signal?: AbortSignal): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    let waited = 0;
    const timer = setInterval(() => {
      waited += step;
      if (waited < milliseconds && !signal?.aborted) return;
      clearInterval(timer);
      resolve(undefined);
    }, step);
    work.then(resolve, reject).finally(() => clearInterval(timer));
  });
}

/** Lets one loop sleep until something happens. A `ring` while the loop is awake ends its next sleep at once. */
export class Alarm {
  #hasRung = false;
  #wake?: () => void;

  ring(): void {
    this.#hasRung = true;
    this.#wake?.();
  }

  async sleep(milliseconds?: number): Promise<void> {
    let timer: NodeJS.Timeout | undefined;
    if (!this.#hasRung)
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        if (milliseconds !== undefined) timer = setTimeout(resolve, milliseconds);
      });
    clearTimeout(timer);
    this.#hasRung = false;
  }
}
