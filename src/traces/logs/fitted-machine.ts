/**
 * A model that grows to fit the states that code shows, for callers that have no log. It raises bounds, maps ids and
 * takes choices from observed values in the same way as the search through a log.
 */
import {
  type Attempt,
  equal,
  type Failure,
  isEvaluatorLimit,
  type Machine,
  type Observation,
  type State,
  type Value,
} from "../../checker/interpreter/index.ts";
import { type Action, declaredSizeOf, type Model, type Variable } from "../../language/ir/index.ts";
import type { Unit } from "../../language/syntax/index.ts";
import { type ObservingMachine, summaryOf, type TargetValue, variablesOf } from "../matching/index.ts";
import { limitedMachine } from "./limited-machine.ts";
import { fittedParameters } from "./model/bounds.ts";
import { allowOmittingAddedKeys } from "./model/default-entries.ts";
import { fixedLimitText, outgrownLimit, outgrownTypesIn, valuesIn } from "./model/enumerated-limits.ts";
import { isBoundsError, NoInitialState, OutOfBounds } from "./model/out-of-bounds.ts";
import { type RaisedBound, RaisedBounds } from "./model/raised-bounds.ts";
import { type WeakenedProperty, weakenedProperties } from "./model/weakened-properties.ts";
import { firstWidenedUse, type WidenedUse } from "./model/widened-uses.ts";
import { ConversionError } from "./model-value.ts";
import { Refitter } from "./refitter.ts";
import { TooFewMembers, ValueReader } from "./values.ts";

/** Thrown after the model has changed. Its earlier states, variables and actions are stale, so the caller starts again. */
export class Refitted extends Error {}

/** Thrown if a limit of the model or of the evaluator leaves the verdict open. The message names the limit. */
export class ModelLimit extends Error {}

/** How often a bound is doubled for steps that change nothing that the code shows. They could go on forever. */
const maxHiddenRaises = 6;

export class FittedMachine {
  readonly #modelWith: (settings: readonly string[]) => Model | undefined;
  /** The parameters before any was raised. */
  readonly #parameters: Model["parameters"];
  readonly #bounds: RaisedBounds;
  readonly #refitter: Refitter;
  readonly #values = new ValueReader(new Map(), "code");
  #machine: ObservingMachine;
  #hiddenRaises = 0;

  /** `modelWith` loads the model with further settings, such as `MaxCents=6144`. It returns undefined if that fails. */
  constructor(model: Model, unit: Unit, modelWith: (settings: readonly string[]) => Model | undefined) {
    this.#modelWith = modelWith;
    this.#parameters = model.parameters;
    this.#bounds = new RaisedBounds(model, fittedParameters(unit));
    this.#bounds.hints.solvesAll = true;
    this.#refitter = new Refitter({ bounds: this.#bounds });
    this.#machine = this.#machineOf(model);
  }

  get machine(): Machine {
    return this.#machine;
  }

  get lifted(): readonly RaisedBound[] {
    return this.#bounds.lifted;
  }

  get widened(): readonly string[] {
    return this.#bounds.widened;
  }

  /** Why the fitted model may accept a run that the model as written is meant to reject. */
  get weakenings(): readonly (WeakenedProperty | WidenedUse)[] {
    const { model: whole } = this.#machine;
    const model = { ...whole, properties: whole.properties.filter(({ kind }) => kind.endsWith("invariant")) };
    // These include the parameters that are computed from a raised one.
    const changed = model.parameters.map(({ name, shown }, at) => ({
      name,
      from: Number(this.#parameters[at]?.shown),
      to: Number(shown),
    }));
    const use = firstWidenedUse(model, this.widened);
    return [
      ...weakenedProperties(
        model,
        changed,
        this.widened,
        () => "give it an independent parameter, which sizes no type",
      ),
      ...(use ? [use] : []),
    ];
  }

  /** Converts the code's data to a value of the variable. Throws `ConversionError` if it has another type. */
  read({ type, name, span }: Variable, data: unknown): Value {
    try {
      const value = this.#values.read(type, data);
      const failure = this.#machine.rangeError(type, value, name, span);
      if (failure) this.#raiseFor(failure);
      return value;
    } catch (problem) {
      if (!(problem instanceof TooFewMembers)) throw problem;
      if (!this.#refitter.isFixed(problem)) this.#refit(problem);
      if (declaredSizeOf(problem.type)) throw new ModelLimit(fixedLimitText(problem.type));
      throw new ConversionError(`more values than ${problem.type.name} has: ${problem.type.members.join(", ")}`);
    }
  }

  /** Formats a value with the code's ids in the place of the members that stand for them. */
  show(value: Value): string {
    const ids = this.#values.loggedNames();
    return this.#machine.show(value).replace(/[\p{L}_][\p{L}\p{N}_]*/gu, (word) => {
      const id = ids.get(word);
      return id === undefined || id === `"${word}"` ? word : id;
    });
  }

  /** Forgets which members stand for which ids, and returns whether any did. Values that were read earlier are stale. */
  forgetMembers(): boolean {
    const { size } = this.#values.members;
    this.#values.members.clear();
    return size > 0;
  }

  /** Returns at least the initial states that have the targets' values. */
  initialStates(targets: readonly TargetValue[] = []): readonly State[] {
    const { states, failures } = this.#machine.choices.initialStates(targets);
    for (const failure of failures) this.#raiseFor(failure);
    const limit = failures.map((failure) => new NoInitialState(failure).limit).find((text) => text !== undefined);
    if (limit) throw new ModelLimit(limit);
    const unmatched = targets.filter(
      ({ variable, owner, value }) =>
        variable.initial.mode !== "value" && !states.some((state) => equal(state.get(variable, owner), value)),
    );
    const [outgrown] = unmatched.flatMap(({ variable, value }) => outgrownTypesIn(this.#machine, variable.type, value));
    if (outgrown) throw new ModelLimit(fixedLimitText(outgrown));
    if (states.length === 0 && failures[0]?.exceeded) throw limitOf(failures[0]);
    return states;
  }

  /**
   * Returns at least the steps of the action after which each target's variable has that value or is unchanged. With
   * `isIntermediate`, the targets only suggest values. Steps beyond a bound are missing until `reconsider` raises it.
   */
  take(
    state: State,
    action: Action,
    targets: readonly TargetValue[],
    explained = false,
    isIntermediate = false,
  ): Attempt {
    const observe = (): Observation => ({ extent: isIntermediate ? "intermediate" : "part", targets });
    return this.#machine.take(state, { action, explained, observe });
  }

  /** Returns only if no limit keeps these states from reaching the targets. Call it before rejecting a change. */
  reconsider(states: readonly State[], targets: readonly TargetValue[]): void {
    const machine = this.#machine;
    const { actions } = machine.model;
    const failures = states.flatMap((state) =>
      actions.flatMap((action) =>
        this.take(state, action, targets).refusals.flatMap(({ failure }) =>
          failure && (isEvaluatorLimit(failure) || isBoundsError(failure, new Set()))
            ? [{ state, action, failure }]
            : [],
        ),
      ),
    );
    const visible = failures.filter(({ state, action }) => this.mayAdvance(state, action, targets, []));
    for (const { failure } of visible) this.#raiseFor(failure);
    const doubt = machine.choices.reconsider(states);
    if (doubt?.kind === "unknown") throw new ModelLimit(doubt.reason);
    if (doubt && !doubt.failure) throw new Refitted();
    const limit = doubt?.failure ?? visible[0]?.failure;
    if (limit) this.#raiseOrStop(limit);
    const hidden = failures.find(({ state, action }) => this.#mayEnable(state, action, states, targets));
    if (hidden && this.#hiddenRaises++ < maxHiddenRaises) this.#raiseFor(hidden.failure);
    if (hidden) throw limitOf(hidden.failure);
    const outgrown = outgrownLimit(
      machine,
      states.flatMap((state) => valuesIn(machine, state)),
      actions,
    );
    if (outgrown) throw new ModelLimit(fixedLimitText(outgrown));
  }

  /** Returns only if the failure of a property is an error of the model, and not a limit. */
  checkFailure(failure: Failure): void {
    if (isEvaluatorLimit(failure) || (failure.exceeded && failure.rule !== "missing")) this.#raiseOrStop(failure);
  }

  /** Whether the action may give a variable its target, if types are unlimited and the `unknown` variables arbitrary. */
  mayAdvance(state: State, action: Action, targets: readonly TargetValue[], unknown: readonly Variable[]): boolean {
    const slots = slotsOf(unknown);
    return targets.some(
      (target) =>
        summaryOf(action).writes.has(target.variable) &&
        !equal(target.value, state.get(target.variable, target.owner)) &&
        this.#machine.choices.mayTake(
          { state, filter: { action }, observation: { extent: "part", targets, reached: target } },
          slots,
        ),
    );
  }

  /** Whether the action may have any step, if types are unlimited and the `unknown` integer variables arbitrary. */
  mayBeEnabled(state: State, action: Action, unknown: readonly Variable[]): boolean {
    const observation: Observation = { extent: "part", targets: [] };
    return this.#machine.choices.mayTake({ state, filter: { action }, observation }, slotsOf(unknown));
  }

  /** Whether a hidden step that a limit prevents may lead to a visible one, as a fifth retry leads to giving up. */
  #mayEnable(state: State, action: Action, states: readonly State[], targets: readonly TargetValue[]): boolean {
    const { choices, model } = this.#machine;
    if (!choices.mayTake({ state, filter: { action }, observation: { extent: "part", targets } }, [])) return false;
    const hiddenWrites = (one: Action): readonly Variable[] =>
      [...summaryOf(one).writes.keys()].filter((written) => !targets.some(({ variable }) => variable === written));
    const affected = new Set(hiddenWrites(action));
    for (const variable of affected)
      for (const one of model.actions)
        if (variablesOf([one.parameters, one.guard, one.body]).has(variable))
          for (const written of hiddenWrites(one)) affected.add(written);
    return states.some((from) => model.actions.some((one) => this.mayAdvance(from, one, targets, [...affected])));
  }

  #raiseOrStop(failure: Failure): never {
    this.#raiseFor(failure);
    throw limitOf(failure);
  }

  /** Returns only if no larger model avoids the failure. */
  #raiseFor(failure: Failure): void {
    if (isBoundsError(failure, this.#refitter.genuineErrors)) this.#refit(new OutOfBounds(failure));
  }

  #refit(problem: OutOfBounds | TooFewMembers): never {
    this.#refitter.refit(problem);
    const settings = this.lifted.map(({ name, to }) => `${name}=${to}`);
    const model = this.#modelWith(settings);
    if (!model) throw new ModelLimit(`${problem.message}, and the model is not valid with ${settings.join(", ")}`);
    this.#machine = this.#machineOf(model);
    throw new Refitted();
  }

  #machineOf(model: Model): ObservingMachine {
    allowOmittingAddedKeys(model);
    return limitedMachine(this.#bounds.applyTo(model), undefined);
  }
}

const slotsOf = (variables: readonly Variable[]) =>
  variables.flatMap((variable) => (variable.process?.members ?? [undefined]).map((owner) => ({ variable, owner })));

const limitOf = ({ exceeded, message }: Failure): ModelLimit =>
  new ModelLimit(exceeded && declaredSizeOf(exceeded) ? fixedLimitText(exceeded) : message);
