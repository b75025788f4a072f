/** Decides whether a log failed to match only because of a limit that cannot be widened. That is not a rejection. */

import { declaredSizeOf, type Expr, type Model, type Type } from "../../language/ir/index.ts";
import type { Doubt, ObservingMachine } from "../matching/index.ts";
import { outgrownLimit, rebuiltKeyType, valuesIn } from "./model/enumerated-limits.ts";
import { breaksRule } from "./model/out-of-bounds.ts";
import { isRule } from "./model/range-rules.ts";
import { withWidenedChoices } from "./model/widened-choices.ts";
import { withWidenedTypes } from "./model/widened-types.ts";
import type { LogSearch } from "./prepare-search.ts";
import type { Rejection } from "./rejection.ts";

/**
 * Returns the type, domain or unobserved choice that stops the log, if any. `searchWith` repeats the search with another
 * model. It is undefined if the log records every choice.
 */
export function fixedLimitOf(
  search: LogSearch,
  { prefixes }: Rejection,
  bounding: ReadonlySet<string>,
  searchWith: ((model: Model) => LogSearch) | undefined,
): Type | Expr | Doubt | undefined {
  const { machine, result } = search;
  const { model } = machine;
  for (const { from, blocked } of prefixes) {
    const before = outgrownLimit(machine, valuesIn(machine, from.state), model.actions);
    if (before) return before;
    for (const { refusals, mismatches } of blocked) {
      const exceeded = refusals.find(
        ({ failure }) => ["int", "symmetric"].includes(failure?.exceeded?.kind ?? "") && !breaksRule(failure!),
      )?.failure?.exceeded;
      if (exceeded && declaredSizeOf(exceeded)) return exceeded;
      const { steps = [], differences = [] } = mismatches[0] ?? {};
      const agreeing = valuesIn(
        machine,
        steps.at(-1)?.target ?? from.state,
        differences.map(({ name }) => /^[^.[]*/.exec(name)![0]),
      );
      const actions = steps.map(({ label }) => label.action);
      const keyTypes = differences.map((one) => one.keyTypes);
      const during = outgrownLimit(machine, agreeing, actions) ?? rebuiltKeyType(keyTypes, actions);
      if (during) return during;
    }
  }
  const stuck = [...result.stuck, ...prefixes.flatMap(({ from, onward }) => [from, ...onward])];
  const observed = (machine as ObservingMachine).choices;
  const doubt = observed.reconsider([...stuck.map(({ state }) => state), ...result.sampled]);
  if (doubt || !searchWith) return doubt;
  const choices = new Set<Expr>();
  withWidenedChoices(model, model, (domain) => choices.add(domain).has(domain), bounding);
  const getsFurther = (domains: readonly Expr[]) => {
    const wider = searchWith(
      withWidenedTypes(
        withWidenedChoices(model, model, (domain) => domains.includes(domain), bounding),
        (type, end = "high") => (isRule(type, end) ? 0 : Infinity),
      ),
    ).result;
    return wider.verdict === "accepted" || (wider.furthest?.explained ?? 0) > (result.furthest?.explained ?? 0);
  };
  // The matcher derives some parameters from messages by enumeration, before the solver sees them.
  const isSolved = observed.reportsAllLimits && model.messages.length === 0;
  const all = [...choices].filter(({ type }) => !(isSolved && type.kind === "set" && type.item.kind === "int"));
  if (all.length === 0 || !getsFurther(all)) return undefined;
  return all.find((_, at) => at === all.length - 1 || getsFurther(all.slice(0, at + 1)));
}
