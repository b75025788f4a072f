/** Turns a claim into the formulas whose validity proves it: one for the initial states, and one for each action. */
import { assert, cached } from "../../base/support/index.ts";
import type { Action, Model, Property } from "../../language/ir/index.ts";
import {
  type ErrorMode,
  type State,
  System,
  type Transition,
  Types,
  Unsupported,
  withWorkLimit,
} from "../encoding/index.ts";
import { any, not, symbolsIn, type Term, True } from "../logic/index.ts";
import { type Claim, propertyOf } from "./claims.ts";

/** `any state` is for a claim that follows from earlier ones, without induction. */
export type Place = Action | "the initial state" | "any state";

/** Another claim, assumed in the state before the step or after it. A step invariant is assumed `after`. */
export interface Hypothesis {
  readonly claim: Claim;
  readonly when: "before" | "after";
}

export interface Obligation {
  readonly claim: Claim;
  readonly place: Place;
  /** The assumptions on the parameters, the types, the claim itself before the step, and the step. */
  readonly context: readonly Term[];
  readonly goal: Term;
  readonly transition: Transition | undefined;
}

export const actionName = ({ process, name }: Action): string => (process ? `${process.name}.${name}` : name);
export const nameOfPlace = (place: Place): string => (typeof place === "string" ? place : actionName(place));

/** Whether the claim is about steps, so that it says nothing of a single state. */
export function isAboutSteps({ subject }: Claim): boolean {
  const about =
    subject.kind === "property" ? subject.property : subject.kind === "definedness" ? subject.of : undefined;
  return about?.kind === "step invariant" || subject.kind === "loop";
}

/** How many listed values one formula may need. It stops an instance that is too large within a second or two. */
export const maxWork = 600_000;

export class Obligations {
  readonly system: System;
  /** The state before each step. */
  readonly before: State;
  readonly #given: readonly Term[];
  readonly #transitions = new Map<ErrorMode | "other", Map<Place, Transition>>();
  readonly #formulas = new Map<State, Map<Property, Term | Unsupported>>();

  constructor(model: Model, countsQuorums: Types["countsQuorums"] = false) {
    this.system = new System(model, new Types(model, countsQuorums));
    this.before = this.system.anyState();
    this.#given = withWorkLimit(maxWork, () => this.system.wellTyped(this.before));
  }

  /** The obligations of a claim at one place, without those that hold trivially. */
  at(claim: Claim, place: Place): readonly Obligation[] {
    return withWorkLimit(maxWork, () => this.#build(claim, place)).filter(({ goal }) => goal !== True);
  }

  /** The formula of a hypothesis. Throws `Unsupported` like `at`. */
  assume({ claim, when }: Hypothesis, { transition }: Partial<Obligation>): Term {
    const state = when === "after" && transition ? transition.state : this.before;
    return withWorkLimit(maxWork, () => this.#holds(propertyOf(claim)!, state, this.before));
  }

  /** The assertions that are unsatisfiable if the obligation holds. */
  query(obligation: Obligation, hypotheses: readonly Hypothesis[]): readonly Term[] {
    const assumed = hypotheses.map((one) => this.assume(one, obligation));
    const assertions = [...new Set([...assumed, ...obligation.context, not(obligation.goal)])];
    // The type of a variable that nothing else mentions would only slow the solver down.
    const types = new Set(this.#given);
    const mentioned = symbolsIn(assertions.filter((one) => !types.has(one)));
    const isRelevant = (one: Term) =>
      [...symbolsIn([one])].some((symbol) => symbol.role !== "parameter" && mentioned.has(symbol));
    return assertions.filter((one) => !types.has(one) || isRelevant(one));
  }

  /**
   * Says that the invariants among these claims have values before the step, and that the step has no model error, unless
   * the claim is about that. An obligation gives an expression that fails some value, but the interpreter does not.
   */
  withoutErrors(claim: Claim, action: Action, assumed: readonly Claim[]): readonly Term[] {
    const { system, before } = this;
    const invariants = [claim, ...assumed]
      .flatMap((one) => propertyOf(one) ?? [])
      .filter(({ kind }) => kind === "invariant");
    const endsStep = claim.subject.kind === "property" || claim.subject.kind === "definedness";
    return withWorkLimit(maxWork, () => [
      ...[...invariants, ...system.evaluator.model.constraints].map((one) => system.isDefined(one, before)),
      ...(endsStep ? [not(any(this.#transition(action, "collect")!.run.errors))] : []),
    ]);
  }

  #build(claim: Claim, place: Place): readonly Obligation[] {
    const { system, before } = this;
    const { subject } = claim;
    assert(subject.kind !== "progress", "a claim of progress is not proved by induction");
    const isStep = typeof place !== "string";
    if (!isStep && isAboutSteps(claim)) return [];
    const isAboutErrors = claim.kind === "no model error";
    const transition = this.#transition(place, subject.kind === "errors" ? subject.mode : "ignore");
    const context = [...system.assumptions(), ...(place === "the initial state" ? [] : this.#given)];
    const needsMaxima = isAboutErrors || system.evaluator.types.isInstance;
    if (place !== "the initial state" && needsMaxima) context.push(...system.withinMaxima(before));
    if (isStep) context.push(...system.constraints(before));
    const obligation = (assumed: readonly Term[], goal: Term) => ({
      claim,
      place,
      transition,
      context: [...context, ...assumed],
      goal,
    });

    if (subject.kind === "errors") return [obligation([], not(any(transition!.run.errors)))];
    if (subject.kind === "loop") {
      const own = transition!.run.obligations.filter(({ invariant }) => invariant.name === claim.name);
      return own.map(({ assumed, goal }) => obligation(assumed, goal));
    }
    const holdsIn = (state: State, old?: State) =>
      subject.kind === "property"
        ? this.#holds(subject.property, state, old)
        : system.isDefined(subject.of, state, old);
    if (!transition) return [obligation([], holdsIn(before))];
    const goal = holdsIn(transition.state, isStep ? before : undefined);
    const earlier = isStep && !isAboutSteps(claim) && claim.kind !== "refinement" ? holdsIn(before) : True;
    return goal === earlier ? [] : [obligation([earlier, ...transition.run.assumed], goal)];
  }

  #transition(place: Place, errors: ErrorMode | "other"): Transition | undefined {
    if (place === "any state") return undefined;
    return cached(
      cached(this.#transitions, errors, () => new Map()),
      place,
      () => {
        const system = errors === "other" ? this.system.ignoringCapacities() : this.system;
        const mode = errors === "other" ? "collect" : errors;
        return place === "the initial state" ? system.initial(mode) : system.step(place, this.before, mode);
      },
    );
  }

  #holds(property: Property, state: State, old: State | undefined): Term {
    const formula = cached(
      cached(this.#formulas, state, () => new Map()),
      property,
      () => {
        try {
          return this.system.holds(property, state, old);
        } catch (problem) {
          if (problem instanceof Unsupported) return problem;
          throw problem;
        }
      },
    );
    if (formula instanceof Unsupported) throw formula;
    return formula;
  }
}
