/**
 * The trace that one node writes, a file of its own in the format of `docs/traces.md`: its transitions, its crashes and
 * restarts. Lines are written before anything leaves the node, and are not synced: they outlive the process, not the
 * machine. What is missing after a restart is taken from the durable log, or said to be a gap.
 */
import { isDeepStrictEqual } from "node:util";
import {
  type EventLine,
  type FaultLine,
  type HeaderLine,
  type LoggedEvent,
  mergeClocks,
  type TraceLine,
  type VectorClock,
} from "../../../base/log/index.ts";
import type { DurableLine, RestartLine } from "../disk/node-log.ts";
import type { Storage } from "../disk/storage.ts";
import type { Failure } from "../outside/failure.ts";

/** What the durable log knows of the node's past. */
export interface Past {
  readonly events: readonly DurableLine[];
  /** Whether it ran before. */
  readonly restarted: boolean;
  /** Whether all that it wrote into its trace when it ran last must be there. */
  readonly complete: boolean;
}

type AfterRestart = Pick<FaultLine & { fault: "restart" }, "set" | "msg" | "continues">;

export class NodeTrace {
  private readonly node: string;
  private readonly storage: Storage;
  private readonly tellsTime: boolean;
  private i = 0;
  private written = 0;
  private known: VectorClock = {};
  /** The start of which it has told last. */
  private start = 0;

  private constructor(node: string, storage: Storage, tellsTime: boolean) {
    this.node = node;
    this.tellsTime = tellsTime;
    this.storage = storage;
  }

  /** Continues a trace, or begins one. */
  static open(storage: Storage, path: string, node: string, header: HeaderLine, past: Past): NodeTrace | Failure {
    const trace = new NodeTrace(node, storage, header.watched !== undefined);
    const lines = trace.readLines();
    const [first, ...rest] = lines ?? [];
    if (!lines || (first && !isDeepStrictEqual(first, header))) {
      const hint = "choose another file, or delete it";
      return { about: "trace", failure: `\`${path}\` is no trace of this node, or it is damaged`, hint };
    }
    // A node that never ran has told nothing: what is there is from an earlier one, with other data.
    const begins = !first || !past.restarted;
    if (begins) {
      storage.truncate(0);
      trace.put(header);
    } else for (const line of rest) trace.count(line);
    for (const line of past.events) trace.makeUp(line);
    if (past.restarted && (!past.complete || begins)) trace.gap();
    return trace;
  }

  get clock(): VectorClock {
    return this.known;
  }

  /** Numbers the events of a step; `seen` is the clock of the message that was received. They are not written yet. */
  place(events: readonly LoggedEvent[], seen: VectorClock | undefined): readonly EventLine[] {
    if (seen) this.known = mergeClocks(this.known, seen);
    // Microseconds, on a clock that all processes of the machine share.
    const now = Number(process.hrtime.bigint() / 1000n);
    return events.map((event) => {
      this.i++;
      this.known = { ...this.known, [this.node]: this.i };
      return {
        node: this.node,
        i: this.i,
        ...event,
        vc: this.known,
        ...(this.tellsTime && { ts: [now, now] as const }),
      };
    });
  }

  /** Writes what `place` made, in one go. */
  write(events: readonly EventLine[]): void {
    if (events.length === 0) return;
    this.written += events.length;
    this.storage.append(Buffer.from(events.map((event) => `${JSON.stringify(event)}\n`).join(""), "utf8"));
  }

  /** The node is back, in its start of this number. */
  placeRestart({ set, msg, continues }: AfterRestart, start: number): RestartLine {
    const after = { ...(set ? { set } : {}), ...(msg ? { msg } : {}), ...(continues ? { continues } : {}) };
    return { fault: "restart", node: this.node, i: this.i, start, ...after };
  }

  /** The crash is told together with the restart, by the only one who knows of it. */
  writeRestart(line: RestartLine): void {
    this.start = line.start;
    this.put({ fault: "crash", node: line.node, i: line.i });
    this.put(line);
  }

  close(): void {
    this.put({ end: { [this.node]: this.written } });
    this.storage.close();
  }

  private put(line: TraceLine): void {
    this.storage.append(Buffer.from(`${JSON.stringify(line)}\n`, "utf8"));
  }

  private gap(to?: number): void {
    const from = this.i + 1;
    this.i = to ?? from;
    this.put(to === undefined ? { gap: this.node, from } : { gap: this.node, from, to });
  }

  /** What was durable before the process died, and is not told yet. */
  private makeUp(line: DurableLine): void {
    if ("fault" in line) {
      if (line.start > this.start) this.writeRestart(line);
      return;
    }
    if (line.i <= this.i) return;
    if (line.i > this.i + 1) this.gap(line.i - 1);
    this.count(line);
    this.put(line);
  }

  private count(line: TraceLine): void {
    if ("gap" in line) this.i = line.to ?? line.from;
    if ("fault" in line && line.fault === "restart") this.start = line.start ?? this.start;
    if (!("action" in line)) return;
    this.i = line.i;
    this.written++;
    this.known = line.vc ?? this.known;
  }

  /** Cuts off a line that was torn, and the end: the trace goes on. Nothing, if this is no JSON Lines. */
  private readLines(): readonly TraceLine[] | undefined {
    const bytes = this.storage.read();
    let whole = bytes.lastIndexOf(0x0a) + 1;
    const lines: TraceLine[] = [];
    let from = 0;
    while (from < whole) {
      const to = bytes.indexOf(0x0a, from) + 1;
      const line = parseLine(bytes.toString("utf8", from, to));
      if (line === undefined) return undefined;
      if ("end" in line && to === whole) whole = from;
      else lines.push(line);
      from = to;
    }
    if (whole < bytes.length) this.storage.truncate(whole);
    return lines;
  }
}

function parseLine(text: string): TraceLine | undefined {
  try {
    return JSON.parse(text) as TraceLine;
  } catch {
    return undefined;
  }
}
