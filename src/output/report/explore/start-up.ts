/** Folds the steps before the first operation into one line, since they are the same in every run. JSON keeps them. */
import type { TraceStep } from "../../../explore/index.ts";
import { timerKey } from "./idle-stretches.ts";

/**
 * A step of the start-up stays in the trace if it begins work that goes on beside the operations: it sets a timer that
 * fires later, or it belongs to a transaction or a lock wait that has not ended.
 */
export function splitStartUp(all: readonly TraceStep[]): Record<"folded" | "steps", readonly TraceStep[]> {
  const startUp = all.filter(({ isStartUp }) => isStartUp);
  const later = all.slice(startUp.length);
  const fired = new Set(later.flatMap(({ event }) => (event.kind === "timer" ? timerKey(event) : [])));
  /** By connection or by timer. */
  const unfinished = new Map<number | string, readonly TraceStep[]>();
  for (const step of startUp) {
    const { event, effects } = step;
    for (const effect of effects)
      if (effect.kind === "setTimer" && fired.has(timerKey(effect))) unfinished.set(timerKey(effect), [step]);
    if (event.kind !== "arrive" || !event.call.statement) continue;
    const { connection } = event.call.statement;
    const isOpen = event.result?.inTransaction || event.result?.isBlocked;
    unfinished.set(connection, isOpen ? [...(unfinished.get(connection) ?? []), step] : []);
  }
  const kept = new Set([...unfinished.values()].flat());
  const isFolded = (step: TraceStep) => step.isStartUp && !kept.has(step);
  return { folded: all.filter(isFolded), steps: all.filter((step) => !isFolded(step)) };
}
