/**
 * Searches a model with stubborn sets. The first search decides the properties, deadlocks and model errors. An early
 * delivery can hide an overflow from it, so each capacity at risk gets one more search.
 *
 * Watching all capacities at once would link all processes of a ring. These rules, with the conditions in
 * `stubborn-sets.ts`, keep the reduction sound:
 * - A set needs a step to a state that is not yet expanded (the cycle proviso). A state that puts off every step
 *   towards a violation then has a successor that is as near to it and is expanded later, and such a chain must end.
 * - If a step of the set could make a part of an invariant true, the set needs the steps that could make it false. With
 *   `x ≤ y`, taking `y += 1` first could hide the violation that `x += 1` causes. For `reachable`, true and false
 *   change places.
 * - No step of a set leaves the constraints. Its target is not expanded, so the steps that were put off would be lost.
 * - All steps that can change a part of a step invariant, a refinement or a constraint depend on each other, so each is
 *   judged on the same values as in the full search.
 * - An antecedent that has not been true counts like an invariant, or the reduction could add a vacuity warning.
 *
 * Temporal properties are not reduced, because fairness needs the whole graph.
 */
import { Cancelled, cached } from "../../base/support/index.ts";
import { canFail, coverageMarksOf, type Expr, type Model } from "../../language/ir/index.ts";
import { recordMarks } from "../counterexample/index.ts";
import {
  type asSearchable,
  createMachine,
  type Expansion,
  type Failure,
  type Label,
  type Machine,
  type State,
  type Step,
} from "../interpreter/index.ts";
import { addCutCounts, type Outcome, type SearchOptions, type SearchStatistics, search } from "../search/index.ts";
import { Budget, GaveUp } from "./budget.ts";
import { Constants } from "./constants.ts";
import { Dependencies, type Goal } from "./dependencies.ts";
import { unsupportedConstruct } from "./groups.ts";
import { OverflowRisks } from "./overflow-risks.ts";
import { ReadTracker } from "./read-tracker.ts";
import { type Rules, StubbornSets } from "./stubborn-sets.ts";

type Searchable = ReturnType<typeof asSearchable>;

export interface ReducedOptions
  extends Pick<SearchOptions, "continueAfterViolation" | "deadlock" | "watch" | "onPause"> {
  /** Returns the initial states, if the caller has computed them already. */
  readonly initial?: Searchable["initial"];
  /** Adds what the caller counts, such as the steps that each bound cuts. */
  readonly counting?: (searchable: Searchable) => Searchable;
  /** The most work (see `Budget`) for a search that has so far taken this share of the enabled steps, and has `queued` states to expand. */
  readonly work: (share: number, queued?: number) => number;
}

export interface ReducedResult {
  /** Its statistics are the sums over all searches. Its traces need not be shortest ones. */
  readonly outcome: Outcome<State, Step, Label, Failure>;
  readonly marks: Uint8Array;
  readonly searches: number;
}

/** The least work that the expansion of a state costs. */
const workPerState = 200;
const noSteps: Expansion = { steps: [], failures: [], cuts: [], cut: 0, deadlocked: false };
const stopped = "the check was stopped first";

/** Returns the reason instead of a result if the reduction does not decide the model. */
export async function searchReduced(model: Model, options: ReducedOptions): Promise<ReducedResult | string> {
  const construct = unsupportedConstruct(model);
  if (construct) return `it does not support ${construct}`;
  try {
    return await options.watch.cancellable(() => new ReducedSearch(model, options)).run();
  } catch (error) {
    if (error instanceof GaveUp) return error.message;
    if (error instanceof Cancelled) return stopped;
    throw error;
  }
}

class ReducedSearch {
  readonly #options: ReducedOptions;
  readonly #machine: Machine;
  readonly #budget: Budget;
  readonly #searchable: Searchable;
  readonly #marks: Uint8Array;
  readonly #rules: Omit<Rules, "isOpen" | "watched">;
  readonly #keys = new WeakMap<State, string>();
  /** The `reachable` claims that are met. */
  readonly #met = new Set<number>();
  /** The marks of the antecedents of step invariants that some step would set, if it changed nothing that they read. */
  readonly #possibleMarks = new Set<number>();
  readonly #risks: OverflowRisks;
  /** The risks of missing that a network blocks a send. One that drops has none, since its senders read how full it is. */
  readonly #blockRisks: OverflowRisks;
  #enabledSteps = 0;
  #takenSteps = 0;

  constructor(model: Model, options: ReducedOptions) {
    const machine = createMachine(model);
    const budget = new Budget(options.work(1));
    const { searchable, seen } = recordMarks(machine, () => (budget.spent += 1));
    const initial = (options.initial ?? searchable.initial)();
    if (initial.states.length * workPerState > options.work(0))
      throw new GaveUp("the model has too many initial states");
    const [start, ...others] = initial.states;
    if (!start) throw new GaveUp("the model has no initial state");
    const analysis = { machine, budget, constants: new Constants(machine, [start, ...others], budget) };
    this.#options = options;
    this.#machine = machine;
    this.#budget = budget;
    this.#marks = seen;
    this.#searchable = {
      ...(options.counting?.(searchable) ?? searchable),
      initial: () => initial,
      key: (state) => cached(this.#keys, state, () => machine.key(state)),
    };
    const dependencies = new Dependencies(analysis, start);
    this.#rules = { ...analysis, dependencies, tracker: new ReadTracker(analysis) };
    const { key } = this.#searchable;
    this.#risks = new OverflowRisks(model, ["error", "bound"], dependencies, budget, key);
    // These must not make the attempt give up.
    this.#blockRisks = new OverflowRisks(model, ["block"], dependencies, new Budget(Number.POSITIVE_INFINITY), key);
  }

  async run(): Promise<ReducedResult> {
    const options = this.#options;
    let outcome = await search(this.#reduced(undefined), options);
    let searches = 1;
    for (const [pool] of this.#risks.pools) {
      this.#requireConclusive(outcome);
      if (outcome.kind === "violated" && outcome.violations[0].kind !== "unreached" && !options.continueAfterViolation)
        break;
      const next = await search(this.#reduced(pool), { ...options, only: [], deadlock: false });
      const statistics = sumOf(outcome.statistics, next.statistics);
      const properties = outcome.properties.map((one) => ({ ...one, verdict: "unknown" as const }));
      outcome = next.kind === "holds" ? { ...outcome, statistics } : { ...next, properties, statistics };
      searches += 1;
    }
    // Only the full search can tell whether a step that was put off sets such a mark.
    if (outcome.kind === "holds" && [...this.#possibleMarks].some((mark) => !this.#marks[mark]))
      throw new GaveUp("it cannot tell whether a step invariant is vacuous");
    this.#requireConclusive(outcome);
    if (outcome.kind === "holds") await this.#markBlockingNetworks();
    return { outcome, marks: this.#marks, searches };
  }

  /** Looks for a blocked send in each network that has shown none. These searches do not count in the statistics. */
  async #markBlockingNetworks(): Promise<void> {
    const { fullNetworks } = coverageMarksOf(this.#machine.model);
    for (const [pool, network] of this.#blockRisks.pools) {
      const mark = fullNetworks.get(network);
      if (mark === undefined || this.#marks[mark]) continue;
      const reduced = this.#reduced(pool);
      const expand = (state: State) => (this.#marks[mark] ? noSteps : reduced.expand(state));
      try {
        await search({ ...reduced, expand }, { ...this.#options, only: [], deadlock: false });
      } catch (error) {
        // The verdict does not depend on this.
        if (error instanceof GaveUp || error instanceof Cancelled) return;
        throw error;
      }
    }
  }

  #requireConclusive(outcome: ReducedResult["outcome"]): void {
    if (outcome.kind === "holds") return;
    if (outcome.kind === "inconclusive" || outcome.limit !== undefined) throw new GaveUp(stopped);
    // An error ends a path, and may come earlier in the reduced order.
    const hasError = outcome.violations.some(({ kind }) => kind === "error" || kind === "assertion");
    if (hasError && this.#options.continueAfterViolation)
      throw new GaveUp("it found a model error or a failed assertion, which can hide other violations");
  }

  /** Returns the state machine for one search. The search for an overflow of `watched` ignores the properties. */
  #reduced(watched: string | undefined): Searchable {
    const whole = this.#searchable;
    const isOpen = ({ claim, mark }: Goal) =>
      watched === undefined &&
      !(claim !== undefined && this.#met.has(claim)) &&
      !(mark !== undefined && this.#marks[mark]);
    const rules = { ...this.#rules, isOpen, watched };
    /** For each expanded state, the positions of the chosen steps. A trace is rebuilt from the same choices. */
    const choices = new Map<string, readonly number[]>();
    const queued = new Set<string>();
    const choose = (state: State, expansion: Expansion): readonly number[] => {
      if (watched === undefined) this.#checkAssumptions(state);
      // The cycle proviso: a chosen step leads to a state that is expanded later, so no step is put off for ever.
      const advances = ({ target }: Step) => whole.key(target) !== whole.key(state) && !choices.has(whole.key(target));
      // A state outside the constraints is not expanded, so the steps that were put off would never be taken there.
      const isInside = ({ target }: Step) => isTrue(whole.inside(target));
      const accepts = (steps: readonly Step[]) => steps.some(advances) && steps.every(isInside);
      const steps = new StubbornSets(rules, state, expansion).smallest(accepts);
      if (watched === undefined)
        for (const risks of [this.#risks, this.#blockRisks]) risks.add(state, expansion, steps, advances);
      for (const step of steps) if (advances(step) && isInside(step)) queued.add(whole.key(step.target));
      queued.delete(whole.key(state));
      this.#spend(whole.key(state), expansion.steps.length, steps.length, queued.size);
      const chosen = new Set(steps);
      return [...expansion.steps.keys()].filter((at) => chosen.has(expansion.steps[at]!));
    };
    return {
      ...whole,
      expand: (state) => {
        const expansion = whole.expand(state);
        const chosen = cached(choices, whole.key(state), () => choose(state, expansion));
        return { ...expansion, steps: chosen.map((at) => expansion.steps[at]!) };
      },
      property: (position, state, old) => {
        const result = whole.property(position, state, old);
        if (whole.properties[position]!.kind === "reachable" && "value" in result && result.value)
          this.#met.add(position);
        return result;
      },
    };
  }

  /** Gives up if a property behaves in `state` in a way that makes the order of invisible steps matter. */
  #checkAssumptions(state: State): void {
    for (const [position, { kind, formula, isStepClaim }] of this.#searchable.properties.entries()) {
      if (kind === "step invariant") {
        const stutters = (part: Expr) => isTrue(this.#machine.evaluate(part, state, state));
        for (const { property, formulas, mark } of coverageMarksOf(this.#machine.model).conditions)
          if (property === position && !this.#marks[mark] && formulas.some(stutters)) this.#possibleMarks.add(mark);
        if (!stutters(formula)) throw new GaveUp("a step invariant rejects a step that changes nothing that it reads");
      } else if (isStepClaim) {
        if (canFail(formula)) throw new GaveUp("a `reachable` claim about a step may have an error");
        if (isTrue(this.#machine.evaluate(formula, state, state)))
          throw new GaveUp("a `reachable` claim accepts a step that changes nothing that it reads");
      } else if (kind === "reachable" && canFail(formula) && "failure" in this.#machine.evaluate(formula, state))
        throw new GaveUp("a `reachable` claim has an error");
    }
  }

  /** Pays for the expansion of one state. */
  #spend(key: string, enabled: number, taken: number, queued: number): void {
    const budget = this.#budget;
    this.#enabledSteps += enabled;
    this.#takenSteps += taken;
    const share = this.#takenSteps / Math.max(1, this.#enabledSteps);
    budget.limit = this.#options.work(share, queued);
    budget.reason = share > 0.5 ? "too few steps are independent" : "too many states remain";
    // Each step copies the state, and each step that is taken also needs its key. The factors are measured.
    budget.spend(workPerState + 30 * enabled + (key.length * (enabled + 8 * taken)) / 100);
  }
}

const isTrue = (result: ReturnType<Machine["evaluate"]>): boolean => "value" in result && result.value;

const sumOf = (one: SearchStatistics, other: SearchStatistics): SearchStatistics => ({
  states: one.states + other.states,
  transitions: one.transitions + other.transitions,
  depth: Math.max(one.depth, other.depth),
  cut: one.cut + other.cut,
  constrained: one.constrained + other.constrained,
  cutBy: addCutCounts(one.cutBy, other.cutBy),
  queue: 0,
  seconds: one.seconds + other.seconds,
});
