/**
 * Runs the implementation deterministically in the fault-free phase. In priority order: crashed nodes restart, messages
 * arrive, expired timers fire, clients send requests, and time passes. Each state thus has exactly one continuation,
 * and equal states have equal keys.
 */

import type { Goal } from "../../protocol/definition/index.ts";
import { canonicalText, type ImplementationError, wrapThrown } from "../../protocol/runtime/index.ts";
import type { ContractViolation } from "../code/calls.ts";
import type { Input } from "../code/node.ts";
import type { RunningTimer } from "../code/timers.ts";
import type { FaultFreeCall, FaultFreeCalls, FaultFreeNode, InFlightMessage } from "./fault-free-calls.ts";

/** The state at the start of the fault-free phase. */
export interface FaultFreeStart {
  readonly nodes: readonly FaultFreeNode[];
  /** The running timers of each node. */
  readonly timers: readonly (readonly RunningTimer[])[];
  /** The inputs for nodes that must start or restart. */
  readonly first: readonly (readonly [node: number, input: Input])[];
  readonly messages: readonly InFlightMessage[];
  /** The indexes of the Byzantine nodes, which are silent from now on. */
  readonly silent: readonly number[];
  /** The shared memory. */
  readonly shared: object | undefined;
  /** The number of times that time advances before sent messages are delivered again. */
  readonly silence: number;
}

interface Countdown extends Pick<RunningTimer, "input" | "text"> {
  /** An id that is equal for equal texts. */
  readonly id: number;
  left: number;
}

/** One step: a node has handled an input. */
export interface FaultFreeStep {
  readonly before: FaultFreeNode;
  readonly input: Input;
  readonly call: FaultFreeCall;
  /** The messages that it sends are still lost. */
  readonly losesMessages: boolean;
}

/** A fault-free run that fails to reach the goal. */
export interface Livelock {
  readonly steps: readonly FaultFreeStep[];
  /** The number of times that time advances while all messages are still lost. */
  readonly silence: number;
  /** The part of the goal that is not reached. */
  readonly missing: string;
  /**
   * How the run ends: it becomes quiescent (`rest`), cycles (`round`), exceeds `Goal.maxSteps` (`endless`), or its last
   * step violates the contract (`breach`) or throws (`implementationError`).
   */
  readonly ending: "rest" | "round" | "endless" | "breach" | "complaint";
  readonly breach?: ContractViolation;
  readonly implementationError?: ImplementationError;
}

export class FaultFreeRun {
  readonly #calls: FaultFreeCalls;
  readonly #goal: Goal;
  readonly #nodes: FaultFreeNode[];
  #first: FaultFreeStart["first"];
  /** In-flight messages, in the order sent. */
  #messages: readonly InFlightMessage[];
  readonly #timers: Countdown[][];
  readonly #silent: readonly number[];
  #shared: object | undefined;
  #sharedText: string;
  #silence: number;
  /** The index of the current request, and the number of nodes it was offered to since time last advanced. */
  #request = 0;
  #asked = 0;

  constructor(calls: FaultFreeCalls, goal: Goal, start: FaultFreeStart) {
    const { nodes, timers, first, messages, silent, shared, silence } = start;
    this.#calls = calls;
    this.#goal = goal;
    this.#nodes = [...nodes];
    this.#first = first.filter(([at]) => !silent.includes(at));
    this.#messages = messages;
    this.#timers = timers.map((list, at) =>
      silent.includes(at) ? [] : list.map((timer) => this.#countdown(at, timer)).sort(byText),
    );
    this.#silence = silence;
    this.#silent = silent;
    this.#shared = shared;
    this.#sharedText = textOfShared(shared);
  }

  get key(): string {
    let key = "";
    for (const { id } of this.#nodes) key += `${id},`;
    for (const [at, { type }] of this.#first) key += `!${at}${type}`;
    for (const { id } of this.#messages) key += `;${id}`;
    for (const list of this.#timers) {
      key += "|";
      for (const { id, left } of list) key += `${id} ${left},`;
    }
    return `${key}|${this.#silence} ${this.#request} ${this.#asked} ${this.#silent.join()}${this.#sharedText}`;
  }

  /** Performs the next step. Returns undefined if time must advance first. */
  advance(): FaultFreeStep | undefined {
    return this.#begin() ?? this.#arrive() ?? this.#fire() ?? this.#ask();
  }

  /** Describes the part of the goal that is not reached. Call it only when no step is possible before time advances. */
  missing(): string | undefined {
    const honest = this.#nodes.filter((_node, at) => !this.#silent.includes(at));
    const states = new Map(honest.map(({ node, memory }) => [node.name, memory]));
    const lack = guarded("missing", () => this.#goal.missing(states, this.#shared));
    const request = this.#goal.requests?.[this.#request];
    return lack ?? (request && `no node answered ${request.type}`);
  }

  /** Whether any timer is running. */
  get isWaiting(): boolean {
    return this.#timers.some((list) => list.length > 0);
  }

  /** Advances time until the next timer expires. */
  wait(): void {
    const passed = Math.min(...this.#timers.flat().map(({ left }) => left));
    for (const timer of this.#timers.flat()) timer.left -= passed;
    if (this.#silence > 0) this.#silence--;
    this.#asked = 0;
  }

  #begin(): FaultFreeStep | undefined {
    const [next, ...rest] = this.#first;
    if (!next) return undefined;
    this.#first = rest;
    const [at, input] = next;
    return this.#applyInput(at, input, input.type);
  }

  #arrive(): FaultFreeStep | undefined {
    const next = this.#messages.findIndex(({ to }) => !this.#silent.includes(to));
    const message = this.#messages[next];
    if (!message) return undefined;
    this.#messages = this.#messages.slice(next + 1);
    return this.#applyInput(message.to, message.input, `${message.id}`);
  }

  #fire(): FaultFreeStep | undefined {
    const at = this.#timers.findIndex((list) => list.some(({ left }) => left <= 0));
    const due = this.#timers[at]?.find(({ left }) => left <= 0);
    if (!due) return undefined;
    this.#timers[at] = this.#timers[at]!.filter((timer) => timer !== due);
    return this.#applyInput(at, { ...due.input, from: this.#nodes[at]!.node.name }, `timer ${due.id}`);
  }

  #ask(): FaultFreeStep | undefined {
    const request = this.#goal.requests?.[this.#request];
    if (!request) return undefined;
    const { to, once, ...input } = request;
    while (this.#asked < this.#nodes.length) {
      const at = this.#asked++;
      const isLast = this.#asked === this.#nodes.length;
      const isTarget = !this.#silent.includes(at) && (to === undefined || isCalled(this.#nodes[at]!, to));
      const step = isTarget
        ? this.#applyInput(at, { from: "client", ...input }, `request ${this.#request}`)
        : undefined;
      if (once && isLast) this.#nextRequest();
      if (step) return step;
    }
    return undefined;
  }

  /** Applies an input to a node. `name` must be equal for equal inputs. */
  #applyInput(at: number, input: Input, name: string): FaultFreeStep {
    const before = this.#nodes[at]!;
    const call = this.#shared
      ? this.#calls.take(before, { ...input, shared: this.#shared }, `${name} ${this.#sharedText}`)
      : this.#calls.take(before, input, name);
    this.#nodes[at] = call.after;
    for (const writes of call.shared) {
      this.#shared = { ...this.#shared, ...writes };
      this.#sharedText = textOfShared(this.#shared);
    }
    if (this.#silence === 0 && call.sent.length > 0) this.#messages = [...this.#messages, ...call.sent];
    for (const timer of call.timers) {
      const others = this.#timers[at]!.filter(({ text }) => text !== timer.text);
      this.#timers[at] = timer.after === null ? others : [...others, this.#countdown(at, timer)].sort(byText);
    }
    const request = this.#goal.requests?.[this.#request];
    if (
      request &&
      !request.once &&
      call.answers.some((answer) => guarded("isAnswer", () => this.#goal.isAnswer?.(answer, request) ?? true))
    )
      this.#nextRequest();
    return { before, input, call, losesMessages: this.#silence > 0 };
  }

  #nextRequest(): void {
    this.#request++;
    this.#asked = 0;
  }

  #countdown(at: number, { input, text, after }: RunningTimer): Countdown {
    return { input, text, id: this.#calls.numberOf(text), left: this.#calls.milliseconds(after, at) };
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

const textOfShared = (shared: object | undefined): string => (shared ? canonicalText(shared, "shared memory") : "");

/** Whether a node has this name or this process type. */
const isCalled = ({ node }: FaultFreeNode, name: string): boolean =>
  node.isCalled(name) || node.parts.some(({ kind }) => kind.name === name);

const byText = (one: Countdown, other: Countdown): number => (one.text < other.text ? -1 : 1);
