/** Calls the handlers of a system, one at a time or overlapping, and records when each starts and ends. */
import { isPromise } from "../../base/support/index.ts";
import type { Values } from "../compare/index.ts";
import type { System } from "../protocol/definition/index.ts";
import { type HandledAction, SetupError } from "./binding.ts";
import { argumentsOf, type Call, type Partner } from "./calls.ts";
import { type CallGuard, type Renew, thrownText } from "./guarded-call.ts";
import type { ObservationReader } from "./observation.ts";
import type { MadeCall } from "./orders.ts";
import type { Hold, OperationCounts, OwnedServer } from "./owned-server.ts";

/** A held operation waits until its partner has returned, but that may wait for it in turn. So this limits the stall. */
const stall = { timesUsual: 4, minMilliseconds: 8, maxMilliseconds: 250 };
/** A server may go on writing after it has answered. A fault waits this long for such a write. */
const lateWriteMilliseconds = 10;

/** The calls of one step. */
interface Step {
  readonly instance: unknown;
  readonly made: MadeCall[];
  readonly promises: Promise<unknown>[];
  readonly isMeasured: boolean;
  /** Gives a call its whole time limit again. */
  renew(at: number): void;
}

export class Handlers {
  readonly #system: System;
  readonly #values: Values;
  readonly #reader: ObservationReader;
  readonly #guard: CallGuard;
  readonly #server: OwnedServer | undefined;
  readonly #operations = new Map<HandledAction, OperationCounts>();
  readonly #durations = new Map<HandledAction, number>();
  readonly #waited = new Set<HandledAction>();
  #events = 0;

  constructor(system: System, values: Values, reader: ObservationReader, guard: CallGuard, server?: OwnedServer) {
    this.#system = system;
    this.#values = values;
    this.#reader = reader;
    this.#guard = guard;
    this.#server = server;
  }

  /** The usual time of a call, in milliseconds. */
  readonly durationOf = ({ handled }: Call): number => this.#durations.get(handled) ?? 1;

  /** The most file operations that an owned server has made during one call. */
  readonly operationsOf = (handled: HandledAction): OperationCounts =>
    this.#operations.get(handled) ?? { all: 0, writes: 0 };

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
    const [first, point] = [calls[0]!, partners[0]?.delay];
    const hold = typeof point === "object" ? this.#server?.hold(first.self, point) : undefined;
    const count = first.handled.action.kind === "action" ? this.#server?.countOperations(first.self) : undefined;
    const renewCall = (at: number): void => {
      starts[at] = this.#guard.now();
      isInTime();
    };
    const step: Step = { instance, made, promises, isMeasured: !hold, renew: renewCall };
    const start = async (call: Call): Promise<void> => {
      starts.push(this.#guard.now());
      await this.#start(call, step).catch((error) => errors.push(error));
      if (partners.length > 0) isInTime();
    };
    const running = [start(first)];
    for (const [at, { call, delay }] of partners.entries()) {
      try {
        // With `after`, no more microtasks pass than in `await first(); second()`.
        if (typeof delay !== "object") {
          if (delay !== 0) await (delay === "after" ? promises[at] : this.#guard.wait(delay, running[at]!));
        } else if (hold && at === 0) await this.#reach(hold, running[0]!, call, made);
      } catch {
        await running[at];
      }
      if (errors.length === 0 && isInTime()) running.push(start(calls[at + 1]!));
      else break;
      if (hold && at === 0) void this.#guard.wait(this.#stallFor(call), running[1]!).then(hold.release);
    }
    if (!running[1]) hold?.release();
    await Promise.all(running);
    hold?.release();
    if (count && made.every(({ call }) => call.handled === first.handled)) this.#count(first, count(), made.length);
    if (errors.length > 0) throw errors[0];
  }

  /** Waits until the first call is held, or else has ended. */
  async #reach(hold: Hold, first: Promise<void>, partner: Call, made: MadeCall[]): Promise<void> {
    const late = partner.handled.action.kind === "action" ? 0 : lateWriteMilliseconds;
    const heldAt = await Promise.race([hold.reached, first.then(() => this.#guard.wait(late, hold.reached))]);
    if (heldAt) made[0] = { ...made[0]!, heldAt };
    else hold.release();
  }

  #stallFor(partner: Call): number {
    const { timesUsual, minMilliseconds, maxMilliseconds } = stall;
    return Math.min(Math.max(timesUsual * this.durationOf(partner), minMilliseconds), maxMilliseconds);
  }

  async #start(call: Call, { instance, made, promises, isMeasured, renew }: Step): Promise<void> {
    const { handler, action, answer: variable } = call.handled;
    const [args, start] = [argumentsOf(call, this.#values), this.#events++];
    const at = made.push({ call, start }) - 1;
    let [started, isBlocking] = [this.#guard.now(), true];
    const ended = (): MadeCall => ({ ...made[at]!, end: this.#events++, isBlocking });
    const killStarts = async (): Promise<unknown> => {
      for (const moment of call.killedAt!) {
        const kill = await this.#server!.killDuringStart(call.self, moment);
        made[at] = { ...made[at]!, kills: [...(made[at]!.kills ?? []), kill] };
        renew(at);
      }
      started = this.#guard.now();
      return this.#system.actions[handler]!(instance, args);
    };
    let value: unknown;
    try {
      value = call.killedAt ? killStarts() : this.#system.actions[handler]!(instance, args);
      if (typeof (value as Partial<PromiseLike<unknown>> | undefined)?.then === "function") {
        // If the promise is settled already, its callback runs before the next one.
        const promise = isPromise(value) ? value : Promise.resolve(value);
        let isSettled = false;
        const settle = (): unknown => (isSettled = true);
        void promise.then(settle, settle);
        void Promise.resolve().then(() => {
          isBlocking = isSettled;
          if (!isSettled) this.#waited.add(call.handled);
        });
        promises[at] = this.#server && action.kind === "action" ? this.#server.outcomeOf(call.self, promise) : promise;
        value = await promises[at];
      }
    } catch (error) {
      made[at] = { ...ended(), error: thrownText(error) };
      if (!this.#isUnknown(call, error)) throw error;
      made[at] = { ...made[at], isUnknown: true };
      return;
    }
    made[at] = { ...ended(), answer: variable && this.#reader.value(variable.type, value) };
    if (isMeasured) this.#measure(call, this.#guard.now() - started);
  }

  /** `counts` is the total of `calls` calls of one action. */
  #count({ handled }: Call, counts: OperationCounts, calls: number): void {
    const most = (kind: keyof OperationCounts): number =>
      Math.max(this.operationsOf(handled)[kind], Math.ceil(counts[kind] / calls));
    this.#operations.set(handled, { all: most("all"), writes: most("writes") });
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
