/**
 * Makes a trace easier to follow by grouping the steps of each process. Adjacent steps of different processes are
 * swapped as long as the trace remains a behaviour with the same final state. The result is not necessarily optimal.
 */
import type { Machine, State, Step } from "../interpreter/index.ts";
import { stateAt, type Trace } from "./behaviours/trace.ts";
import { processSwitches } from "./formatted-trace.ts";
import { sameLabel } from "./match.ts";
import { actor } from "./text/label.ts";

/** The maximum number of states to expand for one trace. */
const budget = 3000;

/**
 * Reorders a trace. The last `fixed` steps are not moved, because a step invariant is violated by the last step. Yields the
 * trace so far before each swap, so that the caller can stop.
 */
export function* reorder(trace: Trace, machine: Machine, fixed: number): Generator<Trace, Trace> {
  if (trace.loop !== undefined || trace.steps.length < 3) return trace;
  let steps = [...trace.steps];
  let left = budget;

  // The search does not expand states outside the model's constraints, so a trace must not pass through them either.
  const inside = (state: State) =>
    machine.model.constraints.every((constraint) => {
      const result = machine.evaluate(constraint, state);
      return "value" in result && result.value;
    });

  /** Returns the two steps in swapped order, if both are still enabled and lead to the same state. */
  const swapped = (before: State, earlier: Step, later: Step): readonly [Step, Step] | undefined => {
    const goal = machine.key(later.target);
    left -= 2;
    for (const first of machine.expand(before).steps) {
      if (!sameLabel(first.label, later.label) || !inside(first.target)) continue;
      for (const second of machine.expand(first.target).steps) {
        if (sameLabel(second.label, earlier.label) && machine.key(second.target) === goal) return [first, second];
      }
    }
    return undefined;
  };

  /**
   * Moves the step at `from` to `to` by adjacent swaps, if all of them are possible and the number of process switches
   * goes down.
   */
  function* moved(from: number, to: number): Generator<Trace, Step[] | undefined> {
    const attempt = [...steps];
    const direction = to < from ? -1 : 1;
    for (let at = from; at !== to; at += direction) {
      yield { ...trace, steps };
      const low = Math.min(at, at + direction);
      const pair =
        left > 0 ? swapped(stateAt({ ...trace, steps: attempt }, low), attempt[low]!, attempt[low + 1]!) : undefined;
      if (!pair) return undefined;
      attempt[low] = pair[0];
      attempt[low + 1] = pair[1];
    }
    return processSwitches(attempt) < processSwitches(steps) ? attempt : undefined;
  }

  const end = steps.length - fixed;
  function* pass(): Generator<Trace, boolean> {
    const before = steps;
    for (let position = 0; position + 1 < end && left > 0; position++) {
      const process = actor(steps[position]!.label);
      if (actor(steps[position + 1]!.label) === process) continue;
      const next = steps.findIndex(
        (step, index) => index > position + 1 && index < end && actor(step.label) === process,
      );
      if (next < 0) continue;
      // Move the process's next step up to this one, or else this one down to it.
      steps = (yield* moved(next, position + 1)) ?? (yield* moved(position, next - 1)) ?? steps;
    }
    return steps !== before;
  }
  while ((yield* pass()) && left > 0);
  return { ...trace, steps };
}
