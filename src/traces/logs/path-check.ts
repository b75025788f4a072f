/**
 * Replays the path that explains a log in the full model, including the ghosts and assertions that the search omits,
 * and evaluates every invariant and step invariant in every state. If the work is limited, some states are skipped.
 */

import { assert } from "../../base/support/index.ts";
import {
  type Envelope,
  equal,
  type Failure,
  IncrementalEvaluator,
  isEvaluatorLimit,
  type State,
  type Step,
  type Value,
} from "../../checker/interpreter/index.ts";
import type { Action, Property, Variable } from "../../language/ir/index.ts";
import { largePicksOf, type ObservingMachine } from "../matching/index.ts";
import { actionName } from "./action-text.ts";
import { type AssumedFault, AssumedFaults } from "./assumed-faults.ts";
import { FaultBudgets, isAboutFaultsOnly } from "./fault-assumptions.ts";
import { isSameEnvelope } from "./implementation-steps.ts";
import { limitedMachine } from "./limited-machine.ts";
import type { Item } from "./log/items.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { unchangedActions } from "./model/lean-model.ts";
import { checkBoundsOfProperty, initialStatesInBounds, isBoundsError, OutOfBounds } from "./model/out-of-bounds.ts";
import type { ConformanceRequest, Limits } from "./prepare-search.ts";
import type { SearchNode } from "./search-node.ts";

/** Why an invariant is not evaluated in later states. */
interface InvariantEnd {
  /** `assumption ended`: the invariant only constrains faults, and the log has more faults than the model declares. */
  readonly kind: "violated" | "assumption ended" | "given up";
  /** The search node at which this happened, or undefined for the initial state. */
  readonly place: SearchNode | undefined;
  /** The model error raised by evaluating the invariant, if any. For `given up`, it is a limit of the evaluator. */
  readonly failure?: Failure;
  /** For `given up`, the work limit that was exceeded. */
  readonly maxWork?: number;
}

export interface InvariantReport {
  readonly property: Property;
  /** The number of states in which it was evaluated. */
  readonly states: number;
  /** The total work spent on it, in evaluations. */
  readonly work: number;
  readonly ending?: InvariantEnd;
}

export interface PathReport {
  readonly states: number;
  /** Whether the replay reached the last committed state of the search. */
  readonly isComplete: boolean;
  /** The number of log gaps along the path. */
  readonly gaps: number;
  /** The faults along the path that no line shows. */
  readonly faults: readonly AssumedFault<Item>[];
  readonly invariants: readonly InvariantReport[];
  /** The first violation. */
  readonly broken?: InvariantEnd & { readonly property: Property };
  /** An `assert` that failed during the replay, which ends there. */
  readonly failed?: { readonly place: SearchNode; readonly failure: Failure };
  /** The total work spent on all properties, in evaluations. */
  readonly cost: number;
  /** How often each action was taken, by action id. Handlers of one message with different guards count separately. */
  readonly taken: ReadonlyMap<number, number>;
  /** The `actionName` of each action that explains a line, as opposed to silent steps and guesses. */
  readonly logged: ReadonlySet<string>;
}

interface TrackedInvariant {
  readonly property: Property;
  states: number;
  ending?: InvariantEnd;
  /** The total work spent on it, in evaluations. */
  work: number;
  /** Whether it was evaluated in the current state. */
  isCurrent: boolean;
}

/** Under a work limit, the budget of this many states is available from the start. */
const headStart = 50;
/** Under any work limit, an evaluation that has started may use at least this much work. */
const minWorkPerState = 10_000_000;

export class PathCheck {
  /** The number of states replayed so far. */
  states = 0;
  /** The number of states up to and including that of the first violation. */
  violatedIn: number | undefined;
  /** The limit of the evaluator at which the replay ended, so that later assertions are unchecked. */
  limit: string | undefined;
  readonly #fitted: FittedModel;
  readonly #machine: ObservingMachine;
  readonly #evaluator: IncrementalEvaluator;
  readonly #budgets: FaultBudgets;
  readonly #tracked: readonly TrackedInvariant[];
  /** The actions that need no replay, because the search has executed all their statements. */
  readonly #unchanged: ReadonlySet<Action>;
  readonly #slots: readonly { variable: Variable; owner: string | undefined; isSearched: boolean }[];
  readonly #taken = new Map<number, number>();
  readonly #logged = new Set<string>();
  readonly #limits: Limits;
  readonly #expected: number;
  readonly #genuineErrors: ReadonlySet<string>;
  #state: State | undefined;
  /** The search node that led to `state`. */
  #searchNode: SearchNode | undefined;
  #isComplete = false;
  #gaps = 0;
  readonly #faults = new AssumedFaults<Item>();
  #broken: PathReport["broken"];
  #failed: PathReport["failed"];

  /** `expected` is the estimated number of states on the path. */
  constructor(
    fitted: FittedModel,
    { limits, checkpoint }: Pick<ConformanceRequest, "limits" | "checkpoint">,
    expected: number,
    genuineErrors: ReadonlySet<string>,
  ) {
    const { whole, lean } = fitted;
    this.#unchanged = unchangedActions(whole, lean);
    this.#slots = whole.variables.flatMap((variable) => {
      const isSearched = lean.variables.includes(variable);
      return (variable.process?.members ?? [undefined]).map((owner) => ({ variable, owner, isSearched }));
    });
    this.#fitted = fitted;
    this.#limits = limits;
    this.#expected = Math.max(1, expected);
    this.#genuineErrors = genuineErrors;
    this.#machine = limitedMachine(whole, checkpoint);
    this.#evaluator = new IncrementalEvaluator(whole, { checkpoint });
    this.#budgets = new FaultBudgets(whole, fitted.declaredFaults);
    this.#tracked = whole.properties.map((property) => ({ property, states: 0, work: 0, isCurrent: false }));
  }

  get hasViolation(): boolean {
    return this.violatedIn !== undefined;
  }

  /** Starts the replay in the full-model state that corresponds to `lean`, the search's initial state. */
  start(lean: State): void {
    const searched = this.#slots.filter(({ isSearched }) => isSearched);
    const targets = searched.map((slot) => ({ ...slot, value: lean.get(slot.variable, slot.owner) }));
    const initialStates = () => this.#machine.choices.initialStates(targets);
    const state = initialStatesInBounds({ initialStates }, this.#genuineErrors).find((state) =>
      this.#same(lean, state),
    );
    if (state) this.#enter(state, undefined);
  }

  follow(searchNode: SearchNode): void {
    this.#faults.follow(searchNode, searchNode.via?.item);
    if (searchNode.via?.kind === "gap" && searchNode.via.steps.length === 0) this.#gaps += 1;
    for (const step of searchNode.via?.steps ?? []) this.#take(step, searchNode);
  }

  /** Ends the replay. The last state is checked even if the work budget is exhausted. */
  finish(): void {
    if (!this.#state) return;
    const maxWork = Math.max(this.#limits.work ?? 0, minWorkPerState);
    for (const one of this.#tracked) if (!one.ending && !one.isCurrent) this.#evaluateOrGiveUp(one, maxWork);
    this.#isComplete = true;
  }

  report(): PathReport {
    const { states } = this;
    const isComplete = this.#isComplete;
    const gaps = this.#gaps;
    const broken = this.#broken;
    const taken = this.#taken;
    const failed = this.#failed;
    return {
      states,
      isComplete,
      gaps,
      faults: [...this.#faults.all, ...this.#faults.unnoticedResets],
      invariants: this.#tracked.map(({ property, states, work, ending }) => ({
        property,
        states,
        work,
        ...(ending && { ending }),
      })),
      cost: this.#evaluator.work,
      taken,
      logged: this.#logged,
      ...(broken ? { broken } : {}),
      ...(failed ? { failed } : {}),
    };
  }

  #same(lean: State, state: State): boolean {
    return this.#fitted.lean.variables.every((variable) =>
      (variable.process?.members ?? [undefined]).every((owner) =>
        equal(lean.get(variable, owner), state.get(variable, owner)),
      ),
    );
  }

  #take(step: Step, searchNode: SearchNode): void {
    const { action, self, parameters, picks, envelope } = step.label;
    this.#taken.set(action.id, (this.#taken.get(action.id) ?? 0) + 1);
    if (searchNode.via?.kind === "event" || searchNode.via?.kind === "fault") this.#logged.add(actionName(action));
    if (!this.#state) return;
    if (this.#unchanged.has(action)) {
      this.#complete(step, this.#state, searchNode);
      return;
    }
    const own = this.#fitted.whole.actions.find((one) => one.id === action.id);
    assert(own, "the full model has every action of the model without ghosts");
    const attempt = this.#machine.take(this.#state, {
      action: own,
      self,
      parameters: new Map(parameters.map(({ name, value }) => [name, value])),
      envelope: envelope && ((other: Envelope) => isSameEnvelope(other, envelope)),
      sought: envelope,
      forgeries: envelope && [envelope],
      candidates: largePicksOf(step.label),
    });
    const next = attempt.steps.find(({ label }) => samePicks(label.picks, picks));
    if (next) {
      this.#complete(step, next.target, searchNode);
      return;
    }
    const failure = attempt.refusals.find((refusal) => refusal.failure)?.failure;
    assert(failure, "the full model cannot replay a step of the model without ghosts");
    if (isBoundsError(failure, this.#genuineErrors)) throw new OutOfBounds(failure);
    this.#state = undefined;
    if (isEvaluatorLimit(failure)) {
      this.limit = failure.message;
      for (const one of this.#tracked) one.ending ??= { kind: "given up", place: searchNode, failure };
      return;
    }
    this.#failed = { place: searchNode, failure };
    this.violatedIn ??= this.states + 1;
  }

  /** Enters the target of a step of the search, with the variables that the search omits taken from `rest`. */
  #complete(step: Step, rest: State, searchNode: SearchNode): void {
    const values = this.#slots.map(({ variable, owner, isSearched }) =>
      (isSearched ? step.target : rest).get(variable, owner),
    );
    const parcels = this.#fitted.whole.networks.map(({ id }) => step.target.envelopes(id));
    this.#budgets.follow(step);
    this.#enter(this.#machine.assemble(values, parcels), searchNode);
  }

  #enter(state: State, searchNode: SearchNode | undefined): void {
    this.#state = state;
    this.#searchNode = searchNode;
    this.states += 1;
    this.#evaluator.advance(state);
    const { work, workPerState } = this.#limits;
    for (const one of this.#tracked) {
      one.isCurrent = false;
      if (one.ending) continue;
      if (work === undefined) this.#evaluateOrGiveUp(one, workPerState);
      else this.#evaluate(one, this.#allowance(one, work));
    }
  }

  /**
   * Returns the work that an invariant may use in the current state. Each invariant has its own share of `work`, spread
   * over the path, so an expensive one cannot starve the others. With an allowance of 0, it still counts as evaluated
   * if nothing that it reads has changed.
   */
  #allowance(one: TrackedInvariant, work: number): number {
    const { length } = this.#tracked;
    const share = (work * Math.min(1, (this.states + headStart) / this.#expected)) / length;
    return one.work < share ? Math.max(work, minWorkPerState) / length : 0;
  }

  #evaluateOrGiveUp(one: TrackedInvariant, maxWork: number): void {
    this.#evaluate(one, maxWork);
    if (!one.isCurrent) one.ending ??= { kind: "given up", place: this.#searchNode, maxWork };
  }

  #evaluate(one: TrackedInvariant, maxWork: number): void {
    const { property } = one;
    const searchNode = this.#searchNode;
    const began = this.#evaluator.work;
    const result = maxWork > 0 ? this.#evaluator.evaluate(property, maxWork) : this.#evaluator.cached(property);
    one.work += this.#evaluator.work - began;
    if (!result) return;
    const failure = "failure" in result ? result.failure : undefined;
    if (failure) checkBoundsOfProperty(failure, this.#genuineErrors);
    if (failure && isEvaluatorLimit(failure)) {
      one.ending = { kind: "given up", place: searchNode, failure };
      return;
    }
    if ("failure" in result) this.#violate(one, { kind: "violated", place: searchNode, failure: result.failure });
    else if (!result.value && this.#budgets.isExceeded && isAboutFaultsOnly(property))
      one.ending = { kind: "assumption ended", place: searchNode };
    else if (!result.value) this.#violate(one, { kind: "violated", place: searchNode });
    one.isCurrent = true;
    one.states += 1;
  }

  #violate(one: TrackedInvariant, ending: InvariantEnd): void {
    one.ending = ending;
    this.#broken ??= { ...ending, property: one.property };
    this.violatedIn ??= this.states;
  }
}

const samePicks = (
  one: readonly { readonly name: string; readonly value: Value }[],
  other: readonly { readonly name: string; readonly value: Value }[],
): boolean =>
  one.length === other.length &&
  one.every(({ name, value }, at) => name === other[at]?.name && equal(value, other[at].value));
