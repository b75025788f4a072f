/** Enumerates the initial states of a model: every combination of initial values that satisfies `initially`. */

import { type Span, spanText } from "../../base/source/index.ts";
import { assert, cached } from "../../base/support/index.ts";
import {
  allCodeIn,
  type Binder,
  canFail,
  conjunctsOf,
  type Expr,
  type Model,
  readsState,
  type Variable,
} from "../../language/ir/index.ts";
import { itemsOf } from "./expressions/bind.ts";
import { requireFit, storedValue } from "./expressions/checked.ts";
import { type Evaluator, holds, Scope } from "./expressions/scope.ts";
import { Choices, forEachBranch } from "./states/choices.ts";
import { attempt, ModelFailure } from "./states/failure.ts";
import { Branch, StoredState } from "./states/state.ts";
import type { Failure, State } from "./states/steps.ts";
import type { Value } from "./values/values.ts";

const progressInterval = 1024;

/** Returns the initial states. `onProgress` is called periodically with the number found so far. */
export function initialStates(
  evaluator: Evaluator,
  onProgress?: (count: number) => void,
): { states: readonly State[]; failures: readonly Failure[] } {
  return enumerate(evaluator, true, onProgress);
}

/** Tries the one candidate whose values `choose` selects. */
export function chosenInitialState(
  evaluator: Evaluator,
  choose: (count: number) => number,
): ReturnType<typeof initialStates> {
  const choices = new Choices();
  choices.among = (list) => {
    const items = list();
    return items[choose(items.length)];
  };
  const filters = earlyFilters(evaluator.universe.model, true);
  const result = attempt(() => buildInitialState(evaluator, choices, filters, new RejectionTracker()));
  if ("failure" in result) return { states: [], failures: [result.failure] };
  return { states: result.value ? [result.value] : [], failures: [] };
}

function enumerate(
  evaluator: Evaluator,
  testsMembers: boolean,
  onProgress: ((count: number) => void) | undefined,
): ReturnType<typeof initialStates> {
  const states: State[] = [];
  const rejections = new RejectionTracker();
  const failures: Failure[] = [];
  const filters = earlyFilters(evaluator.universe.model, testsMembers);
  let tried = 0;
  forEachBranch((choices) => {
    if (++tried % progressInterval === 0) onProgress?.(states.length);
    try {
      const state = buildInitialState(evaluator, choices, filters, rejections);
      if (state) states.push(state);
    } catch (problem) {
      if (!(problem instanceof ModelFailure)) throw problem;
      failures.push(problem.failure);
    }
  });
  if (states.length > 0 || failures.length > 0) return { states, failures };
  // A test by member can reject a candidate ahead of an earlier condition, and would then take the blame for it.
  if ([...filters.values()].flat().some(({ index, byMember }) => byMember && index > 0))
    return enumerate(evaluator, false, onProgress);
  return { states, failures: [rejections.failure()] };
}

/** A conjunct of an `initially` condition, which can reject a candidate before all variables have a value. */
interface Filter {
  /** The index of the condition in `model.initially`. */
  readonly index: number;
  readonly conjunct: Expr;
  /** Present if its last variable is a field, and it can be tested after each member has a value. */
  readonly byMember: { readonly members: readonly string[]; readonly binders: ReadonlySet<Binder> } | undefined;
}

/** For each position in the initialization order, the filters that read only the variables before it. */
function earlyFilters(model: Model, testsMembers: boolean): ReadonlyMap<number, readonly Filter[]> {
  const { initially, initializationOrder } = model;
  const filters = new Map<number, readonly Filter[]>();
  let canFailSoFar = false;
  for (const [index, formula] of initially.entries())
    for (const conjunct of conjunctsOf(formula)) {
      canFailSoFar ||= canFail(conjunct);
      const parts = allCodeIn(conjunct);
      // These read variables that the formula does not name.
      if (parts.some(({ kind }) => ["enabled", "urgent", "sent"].includes(kind))) continue;
      const read = new Set(parts.flatMap((part) => (part.kind === "read" ? part.variable : [])));
      const position = initializationOrder.findLastIndex((variable) => read.has(variable)) + 1;
      const last = initializationOrder[position - 1];
      // A complete state is tested against all conditions in order, so an error in an earlier one counts.
      const mayHideError = canFailSoFar && position === initializationOrder.length;
      const byMember = testsMembers && last && !mayHideError ? memberBindersOf(conjunct, last) : undefined;
      filters.set(position, [...(filters.get(position) ?? []), { index, conjunct, byMember }]);
    }
  return filters;
}

/**
 * Returns the universal binders through which a conjunct reads a field, if it reads the field in no other way. The
 * conjunct is then false as soon as it is false with those binders restricted to the members that have a value. For
 * `forall a, b in Server: a.x = b.x`, the values of n servers take about n·k² candidates instead of kⁿ.
 *
 * Rejecting early must hide no error. So the conjunct cannot fail, and all members have the same initializer.
 */
function memberBindersOf(conjunct: Expr, field: Variable): Filter["byMember"] {
  const { process, initial } = field;
  if (!process || initial.mode === "value" || canFail(conjunct)) return undefined;
  if (allCodeIn(initial.value).some(({ kind }) => kind === "self")) return undefined;
  const universal = universalBindersOf(conjunct).filter(({ domain }) => domain.kind === "domain");
  const binders = new Set<Binder>();
  for (const part of allCodeIn(conjunct)) {
    if (part.kind !== "read" || part.variable !== field) continue;
    const { owner } = part;
    const binder = universal.find(({ local }) => owner?.kind === "local" && owner.local.id === local.id);
    if (!binder) return undefined;
    binders.add(binder);
  }
  return { members: process.members, binders };
}

/** Returns the binders of the `forall`s that are nested in a formula only within other `forall`s and conjunctions. */
const universalBindersOf = (formula: Expr): readonly Binder[] =>
  conjunctsOf(formula).flatMap((part) =>
    part.kind === "quantifier" && part.quantifier === "forall"
      ? [...part.binders, ...universalBindersOf(part.body)]
      : [],
  );

/** Whether a filter is false already when only the members up to `self` have a value of its last variable. */
function rejectsUpTo(self: string, filter: Filter, evaluator: Evaluator, branch: Branch): boolean {
  if (!filter.byMember) return false;
  const { members, binders } = filter.byMember;
  if (self === members.at(-1)) return false;
  const done = members.slice(0, members.indexOf(self) + 1);
  const candidates = (binder: Binder) => (binders.has(binder) ? done : undefined);
  return rejects(filter, new Scope({ ...evaluator, candidates }, branch, {}));
}

/** Whether a filter is false. An error in it counts only in the complete state, where earlier conjuncts may guard it. */
function rejects({ conjunct }: Filter, scope: Scope): boolean {
  try {
    return !holds(conjunct, scope);
  } catch (problem) {
    if (problem instanceof ModelFailure) return false;
    throw problem;
  }
}

/** Tracks why a model has no initial state, by recording the furthest condition that rejected a candidate. */
class RejectionTracker {
  #position = -1;
  #span: Span | undefined;
  #message = "";
  /** The index of the last `initially` condition that rejected any candidate, and of the one recorded in `#span`. */
  #lastCondition = -1;
  #condition: number | undefined;

  /**
   * Records a rejection. Conditions are checked in a fixed order, so if no candidate passes, the furthest one rejected
   * all that reached it.
   */
  record(position: number, span: Span, message: string, condition?: number): void {
    if (position <= this.#position) return;
    this.#condition = condition;
    this.#position = position;
    this.#span = span;
    this.#message = message;
  }

  recordCondition(position: number, { initially }: Model, index: number): void {
    this.#lastCondition = Math.max(this.#lastCondition, index);
    // The conditions of a position are checked in order, and before its variable.
    const rank = position - 1 + (index + 1) / (initially.length + 1);
    if (rank <= this.#position) return;
    const { span } = initially[index]!;
    this.record(
      rank,
      span,
      `the model has no initial state: no state satisfies \`initially ${spanText(span).replace(/\s*\n\s*/g, " ")}\``,
      index,
    );
  }

  failure(): Failure {
    assert(this.#span, "a model without initial states must have a recorded reason");
    const index = this.#condition ?? Number.NaN;
    const others = this.#lastCondition > index ? "the other conditions" : index > 0 ? "the conditions before it" : "";
    const message = others === "" ? this.#message : `${this.#message} together with ${others}`;
    return { kind: "error", rule: "no-initial-state", message, span: this.#span, values: [] };
  }
}

/**
 * Builds one initial state. Each variable's initializer sees the variables before it. Undefined if the candidate is
 * rejected.
 */
function buildInitialState(
  evaluator: Evaluator,
  choices: Choices,
  filters: ReadonlyMap<number, readonly Filter[]>,
  rejections: RejectionTracker,
): State | undefined {
  const { universe } = evaluator;
  const { model } = universe;
  const empty = { slots: new Array<Value>(universe.slotCount), networks: model.networks.map(() => []) };
  const branch = new Branch(empty, choices);
  for (const [position, variable] of model.initializationOrder.entries()) {
    const failed = filters.get(position)?.find((filter) => rejects(filter, new Scope(evaluator, branch, {})));
    if (failed) {
      rejections.recordCondition(position, model, failed.index);
      return undefined;
    }
    for (const self of variable.process?.members ?? [undefined]) {
      const value = initialValue(variable, new Scope(evaluator, branch, { self }), choices);
      if (value === undefined) {
        const { span } = variable.initial.value;
        rejections.record(position, span, `\`${variable.name}\` has no initial value, because this set is empty`);
        return undefined;
      }
      branch.slots[universe.slot(variable, self)] = value;
      // Choices that repeat those of the previous run have passed this test.
      if (!self || !choices.fresh) continue;
      const early = filters.get(position + 1)?.find((filter) => rejectsUpTo(self, filter, evaluator, branch));
      if (early) {
        rejections.recordCondition(position + 1, model, early.index);
        return undefined;
      }
    }
  }
  const state = new StoredState(universe, branch.slots, branch.networks);
  const scope = new Scope(evaluator, state, { memo: new Map() });
  const refusing = model.initially.findIndex((formula) => !holds(formula, scope));
  if (refusing < 0) return state;
  rejections.recordCondition(model.initializationOrder.length, model, refusing);
  return undefined;
}

function initialValue(variable: Variable, scope: Scope, choices: Choices): Value | undefined {
  const { name, type, initial } = variable;
  const { mode, value: expr } = initial;
  if (mode === "value") return onceIfConstant(variable, scope, () => [storedValue(expr, name, scope)])[0];
  const item = choices.among(() => onceIfConstant(variable, scope, () => itemsOf(expr, scope)));
  const isOwnType = expr.kind === "domain" && expr.of === type;
  if (item === undefined || isOwnType) return item;
  requireFit(item, { kind: "checked", operand: expr, type, span: expr.span }, name, scope);
  return item;
}

/** The values of each initializer by member, or false if it reads the state. */
const constants = new WeakMap<Evaluator, Map<Variable, Map<string | undefined, readonly Value[]> | false>>();

/** Evaluates an initializer that reads no state once for all candidates, unless an observer must see it each time. */
function onceIfConstant(
  variable: Variable,
  { evaluator, self }: Scope,
  compute: () => readonly Value[],
): readonly Value[] {
  if (evaluator.observer) return compute();
  const known = cached(constants, evaluator, () => new Map());
  const byMember = cached(known, variable, () => !readsState(variable.initial.value) && new Map());
  return byMember ? cached(byMember, self, compute) : compute();
}
