/**
 * Determines which members must be tracked (keep their identity) when temporal properties are checked on orbits. A
 * formula is a conjunction of clauses that each refer to some members: `∀ p: ◇ p.done` has one clause per member. If
 * the formula is invariant under renaming, every clause is the image of a clause about the first few members, and holds
 * for all behaviours if that clause does. So the first members are tracked and the clauses about the others are
 * dropped, which leaves those others indistinguishable.
 *
 * The set of fairness conditions must be invariant too, so that a renamed behaviour is still fair. The remaining
 * permutations change no predicate of the kept clauses, so the automata need not know of symmetry.
 */
import { distinct } from "../../../base/support/index.ts";
import type { Formula, TemporalProperty } from "../model/behaviours.ts";
import type { Model } from "../model/model.ts";
import { type Renamable, type RenamableParts, type Renaming, renamableParts, transpositions } from "./renamable.ts";
import { interchangeableMembers, swapOf } from "./swaps.ts";
import type { Sort } from "./symmetry.ts";

/**
 * A formula, and whether it must hold for all behaviours or only for some. In the second case, the clauses are those of
 * its negation.
 */
type QuantifiedFormula = readonly [formula: Formula, ofAll: boolean];

/** The sorted members that a clause refers to. */
type Clause = readonly string[];

/** A formula with more clauses is treated as a single clause. */
const maxClauses = 2 ** 16;

export class TrackedMembers {
  /** The sorts that still have at least two renamable members, each with its number of tracked members. */
  readonly sorts: readonly Sort[];
  readonly parts: RenamableParts;
  readonly #goals: readonly Formula[];
  readonly #renamed: ReadonlySet<string>;

  /** `sorts` are the sorts that the model's steps never distinguish. `isCut` is whether a bound cuts off any steps. */
  constructor(model: Model, sorts: readonly Sort[], isCut: boolean) {
    const { behaviours } = model;
    this.parts = renamableParts(behaviours);
    this.#goals = behaviours.goals;
    const checkedFormulas = formulasToCheck(model);
    const abstractFairness = model.properties.flatMap(({ abstraction }) =>
      abstraction ? [renamableParts(abstraction.model.behaviours).fairness] : [],
    );
    const clauses = [
      ...checkedFormulas.flatMap(([formula, ofAll]) => {
        const own = this.#clausesOf(formula, ofAll);
        return isCut && this.#mayContradict(formula, own) ? [this.#membersIn(formula)] : own;
      }),
      ...abstractFairness.flatMap(({ members }) => members),
    ];
    const symmetricMembers = interchangeableMembers(model).flat();
    this.sorts = sorts.flatMap((sort) => {
      const { members } = sort;
      const count = (clause: Clause) => clause.filter((member) => members.includes(member)).length;
      const followed = clauses.reduce((most, clause) => Math.max(most, count(clause)), 0);
      const isRenamed =
        members.length - followed > 1 &&
        symmetricMembers.includes(members[0]!) &&
        transpositions(members).every((nameOf) => this.#isInvariantUnder(nameOf, checkedFormulas, abstractFairness));
      return isRenamed ? [{ ...sort, followed }] : [];
    });
    this.#renamed = new Set(this.sorts.flatMap(({ members, followed }) => members.slice(followed)));
  }

  /** Whether all of `members` keep their identity. */
  has(members: readonly string[]): boolean {
    return !members.some((member) => this.#renamed.has(member));
  }

  /** The property without its clauses about untracked members. */
  narrowed(property: TemporalProperty): TemporalProperty {
    const { formula, kind, antecedents } = property;
    return {
      ...property,
      formula: this.#narrowed(formula, kind !== "possible"),
      antecedents: antecedents.map((one) => ({
        ...one,
        formulas: one.formulas.map((part) => this.#narrowed(part, false)),
        contexts: one.contexts.map((part) => this.#narrowed(part, false)),
      })),
    };
  }

  /**
   * The given fairness conditions and all their images, since what holds for a tracked member holds for every member.
   */
  withImages(conditions: readonly number[]): readonly number[] {
    const images = this.sorts.flatMap(({ members }) => this.adjacentSwaps(members));
    const all = new Set(conditions);
    for (const at of all) for (const image of images) all.add(image![at]!);
    return [...all];
  }

  /**
   * For each pair of adjacent members, the permutation of the fairness conditions that swapping them causes, or
   * undefined if they cannot be swapped.
   */
  adjacentSwaps(members: readonly string[]): readonly (readonly number[] | undefined)[] {
    return transpositions(members).map((nameOf) => this.parts.fairness.images(nameOf));
  }

  #narrowed(formula: Formula, ofAll: boolean): Formula {
    if (formula.kind === "and" || formula.kind === "or")
      return { ...formula, operands: formula.operands.map((operand) => this.#narrowed(operand, ofAll)) };
    if (formula.kind === "not") return { ...formula, operand: this.#narrowed(formula.operand, !ofAll) };
    if (distributes(formula, ofAll)) return { ...formula, operand: this.#narrowed(formula.operand, ofAll) };
    return this.has(this.#membersIn(formula)) ? formula : { kind: "constant", value: ofAll };
  }

  #clausesOf(formula: Formula, ofAll: boolean): readonly Clause[] {
    if (formula.kind === "not") return this.#clausesOf(formula.operand, !ofAll);
    if (distributes(formula, ofAll)) return this.#clausesOf(formula.operand, ofAll);
    if (formula.kind !== "and" && formula.kind !== "or") return [this.#membersIn(formula)];
    const ofOperands = formula.operands.map((operand) => this.#clausesOf(operand, ofAll));
    if ((formula.kind === "and") === ofAll) return distinct(ofOperands.flat(), String);
    let clauses: readonly Clause[] = [[]];
    for (const more of ofOperands) {
      if (clauses.length * more.length > maxClauses) return [this.#membersIn(formula)];
      clauses = distinct(
        clauses.flatMap((one) => more.map((other) => clauseOf([...one, ...other]))),
        String,
      );
    }
    return clauses;
  }

  /**
   * Whether clauses may contradict each other. When steps are cut off, a finite prefix refutes a formula if no
   * continuation can satisfy it. That can be true of the conjunction but of no single clause, if clauses about
   * different members need the same predicate to be both true and false.
   */
  #mayContradict(formula: Formula, clauses: readonly Clause[]): boolean {
    const literals = literalsOf(formula, true);
    const denied = new Set(literals.flatMap(([literal, isTrue]) => (isTrue ? [] : [JSON.stringify(literal)])));
    return literals.some(([literal, isTrue]) => {
      if (!isTrue || !denied.has(JSON.stringify(literal))) return false;
      const own = this.#membersIn(literal);
      return clauses.some((clause) => clause.length > own.length && own.every((member) => clause.includes(member)));
    });
  }

  #membersIn(formula: Formula): Clause {
    if (formula.kind === "state") return clauseOf(this.parts.atoms.members[formula.atom]!);
    if (formula.kind === "taken") return clauseOf(this.parts.events.members[formula.event]!);
    if (formula.kind === "canReach") return this.#membersIn(this.#goals[formula.goal]!);
    return clauseOf(operandsOf(formula).flatMap((operand) => this.#membersIn(operand)));
  }

  /**
   * Whether a renaming preserves the model's fairness conditions, those of the models that it refines, and the checked
   * formulas.
   */
  #isInvariantUnder(
    nameOf: Renaming,
    checkedFormulas: readonly QuantifiedFormula[],
    abstractFairness: readonly Renamable[],
  ): boolean {
    const exchange = swapOf(this.parts, nameOf);
    if (!exchange || !abstractFairness.every((conditions) => conditions.images(nameOf))) return false;
    const textOf = (formula: Formula, images?: typeof exchange): string => {
      if (formula.kind === "constant") return String(formula.value);
      if (formula.kind === "state") return `p${images?.atoms[formula.atom] ?? formula.atom}`;
      if (formula.kind === "taken") return `t${images?.events[formula.event] ?? formula.event}`;
      const operands = formula.kind === "canReach" ? [this.#goals[formula.goal]!] : operandsOf(formula);
      const texts = operands.map((operand) => textOf(operand, images));
      return `${formula.kind}(${formula.kind === "until" ? texts : texts.sort()})`;
    };
    return checkedFormulas.every(([formula]) => textOf(formula) === textOf(formula, exchange));
  }
}

/** The formulas to check. The timelock check is not included, because it refers to no member. */
const formulasToCheck = ({ behaviours }: Model): readonly QuantifiedFormula[] =>
  behaviours.properties.flatMap(({ formula, kind, antecedents }): readonly QuantifiedFormula[] => [
    [formula, kind !== "possible"],
    ...antecedents.map(
      ({ formulas, contexts }): QuantifiedFormula => [{ kind: "or", operands: [...formulas, ...contexts] }, false],
    ),
  ]);

/** □ (a ∧ b) is □ a ∧ □ b, and ◇ (a ∨ b) is ◇ a ∨ ◇ b. */
const distributes = (formula: Formula, ofAll: boolean): formula is Extract<Formula, { operand: Formula }> =>
  formula.kind === (ofAll ? "always" : "eventually");

const clauseOf = (members: readonly string[]): Clause => [...new Set(members)].sort();

function operandsOf(formula: Formula): readonly Formula[] {
  if ("operands" in formula) return formula.operands;
  if ("operand" in formula) return [formula.operand];
  return formula.kind === "until" ? [formula.left, formula.right] : [];
}

/** The literals of a formula, each with its polarity. */
function literalsOf(formula: Formula, isTrue: boolean): readonly (readonly [Formula, boolean])[] {
  if (formula.kind === "state" || formula.kind === "taken" || formula.kind === "canReach") return [[formula, isTrue]];
  return operandsOf(formula).flatMap((operand) => literalsOf(operand, isTrue !== (formula.kind === "not")));
}
