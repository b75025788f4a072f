/** Creates the `Machine` of a model, which is the interface through which other modules use the interpreter. */
import { is } from "immutable";
import { assert } from "../../base/support/index.ts";
import { abstractMessagesOf, type Expr, type Model, mappedValuesOf, type Property } from "../../language/ir/index.ts";
import { blockedIn, expand } from "./actions/expand.ts";
import { take } from "./actions/take.ts";
import { evaluatorOf } from "./evaluate.ts";
import { itemsOf } from "./expressions/bind.ts";
import { rangeError } from "./expressions/checked.ts";
import type { Observer } from "./expressions/observer.ts";
import { evaluate, holds, type Memo, Scope } from "./expressions/scope.ts";
import { chosenInitialState, initialStates } from "./initial.ts";
import type { Bindings, Evaluation, Machine } from "./machine.ts";
import { Refinement } from "./refinement.ts";
import { applyChanges, changesOf } from "./states/changes.ts";
import { attempt } from "./states/failure.ts";
import { parcelsFromEnvelopes } from "./states/network.ts";
import { isStuttering, keyOf, StoredState } from "./states/state.ts";
import type { State } from "./states/steps.ts";
import { Universe } from "./states/universe.ts";
import { findTypeMismatch } from "./values/domains.ts";
import { installHashFunctions } from "./values/hashing.ts";
import type { Value } from "./values/values.ts";

/** Creates a machine. `observer` is notified of everything that is evaluated and executed. */
export function createMachine(model: Model, observer?: Observer): Machine {
  installHashFunctions();
  const universe = new Universe(model);
  let evaluator = evaluatorOf(universe, observer);
  // Locals are always bound before they are read, so all non-nested evaluations can share one table.
  const locals = new Map<number, Value>();
  // Memo tables for the two most recently used states, which are usually the two ends of a step.
  let latest: { readonly state: StoredState; readonly memo: Memo } | undefined;
  let previous: typeof latest;
  const memoOf = (state: StoredState): Memo => {
    if (latest?.state === state) return latest.memo;
    const found = previous?.state === state ? previous : { state, memo: new Map() };
    previous = latest;
    latest = found;
    return found.memo;
  };
  const evaluateIn = (formula: Expr, state: State, old?: State): Evaluation => {
    const view = stored(state);
    const before = old && stored(old);
    const pastMemo = before && memoOf(before);
    const scope = new Scope(evaluator, view, { locals, before, pastMemo, memo: memoOf(view) });
    return attempt(() => holds(formula, scope));
  };
  const scopeFor = (state: State, old?: State, bindings?: Bindings, self?: string) =>
    new Scope(evaluator, stored(state), { before: old && stored(old), self, locals: new Map(bindings) });

  const refinements = new Map<Property, Refinement>();
  const refinementOf = (property: Property): Refinement => {
    const cached = refinements.get(property);
    if (cached) return cached;
    assert(property.abstraction, "only a refinement has an image");
    const abstract = property.abstraction.model;
    const abstractUniverse = new Universe(abstract);
    const [values, messages] = [mappedValuesOf(property), [...abstractMessagesOf(model, abstract)]];
    const imageOf = (state: State) => {
      const view = stored(state);
      const scope = new Scope(evaluator, view, { locals, memo: memoOf(view) });
      const networks = abstract.networks.map((network) => {
        const envelopes = messages.flatMap(([own, message]) =>
          message.network === network.id ? view.parcelsOf(own).map(({ envelope }) => ({ ...envelope, message })) : [],
        );
        return parcelsFromEnvelopes(abstractUniverse, network, envelopes);
      });
      const slots = () => values.map((value) => evaluate(value, scope));
      return attempt(() => new StoredState(abstractUniverse, slots(), networks));
    };
    const refinement = new Refinement(createMachine(abstract), evaluatorOf(abstractUniverse), imageOf);
    refinements.set(property, refinement);
    return refinement;
  };

  /** A stuttering step satisfies every step invariant, as in □[P]_vars, and meets no claim. */
  const ofStep = (formula: Expr, state: State, old: State, ifStuttering: boolean): Evaluation => {
    const result = evaluateIn(formula, state, old);
    if ("value" in result && result.value === ifStuttering) return result;
    return isStuttering(universe, stored(old), stored(state)) ? { value: ifStuttering } : result;
  };

  // A check starts several searches, and each needs the initial states. An observer must see them computed.
  let initial: ReturnType<typeof initialStates> | undefined;

  return {
    model,
    initialStates(onProgress, choose) {
      if (choose) return chosenInitialState(evaluator, choose);
      if (!initial || evaluator.observer) initial = initialStates(evaluator, onProgress);
      return initial;
    },
    expand: (state, actions, options) =>
      expand(evaluator, stored(state), locals, memoOf(stored(state)), actions, options),
    take: (state, wanted) => take(evaluator, stored(state), wanted, locals, memoOf(stored(state))),
    changes: (before, steps) => changesOf(universe, stored(before), steps),
    changed: (state, changes) => applyChanges(universe, stored(state), changes),
    key: (state) => keyOf(universe, stored(state)),
    isStuttering: (before, after) => isStuttering(universe, stored(before), stored(after)),
    // Slots are ordered by variable, then by member, so flattening gives the right order.
    stateWith: (values, envelopes) =>
      new StoredState(
        universe,
        values.flat(),
        model.networks.map((network) => parcelsFromEnvelopes(universe, network, envelopes[network.id] ?? [])),
      ),
    assemble: (values, parcels) => new StoredState(universe, values, parcels),
    compare: universe.order.compare,
    isOfType: (type, value) => !findTypeMismatch(type, value, universe.order),
    rangeError: (type, value, target, span) => rangeError(universe, type, value, target, span),
    evaluate: evaluateIn,
    property: (property, state, old) => {
      if (property.abstraction) return refinementOf(property).holds(state, old);
      if (property.isStepClaim) return old ? ofStep(property.formula, state, old, false) : { value: false };
      const isOfStep = property.kind === "step invariant" && old !== undefined;
      return isOfStep ? ofStep(property.formula, state, old, true) : evaluateIn(property.formula, state);
    },
    image: (property) => refinementOf(property),
    fits: ({ action, self, honest, needsForgery, where }, label) =>
      action === label.action &&
      !(honest && label.forged) &&
      !(needsForgery && !label.forged && !label.isAided) &&
      (self === undefined || self === label.self) &&
      where.every(({ local, value }) => {
        // The value is a constant, so an empty state will do.
        const wanted = evaluate(value, new Scope(evaluator, new StoredState(universe, [], [])));
        const at = action.parameters.findIndex((parameter) => parameter.local === local);
        return is(wanted, at < 0 ? label.envelope?.from : label.parameters[at]?.value);
      }),
    value: (expression, state, old, bindings, self) => {
      const result = attempt(() => evaluate(expression, scopeFor(state, old, bindings, self)));
      return "failure" in result ? undefined : result.value;
    },
    items: (domain, state, old, bindings, self) => {
      const result = attempt(() => itemsOf(domain, scopeFor(state, old, bindings, self)));
      return "failure" in result ? undefined : result.value;
    },
    itemsFailure: (domain, state, bindings, self) => {
      const result = attempt(() => itemsOf(domain, scopeFor(state, undefined, bindings, self)));
      return "failure" in result ? result.failure : undefined;
    },
    watch: (watcher) => {
      evaluator = evaluatorOf(universe, watcher);
    },
    blocked: (state, maxEntries) => blockedIn(evaluator, stored(state), maxEntries),
    show: universe.order.text,
  };
}

export function stored(state: State): StoredState {
  assert(state instanceof StoredState, "the state must come from the interpreter");
  return state;
}
