/**
 * Runs queries on a model under a work budget. Models for logs and code can be very large, and the web UI omits any
 * answer that would be too expensive.
 */
import type { Label, Machine, State } from "../../../checker/interpreter/index.ts";
import type { Alternatives } from "../run/data.ts";
import { alternativesIn } from "../run/state.ts";

/** The number of final steps of a run for which alternative steps are computed. */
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

/**
 * Computes the alternative steps if affordable. Byzantine models are skipped, because forged messages are enumerated
 * before the budget can take effect.
 */
export const affordableAlternatives = (state: State, machine: Machine, taken?: Label): Alternatives | undefined =>
  machine.model.byzantine ? undefined : ifAffordable(machine, () => alternativesIn(state, machine, taken));
