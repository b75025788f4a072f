/**
 * The number of faults that the search of a key may assume, and what follows if that number does not explain the key.
 *
 * A fault's `total` bounds a search, and says nothing about the service. So a key fails only if a search without the
 * totals rejects it too.
 */

import { actionNamesOf } from "../model/mapping.ts";
import type { SilentSteps } from "../moves.ts";
import type { EventOrder } from "./event-order.ts";
import { faultCountsOf, withFewestFaults } from "./key-assumptions.ts";
import { contentOf } from "./key-event.ts";
import type { KeyModel } from "./key-model.ts";
import { KeySearch } from "./key-search.ts";

/** A rejection must try each event after every combination of faults, such as each subset of nodes restarting. */
const unlimitedStepsPerEvent = 500;

function loggedCount({ settings, machine }: KeyModel, { events }: EventOrder, kind: string): number {
  const name = machine.model.actions.find((action) => action.kind === kind)?.name;
  return events.filter((event) => actionNamesOf(settings.mapping, contentOf(event).action).includes(name!)).length;
}

/**
 * A key may have any number of logged faults, but they count towards the model's total: only the rest may be assumed.
 */
export const faultBudgetsOf = (model: KeyModel, order: EventOrder): SilentSteps["faults"] =>
  new Map(
    [...model.moves.context.silent.faults].map(([kind, total]) => [
      kind,
      total && Math.max(0, total - loggedCount(model, order, kind)),
    ]),
  );

/**
 * Lifts the limits on silent steps and faults that left a search undecided. Returns a search that rejects the key for
 * any number of them, or else the search without limits. Returns nothing if there is no limit to lift.
 *
 * Unlimited faults can reach infinitely many states, as duplication does, or a restart that increments a counter. Two
 * over-approximations can then still reject the key.
 */
export function withUnlimitedSilence(search: KeySearch): KeySearch | undefined {
  const { model, order, allowance, result } = search;
  if (result.verdict !== "unknown" || !model.moves.hasSilent || allowance.partialStart) return undefined;
  const maxSteps = allowance.maxSteps + unlimitedStepsPerEvent * order.events.length;
  const unlimited = search.repeat({ hasUnlimitedSilence: true, maxSteps });
  if (unlimited.result.verdict !== "unknown") return unlimited;
  const retaining = model.withUnlimitedDuplicates();
  const retained = retaining && new KeySearch(retaining, order, unlimited.allowance);
  if (retained?.result.verdict === "rejected") return retained;
  const partial = search.repeat({ partialStart: "initial" });
  return partial.result.verdict === "rejected" ? partial : unlimited;
}

/** Says by how much an unlimited search exceeds the model's totals, for each kind of fault that does. */
export function exceededTotals(accepted: KeySearch): readonly string[] {
  const { model, order, allowance } = accepted;
  return [...faultCountsOf(withFewestFaults(accepted, allowance.slack))]
    .filter(([kind, count]) => count > (allowance.faults?.get(kind) ?? Infinity))
    .map(([kind, count]) => {
      const logged = loggedCount(model, order, kind);
      return `needs --fault ${kind}.total=${count + logged} (${count} unlogged${logged > 0 ? `, ${logged} logged` : ""})`;
    });
}
