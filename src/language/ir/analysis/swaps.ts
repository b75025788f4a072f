/**
 * Finds the member swaps that map a model's behaviours to its behaviours, and computes how each one permutes the
 * model's predicates, events and fairness conditions. Of several formulas that are images of each other, only one then
 * has to be checked.
 *
 * Soundness: code is independent of member names, except where it names a member, uses its index or order, or iterates
 * over a set in an observable order. The language already rejects indices and orders of unordered types, and `choose`
 * between two of their members. This analysis searches the initial states and steps for the rest: literal names (a
 * partition names the side of the first process), sequences built from sets, and loops not known to be
 * order-independent.
 *
 * For a swap π that passes, s is initial if and only if π(s) is, and s → t is a step if and only if π(s) → π(t) is the
 * renamed step. A swap is also discarded unless it maps the set of fairness conditions to itself. A fair behaviour that
 * violates φ thus maps to one that violates π(φ), and vice versa.
 */
import type { Model, Property } from "../model/model.ts";
import { symmetricTypesIn } from "../model/nodes.ts";
import { isInstance, type RenamableParts, type Renaming, renamableParts, transpositions } from "./renamable.ts";
import { asymmetryOf, sortsOf } from "./symmetry.ts";

/** The image of each predicate, event and fairness condition under a swap, by index in `Behaviours`. */
interface Swap {
  readonly atoms: readonly number[];
  readonly events: readonly number[];
  readonly fairness: readonly number[];
}

/**
 * The swaps of adjacent members, which generate all permutations. Swaps that move no predicate or event are omitted.
 */
export function symmetricSwaps(model: Model): readonly Swap[] {
  // Reachability goals become predicates only later, once the state graph is built.
  if (model.behaviours.goals.length > 0) return [];
  const parts = renamableParts(model.behaviours);
  const moves = (images: readonly number[]) => images.some((image, at) => image !== at);
  return interchangeableMembers(model)
    .flatMap(transpositions)
    .flatMap((nameOf) => swapOf(parts, nameOf) ?? [])
    .filter(({ atoms, events }) => moves(atoms) || moves(events));
}

/**
 * The member lists of the unordered types whose members the model never distinguishes. A `Renaming` applies to names, so
 * a type is left out if another, such as one of a refined model, has a member with the same name.
 */
export function interchangeableMembers(model: Model): readonly (readonly string[])[] {
  const predicates = model.behaviours.atoms.map((atom): Property => {
    const formula = isInstance(atom) ? atom.define.body : atom;
    return { name: "a property", kind: "invariant", formula, cites: [], span: atom.span };
  });
  const [declared, ambiguous] = [new Set<string>(), new Set<string>()];
  for (const { members } of [...model.processes, ...symmetricTypesIn(model)])
    for (const member of members) (declared.has(member) ? ambiguous : declared).add(member);
  return sortsOf(model)
    .filter((sort) => !sort.members.some((member) => ambiguous.has(member)) && !asymmetryOf(sort, model, predicates))
    .map(({ members }) => members);
}

/** The effect of a renaming. Undefined if some image is not a predicate, event or fairness condition of the model. */
export function swapOf(parts: RenamableParts, nameOf: Renaming): Swap | undefined {
  const [atoms, events, fairness] = [parts.atoms, parts.events, parts.fairness].map((items) => items.images(nameOf));
  return atoms && events && fairness && { atoms, events, fairness };
}
