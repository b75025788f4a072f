/**
 * Writes a trace in the format of `docs/reference/formats.md`. It numbers each node's events and maintains vector
 * clocks; the caller decides where the lines go. The runtime attaches `clockOf(sender)` to each outgoing message, and
 * passes that clock to `events` when the message is received.
 */
import type {
  EventLine,
  FaultLine,
  GapLine,
  HeaderLine,
  LoggedEvent,
  OperationLine,
  TraceLine,
  VectorClock,
} from "./trace-event.ts";

type WithoutSequenceNumber<Line> = Line extends { readonly i: number } ? Omit<Line, "i"> : Line;

export interface TraceLog {
  /** Logs the events of one step, in order. `seen` is the clock of the received message, and `ts` the time interval. */
  events(node: string, events: readonly LoggedEvent[], seen?: VectorClock, ts?: EventLine["ts"]): void;
  /** A fault of a node is placed after the node's last event. */
  fault(fault: WithoutSequenceNumber<FaultLine>): void;
  /** Records that `missing` events of this node were lost, or an unknown number if it is omitted. */
  gap(node: string, missing?: number): void;
  operation(operation: OperationLine): void;
  end(): void;
  clockOf(node: string): VectorClock;
}

/**
 * Creates a trace writer. `write` receives each line without a line break. Vector clocks are kept if `header.order`
 * includes `vc`.
 */
export function createTraceLog(header: HeaderLine, write: (line: string) => void): TraceLog {
  const keepsClocks = header.order.includes("vc");
  const clocks = new Map<string, VectorClock>(header.nodes.map((node) => [node, {}]));
  const counts = new Map<string, number>(header.nodes.map((node) => [node, 0]));
  const logged = new Map<string, number>(header.nodes.map((node) => [node, 0]));
  const put = (line: TraceLine) => write(JSON.stringify(line));
  const clockOf = (node: string): VectorClock => clocks.get(node) ?? {};
  const countOf = (node: string): number => counts.get(node) ?? 0;

  put(header);
  return {
    events(node, events, seen, ts) {
      // Even a message that changes nothing is causally before the node's next event.
      if (keepsClocks && seen) clocks.set(node, mergeClocks(clockOf(node), seen));
      for (const event of events) {
        const i = countOf(node) + 1;
        counts.set(node, i);
        logged.set(node, (logged.get(node) ?? 0) + 1);
        if (keepsClocks) clocks.set(node, { ...clockOf(node), [node]: i });
        put({ node, i, ...event, ...(keepsClocks ? { vc: clockOf(node) } : {}), ...(ts ? { ts } : {}) });
      }
    },
    fault(fault) {
      put(("node" in fault ? withSequenceNumber(fault, countOf(fault.node)) : fault) as FaultLine);
    },
    gap(node, missing) {
      const from = countOf(node) + 1;
      const gap: GapLine = missing === undefined ? { gap: node, from } : { gap: node, from, to: from + missing - 1 };
      counts.set(node, from + (missing ?? 1) - 1);
      put(gap);
    },
    operation: put,
    end: () => put({ end: Object.fromEntries(logged) }),
    clockOf,
  };
}

/** Returns the pointwise maximum of two vector clocks. */
export function mergeClocks(one: VectorClock, other: VectorClock): VectorClock {
  const merged: Record<string, number> = { ...one };
  for (const [node, count] of Object.entries(other)) merged[node] = Math.max(merged[node] ?? 0, count);
  return merged;
}

/** Inserts `i` before the longer fields, where it is easy to see. */
function withSequenceNumber<Fault extends { readonly fault: string; readonly node: string }>(fault: Fault, i: number) {
  const { fault: kind, node, ...rest } = fault;
  return { fault: kind, node, i, ...rest };
}
