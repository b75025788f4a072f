/**
 * Replays the path that explains a log on a freshly lowered model, with the ghosts and assertions that the search
 * omits, and evaluates every invariant and step invariant in every state. If the work is limited, some states are skipped.
 */

import { type Failure, IncrementalEvaluator, isEvaluatorLimit, type State } from "../../checker/interpreter/index.ts";
import type { Property } from "../../language/ir/index.ts";
import { actionName } from "./action-text.ts";
import { type AssumedFault, AssumedFaults } from "./assumed-faults.ts";
import { FaultBudgets, isAboutFaultsOnly } from "./fault-assumptions.ts";
import { FullReplay } from "./full-replay.ts";
import { GuessedValues } from "./guessed-values.ts";
import type { Item } from "./log/items.ts";
import { replayerOf, witnessMove } from "./log-witness.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { type Blockage, valuesIn } from "./model/larger-sizes.ts";
import {
  brokenRuleText,
  checkBoundsOfProperty,
  exceedsSize,
  isBoundsError,
  OutOfBounds,
  overflowText,
} from "./model/out-of-bounds.ts";
import type { Moves } from "./moves.ts";
import { OmittedArguments } from "./omitted-arguments.ts";
import type { ConformanceRequest, Limits } from "./prepare-search.ts";
import type { Move, SearchNode } from "./search-node.ts";
import { isStop, type Replayer, type ReplayStop, replayFailureText } from "./witness/replayer.ts";
import { witnessStart } from "./witness/witness.ts";

/** What a path can violate: a property, or any of the model's assertions. */
export type Claim = Property | "assertions";

/** Why an invariant is not known to hold. */
interface InvariantEnd {
  /**
   * `assumption ended`: the invariant only constrains faults, and the log has more faults than the model declares.
   * `suspected`: it is violated, but perhaps only because of the events that were guessed for a gap.
   */
  readonly kind: "violated" | "suspected" | "assumption ended" | "given up";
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
  readonly omittedArguments: readonly string[];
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
  /** Like `failed`, if the guess for a gap may be the cause. */
  readonly suspectedFailure?: PathReport["failed"];
  /** The limits that ended the search for other guesses. */
  readonly guessLimits: readonly string[];
  /** Whether a violation counts because every guess for the gaps has one. */
  readonly failsWithEveryGuess: boolean;
  /** The total work spent on all properties, in evaluations. */
  readonly cost: number;
  /** The number of states after which the cache for invariants first had no more room. */
  readonly cacheFullAfter: number | undefined;
  /** How often each action was taken, by action id. Handlers of one message with different guards count separately. */
  readonly taken: ReadonlyMap<number, number>;
  /** The `actionName` of each action that explains a line, as opposed to silent steps and guesses. */
  readonly logged: ReadonlySet<string>;
}

interface TrackedInvariant {
  readonly property: Property;
  /** The same property in the model of the replay. */
  readonly replayed: Property;
  states: number;
  ending?: InvariantEnd;
  /** The first suspected violation. The evaluation goes on, because a later one may be certain. */
  suspicion?: InvariantEnd;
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
  /** Where the first violation is. */
  blockage: Blockage | undefined;
  /** Why the replay ended without a verdict: a limit of the evaluator, or a step that the model does not take. */
  limit: string | undefined;
  /** See `PathReport`. */
  readonly guessLimits = new Set<string>();
  readonly #fitted: FittedModel;
  /** Finds initial values for the variables that the search omits. */
  readonly #full: FullReplay;
  readonly #replayer: Replayer;
  readonly #omitted = new OmittedArguments();
  readonly #guessed: GuessedValues;
  readonly #confirmed: readonly Claim[];
  readonly #evaluator: IncrementalEvaluator;
  readonly #budgets: FaultBudgets;
  readonly #tracked: readonly TrackedInvariant[];
  readonly #taken = new Map<number, number>();
  readonly #logged = new Set<string>();
  readonly #limits: Limits;
  readonly #expected: number;
  readonly #genuineErrors: ReadonlySet<string>;
  #state: State | undefined;
  /** The search node that led to `state`. */
  #searchNode: SearchNode | undefined;
  /** The index of the latest step within its move. */
  #step = 0;
  #isComplete = false;
  #gaps = 0;
  #cacheFullAfter: number | undefined;
  readonly #faults = new AssumedFaults<Item>();
  #broken: PathReport["broken"];
  #failed: PathReport["failed"];
  #suspectedFailure: PathReport["failed"];

  /** `expected` is the estimated number of states on the path. No other guess for the gaps saves the `confirmed` claims. */
  constructor(
    fitted: FittedModel,
    { limits, checkpoint }: Pick<ConformanceRequest, "limits" | "checkpoint">,
    expected: number,
    genuineErrors: ReadonlySet<string>,
    confirmed: readonly Claim[] = [],
  ) {
    const { whole, lean } = fitted;
    this.#fitted = fitted;
    this.#replayer = replayerOf(fitted);
    const { model } = this.#replayer.machine;
    this.#full = new FullReplay(fitted, checkpoint, genuineErrors);
    this.#guessed = new GuessedValues(this.#full.slots, lean);
    this.#confirmed = confirmed;
    this.#limits = limits;
    this.#expected = Math.max(1, expected);
    this.#genuineErrors = genuineErrors;
    this.#evaluator = new IncrementalEvaluator(model, { checkpoint, memory: limits.memory });
    this.#budgets = new FaultBudgets(whole, fitted.declaredFaults);
    this.#tracked = whole.properties.map((property, at) => ({
      property,
      replayed: model.properties[at]!,
      states: 0,
      work: 0,
      isCurrent: false,
    }));
  }

  get hasViolation(): boolean {
    return this.violatedIn !== undefined;
  }

  /** The claims that the path violates, but perhaps only because of its guess for a gap. */
  get suspected(): readonly Claim[] {
    const properties = this.#tracked.flatMap(({ property, suspicion }) => (suspicion ? [property] : []));
    return this.#suspectedFailure ? [...properties, "assertions"] : properties;
  }

  /** Starts the replay in the full-model state that corresponds to `lean`, the search's initial state. */
  start(lean: State): void {
    const full = this.#full.start(lean);
    if (!full) return;
    const chosen = witnessStart(this.#fitted.whole, full);
    const state = this.#replayer.start(chosen);
    if (isStop(state)) this.limit = replayFailureText(state);
    else this.#enter(state, undefined);
  }

  follow(searchNode: SearchNode, moves: Moves): void {
    if (searchNode.via) this.#guessed.follow(searchNode.via, moves);
    this.#faults.follow(searchNode, searchNode.via?.item);
    if (searchNode.via?.kind === "gap" && searchNode.via.steps.length === 0) this.#gaps += 1;
    if (searchNode.via) this.#take(searchNode.via, searchNode, moves);
  }

  /** Ends the replay. The last state is checked even if the work budget is exhausted. */
  finish(): void {
    if (!this.#state) return;
    const maxWork = Math.max(this.#limits.work ?? 0, minWorkPerState);
    for (const one of this.#tracked) if (!one.ending && !one.isCurrent) this.#evaluateOrGiveUp(one, maxWork);
    this.#isComplete = true;
  }

  /** Leaves the violations undecided, because the sizes may be wrong. */
  doubt(message: string): void {
    for (const one of this.#tracked) {
      const failure: Failure = { kind: "error", rule: "range", message, span: one.property.span, values: [] };
      if (one.ending?.kind === "violated") one.ending = { kind: "given up", place: one.ending.place, failure };
    }
    [this.#broken, this.#failed, this.violatedIn] = [undefined, undefined, undefined];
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
      omittedArguments: this.#omitted.all,
      faults: [...this.#faults.all, ...this.#faults.unnoticedResets],
      invariants: this.#tracked.map(({ property, states, work, suspicion, ending }) => ({
        property,
        states,
        work,
        ending: suspicion ?? ending,
      })),
      suspectedFailure: this.#suspectedFailure,
      guessLimits: [...this.guessLimits],
      failsWithEveryGuess: this.#confirmed.length > 0 && this.hasViolation,
      cost: this.#evaluator.work,
      cacheFullAfter: this.#cacheFullAfter,
      taken,
      logged: this.#logged,
      ...(broken ? { broken } : {}),
      ...(failed ? { failed } : {}),
    };
  }

  #take(via: Move, searchNode: SearchNode, moves: Moves): void {
    for (const {
      label: { action },
    } of via.steps) {
      this.#taken.set(action.id, (this.#taken.get(action.id) ?? 0) + 1);
      if (via.kind === "event" || via.kind === "fault") this.#logged.add(actionName(action));
    }
    this.#omitted.follow(via);
    if (!this.#state) return;
    const move = witnessMove(via, moves.context.matcher);
    const end = this.#replayer.follow(this.#state, move, (state, _, at) => {
      this.#step = at;
      this.#budgets.follow(via.steps[at]!);
      this.#enter(state, searchNode);
      return undefined;
    });
    if (isStop(end)) this.#stop(end, searchNode);
  }

  #stop(stop: ReplayStop, searchNode: SearchNode): void {
    const { failure } = stop;
    const before = this.#state!;
    if (failure && isBoundsError(failure, this.#genuineErrors)) throw new OutOfBounds(failure);
    this.#state = undefined;
    if (!failure) {
      this.limit = replayFailureText(stop, searchNode.via?.item?.line);
      return;
    }
    if (isEvaluatorLimit(failure)) {
      this.limit = failure.message;
      for (const one of this.#tracked) one.ending ??= { kind: "given up", place: searchNode, failure };
      return;
    }
    const { bounds, lean } = this.#fitted;
    if (!bounds.source.grow && exceedsSize(failure, lean)) {
      this.limit = overflowText(bounds.source, failure);
      return;
    }
    if (this.#guessed.hasGap && !this.#confirmed.includes("assertions")) {
      this.#suspectedFailure = { place: searchNode, failure };
      return;
    }
    const message = brokenRuleText(failure, lean) ?? failure.message;
    this.#failed = { place: searchNode, failure: { ...failure, message } };
    this.violatedIn ??= this.states + 1;
    const labels = searchNode.via!.steps.map(({ label }) => label);
    const values = [failure.values, ...labels.flatMap(({ parameters, picks }) => [parameters, picks])].flat();
    this.blockage ??= {
      actions: labels.map(({ action }) => action),
      properties: [],
      values: [valuesIn(this.#replayer.machine.model, before), values.map(({ value }) => value)],
    };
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
    if (this.#evaluator.isCacheFull) this.#cacheFullAfter ??= this.states;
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
    const { property, replayed } = one;
    const searchNode = this.#searchNode;
    const began = this.#evaluator.work;
    const result = maxWork > 0 ? this.#evaluator.evaluate(replayed, maxWork) : this.#evaluator.cached(replayed);
    one.work += this.#evaluator.work - began;
    if (!result) return;
    const failure = "failure" in result ? result.failure : undefined;
    if (failure) checkBoundsOfProperty(failure, this.#genuineErrors);
    const { bounds, lean } = this.#fitted;
    const isSize = failure && failure.rule !== "missing" && !bounds.source.grow && exceedsSize(failure, lean);
    if (isSize) this.limit ??= overflowText(bounds.source, failure);
    if (failure && (isSize || isEvaluatorLimit(failure))) {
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
    if (!this.#confirmed.includes(one.property) && this.#guessed.affects(one.property, this.#step)) {
      one.suspicion ??= { ...ending, kind: "suspected" };
      return;
    }
    one.suspicion = undefined;
    one.ending = ending;
    this.#broken ??= { ...ending, property: one.property };
    this.violatedIn ??= this.states;
    const [{ machine }, state, { property }] = [this.#replayer, this.#state!, one];
    this.blockage ??= {
      actions: [],
      properties: [property],
      values: valuesIn(machine.model, state),
      at: { model: machine.model, states: [state] },
      formulas: [{ formula: property.formula, machine, state }],
    };
  }
}
