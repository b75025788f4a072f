/**
 * The simulated network: brings each message to its receiver after a while, unless a fault befalls it. A message to a node
 * that is cut off or paused waits; one to a node that is down waits for it too, or is lost.
 */
import type { VectorClock } from "../../base/log/index.ts";
import type { Outgoing } from "../protocol/runtime/index.ts";
import type { Agenda } from "./agenda.ts";
import type { Chronicle } from "./chronicle.ts";
import type { Hazards } from "./hazards.ts";
import type { Random } from "./random.ts";
import type { RunPlan } from "./run-plan.ts";

/** A message on its way. */
export interface InFlight extends Outgoing {
  /** Of the trace: the clock that its sender had. */
  readonly clock?: VectorClock | undefined;
  /** The occurrence that sent it. */
  readonly cause: number;
}

/** What the network knows of the rest of the simulation. */
interface Surroundings {
  readonly agenda: Agenda;
  readonly chronicle: Chronicle;
  readonly random: Random;
  readonly plan: RunPlan;
  readonly hazards: Pick<Hazards, "loses" | "doubles">;
  /** Whether faults may still happen. */
  stormy(): boolean;
  condition(node: string): "up" | "down" | "paused";
  /** Whether it keeps the order of what one node sends another, whatever the plan says: the name of such a queue. */
  queueOf(type: string): string | undefined;
  deliver(message: InFlight): void;
  lost(message: InFlight): void;
  doubled(message: InFlight): void;
}

const patience = [10, 40] as const;

export class SimulatedNetwork {
  private side: ReadonlySet<string> = new Set();
  /** What is on its way from one node to another in an order that stays, the oldest first. */
  private readonly queues = new Map<string, InFlight[]>();
  private readonly around: Surroundings;

  constructor(around: Surroundings) {
    this.around = around;
  }

  send(message: InFlight): void {
    const { random, plan, hazards } = this.around;
    const { type } = message.message;
    const isStormy = this.around.stormy();
    if (isStormy && random.chance(plan.loss) && hazards.loses(type)) {
      this.lose(message);
      return;
    }
    this.bring(message);
    if (isStormy && random.chance(plan.duplication) && hazards.doubles(type)) {
      this.around.doubled(message);
      this.bring(message);
    }
  }

  /** One side of the partition; the other side is everybody else. Nobody: it heals. */
  split(side: readonly string[]): void {
    const { chronicle, agenda } = this.around;
    chronicle.splits.push({ after: chronicle.last, at: agenda.now, side });
    this.side = new Set(side);
  }

  separates(one: string, other: string): boolean {
    return this.side.has(one) !== this.side.has(other);
  }

  private lose(message: InFlight): void {
    this.around.chronicle.lose(message, message.cause);
    this.around.lost(message);
  }

  private bring(message: InFlight): void {
    const { agenda, random, plan } = this.around;
    const isLate = this.around.stormy() && plan.lateness > plan.latency && random.chance(plan.late);
    this.queueOf(message)?.push(message);
    agenda.after(random.between(1, isLate ? plan.lateness : plan.latency), () => this.arrive(message));
  }

  private arrive(message: InFlight): void {
    const { agenda, random, hazards } = this.around;
    const { to } = message;
    const { from, type } = message.message;
    const condition = this.around.condition(to);
    if (
      this.separates(from, to) ||
      condition === "paused" ||
      (condition === "down" && !(hazards.loses(type) && random.chance(0.5)))
    ) {
      agenda.after(random.between(...patience), () => this.arrive(message));
      return;
    }
    // In a queue it is the oldest message that arrives, whenever one would.
    const queue = this.queueOf(message);
    const arrived = queue ? queue.shift() : message;
    if (!arrived) return;
    if (condition === "down") this.lose(arrived);
    else this.around.deliver(arrived);
  }

  private queueOf({ to, message: { from, type } }: InFlight): InFlight[] | undefined {
    const own = this.around.queueOf(type);
    if (own === undefined && this.around.plan.reordering) return undefined;
    const name = `${own ?? ""} ${from} ${to}`;
    let queue = this.queues.get(name);
    if (!queue) {
      queue = [];
      this.queues.set(name, queue);
    }
    return queue;
  }
}
