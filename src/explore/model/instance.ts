/**
 * Follows the projections of one instance of a model. The variables that `as` leaves out are unknown, so an instance is a
 * set of model states that fit the run so far. Nothing here depends on the key, so keys with the same values share the work.
 *
 * The nearest states that fit usually explain the rest of the run too. Only if they do not, the exploration starts again
 * and looks for all of them.
 */

import { Interner, type Pausable } from "../../base/row-search/index.ts";
import type { State } from "../../checker/interpreter/index.ts";
import { type FittedMachine, ModelLimit } from "../../traces/logs/index.ts";
import { historyKey, type TargetValue } from "../../traces/matching/index.ts";
import { type Change, ChangeSearch, violatedProperty } from "./change-search.ts";
import type { ModelCoverage } from "./coverage.ts";
import { hasValues, type Projection } from "./projections.ts";
import { changeText, propertyFailure, rejectionOf } from "./rejection.ts";
import type { ModelViolation } from "./results.ts";
import { isRuledOut } from "./ruled-out.ts";
import { anySteps, oneStep, type Rule } from "./rules.ts";

export interface Instance {
  readonly id: number;
  readonly states: readonly State[];
  /** Whether further states may fit that cannot be reached from these. */
  readonly isPartial: boolean;
  /** The values that all of the states have. */
  readonly values: readonly TargetValue[];
  /** Undefined after the key has been removed. */
  readonly projection: Projection | undefined;
}

/** A change of what `as` shows of one key. `before` is undefined for a key that is new after the start. */
export interface Transition {
  readonly before: Instance | "start" | undefined;
  readonly projection: Projection | undefined;
}

/** The nearest states do not explain a change, so the exploration must start again with `findsAll`. */
export class NearestStatesFailed extends Error {}

/** The number of model states that are searched for one change, under one rule. */
const maxStatesPerChange = 20_000;
/** A first pass with this limit keeps a rule with many hidden steps from delaying a later rule that matches at once. */
const maxStatesInFirstPass = 200;

export class InstanceFollower {
  readonly #fitted: FittedMachine;
  readonly #rules: readonly Rule[];
  readonly #coverage: ModelCoverage | undefined;
  readonly #findsAll: boolean;
  readonly #instances = new Interner<Instance>();

  /**
   * `rules` are in order of preference. With `findsAll`, an instance has all states that fit, not only the nearest.
   * Without `coverage`, the follower only tries out some sizes, and does not take the time to explain a rejection.
   */
  constructor(fitted: FittedMachine, rules: readonly Rule[], coverage: ModelCoverage | undefined, findsAll: boolean) {
    this.#fitted = fitted;
    this.#rules = rules;
    this.#coverage = coverage;
    this.#findsAll = findsAll;
  }

  /** The instance after a step of the code. Without a projection, its key has disappeared. */
  *follow({ before, projection }: Transition, isKeyed: boolean): Pausable<Instance | "ended" | ModelViolation> {
    if (before === "start") return yield* this.#start(projection!, isKeyed);
    return projection ? yield* this.#change(before, projection) : yield* this.#remove(before!);
  }

  /** The instance before the first step of the code. Only a key, such as a seeded row, may be past its initial state. */
  *#start(projection: Projection, isKeyed: boolean): Pausable<Instance | ModelViolation> {
    const fitted = this.#fitted;
    const { values, text } = projection;
    const broken = fitted.brokenRule(values);
    if (broken !== undefined) return { kind: "model", message: broken };
    const initial = fitted.initialStates(values);
    let states = initial.filter((state) => hasValues(state, values));
    const { name, variables, networks } = fitted.machine.model;
    if (states.length === 0 && !isKeyed) return { kind: "model", message: `${name} has no initial state with ${text}` };
    if (states.length === 0) {
      fitted.checkSizes(values);
      this.#coverage?.seeded.add(text);
      if (!this.#isWhole(values)) return yield* this.#reach(initial, projection);
      const byVariable = variables.map((variable) =>
        (variable.process?.members ?? [undefined]).map(
          (owner) => values.find((one) => one.variable === variable && one.owner === owner)!.value,
        ),
      );
      states = [
        fitted.machine.stateWith(
          byVariable,
          Array.from(networks, () => []),
        ),
      ];
    }
    const valid = states.filter((state) => !violatedProperty(fitted, state));
    if (valid.length === 0) return propertyFailure(fitted, violatedProperty(fitted, states[0]!)!, text);
    return this.#instanceOf(valid, false, values, projection);
  }

  /** The instance after a change. Without `before`, the key is new, and the change starts in an initial state. */
  *#change(before: Instance | undefined, projection: Projection): Pausable<Instance | ModelViolation> {
    const targets = projection.values;
    const broken = this.#fitted.brokenRule(targets);
    if (broken !== undefined) return { kind: "model", message: broken };
    const wasShown = ({ variable, owner }: TargetValue) =>
      !before?.projection || before.values.some((one) => one.variable === variable && one.owner === owner);
    const starts = before?.states ?? this.#fitted.initialStates(targets);
    const change = { starts, targets, tracked: targets, showsMore: !targets.every(wasShown) };
    const isForbidden =
      before?.projection !== undefined &&
      !change.showsMore &&
      !this.#isWhole(targets) &&
      isRuledOut(this.#fitted, starts[0]!, change, this.#rules);
    // A short search still finds the states from which the rejection is explained.
    const searches = yield* this.#search(change, this.#rules, isForbidden ? maxStatesInFirstPass : maxStatesPerChange);
    const after = this.#accepted(before, change, searches, projection);
    if (after) return after;
    const text = changeText(this.#fitted, change, before?.projection, projection);
    if (isForbidden) this.#fitted.reconsider(starts, targets);
    else this.#confirmRejection(before, change, searches, text);
    return yield* this.#rejection(change, searches, text);
  }

  /**
   * The instance after its key has disappeared. That is a change back to the initial values, as when a lock is released.
   * Otherwise the instance must be in a terminal state, as when a finished job is deleted, and the result is `ended`.
   */
  *#remove(before: Instance): Pausable<Instance | "ended" | ModelViolation> {
    const fitted = this.#fitted;
    const { machine } = fitted;
    const { states: starts, values } = before;
    const initial = fitted.initialStates(values);
    const targets = values
      .map((one) => ({ ...one, value: initial[0]!.get(one.variable, one.owner) }))
      .filter((one) => initial.every((state) => hasValues(state, [one])));
    const change = { starts, targets, tracked: targets };
    const searches = targets.length > 0 ? yield* this.#search(change, this.#rules) : [];
    const after = this.#accepted(before, change, searches, undefined);
    // With several initial states, the key may come back in any of them.
    if (after) return targets.length === values.length ? after : "ended";
    const isEnd = (state: State) => machine.model.terminal.some((formula) => machine.value(formula, state) === true);
    const endings = yield* this.#search({ starts, targets: values, tracked: values, isEnd }, [oneStep]);
    if (endings.some(({ ends }) => ends.length > 0)) return "ended";
    const text = `from ${before.projection!.text} to its initial values`;
    this.#confirmRejection(before, change, [...searches, ...endings], text);
    const failure = yield* this.#rejection(change, searches, text);
    const rule = "A key may disappear only by returning to its initial values, or in a state that is `terminal`.";
    return { ...failure, message: `${failure.message}\n${rule}` };
  }

  *#rejection(change: Change, searches: readonly ChangeSearch[], text: string): Pausable<ModelViolation> {
    return this.#coverage ? yield* rejectionOf(this.#fitted, change, searches, text) : { kind: "model", message: text };
  }

  /** Finds values for the hidden variables of a seeded key, in the reachable states that fit its projection. */
  *#reach(starts: readonly State[], projection: Projection): Pausable<Instance | ModelViolation> {
    const fitted = this.#fitted;
    const { values, text } = projection;
    // A later visit to the same values may have other hidden values, so a search for all states never ends a path.
    const change = { starts, targets: values, tracked: [], showsMore: true, isEnd: () => !this.#findsAll };
    const limits = { maxStates: maxStatesPerChange, findsAll: this.#findsAll };
    const search = yield* new ChangeSearch(fitted, change, anySteps).run(limits);
    const states = search.states.filter((state) => hasValues(state, values) && !violatedProperty(fitted, state));
    if (states.length > 0) return this.#instanceOf(states, !this.#findsAll || !search.isExhausted, values, projection);
    this.#confirmRejection(undefined, change, [search], `to ${text}`);
    return { kind: "model", message: `${fitted.machine.model.name} has no valid, reachable state with ${text}` };
  }

  /** Searches under each rule in turn. It stops at the first that explains the change, unless all states are needed. */
  *#search(change: Change, rules: readonly Rule[], limit = maxStatesPerChange): Pausable<readonly ChangeSearch[]> {
    const findsAll = this.#findsAll && !this.#isWhole(change.targets);
    const searches: ChangeSearch[] = [];
    for (const maxStates of findsAll ? [limit] : new Set([maxStatesInFirstPass, limit]))
      for (const [at, rule] of rules.entries()) {
        if (searches[at]?.isExhausted) continue;
        const search = yield* new ChangeSearch(this.#fitted, change, rule).run({ maxStates, findsAll });
        searches[at] = search;
        if (search.ends.length > 0 && !findsAll) return searches;
      }
    return searches;
  }

  #accepted(
    before: Instance | undefined,
    { targets }: Change,
    searches: readonly ChangeSearch[],
    projection: Projection | undefined,
  ): Instance | undefined {
    const preferred = searches.find(({ ends }) => ends.length > 0);
    if (!preferred) return undefined;
    this.#coverage?.addExplanation(preferred);
    const isExhausted = searches.length === this.#rules.length && searches.every((search) => search.isExhausted);
    const isPartial = !this.#isWhole(targets) && (before?.isPartial === true || !isExhausted);
    const states = searches.flatMap(({ ends }) => ends.map(({ state }) => state));
    return this.#instanceOf(states, isPartial, targets, projection);
  }

  /** Returns only if no larger search, and no larger bound of the model, could explain the change. */
  #confirmRejection(before: Instance | undefined, change: Change, searches: readonly ChangeSearch[], text: string) {
    const { targets } = change;
    const violatesInvariant = searches.some(({ violation }) => violation?.property.kind === "invariant");
    if (violatesInvariant && this.#isWhole(targets)) return;
    if (before?.isPartial && !this.#findsAll) throw new NearestStatesFailed();
    if (before?.isPartial || searches.some(({ isExhausted }) => !isExhausted))
      throw new ModelLimit(
        `no path ${text} was found within the budget of ${maxStatesPerChange.toLocaleString("en")} states of ${this.#fitted.machine.model.name}`,
      );
    this.#fitted.reconsider([...new Set(searches.flatMap(({ states }) => states))], targets);
  }

  #instanceOf(
    states: readonly State[],
    isPartial: boolean,
    values: readonly TargetValue[],
    projection: Projection | undefined,
  ): Instance {
    const { machine } = this.#fitted;
    const byKey = new Map(states.map((state) => [historyKey(machine, state) + machine.key(state), state]));
    const text = `${projection?.id} ${isPartial} ${[...byKey.keys()].sort().join("\n")}`;
    return this.#instances.intern(text, (id) => ({ id, states: [...byKey.values()], isPartial, values, projection }));
  }

  /** Whether the values are a whole state of the model, so that no other state can fit. */
  #isWhole(values: readonly TargetValue[]): boolean {
    const { variables, messages } = this.#fitted.machine.model;
    return (
      messages.length === 0 &&
      values.length === variables.reduce((sum, { process }) => sum + (process?.members.length ?? 1), 0)
    );
  }
}
