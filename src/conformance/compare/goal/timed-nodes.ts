/**
 * The states of single nodes in a fault-free run: a node's memory with the time left on each timer. They are interned,
 * and each remembers its steps, so that a run mostly follows pointers.
 */

import { Interner } from "../../../base/row-search/index.ts";
import { canonicalText, type ReadingValues } from "../../protocol/runtime/index.ts";
import type { Input } from "../code/node.ts";
import type { ReadingHistory } from "../code/node-readings.ts";
import type { RunningTimer } from "../code/timers.ts";
import type { FaultFreeCall, FaultFreeCalls, FaultFreeNode, InFlightMessage } from "./fault-free-calls.ts";
import { drawReadings, type RunHistory } from "./fault-free-readings.ts";

interface Countdown {
  /** The input that the timer delivers. */
  readonly message: InFlightMessage;
  readonly text: string;
  readonly left: number;
}

export interface TimedNode {
  readonly id: number;
  /** The index of the node. */
  readonly at: number;
  readonly state: FaultFreeNode;
  /** Sorted by text. */
  readonly timers: readonly Countdown[];
  /** Undefined if the node has no readings. */
  readonly history: RunHistory | undefined;
  /** The time until the next timer expires. Infinite if none is running. */
  readonly left: number;
  /** Memoized steps, by the ids of the message and the shared memory. */
  readonly steps: Map<number, FaultFreeStep>;
  /** Memoized states after time has passed, by its duration. */
  waited: Map<number, TimedNode> | undefined;
  /** The memoized result of `TimedNodes.expired`. */
  expired: { readonly message: InFlightMessage; readonly rest: TimedNode } | undefined;
}

/** The contents of the shared memory, which is undefined if the protocol has none. */
export interface SharedMemory {
  readonly id: number;
  readonly data: object | undefined;
}

/** One step: a node has handled an input. */
export interface FaultFreeStep {
  readonly before: FaultFreeNode;
  readonly input: Input;
  readonly readings: ReadingValues | undefined;
  readonly call: FaultFreeCall;
  readonly after: TimedNode;
  readonly shared: SharedMemory;
}

/** Exceeds the id of every message. */
const messageIds = 2 ** 30;

export class TimedNodes {
  readonly #calls: FaultFreeCalls;
  readonly #nodes = new Interner<TimedNode>();
  readonly #shared = new Interner<SharedMemory>();

  constructor(calls: FaultFreeCalls) {
    this.#calls = calls;
  }

  /** Returns the state of a node whose timers have all just been started. */
  started(at: number, state: FaultFreeNode, timers: readonly RunningTimer[], read: ReadingHistory): TimedNode {
    const history = state.node.readings.isEmpty ? undefined : { ...read, draws: 0 };
    return this.#intern(at, state, this.#restarted(at, state, [], timers), history);
  }

  /** Returns the state with its clock set to `time`, if it reads one. */
  withTime(node: TimedNode, time: number): TimedNode {
    const { at, state, timers, history } = node;
    if (!history || !state.node.readings.hasClock || history.time === time) return node;
    return this.#intern(at, state, timers, { ...history, time });
  }

  sharedMemory(data: object | undefined): SharedMemory {
    return this.#shared.intern(data ? canonicalText(data, "shared memory") : "", (id) => ({ id, data }));
  }

  /** Delivers a message, a timer's input or a request. */
  step(node: TimedNode, message: InFlightMessage, shared: SharedMemory): FaultFreeStep {
    const key = shared.id * messageIds + message.id;
    let step = node.steps.get(key);
    if (!step) {
      const { at, state } = node;
      const { input } = message;
      const plain = shared.data ? { ...input, shared: shared.data } : input;
      const drawn = node.history && drawReadings(state, at, node.history, plain);
      const readings = drawn?.readings;
      const call = readings
        ? this.#calls.take(state, { ...plain, ...readings }, `${key} ${canonicalText(readings, "the readings")}`)
        : this.#calls.take(state, plain, key);
      const timers = this.#restarted(at, state, node.timers, call.timers);
      const after = this.#intern(at, call.after, timers, drawn?.history ?? node.history);
      const written =
        call.shared.length > 0 ? this.sharedMemory(Object.assign({}, shared.data, ...call.shared)) : shared;
      step = { before: state, input, readings, call, after, shared: written };
      node.steps.set(key, step);
    }
    return step;
  }

  /** Returns the input of the first expired timer, and the state without that timer. A timer must have expired. */
  expired(node: TimedNode): NonNullable<TimedNode["expired"]> {
    if (!node.expired) {
      const due = node.timers.findIndex(({ left }) => left <= 0);
      const rest = this.#intern(node.at, node.state, node.timers.toSpliced(due, 1), node.history);
      node.expired = { message: node.timers[due]!.message, rest };
    }
    return node.expired;
  }

  /** Returns the state after time has passed. */
  waited(node: TimedNode, duration: number): TimedNode {
    if (node.timers.length === 0 && !node.history) return node;
    node.waited ??= new Map();
    let later = node.waited.get(duration);
    if (!later) {
      const timers = node.timers.map(({ message, text, left }) => ({ message, text, left: left - duration }));
      later = this.#intern(node.at, node.state, timers, node.history);
      if (node.history) later = this.withTime(later, node.history.time + duration);
      node.waited.set(duration, later);
    }
    return later;
  }

  #restarted(
    at: number,
    { node }: FaultFreeNode,
    running: readonly Countdown[],
    changed: readonly RunningTimer[],
  ): readonly Countdown[] {
    if (changed.length === 0) return running;
    const timers = new Map(running.map((timer) => [timer.text, timer]));
    for (const timer of changed) {
      const { text, after } = timer;
      if (after === null) timers.delete(text);
      else
        timers.set(text, {
          message: this.#calls.timerMessage(at, node, timer),
          text,
          left: this.#calls.milliseconds(after, at),
        });
    }
    return [...timers.values()].sort((one, other) => (one.text < other.text ? -1 : 1));
  }

  #intern(at: number, state: FaultFreeNode, timers: readonly Countdown[], history: RunHistory | undefined): TimedNode {
    let key = `${at} ${state.id}`;
    if (history) key += ` ${history.time}/${history.nonces}/${history.draws}`;
    for (const { message, left } of timers) key += ` ${message.id}:${left}`;
    return this.#nodes.intern(key, (id) => {
      const left = Math.min(...timers.map((timer) => timer.left));
      return { id, at, state, timers, history, left, steps: new Map(), waited: undefined, expired: undefined };
    });
  }
}
