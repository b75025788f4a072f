/** Clients of a workload in the trace of a run: what they send and hear, as if they were processes of the model. */
import type { TraceLog, VectorClock } from "../../base/log/index.ts";
import { type Outgoing, viewOf } from "../protocol/runtime/index.ts";

export class ToldClients {
  /** Everybody whose messages are told. */
  readonly names: Set<string>;
  private readonly log: TraceLog;
  private readonly messages: ReadonlySet<string>;

  /** `messages`: those that the model has. */
  constructor(log: TraceLog, nodes: Iterable<string>, messages: ReadonlySet<string>) {
    this.log = log;
    this.names = new Set(nodes);
    this.messages = messages;
  }

  /** The clock that goes with it; nothing when the model does not know such a message. */
  sends(outgoing: Outgoing, now: number): VectorClock | undefined {
    const { from, type } = outgoing.message;
    if (!this.messages.has(type)) return undefined;
    this.names.add(from);
    this.log.events(from, [{ action: null, msg: { sent: [viewOf(outgoing)] } }], undefined, [now, now]);
    return this.log.clockOf(from);
  }

  hears(outgoing: Outgoing, clock: VectorClock, now: number): void {
    const { to } = outgoing;
    const isTold = this.names.has(to) && this.messages.has(outgoing.message.type);
    if (isTold) this.log.events(to, [{ action: null, msg: { received: viewOf(outgoing) } }], clock, [now, now]);
  }

  befall(fault: "loss" | "duplication", outgoing: Outgoing): void {
    const { from, type } = outgoing.message;
    if (this.messages.has(type) && this.names.has(from) && this.names.has(outgoing.to))
      this.log.fault({ fault, msg: viewOf(outgoing) });
  }
}
