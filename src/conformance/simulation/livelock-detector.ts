/**
 * Detects a node whose zero-delay timers keep time from advancing forever. Messages always take time, so at one instant
 * such a node's future depends only on its own state. If that state repeats, it repeats forever.
 */
import { canonicalText, isSame } from "../protocol/runtime/index.ts";

/** Comparing states is costly, so it begins only after this many timers in a row. */
const minTimers = 1024;

/** Brent's cycle detection: each state is compared with the one at the latest power of two. */
export class LivelockDetector {
  #time = -1;
  #timers = 0;
  /** The text is needed because the code may have modified the state in place. */
  #saved: { readonly state: unknown; readonly text: string } | undefined;

  /** Call this for any step other than that of a zero-delay timer. */
  reset(): void {
    this.#timers = 0;
    this.#saved = undefined;
  }

  /** Call this when a zero-delay timer expires. `stateOf` returns all that determines the node's next steps. */
  repeats(now: number, stateOf: () => unknown): boolean {
    if (now !== this.#time) this.reset();
    this.#time = now;
    if (++this.#timers < minTimers) return false;
    const state = stateOf();
    const text = () => canonicalText(state, "a state");
    if (this.#saved && isSame(state, this.#saved.state) && text() === this.#saved.text) return true;
    if (Number.isInteger(Math.log2(this.#timers))) this.#saved = { state, text: text() };
    return false;
  }
}
