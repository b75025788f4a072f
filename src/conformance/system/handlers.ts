/** Calls the handlers of a system, one at a time or overlapping, and records when each starts and ends. */
import { isPromise } from "../../base/support/index.ts";
import type { Values } from "../compare/index.ts";
import type { System } from "../protocol/definition/index.ts";
import { type HandledAction, SetupError } from "./binding.ts";
import { argumentsOf, type Call, type Partner } from "./calls.ts";
import { type CallGuard, thrownText } from "./guarded-call.ts";
import type { ObservationReader } from "./observation.ts";
import type { MadeCall } from "./orders.ts";

type Ending = ({ readonly value: unknown } | { readonly error: unknown }) & { readonly end: number };

export class Handlers {
  readonly #system: System;
  readonly #values: Values;
  readonly #reader: ObservationReader;
  readonly #guard: CallGuard;
  readonly #durations = new Map<HandledAction, number>();
  #events = 0;

  constructor(system: System, values: Values, reader: ObservationReader, guard: CallGuard) {
    this.#system = system;
    this.#values = values;
    this.#reader = reader;
    this.#guard = guard;
  }

  /** The usual time of a call, in milliseconds. */
  readonly durationOf = ({ handled }: Call): number => this.#durations.get(handled) ?? 1;

  /**
   * Starts each call after its delay, and waits for all. `made` is updated as they start and end, so that it also
   * describes a hang. `renew` restarts the time limit, and returns false once the caller has stopped waiting.
   */
  async make(
    instance: unknown,
    { calls, partners = [] }: { readonly calls: readonly Call[]; readonly partners?: readonly Partner[] | undefined },
    made: MadeCall[],
    renew: () => boolean,
  ): Promise<void> {
    const errors: unknown[] = [];
    const start = (call: Call): Promise<unknown> =>
      this.#start(instance, call, made).catch((error) => errors.push(error));
    const running = [start(calls[0]!)];
    for (const [at, { delay }] of partners.entries()) {
      if (delay !== 0) await (delay === "after" ? running[at] : this.#guard.wait(delay, running[at]!));
      if (errors.length === 0 && renew()) running.push(start(calls[at + 1]!));
      else break;
    }
    await Promise.all(running);
    if (errors.length > 0) throw errors[0];
  }

  async #start(instance: unknown, call: Call, made: MadeCall[]): Promise<void> {
    const { handler, answer: variable } = call.handled;
    const [args, started, start] = [argumentsOf(call, this.#values), this.#guard.now(), this.#events++];
    const at = made.push({ call, start }) - 1;
    const result = this.#endingOf(() => this.#system.actions[handler]!(instance, args));
    const ending = "end" in result ? result : await result;
    const ended = { call, start, end: ending.end };
    if ("error" in ending) {
      made[at] = { ...ended, error: thrownText(ending.error) };
      if (!this.#isUnknown(call, ending.error)) throw ending.error;
      made[at] = { ...made[at], isUnknown: true };
      return;
    }
    made[at] = { ...ended, answer: variable && this.#reader.value(variable.type, ending.value) };
    this.#measure(call, this.#guard.now() - started);
  }

  /** A handler has ended when it returns, unless it returns a promise that is still pending. `async () => execSync(…)` does not. */
  #endingOf(handler: () => unknown): Ending | Promise<Ending> {
    let value: unknown;
    try {
      value = handler();
    } catch (error) {
      return { error, end: this.#events++ };
    }
    let returned: number | undefined = this.#events++;
    const promise = value as PromiseLike<unknown> | undefined;
    if (typeof promise?.then !== "function") return { value, end: returned };
    const end = (): number => returned ?? this.#events++;
    const ending = new Promise<Ending>((resolve) =>
      (isPromise(promise) ? promise : Promise.resolve(promise)).then(
        (value) => resolve({ value, end: end() }),
        (error) => resolve({ error, end: end() }),
      ),
    );
    // The callbacks of a settled promise run before this one.
    void Promise.resolve().then(() => (returned = undefined));
    return ending;
  }

  #isUnknown({ handled }: Call, error: unknown): boolean {
    if (handled.action.kind !== "action" || !this.#system.unknown) return false;
    let verdict: unknown;
    try {
      verdict = this.#system.unknown(error);
    } catch (own) {
      throw new SetupError(`\`unknown\` threw ${thrownText(own)}, when it was given ${thrownText(error)}`);
    }
    if (isPromise(verdict)) throw new SetupError("`unknown` returned a promise", "it must return true or false");
    return Boolean(verdict);
  }

  /** Follows the median, so that one stall does not spread the delays. A slow first call is forgotten at once. */
  #measure({ handled }: Call, time: number): void {
    const usual = this.#durations.get(handled) ?? time;
    this.#durations.set(handled, time < usual / 4 ? time : usual * (time > usual ? 1.1 : 0.9));
  }
}
