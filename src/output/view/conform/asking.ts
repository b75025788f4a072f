/** Questions to a model that logs and code have made large: where an answer costs too much, a picture does without it. */
import type { Label, Machine, State } from "../../../checker/interpreter/index.ts";
import type { Alternatives } from "../run/data.ts";
import { alternativesIn } from "../run/state.ts";

/** Of the last steps of a run, so many say why not another one. */
export const askedSteps = 20;
const mostEvaluations = 200_000;

class Unaffordable extends Error {}

export function ifAffordable<Answer>(machine: Machine, ask: () => Answer): Answer | undefined {
  let left = mostEvaluations;
  function spend(): void {
    if (--left < 0) throw new Unaffordable();
  }
  machine.watch({ evaluated: spend, executed: spend, listed: spend });
  try {
    return ask();
  } catch (problem) {
    if (problem instanceof Unaffordable) return undefined;
    throw problem;
  } finally {
    machine.watch(undefined);
  }
}

/** All that can be forged is listed before anything is evaluated, so its cost can't be limited. */
export const affordableAlternatives = (state: State, machine: Machine, taken?: Label): Alternatives | undefined =>
  machine.model.byzantine ? undefined : ifAffordable(machine, () => alternativesIn(state, machine, taken));
