/** Computes the successors of a partial match: the model steps that may bring it closer to the code's step. */

import { cached } from "../../base/support/index.ts";
import {
  type Attempt,
  type Envelope,
  equal,
  type ImmutableSet,
  isEvaluatorLimit,
  type State,
  type Step,
} from "../../checker/interpreter/index.ts";
import { cardinality, type Message, type Variable } from "../../language/ir/index.ts";
import { type Send, summaryOf } from "./action-summary.ts";
import type { NodeAction } from "./node-actions.ts";
import type { OpenModel } from "./observed-choices.ts";
import { historyKey } from "./observed-choices.ts";
import { afterStep, emptyOutbox, hasSameAddress, type Outbox, outboxKey, queuesTooMany, unreceived } from "./outbox.ts";
import { type Candidate, parameterRows, type Row } from "./parameters.ts";
import type { MatchProblem, Observe, Path } from "./problem.ts";
import { type Branch, reduced } from "./reduction.ts";
import type { MatchRule, Position } from "./request-rule.ts";
import type { TargetValue } from "./target-value.ts";
import { mayRise } from "./trends.ts";
import { valueDistance } from "./value-distance.ts";

export interface PartialMatch<Start extends Path> {
  readonly start: Start;
  readonly state: State;
  readonly outbox: Outbox;
  readonly differing: readonly TargetValue[];
  readonly previous: { readonly match: PartialMatch<Start>; readonly step: Step } | undefined;
  /** The number of actions after the start. */
  readonly depth: number;
  readonly unobserved: number;
  /** The number of steps that have made a match impossible. Zero unless the search is tolerant. */
  readonly deviations: number;
  /** The names of the actions taken that matter even if they change nothing, in order of name. */
  readonly marks: readonly string[];
  /** The positions in the rule that directs the search, if there is one. */
  readonly positions: readonly Position[] | undefined;
  /** Set once a step has stored a value beyond its declared type. */
  readonly beyond?: {
    /** The number of such steps that came no closer to the code's values and sent none of its messages. */
    readonly detours: number;
    readonly closest: number;
  };
}

/** The widened types of `compare` have no limit of their own, so this one keeps its search finite. Logs have none. */
const maxDetours = 4;
const noParameters: readonly Row[] = [new Map()];
/** A tolerant search enumerates the parameters of an action with at most this many instances. */
const maxTolerated = 256;
const maxEnumerated = 8;
/** The number of steps in which an observed choice may also take values that later steps overwrite. */
const earlyDepth = 2;

export class Expansion<Start extends Path> {
  /** Whether a full network has affected a step. The order of independent sends may matter in that case. */
  isCongested = false;
  /** The number of model steps computed so far. */
  stepCount = 0;
  evaluatorLimit: string | undefined;
  readonly #problem: MatchProblem<Start>;
  readonly #isTolerant: boolean;
  readonly #rule: MatchRule | undefined;
  #slots: readonly (readonly [Variable, string | undefined])[] | undefined;
  #exempt: readonly string[] | undefined;

  /** If `isTolerant`, the steps that make a match impossible are included too. */
  constructor(problem: MatchProblem<Start>, isTolerant: boolean, rule?: MatchRule) {
    this.#rule = rule;
    this.#problem = problem;
    this.#isTolerant = isTolerant;
  }

  starts(): readonly PartialMatch<Start>[] {
    const problem = this.#problem;
    return problem.starts.flatMap((start) => {
      const { state, steps } = start;
      const outbox = steps.reduce((box, step) => afterStep(problem, box, step, this.#isTolerant), emptyOutbox(problem));
      const differing = this.#differing(state);
      if (!this.#isTolerant && (outbox.invented > 0 || differing.some((one) => this.#isPassed(one, state)))) return [];
      const marks = steps.reduce<readonly string[]>((all, step) => this.#marked(all, step), []);
      const positions = this.#rule?.positionsAfter(steps, start.origin ?? problem.before[0]!);
      return [
        {
          start,
          state,
          outbox,
          differing,
          previous: undefined,
          depth: 0,
          unobserved: 0,
          deviations: 0,
          marks,
          positions,
        },
      ];
    });
  }

  /** The number of variables, messages and named actions that remain to be explained. */
  distance({ differing, outbox, marks, depth, positions }: PartialMatch<Start>): number {
    const { messages, including = [], sequence } = this.#problem;
    let count = differing.length + (sequence ? sequence.length - depth : 0);
    for (const [at, { isRequired }] of messages.entries()) if (isRequired && !outbox.done[at]) count++;
    for (const name of including) if (!marks.includes(name)) count++;
    if (positions && !this.#rule!.accepts(positions)) count++;
    return count;
  }

  pathOf(match: PartialMatch<Start>): Start {
    if (!match.previous) return match.start;
    const steps: Step[] = [];
    for (let at: typeof match.previous | undefined = match.previous; at; at = at.match.previous) steps.push(at.step);
    return { ...match.start, state: match.state, steps: [...match.start.steps, ...steps.reverse()] };
  }

  /** Returns a string that is equal only for partial matches with the same continuations. */
  keyOf({ start, state, outbox, marks, depth, positions }: PartialMatch<Start>): string {
    const problem = this.#problem;
    const { machine, before, actions } = problem;
    // A forged message leaves an equal one in the network.
    const isForged = start.steps[0]?.label.forged === true;
    let key = `${historyKey(machine, state)}${isForged} ${problem.sequence ? depth : ""} ${marks} ${outboxKey(problem, outbox)}\n`;
    if (positions) key += JSON.stringify(positions);
    if (before.length > 1 || actions.isOpaque) return key + machine.key(state);
    this.#slots ??= this.#writtenSlots();
    for (const [variable, owner] of this.#slots) {
      const value = state.get(variable, owner);
      key += equal(value, before[0]!.get(variable, owner)) ? ";" : `${machine.show(value)};`;
    }
    return key;
  }

  successors(match: PartialMatch<Start>, reduces: boolean): readonly PartialMatch<Start>[] {
    const problem = this.#problem;
    const { state, outbox, differing, depth, positions } = match;
    const actions = problem.sequence ? (problem.sequence[depth] ?? []) : this.#relevant(match);
    const branches: (Branch & { readonly next: PartialMatch<Start> })[] = [];
    const deviating: PartialMatch<Start>[] = [];
    for (const by of actions)
      for (const step of this.#stepsOf(by, match)) {
        const next = this.#after(match, step);
        if (next.beyond && next.beyond.detours > maxDetours) continue;
        if (next.unobserved > match.unobserved && queuesTooMany(problem, outbox, next.outbox)) continue;
        if (next.deviations === match.deviations) branches.push({ by, step, outbox: next.outbox, next });
        else if (this.#isTolerant && (by.writes.size > 0 || problem.sequence)) deviating.push(next);
      }
    const later = problem.sequence && this.#afterRepetitions(depth);
    const isReducible = reduces && !problem.actions.isOpaque && (!problem.sequence || actions.length === 1);
    const kept =
      isReducible && (!positions || this.#rule!.isOrderFree(positions))
        ? reduced(branches, { rules: problem, state, outbox, differing, actions, later, isTolerant: this.#isTolerant })
        : branches;
    // The reduction must know every enabled step, so those that break the rule are removed after it.
    return [...kept.map(({ next }) => next).filter((next) => next.positions?.length !== 0), ...deviating];
  }

  #afterRepetitions(depth: number): readonly NodeAction[] {
    const rest = this.#problem.sequence!.slice(depth);
    const end = rest.findIndex((entry) => entry.length > 1 || entry[0] !== rest[0]![0]);
    return end < 0 ? [] : rest.slice(end).flat();
  }

  #relevant({ differing, outbox, marks, positions }: PartialMatch<Start>): readonly NodeAction[] {
    const { actions, targets, messages, watched, including = [], allowsOthers, isExhaustive } = this.#problem;
    const required = new Set<Message>();
    for (const [at, { message, isRequired }] of messages.entries())
      if (isRequired && !outbox.done[at]) required.add(message);
    // If the code's messages are unknown, any send may be needed by a later step.
    const sendsMatter = allowsOthers && isExhaustive && this.#problem.areMessagesUnknown === true;
    const receivable = [...outbox.pending, ...this.#unreceived(outbox)];
    const forced = actions.all.filter(
      ({ action, sends }) =>
        (including.includes(action.name) && !marks.includes(action.name)) ||
        this.#rule?.needs(positions!, action) ||
        (sendsMatter && sends.length > 0) ||
        receivable.some(({ message }) => message === action.receives?.message),
    );
    const agreeing = targets.filter((one) => !differing.includes(one)).map(({ variable }) => variable);
    return actions.select(
      { differing: differing.map(({ variable }) => variable), agreeing, required: [...required], watched, forced },
      this.#isTolerant,
    );
  }

  #unreceived(outbox: Outbox): readonly Envelope[] {
    const { held } = this.#problem;
    return held ? unreceived(this.#problem, outbox, held.envelopes) : [];
  }

  #stepsOf(by: NodeAction, match: PartialMatch<Start>): readonly Step[] {
    const { machine, take, held, targets, messages } = this.#problem;
    const isLate = !this.#problem.sequence && match.depth >= earlyDepth;
    const observe: Observe = () => ({ extent: "intermediate", targets, messages, isLate });
    const { action, self } = by;
    const { state, outbox } = match;
    const attempts: Attempt[] = [];
    for (const one of action.receives ? this.#unreceived(outbox) : [])
      if (one.message.id === action.receives!.message.id && one.to === self)
        attempts.push(held!.receive(state, by, one, observe));
    if (action.receives && (held || !take))
      for (const one of outbox.pending) {
        if (one.message !== action.receives.message || one.to !== self) continue;
        const envelope = (other: typeof one) => hasSameAddress(one, other) && one.fields.equals(other.fields);
        attempts.push(machine.take(state, { action, self, envelope, forgeries: [], observe }));
      }
    else
      for (const parameters of this.#rowsOf(by, match))
        attempts.push(
          take ? take(state, by, parameters, observe) : machine.take(state, { action, self, parameters, observe }),
        );
    const mayBlockInternal = by.sends.length > 0 && (by.internal.size > 0 || action.receives !== undefined);
    for (const { steps, refusals, cut } of attempts) {
      this.stepCount += steps.length;
      this.evaluatorLimit ??= refusals.find(({ failure }) => failure && isEvaluatorLimit(failure))?.reason;
      if (mayBlockInternal && cut > 0) this.isCongested = true;
      if (steps.some(({ sent }) => sent.some(({ dropped }) => dropped))) this.isCongested = true;
      if (mayBlockInternal && refusals.some(({ network }) => network)) this.isCongested = true;
    }
    return attempts.length === 1 ? attempts[0]!.steps : attempts.flatMap(({ steps }) => steps);
  }

  #rowsOf(by: NodeAction, { state, outbox, positions }: PartialMatch<Start>): readonly Row[] {
    const { machine, messages, rowsOf, allowsOthers, before, internal, sequence, including, ignoresResends } =
      this.#problem;
    const { action, self } = by;
    const given = rowsOf?.(action) ?? noParameters;
    if (by.certainSends.length === 0) return given;
    // Otherwise, an action that writes nothing is useful only for the code's messages that it sends.
    const mayBeNeeded =
      by.writes.size > 0 ||
      by.sends.length > 1 ||
      sequence !== undefined ||
      including?.includes(action.name) ||
      this.#rule?.needs(positions!, action) ||
      this.#problem.areMessagesUnknown ||
      this.#problem.actions.isOpaque ||
      this.#problem.actions.all.some(({ queries }) => queries.has(by.sends[0]!.message));
    if (allowsOthers && (mayBeNeeded || by.sends[0]!.to.type.kind === "set")) return given;
    const instances = action.parameters.reduce((product, { local }) => product * cardinality(local.type), 1);
    const isKept = ({ message }: Send) => machine.model.networks[message.network]?.discipline === "set";
    // Trying a few instances costs less than going through the messages that the network has retained.
    if (instances <= maxEnumerated && mayBeNeeded && !ignoresResends && by.sends.some(isKept)) return given;
    const known = new Map<Message, readonly Candidate[]>();
    const candidates = (message: Message) =>
      cached(known, message, () => {
        const { discipline } = machine.model.networks[message.network]!;
        const mayRepeat =
          (discipline === "set" || discipline === "synchronous") &&
          (mayBeNeeded || by.sends[0]!.to.type.kind === "set");
        const sent = messages.filter(
          (one, at) => one.message === message && one.from === self && (mayRepeat || !outbox.done[at]),
        );
        if (!mayRepeat || discipline !== "set" || ignoresResends) return sent;
        const retained = before[0]!
          .envelopes(message.network)
          .flatMap(({ envelope: { message: type, from, to, fields } }) =>
            type === message && from === self ? [{ to, fields: [...fields] }] : [],
          );
        return [...sent, ...retained];
      });
    const { byzantine } = machine.model;
    this.#exempt ??= byzantine ? [...(state.get(byzantine.variable) as ImmutableSet<string>)] : [];
    const exempt = by.internal.size > 0 ? [...internal, ...this.#exempt] : this.#exempt;
    const rows = given.flatMap((row) =>
      parameterRows({ machine, state, action, self, known: row, candidates, exempt }),
    );
    if (!this.#isTolerant || (!mayBeNeeded && candidates(by.sends[0]!.message).length === 0)) return rows;
    return instances <= maxTolerated ? given : rows;
  }

  #after(match: PartialMatch<Start>, step: Step): PartialMatch<Start> {
    const { target: state } = step;
    const outbox = afterStep(this.#problem, match.outbox, step, this.#isTolerant);
    const isChanged = ({ variable, owner }: TargetValue) =>
      !equal(state.get(variable, owner), match.state.get(variable, owner));
    const changed = this.#problem.targets.filter(isChanged);
    // Comparing an unchanged variable again would make a long step quadratic in the size of its values.
    const differs = (one: TargetValue) =>
      changed.includes(one) ? !equal(one.value, state.get(one.variable, one.owner)) : match.differing.includes(one);
    const differing = changed.length === 0 ? match.differing : this.#problem.targets.filter(differs);
    const deviates = outbox.invented > match.outbox.invented || changed.some((one) => this.#isPassed(one, state));
    const hasSent = outbox.done.some((isDone, at) => isDone !== match.outbox.done[at]);
    const isObserved = changed.length > 0 || hasSent;
    const { machine, sequence, maxUnobserved = Infinity } = this.#problem;
    const isLimited =
      !(machine.model as OpenModel).firstTypeOf || sequence || hasSent || (!isObserved && maxUnobserved !== Infinity);
    return {
      start: match.start,
      state,
      outbox,
      differing,
      previous: { match, step },
      depth: match.depth + 1,
      unobserved: match.unobserved + (isObserved ? 0 : 1),
      deviations: match.deviations + (deviates ? 1 : 0),
      marks: this.#marked(match.marks, step),
      positions: this.#rule?.next(match.positions!, step, match.state),
      beyond: isLimited ? match.beyond : this.#beyond(match, state),
    };
  }

  #beyond({ state: before, beyond }: PartialMatch<Start>, state: State): PartialMatch<Start>["beyond"] {
    const { machine, targets } = this.#problem;
    this.#slots ??= this.#writtenSlots();
    const isBeyond = this.#slots.some(([variable, owner]) => {
      const value = state.get(variable, owner);
      return (
        value !== before.get(variable, owner) &&
        !machine.isOfType((machine.model as OpenModel).firstTypeOf!(variable), value)
      );
    });
    if (!isBeyond) return beyond;
    const distanceIn = (one: State) =>
      targets.reduce((sum, { variable, owner, value }) => sum + valueDistance(one.get(variable, owner), value), 0);
    const { detours = 0, closest = distanceIn(before) } = beyond ?? {};
    const distance = distanceIn(state);
    return distance < closest ? { detours, closest: distance } : { detours: detours + 1, closest };
  }

  #differing(state: State): readonly TargetValue[] {
    return this.#problem.targets.filter(({ variable, owner, value }) => !equal(value, state.get(variable, owner)));
  }

  /** Whether a variable that only rises, or only falls, can no longer reach its target. */
  #isPassed({ variable, owner, value }: TargetValue, state: State): boolean {
    const trend = this.#problem.actions.trends.get(variable);
    if (trend === undefined || trend === "any") return false;
    const now = state.get(variable, owner);
    return !(trend === "up" ? mayRise(variable.type, now, value) : mayRise(variable.type, value, now));
  }

  /** Restarting a timer matters even if the timer keeps its value. */
  #marked(marks: readonly string[], { label: { action } }: Step): readonly string[] {
    if (marks.includes(action.name)) return marks;
    let isMarked = this.#problem.including?.includes(action.name);
    for (const { role } of summaryOf(action).writes.keys()) isMarked ||= role === "timer";
    return isMarked ? [...marks, action.name].sort() : marks;
  }

  #writtenSlots(): readonly (readonly [Variable, string | undefined])[] {
    const { actions, starts } = this.#problem;
    const variables = new Set(actions.trends.keys());
    for (const { label } of starts.length > 1 ? starts.flatMap(({ steps }) => steps) : [])
      for (const one of [label.action, label.handshake?.handler])
        for (const variable of one ? summaryOf(one).writes.keys() : []) variables.add(variable);
    return [...variables].flatMap((variable) =>
      (variable.process?.members ?? [undefined]).map((owner) => [variable, owner] as const),
    );
  }
}
