/**
 * Matches sends with receipts. Messages have no identity, so among equal ones the oldest is matched first, which avoids
 * marking any as late unnecessarily.
 */

/** One message to one receiver, which may be the sender itself. In a diagram, `from` and `to` are lanes. */
export interface MessageData {
  readonly from: string;
  readonly to: string;
  /** `name` is the type, such as `Copy`, and `text` includes the fields: `Copy{version: 1}`. */
  readonly name: string;
  readonly text: string;
  /** `doubled` means duplicated by a fault. `kept` means retained by a set network and received again. */
  readonly origin: "sent" | "forged" | "doubled" | "kept";
  /** For a `doubled` or `kept` message, the index of the original. */
  readonly original?: number;
  /** The step that sent it, or 0 if that precedes the first step shown. */
  readonly begin: number;
  /**
   * The step that ended it. Equal to `begin` for a rendezvous, a forgery or an immediate drop or loss. Absent if it is
   * still in flight.
   */
  readonly end?: number;
  readonly fate: "received" | "lost" | "dropped" | "in flight";
  /** Whether it was overtaken by a later message on the same channel. */
  readonly late?: boolean;
}

/** A message with its sender and receiver. */
export type Addressed = Pick<MessageData, "from" | "to" | "name" | "text">;

const channelOf = ({ from, to }: Addressed): string => JSON.stringify([from, to]);
const keyOf = (message: Addressed): string => channelOf(message) + message.text;

export class Traffic {
  readonly #all: MessageData[] = [];
  /** For each group of equal messages, the indices of those in flight (oldest first) and of the one that ended last. */
  readonly #equal = new Map<string, { readonly inFlight: number[]; last?: number }>();

  send(message: Addressed, step: number): void {
    this.#like(message).inFlight.push(this.#add(message, { origin: "sent", begin: step }));
  }

  /** Records a message that is never in flight: a rendezvous, a forgery, or one that a full network drops. */
  pass(message: Addressed, step: number, fate: MessageData["fate"], origin: MessageData["origin"] = "sent"): void {
    this.#all.push({ ...message, origin, begin: step, end: step, fate });
  }

  /** Records a duplication. `skipped` is the number of equal messages ahead of the duplicated one. */
  double(message: Addressed, step: number, skipped = 0): void {
    const { inFlight } = this.#like(message);
    if (inFlight.length === 0) this.send(message, 0);
    inFlight.splice(
      skipped + 1,
      0,
      this.#add(message, { origin: "doubled", begin: step, original: inFlight[skipped] }),
    );
  }

  /**
   * Records a receipt or loss. If no such message is in flight, a set network kept it after an earlier receipt, or it
   * was sent before the first step.
   */
  end(message: Addressed, step: number, fate: "received" | "lost", skipped = 0): void {
    const equal = this.#like(message);
    const original = equal.last;
    const at =
      equal.inFlight.splice(skipped, 1)[0] ??
      this.#add(
        message,
        original === undefined
          ? { origin: "sent", begin: 0 }
          : { origin: "kept", begin: this.#all[original]!.end!, original },
      );
    this.#all[at] = { ...this.#all[at]!, end: step, fate };
    equal.last = at;
  }

  isInFlight(message: Addressed): boolean {
    return this.#like(message).inFlight.length > 0;
  }

  messages(): readonly MessageData[] {
    return markLate(this.#all);
  }

  #add(message: Addressed, start: Pick<MessageData, "origin" | "begin" | "original">): number {
    return this.#all.push({ ...message, ...start, fate: "in flight" }) - 1;
  }

  #like(message: Addressed) {
    const equal = this.#equal.get(keyOf(message)) ?? { inFlight: [] };
    this.#equal.set(keyOf(message), equal);
    return equal;
  }
}

export function markLate(all: readonly MessageData[]): readonly MessageData[] {
  // A copy counts as sent in the same step as its original.
  const sentIn: number[] = [];
  for (const { begin, original } of all) sentIn.push(original === undefined ? begin : sentIn[original]!);
  const receipts = [...all.entries()].filter(([, { fate }]) => fate === "received");
  const newest = new Map<string, number>();
  const late = new Set<number>();
  for (const [at, message] of receipts.sort(([, a], [, b]) => a.end! - b.end!)) {
    if (sentIn[at]! < (newest.get(channelOf(message)) ?? 0)) late.add(at);
    else newest.set(channelOf(message), sentIn[at]!);
  }
  return all.map((message, at) => (late.has(at) ? { ...message, late: true } : message));
}
