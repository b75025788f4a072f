/**
 * Checks that the code reaches its goal from each explored product state, by following its single fault-free
 * continuation. States known to reach the goal are cached, so a run stops as soon as it meets one. A run that cycles,
 * or becomes quiescent before the goal, is a livelock. A run that exceeds `Goal.maxSteps` is abandoned and is
 * inconclusive.
 */

import { cached } from "../../base/source/index.ts";
import type { Envelope } from "../../checker/interpreter/index.ts";
import type { Goal, Protocol } from "../protocol/definition/index.ts";
import { ImplementationError } from "../protocol/runtime/index.ts";
import { ArrivingInputs } from "./code/extra-payloads.ts";
import type { Input } from "./code/node.ts";
import { timersOf } from "./code/timers.ts";
import { FaultFreeCalls, type InFlightMessage } from "./goal/fault-free-calls.ts";
import { FaultFreeRun, type FaultFreeStart, type FaultFreeStep, type Livelock } from "./goal/fault-free-run.ts";
import { type Sides, sharedIn } from "./outcome.ts";
import type { ProductState } from "./product-state.ts";
import { RunningTimers } from "./running-timers.ts";
import { restartOf, type Successors, startOf } from "./successors.ts";

const defaultMaxSteps = 3000;
/** On a lossy network, the number of times that time advances before messages are delivered again. */
const lossyTurns = 2;

export class GoalChecker {
  readonly #sides: Sides;
  readonly #goal: Goal;
  readonly #calls: FaultFreeCalls;
  readonly #running: RunningTimers;
  readonly #silences: readonly number[];
  readonly #arrivals: ArrivingInputs;
  readonly #messages = new Map<Input, InFlightMessage>();
  /** For each state known to reach the goal, the number of steps that this takes. */
  readonly #stepsToGoal = new Map<string, number>();
  /** The most steps that any run has needed to reach the goal. */
  longest = 0;

  constructor(sides: Sides, successors: Successors, goal: Goal, waits: Protocol["waits"]) {
    const { nodes, model, calls } = sides;
    this.#sides = sides;
    this.#goal = goal;
    this.#arrivals = new ArrivingInputs(model.inFlightMessages);
    this.#calls = new FaultFreeCalls(nodes, calls, waits);
    const begun = nodes.map((node, at) =>
      successors.isStarting(at) ? [] : timersOf(node, calls.take(node, node.first(), startOf(node)).whole.steps),
    );
    this.#running = new RunningTimers(nodes, begun);
    // Messages in a `set` network were either delivered or lost. A lossless network delivers everything.
    const { networks, faults } = model.machine.model;
    const isSet = networks.some(({ discipline }) => discipline === "set");
    const isLossy = faults.some(({ kind, total }) => kind === "loss" && total === undefined);
    this.#silences = isSet ? [lossyTurns] : isLossy ? [0, lossyTurns] : [0];
  }

  /** Returns the run that fails to reach the goal from this product state, if there is one. */
  from(pair: ProductState): Livelock | undefined {
    for (const silence of this.#silences) {
      const stuck = this.#follow(this.#start(pair, silence));
      if (stuck) return stuck;
    }
    return undefined;
  }

  #start(pair: ProductState, silence: number): FaultFreeStart {
    const { nodes, model } = this.#sides;
    const [state] = pair.states;
    // If the run starts with a period of message loss, all in-flight messages are lost.
    const envelopes = (silence > 0 ? [] : model.machine.model.networks).flatMap(({ id }) =>
      state!.envelopes(id).flatMap(({ envelope, count }) => new Array<Envelope>(count).fill(envelope)),
    );
    return {
      nodes: nodes.map((node, at) => this.#calls.nodeOf(node, pair.nodes[at]!)),
      timers: this.#running.in(pair),
      first: [
        ...pair.waiting.map((at) => [at, startOf(nodes[at]!)] as const),
        ...nodes.flatMap((node, at) => (pair.nodes[at]!.up ? [] : [[at, restartOf(node)] as const])),
      ],
      messages: envelopes.map((envelope) => this.#messageOf(envelope, pair)),
      silent: [...nodes.keys()].filter((at) => model.isByzantine(state!, nodes[at]!)),
      shared: sharedIn(this.#sides, pair),
      silence,
    };
  }

  #messageOf(envelope: Envelope, { payload }: ProductState): InFlightMessage {
    const { nodes } = this.#sides;
    const at = nodes.findIndex((node) => node.isCalled(envelope.to));
    const input = this.#arrivals.at(nodes[at]!, envelope, payload);
    return cached(this.#messages, input, () => this.#calls.internMessage(at, input));
  }

  #follow(start: FaultFreeStart): Livelock | undefined {
    const faultFreeRun = new FaultFreeRun(this.#calls, this.#goal, start);
    /** The number of steps before each state of this run. */
    const seen = new Map<string, number>();
    let steps = 0;
    const stuck = (ending: Livelock["ending"], more: Partial<Livelock> = {}): Livelock => ({
      steps: this.#stepsOf(new FaultFreeRun(this.#calls, this.#goal, start), steps),
      silence: start.silence,
      missing: ending === "complaint" ? "" : (faultFreeRun.missing() ?? ""),
      ending,
      ...more,
    });
    const { maxSteps = defaultMaxSteps } = this.#goal;
    let remaining: number | undefined;
    try {
      for (;;) {
        const key = faultFreeRun.key;
        remaining = this.#stepsToGoal.get(key);
        if (remaining !== undefined) break;
        if (seen.has(key)) return stuck("round");
        seen.set(key, steps);
        const step = faultFreeRun.advance();
        if (step) {
          steps++;
          if (step.call.breach) return stuck("breach", { breach: step.call.breach });
          if (steps > maxSteps) return stuck("endless");
          continue;
        }
        if (faultFreeRun.missing() === undefined) break;
        if (!faultFreeRun.isWaiting) return stuck("rest");
        faultFreeRun.wait();
      }
    } catch (implementationError) {
      if (implementationError instanceof ImplementationError) return stuck("complaint", { implementationError });
      throw implementationError;
    }
    const total = steps + (remaining ?? 0);
    for (const [key, before] of seen) this.#stepsToGoal.set(key, total - before);
    this.longest = Math.max(this.longest, total);
    return undefined;
  }

  /** Replays a run to collect its steps for the report. */
  #stepsOf(faultFreeRun: FaultFreeRun, count: number): readonly FaultFreeStep[] {
    const steps: FaultFreeStep[] = [];
    while (steps.length < count) {
      const step = faultFreeRun.advance();
      if (step) steps.push(step);
      else faultFreeRun.wait();
    }
    return steps;
  }
}
