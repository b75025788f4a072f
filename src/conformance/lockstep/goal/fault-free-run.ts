/**
 * Runs the implementation deterministically in the fault-free phase. In priority order: crashed nodes restart, messages
 * arrive, expired timers fire, clients send requests, and time passes. Each state thus has exactly one continuation.
 */

import type { Goal } from "../../protocol/definition/index.ts";
import { type ImplementationError, wrapThrown } from "../../protocol/runtime/index.ts";
import type { ContractViolation } from "../code/calls.ts";
import type { CodeNode } from "../code/node.ts";
import type { FaultFreeCall, FaultFreeCalls, InFlightMessage } from "./fault-free-calls.ts";
import type { FaultFreeStep, SharedMemory, TimedNode, TimedNodes } from "./timed-nodes.ts";

/** What surrounds the nodes at the start of a run. */
export interface Environment {
  /** For each node, whether it is Byzantine, and so silent from now on. */
  readonly isSilent: readonly boolean[];
  /** Identifies `isSilent`. */
  readonly silentId: number;
  readonly shared: SharedMemory;
}

/** The state at the start of the fault-free phase. */
export interface FaultFreeStart {
  readonly nodes: readonly TimedNode[];
  /** The inputs for nodes that must start or restart. */
  readonly first: readonly InFlightMessage[];
  readonly messages: readonly InFlightMessage[];
  readonly environment: Environment;
}

/** A fault-free run that fails to reach the goal. */
export interface Livelock {
  /** `losesMessages` is true if the messages that the step sends are still lost. */
  readonly steps: readonly (FaultFreeStep & { readonly losesMessages: boolean })[];
  /** The number of times that time advances while all messages are still lost. */
  readonly silence: number;
  /** The part of the goal that is not reached. */
  readonly missing: string;
  /**
   * How the run ends: it becomes quiescent (`rest`), cycles (`round`), exceeds `Goal.maxSteps` (`endless`), or its last
   * step violates the contract (`breach`) or throws (`complaint`).
   */
  readonly ending: "rest" | "round" | "endless" | "breach" | "complaint";
  readonly breach?: ContractViolation;
  readonly implementationError?: ImplementationError;
}

/** One run at a time. `reset` starts the next one. */
export class FaultFreeRun {
  /** The length of the keys that `keyAtRest` returns. */
  readonly keyLength: number;
  readonly #timed: TimedNodes;
  readonly #goal: Goal;
  /** By request and by node: the input, or undefined if the request is not addressed to the node. */
  readonly #requests: readonly (readonly (InFlightMessage | undefined)[])[];
  /** For each request, whether a call has answered it. */
  readonly #answered: readonly Map<FaultFreeCall, boolean>[];
  readonly #key: Int32Array;
  readonly #nodes: TimedNode[] = [];
  /** The inputs to deliver are those from `#head` up to `#tail`, in the order sent. */
  readonly #queue: InFlightMessage[] = [];
  #head = 0;
  #tail = 0;
  #environment!: Environment;
  #shared!: SharedMemory;
  #silence = 0;
  /** The index of the current request, and the number of nodes it was offered to since time last advanced. */
  #request = 0;
  #asked = 0;

  constructor(nodes: readonly CodeNode[], calls: FaultFreeCalls, timed: TimedNodes, goal: Goal) {
    this.#timed = timed;
    this.#goal = goal;
    this.#requests = (goal.requests ?? []).map(({ to, once: _once, ...input }) =>
      nodes.map((node, at) =>
        to === undefined || isCalled(node, to) ? calls.internMessage(at, { from: "client", ...input }) : undefined,
      ),
    );
    this.#answered = this.#requests.map(() => new Map());
    this.keyLength = nodes.length + 3;
    this.#key = new Int32Array(this.keyLength);
  }

  /** Starts a run. Until time has advanced `silence` times, all messages are lost, including those in flight. */
  reset({ nodes, first, messages, environment }: FaultFreeStart, silence: number): void {
    for (let at = 0; at < nodes.length; at++) this.#nodes[at] = nodes[at]!;
    this.#environment = environment;
    this.#shared = environment.shared;
    this.#silence = silence;
    this.#head = this.#tail = this.#request = this.#asked = 0;
    this.#enqueue(first);
    if (silence === 0) this.#enqueue(messages);
  }

  get losesMessages(): boolean {
    return this.#silence > 0;
  }

  /** Whether any timer is running. */
  get isWaiting(): boolean {
    return this.#nodes.some(({ timers }) => timers.length > 0);
  }

  /** Whether no message is in flight. */
  get isAtRest(): boolean {
    return this.#head === this.#tail;
  }

  /** Identifies a state in which no message is in flight. The next call overwrites the result. */
  keyAtRest(): Int32Array {
    const key = this.#key;
    const { length } = this.#nodes;
    for (let at = 0; at < length; at++) key[at] = this.#nodes[at]!.id;
    key[length] = this.#shared.id;
    key[length + 1] = this.#environment.silentId * 16 + this.#silence;
    key[length + 2] = this.#request * (length + 1) + this.#asked;
    return key;
  }

  /** Identifies any state. */
  key(): string {
    return `${this.keyAtRest().join()} ${this.#queue.slice(this.#head, this.#tail).map(({ id }) => id)}`;
  }

  /** Performs the next step. Returns undefined if time must advance first. */
  advance(): FaultFreeStep | undefined {
    if (this.#head === this.#tail) return this.#fire() ?? this.#ask();
    const message = this.#queue[this.#head++]!;
    return this.#deliver(this.#nodes[message.to]!, message);
  }

  /** Whether the goal is reached. Call it only when no step is possible before time advances. */
  isFinished(): boolean {
    return this.#request === this.#requests.length && this.missing() === undefined;
  }

  /** Describes the part of the goal that is not reached. */
  missing(): string | undefined {
    const states = new Map<string, unknown>();
    for (const { at, state } of this.#nodes)
      if (!this.#environment.isSilent[at]) states.set(state.node.name, state.memory);
    const lack = guarded("missing", () => this.#goal.missing(states, this.#shared.data));
    const request = this.#goal.requests?.[this.#request];
    return lack ?? (request && `no node answered ${request.type}`);
  }

  /** Advances time until the next timer expires. */
  wait(): void {
    const nodes = this.#nodes;
    let duration = Number.POSITIVE_INFINITY;
    for (const { left } of nodes) duration = Math.min(duration, left);
    for (let at = 0; at < nodes.length; at++) nodes[at] = this.#timed.waited(nodes[at]!, duration);
    if (this.#silence > 0) this.#silence--;
    this.#asked = 0;
  }

  #enqueue(messages: readonly InFlightMessage[]): void {
    for (const message of messages) if (!this.#environment.isSilent[message.to]) this.#queue[this.#tail++] = message;
  }

  #fire(): FaultFreeStep | undefined {
    for (const node of this.#nodes) {
      if (node.left > 0) continue;
      const { message, rest } = this.#timed.expired(node);
      return this.#deliver(rest, message);
    }
    return undefined;
  }

  #ask(): FaultFreeStep | undefined {
    const inputs = this.#requests[this.#request];
    if (!inputs) return undefined;
    const { once } = this.#goal.requests![this.#request]!;
    while (this.#asked < inputs.length) {
      const at = this.#asked++;
      const isLast = this.#asked === inputs.length;
      const input = this.#environment.isSilent[at] ? undefined : inputs[at];
      const step = input && this.#deliver(this.#nodes[at]!, input);
      if (once && isLast) {
        this.#nextRequest();
        return step ?? this.#ask();
      }
      if (step) return step;
    }
    return undefined;
  }

  #deliver(node: TimedNode, message: InFlightMessage): FaultFreeStep {
    const step = this.#timed.step(node, message, this.#shared);
    const { call } = step;
    this.#nodes[node.at] = step.after;
    this.#shared = step.shared;
    if (this.#silence === 0) this.#enqueue(call.sent);
    if (call.answers.length > 0 && this.#isAnswer(call)) this.#nextRequest();
    return step;
  }

  #isAnswer(call: FaultFreeCall): boolean {
    const request = this.#goal.requests?.[this.#request];
    if (!request || request.once) return false;
    const known = this.#answered[this.#request]!;
    let isAnswer = known.get(call);
    if (isAnswer === undefined) {
      isAnswer = call.answers.some((answer) =>
        guarded("isAnswer", () => this.#goal.isAnswer?.(answer, request) ?? true),
      );
      known.set(call, isAnswer);
    }
    return isAnswer;
  }

  #nextRequest(): void {
    this.#request++;
    this.#asked = 0;
  }
}

/** Calls a function of the goal, and reports an exception as an error in the user's definition. */
function guarded<Answer>(name: keyof Goal, call: () => Answer): Answer {
  try {
    return call();
  } catch (problem) {
    throw wrapThrown("the goal", problem, `${name}(…)`);
  }
}

/** Whether a node has this name or this process type. */
const isCalled = (node: CodeNode, name: string): boolean =>
  node.isCalled(name) || node.parts.some(({ kind }) => kind.name === name);
