/** Makes one run of a real system: starts it, makes the calls of a script, compares after each, and stops it. */
import { Cancelled, errorMessage, type Supervisor } from "../../base/support/index.ts";
import type { Failure } from "../../checker/interpreter/index.ts";
import type { Property } from "../../language/ir/index.ts";
import { parametersOf, type Values } from "../compare/index.ts";
import type { System } from "../protocol/definition/index.ts";
import { SetupError } from "./binding.ts";
import { argumentsOf, type Call } from "./calls.ts";
import { agrees, type Observation, ObservationReader, type Observed, showsView } from "./observation.ts";
import type { Move, Outcome, Position, Positions } from "./positions.ts";

export type CallError =
  | { readonly error: unknown }
  /** An exception or a rejection that nothing handled, since the previous call. */
  | { readonly uncaught: unknown }
  /** `abandoned`: the check was stopped. */
  | { readonly ended: "timeout" | "abandoned" };

export type CallResult<T> = { readonly value: T } | CallError;

/** The real clock, and calls with a time limit. */
export interface CallGuard {
  call<T>(work: () => T | PromiseLike<T>, options?: { readonly mustFinish?: boolean }): Promise<CallResult<T>>;
  now(): number;
  sleep(milliseconds: number): Promise<void>;
  /** Called if the process exits during the check. */
  onExit: (() => void) | undefined;
}

/** Chooses the calls of a run. It is resumed with the outcome that the system showed. */
export type Script = (start: Outcome) => Generator<Move, void, Outcome>;

export type Cause =
  | { readonly kind: "difference"; readonly observation: Observation; readonly expected: readonly Outcome[] }
  | { readonly kind: "handler" | "shows"; readonly result: CallError }
  | { readonly kind: "model"; readonly failure: Failure }
  | { readonly kind: "property"; readonly property: Property; readonly candidate: Position["candidates"][number] };

export interface FailedRun {
  /** Each call, with the position before it. The last one fails, or else the start does. */
  readonly calls: readonly { readonly call: Call; readonly from: Position }[];
  readonly cause: Cause;
  readonly stopError?: string;
}

/** Sees the start and each call that the model explains. It can fail the run. */
export type RunListener = (
  outcome: Outcome,
  last?: { readonly move: Move; readonly from: Position },
) => Cause | undefined;

export const defaultTimeout = 10_000;
/** Ctrl-C also kills a server that the system has started, and that failure may be noticed before the signal. */
const signalMilliseconds = 50;

export function callErrorText(subject: string, result: CallError, { timeout = defaultTimeout }: System): string {
  if ("ended" in result) return `${subject} did not finish within the \`timeout\` of ${timeout} ms`;
  const error = "error" in result ? result.error : result.uncaught;
  const cause = error instanceof Error && error.cause !== undefined ? ` (${thrownText(error.cause)})` : "";
  return `${"error" in result ? `${subject} threw` : `while ${subject} ran, there was an unhandled`} ${thrownText(error)}${cause}`;
}

function thrownText(error: unknown): string {
  try {
    return error instanceof Error ? `${error.name}: ${error.message}` : (JSON.stringify(error) ?? errorMessage(error));
  } catch {
    return "a value that cannot be shown";
  }
}

export class Driver {
  readonly #system: System;
  readonly #positions: Positions;
  readonly #values: Values;
  readonly #reader: ObservationReader;
  readonly #guard: CallGuard;
  readonly #supervisor: Supervisor;

  constructor(system: System, positions: Positions, values: Values, guard: CallGuard, supervisor: Supervisor) {
    this.#system = system;
    this.#positions = positions;
    this.#values = values;
    this.#reader = new ObservationReader(positions.machine.model, positions.binding, values);
    this.#guard = guard;
    this.#supervisor = supervisor;
  }

  /** Returns undefined if the run passes. Throws `SetupError`, or `Cancelled` at a limit. */
  async run(script: Script, listener: RunListener): Promise<FailedRun | undefined> {
    this.#supervisor.throwIfStopped();
    const { instance } = await this.#start();
    const calls: FailedRun["calls"][number][] = [];
    let cause: Cause | undefined;
    let stopError: string | undefined;
    try {
      cause = await this.#follow(instance, script, listener, calls);
    } finally {
      stopError = await this.#stop(instance);
    }
    if (cause) return { calls, cause, ...(stopError && { stopError }) };
    if (stopError) throw new SetupError(stopError, "the system may still be running");
    return undefined;
  }

  /** Throws `Cancelled` if an interrupt may have caused a failure. */
  async ruleOutInterrupt(): Promise<void> {
    await this.#guard.sleep(signalMilliseconds);
    if (this.#supervisor.poll() === "interrupted") throw new Cancelled("interrupted");
  }

  /** The instance is wrapped, so that it is awaited only once. */
  async #start(): Promise<{ readonly instance: unknown }> {
    const start = async () => ({ instance: await this.#system.start(parametersOf(this.#positions.machine.model)) });
    let starting: ReturnType<typeof start> | undefined;
    const result = await this.#guard.call(() => (starting = start()), { mustFinish: true });
    if ("value" in result) {
      this.#guard.onExit = () => this.#system.stop?.(result.value.instance);
      return result.value;
    }
    // A start that is merely late gets the same time again, so that its system can be stopped.
    await this.#guard.call(() => starting?.then(({ instance }) => this.#system.stop?.(instance)), { mustFinish: true });
    throw new SetupError(callErrorText("`start`", result, this.#system));
  }

  async #stop(instance: unknown): Promise<string | undefined> {
    this.#guard.onExit = undefined;
    const result = await this.#guard.call(() => this.#system.stop?.(instance), { mustFinish: true });
    return "value" in result ? undefined : callErrorText("`stop`", result, this.#system);
  }

  async #follow(
    instance: unknown,
    script: Script,
    listener: RunListener,
    calls: FailedRun["calls"][number][],
  ): Promise<Cause | undefined> {
    const { initial } = this.#positions;
    const first = await this.#observe(instance, initial, undefined, initial.length === 1 ? "match" : "end");
    if ("result" in first)
      throw new SetupError(`after \`start\`, ${callErrorText("`shows`", first.result, this.#system)}`);
    if ("kind" in first) return first;
    let here = first;
    let cause = listener(here);
    const moves = script(here);
    for (let next = moves.next(); !cause && !next.done; next = moves.next(here)) {
      const [move, from] = [next.value, here];
      calls.push({ call: move.call, from });
      const outcome = await this.#make(instance, move, from);
      if ("kind" in outcome) return outcome;
      here = outcome;
      cause = listener(here, { move, from });
    }
    if (cause || !this.#system.settle) return cause;
    // No later call would notice if the last one had a second, late effect.
    const last = await this.#observe(instance, [here], here.answer, "end");
    return "kind" in last ? last : undefined;
  }

  async #make(
    instance: unknown,
    { call, outcomes, isEnabled, failure }: Move,
    from: Position,
  ): Promise<Outcome | Cause> {
    if (failure) return { kind: "model", failure };
    const { handler, answer: variable } = call.handled;
    const result = await this.#call(async () => {
      const returned = await this.#system.actions[handler]!(instance, argumentsOf(call, this.#values));
      return variable && this.#reader.value(variable.type, returned);
    });
    if (!("value" in result)) return { kind: "handler", result };
    const answer = result.value;
    const expected = outcomes.filter((outcome) => agrees(answer, outcome.answer));
    if (expected.length === 0) return { kind: "difference", observation: { answer }, expected: outcomes };
    const mustChange = expected.length === 1 && !showsView(from.view, expected[0]!);
    return this.#observe(instance, expected, answer, mustChange ? "match" : isEnabled ? "end" : "mismatch");
  }

  /**
   * Polls `shows` for the settling time. A match ends that early only if it is the one possible change: an unchanged
   * system may yet change, and one outcome may be on the way to another. A disabled call may not even change it briefly.
   */
  async #observe(
    instance: unknown,
    expected: readonly Outcome[],
    answer: Observed,
    until: "match" | "mismatch" | "end",
  ): Promise<Outcome | Cause> {
    const { settle = 0 } = this.#system;
    const end = this.#guard.now() + settle;
    const visible = expected[0]!.view;
    const isHidden = visible.every((value) => value === undefined);
    const read = async () => this.#reader.view(await this.#system.shows!(instance), visible);
    for (let [pause, isLast] = [1, settle === 0]; ; pause = Math.min(2 * pause, Math.ceil(settle / 10), 100)) {
      const result = await this.#call(() => (isHidden ? visible : read()));
      if (!("value" in result)) return { kind: "shows", result };
      const view = result.value;
      const outcome = expected.find((one) => showsView(view, one));
      if (isLast || until === (outcome ? "match" : "mismatch"))
        return outcome ?? { kind: "difference", observation: { view, answer }, expected };
      await this.#guard.sleep(Math.max(0, Math.min(pause, end - this.#guard.now())));
      isLast = this.#guard.now() >= end;
    }
  }

  async #call<T>(work: () => T | PromiseLike<T>): Promise<CallResult<T>> {
    this.#supervisor.throwIfStopped();
    const result = await this.#guard.call(work);
    if ("error" in result && result.error instanceof SetupError) throw result.error;
    if ("ended" in result && result.ended === "abandoned") this.#supervisor.throwIfStopped();
    return result;
  }
}
