/**
 * The event log of a run. Each event records its causal predecessors, so that a report can omit everything unrelated to
 * the failure.
 */
import type { OperationLine } from "../../base/log/index.ts";
import type { Outgoing, StepCall } from "../protocol/runtime/index.ts";

export interface RunEvent {
  readonly number: number;
  /** The virtual time in milliseconds. */
  readonly at: number;
  /** A node, a client, or `network`. */
  readonly who: string;
  readonly what:
    | { readonly kind: "step"; readonly call: StepCall; readonly isMessage: boolean; readonly isForged?: boolean }
    | { readonly kind: "client"; readonly line: OperationLine }
    | { readonly kind: "fault"; readonly fault: "crash" | "pause" | "resume" };
  /** The messages that left the node. */
  readonly sent: Outgoing[];
  /** The sent messages that the network lost. */
  lost?: Outgoing[];
  /** The number of the event that sent the message or started the timer. */
  readonly cause?: number;
  /** The number of the previous event of the same node or client. */
  readonly previous?: number;
  /** True if the node crashed partway through the effects of this step. */
  isInterrupted?: boolean;
}

/** The number of recent events that are always kept. Reports do not need older ones. */
const maxKept = 4000;

/** Whether the event is a timer or input step that had no effect. */
const isIdle = ({ what, sent, isInterrupted }: RunEvent): boolean =>
  what.kind === "step" &&
  !what.isMessage &&
  !isInterrupted &&
  sent.length === 0 &&
  what.call.before === what.call.after &&
  !["start", "restart"].includes(what.call.input.type);

export class EventLog {
  /**
   * Partition changes, each with the number of the preceding event. An empty `side` means that the partition healed.
   * A partial partition has an `other` side.
   */
  readonly partitions: {
    readonly after: number;
    readonly at: number;
    readonly side: readonly string[];
    readonly other?: readonly string[];
  }[] = [];
  readonly #kept: RunEvent[] = [];
  readonly #latest = new Map<string, number>();
  #count = 0;

  /** Appends an event. `cause` is the number of the event that sent the message or started the timer. */
  record(at: number, who: string, what: RunEvent["what"], cause?: number): RunEvent {
    const number = ++this.#count;
    const previous = this.#latest.get(who);
    // Initialize every field so that V8 uses a single object shape.
    const event: RunEvent = {
      number,
      at,
      who,
      what,
      sent: [],
      lost: undefined,
      cause,
      previous,
      isInterrupted: false,
    };
    this.#latest.set(who, number);
    this.#kept.push(event);
    if (this.#kept.length > 2 * maxKept) this.#kept.splice(0, maxKept);
    return event;
  }

  get last(): number {
    return this.#count;
  }

  eventAt = (number: number): RunEvent | undefined => this.#kept[number - (this.#kept[0]?.number ?? 1)];

  lose(message: Outgoing, cause: number): void {
    const sender = this.eventAt(cause);
    if (sender) sender.lost = [...(sender.lost ?? []), message];
  }

  lastOf = (who: string): number | undefined => this.#latest.get(who);

  /** Returns up to `maxCount` of the latest events in the causal past of `ends`. */
  causalPast(ends: readonly number[], maxCount: number): readonly RunEvent[] {
    const first = this.#kept[0]?.number ?? 1;
    const wanted = new Set(ends);
    const found: RunEvent[] = [];
    for (let number = Math.max(0, ...ends); number >= first && found.length < maxCount; number--) {
      const event = this.eventAt(number);
      if (!event || !wanted.delete(number)) continue;
      if (ends.includes(number) || !isIdle(event)) found.unshift(event);
      for (const cause of [event.previous, event.cause]) if (cause) wanted.add(cause);
    }
    return found;
  }
}
