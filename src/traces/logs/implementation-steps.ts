/**
 * Matches events from an implementation that does not name model actions. Such an event corresponds to the handler of
 * the received message, followed by as few further actions of the same node as possible. Lock-step matches
 * implementation steps to model steps with the same search.
 */

import type { EventLine } from "../../base/log/index.ts";
import { cached } from "../../base/support/index.ts";
import type { Envelope, Machine, Refusal, State, Step } from "../../checker/interpreter/index.ts";
import type { Action, Message, Model, ProcessKind, Variable } from "../../language/ir/index.ts";
import {
  findMatches,
  findNearMisses,
  type MatchOutcome,
  type MatchProblem,
  NodeActions,
  type Path,
  type RequestRule,
  type Row,
  type TargetValue,
} from "../matching/index.ts";
import type { LoggedMessage } from "./message-views.ts";
import { type Guessing, guessesOf, isWorthGuessing } from "./model/guesses.ts";
import { whyNotLocal } from "./model/locality.ts";
import { outOfRangeParameters, type RequestedAction } from "./requested-action.ts";

/** A sequence of model steps that explains an event, and the state that it reaches. */
export interface Explanation {
  readonly steps: readonly Step[];
  readonly target: State;
}

/** Describes the follow-up actions that may be part of the same event. */
export interface FollowUps {
  readonly actions: NodeActions;
  /** The network never discards the received message, so the delivery may have had no effect. */
  readonly mayBeIgnored: boolean;
  /**
   * A message was received, but nothing changed and nothing was sent. If the model cannot handle the message, the event
   * is a no-op.
   */
  readonly isIdle: boolean;
  /** The process has variables that are not logged, and later events may depend on them. */
  readonly hasUnloggedVariables: boolean;
  /** The process has unlogged variables, and all are `optional`. The code probably lacks the features that use them. */
  readonly omitsOnlyOptional?: boolean;
  /** The node crashed during the step. Only its sent messages are known, and the model may have progressed further. */
  readonly isCut?: boolean;
}

interface LoggedStep {
  readonly set: EventLine["set"];
  readonly sent: readonly unknown[] | undefined;
  readonly received: Message | undefined;
  /** The variables that the node logs whenever they change. */
  readonly loggedVariables: ReadonlySet<string> | undefined;
}

const actionsByModel = new WeakMap<Model, Map<string, NodeActions>>();

export function followUpsOf(
  model: Model,
  kind: ProcessKind,
  self: string,
  { set = {}, sent = [], received, loggedVariables }: LoggedStep,
): FollowUps {
  const known = cached(actionsByModel, model, () => new Map<string, NodeActions>());
  const unlogged = model.variables.filter(
    ({ process, storage, role, name }) =>
      process === kind && storage !== "ghost" && role !== "up" && role !== "budget" && !loggedVariables?.has(name),
  );
  return {
    actions: cached(known, self, () => NodeActions.of(model, [{ name: self, kind }], false)),
    mayBeIgnored: received !== undefined && model.networks[received.network]?.discipline === "set",
    isIdle: received !== undefined && Object.keys(set).length === 0 && sent.length === 0,
    hasUnloggedVariables: unlogged.length > 0,
    omitsOnlyOptional: unlogged.length > 0 && unlogged.every(({ isOptional }) => isOptional),
  };
}

export interface MatchLimits {
  readonly maxStates: number;
  readonly maxUnobserved: number;
}

export interface EventContext extends MatchLimits {
  readonly self: string;
  readonly start: State;
  readonly sent: readonly LoggedMessage[] | undefined;
  readonly isRetained: IsRetained;
  /** Returns the values that the logged variables have after the event. */
  readonly targets: () => readonly TargetValue[];
  /** Whether the steps agree with everything that the event records. */
  readonly accepts: (explanation: Explanation) => boolean;
  readonly rule?: RequestRule | undefined;
  /** Collects the reasons why steps failed, since a bound may have to grow. */
  readonly refusals: Refusal[];
  /** The event's arguments that have the same names as the action's parameters. */
  readonly parametersOf: (action: Action) => Row;
}

export interface StepEvent extends EventContext {
  readonly followUps: FollowUps;
  /** The ways in which the model can handle the received message. */
  readonly opened: readonly Explanation[];
  readonly received: LoggedMessage | undefined;
  /** The action that the input requested. */
  readonly asked: RequestedAction | undefined;
  readonly guessing: Guessing | undefined;
}

export interface EventMatches {
  readonly explanations: readonly Explanation[];
  /** Describes the limit because of which explanations may be missing. */
  readonly limit?: string | undefined;
}

/** Tests whether the network retains such a message forever, in which case resending it has no effect. */
export type IsRetained = (wanted: Envelope | Pick<LoggedMessage, "message" | "fits">) => boolean;

export const retainedIn =
  ({ networks }: Model, state: State): IsRetained =>
  (wanted) => {
    const { id, network } = wanted.message;
    const fits = "fits" in wanted ? wanted.fits : (other: Envelope) => isSameEnvelope(other, wanted);
    return (
      networks[network]?.discipline === "set" &&
      state.envelopes(network).some(({ envelope }) => envelope.message.id === id && fits(envelope))
    );
  };

export const isSameEnvelope = (one: Envelope, other: Envelope): boolean =>
  one.message.id === other.message.id &&
  one.from === other.from &&
  one.to === other.to &&
  one.fields.equals(other.fields);

export const explanationOf = ({ steps, state }: Path): Explanation => ({ steps, target: state });

export function limitText(limit: MatchOutcome<Path>["limit"], { maxStates, maxUnobserved }: MatchLimits) {
  if (limit === undefined) return undefined;
  return limit === "maxStates"
    ? `the search for the model actions that match one event is limited to ${maxStates.toLocaleString("en")} states; raise \`maxMatchStates\` in the mapping, or in the definition for \`simulate\``
    : `one event may include at most ${maxUnobserved} actions without a logged effect; raise \`silentAtMost\` in the mapping to allow more`;
}

/** Returns the parts of the matching problem that all kinds of event have in common. */
export function eventProblem(machine: Machine, event: EventContext, starts: readonly Path[]) {
  const { start, sent, isRetained, targets, accepts, maxStates, rule } = event;
  return {
    machine,
    before: [start],
    starts,
    targets: targets(),
    messages: (sent ?? []).map((message) => ({ ...message, isRequired: !isRetained(message) })),
    allowsOthers: sent === undefined,
    areMessagesUnknown: sent === undefined,
    isOrdered: true,
    isRetained,
    internal: [],
    rule,
    maxStates,
    accepts: (path: Path) => accepts(explanationOf(path)),
  };
}

const unwatched: ReadonlySet<Variable> = new Set();
const unloggedByActions = new WeakMap<NodeActions, Map<string, ReadonlySet<Variable>>>();

/** Returns the variables without a target. Equal sets are the same object, because searches are cached by it. */
export function unloggedVariablesOf(
  { variables }: Model,
  actions: NodeActions,
  targets: readonly TargetValue[],
): ReadonlySet<Variable> {
  const logged = targets.map(({ variable }) => variable);
  const known = cached(unloggedByActions, actions, () => new Map<string, ReadonlySet<Variable>>());
  const find = () => new Set(variables.filter((variable) => !logged.includes(variable)));
  return cached(known, logged.map(({ id }) => id).join(), find);
}

function problemOf(machine: Machine, event: StepEvent): MatchProblem<Path> | undefined {
  const { followUps, opened, start, asked, maxUnobserved } = event;
  const { actions, mayBeIgnored, hasUnloggedVariables, isCut: isInterrupted = false } = followUps;
  const starts = [...(mayBeIgnored ? [{ steps: [], target: start }] : []), ...opened];
  if (starts.length === 0) return undefined;
  const problem = eventProblem(
    machine,
    event,
    starts.map(({ steps, target }) => ({ steps, state: target })),
  );
  const isExhaustive = hasUnloggedVariables || isInterrupted;
  return Object.assign(problem, {
    actions,
    allowsOthers: problem.allowsOthers || isInterrupted,
    watched: isExhaustive ? unloggedVariablesOf(machine.model, actions, problem.targets) : unwatched,
    isExhaustive,
    maxUnobserved,
    rowsOf: ({ name }: Action) => (name === asked?.name ? [asked.parameters] : undefined),
  });
}

const localModels = new WeakMap<Model, boolean>();

/** Most events are only a handler, or only the requested action. Returns that match if no other can lead elsewhere. */
function directMatch(machine: Machine, event: StepEvent): Explanation | undefined {
  const { followUps, opened, asked, self, sent, accepts } = event;
  if (followUps.hasUnloggedVariables || followUps.isCut || followUps.mayBeIgnored || opened.length !== 1)
    return undefined;
  const start = opened[0]!;
  if ((!sent?.length || start.steps.length > 0) && accepts(start)) return start;
  // The event must determine the next state. Several messages might be queued in another order.
  if (!asked || start.steps.length > 0 || !sent || sent.length > 1) return undefined;
  if (sent.some((one) => one.fields.includes(undefined) || event.isRetained(one))) return undefined;
  if (!cached(localModels, machine.model, () => whyNotLocal(machine.model) === undefined)) return undefined;
  const action = followUps.actions.all.find((one) => one.action.name === asked.name)?.action;
  if (action?.parameters.length !== asked.parameters.size) return undefined;
  const { steps } = machine.take(start.target, { action, self, parameters: asked.parameters });
  const only = steps.length === 1 ? { steps, target: steps[0]!.target } : undefined;
  return only && accepts(only) ? only : undefined;
}

/** Guessing is only a shortcut, so it gives up early. */
const maxGuessedStates = 200;

/** Returns the step sequences that are consistent with the logged event. */
export function matchImplementationStep(machine: Machine, event: StepEvent): EventMatches {
  const { followUps, opened, refusals, start, self, sent, received, asked, parametersOf, guessing } = event;
  if (guessing && followUps.omitsOnlyOptional) {
    // Guess that the shortest explanation is the right one, as it is if every variable is logged.
    guessing.isUsed = true;
    const asIfLogged = { ...followUps, hasUnloggedVariables: false, omitsOnlyOptional: false };
    return matchImplementationStep(machine, { ...event, followUps: asIfLogged });
  }
  const { actions, isIdle, isCut: isInterrupted, hasUnloggedVariables } = followUps;
  if (isIdle && !isInterrupted && opened.length === 0 && !refusals.some(({ failure }) => failure))
    return { explanations: [{ steps: [], target: start }] };
  const direct = directMatch(machine, event);
  if (direct && !event.rule?.rejects(direct.steps, start)) return { explanations: [direct] };
  const complete = problemOf(machine, event);
  if (!complete) return { explanations: [] };
  const refused: Refusal[] = [];
  const take: MatchProblem<Path>["take"] = (state, { action }, parameters, observe) => {
    const attempt = machine.take(state, { action, self, parameters, observe });
    refused.push(...attempt.refusals.filter(({ failure }) => failure));
    return attempt;
  };
  // The likely explanations come first: those with the event's arguments, and with its messages in the logged order.
  const likely = { ...complete, take, ignoresResends: !complete.isExhaustive };
  const mayGuess = !complete.isExhaustive || (guessing !== undefined && !isInterrupted);
  if (mayGuess && actions.all.some(({ action }) => isWorthGuessing(action))) {
    const messages = [received ?? [], sent ?? []].flat();
    const rowsOf = (action: Action) => guessesOf(action, parametersOf(action), messages);
    const { found } = findMatches({ ...likely, rowsOf, maxStates: maxGuessedStates });
    if (guessing && complete.isExhaustive) guessing.isUsed = true;
    if (found.length > 0) {
      if (hasUnloggedVariables) for (const one of refused) refusals.push(one);
      return { explanations: found.map(explanationOf) };
    }
    // No step can reach a value that exceeds its type, so it is enough to know one bound that has to grow.
    for (const { action } of actions.all) refused.push(...outOfRangeParameters(action, self, asked));
    const isOutgrown = complete.targets.some(({ variable, value }) => !machine.isOfType(variable.type, value));
    if (isOutgrown && refused.some(({ failure }) => failure?.rule === "range" || failure?.rule === "capacity")) {
      for (const one of refused) refusals.push(one);
      return { explanations: [] };
    }
    refused.length = 0;
  }
  let outcome = isInterrupted ? undefined : findMatches({ ...likely, rowsOf: (action) => [parametersOf(action)] });
  if (!outcome || outcome.found.length === 0)
    outcome = findMatches({
      ...complete,
      isOrdered: false,
      take: (state, by, parameters, observe) => {
        refused.push(...outOfRangeParameters(by.action, self, { name: by.action.name, parameters, isInferred: true }));
        return take(state, by, parameters, observe);
      },
    });
  const { found, limit } = outcome;
  if (found.length === 0)
    for (const { action } of actions.all) refused.push(...outOfRangeParameters(action, self, asked));
  if (found.length === 0 || hasUnloggedVariables) for (const one of refused) refusals.push(one);
  return { explanations: found.map(explanationOf), limit: limitText(limit, event) };
}

/** Returns step sequences that come close to an event that has no match. */
export function nearMissesOfStep(machine: Machine, event: StepEvent): readonly Explanation[] {
  const problem = problemOf(machine, event);
  return problem ? findNearMisses({ ...problem, watched: unwatched }).map(explanationOf) : [];
}
