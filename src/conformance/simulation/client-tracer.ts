/**
 * Writes the messages that a workload's clients send and receive to the trace, as if the clients were model processes.
 */
import type { TraceLog, VectorClock } from "../../base/log/index.ts";
import { type Outgoing, viewOf } from "../protocol/runtime/index.ts";

export class ClientTracer {
  /** The nodes and clients whose messages are traced. */
  readonly names: Set<string>;
  readonly #log: TraceLog;
  readonly #messages: ReadonlySet<string>;

  /** `messages` holds the message types that the model has. */
  constructor(log: TraceLog, nodes: Iterable<string>, messages: ReadonlySet<string>) {
    this.#log = log;
    this.names = new Set(nodes);
    this.#messages = messages;
  }

  /** Traces a send. Returns the message's vector clock, or undefined if the model has no such message type. */
  traceSend(outgoing: Outgoing, now: number): VectorClock | undefined {
    const { from, type } = outgoing.message;
    if (!this.#messages.has(type)) return undefined;
    this.names.add(from);
    this.#log.events(from, [{ action: null, msg: { sent: [viewOf(outgoing)] } }], undefined, [now, now]);
    return this.#log.clockOf(from);
  }

  traceReceive(outgoing: Outgoing, clock: VectorClock, now: number): void {
    const { to } = outgoing;
    const isTraced = this.names.has(to) && this.#messages.has(outgoing.message.type);
    if (isTraced) this.#log.events(to, [{ action: null, msg: { received: viewOf(outgoing) } }], clock, [now, now]);
  }

  traceFault(fault: "loss" | "duplication", outgoing: Outgoing): void {
    const { from, type } = outgoing.message;
    if (this.#messages.has(type) && this.names.has(from) && this.names.has(outgoing.to))
      this.#log.fault({ fault, msg: viewOf(outgoing) });
  }
}
