/**
 * The traces of a node, with one file for each model process that it implements. The processes share one vector clock,
 * so that their events are ordered.
 */
import { type EventLine, mergeClocks, type VectorClock } from "../../../base/log/index.ts";
import type { TraceNote } from "../../protocol/runtime/index.ts";
import type { DurableLine } from "../disk/node-log.ts";
import type { NodeTrace } from "./node-trace.ts";

export class NodeTraces {
  readonly #traces: ReadonlyMap<string, NodeTrace>;
  #known: VectorClock = {};

  /** `traces` is keyed by process. */
  constructor(traces: ReadonlyMap<string, NodeTrace>) {
    this.#traces = traces;
    for (const { clock } of traces.values()) this.mergeClock(clock);
  }

  get clock(): VectorClock {
    return this.#known;
  }

  /** Merges a received vector clock into the node's. */
  mergeClock(clock: VectorClock): void {
    this.#known = mergeClocks(this.#known, clock);
  }

  /** Numbers a line without writing it. `start` is the number of the node's current start. */
  stamp(note: TraceNote, start: number): readonly DurableLine[] {
    const trace = this.#traces.get(note.node);
    if (!trace) return [];
    if ("fault" in note) return [trace.stampRestart(note, start)];
    const { node: _, ...event } = note;
    const stamped = trace.stamp([event], this.#known);
    this.#known = trace.clock;
    return stamped;
  }

  write(lines: readonly DurableLine[]): void {
    for (const [process, trace] of this.#traces) {
      const events: EventLine[] = [];
      for (const line of lines.filter(({ node }) => node === process)) {
        if ("fault" in line) {
          trace.write(events.splice(0));
          trace.writeRestart(line);
        } else events.push(line);
      }
      trace.write(events);
    }
  }

  close(): void {
    for (const trace of this.#traces.values()) trace.close();
  }
}
