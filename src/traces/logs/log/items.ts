/**
 * The second pass over a log: provides each node's items in order, reading only as far as the search needs and
 * discarding what it has committed. Sequence numbers that are missing without a `gap` line are treated as gaps so that
 * the rest can still be checked; the survey has already reported them.
 */
import type { EventLine, FaultLine, HeaderLine } from "../../../base/log/index.ts";
import { type ByteSource, InputError, Ledger } from "../../input/index.ts";
import { joinEvents } from "./joined-events.ts";
import type { Gap, Origin, Part } from "./layout.ts";
import { readLog } from "./parse-line.ts";
import type { Survey } from "./survey.ts";
import { type Interval, intervalOf } from "./times.ts";

type NodeFault = Extract<FaultLine, { readonly node: string }>;

/** One entry in a node's sequence: an event, a fault or a gap. */
export type Item =
  | ({ readonly kind: "event"; readonly event: EventLine; readonly time?: Interval } & Origin & JoinedStep)
  | ({ readonly kind: "fault"; readonly fault: NodeFault } & Origin & JoinedStep)
  | Gap;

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
  /** The log lacks the rest of the step. The logged sends and durable writes happened. */
  readonly isCut?: boolean;
  /** Whether to compare the `set` of a step that is cut. */
  readonly keepsSet?: boolean;
}

/** The number of the log's events that an item consists of. */
export function eventCountOf(item: Item): number {
  if (item.kind === "gap") return 0;
  const { i } = item.kind === "event" ? item.event : item.fault;
  return item.first === undefined ? Number(item.kind === "event") : i - item.first + 1;
}

/** The least entry for the item's node in a vector clock that knows of the item's messages. */
export const firstNumberOf = (item: Item): number =>
  item.kind === "gap"
    ? item.from
    : item.kind === "event"
      ? (item.first ?? item.event.i)
      : item.fault.i - eventCountOf(item);

/** The maximum number of buffered items. It is exceeded if some node's lines appear much too late in the file. */
const maxBuffered = 4_000_000;

export class LogTooWide extends Error {
  override readonly name = "LogTooWide";
}

type Step = Extract<Item, { readonly kind: "event" | "fault" }>;

interface Queue {
  readonly items: Item[];
  /** For each item, the earliest end of its own interval and of those behind it in `items`. */
  readonly deadlines: (bigint | undefined)[];
  /** The number of items discarded from the front. */
  discarded: number;
  readonly parts: readonly Part[];
  /** The index of the first part that is not completely in `items`. */
  part: number;
  /** The sequence number of the last event in `items` or `open`. */
  last: number;
  /** The sequence number of the node's last event with a time. */
  readonly lastTimed: number;
  /** The latest start of an interval in `items`. The survey has checked that no further event ends before it. */
  latestStart: bigint | undefined;
  /** The events that have been read but are not yet in `items`, by sequence number. */
  readonly unplaced: Map<number, Step>;
  /** A step whose continuation has not been read yet. */
  open: Step | undefined;
}

export class LogItems {
  readonly #queues: readonly Queue[];
  readonly #queuesByName: ReadonlyMap<string, Queue>;
  readonly #lines: Iterator<Entry, undefined>;
  readonly #skipped: ReadonlySet<number>;
  /** The faults that have been read but are not yet in a queue, by their index in the file. */
  readonly #unplacedFaults = new Map<number, Step>();
  #buffered = 0;

  /** Nodes are identified by their index in the header's list. */
  constructor(open: ByteSource, survey: Survey) {
    this.#skipped = survey.skipped;
    this.#queues = [...survey.nodes.values()].map(({ parts, lastTimed }) => ({
      items: [],
      deadlines: [],
      discarded: 0,
      parts,
      part: 0,
      last: 0,
      lastTimed,
      latestStart: undefined,
      unplaced: new Map(),
      open: undefined,
    }));
    this.#queuesByName = new Map([...survey.nodes.keys()].map((name, node) => [name, this.#queues[node]!]));
    this.#lines = entries(open, survey.header);
  }

  /** Returns the item of `node` at `position`, or undefined past the node's last item. */
  at(node: number, position: number): Item | undefined {
    const queue = this.#queues[node];
    if (!queue) return undefined;
    while (position - queue.discarded >= queue.items.length && queue.part < queue.parts.length) this.#extend(queue);
    return queue.items[position - queue.discarded];
  }

  /** Whether an event of `node`, at `position` or after it, ended before `time`. */
  hasEventBefore(node: number, position: number, time: bigint): boolean {
    const queue = this.#queues[node]!;
    for (;;) {
      if ((queue.deadlines[position - queue.discarded] ?? time) < time) return true;
      if (queue.last >= queue.lastTimed || (queue.latestStart !== undefined && queue.latestStart >= time)) return false;
      this.at(node, queue.discarded + queue.items.length);
    }
  }

  /** Allows the items of `node` before `position` to be discarded. */
  discard(node: number, position: number): void {
    const queue = this.#queues[node];
    // Discard in batches, because each removal shifts the remaining items.
    if (!queue || position - queue.discarded < 1000) return;
    const count = position - queue.discarded;
    for (const item of queue.items.splice(0, count)) this.#buffered -= eventCountOf(item);
    queue.deadlines.splice(0, count);
    queue.discarded = position;
  }

  /** Takes the node's next event, fault or gap. */
  #extend(queue: Queue): void {
    const part = queue.parts[queue.part]!;
    const item = part.kind === "gap" ? this.#placed(queue, part) : this.#nextOf(queue, part);
    if (item.kind === "event") {
      queue.last = item.event.i;
      queue.unplaced.delete(queue.last);
    } else if (part.kind === "fault") this.#unplacedFaults.delete(part.index);
    if (part.kind !== "events" || part.to === queue.last) queue.part += 1;
    this.#put(queue, item);
  }

  /** Reads up to the first line of a part that the queue has not taken. */
  #nextOf(queue: Queue, part: Exclude<Part, Gap>): Step {
    for (;;) {
      const found =
        part.kind === "fault"
          ? this.#unplacedFaults.get(part.index)
          : queue.unplaced.get(Math.max(part.from, queue.last + 1));
      if (found) return found;
      this.#readNext();
    }
  }

  /** In the order of lines, a gap comes no later than the node's items after it. */
  #placed(queue: Queue, gap: Gap): Gap {
    let placed = gap;
    for (let at = queue.part + 1; at < queue.parts.length; at++) {
      const part = queue.parts[at]!;
      const later = part.kind === "gap" ? part : this.#nextOf(queue, part);
      if (isWrittenBefore(later, placed)) placed = { ...gap, line: later.line, index: later.index };
      if (part.kind !== "gap") break;
    }
    return placed;
  }

  #readNext(): void {
    const { value } = this.#lines.next();
    if (!value) throw new InputError("trace-order", "it changed while it was being checked", "check a copy of the log");
    if (this.#skipped.has(value.index)) return;
    if (value.kind === "fault") this.#unplacedFaults.set(value.index, value);
    else this.#queuesByName.get(value.event.node)?.unplaced.set(value.event.i, value);
    this.#buffered += eventCountOf(value);
    if (this.#buffered > maxBuffered)
      throw new LogTooWide(`more than ${maxBuffered} events are waiting for events of other nodes`);
  }

  #put(queue: Queue, next: Item): void {
    const item = queue.open && next.kind === "event" ? joinEvents(queue.open, next) : next;
    queue.open = isContinued(item) && queue.parts[queue.part]?.kind === "events" ? item : undefined;
    if (queue.open) return;
    queue.items.push(isContinued(item) ? { ...item, isCut: true } : item);
    const { deadlines } = queue;
    deadlines.push(undefined);
    const time = (next.kind === "event" && next.time) || (item.kind === "event" && item.time);
    if (!time) return;
    const [start, end] = time;
    if (queue.latestStart === undefined || start > queue.latestStart) queue.latestStart = start;
    for (let at = deadlines.length - 1; at >= 0 && (deadlines[at] === undefined || deadlines[at]! > end); at--)
      deadlines[at] = end;
  }
}

const isContinued = (item: Item): item is Step =>
  (item.kind === "event" && item.event.continues === true) ||
  (item.kind === "fault" && item.fault.fault === "restart" && item.fault.continues === true);

type Entry = Step & { readonly index: number };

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
  }
  return undefined;
}
