/** Leaves the preparation out of the trace of a case, because it is the same in every run. */
import type { Counterexample, TraceStep } from "../outcome/outcome.ts";
import { prepareNode } from "./options.ts";

const isPreparedCall = (part: TraceStep["event"] | TraceStep["effects"][number]): boolean =>
  "call" in part && part.call.to === prepareNode;

/** `nodes` are those of the operations. A failure before the first of them starts keeps all of its steps. */
export function withoutPreparation(counterexample: Counterexample, nodes: readonly string[]): Counterexample {
  const first = counterexample.steps.findIndex(({ actor }) => actor !== undefined && nodes.includes(actor));
  if (first < 0) return counterexample;
  const { [prepareNode]: _prepared, ...finalState } = counterexample.finalState;
  // A node asks for `prepared` when it starts, and the user's function starts with the answer.
  const starts = new Map<string | undefined, TraceStep["event"]>();
  const steps = counterexample.steps.slice(first).flatMap((step) => {
    const { actor, event, effects } = step;
    if (event.kind === "answer" && isPreparedCall(event)) return { ...step, event: starts.get(actor)! };
    if (event.kind === "start") starts.set(actor, event);
    return [event, ...effects].some(isPreparedCall) ? [] : step;
  });
  return { ...counterexample, steps, finalState };
}
