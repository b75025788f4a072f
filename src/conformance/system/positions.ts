/**
 * The rule that a real system must follow. A *position* is the set of model states that explain a run so far. A call
 * takes each of them to its successors:
 *
 * 1. If the action is enabled, the model takes it once, with the call's arguments. Otherwise the state stays.
 * 2. The model takes urgent actions that have no handler, until none is enabled.
 *
 * The successors that look the same from outside form an *outcome*, and the system must show one of the outcomes. For
 * example, if `toss` picks a hidden side, it has one outcome with two states. `reveal` then has two with one state each.
 * `orders.ts` extends the rule to calls that overlap.
 *
 * An answer is no part of a position. It would multiply the positions, and a disabled call would have to repeat the
 * answer before it.
 */
import { assert, cached, distinct, groupBy } from "../../base/support/index.ts";
import type { Failure, Machine, State, Value } from "../../checker/interpreter/index.ts";
import type { Bound } from "../../language/ir/index.ts";
import { AvoidedSteps } from "./avoided-steps.ts";
import { type Binding, SetupError } from "./binding.ts";
import { type Call, membersOf } from "./calls.ts";
import type { View } from "./observation.ts";
import { endsOfOrders, type MadeCall } from "./orders.ts";
import {
  type Candidate,
  continuing,
  type NoMove,
  type Obstacle,
  statesBefore,
  TooManyCandidates,
  Transitions,
} from "./transitions.ts";

export interface Position {
  readonly candidates: readonly Candidate[];
  readonly key: string;
  readonly view: View;
  /** Set if a `constraint` excludes further calls. */
  readonly bound: Bound | undefined;
}

export interface Outcome extends Position {
  /** The answer of a call that is made alone. */
  readonly answer: Value | undefined;
  readonly events: readonly Value[];
  /** Identifies the view, the answer and the events. */
  readonly appearance: string;
  /** The candidates, and those that other orders of the calls have made equal to one of them. */
  readonly explanations: readonly Candidate[];
}

/** A call that can be made at a position. */
export interface Move {
  readonly call: Call;
  readonly isEnabled: boolean;
  readonly outcomes: readonly Outcome[];
  /** Set if calls overlap or are pending: the calls to make, and the end of each of their orders. */
  readonly orders?: { readonly calls: readonly Call[]; readonly ends: readonly Candidate[] };
  /** Set if the model itself fails. There are no outcomes then. */
  readonly failure?: Failure;
  /** Whether to wait the whole settling time even after the expected change, which might be undone or repeated. */
  readonly mustLast?: boolean;
  /** Set if the answer is known to be wrong. */
  readonly ignoresAnswer?: boolean;
}

export const keepsPosition = ({ outcomes, failure }: Move, { key }: Position): boolean =>
  !failure && outcomes.every((outcome) => outcome.key === key);

export const pendingCalls = ({ candidates }: Position): number =>
  candidates.reduce((most, { pending }) => Math.max(most, pending.length), 0);

/** A candidate in which no urgent action is enabled, with its key. */
interface Final {
  readonly key: string;
  readonly candidate: Candidate;
}

export class Positions {
  readonly machine: Machine;
  readonly binding: Binding;
  readonly transitions: Transitions;
  /** These steps are impossible. */
  readonly avoided: AvoidedSteps;
  readonly #initial: readonly Outcome[];
  readonly #maxCandidates: number;

  constructor(machine: Machine, binding: Binding, maxCandidates: number) {
    this.machine = machine;
    this.binding = binding;
    this.transitions = new Transitions(machine, binding);
    this.avoided = new AvoidedSteps(this.transitions);
    this.#maxCandidates = maxCandidates;
    const { states, failures } = machine.initialStates();
    const { events } = binding;
    if (events && states.some((state) => [...(state.get(events, undefined) as Iterable<Value>)].length > 0))
      throw new SetupError(
        `\`events\` names \`${events.name}\`, but that does not start empty`,
        undefined,
        events.span,
      );
    const start = failures[0]
      ? { failure: failures[0] }
      : this.#settled(states.map((state) => continuing({ state, steps: [], effects: [], pending: [] })));
    if ("failure" in start)
      throw new SetupError(`the model fails at its start: ${start.failure.message}`, undefined, start.failure.span);
    if ("cut" in start) throw new SetupError(`the model's first urgent actions are cut by ${start.cut!.text}`);
    this.#initial = start;
  }

  get initial(): readonly Outcome[] {
    return this.#initial.map((one) => ({ ...one, key: one.key + this.avoided.routeMark(one.candidates) }));
  }

  /** The position of states that look the same, whether or not the model can reach them. */
  positionOf(states: readonly State[]): Position {
    return this.outcomesOf(states.map((state) => ({ state, steps: [], effects: [], pending: [] })))[0]!;
  }

  move(position: Position, call: Call): Move | NoMove {
    if (position.bound) return { cut: position.bound };
    const isAlone = !call.partners && pendingCalls(position) === 0;
    const move = isAlone ? this.#moveAlone(position, call) : this.#moveInAnyOrder(position, call);
    if ("cut" in move) return move;
    const whole: Move = "call" in move ? move : { call, isEnabled: true, outcomes: [], ...move };
    const ends = (): readonly Candidate[] => whole.orders?.ends ?? whole.outcomes.flatMap((one) => one.explanations);
    const isKilled = call.killedAt ?? call.partners?.some((one) => one.call.killedAt);
    if (isKilled && !ends().every(this.#mayBeKilled)) return { cut: undefined };
    const avoided = this.avoided.partOf(position.candidates, call, ends);
    if (!avoided) return whole;
    const isClear = !isAlone || whole.outcomes.length === 1;
    return avoided === "answer" && isClear ? { ...whole, ignoresAnswer: true } : { cut: undefined };
  }

  readonly #mayBeKilled = (end: Candidate): boolean =>
    end.effects.every(
      ({ call }, at) => !call.killedAt || this.transitions.isRepeatable(statesBefore(end, at)[0]!, call),
    );

  /** The end of each order of the calls that a move has made, whatever their answers and times. */
  endsOf({ candidates }: Position, { orders }: Move, made: readonly MadeCall[]): readonly Candidate[] {
    const unknown = made.flatMap(({ call, isUnknown }) => (isUnknown ? call : []));
    if (orders && unknown.length === 0) return orders.ends;
    const calls = made.map(({ call }) => call);
    const ends = endsOfOrders(this.transitions, candidates, { calls, unknown }, this.#maxCandidates);
    assert("length" in ends, "a move has tried every step that its calls can take");
    return ends;
  }

  /** Groups the ends of orders by their view. */
  outcomesOf(ends: readonly Candidate[]): readonly Outcome[] {
    const finals = ends.map((candidate) => ({ key: this.transitions.keyOf(candidate), candidate }));
    return this.#grouped(finals, () => undefined);
  }

  #moveAlone({ candidates }: Position, call: Call): Move | Obstacle {
    const successors: Candidate[] = [];
    let isPossible = true;
    for (const previous of candidates) {
      const effects = this.transitions.effectsOf(previous.state, call);
      if (!("length" in effects)) return effects;
      for (const effect of effects) successors.push(this.transitions.afterEffect(continuing(previous), effect));
      isPossible &&= effects.length > 0;
    }
    const isEnabled = successors.some(({ steps }) => steps.length > 0);
    if (!isPossible) {
      const text = `uncompared variables, which leave open whether ${call.handled.action.name} may be called`;
      return { cut: isEnabled ? { text, settings: [] } : undefined };
    }
    const outcomes = this.#settled(successors);
    return "length" in outcomes ? { call, isEnabled, outcomes } : outcomes;
  }

  #moveInAnyOrder({ candidates }: Position, call: Call): Move | Obstacle {
    const calls = membersOf(call);
    const ends = endsOfOrders(this.transitions, candidates, { calls, unknown: [] }, this.#maxCandidates);
    if (!("length" in ends)) return ends;
    // A call may wait for a paused process, or follow the start of a restart. It is not sent to a process that stays away.
    const before = candidates[0]!.state;
    const hasProcess = (one: Call, at: number): boolean =>
      one.handled.action.kind !== "action" ||
      ([before, ends[0]!.state].some((state) => this.transitions.isRunning(state, one.handled.action, one.self)) &&
        (at > 0 || !this.transitions.isDown(before, one)));
    if (ends.length === 0 || !calls.every(hasProcess)) return { cut: undefined };
    const outcomes = this.outcomesOf(ends);
    return { call, isEnabled: true, outcomes, orders: { calls, ends } };
  }

  /** Takes the automatic actions in every order, and groups the states in which they end. */
  #settled(successors: readonly Candidate[]): readonly Outcome[] | Obstacle {
    const { transitions } = this;
    const answerOf = ({ effects }: Candidate): Value | undefined => effects[0]?.answer;
    const found = new Map<string, Final>();
    const add = (candidate: Candidate): void => {
      const [key, events] = [transitions.keyOf(candidate), transitions.eventsOf(candidate)];
      // A cycle of urgent actions that emits would give a new candidate each time. Look for one at each doubling.
      const earlier =
        events.length > 0 && Number.isInteger(Math.log2(candidate.steps.length)) ? candidate.steps.slice(0, -1) : [];
      const repeated = earlier.findLastIndex(
        ({ target }) => transitions.keyOf({ ...candidate, state: target }) === key,
      );
      if (repeated >= 0 && candidate.steps.slice(repeated + 1).some((step) => step.events?.length))
        throw this.#endlessActions(candidate.state);
      cached(found, `${key}|${transitions.textOf([answerOf(candidate), ...events])}`, () => ({ key, candidate }));
      if (found.size > this.#maxCandidates) throw new TooManyCandidates();
    };
    successors.forEach(add);
    const finals: Final[] = [];
    for (const one of found.values()) {
      const steps = transitions.automaticSteps(one.candidate.state);
      if (!("length" in steps)) return steps;
      for (const step of steps) add(transitions.afterStep(one.candidate, step));
      const cut = steps.length > 0 && transitions.constraintOf([one.candidate]);
      if (cut) return { cut };
      if (steps.length === 0) finals.push(one);
    }
    if (finals.length === 0) throw this.#endlessActions([...found.values()].at(-1)!.candidate.state);
    return this.#grouped(finals, answerOf);
  }

  #grouped(finals: readonly Final[], answerOf: (candidate: Candidate) => Value | undefined): readonly Outcome[] {
    const { transitions } = this;
    const groups = groupBy(finals, ({ candidate }) => {
      const outputs = transitions.textOf([answerOf(candidate), ...transitions.eventsOf(candidate)]);
      return `${transitions.describe(candidate.state).viewText};${outputs}`;
    });
    const outcomes: Outcome[] = [];
    for (const [appearance, group] of groups) {
      const members = group.length === 1 ? group : distinct(group, ({ key }) => key);
      const candidates = members.map(({ candidate }) => candidate);
      const { key, candidate: first } = group[0]!;
      outcomes.push({
        candidates,
        key:
          (members.length === 1
            ? key
            : members
                .map((one) => one.key)
                .sort()
                .join("\n")) + this.avoided.routeMark(candidates),
        view: transitions.describe(first.state).view,
        bound: transitions.constraintOf(candidates),
        answer: answerOf(first),
        events: transitions.eventsOf(first),
        appearance,
        explanations: members === group ? candidates : group.map(({ candidate }) => candidate),
      });
    }
    return outcomes;
  }

  #endlessActions(state: State): SetupError {
    const { name, span } = this.machine.expand(state, this.binding.automatic).steps[0]!.label.action;
    const message = `the urgent action \`${name}\` never ends, so the system has no state to settle in`;
    return new SetupError(message, "give it a guard that becomes false, or a handler", span);
  }
}
