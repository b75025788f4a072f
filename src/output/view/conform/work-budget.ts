/**
 * Runs queries on a model under a work budget. Models for logs and code can be very large, and the web UI omits any
 * answer that would be too expensive.
 */
import type { Label, Machine, State } from "../../../checker/interpreter/index.ts";
import type { Alternatives } from "../run/data.ts";
import { alternativesIn } from "../run/state.ts";

/** The number of final steps of a run for which alternative steps are computed. */
export const stepsWithAlternatives = 20;
const maxEvaluations = 200_000;

class BudgetExceeded extends Error {}

export function withinBudget<Answer>(machine: Machine, query: () => Answer): Answer | undefined {
  let left = maxEvaluations;
  function spend(): void {
    if (--left < 0) throw new BudgetExceeded();
  }
  machine.watch({ evaluated: spend, executed: spend, listed: spend });
  try {
    return query();
  } catch (problem) {
    if (problem instanceof BudgetExceeded) return undefined;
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
  machine.model.byzantine ? undefined : withinBudget(machine, () => alternativesIn(state, machine, taken));
