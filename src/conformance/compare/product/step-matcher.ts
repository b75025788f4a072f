/**
 * Finds the sequences of model actions that a step of an implemented node may stand for. It states the step as a
 * problem for the directed search in `traces/matching`, and follows the actions that the code names in `action`.
 */
import { cached } from "../../../base/support/index.ts";
import type { Envelope, Machine, State } from "../../../checker/interpreter/index.ts";
import { roomOf, type Variable } from "../../../language/ir/index.ts";
import {
  findMatches,
  findNearMisses,
  type LooseMatch,
  type MatchOutcome,
  type MatchProblem,
  NodeActions,
  type Observe,
  RequestRule,
  type RequestSettings,
  type SentMessage,
  type StepInput,
  summaryOf,
  type TargetValue,
} from "../../../traces/matching/index.ts";
import { comparedFields } from "../code/compared-fields.ts";
import type { StepEffects } from "../code/node.ts";
import type { Actor, Explained } from "../model/adversary.ts";
import type { InFlightMessages } from "../model/in-flight-messages.ts";
import type { SharedVariables } from "../model/shared-variables.ts";
import { exactProblem, settledMatches } from "./exact-matching.ts";
import { EvaluatorLimitReached, MatchLimitReached } from "./match-limit.ts";

/** A step of a node's code, to be matched from any of `states`. */
export interface CodeStep {
  readonly states: readonly State[];
  readonly actor: Actor;
  readonly received: Envelope | undefined;
  /** If the node holds messages: those that the model may handle at any point of the step. */
  readonly held: readonly Envelope[] | undefined;
  /** Returns the ways in which the model can begin the step. */
  readonly starts: (observe: Observe) => readonly Explained[];
  readonly effects: StepEffects;
  /** If a crash interrupts the step: the effects of the complete step, whose other messages the model may also send. */
  readonly whole?: StepEffects;
}

export interface MatcherSettings {
  /** The unobservable variables. */
  readonly hidden: ReadonlySet<Variable>;
  /** Whether to find every matching state, and not only the nearest. */
  readonly isExhaustive: boolean;
  readonly maxStates: number;
  readonly requests: RequestSettings;
}

/** Once the named actions have matched, other matches get this share of the limit. */
const shareAfterHints = 1 / 20;

export class StepMatcher {
  /**
   * Set once the limit has cut short a search that had found matches. Model states may be missing from then on, so a
   * step that has no match proves nothing.
   */
  limitReached: MatchLimitReached | undefined;
  /** The undeclared matches that the input's name does not imply, as entries of `sequences`, by their text. */
  readonly sequences = new Map<string, readonly string[]>();
  readonly #machine: Machine;
  readonly #inFlight: InFlightMessages;
  readonly #memory: SharedVariables;
  readonly #settings: MatcherSettings;
  readonly #timers: ReadonlySet<Variable>;
  /** The variables whose values after a crash say nothing about those before it. */
  readonly #reset: ReadonlySet<Variable>;
  readonly #actions = new Map<Actor["parts"], NodeActions>();
  readonly #actionsWithHandlers = new Map<Actor["parts"], NodeActions>();

  constructor(machine: Machine, inFlight: InFlightMessages, memory: SharedVariables, settings: MatcherSettings) {
    const { variables, actions } = machine.model;
    this.#machine = machine;
    this.#inFlight = inFlight;
    this.#memory = memory;
    this.#settings = settings;
    this.#timers = new Set(variables.filter(({ role }) => role === "timer"));
    this.#reset = new Set([
      ...variables.filter(({ storage }) => storage === "volatile"),
      ...actions.flatMap((action) => (action.kind === "crash" ? [...summaryOf(action).writes.keys()] : [])),
    ]);
  }

  /**
   * Returns the paths that reach the code's variables, send its messages and satisfy `accepts`. Throws
   * `MatchLimitReached` if the limit leaves it open whether there is one.
   */
  match(step: CodeStep, accepts: (explained: Explained) => boolean): readonly Explained[] {
    const targets = this.#targetsOf(step);
    if (!targets.every((target) => target !== undefined)) return [];
    const rule = this.#ruleOf(step, targets);
    const found = this.#match(step, targets, accepts, rule);
    const exact = exactCallOf(step);
    if (exact) return step.whole ? found : settledMatches(this.#machine, found, exact, step.effects);
    const [first] = found;
    const sequence = first && !step.whole && rule?.undeclaredSequenceOf(first.steps, first.origin ?? step.states[0]!);
    if (sequence) this.sequences.set(sequence.join(), sequence);
    return found;
  }

  /** For a step that has no match, returns the one that it would have without the rule for requests. */
  looseMatch(
    step: CodeStep,
    accepts: (explained: Explained) => boolean,
    maxStates: number = this.#settings.maxStates,
  ): LooseMatch | undefined {
    const targets = this.#targetsOf(step);
    if (!targets.every((target) => target !== undefined)) return undefined;
    const problem = { ...this.#problemOf(step, targets, this.#messagesOf(step), accepts), maxStates };
    // Independent actions match in any order, and the one that begins with the request's action explains most.
    const lenient = this.#ruleOf(step, targets, { initiatorOf: () => "node" });
    const path = matchesOf(step, { ...problem, rule: lenient }).found[0] ?? matchesOf(step, problem).found[0];
    return path && this.#ruleOf(step, targets)?.looseMatchOf(path.steps, path.origin ?? step.states[0]!);
  }

  #ruleOf(
    { states, effects, whole }: CodeStep,
    targets: readonly TargetValue[],
    changes?: Partial<StepInput>,
  ): RequestRule | undefined {
    const { call, steps } = whole ?? effects;
    const input = call?.node.requests.inputOf(call.before, call.input, steps, states[0]!);
    return input && new RequestRule({ ...input, ...changes }, this.#settings.requests, targets, whole !== undefined);
  }

  #match(
    step: CodeStep,
    targets: readonly TargetValue[],
    accepts: (explained: Explained) => boolean,
    rule: RequestRule | undefined,
  ): readonly Explained[] {
    const messages = this.#messagesOf(step);
    if (this.#overflows(step, messages)) return [];
    const inferring = { ...this.#problemOf(step, targets, messages, accepts), rule };
    const exact = exactCallOf(step);
    const problem = exact ? exactProblem(inferring, exact, step.effects) : inferring;
    const { found, limit, evaluatorLimit } = matchesOf(step, problem);
    if (evaluatorLimit && found.length === 0) throw new EvaluatorLimitReached(step.actor.name, evaluatorLimit);
    if (evaluatorLimit && problem.isExhaustive)
      this.limitReached ??= new EvaluatorLimitReached(step.actor.name, evaluatorLimit);
    if (!limit) return found;
    const reached = new MatchLimitReached(step.actor.name, this.#settings.maxStates);
    if (found.length === 0) throw reached;
    this.limitReached ??= reached;
    return found;
  }

  /** Returns paths that come close to a step that has no match. */
  nearMisses(step: CodeStep): readonly Explained[] {
    const targets = this.#targetsOf(step, true).filter((target) => target !== undefined);
    const { rowsOf: _, ...problem } = this.#problemOf(step, targets, this.#messagesOf(step), () => true);
    return findNearMisses({ ...problem, watched: this.#timers });
  }

  #problemOf(
    { states, actor, starts, effects, whole, held }: CodeStep,
    targets: readonly TargetValue[],
    messages: readonly SentMessage[],
    accepts: (explained: Explained) => boolean,
  ): MatchProblem<Explained> {
    const machine = this.#machine;
    const { hidden, isExhaustive, maxStates } = this.#settings;
    const { asked } = whole ?? effects;
    return {
      machine,
      actions: cached(held ? this.#actionsWithHandlers : this.#actions, actor.parts, () =>
        NodeActions.of(machine.model, actor.parts, true, held !== undefined),
      ),
      ...(held && { held: { envelopes: held, receive: this.#receive } }),
      before: states,
      starts: starts(() => ({ extent: "intermediate", targets, messages })),
      targets,
      messages,
      allowsOthers: false,
      isOrdered: true,
      isRetained: (envelope) => this.#inFlight.isAlreadyRetained(states[0]!, envelope),
      internal: actor.parts.map(({ name }) => name),
      watched: isExhaustive ? hidden : this.#timers,
      isExhaustive,
      maxStates,
      accepts,
      rowsOf: ({ name }) => (name === asked?.name ? [asked.parameters] : undefined),
    };
  }

  readonly #receive: NonNullable<MatchProblem<Explained>["held"]>["receive"] = (
    state,
    { action, self },
    wanted,
    observe,
  ) => {
    const { textOf, isForged } = this.#inFlight;
    const envelope = (other: Envelope) => textOf(other) === textOf(wanted);
    return this.#machine.take(state, {
      action,
      self,
      envelope,
      observe,
      forgeries: isForged(state, wanted) ? [wanted] : [],
    });
  };

  /** An entry is undefined if the code has no valid value for a variable. */
  #targetsOf({ states, actor, effects, whole }: CodeStep, isLenient = false): readonly (TargetValue | undefined)[] {
    const { after, writes } = effects;
    const targets: (TargetValue | undefined)[] = [];
    for (const [at, { variable, owner }] of comparedFields(this.#machine.model, actor).entries()) {
      if (whole && !isLenient && this.#reset.has(variable)) continue;
      const value = whole && !isLenient ? after.kept[at] : after.shown[at];
      targets.push(value === undefined ? undefined : { variable, owner, value });
    }
    for (const { name, variable, owner } of this.#memory.locations)
      targets.push({ variable, owner, value: writes.get(name) ?? states[0]!.get(variable, owner) });
    return targets;
  }

  #messagesOf({ states, effects, whole }: CodeStep): readonly SentMessage[] {
    const inFlight = this.#inFlight;
    const byzantine = inFlight.byzantine(states[0]!);
    const convert = (envelope: Envelope, isSent: boolean): SentMessage => {
      const { message, from, to, fields } = envelope;
      const isOnce = inFlight.retains(envelope) || inFlight.isSynchronous(envelope);
      const isKnown = isOnce && inFlight.inFlight(states[0]!).includes(inFlight.textOf(envelope));
      return { message, from, to, fields: fields.toArray(), isRequired: isSent && !isKnown };
    };
    const unsent = whole?.sent.map(inFlight.textOf);
    for (const envelope of unsent ? effects.sent : []) {
      const at = unsent!.indexOf(inFlight.textOf(envelope));
      if (at >= 0) unsent![at] = "";
    }
    return [
      ...effects.sent.map((envelope) => convert(envelope, true)),
      ...(whole?.sent.filter((_one, at) => unsent![at] !== "").map((envelope) => convert(envelope, false)) ?? []),
    ].filter(({ to }) => !byzantine.has(to));
  }

  /** Whether the required messages exceed the capacity of a network that does not drop them. */
  #overflows({ states, received, held = [] }: CodeStep, messages: readonly SentMessage[]): boolean {
    return this.#machine.model.networks.some((network) => {
      const { id, each, discipline, overflow, handshake } = network;
      const room = roomOf(network);
      if (room === undefined || each || handshake || overflow === "drop") return false;
      if (discipline !== "unordered" && discipline !== "fifo") return false;
      let count = messages.filter(({ message, isRequired }) => isRequired && message.network === id).length;
      if (count === 0) return false;
      for (const parcel of states[0]!.envelopes(id)) count += parcel.count - parcel.duplicates;
      count -= held.filter(({ message }) => message.network === id).length;
      return count - (received?.message.network === id ? 1 : 0) > room;
    });
  }
}

/** Returns the call of a step if its node has exact matching. */
function exactCallOf({ whole, effects }: CodeStep): StepEffects["call"] {
  const { call } = whole ?? effects;
  return call?.node.requests.isExact ? call : undefined;
}

function matchesOf(step: CodeStep, problem: MatchProblem<Explained>): MatchOutcome<Explained> {
  const named = step.whole ? [] : step.effects.steps.flatMap(({ action }) => action ?? []);
  return named.length > 0 ? matchNamed(problem, named) : findMatches(problem);
}

/**
 * Matches a step whose code names its actions. The names may be incomplete, so it tries exactly these actions in order,
 * then these actions in any order and number, and then all actions.
 */
function matchNamed(problem: MatchProblem<Explained>, named: readonly string[]): MatchOutcome<Explained> {
  const { machine, actions, starts, isExhaustive, maxStates } = problem;
  const opening = starts.flatMap(({ steps }) => steps.map(({ label }) => label.action.name));
  const sequence = named
    .slice(opening.includes(named[0]!) ? 1 : 0)
    .map((name) => actions.all.filter(({ action }) => action.name === name));
  const including = [...new Set(named)];
  const only = actions.all.filter(({ action }) => action.receives || including.includes(action.name));
  for (const narrowed of [{ sequence }, { actions: new NodeActions(machine.model, only) }]) {
    const hinted = findMatches({ ...problem, including, ...narrowed });
    if (hinted.found.length === 0) continue;
    if (!isExhaustive) return hinted;
    // Other matches may differ in unobservable variables, which later steps may depend on.
    const others = findMatches({ ...problem, maxStates: maxStates * shareAfterHints });
    return { found: [...hinted.found, ...others.found], limit: others.limit };
  }
  const [complete, any] = [findMatches({ ...problem, including }), findMatches(problem)];
  // If only the rule for requests excludes the named actions, it is not the names that are wrong.
  const isLoose = () =>
    any.found.length > 0 && findMatches({ ...problem, including, rule: undefined }).found.length > 0;
  if (complete.found.length === 0) return complete.limit || isLoose() ? complete : any;
  return isExhaustive ? { found: [...complete.found, ...any.found], limit: any.limit } : complete;
}
