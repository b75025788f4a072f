/**
 * The clients of a simulated run. They execute the protocol's workload until the fault-free phase begins, each under
 * its own names.
 */

import type { OperationLine } from "../../base/log/index.ts";
import type { NodeContext, Protocol } from "../protocol/definition/index.ts";
import { type ClientAction, type ClientObject, type Outgoing, WorkloadClient } from "../protocol/runtime/index.ts";
import type { EventQueue } from "./event-queue.ts";
import type { Random } from "./random.ts";
import type { RunPlan } from "./run-plan.ts";

export interface Connection {
  readonly eventQueue: EventQueue;
  readonly nodes: { readonly [kind: string]: readonly string[] };
  readonly parameters: NodeContext["parameters"];
  /** The nodes that clients can send requests to. */
  readonly recipients: readonly string[];
  ask(outgoing: Outgoing): void;
  record(line: OperationLine): void;
}

/** The operations of the built-in objects without whose results every history is linearizable. */
const readKinds: readonly unknown[] = ["read", "get", "dequeue", "acquire"];

export class Clients {
  readonly #clients: readonly WorkloadClient[];
  readonly #connection: Connection;
  readonly #random: Random;
  readonly #plan: RunPlan;
  /** For each client, the id of its current wait. A timeout with an older id is stale. */
  readonly #waiting = new Map<WorkloadClient, number>();
  #waits = 0;
  readonly #hasObject: boolean;
  /** Clients that have received a reply since their current operation began. */
  readonly #hasReply = new Set<WorkloadClient>();
  /** Whether a client has sent a request and waited for its answer. With an object, every request needs one. */
  expectsAnswer = false;
  /**
   * Whether a waiting client has received an answer. With an object, its operation must also have completed with a
   * result.
   */
  isAnswered = false;
  /** The number of operations that observe the object, and how many of them got a result. */
  reads = 0;
  readResults = 0;
  /** Clients whose current operation is one of those. */
  readonly #reading = new Set<WorkloadClient>();

  constructor(
    { workload }: Protocol,
    object: ClientObject | undefined,
    plan: RunPlan,
    random: Random,
    connection: Connection,
  ) {
    this.#connection = connection;
    this.#random = random;
    this.#plan = plan;
    this.#hasObject = object !== undefined;
    let written = 0;
    const { nodes, parameters, recipients } = connection;
    this.#clients = Array.from({ length: workload ? plan.clients : 0 }, (_, at) => {
      const own = random.fork();
      return new WorkloadClient({
        isSimulated: true,
        name: `client-${at + 1}`,
        workload: workload as never,
        object,
        operations: plan.operations,
        nodes,
        parameters,
        recipients,
        random: () => own.fraction(),
        fresh: () => ++written,
      });
    });
  }

  begin(): void {
    for (const client of this.#clients) this.#scheduleNextOperation(client);
  }

  /**
   * Delivers a message. Returns whether it was addressed to one of the clients, possibly under a name that it no longer
   * uses.
   */
  receive(outgoing: Outgoing): boolean {
    const client = this.#clients.find((one) => one.hasName(outgoing.to));
    const move = client?.receive(outgoing);
    if (client && move) {
      this.#hasReply.add(client);
      this.isAnswered ||= !this.#hasObject;
      this.#execute(client, move);
    }
    return client !== undefined;
  }

  /** Whether every client has completed or abandoned its operation. */
  get areDone(): boolean {
    return this.#clients.every((client) => !client.isBusy);
  }

  #scheduleNextOperation(client: WorkloadClient): void {
    const { eventQueue } = this.#connection;
    eventQueue.after(this.#random.between(1, this.#plan.leisure), () => {
      if (eventQueue.now <= this.#plan.calm && !client.isDone) this.#execute(client, client.begin());
    });
  }

  #countRead(client: WorkloadClient, { operation, call }: OperationLine): void {
    if (this.#reading.delete(client) && operation === "ok") this.readResults++;
    if (operation !== "invoke" || !readKinds.includes(Object(call).kind)) return;
    this.#reading.add(client);
    this.reads++;
  }

  #execute(client: WorkloadClient, { historyLines, ask, within }: ClientAction): void {
    for (const line of historyLines) {
      this.#connection.record(line);
      if (this.#hasObject) this.#countRead(client, line);
    }
    if (ask) this.#connection.ask(ask);
    this.expectsAnswer ||= ask !== undefined && (this.#hasObject || within !== 0);
    this.isAnswered ||= this.#hasReply.has(client) && historyLines.some(({ operation }) => operation === "ok");
    if (within === undefined) this.#hasReply.delete(client);
    const wait = ++this.#waits;
    this.#waiting.set(client, wait);
    if (within === undefined) this.#scheduleNextOperation(client);
    else
      this.#connection.eventQueue.after(within, () => {
        if (this.#waiting.get(client) === wait) this.#execute(client, client.timeOut());
      });
  }
}
