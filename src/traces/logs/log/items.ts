/**
 * The second pass over a log: provides each node's items in order, reading only as far as the search needs and
 * discarding what it has committed. Sequence numbers that are missing without a `gap` line are treated as gaps so that
 * the rest can still be checked; the survey has already reported them.
 */
import type { EventLine, FaultLine, HeaderLine } from "../../../base/log/index.ts";
import { type ByteSource, Ledger } from "../../input/index.ts";
import { joinEvents } from "./joined-events.ts";
import { readLog } from "./parse-line.ts";
import type { Survey } from "./survey.ts";
import { type Interval, intervalOf } from "./times.ts";

type NodeFault = Extract<FaultLine, { readonly node: string }>;

/** One entry in a node's sequence: an event, a fault or a gap. */
export type Item =
  | ({ readonly kind: "event"; readonly event: EventLine; readonly time?: Interval } & Origin & JoinedStep)
  | ({ readonly kind: "fault"; readonly fault: NodeFault } & Origin & JoinedStep)
  /** Events `from` through `to` happened but were not logged. Without `to`, their number is unknown. */
  | ({ readonly kind: "gap"; readonly from: number; readonly to?: number } & Origin);

interface Origin {
  readonly line: number;
  /** The entry's index in the file. It orders items that share a line, as in a compact array. */
  readonly index?: number;
}

/** Whether `one` is written before `other`. */
export const isWrittenBefore = (one: Item, other: Item): boolean =>
  one.line === other.line ? (one.index ?? 0) < (other.index ?? 0) : one.line < other.line;

/**
 * Whether the timestamps show that `one` happened before `other`. Events have timestamps only if the log is ordered by
 * `ts`.
 */
export function isTimedBefore(one: Item, other: Item): boolean {
  if (one.kind !== "event" || other.kind !== "event" || !one.time || !other.time) return false;
  return one.time[1] < other.time[0];
}

/** Fields of an item that joins several events belonging to one implementation step. */
interface JoinedStep {
  /**
   * The sequence number of the first event. A clock that includes it can have received any message that the step sent.
   */
  readonly first?: number;
  /**
   * The node crashed during the step. The logged sends and durable writes happened; the rest of the step is unknown.
   */
  readonly isCut?: boolean;
}

/** The maximum number of buffered items. It is exceeded if some node's lines appear much too late in the file. */
const maxBuffered = 4_000_000;

export class LogTooWide extends Error {
  override readonly name = "LogTooWide";
}

type Step = Extract<Item, { readonly kind: "event" | "fault" }>;

interface Queue {
  readonly items: Item[];
  /** The number of items discarded from the front. */
  discarded: number;
  /** The sequence number of the next expected event. */
  next: number;
  readonly early: Map<number, Item[]>;
  /** A step whose continuation has not been read yet. */
  open: Step | undefined;
  /** Ranges of sequence numbers that no line covers. */
  readonly missing: readonly (readonly [number, number])[];
}

export class LogItems {
  readonly #queues: readonly Queue[];
  readonly #lines: Iterator<Entry, undefined>;
  readonly #nodeIndexes: ReadonlyMap<string, number>;
  readonly #skipped: ReadonlySet<number>;
  #buffered = 0;
  #isAtEnd = false;

  /** Nodes are identified by their index in the header's list. */
  constructor(open: ByteSource, survey: Survey) {
    const names = [...survey.nodes.keys()];
    this.#nodeIndexes = new Map(names.map((name, nodeIndex) => [name, nodeIndex]));
    this.#skipped = survey.skipped;
    this.#queues = names.map((name) => {
      const node = survey.nodes.get(name);
      const missing = node && !node.openGap ? node.known.missing() : [];
      return { items: [], discarded: 0, next: 1, early: new Map(), open: undefined, missing };
    });
    this.#lines = entries(open, survey.header);
  }

  /** Returns the item of `node` at `position`, or undefined past the node's last item. */
  at(node: number, position: number): Item | undefined {
    const queue = this.#queues[node];
    if (!queue) return undefined;
    while (!this.#isAtEnd && position - queue.discarded >= queue.items.length) this.#readNext();
    return queue.items[position - queue.discarded];
  }

  /** Allows the items of `node` before `position` to be discarded. */
  discard(node: number, position: number): void {
    const queue = this.#queues[node];
    // Discard in batches, because each removal shifts the remaining items.
    if (!queue || position - queue.discarded < 1000) return;
    const count = position - queue.discarded;
    queue.items.splice(0, count);
    queue.discarded = position;
    this.#buffered -= count;
  }

  #readNext(): void {
    const { value, done } = this.#lines.next();
    if (done || !value) {
      this.#isAtEnd = true;
      for (const queue of this.#queues) this.#interruptOpenStep(queue);
      return;
    }
    if (this.#skipped.has(value.index)) return;
    const name = value.kind === "event" ? value.event.node : value.kind === "fault" ? value.fault.node : value.node;
    const queue = this.#queues[this.#nodeIndexes.get(name) ?? -1];
    if (!queue) return;
    if (value.kind === "event") this.#enqueueAt(queue, value.event.i, value);
    else if (value.kind === "fault") this.#put(queue, value);
    else {
      const { line, index, from, to } = value;
      this.#enqueueAt(queue, from, { kind: "gap", line, index, from, ...(to === undefined ? {} : { to }) });
    }
    if (this.#buffered > maxBuffered)
      throw new LogTooWide(`more than ${maxBuffered} events are waiting for events of other nodes`);
  }

  /** Enqueues an event or a gap that starts at sequence number `i`. */
  #enqueueAt(queue: Queue, i: number, item: Item): void {
    const missing = queue.missing.find(([from, to]) => from <= queue.next && queue.next <= to);
    if (i > queue.next && !missing && !this.#endsOpenGap(queue)) {
      queue.early.set(i, [...(queue.early.get(i) ?? []), item]);
      return;
    }
    if (i > queue.next && missing) {
      const to = Math.min(i - 1, missing[1]);
      this.#put(queue, { kind: "gap", line: item.line, index: item.index, from: queue.next, to });
      queue.next = to + 1;
      this.#enqueueAt(queue, i, item);
      return;
    }
    this.#put(queue, item);
    queue.next = item.kind === "gap" ? (item.to ?? item.from) + 1 : i + 1;
    for (const waiting of queue.early.get(queue.next) ?? []) {
      queue.early.delete(queue.next);
      this.#enqueueAt(queue, queue.next, waiting);
    }
  }

  #endsOpenGap(queue: Queue): boolean {
    const last = queue.items.at(-1);
    return last?.kind === "gap" && last.to === undefined;
  }

  #put(queue: Queue, next: Item): void {
    const { open } = queue;
    if (next.kind !== "event") this.#interruptOpenStep(queue);
    queue.open = undefined;
    const item = open && next.kind === "event" ? joinEvents(open, next) : next;
    if (isContinued(item)) queue.open = item;
    else this.#push(queue, item);
  }

  #interruptOpenStep(queue: Queue): void {
    if (queue.open) this.#push(queue, { ...queue.open, isCut: true });
    queue.open = undefined;
  }

  #push(queue: Queue, item: Item): void {
    queue.items.push(item);
    this.#buffered += 1;
  }
}

const isContinued = (item: Item): item is Step =>
  (item.kind === "event" && item.event.continues === true) ||
  (item.kind === "fault" && item.fault.fault === "restart" && item.fault.continues === true);

type Entry = { readonly index: number } & (
  | Step
  | (Extract<Item, { readonly kind: "gap" }> & { readonly node: string })
);

function* entries(open: ByteSource, { order }: HeaderLine): Generator<Entry, undefined> {
  const isTimed = order.includes("ts");
  let index = 0;
  for (const entry of readLog(open, new Ledger())) {
    index += 1;
    if ("problem" in entry) continue;
    const { line, text, value } = entry;
    const read = value.line;
    if ("action" in read)
      yield { kind: "event", line, index, event: read, time: isTimed ? intervalOf(value.ts, text) : undefined };
    else if ("fault" in read && "node" in read) yield { kind: "fault", line, index, fault: read };
    else if ("gap" in read) yield { kind: "gap", line, index, node: read.gap, from: read.from, to: read.to };
  }
  return undefined;
}
