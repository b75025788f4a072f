/**
 * Lists the atoms about majorities. A majority says something lasting only if its members stay members, so the
 * condition is a fact about a member, or has the form "this has not happened, and no longer can", as in `m < a.promised
 * ∧ ¬sent(Accepted { number: m } from a)`.
 */
import { cached } from "../../base/support/index.ts";
import {
  type Atom,
  atomsOver,
  type Formulas,
  type Literal,
  needsQuantifier,
  type Relation,
  type Sort,
  slotsPerSort,
  type Variable,
} from "../clauses/index.ts";
import { changesOf, type Samples } from "../samples/index.ts";

export class Quorums {
  readonly #formulas: Formulas;
  readonly #samples: Samples;
  readonly #changes = new Map<number, ReturnType<typeof changesOf>>();

  constructor(formulas: Formulas, samples: Samples) {
    this.#formulas = formulas;
    this.#samples = samples;
  }

  atomsOver(sort: Sort, relations: readonly Relation[], variables: readonly Variable[]): readonly Atom[] {
    const formulas = this.#formulas;
    const member = formulas.variable(sort, slotsPerSort - 1);
    const single = atomsOver(relations, [...variables, member], formulas).filter(
      (atom) => atom.variables.includes(member) && atom.relations.length === 1 && atom.formula.kind !== "twice",
    );
    const about = single.filter(
      ({ formula }) => formula.kind !== "holds" || !needsQuantifier(formula.relation, formula.operands),
    );
    const isFact = ({ formula }: Atom) => formula.kind === "holds" && formula.relation.kind !== "case";
    const stable = about
      .flatMap((atom) => [true, false].map((isTrue) => ({ atom, isTrue })))
      .filter((one) => this.#grows(one));
    const events = stable.filter(({ atom, isTrue }) => isTrue && isFact(atom));
    const pairs = stable
      .filter(({ atom }) => !isFact(atom) || atom.variables.length === 1)
      .flatMap((limit) =>
        events.flatMap(({ atom }) => {
          const both = formulas.atom({ kind: "and", literals: [limit, { atom, isTrue: false }] });
          const isRelated = limit.atom.variables.every((one) => atom.variables.includes(one));
          return isRelated && this.#grows({ atom: both, isTrue: true }) ? [both] : [];
        }),
      );
    const bodies = new Set([
      ...about.filter(isFact),
      ...stable.map((one) => (one.isTrue ? one.atom : formulas.atom({ kind: "and", literals: [one] }))),
      ...pairs,
    ]);
    const quorumOf = (body: Atom) => formulas.atom({ kind: "quorum", variable: member, body });
    // "Some number has a majority" is what a guard with a parameter leaves behind.
    const forSome = single.flatMap(({ formula }) => {
      if (formula.kind !== "holds") return [];
      return formula.relation.sorts.flatMap((other, at) => {
        if (formula.operands[at] || other.kind === "process" || other === sort) return [];
        const variable = formulas.variable(other, slotsPerSort - 1);
        const operands = formula.operands.with(at, variable);
        const event = formulas.atom({ ...formula, operands });
        const isEvent = !needsQuantifier(formula.relation, operands) && this.#grows({ atom: event, isTrue: true });
        return isEvent ? [formulas.atom({ kind: "some", variable, body: quorumOf(event) })] : [];
      });
    });
    return [...[...bodies].map(quorumOf), ...forSome];
  }

  /** Whether a step makes the literal true, and none makes it false. */
  #grows({ atom, isTrue }: Literal): boolean {
    const { rises, falls } = cached(this.#changes, atom.shape, () => changesOf(atom, this.#samples));
    return rises === isTrue && falls !== isTrue;
  }
}
