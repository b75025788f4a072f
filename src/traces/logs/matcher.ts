/**
 * Matches one event against one model state: finds the model steps that explain the event, or the reasons why none
 * does. Everything that the event records (parameters, the received message, sent messages, variables before and after)
 * must agree with the step; anything omitted is unconstrained.
 */

import type { HeaderLine } from "../../base/log/index.ts";
import type { Envelope, Machine, Observation, Refusal, State, Step } from "../../checker/interpreter/index.ts";
import type { Action, Message, Model } from "../../language/ir/index.ts";
import { defaultMaxMatchStates, type RequestRule, type Row, type StepInput, summaryOf } from "../matching/index.ts";
import { byzantineNodes, isForged } from "./byzantine.ts";
import { Comparison, compareSent, type Difference, type IgnoredVariables } from "./comparison.ts";
import { EventParser, type ParsedEvent } from "./event-parser.ts";
import { type HeldEnvelopes, matchHeldEvent, nearMissesOfHeldEvent } from "./held-events.ts";
import {
  type EventContext,
  type EventMatches,
  type Explanation,
  matchImplementationStep,
  nearMissesOfStep,
  retainedIn,
} from "./implementation-steps.ts";
import type { Item } from "./log/items.ts";
import type { Survey } from "./log/survey.ts";
import { LoggedInputs } from "./logged-inputs.ts";
import type { LoggedRequests } from "./logged-requests.ts";
import { type LoggedMessage, MessageViews, onlyEnvelopeOf } from "./message-views.ts";
import type { Guessing } from "./model/guesses.ts";
import type { Mapping } from "./model/mapping.ts";
import { ConversionError } from "./model-value.ts";
import { matchNamedActions, nearMissesOfNamed } from "./named-actions.ts";
import { compatibleParameters, loggedParameters, outOfRangeParameters } from "./requested-action.ts";
import type { ValueReader } from "./values.ts";

/** A step sequence that the model can take but that differs from the logged event. */
export interface Mismatch {
  readonly steps: readonly Step[];
  readonly differences: readonly Difference[];
}

export interface Matches {
  readonly explanations: readonly Explanation[];
  readonly mismatches: readonly Mismatch[];
  readonly refusals: readonly Refusal[];
  /**
   * Set if the logged received message is not in flight and the most similar in-flight messages cannot be received
   * either. Computed only if an explanation was requested.
   */
  readonly nearest?: { readonly logged: string; readonly model: readonly string[] };
  /** Why no step can ever match, for example an unknown action or a logged value of the wrong type. */
  readonly problem?: string;
  /** Describes the limit because of which explanations may be missing. */
  readonly limit?: string | undefined;
}

/** Whether the vector clocks allow the current event to have received this envelope. */
type CanReceive = (envelope: Envelope) => boolean;

/** The number of actions without a logged effect that one step may always include. */
const defaultMaxUnobserved = 3;

/** To explain a rejected event with up to this many actions, every combination of their parameters is tried. */
const maxEnumeratedActions = 3;

const envelopesOf = ({ finished, released, unfinished }: HeldEnvelopes): readonly Envelope[] =>
  [finished, released, unfinished].flat();

/** Whether an event has several actions, or logs messages from which missing parameters may follow. */
const isOpen = ({ sequence, sent, args }: ParsedEvent): boolean =>
  sequence.length > 1 ||
  (sent !== undefined &&
    sequence.some((actions) =>
      actions.some(
        (action) =>
          summaryOf(action).sends.length > 0 && action.parameters.some(({ local }) => args[local.name] === undefined),
      ),
    ));

/** Whether an event records one action with all its arguments, and nothing else. Most lines of a service do. */
function isPlainCall({ sequence, args, set, pre, unchanged, sent, received, followUps, asked }: ParsedEvent): boolean {
  const action = sequence.length === 1 && sequence[0]!.length === 1 ? sequence[0]![0] : undefined;
  if (action?.kind !== "action" || sent || received || followUps || asked) return false;
  return set.length + pre.length + unchanged.length === 0 && action.parameters.every(({ local }) => local.name in args);
}

export class Matcher {
  readonly machine: Machine;
  /** Without it, the rule for requests does not apply. */
  readonly requests: LoggedRequests | undefined;
  readonly #model: Model;
  readonly #mapping: Mapping;
  readonly values: ValueReader;
  readonly #guessing: Guessing | undefined;
  readonly #inputs: LoggedInputs | undefined;
  readonly #parser: EventParser;
  /** Translates logged messages to model messages. */
  readonly views: MessageViews;

  constructor(
    machine: Machine,
    header: HeaderLine,
    mapping: Mapping,
    values: ValueReader,
    guessing?: Guessing,
    requests?: LoggedRequests,
    survey?: Survey,
  ) {
    this.#inputs = survey && header.logged.steps ? new LoggedInputs(survey, machine.model, mapping) : undefined;
    this.requests = requests;
    this.#guessing = guessing;
    this.machine = machine;
    this.#model = machine.model;
    this.#mapping = mapping;
    this.values = values;
    this.views = new MessageViews(machine, mapping, values);
    this.#parser = new EventParser(machine.model, header, mapping, values, this.views);
  }

  /** Returns the model process that corresponds to a node in the log. */
  member(node: string): string {
    return this.#parser.member(node);
  }

  /** Resolves the names of an event's actions and variables. */
  parse(item: Extract<Item, { readonly kind: "event" | "fault" }>): ReturnType<EventParser["parse"]> {
    return this.#parser.parse(item);
  }

  /** Whether a node logs every change of every variable that its steps depend on. */
  logsAllVariables(node: string): boolean {
    return this.#parser.logsAllVariables(node);
  }

  /** Returns the logged action names that the mapping covers. */
  mappedEvents(): ReadonlySet<string> {
    return new Set(Object.keys(this.#mapping.events ?? {}));
  }

  match(
    item: Extract<Item, { readonly kind: "event" | "fault" }>,
    state: State,
    received: CanReceive,
    explained: boolean,
    ignored?: IgnoredVariables,
  ): Matches {
    const parsed = this.#parser.parse(item);
    if ("problem" in parsed) return { explanations: [], mismatches: [], refusals: [], problem: parsed.problem };
    const self = this.member(item.kind === "event" ? item.event.node : item.fault.node);
    try {
      const input = item.kind === "event" && this.#inputOf(parsed, item.event.node);
      if (input) {
        const comparison = new Comparison(this.machine, this.values, self, ignored, false);
        const targets = comparison.targets(parsed.set, parsed.unchanged, state);
        const { sequences } = this.#inputs!;
        const event = { input, targets, sequences, state, isCut: parsed.followUps?.isCut === true };
        return this.requests!.match(event, (rule) =>
          this.#explain(parsed, self, state, received, explained, ignored, rule),
        );
      }
      if (!explained && isPlainCall(parsed)) return this.#matchCall(parsed, self, state);
      return this.#explain(parsed, self, state, received, explained, ignored);
    } catch (problem) {
      if (!(problem instanceof ConversionError)) throw problem;
      return { explanations: [], mismatches: [], refusals: [], problem: problem.message };
    }
  }

  /** Returns the model actions that an event with this name may take. */
  actionsOf(node: string, name: string | null): readonly Action[] {
    return this.#parser.actionsOf(node, name);
  }

  /** Returns the message that an event logs as received, if the event names its actions and none is a handler. */
  unhandledMessage(item: Item): LoggedMessage | undefined {
    if (item.kind !== "event" || item.event.action === null || !item.event.msg?.received) return undefined;
    const parsed = this.#parser.parse(item);
    if ("problem" in parsed || parsed.sequence.some((actions) => actions.some(({ receives }) => receives)))
      return undefined;
    const isIgnored = parsed.sequence.length === 0 && typeof item.event.action === "string";
    return isIgnored ? undefined : this.views.patternIfValid(item.event.msg.received);
  }

  /** Returns the message types that the event may receive. */
  receivable(item: Extract<Item, { readonly kind: "event" }>): ReadonlySet<Message> {
    const parsed = this.#parser.parse(item);
    if ("problem" in parsed) return new Set();
    if (parsed.held) return new Set(envelopesOf(parsed.held).map(({ message }) => message));
    const unhandled = this.unhandledMessage(item);
    if (unhandled) return new Set([unhandled.message]);
    const actions = parsed.sequence.flat();
    return new Set(actions.flatMap(({ receives }) => (receives ? [receives.message] : [])));
  }

  /**
   * Whether the event could receive one of several messages, so that more candidates may arrive as other nodes advance.
   */
  hasAmbiguousReceive(item: Item): boolean {
    if (item.kind === "gap") return true;
    const parsed = this.#parser.parse(item);
    if ("problem" in parsed) return false;
    if (parsed.held) return envelopesOf(parsed.held).length > 0;
    const receives = parsed.sequence.some((actions) => actions.some((action) => action.receives));
    return receives && !(parsed.received && this.views.isComplete(parsed.received));
  }

  #inputOf(parsed: ParsedEvent, node: string): StepInput | undefined {
    return this.requests && this.#inputs?.inputOf(parsed, node, this.values);
  }

  /** The short way for an event with nothing to compare: every step of its action explains it. */
  #matchCall({ sequence, args }: ParsedEvent, self: string, state: State): Matches {
    const action = sequence[0]![0]!;
    const parameters = loggedParameters(this.values, action, args);
    const { steps, refusals } = this.machine.take(state, {
      action,
      self: action.process ? self : undefined,
      parameters,
      observe: () => ({ extent: "whole", targets: [] }),
    });
    return {
      explanations: steps.map((step) => ({ steps: [step], target: step.target })),
      mismatches: [],
      refusals:
        steps.length > 0
          ? refusals
          : [...outOfRangeParameters(action, self, { name: action.name, parameters }), ...refusals],
    };
  }

  /**
   * A forged message with an omitted field is enumerated within its types, so a logged field may need a larger bound.
   */
  *#outOfRangeFields({ message, fields }: LoggedMessage, { sequence }: ParsedEvent, self: string): Generator<Refusal> {
    const action = sequence.flat().find(({ receives }) => receives?.message === message);
    for (const [at, { name, type }] of message.fields.entries()) {
      const value = fields[at];
      const failure = value === undefined ? undefined : this.machine.rangeError(type, value, name, message.span);
      if (!action || !failure) continue;
      const label = { action, self, parameters: [], picks: [], forged: true };
      yield { label, reason: failure.message, span: failure.span, values: [], failure };
    }
  }

  #explain(
    parsed: ParsedEvent,
    self: string,
    state: State,
    received: CanReceive,
    explained: boolean,
    ignored: IgnoredVariables | undefined,
    rule?: RequestRule,
  ): Matches {
    const mismatches: Mismatch[] = [];
    const refusals: Refusal[] = [];
    const comparison = new Comparison(this.machine, this.values, self, ignored, explained);
    const before = comparison.compareLogged(parsed.pre, state, state, "before");
    const isRetained = retainedIn(this.#model, state);
    const isPermanent = ({ message }: Envelope) => this.#model.networks[message.network]?.discipline === "set";
    const byzantine = byzantineNodes(this.#model, state);
    const pattern = parsed.received && this.views.pattern(parsed.received);
    const sent = parsed.sent
      ?.filter(({ to }) => !byzantine.has(this.member(to)))
      .map((view) => this.views.pattern(view));
    let candidates: Explanation[] = [{ steps: [], target: state }];
    let others: readonly Explanation[] = [];
    let nearest: Matches["nearest"];
    const isForgedMessage = pattern !== undefined && isForged(this.#model, state, pattern);
    const forgery = isForgedMessage && parsed.received ? this.views.envelope(parsed.received) : undefined;
    if (isForgedMessage && !forgery) refusals.push(...this.#outOfRangeFields(pattern, parsed, self));
    const isReceived = (envelope: Envelope) => (!pattern || pattern.fits(envelope)) && received(envelope);
    const isOneAction = parsed.sequence.length === 1 && !parsed.followUps;
    const observe = (): Observation => ({
      extent: isOneAction ? "whole" : "intermediate",
      targets: comparison.targets(parsed.set, parsed.unchanged, state),
      before: comparison.targets(parsed.pre, [], state),
      accepts: (step) => !isOneAction || compare({ steps: [step], target: step.target }, false).length === 0,
      messages: sent,
      received: pattern?.fields,
    });
    const take = (from: State, action: Action, parameters: Row, envelope: CanReceive = isReceived) => {
      const attempt = this.machine.take(from, {
        action,
        self: action.process ? self : undefined,
        parameters,
        envelope,
        sought: pattern && envelope === isReceived ? onlyEnvelopeOf(pattern) : undefined,
        forgeries: forgery ? [forgery] : pattern && !isForgedMessage ? [] : undefined,
        explained,
        observe,
      });
      // The attacker can forge a message again at any time, so there is no need to leave the real one in flight.
      const real = this.#model.attacker && forgery ? attempt.steps.filter(({ label }) => !label.forged) : [];
      return real.length > 0 ? { ...attempt, steps: real } : attempt;
    };
    const show = (envelope: Envelope) => this.views.show(envelope);
    const compare = ({ steps, target }: Explanation, shows = explained): readonly Difference[] => [
      ...before,
      ...comparison.compareLogged(parsed.set, state, target, "after"),
      ...comparison.compareUnchanged(parsed.unchanged, state, target),
      ...compareSent(sent, steps, shows ? show : undefined, isRetained, isPermanent, parsed.followUps?.isCut),
    ];
    const filterMatching = (some: readonly Explanation[]) =>
      some.filter((candidate) => {
        const differences = compare(candidate);
        if (differences.length > 0) mismatches.push({ steps: candidate.steps, differences });
        return differences.length === 0 && !rule?.rejects(candidate.steps, state);
      });
    const context = (parametersOf: EventContext["parametersOf"]): EventContext => ({
      self,
      start: state,
      sent,
      isRetained,
      refusals,
      rule,
      parametersOf,
      targets: () => comparison.targets(parsed.set, parsed.unchanged, state),
      accepts: (candidate) => compare(candidate, false).length === 0,
      maxStates: this.#mapping.maxMatchStates ?? defaultMaxMatchStates,
      maxUnobserved: Math.max(defaultMaxUnobserved, this.#mapping.silentAtMost ?? 0),
    });
    const { sequence, followUps, args, asked } = parsed;
    const parametersOf = (action: Action) =>
      !asked ? loggedParameters(this.values, action, args) : action.name === asked.name ? asked.parameters : new Map();
    if (followUps && parsed.held) {
      const event = {
        ...context(parametersOf),
        finished: parsed.held.finished,
        released: parsed.held.released.filter(received),
        unfinished: parsed.held.unfinished.filter(received),
        followUps,
        asked,
        isForged: (envelope: Envelope) => isForged(this.#model, state, envelope),
      };
      const matches = matchHeldEvent(this.machine, event);
      if (explained && matches.explanations.length === 0) filterMatching(nearMissesOfHeldEvent(this.machine, event));
      return { ...matches, mismatches, refusals };
    }
    if (!followUps)
      for (const action of sequence.flat())
        refusals.push(
          ...outOfRangeParameters(action, self, asked ?? { name: action.name, parameters: parametersOf(action) }),
        );
    if (!followUps && (explained ? sequence.length > maxEnumeratedActions : isOpen(parsed))) {
      const event = { ...context(parametersOf), sequence, take };
      const matches = matchNamedActions(this.machine, event);
      if (explained && matches.explanations.length === 0) filterMatching(nearMissesOfNamed(this.machine, event));
      return { ...matches, mismatches, refusals };
    }
    for (const [at, actions] of sequence.entries()) {
      const before = candidates;
      const follow = (envelope: CanReceive) =>
        before.flatMap(({ steps, target }) =>
          actions.flatMap((action) => {
            const attempt = take(target, action, parametersOf(action), envelope);
            refusals.push(...attempt.refusals);
            return attempt.steps.map((step) => ({ steps: [...steps, step], target: step.target }));
          }),
        );
      candidates = follow(isReceived);
      if (explained && pattern && candidates.length === 0) {
        const closest = new Set(before.flatMap(({ target }) => this.views.nearest(pattern, self, target)));
        if (closest.size > 0) {
          // Showing what the closest message would do is more useful than saying that the logged one is missing.
          refusals.length = 0;
          nearest = { logged: pattern.text(), model: [...closest].map((one) => this.views.show(one)) };
          others = follow((envelope) => closest.has(envelope));
        }
      }
      if (candidates.length === 0 && at + 1 < sequence.length) break;
    }
    // If the network retains messages, a message that is delivered without effect is still available. So is a forged
    // one.
    const isKept =
      (isForgedMessage || parsed.followUps?.mayBeIgnored === true) &&
      pattern !== undefined &&
      this.member(parsed.received?.to ?? "") === self &&
      (isForgedMessage ||
        isRetained({ message: pattern.message, fits: (envelope) => pattern.fits(envelope) && received(envelope) }));
    const event =
      followUps &&
      Object.assign(
        context((action) => compatibleParameters(this.values, action, args)),
        {
          followUps: {
            ...followUps,
            mayBeIgnored: isKept,
            isIdle:
              followUps.isIdle && (followUps.mayBeIgnored ? isKept : this.member(parsed.received?.to ?? "") === self),
          },
          opened: candidates,
          received: pattern,
          asked: parsed.asked,
          guessing: this.#guessing,
        },
      );
    const { explanations, limit }: EventMatches = event
      ? matchImplementationStep(this.machine, event)
      : { explanations: filterMatching(candidates) };
    if (event && explained && explanations.length === 0) filterMatching(nearMissesOfStep(this.machine, event));
    for (const candidate of others) {
      const envelope = candidate.steps.find(({ label }) => label.envelope)?.label.envelope;
      if (!envelope || !nearest) continue;
      const model = this.views.show(envelope);
      const received: Difference =
        model === nearest.logged
          ? {
              name: "vc",
              when: "after",
              logged: "includes no event that sent the message",
              model: `${model} is in flight`,
            }
          : { name: "received", when: "after", logged: nearest.logged, model };
      mismatches.push({ steps: candidate.steps, differences: [received, ...compare(candidate)] });
    }
    return { explanations, limit, mismatches, refusals, ...(nearest && others.length === 0 ? { nearest } : {}) };
  }
}
