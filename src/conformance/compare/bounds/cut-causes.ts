/**
 * Finds the bound that cuts a step. A step of the code is cut if only the model with larger bounds can follow it, so the
 * cause is whatever stops the same model steps within the real bounds. That depends only on the node's view of the
 * state, and can be cached with the transition.
 */
import { cached } from "../../../base/support/index.ts";
import {
  type Attempt,
  equal,
  type Failure,
  fullNetworksIn,
  type Label,
  type Machine,
  type State,
  type Step,
} from "../../../checker/interpreter/index.ts";
import {
  type Action,
  allCodeIn,
  type Bound,
  BoundNames,
  conjunctsOf,
  type Expr,
  eachStatement,
  type Type,
  unknownBound,
} from "../../../language/ir/index.ts";
import type { AttemptCauses } from "../model/bound.ts";
import { hasSamePicks, retake } from "../model/retake.ts";

/** A step that was cut: the model steps that it stands for, and the state that they start from. */
export interface CutStep {
  readonly state: State;
  readonly labels: readonly Label[];
}

export class CutCauses implements AttemptCauses {
  /** The bounds that cut a step because an action enumerates values up to them. Room to store more does not lift these. */
  readonly enumerated = new Set<Bound>();
  /** For each bound that is a type, a failure for each of its limits that a step has exceeded. */
  readonly overflows = new Map<Bound, Failure[]>();
  /** The ids of the networks that have dropped or blocked a send. */
  readonly fullNetworks = new Set<number>();
  readonly #machine: Machine;
  readonly #names: BoundNames;
  readonly #first = new Map<Bound, CutStep>();

  constructor(machine: Machine) {
    this.#machine = machine;
    this.#names = new BoundNames(machine.model);
  }

  /** The first step that each bound cut, in the order in which they were found. Only the code's steps and constraints. */
  get firstCuts(): ReadonlyMap<Bound, CutStep> {
    return this.#first;
  }

  /**
   * Returns the bound that keeps the model from taking `steps`, which the larger model takes from one of `states`.
   * Undefined if none does, because a guard is false, or because the model takes them and the result `isWrong`.
   */
  ofLargerSteps(
    states: readonly State[],
    steps: readonly Step[],
    isWrong: (state: State) => boolean,
  ): Bound | undefined {
    const labels = steps.map(({ label }) => label);
    const ends = states.map((state) => this.#follow({ state, labels }));
    if (labels.length > 0 && ends.every((end) => ("bound" in end ? end.isGuard : isWrong(end.state)))) return undefined;
    // The steps may not apply to some of the states at all, so prefer an obstacle that is a bound by nature.
    const stops = ends.flatMap((end, at) => ("bound" in end ? [{ ...end, state: states[at]! }] : []));
    const stop = stops.find(({ isDeclared }) => isDeclared) ?? stops[0];
    return stop ? this.#recorded(stop.bound, { state: stop.state, labels }) : unknownBound;
  }

  ofEnumeratedType(type: Type): Bound {
    const bound = this.#names.ofType(type) ?? unknownBound;
    this.enumerated.add(bound);
    return bound;
  }

  /** Records the networks that have dropped a message of these steps. */
  noteDrops(steps: readonly Step[]): void {
    for (const id of fullNetworksIn({ steps })) this.fullNetworks.add(id);
  }

  ofAttempt({ cuts = [], refusals }: Attempt, action: Action): readonly Bound[] {
    for (const { network } of refusals) if (network) this.fullNetworks.add(network.id);
    const bounds = cuts.map((obstacle) => this.#names.ofObstacle(obstacle, action));
    for (const { failure } of refusals) if (failure) bounds.push(this.#ofFailure(failure));
    return bounds;
  }

  /** Returns the first constraint that the state violates, if any. */
  ofConstraints(state: State): Bound | undefined {
    for (const conjunct of this.#machine.model.constraints.flatMap(conjunctsOf)) {
      const result = this.#machine.evaluate(conjunct, state);
      if (!("value" in result && result.value))
        return this.#recorded(this.#names.ofExpression(conjunct), { state, labels: [] });
    }
    return undefined;
  }

  /** Returns the bound that cuts this step or excludes its target, or undefined if none does. */
  ofStep(step: CutStep): Bound | undefined {
    const end = this.#follow(step);
    return "bound" in end ? end.bound : this.ofConstraints(end.state);
  }

  #ofFailure(failure: Failure): Bound {
    const bound = this.#names.ofFailure(failure);
    const known = cached(this.overflows, bound, () => []);
    const isAlike = (other: Failure): boolean =>
      other.exceeded === failure.exceeded && (other.excessiveValue ?? 0) < 0 === (failure.excessiveValue ?? 0) < 0;
    if (failure.exceeded && !known.some(isAlike)) known.push(failure);
    return bound;
  }

  #recorded(bound: Bound, step: CutStep): Bound {
    if (!this.#first.has(bound)) this.#first.set(bound, step);
    return bound;
  }

  #follow({ state: start, labels }: CutStep): { readonly state: State } | Stop {
    let state = start;
    let dropping: Stop | undefined;
    for (const label of labels) {
      const attempt = retake(this.#machine, state, label);
      const step = attempt.steps.find((one) => hasSamePicks(one, label));
      if (!step) return { ...this.#stopOf(attempt, state, label), isGuard: !dropping && hasFalseGuard(attempt, label) };
      state = step.target;
      const dropped = step.sent.find(({ dropped }) => dropped);
      const network = dropped && this.#machine.model.networks[dropped.envelope.message.network];
      if (network) dropping ??= { bound: this.#names.ofObstacle({ network }, step.label.action), isDeclared: false };
    }
    // If all steps are possible, they can only differ from the larger model's in what a full network drops.
    return dropping ?? { state };
  }

  #stopOf(attempt: Attempt, state: State, label: Label): Stop {
    const action = this.#machine.model.actions.find(({ id }) => id === label.action.id)!;
    const full = attempt.refusals.find(({ network }) => network);
    if (full) this.fullNetworks.add(full.network!.id);
    const [declared] = full ? [this.#names.ofObstacle(full, action)] : this.ofAttempt(attempt, action);
    if (declared && attempt.refusals.some(({ failure }) => failure?.exceeded?.kind === "symmetric"))
      this.enumerated.add(declared);
    if (declared) return { bound: declared, isDeclared: true };
    const refusal = attempt.refusals.find(({ formula }) => formula);
    const domain = this.#lackingParameter(action, state, label) ?? lackingPick(action, attempt, label);
    if (refusal && !(domain && refusal.formula !== action.guard))
      return { bound: this.#names.ofObstacle(refusal, action), isDeclared: false };
    if (domain) this.enumerated.add(this.#names.ofExpression(domain));
    return { bound: domain ? this.#names.ofExpression(domain) : unknownBound, isDeclared: false };
  }

  /** The domain of the first parameter whose value exists only with larger bounds. */
  #lackingParameter({ parameters }: Action, state: State, label: Label): Expr | undefined {
    const bindings = new Map(parameters.map(({ local }, at) => [local.id, label.parameters[at]!.value]));
    return parameters.find(({ domain, local }) => {
      const items = this.#machine.items(domain, state, undefined, bindings, label.self);
      return !items?.some((item) => equal(item, bindings.get(local.id)!));
    })?.domain;
  }
}

/** Why model steps cannot be taken. `isDeclared` is false for a guard or a domain, which may have other reasons. */
interface Stop {
  readonly bound: Bound;
  readonly isDeclared: boolean;
  readonly isGuard?: boolean;
}

/** Whether a `when` or a `require` refuses the step. One that asks what is enabled may be false because of a bound. */
const hasFalseGuard = ({ refusals }: Attempt, { picks }: Label): boolean =>
  refusals.length > 0 &&
  refusals.every(({ span, failure, label: { action } }) => {
    const required =
      picks.length > 0 ? [] : allCodeIn(action.body).flatMap((one) => (one.kind === "require" ? one.condition : []));
    const condition = failure
      ? undefined
      : [...conjunctsOf(action.guard), ...required].find((one) => one.span === span);
    return condition !== undefined && !allCodeIn(condition).some(({ kind }) => kind === "enabled");
  });

/** The domain of the first `pick` whose value no step of the attempt has. */
function lackingPick({ body }: Action, { steps }: Attempt, { picks }: Label): Expr | undefined {
  const lacking = picks.find(
    ({ value }, at) => !steps.some(({ label }) => label.picks[at] && equal(label.picks[at].value, value)),
  );
  let domain: Expr | undefined;
  eachStatement(body, (statement) => {
    if (statement.kind === "pick")
      domain ??= statement.binders.find(({ local }) => local.name === lacking?.name)?.domain;
  });
  return domain;
}
