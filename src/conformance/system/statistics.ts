/** The statistics of a system's check that a search of `processes` has too. They are summed and reported alike. */
import type { Action, Property } from "../../language/ir/index.ts";
import { variablesOf } from "../../traces/matching/index.ts";
import { type SearchStatistics, sampledParameters, takenAndNever } from "../compare/index.ts";
import type { SystemOutcome } from "./check.ts";
import { qualifiedName } from "./model-interface.ts";
import type { Positions } from "./positions.ts";

export function statisticsOf(
  { coverage, tally, unfinished, failure }: SystemOutcome,
  { machine: { model }, binding }: Positions,
): SearchStatistics {
  const isComplete = !unfinished && !failure;
  const isSearch = coverage.method !== "replay";
  const cutBy = [...tally.cuts.values()].sort((one, other) => other.steps - one.steps);
  const claimNames = (test: (claim: Property) => boolean): readonly string[] =>
    model.properties.filter((one) => one.kind === "reachable" && test(one)).map(({ name }) => name);
  const readsGhosts = ({ formula }: Property): boolean =>
    [...variablesOf(formula)].some((one) => one.storage === "ghost");
  const claims = {
    reached: claimNames((claim) => !tally.unreached.has(claim)),
    unreached: claimNames((claim) => tally.unreached.has(claim) && !readsGhosts(claim)),
    undecided: claimNames((claim) => tally.unreached.has(claim) && readsGhosts(claim)),
    unobservable: [],
  };
  const actionsWhere = (isAssumedValid: boolean): readonly Action[] =>
    binding.handled.filter((one) => one.isAssumedValid === isAssumedValid).map(({ action }) => action);
  const possible = isSearch ? model.actions.filter(({ process }) => process?.members.length !== 0) : [];
  const actions = Array.from(tally.taken, ([action, taken]) => ({ name: qualifiedName(action), taken }));
  return {
    pairs: coverage.tours?.positions ?? 0,
    steps: coverage.calls,
    cut: cutBy.reduce((sum, { steps }) => sum + steps, 0),
    cutBy,
    ...takenAndNever(model, possible, (action) => tally.taken.has(action)),
    uncompared: binding.uncompared.map(qualifiedName),
    assumedValid: actionsWhere(true).map(qualifiedName),
    sampled: actionsWhere(false).flatMap((action) =>
      action.kind === "action" ? sampledParameters(action).map((name) => `${qualifiedName(action)}(${name})`) : [],
    ),
    ...{ isComplete, isSearched: isComplete, unsent: 0 },
    ...(isComplete && isSearch && { claims }),
    ...(unfinished?.kind === "stop" && { stop: unfinished.stop }),
    counts: { stutters: 0, interrupted: 0, depth: 0, actions },
  };
}
