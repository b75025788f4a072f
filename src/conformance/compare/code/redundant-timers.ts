/**
 * Identifies timers that need not be tracked because the same input is available at any time, either as a model action
 * or because the code declares it. This is valid as long as the code treats the input the same whether it comes from
 * the node itself or from a client; otherwise the timer is tracked.
 */
import type { TypedData } from "../../protocol/runtime/index.ts";

type Call = readonly [memory: unknown, input: TypedData];

/** Code that inspects the sender does so consistently, so a few calls reveal it. */
const maxCalls = 200;

export class RedundantTimers {
  readonly #isAlwaysAvailable: (timer: TypedData) => boolean;
  readonly #isAlike: (...call: Call) => boolean;
  /** Calls with inputs from other senders, by input type. */
  readonly #calls = new Map<string, Call[]>();
  readonly #started = new Set<string>();
  readonly senderDependent = new Set<string>();

  /** `isAlike` tests whether the code behaves the same if the input comes from the node itself. */
  constructor(isAlwaysAvailable: (timer: TypedData) => boolean, isAlike: (...call: Call) => boolean) {
    this.#isAlwaysAvailable = isAlwaysAvailable;
    this.#isAlike = isAlike;
  }

  has(timer: TypedData): boolean {
    const { type } = timer;
    if (this.senderDependent.has(type) || !this.#isAlwaysAvailable(timer)) return false;
    if (!this.#started.has(type)) for (const call of this.#calls.get(type) ?? []) this.#compare(call);
    this.#started.add(type);
    return !this.senderDependent.has(type);
  }

  /** Records an input that did not come from the node itself. */
  record(memory: unknown, input: TypedData): void {
    const calls = this.#calls.get(input.type) ?? [];
    if (calls.length >= maxCalls) return;
    this.#calls.set(input.type, calls);
    calls.push([memory, input]);
    if (this.#started.has(input.type)) this.#compare([memory, input]);
  }

  #compare([memory, input]: Call): void {
    if (!this.#isAlike(memory, input)) this.senderDependent.add(input.type);
  }
}
