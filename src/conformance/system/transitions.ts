/** What one call, or one urgent action, does to one state of the model. */
import { cached } from "../../base/support/index.ts";
import {
  type Attempt,
  type Evaluation,
  equal,
  type Failure,
  type Machine,
  type Slot,
  type State,
  type Step,
  type Value,
} from "../../checker/interpreter/index.ts";
import {
  type Action,
  type Bound,
  BoundNames,
  type Code,
  conjunctsOf,
  type Expr,
  eachStatement,
  expressionsOf,
  type Model,
  observingAssertionsOf,
  type Property,
  type Variable,
} from "../../language/ir/index.ts";
import { variablesOf } from "../../traces/matching/index.ts";
import { type Binding, slotsOf } from "./binding.ts";
import { type Call, callKey } from "./calls.ts";
import { KnownStates } from "./known-states.ts";
import { assigns } from "./model-interface.ts";
import { type Observed, Unreadable, type View } from "./observation.ts";

/** A step of the model, with what it assigns to the ghost in `events`. */
export type EmittingStep = Step & { readonly events?: readonly Value[] };

/** One way for a call to take effect. A disabled call has no step. */
export interface Effect {
  readonly call: Call;
  readonly step: EmittingStep | undefined;
  readonly answer: Value | undefined;
  /** Set if the call's process was down or paused, so that the model itself would not have taken the step. */
  readonly isForced?: true;
  /** Set if the system is known to give a wrong answer here. */
  readonly ignoresAnswer?: true;
}

/** A model state, and how the last calls led to it. */
export interface Candidate {
  readonly state: State;
  readonly steps: readonly EmittingStep[];
  /** The candidate before those calls. The chain ends with an initial state. */
  readonly previous?: Candidate;
  /** The calls that took effect, in their order. */
  readonly effects: readonly Effect[];
  /** The calls with an unknown outcome that have not taken effect yet. */
  readonly pending: readonly Call[];
}

/** Why a call is not made: a bound, or else that it is impossible, like a restart of a running process. */
export interface NoMove {
  readonly cut: Bound | undefined;
}

export type Obstacle = NoMove | { readonly failure: Failure };

/** What depends only on a state. All but the first three are computed when they are needed. */
interface Facts {
  /** The text of the relevant variables. */
  readonly key: string;
  readonly view: View;
  readonly viewText: string;
  /** By the key of the call. */
  readonly effects: Map<string, readonly Effect[] | Obstacle>;
  readonly invariants: Map<Property, Evaluation>;
  automatic: readonly EmittingStep[] | Obstacle | undefined;
}

export class TooManyCandidates extends Error {}

/** The candidate from which the next call starts. */
export const continuing = (previous: Candidate): Candidate => ({
  state: previous.state,
  steps: [],
  previous,
  effects: [],
  pending: previous.pending,
});

/** The candidates at the start and after each step of a run. */
export function pathTo(last: Candidate): readonly Candidate[] {
  const path: Candidate[] = [];
  for (let at = last; at.previous; at = at.previous) path.push(at);
  return path.reverse();
}

/** The states in which one of a candidate's effects may have come. A refusal has no place among the urgent actions. */
export function statesBefore({ previous, steps, effects }: Candidate, at: number): readonly State[] {
  const indexOf = (effect: Effect | undefined): number => (effect ? steps.indexOf(effect.step!) : -1);
  const next = effects.slice(at).find(({ step }) => step);
  const last = next ? indexOf(next) : steps.length;
  const first = effects[at]!.step ? last : indexOf(effects.slice(0, at).findLast(({ step }) => step)) + 1;
  return [previous!.state, ...steps.map(({ target }) => target)].slice(first, last + 1);
}

export class Transitions {
  readonly machine: Machine;
  readonly binding: Binding;
  /** The variables that can affect what the system must do. */
  readonly relevant: readonly Slot[];
  readonly #names: BoundNames;
  readonly #slots: readonly Slot[];
  /** The flags `up` and `paused` of all process types. */
  readonly #flags: readonly Variable[];
  readonly #constraints: readonly Expr[];
  readonly #known: KnownStates<Facts>;
  readonly #volatileUsers = new Map<Action, boolean>();

  constructor(machine: Machine, binding: Binding) {
    const { model } = machine;
    this.machine = machine;
    this.binding = binding;
    this.#names = new BoundNames(model);
    this.#slots = model.variables.flatMap(slotsOf);
    this.#flags = model.variables.filter(({ role }) => role === "up" || role === "paused");
    const keepsGhosts = dependsOnGhosts(model, binding);
    this.relevant = this.#slots.filter(
      ({ variable }) =>
        ![binding.events, ...binding.answers].includes(variable) && (keepsGhosts || variable.storage !== "ghost"),
    );
    this.#constraints = model.constraints.flatMap(conjunctsOf);
    this.#known = new KnownStates(
      (state) => this.#textOfSlots(state, this.#slots),
      (state) => this.#factsOf(state),
    );
  }

  #factsOf(state: State): Facts {
    const view = this.binding.compared.map(({ variable, owner }) =>
      this.isRunning(state, variable, owner) ? state.get(variable, owner) : undefined,
    );
    const [key, viewText] = [this.#textOfSlots(state, this.relevant), this.textOf(view)];
    return { key, view, viewText, effects: new Map(), invariants: new Map(), automatic: undefined };
  }

  /** What the system must show in a state, and a key that states share if they differ in no relevant variable. */
  describe(state: State): Pick<Facts, "key" | "view" | "viewText"> {
    return this.#known.of(state);
  }

  /** Evaluates a property in a state, or on the step to it from `old`. */
  evaluate(property: Property, state: State, old: State | undefined): Evaluation {
    const evaluate = (): Evaluation => this.machine.property(property, state, old);
    return property.kind === "invariant" ? cached(this.#known.of(state).invariants, property, evaluate) : evaluate();
  }

  take(state: State, { handled: { action }, self, args }: Call): Attempt {
    const parameters = new Map(args.map((value, at) => [action.parameters[at]!.local.name, value]));
    return this.machine.take(state, { action, self, parameters });
  }

  /** Returns an effect for each step of an enabled call, one for a disabled call, and none for an impossible call. */
  effectsOf(state: State, call: Call): readonly Effect[] | Obstacle {
    const key = callKey(call, this.machine);
    const known = cached(this.#known.of(state).effects, key, () => {
      this.#known.count(key);
      return this.#effectsOf(state, call);
    });
    // Equal calls of an overlap differ by identity.
    return "length" in known ? known.map(({ step, answer }) => ({ call, step, answer })) : known;
  }

  #effectsOf(state: State, call: Call): readonly Effect[] | Obstacle {
    const attempt = this.take(state, call);
    const obstacle = this.#obstacleOf(attempt, call.handled.action);
    if (obstacle) return obstacle;
    const steps = this.#withEvents(state, attempt.steps, (from) => this.take(from, call));
    const answers = this.#answersOf(state, call, steps);
    if (steps.length > 0) return steps.map((step, at) => ({ call, step, answer: answers[at] }));
    return this.#mayBeRefused(state, call) ? [{ call, step: undefined, answer: answers[0] }] : [];
  }

  /**
   * Like `effectsOf`, for a call that is already in the system, and so can take effect while its process is down or
   * paused. For example, a node forwards a write to its leader, and is killed before the leader commits it. Returns
   * undefined if the call must wait for a restart: it started after the crash, or needs variables that the crash has erased.
   */
  lateEffectsOf(state: State, call: Call, startedDown: boolean): readonly Effect[] | Obstacle | undefined {
    const { action } = call.handled;
    if (action.kind !== "action" || this.isRunning(state, action, call.self)) return this.effectsOf(state, call);
    if (this.isDown(state, call) && (startedDown || this.#usesVolatile(action))) return undefined;
    const withFlags = (base: State, flagOf: (flag: Variable) => Value): State =>
      this.#replaced(base, ({ variable, owner }) =>
        owner === call.self && this.#flags.includes(variable) ? flagOf(variable) : undefined,
      );
    const running = withFlags(state, ({ role }) => role === "up");
    const effects = this.effectsOf(running, call);
    if (!("length" in effects)) return "cut" in effects ? effects : undefined;
    return effects.map(({ step, answer }) => {
      const target = step && withFlags(step.target, (flag) => state.get(flag, call.self));
      return { call, answer, step: step && { ...step, target: target! }, isForced: true };
    });
  }

  /**
   * Whether a restart that is killed and repeated is still one restart, because a second one changes nothing. That is not
   * so with `on restart { epoch += 1 }`, since a correct server may have stored the new epoch before it is killed.
   */
  isRepeatable(state: State, restart: Call): boolean {
    const { steps } = this.take(state, restart);
    const keys = new Set(steps.map(({ target }) => this.describe(target).key));
    const killed = (target: State): State =>
      this.#replaced(state, ({ variable, owner }) =>
        variable.role === "field" && variable.storage !== "volatile" ? target.get(variable, owner) : undefined,
      );
    return steps.every(({ target }) => {
      const again = this.take(killed(target), restart).steps;
      return again.length > 0 && again.every((one) => keys.has(this.describe(one.target).key));
    });
  }

  /** The steps of the urgent actions that have no handler. */
  automaticSteps(state: State): readonly EmittingStep[] | Obstacle {
    const facts = this.#known.of(state);
    facts.automatic ??= this.#automaticSteps(state);
    return facts.automatic;
  }

  #automaticSteps(state: State): readonly EmittingStep[] | Obstacle {
    const steps: EmittingStep[] = [];
    for (const action of this.binding.automatic) {
      const attempt = this.machine.take(state, { action });
      const obstacle = this.#obstacleOf(attempt, action);
      if (obstacle) return obstacle;
      steps.push(...this.#withEvents(state, attempt.steps, (from) => this.machine.take(from, { action })));
    }
    return steps;
  }

  afterStep(from: Candidate, step: EmittingStep): Candidate {
    return { ...from, state: step.target, steps: [...from.steps, step] };
  }

  afterEffect(from: Candidate, effect: Effect): Candidate {
    return { ...(effect.step ? this.afterStep(from, effect.step) : from), effects: [...from.effects, effect] };
  }

  isRunning(state: State, { process }: Action | Variable, owner: string | undefined): boolean {
    return this.#flags.every((flag) => flag.process !== process || state.get(flag, owner) === (flag.role === "up"));
  }

  /** Whether the process of a call has crashed. */
  isDown(state: State, { handled: { action }, self }: Call): boolean {
    return this.#flags.some((flag) => flag.role === "up" && flag.process === action.process && !state.get(flag, self));
  }

  /** The first `constraint` that one of the states violates. */
  constraintOf(candidates: readonly Candidate[]): Bound | undefined {
    const violated = this.#constraints.find((one) => candidates.some(({ state }) => !this.machine.value(one, state)));
    return violated && this.#names.ofExpression(violated);
  }

  /** Candidates with the same key allow the same runs. */
  keyOf({ state, pending }: Candidate): string {
    const { key } = this.#known.of(state);
    return pending.length === 0 ? key : [key, ...pending.map((call) => callKey(call, this.machine)).sort()].join("?");
  }

  /** What the steps of a candidate emit, in a form that is equal for two lists that agree. */
  eventsOf({ steps }: Candidate): readonly Value[] {
    return this.binding.events ? this.#inEventOrder(steps.flatMap(({ events = [] }) => events)) : [];
  }

  /** Whether the system has emitted what `eventsOf` returned. */
  areEvents(observed: readonly Observed[], expected: readonly Value[]): boolean {
    if (observed.length !== expected.length || observed.some((one) => one instanceof Unreadable)) return false;
    return this.#inEventOrder(observed as Value[]).every((one, at) => equal(one, expected[at]!));
  }

  /** The order of events counts only if their ghost is a sequence. Repetitions always count. */
  #inEventOrder(events: readonly Value[]): readonly Value[] {
    return this.binding.events?.type.kind === "set" ? events.toSorted(this.machine.compare) : events;
  }

  textOf(values: readonly (Value | undefined)[]): string {
    return values.map((value) => (value === undefined ? "" : this.machine.show(value))).join(";");
  }

  #textOfSlots(state: State, slots: readonly Slot[]): string {
    return this.textOf(slots.map(({ variable, owner }) => state.get(variable, owner)));
  }

  #usesVolatile(action: Action): boolean {
    return cached(this.#volatileUsers, action, () => {
      const read = variablesOf(action);
      return this.relevant.some(
        ({ variable }) =>
          variable.process === action.process &&
          variable.storage === "volatile" &&
          !this.#flags.includes(variable) &&
          (read.has(variable) || assigns(action, variable)),
      );
    });
  }

  #obstacleOf({ refusals, cuts = [] }: Attempt, action: Action): Obstacle | undefined {
    const failure = refusals.find((one) => one.failure)?.failure;
    return failure ? { failure } : cuts[0] && { cut: this.#names.ofObstacle(cuts[0], action) };
  }

  /** Whether a call is made although it is disabled. Time also passes without a timer, unless an urgent action is due. */
  #mayBeRefused(state: State, { handled: { action, isAssumedValid }, self }: Call): boolean {
    if (isAssumedValid) return false;
    if (action.kind === "action") return this.isRunning(state, action, self);
    const urgent: Expr = { kind: "urgent", type: { kind: "bool" }, span: action.span };
    return action.kind === "tick" && !this.machine.value(urgent, state);
  }

  /**
   * Returns the answer of each step, or the one answer of a disabled call. If the variable still has an earlier answer,
   * the steps are taken again from its initial value. No action reads it, so they come in the same order.
   */
  #answersOf(state: State, call: Call, steps: readonly Step[]): readonly Value[] {
    const { answer } = call.handled;
    if (!answer) return [];
    const initial = this.machine.value(answer.initial.value, state)!;
    if (steps.length === 0) return [initial];
    const owner = answer.process && (answer.process.single ? answer.process.members[0] : call.self);
    const reset = () => this.#replaced(state, ({ variable }) => (variable === answer ? initial : undefined));
    const answering = equal(state.get(answer, owner), initial) ? steps : this.take(reset(), call).steps;
    return answering.map(({ target }) => target.get(answer, owner));
  }

  /** If the ghost still has earlier events, the steps are taken again from an empty one, as for an answer. */
  #withEvents(state: State, steps: readonly Step[], retake: (from: State) => Attempt): readonly EmittingStep[] {
    const { events: ghost } = this.binding;
    if (!ghost || steps.length === 0) return steps;
    const itemsIn = (one: State): readonly Value[] => [...(one.get(ghost, undefined) as Iterable<Value>)];
    const emptied = (): State =>
      this.#replaced(state, ({ variable }) =>
        variable === ghost ? this.machine.value(ghost.initial.value, state) : undefined,
      );
    const emitting = itemsIn(state).length === 0 ? steps : retake(emptied()).steps;
    return steps.map((step, at) => ({ events: itemsIn(emitting[at]!.target), ...step }));
  }

  withValue(state: State, changed: Slot, value: Value): State {
    return this.#replaced(state, (slot) => (slot === changed ? value : undefined));
  }

  #replaced(state: State, replacement: (slot: Slot) => Value | undefined): State {
    const values = this.#slots.map((slot) => replacement(slot) ?? state.get(slot.variable, slot.owner));
    return this.machine.assemble(
      values,
      this.machine.model.networks.map(() => []),
    );
  }
}

/**
 * Whether a constraint, an assertion, an answer or an event may depend on a ghost. Otherwise, states that differ only in
 * ghosts are one.
 */
function dependsOnGhosts({ constraints, actions }: Model, { handled, events }: Binding): boolean {
  const read: Code[] = [...constraints, ...observingAssertionsOf(actions)];
  const outputs = [
    ...handled.flatMap(({ action, answer }) => (answer ? { action, output: answer } : [])),
    ...actions.flatMap((action) => (events && assigns(action, events) ? { action, output: events } : [])),
  ];
  for (const { action, output } of outputs)
    eachStatement(action.body, (statement) => {
      if (statement.kind === "assert" || (statement.kind === "assign" && statement.place.root.variable !== output))
        return;
      read.push(...expressionsOf(statement));
    });
  return [...variablesOf(read)].some((variable) => variable.storage === "ghost" && variable !== events);
}
