/**
 * The second look at a log: what each node has done, in its order, read from the file only as far as the search has come.
 * What lies behind the search is forgotten. Numbers that are missing without a `gap` line are taken for gaps, so that what
 * is there can be checked all the same; the survey has told of them.
 */
import type { EventLine, FaultLine, HeaderLine } from "../../../base/log/index.ts";
import { type ByteSource, Ledger } from "../../input/index.ts";
import { joinEvents } from "./joined-events.ts";
import { readLog } from "./parse-line.ts";
import type { Survey } from "./survey.ts";
import { type Interval, intervalOf } from "./times.ts";

type NodeFault = Extract<FaultLine, { readonly node: string }>;

/** One place in the life of a node. */
export type Item =
  | ({ readonly kind: "event"; readonly event: EventLine; readonly time?: Interval } & Origin & Whole)
  | ({ readonly kind: "fault"; readonly fault: NodeFault } & Origin & Whole)
  /** Events `from` to `to` happened and are not known; without `to`, nobody knows how many. */
  | ({ readonly kind: "gap"; readonly from: number; readonly to?: number } & Origin);

interface Origin {
  readonly line: number;
  /** Its number among the entries of the file. It orders items that share a line, as in a compact array. */
  readonly index?: number;
}

/** Whether `one` is written before `other`. */
export const isWrittenBefore = (one: Item, other: Item): boolean =>
  one.line === other.line ? (one.index ?? 0) < (other.index ?? 0) : one.line < other.line;

/** Whether the times say that `one` happened before `other`. Only events of a log that is ordered by `ts` have times. */
export function isTimedBefore(one: Item, other: Item): boolean {
  if (one.kind !== "event" || other.kind !== "event" || !one.time || !other.time) return false;
  return one.time[1] < other.time[0];
}

/** Several events that are one step of code are one item. */
interface Whole {
  /** The number of the first: whoever knows of it knows what was sent with it. */
  readonly first?: number;
  /** The node died amidst it. What is told was sent and is durable; what it had in mind nobody knows. */
  readonly isCut?: boolean;
}

/** More items than these at a time are not kept: the lines of some node come too late in the file. */
const mostKept = 4_000_000;

export class LogTooWide extends Error {
  override readonly name = "LogTooWide";
}

type Step = Extract<Item, { readonly kind: "event" | "fault" }>;

interface Queue {
  readonly items: Item[];
  /** How many were forgotten. */
  forgotten: number;
  /** The number of the event that comes next. */
  next: number;
  readonly early: Map<number, Item[]>;
  /** A step that goes on. */
  open: Step | undefined;
  /** Ranges of numbers that no line speaks of. */
  readonly missing: readonly (readonly [number, number])[];
}

export class LogItems {
  private readonly queues: readonly Queue[];
  private readonly lines: Iterator<Entry, undefined>;
  private readonly places: ReadonlyMap<string, number>;
  private readonly skipped: ReadonlySet<number>;
  private kept = 0;
  private over = false;

  /** Items of `nodes`, by their places in this list. */
  constructor(open: ByteSource, survey: Survey) {
    const names = [...survey.nodes.keys()];
    this.places = new Map(names.map((name, place) => [name, place]));
    this.skipped = survey.skipped;
    this.queues = names.map((name) => {
      const node = survey.nodes.get(name);
      const missing = node && !node.openGap ? node.known.missing() : [];
      return { items: [], forgotten: 0, next: 1, early: new Map(), open: undefined, missing };
    });
    this.lines = entries(open, survey.header);
  }

  /** What `node` does at `position` of its life; undefined when that is its end. */
  at(node: number, position: number): Item | undefined {
    const queue = this.queues[node];
    if (!queue) return undefined;
    while (!this.over && position - queue.forgotten >= queue.items.length) this.readOn();
    return queue.items[position - queue.forgotten];
  }

  /** Nothing before `position` of `node` is asked for any more. */
  forget(node: number, position: number): void {
    const queue = this.queues[node];
    // Forgetting one by one would move the rest each time.
    if (!queue || position - queue.forgotten < 1000) return;
    const count = position - queue.forgotten;
    queue.items.splice(0, count);
    queue.forgotten = position;
    this.kept -= count;
  }

  private readOn(): void {
    const { value, done } = this.lines.next();
    if (done || !value) {
      this.over = true;
      for (const queue of this.queues) this.cut(queue);
      return;
    }
    if (this.skipped.has(value.index)) return;
    const name = value.kind === "event" ? value.event.node : value.kind === "fault" ? value.fault.node : value.node;
    const queue = this.queues[this.places.get(name) ?? -1];
    if (!queue) return;
    if (value.kind === "event") this.placeAt(queue, value.event.i, value);
    else if (value.kind === "fault") this.put(queue, value);
    else {
      const { line, index, from, to } = value;
      this.placeAt(queue, from, { kind: "gap", line, index, from, ...(to === undefined ? {} : { to }) });
    }
    if (this.kept > mostKept) throw new LogTooWide(`more than ${mostKept} events wait for those of other nodes`);
  }

  /** An event or a gap, which begins with number `i`. */
  private placeAt(queue: Queue, i: number, item: Item): void {
    const missing = queue.missing.find(([from, to]) => from <= queue.next && queue.next <= to);
    if (i > queue.next && !missing && !this.endsOpenGap(queue)) {
      queue.early.set(i, [...(queue.early.get(i) ?? []), item]);
      return;
    }
    if (i > queue.next && missing) {
      const to = Math.min(i - 1, missing[1]);
      this.put(queue, { kind: "gap", line: item.line, index: item.index, from: queue.next, to });
      queue.next = to + 1;
      this.placeAt(queue, i, item);
      return;
    }
    this.put(queue, item);
    queue.next = item.kind === "gap" ? (item.to ?? item.from) + 1 : i + 1;
    for (const waiting of queue.early.get(queue.next) ?? []) {
      queue.early.delete(queue.next);
      this.placeAt(queue, queue.next, waiting);
    }
  }

  private endsOpenGap(queue: Queue): boolean {
    const last = queue.items.at(-1);
    return last?.kind === "gap" && last.to === undefined;
  }

  private put(queue: Queue, next: Item): void {
    const { open } = queue;
    if (next.kind !== "event") this.cut(queue);
    queue.open = undefined;
    const item = open && next.kind === "event" ? joinEvents(open, next) : next;
    if (goesOn(item)) queue.open = item;
    else this.push(queue, item);
  }

  private cut(queue: Queue): void {
    if (queue.open) this.push(queue, { ...queue.open, isCut: true });
    queue.open = undefined;
  }

  private push(queue: Queue, item: Item): void {
    queue.items.push(item);
    this.kept += 1;
  }
}

const goesOn = (item: Item): item is Step =>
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
