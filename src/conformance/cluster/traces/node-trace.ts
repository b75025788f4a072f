/**
 * Writes the trace of one node, with its transitions, crashes and restarts, in the format of
 * `docs/reference/formats.md`. Lines are written before any message leaves the node, but are not synced, so they
 * survive a process crash but not a machine crash. After a restart, missing lines are restored from the durable log, or
 * marked as a gap.
 *
 * A step's event is stored in the same journal record as its write, so a node that is killed in between logs it on
 * restart. After a reboot, the trace gets a gap of unknown length unless it has its `end` line. A restarting node
 * removes a torn last line and `end`, and logs its crash and restart together. If the model has no crash fault, a crash
 * that changes nothing is logged as a pause.
 */
import {
  type EventLine,
  type FaultLine,
  type HeaderLine,
  type LoggedEvent,
  mergeClocks,
  type TraceLine,
  type VectorClock,
} from "../../../base/log/index.ts";
import { keepCopy } from "../disk/keep-copy.ts";
import type { DurableLine, RestartLine } from "../disk/node-log.ts";
import type { Storage } from "../disk/storage.ts";
import type { Failure } from "../outside/failure.ts";
import { addConstants, isSameSystem } from "./extended-header.ts";
import { startsLikeTrace } from "./foreign-files.ts";

/** What the durable log records about the node's earlier runs. */
export interface Past {
  readonly events: readonly DurableLine[];
  /** Whether the node has run before. */
  readonly restarted: boolean;
  /** Whether the trace is known to contain everything that the last run wrote. */
  readonly complete: boolean;
  /** The number of the last start, from 1, if that run wrote a trace. */
  readonly tracedStart?: number | undefined;
}

type AfterRestart = Pick<FaultLine & { fault: "restart" }, "set" | "msg" | "continues">;

export class NodeTrace {
  readonly #node: string;
  readonly #storage: Storage;
  readonly #logsTime: boolean;
  #i = 0;
  #written = 0;
  #known: VectorClock = {};
  /** The number of the last start recorded in the trace. */
  #start = 0;
  /** Whether the existing trace had an `end` line. */
  #wasClosed = false;

  private constructor(node: string, storage: Storage, logsTime: boolean) {
    this.#node = node;
    this.#logsTime = logsTime;
    this.#storage = storage;
  }

  /** Continues an existing trace, or starts a new one and keeps a copy of the old one. */
  static open(storage: Storage, path: string, node: string, header: HeaderLine, past: Past): NodeTrace | Failure {
    const trace = new NodeTrace(node, storage, header.watched !== undefined);
    const bytes = storage.read();
    const lines = trace.#readLines(bytes, header);
    const [first, ...rest] = lines ?? [];
    if (!lines) {
      const hint = "choose another file, or delete it";
      return { about: "trace", failure: `\`${path}\` is damaged, or is not a trace of this node`, hint };
    }
    // If the node has never run, any existing content belongs to an earlier node with different data.
    const begins = !first || !past.restarted;
    if (begins) {
      if (rest.length > 0) keepCopy(path, "earlier", bytes);
      storage.truncate(0);
      trace.#put(header);
    } else for (const line of rest) trace.#count(line);
    // A trace that the last run closed has lost nothing in a reboot. The `end` of an earlier run proves nothing.
    const isComplete = past.complete || (trace.#wasClosed && Math.max(1, trace.#start) === past.tracedStart);
    for (const line of past.events) trace.#restore(line);
    if (past.restarted && (!isComplete || begins)) trace.#gap();
    return trace;
  }

  get clock(): VectorClock {
    return this.#known;
  }

  /**
   * Numbers and timestamps the events of a step, without writing them. `seen` is the vector clock of the received
   * message.
   */
  stamp(events: readonly LoggedEvent[], seen: VectorClock | undefined): readonly EventLine[] {
    if (seen) this.#known = mergeClocks(this.#known, seen);
    // Microseconds, on a clock that all processes of the machine share.
    const now = Number(process.hrtime.bigint() / 1000n);
    return events.map((event) => {
      this.#i++;
      this.#known = { ...this.#known, [this.#node]: this.#i };
      return {
        node: this.#node,
        i: this.#i,
        ...event,
        vc: this.#known,
        ...(this.#logsTime && { ts: [now, now] as const }),
      };
    });
  }

  /** Writes the lines that `stamp` returned, in a single append. */
  write(events: readonly EventLine[]): void {
    if (events.length === 0) return;
    this.#written += events.length;
    this.#storage.append(Buffer.from(events.map((event) => `${JSON.stringify(event)}\n`).join(""), "utf8"));
  }

  /** Builds the restart line for start number `start`, without writing it. */
  stampRestart({ set, msg, continues }: AfterRestart, start: number): RestartLine {
    const after = { ...(set ? { set } : {}), ...(msg ? { msg } : {}), ...(continues ? { continues } : {}) };
    return { fault: "restart", node: this.#node, i: this.#i, start, ...after };
  }

  /** Writes the crash together with the restart, because a node can record its crash only afterwards. */
  writeRestart(line: RestartLine): void {
    this.#start = line.start;
    this.#put({ fault: "crash", node: line.node, i: line.i });
    this.#put(line);
  }

  close(): void {
    this.#put({ end: { [this.#node]: this.#written } });
    this.#storage.close();
  }

  #put(line: TraceLine): void {
    this.#storage.append(Buffer.from(`${JSON.stringify(line)}\n`, "utf8"));
  }

  #gap(to?: number): void {
    const from = this.#i + 1;
    this.#i = to ?? from;
    this.#put(to === undefined ? { gap: this.#node, from } : { gap: this.#node, from, to });
  }

  /** Restores a line that became durable before the process died, if the trace lacks it. */
  #restore(line: DurableLine): void {
    if ("fault" in line) {
      if (line.start > this.#start) this.writeRestart(line);
      return;
    }
    if (line.i <= this.#i) return;
    if (line.i > this.#i + 1) this.#gap(line.i - 1);
    this.#count(line);
    this.#put(line);
  }

  #count(line: TraceLine): void {
    if ("gap" in line) this.#i = line.to ?? line.from;
    if ("fault" in line && line.fault === "restart") this.#start = line.start ?? this.#start;
    if (!("action" in line)) return;
    this.#i = line.i;
    this.#written++;
    this.#known = line.vc ?? this.#known;
  }

  /**
   * Reads the existing lines, and truncates a torn last line and the `end` line so that the trace can continue.
   * Returns undefined, and changes nothing, if the file is not a trace with this header.
   */
  #readLines(bytes: Buffer, header: HeaderLine): readonly TraceLine[] | undefined {
    if (!startsLikeTrace(bytes)) return undefined;
    let whole = bytes.lastIndexOf(0x0a) + 1;
    const lines: TraceLine[] = [];
    let from = 0;
    while (from < whole) {
      const to = bytes.indexOf(0x0a, from) + 1;
      const line = parseLine(bytes.toString("utf8", from, to));
      if (line === undefined || (from === 0 && !isSameSystem(line, header))) return undefined;
      this.#wasClosed = "end" in line && to === whole;
      if (this.#wasClosed) whole = from;
      else lines.push(line);
      from = to;
    }
    if (whole < bytes.length) this.#storage.truncate(whole);
    if (lines[0]) addConstants(this.#storage, lines[0], header);
    return lines;
  }
}

function parseLine(text: string): TraceLine | undefined {
  try {
    const line: unknown = JSON.parse(text);
    return typeof line === "object" && line !== null ? (line as TraceLine) : undefined;
  } catch {
    return undefined;
  }
}
