/**
 * Drives a run toward the protocol's goal in the fault-free phase: a client sends the goal's requests in order,
 * retrying each until it is answered. Lock-step does the same, but without time.
 */
import type { Protocol } from "../protocol/definition/index.ts";
import type { Outgoing, Self, TypedData } from "../protocol/runtime/index.ts";
import type { EventQueue } from "./event-queue.ts";
import { evaluateRule } from "./invariant-checker.ts";

interface Connection {
  readonly eventQueue: EventQueue;
  readonly members: readonly Self[];
  ask(outgoing: Outgoing): void;
}

const retryInterval = 60;

export class GoalSeeker {
  readonly #goal: Protocol["goal"];
  readonly #connection: Connection;
  readonly #scale: number;
  /** The index of the current request, and the number of times it has been sent. */
  #request = 0;
  #asked = 0;

  constructor(goal: Protocol["goal"], scale: number, connection: Connection) {
    this.#goal = goal;
    this.#scale = scale;
    this.#connection = connection;
  }

  begin(): void {
    const request = this.#goal?.requests?.[this.#request];
    if (!request) return;
    const { to, once, ...input } = request;
    const targets = this.#connection.members.filter(({ names }) => to === undefined || matchesName(names, to));
    const node = targets[this.#asked++ % targets.length];
    if (once && this.#asked >= targets.length) this.#nextRequest();
    if (node) this.#connection.ask({ to: node.name, message: { ...(input as TypedData), from: "client" } });
    this.#connection.eventQueue.after(retryInterval * this.#scale, () => this.begin());
  }

  /** Receives any message that no other client claims, since a request may name its own sender. */
  receive({ message }: Outgoing): void {
    const goal = this.#goal;
    const request = goal?.requests?.[this.#request];
    if (
      request &&
      this.#asked > 0 &&
      !request.once &&
      evaluateRule("goal", (answer) => !goal?.isAnswer || goal.isAnswer(answer, request), message)
    )
      this.#nextRequest();
  }

  /** Called after every event, so the expensive check of the states comes last. */
  isReached(states: ReadonlyMap<string, unknown>): boolean {
    return !this.#goal?.requests?.[this.#request] && this.missing(states) === undefined;
  }

  /** Describes the part of the goal that is not yet reached, if any. */
  missing(states: ReadonlyMap<string, unknown>): string | undefined {
    const goal = this.#goal;
    const request = goal?.requests?.[this.#request];
    return (
      goal &&
      (evaluateRule("goal", (all) => goal.missing(all), states) ?? (request && `no node answered ${request.type}`))
    );
  }

  #nextRequest(): void {
    this.#request++;
    this.#asked = 0;
  }
}

/** Whether a node has this name or this process type. */
const matchesName = (names: Self["names"], name: string): boolean =>
  name in names || Object.values(names).includes(name);
