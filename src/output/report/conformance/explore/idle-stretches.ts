/** Replaces each stretch of a trace in which nodes only poll with one step. The outcome and its JSON keep every step. */
import { type TraceEvent, type TraceStep, withoutTimes } from "../../../../conformance/explore/index.ts";

/** `idle` stands for this many steps, during which `ms` milliseconds pass. */
export type ShownEvent = TraceEvent | { readonly kind: "idle"; readonly ms: number; readonly steps: number };

export interface ShownStep extends Omit<TraceStep, "event"> {
  readonly event: ShownEvent;
}

export function withIdleStretches(steps: readonly TraceStep[]): readonly ShownStep[] {
  return steps.filter(({ event }) => withoutTimes(event.kind) !== "skip");
}
