/**
 * The rule that a real system must follow. A *position* is the set of model states that explain a run so far. A call
 * takes each of them to its successors:
 *
 * 1. If the action is enabled, the model takes it once, with the call's arguments. Otherwise the state stays.
 * 2. The model takes urgent actions that have no handler, until none is enabled.
 *
 * The successors that look the same from outside form an *outcome*, and the system must show one of the outcomes. For
 * example, if `toss` picks a hidden side, it has one outcome with two states. `reveal` then has two with one state each.
 */
import { cached } from "../../base/support/index.ts";
import type { Attempt, Failure, Machine, Slot, State, Step, Value } from "../../checker/interpreter/index.ts";
import {
  type Action,
  type Bound,
  BoundNames,
  conjunctsOf,
  type Expr,
  eachStatement,
  expressionsOf,
  type Model,
  type Variable,
} from "../../language/ir/index.ts";
import { variablesOf } from "../../traces/matching/index.ts";
import { type Binding, SetupError, slotsOf } from "./binding.ts";
import type { Call } from "./calls.ts";

/** A model state, and how the last call led to it. */
export interface Candidate {
  readonly state: State;
  readonly steps: readonly Step[];
  /** The candidate before that call. The chain ends with an initial state. */
  readonly previous?: Candidate;
  readonly answer?: Value | undefined;
}

/** The value of each compared variable. It is undefined while its process is down or paused. */
export type View = readonly (Value | undefined)[];

export interface Position {
  readonly candidates: readonly Candidate[];
  readonly key: string;
  readonly view: View;
  /** Set if a `constraint` excludes further calls. */
  readonly bound: Bound | undefined;
}

export interface Outcome extends Position {
  readonly answer: Value | undefined;
  /** Identifies the view and the answer. */
  readonly appearance: string;
}

/** A call that can be made at a position. */
export interface Move {
  readonly call: Call;
  readonly isEnabled: boolean;
  readonly outcomes: readonly Outcome[];
  /** Set if the model itself fails. There are no outcomes then. */
  readonly failure?: Failure;
  /** Whether to wait the whole settling time even after the expected change, which might be undone or repeated. */
  readonly mustLast?: boolean;
}

/** A call that is not made, because of a bound, or else because it is impossible, like a restart of a running process. */
export interface NoMove {
  readonly cut: Bound | undefined;
}

export const keepsPosition = ({ outcomes, failure }: Move, { key }: Position): boolean =>
  !failure && outcomes.every((outcome) => outcome.key === key);

export class TooManyCandidates extends Error {}

type Obstacle = { readonly cut: Bound } | { readonly failure: Failure };

export class Positions {
  readonly machine: Machine;
  readonly binding: Binding;
  readonly initial: readonly Outcome[];
  readonly #maxCandidates: number;
  readonly #names: BoundNames;
  readonly #slots: readonly Slot[];
  /** The variables that can affect what the system must do. */
  readonly #relevant: readonly Slot[];
  /** The flags `up` and `paused` of all process types. */
  readonly #flags: readonly Variable[];

  constructor(machine: Machine, binding: Binding, maxCandidates: number) {
    const { model } = machine;
    this.machine = machine;
    this.binding = binding;
    this.#maxCandidates = maxCandidates;
    this.#names = new BoundNames(model);
    this.#slots = model.variables.flatMap(slotsOf);
    this.#flags = model.variables.filter(({ role }) => role === "up" || role === "paused");
    const keepsGhosts = dependsOnGhosts(model, binding);
    this.#relevant = this.#slots.filter(
      ({ variable }) => !binding.answers.includes(variable) && (keepsGhosts || variable.storage !== "ghost"),
    );
    const { states, failures } = machine.initialStates();
    const start = failures[0]
      ? { failure: failures[0] }
      : this.#outcomesOf(states.map((state) => ({ state, steps: [], previous: { state, steps: [] } })));
    if ("failure" in start)
      throw new SetupError(`the model fails at its start: ${start.failure.message}`, undefined, start.failure.span);
    if ("cut" in start) throw new SetupError(`the model's first urgent actions are cut by ${start.cut.text}`);
    this.initial = start;
  }

  move({ candidates, bound }: Position, call: Call): Move | NoMove {
    if (bound) return { cut: bound };
    const failed = (obstacle: Obstacle): Move | NoMove =>
      "cut" in obstacle ? obstacle : { call, isEnabled: true, outcomes: [], ...obstacle };
    const successors: Candidate[] = [];
    let [isEnabled, isPossible] = [false, true];
    for (const previous of candidates) {
      const attempt = this.take(previous.state, call);
      const obstacle = this.#obstacleOf(attempt, call.handled.action);
      if (obstacle) return failed(obstacle);
      const answers = this.#answersOf(previous.state, call);
      for (const [at, step] of attempt.steps.entries())
        successors.push({ state: step.target, steps: [step], previous, answer: answers[at] });
      if (attempt.steps.length > 0) isEnabled = true;
      else if (!this.#mayBeRefused(previous.state, call)) isPossible = false;
      else successors.push({ state: previous.state, steps: [], previous, answer: answers[0] });
    }
    if (!isPossible) {
      const text = `uncompared variables, which leave open whether ${call.handled.action.name} may be called`;
      return { cut: isEnabled ? { text, settings: [] } : undefined };
    }
    const outcomes = this.#outcomesOf(successors);
    return "length" in outcomes ? { call, isEnabled, outcomes } : failed(outcomes);
  }

  take(state: State, { handled: { action }, self, args }: Call): Attempt {
    const parameters = new Map(args.map((value, at) => [action.parameters[at]!.local.name, value]));
    return this.machine.take(state, { action, self, parameters });
  }

  #obstacleOf({ refusals, cuts = [] }: Attempt, action: Action): Obstacle | undefined {
    const failure = refusals.find((one) => one.failure)?.failure;
    return failure ? { failure } : cuts[0] && { cut: this.#names.ofObstacle(cuts[0], action) };
  }

  /** Whether a call is made although it is disabled. Time also passes without a timer, unless an urgent action is due. */
  #mayBeRefused(state: State, { handled: { action, isAssumedValid }, self }: Call): boolean {
    if (isAssumedValid) return false;
    if (action.kind === "action") return this.#isRunning(state, action, self);
    const urgent: Expr = { kind: "urgent", type: { kind: "bool" }, span: action.span };
    return action.kind === "tick" && !this.machine.value(urgent, state);
  }

  #isRunning(state: State, { process }: Action | Variable, owner: string | undefined): boolean {
    return this.#flags.every((flag) => flag.process !== process || state.get(flag, owner) === (flag.role === "up"));
  }

  /**
   * Returns the answer of each step, or the one answer of a disabled call. The steps are taken again from the variable's
   * initial value. No action reads it, so they come in the same order.
   */
  #answersOf(state: State, call: Call): readonly Value[] {
    const { answer } = call.handled;
    if (!answer) return [];
    const initial = this.machine.value(answer.initial.value, state)!;
    const values = this.#slots.map(({ variable, owner }) =>
      variable === answer ? initial : state.get(variable, owner),
    );
    const { steps } = this.take(
      this.machine.assemble(
        values,
        this.machine.model.networks.map(() => []),
      ),
      call,
    );
    const owner = answer.process && (answer.process.single ? answer.process.members[0] : call.self);
    return steps.length === 0 ? [initial] : steps.map(({ target }) => target.get(answer, owner));
  }

  /** Takes the automatic actions in every order, and groups the states in which they end. */
  #outcomesOf(successors: readonly Candidate[]): readonly Outcome[] | Obstacle {
    const { automatic, compared } = this.binding;
    const found = new Map<string, { readonly key: string; readonly candidate: Candidate }>();
    const add = (candidate: Candidate): void => {
      const key = this.#textOf(this.#relevant.map(({ variable, owner }) => candidate.state.get(variable, owner)));
      cached(found, `${key}|${this.#textOf([candidate.answer])}`, () => ({ key, candidate }));
      if (found.size > this.#maxCandidates) throw new TooManyCandidates();
    };
    successors.forEach(add);
    const groups = new Map<string, { readonly view: View; readonly members: Map<string, Candidate> }>();
    for (const { key, candidate } of found.values()) {
      const { state } = candidate;
      let isFinal = true;
      for (const action of automatic) {
        const attempt = this.machine.take(state, { action });
        const obstacle = this.#obstacleOf(attempt, action);
        if (obstacle) return obstacle;
        for (const step of attempt.steps) add({ ...candidate, state: step.target, steps: [...candidate.steps, step] });
        isFinal &&= attempt.steps.length === 0;
      }
      const cut = isFinal ? undefined : this.#constraintOf([candidate]);
      if (cut) return { cut };
      if (!isFinal) continue;
      const view = compared.map(({ variable, owner }) =>
        this.#isRunning(state, variable, owner) ? state.get(variable, owner) : undefined,
      );
      const group = cached(groups, this.#textOf([...view, candidate.answer]), () => ({ view, members: new Map() }));
      group.members.set(key, candidate);
    }
    if (groups.size === 0) throw this.#endlessActions([...found.values()].at(-1)!.candidate.state);
    return Array.from(groups, ([appearance, { view, members }]) => {
      const [candidates, key] = [[...members.values()], [...members.keys()].sort().join("\n")];
      return {
        candidates,
        key,
        view,
        bound: this.#constraintOf(candidates),
        answer: candidates[0]!.answer,
        appearance,
      };
    });
  }

  #endlessActions(state: State): SetupError {
    const { name, span } = this.machine.expand(state, this.binding.automatic).steps[0]!.label.action;
    const message = `the urgent action \`${name}\` never ends, so the system has no state to settle in`;
    return new SetupError(message, "give it a guard that becomes false, or a handler", span);
  }

  #constraintOf(candidates: readonly Candidate[]): Bound | undefined {
    const violated = this.machine.model.constraints
      .flatMap(conjunctsOf)
      .find((conjunct) => candidates.some(({ state }) => !this.machine.value(conjunct, state)));
    return violated && this.#names.ofExpression(violated);
  }

  #textOf(values: View): string {
    return values.map((value) => (value === undefined ? "" : this.machine.show(value))).join(";");
  }
}

/** Whether a constraint or an answer may depend on a ghost. Otherwise, states that differ only in ghosts are one. */
function dependsOnGhosts({ constraints }: Model, { handled }: Binding): boolean {
  const read: Expr[] = [...constraints];
  for (const { action, answer } of handled)
    eachStatement(answer ? action.body : [], (statement) => {
      if (statement.kind === "assert" || (statement.kind === "assign" && statement.place.root.variable !== answer))
        return;
      read.push(...expressionsOf(statement));
    });
  return [...variablesOf(read)].some(({ storage }) => storage === "ghost");
}
