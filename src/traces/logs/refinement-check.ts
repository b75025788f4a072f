/**
 * Checks the steps of a log against the abstract model of a refinement. That model is not fitted to the log, and its
 * steps are enumerated, so the check gives up where the log exceeds its bounds or it has too many steps.
 */

import { cached } from "../../base/support/index.ts";
import {
  createMachine,
  isEvaluatorLimit,
  type List,
  type Machine,
  type State,
  type Value,
} from "../../checker/interpreter/index.ts";
import type { Model, Property } from "../../language/ir/index.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { withoutBounds } from "./model/lean-model.ts";

/** The evaluations that are available from the start, and those that each step adds. */
const [initialWork, workPerStep] = [500_000, 500];
/** A short log gets extra evaluations. In a long one, they would only delay giving up. */
const [maxShortLogEvents, shortLogWork] = [20, 10_000_000];
const maxCachedStates = 1000;
/** The only reason to give up that is no sign of a violation. */
export const tooExpensive = "it takes too many evaluations at the size of this log";

class Infeasible extends Error {}

interface Image {
  readonly state: State;
  readonly key: string;
}

export class RefinementCheck {
  readonly #property: Property;
  readonly #concrete: Machine;
  readonly #abstract: Machine;
  /** Whether the abstract model may lack a step only because it has not grown with the concrete one. */
  readonly #mayBeTooSmall: boolean;
  readonly #images = new WeakMap<State, Image>();
  /** The keys of the successors of abstract states. The entry for undefined has the initial states. */
  readonly #successors = new Map<string | undefined, ReadonlySet<string>>();
  #workLeft: number;

  /** `model` is the form of the fitted model to which the states belong. `events` is the length of the log. */
  constructor(property: Property, model: Model, { lifted, widened }: FittedModel, events: number) {
    const abstract = property.abstraction!.model;
    const observer = {
      evaluated: () => this.#spend(1),
      executed: () => {},
      listed: (count: number) => this.#spend(count),
    };
    this.#workLeft = initialWork + (events <= maxShortLogEvents ? shortLogWork : 0);
    this.#property = property;
    this.#concrete = createMachine(model, observer);
    this.#abstract = createMachine(withoutBounds(abstract), observer);
    const sharesParameters = abstract.parameters.every(({ name, shown }) =>
      model.parameters.some((own) => own.name === name && own.shown === shown),
    );
    this.#mayBeTooSmall = widened.length + lifted.length > 0 && !sharesParameters;
  }

  /**
   * Returns whether the abstract model allows a step, or without `before`, an initial state. A string says why that
   * cannot be decided.
   */
  allows(state: State, before: State | undefined): boolean | string {
    if (this.#workLeft < 0) return tooExpensive;
    this.#workLeft += workPerStep;
    try {
      const [from, to] = [before && this.#imageOf(before), this.#imageOf(state)];
      if (from?.key === to.key || this.#successorsOf(from).has(to.key)) return true;
      return (
        this.#mayBeTooSmall && "the abstract model lacks a step, but its parameters were not raised to fit the log"
      );
    } catch (problem) {
      if (problem instanceof Infeasible) return problem.message;
      throw problem;
    }
  }

  #imageOf(concrete: State): Image {
    return cached(this.#images, concrete, () => {
      const values = this.#concrete.value(this.#property.formula, concrete) as List<Value> | undefined;
      if (!values) throw new Infeasible("a state cannot be mapped to the types of the abstract model");
      const state = this.#abstract.assemble(values.toArray(), []);
      return { state, key: this.#keyOf(state) };
    });
  }

  #successorsOf(from: Image | undefined): ReadonlySet<string> {
    if (this.#successors.size > maxCachedStates) this.#successors.clear();
    return cached(this.#successors, from?.key, () => {
      const found = from ? this.#abstract.expand(from.state) : this.#abstract.initialStates();
      if (found.failures.some((one) => isEvaluatorLimit("failure" in one ? one.failure : one)))
        throw new Infeasible(tooExpensive);
      const states = "states" in found ? found.states : found.steps.map(({ target }) => target);
      return new Set(states.map((state) => this.#keyOf(state)));
    });
  }

  #keyOf(state: State): string {
    const key = this.#abstract.key(state);
    this.#spend(key.length);
    return key;
  }

  #spend(work: number): void {
    this.#workLeft -= work;
    if (this.#workLeft < 0) throw new Infeasible(tooExpensive);
  }
}
