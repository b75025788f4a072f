/**
 * The traces of a node: a file for each process of the model that it is. What one of them knows of other nodes, all of them know,
 * so that their events have an order.
 */
import { type EventLine, mergeClocks, type VectorClock } from "../../../base/log/index.ts";
import type { TraceNote } from "../../protocol/runtime/index.ts";
import type { DurableLine } from "../disk/node-log.ts";
import type { NodeTrace } from "./node-trace.ts";

export class NodeTraces {
  private readonly traces: ReadonlyMap<string, NodeTrace>;
  private known: VectorClock = {};

  /** By process. */
  constructor(traces: ReadonlyMap<string, NodeTrace>) {
    this.traces = traces;
    for (const { clock } of traces.values()) this.hear(clock);
  }

  get clock(): VectorClock {
    return this.known;
  }

  /** Who has heard of something comes after it. */
  hear(clock: VectorClock): void {
    this.known = mergeClocks(this.known, clock);
  }

  /** Numbers a line, which is not written yet. `start`: which start of the node this is. */
  place(note: TraceNote, start: number): readonly DurableLine[] {
    const trace = this.traces.get(note.node);
    if (!trace) return [];
    if ("fault" in note) return [trace.placeRestart(note, start)];
    const { node: _, ...event } = note;
    const placed = trace.place([event], this.known);
    this.known = trace.clock;
    return placed;
  }

  write(lines: readonly DurableLine[]): void {
    for (const line of lines) {
      const trace = this.traces.get(line.node);
      if ("fault" in line) trace?.writeRestart(line);
      else trace?.write([line satisfies EventLine]);
    }
  }

  close(): void {
    for (const trace of this.traces.values()) trace.close();
  }
}
