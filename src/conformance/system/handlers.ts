/** Calls the handlers of a system, one at a time or overlapping, and records when each starts and ends. */
import { isPromise } from "../../base/support/index.ts";
import type { Values } from "../compare/index.ts";
import type { System } from "../protocol/definition/index.ts";
import { type HandledAction, SetupError } from "./binding.ts";
import { argumentsOf, type Call, type Partner } from "./calls.ts";
import { type CallGuard, type Renew, thrownText } from "./guarded-call.ts";
import type { ObservationReader } from "./observation.ts";
import type { MadeCall } from "./orders.ts";

export class Handlers {
  readonly #system: System;
  readonly #values: Values;
  readonly #reader: ObservationReader;
  readonly #guard: CallGuard;
  readonly #durations = new Map<HandledAction, number>();
  readonly #waited = new Set<HandledAction>();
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
   * Whether a handler has ever returned a promise that was still pending. Another call can run in the middle of it then,
   * even if it awaits only promises that are already resolved. No clock is involved.
   */
  readonly hasWaited = (handled: HandledAction): boolean => this.#waited.has(handled);

  /** Starts each call after its delay, and waits for all. `made` is updated as they go, so that it also describes a hang. */
  async make(
    instance: unknown,
    { calls, partners = [] }: { readonly calls: readonly Call[]; readonly partners?: readonly Partner[] | undefined },
    made: MadeCall[],
    renew: Renew,
  ): Promise<void> {
    const errors: unknown[] = [];
    const starts: number[] = [];
    const promises: Promise<unknown>[] = [];
    /** Each call has its own time limit, so the guard counts from the oldest one that is running. */
    const isInTime = (): boolean => renew(starts.find((_, at) => made[at]!.end === undefined) ?? this.#guard.now());
    const start = async (call: Call): Promise<void> => {
      starts.push(this.#guard.now());
      await this.#start(instance, call, made, promises).catch((error) => errors.push(error));
      if (partners.length > 0) isInTime();
    };
    const running = [start(calls[0]!)];
    for (const [at, { delay }] of partners.entries()) {
      try {
        // With `after`, no more microtasks pass than in `await first(); second()`.
        if (delay !== 0) await (delay === "after" ? promises[at] : this.#guard.wait(delay, running[at]!));
      } catch {
        await running[at];
      }
      if (errors.length === 0 && isInTime()) running.push(start(calls[at + 1]!));
      else break;
    }
    await Promise.all(running);
    if (errors.length > 0) throw errors[0];
  }

  async #start(instance: unknown, call: Call, made: MadeCall[], promises: Promise<unknown>[]): Promise<void> {
    const { handler, answer: variable } = call.handled;
    const [args, started, start] = [argumentsOf(call, this.#values), this.#guard.now(), this.#events++];
    const at = made.push({ call, start }) - 1;
    let isBlocking = true;
    const ended = (): MadeCall => ({ call, start, end: this.#events++, isBlocking });
    let value: unknown;
    try {
      value = this.#system.actions[handler]!(instance, args);
      if (typeof (value as Partial<PromiseLike<unknown>> | undefined)?.then === "function") {
        // If the promise is settled already, its callback runs before the next one.
        const promise = isPromise(value) ? value : Promise.resolve(value);
        promises[at] = promise;
        let isSettled = false;
        const settle = (): unknown => (isSettled = true);
        void promise.then(settle, settle);
        void Promise.resolve().then(() => {
          isBlocking = isSettled;
          if (!isSettled) this.#waited.add(call.handled);
        });
        value = await promise;
      }
    } catch (error) {
      made[at] = { ...ended(), error: thrownText(error) };
      if (!this.#isUnknown(call, error)) throw error;
      made[at] = { ...made[at], isUnknown: true };
      return;
    }
    made[at] = { ...ended(), answer: variable && this.#reader.value(variable.type, value) };
    this.#measure(call, this.#guard.now() - started);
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
