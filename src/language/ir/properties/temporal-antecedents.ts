/**
 * Collects the antecedents of a temporal formula while it is translated, from the inside out. Each operator around an
 * antecedent restates it, so that it ends as a formula about a whole behaviour: in `A → □ (B → ◇ C)`, B becomes `A ∧ ◇ B`.
 */
import type { Span } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import type { Antecedent, Formula } from "../model/behaviours.ts";
import { conjunction, constant, negation } from "../model/formulas.ts";
import type { Expr } from "../model/model.ts";

/** An antecedent for one value of each bound variable. */
interface Instance {
  readonly kind: Antecedent["kind"];
  readonly span: Span;
  readonly isTemporal: boolean;
  formula: Formula;
  context: Formula;
  isAtStart: boolean;
  /** Whether it depends on more than the parameters. */
  varies: boolean;
  /** Whether it is evaluated in the state before a step that `taken` selects. */
  isBeforeStep?: boolean;
  switches?: readonly Expr[];
}

/** The methods that take `from` apply to the instances that were added since `count` had that value. */
export class TemporalAntecedents {
  readonly #instances: Instance[] = [];
  #isAsserted = true;

  /** False inside `without`. */
  get isAsserted(): boolean {
    return this.#isAsserted;
  }

  get count(): number {
    return this.#instances.length;
  }

  add(kind: Antecedent["kind"], span: Span, formula: Formula, varies: boolean, isTemporal = false): void {
    if (this.#isAsserted)
      this.#instances.push({ kind, span, isTemporal, formula, context: constant(true), isAtStart: true, varies });
  }

  /** Adds the goal of `eventually` or `until`. If it is false in some state, it should be false where the wait starts. */
  addGoal(span: Span, goal: Formula): void {
    if (!this.#isAsserted) return;
    this.add("goal", span, negation(goal), true);
    this.#instances.at(-1)!.context = eventually(negation(goal));
  }

  /** The instances matter only where `condition` holds. `varies` is false if it has the same value in every state. */
  guard(from: number, condition: Formula, varies: boolean): void {
    // ◇ of a state predicate can be decided without a search, so keep that form where possible.
    const guarded = (formula: Formula): Formula =>
      !varies && formula.kind === "eventually"
        ? eventually(conjunction([condition, formula.operand]))
        : conjunction([condition, formula]);
    for (const instance of this.#instances.slice(from)) {
      instance.formula = guarded(instance.formula);
      instance.context = guarded(instance.context);
      instance.isBeforeStep ||= instance.isAtStart && mentionsStep(condition);
    }
  }

  /** The instances are unused on purpose if the parameters make one of `switches` false. */
  addSwitches(from: number, switches: readonly Expr[]): void {
    for (const instance of this.#instances.slice(from)) instance.switches = [...(instance.switches ?? []), ...switches];
  }

  /** Like `guard`, for the condition that gives a bound variable its value. */
  bind(from: number, condition: Formula, varies: boolean): void {
    this.guard(from, condition, varies);
    for (const instance of this.#instances.slice(from)) instance.varies ||= varies;
  }

  /** The instances are under a temporal operator, so they may hold at any later point. */
  delay(from: number): void {
    for (const instance of this.#instances.slice(from)) {
      instance.formula = eventually(instance.formula);
      instance.context = eventually(instance.context);
      instance.isAtStart = false;
    }
  }

  /** Translates a part that is assumed and not asserted, and so adds no instances. */
  without(translate: () => Formula): Formula {
    const outer = this.#isAsserted;
    this.#isAsserted = false;
    const formula = translate();
    this.#isAsserted = outer;
    return formula;
  }

  /** Removes all instances, and returns them grouped by source location. */
  take(): readonly Antecedent[] {
    const groups = new Map<string, Instance[]>();
    for (const instance of this.#instances.splice(0)) {
      const { source, start, end } = instance.span;
      // Elsewhere a goal may be met at once on purpose, as in a model that does both parts of `A leadsto B` in one step.
      if (instance.kind === "goal" && !instance.isAtStart && !instance.isBeforeStep) continue;
      if (instance.varies) cached(groups, `${source.path}:${start}-${end}`, () => []).push(instance);
    }
    return [...groups.values()].map((group) => ({
      kind: group[0]!.kind,
      span: group[0]!.span,
      isTemporal: group.some(({ isTemporal }) => isTemporal),
      isAtStart: group.every(({ isAtStart }) => isAtStart),
      formulas: group.map(({ formula }) => formula),
      contexts: group.map(({ context }) => context),
      switches: group.map(({ switches = [] }) => switches),
    }));
  }
}

const eventually = (operand: Formula): Formula =>
  operand.kind === "eventually" || operand.kind === "constant" ? operand : { kind: "eventually", operand };

/** Whether `formula` has a `taken` outside its temporal operators. */
const mentionsStep = (formula: Formula): boolean =>
  formula.kind === "taken" ||
  (formula.kind === "not" && mentionsStep(formula.operand)) ||
  ("operands" in formula && formula.operands.some(mentionsStep));
