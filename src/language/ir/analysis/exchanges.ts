/**
 * Members that nothing in a model tells apart: exchanging two of them turns its behaviours into its behaviours. What comes
 * out is what such an exchange does to the predicates, events and conditions of fairness that speak of members, so that of
 * formulas which are images of each other only one has to be decided.
 *
 * Why it is right: code is made of operations that do not know how members are called, except where it names one, asks for
 * its number or for an order, or goes through a set in an order that shows. The language refuses numbers and orders of
 * unordered types, and `choose` between two of them; names (a partition names the side of the first process), sequences
 * made from sets and loops that are not known to do the same in every order are looked for here, in everything that
 * initial states and steps are made of. So for an exchange π, s is initial if and only if π(s) is, and s → t by a step if and only if π(s) → π(t) by the
 * renamed one; and the conditions of fairness are the same set after renaming, or there is no such exchange.
 * A fair behaviour that violates φ then becomes one that violates π(φ), and the other way round.
 */
import type { Model, Property } from "../model/model.ts";
import { isInstance, type NameOf, type RenamableParts, renamableParts, transpositions } from "./renamable.ts";
import { asymmetryOf, sortsOf } from "./symmetry.ts";

/** Where each predicate, event and condition of fairness goes, by position in `Behaviours`. */
interface Exchange {
  readonly atoms: readonly number[];
  readonly events: readonly number[];
  readonly fairness: readonly number[];
}

/** Exchanges of neighbours, which all permutations are made of; only those that change something. */
export function exchanges(model: Model): readonly Exchange[] {
  // What can be reached becomes predicates of a graph, later than here.
  if (model.behaviours.goals.length > 0) return [];
  const parts = renamableParts(model.behaviours);
  const moves = (images: readonly number[]) => images.some((image, at) => image !== at);
  return interchangeable(model)
    .flatMap(transpositions)
    .flatMap((nameOf) => exchangeOf(parts, nameOf) ?? [])
    .filter(({ atoms, events }) => moves(atoms) || moves(events));
}

/** The unordered types of a model that nothing in it tells the members of apart, by their members. */
export function interchangeable(model: Model): readonly (readonly string[])[] {
  const predicates = model.behaviours.atoms.map((atom): Property => {
    const formula = isInstance(atom) ? atom.define.body : atom;
    return { name: "a property", kind: "invariant", formula, cites: [], span: atom.span };
  });
  return sortsOf(model)
    .filter((sort) => !asymmetryOf(sort, model, predicates))
    .map(({ members }) => members);
}

/** Undefined when an image is something that the model does not speak of. */
export function exchangeOf(parts: RenamableParts, nameOf: NameOf): Exchange | undefined {
  const [atoms, events, fairness] = [parts.atoms, parts.events, parts.fairness].map((items) => items.images(nameOf));
  return atoms && events && fairness && { atoms, events, fairness };
}
