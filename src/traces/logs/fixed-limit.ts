/** Decides whether a log failed to match only because of a limit of the model. That is not a rejection. */

import type { State } from "../../checker/interpreter/index.ts";
import { allCodeIn, type Expr, type Model, type Property, placeKey, type Type } from "../../language/ir/index.ts";
import type { Doubt, ObservingMachine } from "../matching/index.ts";
import { valuesIn } from "./model/larger-sizes.ts";
import { withWidenedChoices } from "./model/open-choices.ts";
import { exceedsSize, overflowText } from "./model/out-of-bounds.ts";
import type { RaisedBounds } from "./model/raised-bounds.ts";
import { progressOf, type RejectedSearch, repeatWith, tryOtherSizes, undeclaredGrowth } from "./other-sizes.ts";
import type { LogSearch } from "./prepare-search.ts";
import { BetterSizes } from "./refitter.ts";
import type { BlockedEvent, Rejection } from "./rejection.ts";
import type { FalseFormula } from "./sizes/exact-sizes.ts";
import { exceededSizeText } from "./sizes/exceeded-size.ts";
import { constantOf } from "./sizes/sized-types.ts";
import { TooFewMembers } from "./values.ts";
import { dropsWhenFull, type ModelSource } from "./witness/instance.ts";

type Limit = Type | Expr | Doubt;

/**
 * Returns the type, domain or unobserved choice that stops the log, if any. A log `isDetermined` if it records every
 * choice. Throws `BetterSizes` if other sizes avoid the rejection. In the search of a key, a `violation` can block an event.
 */
export function fixedLimitOf(
  search: RejectedSearch & Pick<LogSearch, "machine"> & { readonly genuineErrors: ReadonlySet<string> },
  { prefixes }: Rejection,
  isDetermined: boolean,
  violation?: { readonly property: Property; readonly state: State },
): Limit | undefined {
  const { machine, result } = search;
  const blocked = prefixes.flatMap((prefix) => prefix.blocked);
  const stuck = [...result.stuck, ...prefixes.flatMap(({ from, onward }) => [from, ...onward])];
  const limit =
    blocked.flatMap((one) => exceededBy(one, machine.model, search.fitted.bounds.source) ?? [])[0] ??
    (machine as ObservingMachine).choices.reconsider([...stuck.map(({ state }) => state), ...result.sampled]) ??
    (isDetermined ? undefined : exhaustedChoice(search));
  if (limit) return limit;
  const reason = search.genuineErrors.size > 0 ? undeclaredGrowth(search) : undefined;
  if (reason !== undefined) return { kind: "unknown", reason };
  const states = violation ? [violation.state] : prefixes.map(({ from }) => from.state);
  const refused = prefixes.flatMap(({ from, blocked }) =>
    blocked
      .flatMap(({ refusals }) => refusals)
      .flatMap(({ formula, label, span }): FalseFormula | [] => {
        const point = { machine, state: from.state, label };
        if (formula) return { ...point, formula };
        const { body } = label.action;
        const failed = allCodeIn(body).find((one) => one.kind === "require" && one.condition.span === span);
        return failed?.kind === "require" ? { ...point, formula: failed.condition, isStale: failed !== body[0] } : [];
      }),
  );
  const isUnfinished = blocked.every((one) => !one.problem && one.refusals.length + one.mismatches.length === 0);
  const unmet = violation ? [violation.property.formula] : isUnfinished ? machine.model.terminal : [];
  const doubt = tryOtherSizes(search, blocked, {
    formulas: [...refused, ...states.flatMap((state) => unmet.map((formula) => ({ formula, machine, state })))],
    properties: violation ? [violation.property] : [],
    at: { model: machine.model, states },
    values: states.map((state) => valuesIn(machine.model, state)),
  });
  tryDrops(search);
  return doubt === undefined ? undefined : { kind: "unknown", reason: doubt };
}

/**
 * Without its capacity, a network with `overflow drop` loses nothing. Throws `BetterSizes` if the log needs that loss. A
 * capacity in `grow` doubles for as long as that explains more.
 */
function tryDrops(search: RejectedSearch): void {
  const { bounds } = search.fitted;
  const network = bounds.source.written.networks.find(dropsWhenFull);
  if (!network) return;
  const progressWith = (other: RaisedBounds): number => progressOf(repeatWith(search, other));
  let best = bounds.fork({ hasDrops: true });
  let progress = bounds.sizes.hasDrops ? progressOf(search.result) : progressWith(best);
  const capacities = (other: RaisedBounds) =>
    search.fitted
      .withBounds(other)
      ?.whole.networks.map(({ capacity }) => capacity)
      .join();
  for (const { name } of bounds.sizes.frozen ? [] : bounds.all)
    while (progress < Infinity) {
      const larger = best.withValues(new Set([name]), (value) => Math.max(1, 2 * value), true);
      if (capacities(larger) === capacities(best)) break;
      const further = progressWith(larger);
      if (further <= progress) {
        bounds.recordInVain(larger.all.filter((one) => one.name === name));
        break;
      }
      [best, progress] = [larger, further];
    }
  if (progress > progressOf(search.result)) throw new BetterSizes(best.sizes, network.span);
}

function exceededBy(
  { item, refusals, mismatches }: BlockedEvent,
  model: Model,
  source: ModelSource,
): Limit | undefined {
  for (const { failure } of refusals)
    if (failure && exceedsSize(failure, model)) return { kind: "unknown", reason: overflowText(source, failure) };
  // An argument beyond a range such as `1..3` leaves no instance of the action, and so no failure.
  const args = (!source.grow && item.kind === "event" && item.event.args) || {};
  for (const { local, domain } of refusals.flatMap(({ label }) => label.action.parameters))
    if (domain.kind === "range" && Number(args[local.name]) > (constantOf(domain.high) ?? Infinity))
      return { kind: "unknown", reason: exceededSizeText(source, domain) };
  // An action that builds a whole map does not fail on a further key, but only lacks it.
  const { steps = [], differences = [] } = mismatches[0] ?? {};
  const failure = differences[0]?.excess;
  if (!failure || !exceedsSize(failure, model)) return undefined;
  const buildsMap = allCodeIn(steps.map(({ label }) => label.action)).some(({ kind }) => kind === "mapOf");
  return buildsMap && differences.every(({ excess }) => excess?.isKey)
    ? { kind: "retry", span: failure.span, failure }
    : undefined;
}

/** Returns the domain of a choice with whose further values the search gets further. */
function exhaustedChoice(search: RejectedSearch & Pick<LogSearch, "machine">): Expr | undefined {
  const { model, choices: observed } = search.machine as ObservingMachine;
  const choices = new Set<Expr>();
  withWidenedChoices(model, model, (domain) => choices.add(domain).has(domain));
  const getsFurther = (domains: readonly Expr[]): boolean => {
    const places = domains.map(({ span }) => placeKey(span));
    const extended = (one: Model) => withWidenedChoices(one, one, ({ span }) => places.includes(placeKey(span)), model);
    let lacksMembers = false;
    const searchWith: RejectedSearch["searchWith"] = (fitted, errors) => {
      try {
        return search.searchWith({ ...fitted, whole: extended(fitted.whole), lean: extended(fitted.lean) }, errors);
      } catch (problem) {
        lacksMembers = problem instanceof TooFewMembers;
        throw problem;
      }
    };
    const wider = repeatWith({ ...search, searchWith }, search.fitted.bounds.fork({ isStorageOnly: true }));
    // A search that runs out of members has read an id that the first one did not reach.
    return wider ? progressOf(wider) > progressOf(search.result) : lacksMembers;
  };
  // The matcher derives some parameters from messages by enumeration, before the solver sees them.
  const isSolved = observed.reportsAllLimits && model.messages.length === 0;
  const all = [...choices].filter(({ type }) => !(isSolved && type.kind === "set" && type.item.kind === "int"));
  if (all.length === 0 || !getsFurther(all)) return undefined;
  return all.find((_, at) => at === all.length - 1 || getsFurther(all.slice(0, at + 1)));
}
