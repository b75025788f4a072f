/**
 * The waits that are usually over before anything else happens: connecting, closing, reading a body, random bytes. Each
 * ends within the step that starts it. If the node could get another input meanwhile, the search also takes the step
 * with that wait as the `slowWait` of its input, which makes the wait a task.
 */
import type { Openings } from "./steps.ts";
import { VirtualTimer, type VirtualTimers } from "./virtual-timers.ts";

export type Schedule = (run: () => void) => void;

interface WaitEnd extends Openings {
  /** The timers that were running. */
  readonly timers: readonly VirtualTimer[];
}

const withTimeouts = ({ timers, ...openings }: WaitEnd): Openings => ({
  ...openings,
  hasTimer: openings.hasTimer || timers.some((timer) => !VirtualTimer.settingsOf(timer)),
});

/** The short waits of one step. */
export class ShortWaits {
  readonly #ends: (WaitEnd | undefined)[] = [];
  readonly #timers: VirtualTimers;
  readonly #slow: number | undefined;
  readonly #openingsNow: () => Openings;
  #running = 0;

  constructor(timers: VirtualTimers, slow: number | undefined, openingsNow: () => Openings) {
    this.#timers = timers;
    this.#slow = slow;
    this.#openingsNow = openingsNow;
  }

  /** For each wait in the order of their starts, what could reach the node when it ended. Call it after the step. */
  openings(): readonly (Openings | undefined)[] {
    return this.#ends.map((end) => end && withTimeouts(end));
  }

  start(task: string, callback: () => void, schedule: Schedule): boolean {
    const number = this.#ends.push(undefined);
    if (number === this.#slow) {
      this.#timers.create({ callback, delay: 0, repeats: false, task, isShort: true });
      return true;
    }
    this.#running++;
    schedule(() => {
      const openings = this.#openingsNow();
      const overtakes = this.#slow !== undefined && this.#slow <= this.#ends.length;
      const hasWork = --this.#running > 0 || openings.hasWork;
      this.#ends[number - 1] = { ...openings, hasWork, overtakes, timers: this.#timers.running };
      callback();
    });
    return false;
  }
}
