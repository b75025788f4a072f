/**
 * The simulated network. It delivers each message after a random delay, subject to faults. A message to a partitioned
 * or paused node waits; a message to a crashed node either waits or is lost.
 */
import type { VectorClock } from "../../base/log/index.ts";
import type { Outgoing } from "../protocol/runtime/index.ts";
import type { Agenda } from "./agenda.ts";
import type { Chronicle } from "./chronicle.ts";
import type { Hazards } from "./hazards.ts";
import type { Random } from "./random.ts";
import type { RunPlan } from "./run-plan.ts";

/** An in-flight message. */
export interface InFlight extends Outgoing {
  /** The sender's vector clock, if the run is traced. */
  readonly clock?: VectorClock | undefined;
  /** The number of the event that sent it. */
  readonly cause: number;
}

/** The network's view of the rest of the simulation. */
interface Surroundings {
  readonly agenda: Agenda;
  readonly chronicle: Chronicle;
  readonly random: Random;
  readonly plan: RunPlan;
  readonly hazards: Pick<Hazards, "loses" | "doubles">;
  /** Whether faults may still happen. */
  stormy(): boolean;
  condition(node: string): "up" | "down" | "paused";
  /** Returns the name of the FIFO queue for a message type that is never reordered, regardless of the plan. */
  queueOf(type: string): string | undefined;
  deliver(message: InFlight): void;
  lost(message: InFlight): void;
  doubled(message: InFlight): void;
}

const patience = [10, 40] as const;

export class SimulatedNetwork {
  #side: ReadonlySet<string> = new Set();
  /** The in-flight messages of each order-preserving channel, oldest first. */
  readonly #queues = new Map<string, InFlight[]>();
  readonly #around: Surroundings;

  constructor(around: Surroundings) {
    this.#around = around;
  }

  send(message: InFlight): void {
    const { random, plan, hazards } = this.#around;
    const { type } = message.message;
    const isStormy = this.#around.stormy();
    if (isStormy && random.chance(plan.loss) && hazards.loses(type)) {
      this.#lose(message);
      return;
    }
    this.#bring(message);
    if (isStormy && random.chance(plan.duplication) && hazards.doubles(type)) {
      this.#around.doubled(message);
      this.#bring(message);
    }
  }

  /** Partitions `side` from all other nodes. An empty list heals the partition. */
  split(side: readonly string[]): void {
    const { chronicle, agenda } = this.#around;
    chronicle.splits.push({ after: chronicle.last, at: agenda.now, side });
    this.#side = new Set(side);
  }

  separates(one: string, other: string): boolean {
    return this.#side.has(one) !== this.#side.has(other);
  }

  #lose(message: InFlight): void {
    this.#around.chronicle.lose(message, message.cause);
    this.#around.lost(message);
  }

  #bring(message: InFlight): void {
    const { agenda, random, plan } = this.#around;
    const isLate = this.#around.stormy() && plan.lateness > plan.latency && random.chance(plan.late);
    this.#queueOf(message)?.push(message);
    agenda.after(random.between(1, isLate ? plan.lateness : plan.latency), () => this.#arrive(message));
  }

  #arrive(message: InFlight): void {
    const { agenda, random, hazards } = this.#around;
    const { to } = message;
    const { from, type } = message.message;
    const condition = this.#around.condition(to);
    if (
      this.separates(from, to) ||
      condition === "paused" ||
      (condition === "down" && !(hazards.loses(type) && random.chance(0.5)))
    ) {
      agenda.after(random.between(...patience), () => this.#arrive(message));
      return;
    }
    // On an ordered channel, each arrival delivers the oldest message.
    const queue = this.#queueOf(message);
    const arrived = queue ? queue.shift() : message;
    if (!arrived) return;
    if (condition === "down") this.#lose(arrived);
    else this.#around.deliver(arrived);
  }

  #queueOf({ to, message: { from, type } }: InFlight): InFlight[] | undefined {
    const own = this.#around.queueOf(type);
    if (own === undefined && this.#around.plan.reordering) return undefined;
    const name = `${own ?? ""} ${from} ${to}`;
    let queue = this.#queues.get(name);
    if (!queue) {
      queue = [];
      this.#queues.set(name, queue);
    }
    return queue;
  }
}
