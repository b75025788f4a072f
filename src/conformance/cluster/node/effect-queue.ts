/**
 * Keeps a node's effects in order while a message is still on its way to the operating system.
 *
 * Suppose that one step sends a message that the model cannot lose, and the next step writes. TLS may hold the message
 * until the next turn of the event loop. A crash in between would keep the later write and lose the earlier message,
 * which no crash of the model does. So the node calls `pause` after such a message, and the write waits here.
 */

/** With more effects waiting, the node no longer pauses, so that its memory stays bounded. */
const maxWaitingEffects = 10_000;

export class EffectQueue {
  readonly #fail: (problem: unknown) => void;
  #waiting: (() => void)[] = [];
  /** Set during a pause. */
  #resume: NodeJS.Immediate | undefined;

  /** `fail` receives the error of an effect that had to wait. */
  constructor(fail: (problem: unknown) => void) {
    this.#fail = fail;
  }

  /** Performs the effect now, or after those that wait. */
  run(effect: () => void): void {
    if (this.#resume || this.#waiting.length > 0) this.#waiting.push(effect);
    else effect();
  }

  /** Called by an effect, to make the later ones wait for the next turn of the event loop. */
  pause(): void {
    if (this.#waiting.length < maxWaitingEffects) this.#resume ??= setImmediate(() => this.#runWaiting());
  }

  /** Drops the effects that wait, as a crash does. */
  discard(): void {
    clearImmediate(this.#resume);
    [this.#resume, this.#waiting] = [undefined, []];
  }

  #runWaiting(): void {
    this.#resume = undefined;
    try {
      while (!this.#resume && this.#waiting.length > 0) this.#waiting.shift()!();
    } catch (problem) {
      this.#fail(problem);
    }
  }
}
