/**
 * Takes the steps of a model with the choices (parameters and `pick`s) that follow from what the code did, instead of
 * enumerating their domains. `conform`, `compare` and `explore` all take their steps here. The solver only proposes
 * values; the interpreter takes every step, so a wrong proposal cannot make wrong code pass.
 *
 * Trying only the observed numbers would miss `total + amount`, and could not show that no value fits. An operation
 * that is not linear falls back to enumeration. A solution beyond a domain raises the parameters that size it, and the
 * search restarts: widening only the storage would make `forall t in Time` skip the real values. A lower end, such as
 * the 0 of `0..Max`, is a rule, since widening it would accept a negative balance.
 */

import { linePlace, type Span } from "../../base/source/index.ts";
import { cached } from "../../base/support/index.ts";
import {
  type Attempt,
  ChoiceSolver,
  type Failure,
  type Machine,
  newIntegersOf,
  type Observation,
  type ObservedStep,
  type Observer,
  type Refusal,
  type Slot,
  type SolvedChoices,
  type State,
  type StepFilter,
  Unsupported,
} from "../../checker/interpreter/index.ts";
import {
  type Action,
  type Binder,
  cardinality,
  type End,
  type Expr,
  type Local,
  type Model,
  type Type,
  type Variable,
} from "../../language/ir/index.ts";
import { Candidates, rangeErrorsOf, withinDomains } from "./candidates.ts";
import { choicesOf, isLarge, isSolvable, maxUnsolved, sizeOf } from "./choice-domains.ts";
import { ChoiceHistory } from "./choice-history.ts";
import { type InitialAction, initialActionOf } from "./initial-choices.ts";
import { continuationsOf } from "./later-steps.ts";
import { observedIds } from "./observed-ids.ts";

/** What earlier searches of the same run have found out about the choices that were not observed. */
export class ChoiceHints {
  /** The values to try, by `nameOf` the choice. */
  readonly values = new Map<string, Set<number>>();
  /** Set once solving has failed. From then on, every domain that is small enough is enumerated. */
  enumerates = false;
  /** Whether intermediate steps are solved even if their domains are small, which is slower than enumerating them. */
  solvesAll = false;
  /** Set before a rejection, so that a run that conforms does not pay for it. See `historyKey`. */
  separatesHistories = false;

  /** Whether a range error was reported for every integer that a step so far may have needed beyond an open domain. */
  reportsAllLimits = true;
  /**
   * The actions whose unobserved steps, as in a gap, need no solver. Their domains are small, so it would propose every
   * value, and it has already shown that they can go beyond them.
   */
  readonly enumerable = new Set<Action>();

  /** The number of runs before this one. Several runs may share a machine and its initial states. */
  run = 0;

  /** Starts another run. */
  clear(): void {
    this.run += 1;
    if (this.values.size > 0) this.values.clear();
    if (this.enumerable.size > 0) this.enumerable.clear();
    this.reportsAllLimits = true;
    this.enumerates = false;
    this.separatesHistories = false;
  }
}

interface ChoiceOptions {
  /** The choices whose domains end only because the model is small. */
  readonly open: SolvedChoices;
  /** Whether a bounding parameter sets the upper end of the domain of an initial value. */
  readonly isBounded?: (domain: Expr) => boolean;
  /** Whether a step may choose beyond such a domain. Otherwise it fails with a range error, which raises a bound. */
  readonly isWidened?: boolean;
  /** Without hints, the search cannot be repeated, so a choice is never represented by a sample of its values. */
  readonly hints?: ChoiceHints;
}

/** A model for following real runs. Without `choices`, no domain is open. */
export interface OpenModel extends Model {
  readonly choices?: ChoiceOptions;
  /** The parameters that make a domain open if they set its limit. */
  readonly bounding?: ReadonlySet<string> | undefined;
  /** Set if the user has said what may grow: whether a limit of a type is the same at every size. */
  readonly isRule?: ((type: Type, end: End) => boolean) | undefined;
  /** Set if types grow for as long as a match needs it: the type that a variable had before. */
  readonly firstTypeOf?: (variable: Variable) => Type;
}

/** Why a rejection is not certain: the search must be repeated, perhaps with a larger bound, or cannot decide. */
export type Doubt =
  | { readonly kind: "retry"; readonly span: Span; readonly failure?: Failure | undefined }
  | { readonly kind: "unknown"; readonly reason: string };

/** The number of values up to which a choice is enumerated: once it is solved, and if solving fails. */
const [maxUndetermined, maxEnumerated] = [16, 2 ** 16];
const maxHints = 256;

class ObservedChoices {
  readonly #machine: Machine;
  readonly #options: ChoiceOptions;
  readonly #hints: ChoiceHints;
  readonly #history: ChoiceHistory;
  readonly #initial: InitialAction | undefined;
  readonly #open: Map<Local, NonNullable<ReturnType<SolvedChoices["get"]>>>;
  /** A caller may also take an altered copy of an action, to explain a rejection. That is not recorded. */
  readonly #actions: ReadonlySet<Action>;
  readonly #binders = new WeakMap<Action, readonly Binder[]>();
  readonly #observer: Observer | undefined;
  #cachedSolver: ChoiceSolver | undefined;

  constructor(machine: Machine, observer: Observer | undefined) {
    const options: ChoiceOptions = (machine.model as OpenModel).choices ?? { open: new Map() };
    this.#observer = observer;
    this.#machine = machine;
    this.#options = options;
    this.#hints = options.hints ?? new ChoiceHints();
    this.#history = new ChoiceHistory(machine, this.#hints);
    const isOpen = (domain: Expr): boolean => options.isBounded?.(domain) ?? false;
    const chosen = machine.model.variables.filter(
      ({ initial: { mode, value } }) =>
        options.hints &&
        mode !== "value" &&
        isSolvable(value) &&
        (isOpen(value) || ("item" in value.type && cardinality(value.type.item) > maxUnsolved)),
    );
    this.#initial = initialActionOf(machine, chosen);
    this.#open = new Map(options.open);
    for (const [local, domain] of this.#initial?.domains ?? [])
      if (isOpen(domain)) this.#open.set(local, (_, end) => end === "high");
    this.#actions = new Set([...machine.model.actions, ...(this.#initial ? [this.#initial.action] : [])]);
  }

  /** See `ChoiceHints`. */
  get reportsAllLimits(): boolean {
    return this.#hints.reportsAllLimits;
  }

  /** Like `Machine.initialStates`, but may omit states that disagree with the targets. */
  initialStates(targets: Observation["targets"] = []): ReturnType<Machine["initialStates"]> {
    if (!this.#initial) return this.#machine.initialStates();
    const { action, before } = this.#initial;
    const attempts = before.map((state) => this.take(state, { action, observe: () => ({ extent: "whole", targets }) }));
    const states = attempts.flatMap(({ steps }) => steps.map(({ target }) => target));
    const failures = attempts.flatMap(({ refusals }) => refusals.flatMap(({ failure }) => failure ?? []));
    return states.length + failures.length === 0 && targets.length > 0 ? this.initialStates() : { states, failures };
  }

  /**
   * Like `Machine.take`, but may omit steps that disagree with the observation. `observe` is called only if needed.
   * If the steps are not known, a refusal says so, with a failure that satisfies `isEvaluatorLimit`.
   */
  take(state: State, filter: StepFilter): Attempt {
    const binders = this.#bindersOf(filter.action);
    const { hints, isWidened } = this.#options;
    const hasNoUse = (binders.length === 0 && !this.#history.has(state)) || (!hints && !filter.observe);
    if (filter.candidates) return this.#machine.take(state, filter);
    if (hasNoUse) return this.#takeWithIds(state, filter);
    const missing = binders.filter(
      (one) => !(filter.parameters?.has(one.local.name) && filter.action.parameters.includes(one)),
    );
    const plain = missing.length === 0 ? this.#machine.take(state, filter) : undefined;
    // A given parameter that is outside its domain leaves no instance to refuse.
    const isOutside = binders.length > 0 && plain?.refusals.some(({ span }) => span === filter.action.span);
    if (plain && !isOutside && !this.#history.has(state)) return plain;
    const step = { state, filter, observation: filter.observe?.() };
    if (isWidened)
      return isCheaperToEnumerate(step, missing) ? this.#machine.take(state, filter) : this.#takeWidened(step, binders);
    const isIntermediate = step.observation?.extent === "intermediate";
    this.#hints.reportsAllLimits &&= step.observation?.extent === "whole";
    const isEnumerated =
      isIntermediate && !hints?.solvesAll
        ? !missing.some(isLarge) && !this.#isOutgrown(step, missing)
        : plain && !isOutside;
    const isUnobserved = !step.observation && !filter.parameters;
    const isKnownPartial = isUnobserved && this.#hints.enumerable.has(filter.action);
    const { attempt, isPartial } =
      isEnumerated || isKnownPartial
        ? { attempt: plain ?? this.#machine.take(state, filter), isPartial: isKnownPartial }
        : this.#takeSolved(step, missing);
    if (isUnobserved && isPartial && missing.every((one) => sizeOf(one) <= maxUndetermined))
      this.#hints.enumerable.add(filter.action);
    if (hints && this.#actions.has(filter.action)) this.#history.record(step, attempt.steps, isPartial);
    return attempt;
  }

  /**
   * Decides whether other values of unobserved choices would allow a step that failed at one of these states, or
   * on the way there. Returns undefined if none would.
   */
  reconsider(states: readonly State[]): Doubt | undefined {
    let undecided: Action | undefined;
    for (const { steps, unknown } of this.#history.deadEnds(states))
      for (const { made, constraints, isComplete } of this.#solver.solutions(steps, unknown)) {
        undecided ??= steps[0]!.filter.action;
        const witness =
          isComplete && ifSupported(() => withinDomains(made, constraints)?.witness() ?? constraints.witness());
        if (!witness) continue;
        let isNew = false;
        for (const { binder, integers } of made) {
          const hints = cached(this.#hints.values, nameOf(binder), () => new Set<number>());
          for (const { term } of integers)
            if (hints.size < maxHints && hints.size < hints.add(witness.resolve(term) as number).size) isNew = true;
        }
        const [failure] = rangeErrorsOf(made, witness);
        if (isNew || failure) return { kind: "retry", span: undecided.span, failure };
      }
    if (!undecided) {
      const [, other] = this.#history.actions;
      if (!other || this.#hints.separatesHistories) return undefined;
      this.#hints.separatesHistories = true;
      return { kind: "retry", span: other.span };
    }
    if (this.#hints.enumerates) return { kind: "unknown", reason: unsolvedText(this.#bindersOf(undecided)[0]) };
    this.#hints.enumerates = true;
    return { kind: "retry", span: undecided.span };
  }

  /** Whether the step may be possible if the integers in the `unknown` slots have other values. */
  mayTake(step: ObservedStep, unknown: readonly Slot[]): boolean {
    return !this.#solver.solutions([step], unknown).next().done;
  }

  /** The choices of an action that are open or large. */
  #bindersOf(action: Action): readonly Binder[] {
    return cached(this.#binders, action, () =>
      choicesOf(action).filter((one) => this.#open.has(one.local) || isLarge(one)),
    );
  }

  /** The slots of a state for which only a sample of the possible values was tried. */
  sampledIn(state: State): readonly Slot[] {
    return this.#history.sampledIn(state);
  }

  /** See `ChoiceHistory.of`. Undefined if nothing in the state was sampled. */
  historyOf(state: State): ReturnType<ChoiceHistory["of"]> {
    return this.#history.of(state);
  }

  historyKey(state: State): string {
    return this.#hints.separatesHistories ? `${this.#history.of(state)?.actions}/` : "";
  }

  get #solver(): ChoiceSolver {
    this.#cachedSolver ??= new ChoiceSolver(
      this.#machine.model,
      new Map(
        [...this.#actions]
          .flatMap((one) => this.#bindersOf(one))
          .map(({ local }) => [local, this.#open.get(local) ?? (() => false)]),
      ),
      this.#observer,
    );
    return this.#cachedSolver;
  }

  #takeSolved(step: ObservedStep, missing: readonly Binder[]): { attempt: Attempt; isPartial: boolean } {
    const { state, filter, observation } = step;
    const candidates = this.#candidatesFor(step);
    candidates.isUnsolved ||= candidates.isPartial && !this.#options.hints;
    this.#hints.reportsAllLimits &&= !candidates.isUnsolved;
    const combinations = missing.reduce((product, one) => product * sizeOf(one), 1);
    const enumerates = candidates.isUnsolved && combinations <= maxEnumerated;
    const attempt = enumerates ? this.#machine.take(state, filter) : this.#takeWith(step, missing, candidates);
    // Steps that are not observed at all could raise a bound without end.
    const failures = observation ? [...candidates.failures] : [];
    if (candidates.isUnsolved && missing.length > 0)
      failures.push(...this.#unsolvedFailures(step, missing, enumerates));
    const label = { action: filter.action, self: filter.self, parameters: [], picks: [], forged: false };
    const limits = failures.map(
      (failure): Refusal => ({ label, reason: failure.message, span: failure.span, values: [], failure }),
    );
    const isUnexplained =
      filter.explained && attempt.steps.length === 0 && !attempt.refusals.some((one) => one.failure);
    const shown = isUnexplained ? this.#nearMisses(step, missing) : attempt;
    // Once an enumerated value explains the step, the others need no room.
    if (enumerates && observation?.extent === "whole" && observation.accepts && attempt.steps.some(observation.accepts))
      return { attempt: withoutRangeErrors(attempt), isPartial: candidates.isPartial };
    return { attempt: { ...shown, refusals: [...limits, ...shown.refusals] }, isPartial: candidates.isPartial };
  }

  /** If the declared domains were enumerated, only the observed values beyond them remain to be tried. */
  #unsolvedFailures(step: ObservedStep, missing: readonly Binder[], isEnumerated: boolean): readonly Failure[] {
    const { span } = missing[0]!.domain;
    if (!isEnumerated)
      return [
        { kind: "error", rule: "capacity", cause: "enumeration", message: unsolvedText(missing[0]), span, values: [] },
      ];
    const largest = newIntegersOf(step).reduce((most, value) => Math.max(most, value), -Infinity);
    return missing.flatMap(({ local, domain }): readonly Failure[] => {
      const exceeded = domain.kind === "domain" ? domain.of : local.type;
      if (exceeded.kind !== "int" || largest <= exceeded.high || !this.#open.has(local)) return [];
      const message = `${local.name} = ${largest} is outside ${exceeded.low}..${exceeded.high}`;
      return [
        { kind: "error", rule: "range", message, span: domain.span, values: [], exceeded, excessiveValue: largest },
      ];
    });
  }

  #candidatesFor(step: ObservedStep): Candidates {
    const isIntermediate = step.observation?.extent === "intermediate";
    let observed: readonly number[] | undefined;
    const limit = this.#hints.enumerates ? maxEnumerated : isIntermediate ? maxUnsolved : maxUndetermined;
    const candidates = new Candidates(limit, (binder) => {
      observed ??= newIntegersOf(step).slice(0, maxHints);
      return [...observed, ...(this.#hints.values.get(nameOf(binder)) ?? [])];
    });
    const isSolved = ifSupported(() => {
      for (const solution of this.#solver.solutions([step])) {
        if (isIntermediate) candidates.addIntermediate(solution, step.observation?.isLate ?? false);
        else candidates.addSolution(solution);
      }
      for (const steps of candidates.dependsOnLaterSteps ? continuationsOf(step, this.#machine.model.actions) : [])
        for (const solution of this.#solver.solutions(steps)) candidates.addContinued(solution);
      return true;
    });
    candidates.isUnsolved ||= !isSolved;
    return candidates;
  }

  /** Whether a target may need a larger bound. Solving finds that bound at once, whereas enumeration keeps doubling it. */
  #isOutgrown({ state, observation }: ObservedStep, missing: readonly Binder[]): boolean {
    return observation!.targets.some(({ variable, owner, value }) => {
      const jump = typeof value === "number" ? Math.abs(value - (state.get(variable, owner) as number)) : 0;
      return (
        missing.some((one) => jump > sizeOf(one)) ||
        this.#machine.rangeError(variable.type, value, variable.name, variable.span)
      );
    });
  }

  /** A refusal is explained with all ids, so that a repeated id is not mistaken for a lack of fresh ones. */
  #takeWithIds(state: State, filter: StepFilter): Attempt {
    const candidates = observedIds(state, filter);
    const attempt = candidates && this.#machine.take(state, { ...filter, candidates });
    return attempt && attempt.steps.length > 0 ? attempt : this.#machine.take(state, filter);
  }

  #takeWith({ state, filter }: ObservedStep, binders: readonly Binder[], candidates: Pick<Candidates, "of">): Attempt {
    return this.#machine.take(state, {
      ...filter,
      candidates: (binder, domain) =>
        binders.some(({ local }) => local === binder.local)
          ? candidates.of(binder).toArray().filter(domain.has).sort(this.#machine.compare)
          : undefined,
    });
  }

  /** Tries the solved values in addition to the domains that can be enumerated. */
  #takeWidened(step: ObservedStep, binders: readonly Binder[]): Attempt {
    const observation = step.observation && { ...step.observation, extent: "intermediate" as const };
    const candidates = this.#candidatesFor({ ...step, observation });
    return this.#machine.take(step.state, {
      ...step.filter,
      candidates: (binder, domain) => {
        if (!binders.some(({ local }) => local === binder.local)) return undefined;
        const isOpen = (end: "low" | "high") => this.#open.get(binder.local)?.(binder.local.type, end) ?? false;
        const solved = candidates.of(binder).filter((value) => domain.hasBeyond(value, isOpen));
        const limit = candidates.isUnsolved ? maxEnumerated : maxUnsolved;
        const isListed = candidates.isUnsolved || candidates.hasSamples || !observation?.isLate;
        const listed = isListed && sizeOf(binder) <= limit ? domain.items() : [];
        return solved.union(listed).toArray().sort(this.#machine.compare);
      },
    });
  }

  /** Tries the values that the observation suggests if the guard is ignored, to show why they are refused. */
  #nearMisses(step: ObservedStep, missing: readonly Binder[]): Attempt {
    const observation = step.observation && { ...step.observation, extent: "intermediate" as const };
    const unguarded = { ...step.filter, action: { ...step.filter.action, guard: undefined } };
    const suggested = new Candidates(maxUndetermined, () => []);
    ifSupported(() => {
      for (const one of this.#solver.solutions([{ ...step, filter: unguarded, observation }]))
        suggested.addSuggested(one);
    });
    const attempts = [this.#takeWith(step, missing, suggested)].filter(
      ({ steps, refusals }) => steps.length > 0 || refusals.some(({ formula }) => formula),
    );
    if (attempts.length === 0 && !missing.some(isLarge)) attempts.push(this.#machine.take(step.state, step.filter));
    for (const filter of attempts.length === 0 ? [step.filter, unguarded] : [])
      if (!attempts[0]?.steps.length)
        attempts[0] = this.#takeWith(step, missing, this.#candidatesFor({ ...step, filter, observation: undefined }));
    // These values are not the code's, so they must not raise a bound.
    return withoutRangeErrors(attempts[0]!);
  }
}

/** A machine whose `take` is that of `choices`. */
export interface ObservingMachine extends Machine {
  readonly choices: ObservedChoices;
}

/**
 * A prefix for `Machine.key` that keeps equal states apart if different actions computed their sampled values. After
 * `n := 2 * c` and `n := c`, the sample `n = 0` stands for different values, and `reconsider` must see both.
 */
export function historyKey(machine: Machine, state: State): string {
  return (machine as Partial<ObservingMachine>).choices?.historyKey(state) ?? "";
}

export function withObservedChoices(machine: Machine, observer?: Observer): ObservingMachine {
  const choices = new ObservedChoices(machine, observer);
  return {
    ...machine,
    choices,
    initialStates: () => choices.initialStates(),
    take: (state, filter) => choices.take(state, filter),
  };
}

/**
 * The solver runs an action for each combination of the parameters that it cannot solve, such as a client, a key and a
 * value, and each run is much slower than a plain step. With many combinations, it is used only if an observed integer
 * may lie beyond one of the `missing` choices.
 */
function isCheaperToEnumerate(step: ObservedStep, missing: readonly Binder[]): boolean {
  const { action, parameters } = step.filter;
  const others = action.parameters.filter((one) => !missing.includes(one) && !parameters?.has(one.local.name));
  const combinations = others.reduce((product, one) => product * sizeOf(one), 1);
  if (combinations <= maxUndetermined || missing.length === 0 || missing.some(isLarge)) return false;
  return newIntegersOf(step).every((value) => value >= 0 && missing.every((one) => value < sizeOf(one)));
}

const withoutRangeErrors = (attempt: Attempt): Attempt => ({
  ...attempt,
  refusals: attempt.refusals.filter(({ failure }) => !failure?.exceeded),
});

/** Returns undefined if the solver's numbers become too large. */
function ifSupported<Result>(solve: () => Result): Result | undefined {
  try {
    return solve();
  } catch (problem) {
    if (problem instanceof Unsupported) return undefined;
    throw problem;
  }
}

const nameOf = ({ local, domain: { span } }: Binder): string => `\`${local.name}\` (${linePlace(span)})`;

const unsolvedText = (binder: Binder | undefined): string =>
  `${binder ? `the choice of ${nameOf(binder)}` : "an earlier choice"} has too many values to try, and does not follow from the observed values; log or show the chosen value`;
