/**
 * When nothing fails any more, a client asks for what the protocol's goal requests, one after the other, each again and again until
 * it is answered. Lock-step asks in the same way, where no time passes.
 */
import type { Protocol } from "../protocol/definition/index.ts";
import type { Outgoing, Self, TypedData } from "../protocol/runtime/index.ts";
import type { Agenda } from "./agenda.ts";
import { judged } from "./referee.ts";

interface Connection {
  readonly agenda: Agenda;
  readonly everybody: readonly Self[];
  ask(outgoing: Outgoing): void;
}

const betweenRequests = 60;

export class GoalSeeker {
  private readonly goal: Protocol["goal"];
  private readonly connection: Connection;
  private readonly scale: number;
  /** The request that is next, and how many nodes were asked for it. */
  private request = 0;
  private asked = 0;

  constructor(goal: Protocol["goal"], scale: number, connection: Connection) {
    this.goal = goal;
    this.scale = scale;
    this.connection = connection;
  }

  begin(): void {
    const request = this.goal?.requests?.[this.request];
    if (!request) return;
    const { to, once, ...input } = request;
    const meant = this.connection.everybody.filter(({ names }) => to === undefined || isCalled(names, to));
    const node = meant[this.asked++ % meant.length];
    if (once && this.asked >= meant.length) this.goOn();
    if (node) this.connection.ask({ to: node.name, message: { ...(input as TypedData), from: "client" } });
    this.connection.agenda.after(betweenRequests * this.scale, () => this.begin());
  }

  /** What is sent to nobody else: the request may have said who asks. */
  hear({ message }: Outgoing): void {
    const { goal } = this;
    const request = goal?.requests?.[this.request];
    if (request && !request.once && judged("goal", (answer) => goal?.isAnswer?.(answer, request) ?? true, message))
      this.goOn();
  }

  /** Asked after everything that happens, so the states are looked at last. */
  isReached(states: ReadonlyMap<string, unknown>): boolean {
    return !this.goal?.requests?.[this.request] && this.missing(states) === undefined;
  }

  /** What is still to be done. */
  missing(states: ReadonlyMap<string, unknown>): string | undefined {
    const { goal } = this;
    const request = goal?.requests?.[this.request];
    return (
      goal && (judged("goal", (all) => goal.missing(all), states) ?? (request && `nobody answers ${request.type}`))
    );
  }

  private goOn(): void {
    this.request++;
    this.asked = 0;
  }
}

/** By its own name, or that of its kind. */
const isCalled = (names: Self["names"], name: string): boolean => name in names || Object.values(names).includes(name);
