/**
 * The simulated network. It delivers each message after a random delay, subject to faults. A message to a partitioned
 * or paused node waits; a message to a crashed node either waits or is lost.
 */
import type { VectorClock } from "../../base/log/index.ts";
import { noticeName } from "../../language/ir/index.ts";
import type { Outgoing } from "../protocol/runtime/index.ts";
import type { EnabledFaults } from "./enabled-faults.ts";
import type { EventLog } from "./event-log.ts";
import type { EventQueue } from "./event-queue.ts";
import type { Random } from "./random.ts";
import type { RunPlan } from "./run-plan.ts";

/** An in-flight message. */
export interface InFlight extends Outgoing {
  /** The sender's vector clock, if the run is traced. */
  readonly clock?: VectorClock | undefined;
  /** The number of the event that sent it. */
  readonly cause: number;
  /** Whether it is the attacker's copy of an earlier message. */
  readonly isForged?: true;
}

/** The network's view of the rest of the simulation. */
interface NetworkContext {
  readonly eventQueue: EventQueue;
  readonly eventLog: EventLog;
  readonly random: Random;
  readonly plan: RunPlan;
  readonly enabledFaults: Pick<EnabledFaults, "loses" | "duplicates" | "notified" | "attacked">;
  /** Whether faults may still happen. */
  isFaultPhase(): boolean;
  hasNode(name: string): boolean;
  condition(node: string): "up" | "down" | "paused";
  /** Returns the name of the FIFO queue for a message type that is never reordered, regardless of the plan. */
  queueOf(type: string): string | undefined;
  deliver(message: InFlight): void;
  lost(message: InFlight): void;
  duplicated(message: InFlight): void;
}

const retryDelay = [10, 40] as const;

export class SimulatedNetwork {
  #side: ReadonlySet<string> = new Set();
  /** The second side of a partial partition. */
  #other: readonly string[] | undefined;
  /** The in-flight messages of each order-preserving channel, oldest first. */
  readonly #queues = new Map<string, InFlight[]>();
  /** The number of resets of each channel that has had one. A message arrives only if none followed its sending. */
  readonly #resets = new Map<string, number>();
  readonly #context: NetworkContext;

  constructor(context: NetworkContext) {
    this.#context = context;
  }

  send(message: InFlight): void {
    const { random, plan, enabledFaults } = this.#context;
    const { type } = message.message;
    const isFaultPhase = this.#context.isFaultPhase();
    if (isFaultPhase && plan.replay && random.chance(plan.replay)) this.#scheduleReplay(message);
    if (isFaultPhase && random.chance(plan.loss) && enabledFaults.loses(type)) {
      this.#lose(message);
      return;
    }
    this.#scheduleArrival(message);
    if (isFaultPhase && random.chance(plan.duplication) && enabledFaults.duplicates(type)) {
      this.#context.duplicated(message);
      this.#scheduleArrival(message);
    }
  }

  /** Partitions `side` from `other`, or else from all other nodes. An empty list heals the partition. */
  partition(side: readonly string[], other?: readonly string[]): void {
    const { eventLog, eventQueue } = this.#context;
    eventLog.partitions.push({ after: eventLog.last, at: eventQueue.now, side, ...(other && { other }) });
    this.#other = other;
    this.#side = new Set(side);
  }

  /** Resets a connection: loses the messages in flight in both directions, and sends each end a notice. */
  reset(one: string, other: string): void {
    this.#resetChannel(one, other);
    this.#resetChannel(other, one);
  }

  /** Sends the notice of a reset, if the receiver handles it. No fault applies to it. */
  notify(from: string, to: string): void {
    if (this.#context.enabledFaults.notified.has(to))
      this.#scheduleArrival({ to, message: { type: noticeName, from }, cause: 0 });
  }

  separates(one: string, other: string): boolean {
    if (this.#side.has(one) === this.#side.has(other)) return false;
    return this.#other?.includes(this.#side.has(one) ? other : one) ?? true;
  }

  #resetChannel(from: string, to: string): void {
    const channel = `${from} ${to}`;
    this.#resets.set(channel, (this.#resets.get(channel) ?? 0) + 1);
    for (const [name, queue] of this.#queues)
      if (name.endsWith(` ${channel}`))
        for (const lost of queue.splice(0)) this.#context.eventLog.lose(lost, lost.cause);
    this.notify(from, to);
  }

  #resetsOf({ to, message }: InFlight): number {
    return this.#resets.size === 0 ? 0 : (this.#resets.get(`${message.from} ${to}`) ?? 0);
  }

  /** The attacker delivers a copy later: unchanged, reflected to its sender, or between any other two nodes. */
  #scheduleReplay(original: InFlight): void {
    const { eventQueue, random, plan, enabledFaults, hasNode } = this.#context;
    const ends = enabledFaults.attacked.get(original.message.type);
    if (!ends) return;
    const isRedirected = random.chance(0.5);
    const from = isRedirected ? random.pick(ends.from) : original.message.from;
    const to = isRedirected ? random.pick(ends.to) : original.to;
    eventQueue.after(random.between(1, random.pick([plan.latency, plan.calm])), () => {
      const isReachable = hasNode(to) && this.#context.condition(to) === "up" && !this.separates(from, to);
      if (isReachable && this.#context.isFaultPhase())
        this.#context.deliver({ ...original, to, message: { ...original.message, from }, isForged: true });
    });
  }

  #lose(message: InFlight): void {
    this.#context.eventLog.lose(message, message.cause);
    this.#context.lost(message);
  }

  #scheduleArrival(message: InFlight): void {
    const { eventQueue, random, plan } = this.#context;
    const isLate = this.#context.isFaultPhase() && plan.lateness > plan.latency && random.chance(plan.late);
    this.#queueOf(message)?.push(message);
    const resets = this.#resetsOf(message);
    eventQueue.after(random.between(1, isLate ? plan.lateness : plan.latency), () => this.#arrive(message, resets));
  }

  #arrive(message: InFlight, resets: number): void {
    if (resets !== this.#resetsOf(message)) {
      if (!this.#queueOf(message)) this.#context.eventLog.lose(message, message.cause);
      return;
    }
    const { eventQueue, random, enabledFaults } = this.#context;
    const { to } = message;
    const { from, type } = message.message;
    const condition = this.#context.condition(to);
    if (
      this.separates(from, to) ||
      condition === "paused" ||
      (condition === "down" && !(enabledFaults.loses(type) && random.chance(0.5)))
    ) {
      eventQueue.after(random.between(...retryDelay), () => this.#arrive(message, resets));
      return;
    }
    // On an ordered channel, each arrival delivers the oldest message.
    const queue = this.#queueOf(message);
    const arrived = queue ? queue.shift() : message;
    if (!arrived) return;
    if (condition === "down") this.#lose(arrived);
    else this.#context.deliver(arrived);
  }

  #queueOf({ to, message: { from, type } }: InFlight): InFlight[] | undefined {
    const own = this.#context.queueOf(type);
    if (own === undefined && this.#context.plan.reordering) return undefined;
    const name = `${own ?? ""} ${from} ${to}`;
    let queue = this.#queues.get(name);
    if (!queue) {
      queue = [];
      this.#queues.set(name, queue);
    }
    return queue;
  }
}
