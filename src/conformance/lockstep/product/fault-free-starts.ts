/** Converts product states to the starting points of fault-free runs. */

import { cached } from "../../../base/source/index.ts";
import type { Envelope } from "../../../checker/interpreter/index.ts";
import { ArrivingInputs } from "../code/extra-payloads.ts";
import type { NodeState } from "../code/node.ts";
import { timersOf } from "../code/timers.ts";
import type { FaultFreeCalls, InFlightMessage } from "../goal/fault-free-calls.ts";
import type { Environment, FaultFreeStart } from "../goal/fault-free-run.ts";
import type { TimedNode, TimedNodes } from "../goal/timed-nodes.ts";
import { Interner } from "../memo/int-tables.ts";
import { type Sides, sharedIn } from "./outcome.ts";
import type { ProductState } from "./product-state.ts";
import { RunningTimers, type TimerEffects } from "./running-timers.ts";
import { restartOf, type Successors, startOf } from "./successors.ts";

export class FaultFreeStarts {
  readonly running: RunningTimers;
  /** Whether in-flight messages matter. Those in a `set` network were either delivered or lost. */
  readonly deliversMessages: boolean;
  readonly #sides: Sides;
  readonly #calls: FaultFreeCalls;
  readonly #timed: TimedNodes;
  readonly #arrivals: ArrivingInputs;
  readonly #starts: readonly InFlightMessage[];
  readonly #restarts: readonly InFlightMessage[];
  readonly #silent = new Interner<undefined>();
  /** By node state, and by the id of its list of timers. */
  readonly #nodes = new Map<NodeState, TimedNode[]>();

  constructor(sides: Sides, successors: Successors, effects: TimerEffects, calls: FaultFreeCalls, timed: TimedNodes) {
    const { nodes, model } = sides;
    const first = nodes.map((node, at) =>
      successors.isStarting(at) ? [] : timersOf(node, sides.calls.take(node, node.first(), startOf(node)).whole.steps),
    );
    this.running = new RunningTimers(effects, first);
    this.deliversMessages = !model.machine.model.networks.some(({ discipline }) => discipline === "set");
    this.#sides = sides;
    this.#calls = calls;
    this.#timed = timed;
    this.#arrivals = new ArrivingInputs(model.inFlightMessages);
    this.#starts = nodes.map((node, at) => calls.internMessage(at, startOf(node)));
    this.#restarts = nodes.map((node, at) => calls.internMessage(at, restartOf(node)));
  }

  /** Returns the start for a product state, which must have its path. */
  of(state: ProductState): FaultFreeStart {
    const envelopes = (this.deliversMessages ? this.#sides.model.machine.model.networks : []).flatMap(({ id }) =>
      state.states[0]!.envelopes(id).flatMap(({ envelope, count }) => new Array<Envelope>(count).fill(envelope)),
    );
    return this.startOf(
      state.nodes,
      (at) => state.waiting.includes(at),
      this.running.along(state),
      envelopes.map((envelope) => this.messageOf(envelope, state)),
      this.environmentOf(state),
    );
  }

  /** Assembles a start from the parts of a product state. `running` is an id from `RunningTimers`. */
  startOf(
    states: readonly NodeState[],
    isWaiting: (node: number) => boolean,
    running: number,
    messages: readonly InFlightMessage[],
    environment: Environment,
  ): FaultFreeStart {
    const lists = this.running.get(running);
    const first: InFlightMessage[] = [];
    for (let at = 0; at < states.length; at++) if (isWaiting(at)) first.push(this.#starts[at]!);
    for (let at = 0; at < states.length; at++) if (!states[at]!.up) first.push(this.#restarts[at]!);
    const nodes = states.map((state, at) => {
      const known = cached(this.#nodes, state, newList);
      const isSilent = environment.isSilent[at];
      const { id, timers } = lists[at]!;
      const node = this.#sides.nodes[at]!;
      const key = isSilent ? 0 : id + 1;
      known[key] ??= this.#timed.started(at, this.#calls.nodeOf(node, state), isSilent ? [] : timers);
      return known[key];
    });
    return { nodes, first, messages, environment };
  }

  environmentOf(state: ProductState): Environment {
    const { nodes, model } = this.#sides;
    const isSilent = nodes.map((node) => model.isByzantine(state.states[0]!, node));
    const silentId = this.#silent.idOf(isSilent.join(), () => undefined);
    return { isSilent, silentId, shared: this.#timed.sharedMemory(sharedIn(this.#sides, state)) };
  }

  messageOf(envelope: Envelope, { payload }: ProductState): InFlightMessage {
    const { nodes } = this.#sides;
    const at = nodes.findIndex((node) => node.isCalled(envelope.to));
    return this.#calls.internMessage(at, this.#arrivals.at(nodes[at]!, envelope, payload));
  }
}

const newList = (): TimedNode[] => [];
