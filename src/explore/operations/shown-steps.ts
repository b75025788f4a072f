/** Marks the start-up in the trace of a case, and leaves out the calls with which Lockstep passes on `prepared`. */
import type { TraceStep } from "../outcome/outcome.ts";
import { prepareNode } from "./options.ts";

const isPreparedCall = (part: TraceStep["event"] | TraceStep["effects"][number]): boolean =>
  "call" in part && part.call.to === prepareNode;

/** `nodes` are those of the operations. If none of them has started, the failure is in the start-up, which is not marked. */
export function shownSteps(steps: readonly TraceStep[], nodes: readonly string[]): readonly TraceStep[] {
  // The actor of a statement is its server.
  const first = steps.findIndex(({ actor = "", event }) => nodes.includes("call" in event ? event.call.from : actor));
  // A node asks for `prepared` when it starts, and the user's function starts with the answer.
  const starts = new Map<string | undefined, TraceStep["event"]>();
  return steps.flatMap((step, at): TraceStep | TraceStep[] => {
    const { actor, event, effects } = step;
    if (at < first) return { ...step, isStartUp: true };
    if (event.kind === "answer" && isPreparedCall(event)) return { ...step, event: starts.get(actor)! };
    if (event.kind === "start") starts.set(actor, event);
    return [event, ...effects].some(isPreparedCall) ? [] : step;
  });
}
