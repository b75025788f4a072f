/**
 * The network between the clients and the nodes of a simulated run. In the fault phase it loses and duplicates messages
 * as the network between nodes does, but no partition cuts a client off.
 */
import type { VectorClock } from "../../base/log/index.ts";
import type { Outgoing } from "../protocol/runtime/index.ts";
import type { ClientTracer } from "./client-tracer.ts";
import type { EnabledFaults } from "./enabled-faults.ts";
import type { EventLog } from "./event-log.ts";
import type { EventQueue } from "./event-queue.ts";
import type { Random } from "./random.ts";
import type { RunPlan } from "./run-plan.ts";
import type { SimulatedNode } from "./simulated-node.ts";

interface ClientNetworkSettings {
  readonly eventQueue: EventQueue;
  readonly eventLog: EventLog;
  readonly random: Random;
  readonly plan: RunPlan;
  readonly enabledFaults: EnabledFaults;
  isFaultPhase(): boolean;
  nodeOf(name: string): SimulatedNode;
  /** Returns undefined if the model has no clients, or the trace has ended. */
  tracer(): ClientTracer | undefined;
}

/** The range of latencies between a client and a node. */
const latency = [1, 12] as const;

export class ClientNetwork {
  readonly #settings: ClientNetworkSettings;

  constructor(settings: ClientNetworkSettings) {
    this.#settings = settings;
  }

  /** Sends a client's request to a node. If the node is down, the request waits for it or is lost. */
  sendRequest(outgoing: Outgoing): void {
    const { eventQueue, eventLog, random, enabledFaults, nodeOf, tracer } = this.#settings;
    const cause = eventLog.lastOf(outgoing.message.from);
    const clock = tracer()?.traceSend(outgoing, eventQueue.now);
    const flight = clock && { ...outgoing, clock, cause: cause ?? 0 };
    const arrive = () => {
      const node = nodeOf(outgoing.to);
      const isLost = node.condition === "down" && enabledFaults.loses(outgoing.message.type) && random.chance(0.5);
      if (node.condition === "up") node.take(outgoing.message, flight, cause);
      else if (!isLost) eventQueue.after(20, arrive);
      else tracer()?.traceFault("loss", outgoing);
    };
    this.#transmit(outgoing, arrive);
  }

  /** Sends a node's reply, whose vector clock is `clock`, to a client. Calls `receive` for each copy that arrives. */
  sendReply(outgoing: Outgoing, clock: VectorClock, receive: () => void): void {
    const { eventQueue, tracer } = this.#settings;
    this.#transmit(outgoing, () => {
      tracer()?.traceReceive(outgoing, clock, eventQueue.now);
      receive();
    });
  }

  #transmit(outgoing: Outgoing, arrive: () => void): void {
    const { type } = outgoing.message;
    const { eventQueue, random, plan, enabledFaults, isFaultPhase, tracer } = this.#settings;
    const [from, to] = latency;
    if (isFaultPhase() && random.chance(plan.loss) && enabledFaults.loses(type)) {
      tracer()?.traceFault("loss", outgoing);
      return;
    }
    eventQueue.after(random.between(from, to), arrive);
    if (isFaultPhase() && random.chance(plan.duplication) && enabledFaults.duplicates(type)) {
      tracer()?.traceFault("duplication", outgoing);
      eventQueue.after(random.between(from, Math.max(to, plan.lateness)), arrive);
    }
  }
}
