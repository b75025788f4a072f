/**
 * What has happened in a run, one thing after the other, each with what it came from: so that a report can leave out what has
 * nothing to do with the end.
 */
import type { OperationLine } from "../../base/log/index.ts";
import type { Outgoing, StepCall } from "../protocol/runtime/index.ts";

export interface Occurrence {
  readonly number: number;
  /** Virtual milliseconds. */
  readonly at: number;
  /** A node, a client, or `network`. */
  readonly who: string;
  readonly what:
    | { readonly kind: "step"; readonly call: StepCall; readonly isMessage: boolean }
    | { readonly kind: "client"; readonly line: OperationLine }
    | { readonly kind: "fault"; readonly fault: "crash" | "pause" | "resume" };
  /** What has left the node. */
  readonly sent: Outgoing[];
  /** What of that the network has lost. */
  lost?: Outgoing[];
  /** What sent the message, or started the timer. */
  readonly cause?: number;
  /** What happened to the same node or client before. */
  readonly previous?: number;
  /** Of a step: after so many of the things that it does, the node has crashed. */
  isInterrupted?: boolean;
}

/** Older ones are forgotten: nobody reads that far back. */
const mostKept = 4000;

/** Whether something could have come of it, and nothing has. */
const isIdle = ({ what, sent, isInterrupted }: Occurrence): boolean =>
  what.kind === "step" &&
  !what.isMessage &&
  !isInterrupted &&
  sent.length === 0 &&
  what.call.before === what.call.after &&
  !["start", "restart"].includes(what.call.input.type);

export class Chronicle {
  /** Partitions, each after the happening with this number. Without anybody on its side, it heals. */
  readonly splits: { readonly after: number; readonly at: number; readonly side: readonly string[] }[] = [];
  private readonly kept: Occurrence[] = [];
  private readonly latest = new Map<string, number>();
  private count = 0;

  /** `cause`: what sent the message, or started the timer. */
  tell(at: number, who: string, what: Occurrence["what"], cause?: number): Occurrence {
    const number = ++this.count;
    const previous = this.latest.get(who);
    // With all fields from the start, so that V8 sees one shape.
    const occurrence: Occurrence = {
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
    this.latest.set(who, number);
    this.kept.push(occurrence);
    if (this.kept.length > 2 * mostKept) this.kept.splice(0, mostKept);
    return occurrence;
  }

  get last(): number {
    return this.count;
  }

  numbered = (number: number): Occurrence | undefined => this.kept[number - (this.kept[0]?.number ?? 1)];

  lose(message: Outgoing, cause: number): void {
    const sender = this.numbered(cause);
    if (sender) sender.lost = [...(sender.lost ?? []), message];
  }

  lastOf = (who: string): number | undefined => this.latest.get(who);

  /** The last happenings that can have had an influence on these. */
  leadingTo(ends: readonly number[], most: number): readonly Occurrence[] {
    const first = this.kept[0]?.number ?? 1;
    const wanted = new Set(ends);
    const found: Occurrence[] = [];
    for (let number = Math.max(0, ...ends); number >= first && found.length < most; number--) {
      const occurrence = this.numbered(number);
      if (!occurrence || !wanted.delete(number)) continue;
      if (ends.includes(number) || !isIdle(occurrence)) found.unshift(occurrence);
      for (const cause of [occurrence.previous, occurrence.cause]) if (cause) wanted.add(cause);
    }
    return found;
  }
}
