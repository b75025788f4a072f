/** Finds the constraints on the choices under which a sequence of steps agrees with what was observed. */
import { cardinality, type Model } from "../../language/ir/index.ts";
import { evaluatorOf } from "./evaluate.ts";
import type { Observer } from "./expressions/observer.ts";
import type { Evaluator } from "./expressions/scope.ts";
import { Choices } from "./states/choices.ts";
import { isEvaluatorLimit, ModelFailure } from "./states/failure.ts";
import type { StoredState } from "./states/state.ts";
import type { Envelope, Slot } from "./states/steps.ts";
import { Universe } from "./states/universe.ts";
import type { Constraints } from "./symbolic/constraints.ts";
import { type MadeChoice, SymbolicExecution } from "./symbolic/execution.ts";
import { type ObservedStep, type SolvedChoices, unusualKeysIn } from "./symbolic/observation.ts";
import { type Equation, infeasible, SymbolicPath } from "./symbolic/path.ts";
import { isSymbolic, mapTerms, Unsupported } from "./symbolic/terms.ts";
import { equal, type Value } from "./values/values.ts";

/** A path through the steps that is not known to be impossible. */
export interface Solution {
  readonly made: readonly MadeChoice[];
  readonly constraints: Constraints;
  /** The equations that `intermediate` observations suggest. They are not among the constraints. */
  readonly suggested: readonly Equation[];
  /** Whether an `intermediate` step moves a variable that no choice affects, such as a count, short of its target. */
  readonly needsMore: boolean;
  /** False if the path was not followed to its end, so that constraints and later choices are missing. */
  readonly isComplete: boolean;
  /** False if some values may satisfy the constraints without taking the path, as for `x * x`. */
  readonly isExact: boolean;
}

/** The number of steps that one query may execute, over all its paths. */
const maxExecutedSteps = 50_000;

export class ChoiceSolver {
  readonly #evaluator: Evaluator;
  readonly #solved: SolvedChoices;

  constructor(model: Model, solved: SolvedChoices, observer?: Observer) {
    this.#evaluator = evaluatorOf(new Universe(model), observer);
    this.#solved = solved;
  }

  /**
   * Yields solutions that together include every way of taking the steps in order, from the state of the first. The
   * `unknown` slots of that state may hold any Boolean or plain case, and otherwise any integers.
   */
  *solutions(steps: readonly ObservedStep[], unknown: readonly Slot[] = []): Generator<Solution> {
    const choices = new Choices();
    let keys: readonly number[] | undefined;
    const observedKeys = (): readonly number[] => {
      keys ??= steps.flatMap(observedValuesOf).flatMap(unusualKeysIn);
      return keys;
    };
    let executed = 0;
    do {
      const path = new SymbolicPath(choices);
      const execution = new SymbolicExecution(this.#evaluator, path, this.#solved, observedKeys);
      const solution = {
        made: execution.made,
        constraints: path.constraints,
        suggested: [] as Equation[],
        needsMore: false,
      };
      executed += steps.length;
      if (executed > maxExecutedSteps) return yield { ...solution, isComplete: false, isExact: false };
      let [isComplete, isExact] = [true, false];
      try {
        let slots = (steps[0]!.state as StoredState).slots;
        for (const slot of unknown)
          slots = slots.with(this.#indexOf(slot), this.#anyValue(slot, slots[this.#indexOf(slot)]!, path));
        for (const step of steps) slots = this.#step(step, slots, execution, path, solution);
        isExact = path.finish();
      } catch (problem) {
        const failure = problem instanceof ModelFailure ? problem.failure : undefined;
        if (problem === infeasible || (failure && !failure.exceeded && !isEvaluatorLimit(failure))) continue;
        if (!(problem instanceof Unsupported || failure)) throw problem;
        isComplete = false;
      }
      yield { ...solution, isComplete, isExact };
    } while (choices.advance());
  }

  #anyValue({ variable: { type, span } }: Slot, value: Value, path: SymbolicPath): Value {
    const isListed = type.kind === "bool" || (type.kind === "variant" && cardinality(type) === type.cases.length);
    if (isListed) return path.oneOf(this.#evaluator.universe.domain(type, span).items);
    return mapTerms(value, () => path.constraints.unknown());
  }

  #indexOf({ variable, owner }: Slot): number {
    return this.#evaluator.universe.slot(variable, owner);
  }

  /** Takes a step, constrains it by its observation, and returns the slots with the observed values in place. */
  #step(
    step: ObservedStep,
    start: readonly Value[],
    execution: SymbolicExecution,
    path: SymbolicPath,
    solution: { readonly suggested: Equation[]; needsMore: boolean },
  ): readonly Value[] {
    const { state, observation } = step;
    const earlier = execution.sent.length;
    const after = execution.step(step, start);
    const sent = execution.sent.slice(earlier);
    if (!observation) return after;
    const { extent, targets, messages } = observation;
    const isBinding = extent !== "intermediate";
    const equations = isBinding ? [] : solution.suggested;
    const match = (value: Value, observed: Value | undefined): void =>
      path.require(observed === undefined || path.match(value, observed, equations) || !isBinding);
    for (const one of observation.before ?? []) match(start[this.#indexOf(one)]!, one.value);
    const slots = [...after];
    for (const target of targets) {
      const [at, before] = [this.#indexOf(target), state.get(target.variable, target.owner)];
      if (target.isRelative && !equal(start[at]!, before)) continue;
      solution.needsMore ||=
        !isBinding && !isSymbolic(slots[at]!) && ![before, target.value].some((one) => equal(slots[at]!, one));
      const mayStay = extent === "part" && target !== observation.reached && !equal(before, target.value);
      const stays = mayStay && (isSymbolic(slots[at]!) ? !path.either() : equal(slots[at]!, before));
      match(slots[at]!, stays ? before : target.value);
      if (isBinding) slots[at] = stays ? before : target.value;
    }
    const { networks, byzantine } = this.#evaluator.universe.model;
    for (const { message, to } of isBinding ? (messages ?? []) : [])
      path.require(
        networks[message.network]!.discipline === "set" || sent.some((one) => one.message === message && one.to === to),
      );
    for (const { message, to, fields } of messages ? sent : []) {
      const isAlike = (other: Pick<Envelope, "message" | "to">): boolean =>
        other.message === message && other.to === to;
      const alike = messages!.filter(isAlike).map((one) => one.fields);
      // Nothing is observed of a message to a Byzantine node, or of one that the network already retains.
      if (byzantine && (state.get(byzantine.variable) as { has(name: string): boolean }).has(to)) continue;
      if (isBinding && networks[message.network]!.discipline === "set")
        for (const { envelope } of state.envelopes(message.network))
          if (isAlike(envelope)) alike.push(envelope.fields.toArray());
      if (!isBinding && (alike.length === 0 || !isSymbolic(fields))) continue;
      for (const [at, field] of path.oneOf(alike).entries()) match(fields.get(at)!, field);
    }
    if (isBinding) for (const [left, right] of equations) path.require(path.constraints.equate(left, right));
    return slots;
  }
}

const observedValuesOf = ({ observation }: ObservedStep): readonly (Value | undefined)[] => [
  ...(observation?.targets.map(({ value }) => value) ?? []),
  ...(observation?.messages?.flatMap(({ fields }) => fields) ?? []),
];
