/**
 * Identifies timers that need not be tracked because the same input is available at any time, either as a model action
 * or because the code declares it. This is valid as long as the code and its contract treat the input the same whether
 * it comes from the node itself or from a client; otherwise the timer is tracked.
 */
import { ImplementationError, ImpureCodeError, type TypedData } from "../../protocol/runtime/index.ts";

/** Tests whether a call has the same outcome if its input comes from the node itself. */
type IsAlike = () => boolean;

export class RedundantTimers {
  readonly #isAlwaysAvailable: (timer: TypedData) => boolean;
  /** For each input type whose timer has not been started, the tests of the calls so far. */
  readonly #postponed: Map<string, IsAlike[]>;
  readonly #started = new Set<string>();
  readonly senderDependent = new Set<string>();

  /** `types` includes the type of every input that is always available. */
  constructor(types: readonly string[], isAlwaysAvailable: (timer: TypedData) => boolean) {
    this.#postponed = new Map(types.map((type) => [type, []]));
    this.#isAlwaysAvailable = isAlwaysAvailable;
  }

  /** Whether the code has started a timer that is not tracked. */
  get isAnyStarted(): boolean {
    return [...this.#started].some((type) => !this.senderDependent.has(type));
  }

  has(timer: TypedData): boolean {
    const { type } = timer;
    if (this.senderDependent.has(type) || !this.#isAlwaysAvailable(timer)) return false;
    for (const isAlike of this.#postponed.get(type) ?? []) this.#test(type, isAlike);
    this.#postponed.delete(type);
    this.#started.add(type);
    return !this.senderDependent.has(type);
  }

  /** Records a call whose input did not come from the node itself. */
  record(type: string, isAlike: IsAlike): void {
    if (this.#started.has(type)) this.#test(type, isAlike);
    else this.#postponed.get(type)?.push(isAlike);
  }

  #test(type: string, isAlike: IsAlike): void {
    try {
      if (this.senderDependent.has(type) || isAlike()) return;
    } catch (problem) {
      // The timer may not be running in this state. If it is, the search that tracks it reports the error.
      if (problem instanceof ImpureCodeError || !(problem instanceof ImplementationError)) throw problem;
    }
    this.senderDependent.add(type);
  }
}
