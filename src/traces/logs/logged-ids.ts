/** Counts the ids in the logged variables, so that their types can be enlarged before the search needs them. */
import type { Json } from "../../base/log/index.ts";
import { cached } from "../../base/support/index.ts";
import { type Action, type Model, type SymmetricType, symmetricTypesIn } from "../../language/ir/index.ts";
import { type ByteSource, Ledger } from "../input/index.ts";
import { bindersOf } from "../matching/index.ts";
import { canonical } from "./log/canonical-json.ts";
import { readLog } from "./log/parse-line.ts";
import type { Survey } from "./log/survey.ts";
import type { Mapping } from "./model/mapping.ts";
import { ConversionError, type NameResolver, toModelValue } from "./model-value.ts";
import { addedBy } from "./values.ts";

/** The rest of a log is not read if the ids of this many events fit their types. */
const probedEvents = 1000;

/** Returns the number of distinct logged values of each unordered symmetric type that `mayGrow`. */
export function countLoggedIds(
  open: ByteSource,
  { extents }: Survey,
  { nodes = {}, variables = {} }: Mapping,
  model: Model,
  mayGrow: (type: SymmetricType) => boolean,
): ReadonlyMap<SymmetricType, number> {
  const ids = new Map<SymmetricType, Set<string>>();
  const isCounted = (type: SymmetricType) =>
    !type.ordered && mayGrow(type) && model.actions.every((action) => choosesAtMostOne(action, type));
  const sources = [...extents.keys()].flatMap((logged) =>
    model.variables
      .filter(({ name, type }) => name === (variables[logged] ?? logged) && symmetricTypesIn(type).some(isCounted))
      .map(({ type }) => ({ logged, type })),
  );
  if (sources.length === 0) return new Map();
  const resolver: NameResolver = {
    process: (name) => nodes[name] ?? name,
    member(type, given) {
      cached(ids, type, () => new Set<string>()).add(canonical(given as Json));
      return type.members[0]!;
    },
    absentIsNone: false,
  };
  const counts = () => [...ids].filter(([type]) => isCounted(type)).map(([type, { size }]) => [type, size] as const);
  let events = 0;
  for (const entry of readLog(open, new Ledger())) {
    if ("problem" in entry || !("action" in entry.value.line)) continue;
    for (const { logged, type } of sources) {
      const json = entry.value.line.set?.[logged];
      try {
        if (json !== undefined) toModelValue(type, addedBy(json), resolver);
      } catch (problem) {
        // The search reports a value of the wrong type.
        if (!(problem instanceof ConversionError)) throw problem;
      }
    }
    if (++events === probedEvents && counts().every(([type, count]) => count <= type.members.length)) break;
  }
  return new Map(counts());
}

/**
 * A choice of a pair or a set of ids may be too large to enumerate with all the ids of a log. Such a type grows only as
 * the search advances, so that an early event can still be rejected.
 */
function choosesAtMostOne(action: Action, type: SymmetricType): boolean {
  const chosen = bindersOf(action).filter(({ local }) => symmetricTypesIn(local.type).includes(type));
  return chosen.length <= 1 && chosen.every(({ local }) => local.type === type);
}
