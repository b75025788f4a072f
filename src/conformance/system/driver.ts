/** Makes one run of a real system: starts it, makes the calls of a script, compares after each, and stops it. */

import { Cancelled, type Supervisor } from "../../base/support/index.ts";
import type { Failure } from "../../checker/interpreter/index.ts";
import type { Property } from "../../language/ir/index.ts";
import { parametersOf, type Values } from "../compare/index.ts";
import type { System } from "../protocol/definition/index.ts";
import { SetupError } from "./binding.ts";
import { argumentsOf, type Call } from "./calls.ts";
import { type CallError, type CallGuard, type CallResult, callErrorText } from "./guarded-call.ts";
import { agrees, type Observation, ObservationReader, type Observed, showsView } from "./observation.ts";
import type { Move, Outcome, Position, Positions } from "./positions.ts";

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

/** Ctrl-C also kills a server that the system has started, and that failure may be noticed before the signal. */
const signalMilliseconds = 50;
const unstartedHint = "the cause may be in the definition, in its environment, or in the system itself";

/** A limit was reached during a call, which may never have returned. */
export class AbandonedCall extends Cancelled {}

export class Driver {
  /** Set if the latest run could not stop its system. */
  stopError: string | undefined;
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
    try {
      cause = await this.#follow(instance, script, listener, calls);
    } finally {
      this.stopError = await this.#stop(instance);
    }
    const { stopError } = this;
    if (cause) return { calls, cause, ...(stopError && { stopError }) };
    if (stopError)
      throw new SetupError(stopError, "the run had passed until then; check whether the system is still running");
    return undefined;
  }

  /** Throws `Cancelled` if an interrupt may have caused a failure. */
  async ruleOutInterrupt(): Promise<void> {
    await this.#guard.call(() => {}, { delay: signalMilliseconds });
    if (this.#supervisor.poll() === "interrupted") throw new Cancelled("interrupted");
  }

  /** The instance is wrapped, so that it is awaited only once. */
  async #start(): Promise<{ readonly instance: unknown }> {
    const start = async () => ({ instance: await this.#system.start(parametersOf(this.#positions.machine.model)) });
    let starting: ReturnType<typeof start> | undefined;
    const result = await this.#guard.call(() => (starting = start()), { mustFinish: true });
    if ("value" in result) return result.value;
    // A start that is merely late gets the same time again, so that its system can be stopped.
    await this.#guard.call(() => starting?.then(({ instance }) => this.#system.stop?.(instance)), { mustFinish: true });
    throw new SetupError(callErrorText("`start`", result, this.#system), unstartedHint);
  }

  async #stop(instance: unknown): Promise<string | undefined> {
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
      throw new SetupError(`after \`start\`, ${callErrorText("`shows`", first.result, this.#system)}`, unstartedHint);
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
    { call, outcomes, isEnabled, failure, mustLast }: Move,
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
    return this.#observe(
      instance,
      expected,
      answer,
      mustChange && !mustLast ? "match" : isEnabled ? "end" : "mismatch",
    );
  }

  /**
   * Polls `shows` for the settling time. A match ends that early only if it is the one possible change: an unchanged
   * system may yet change, and one outcome may be on the way to another. A disabled call may not even change it briefly.
   * After any other call, `shows` may throw for a while, as it does until a restarted server listens.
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
    for (let [delay, isLast] = [0, settle === 0]; ; ) {
      const result = await this.#call(() => (isHidden ? visible : read()), delay);
      if ("value" in result) {
        const view = result.value;
        const outcome = expected.find((one) => showsView(view, one));
        if (isLast || until === (outcome ? "match" : "mismatch"))
          return outcome ?? { kind: "difference", observation: { view, answer }, expected };
      } else if (isLast || until === "mismatch" || !("error" in result)) return { kind: "shows", result };
      const left = Math.ceil(end - this.#guard.now());
      delay = Math.max(0, Math.min(2 * delay + 1, Math.ceil(settle / 10), 100, left));
      isLast = delay >= left;
    }
  }

  async #call<T>(work: () => T | PromiseLike<T>, delay = 0): Promise<CallResult<T>> {
    this.#supervisor.throwIfStopped();
    const result = await this.#guard.call(work, { delay });
    if ("error" in result && result.error instanceof SetupError) throw result.error;
    if ("ended" in result && result.ended === "abandoned") throw new AbandonedCall(this.#supervisor.limit!);
    return result;
  }
}
