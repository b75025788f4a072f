/**
 * Matches events from an implementation that does not name model actions. Such an event corresponds to the handler of
 * the received message, followed by as few further actions of the same node as possible (at most three). Lock-step
 * matches implementation steps to model steps in the same way.
 */

import type { EventLine } from "../../base/log/index.ts";
import type { Envelope, Machine, Refusal, State, Step, Value } from "../../checker/interpreter/index.ts";
import type { Action, Message, Model, ProcessKind } from "../../language/ir/index.ts";
import type { LoggedMessage } from "./message-views.ts";
import { guessesOf, isLikely, isWorthGuessing, manyValues, tooManyValues } from "./model/guesses.ts";
import { matchesRequest, outOfRangeParameters, type RequestedAction } from "./requested-action.ts";

/** A sequence of model steps that explains an event, and the state that it reaches. */
export interface Explanation {
  readonly steps: readonly Step[];
  readonly target: State;
}

/** Describes the follow-up actions that may be part of the same event. */
export interface FollowUps {
  readonly actions: readonly Action[];
  /** The network never discards the received message, so the delivery may have had no effect. */
  readonly mayBeIgnored: boolean;
  /**
   * A message was received, but nothing changed and nothing was sent. If the model cannot handle the message, the event
   * is a no-op.
   */
  readonly isIdle: boolean;
  /** The process has variables that are not logged, and later events may depend on them. */
  readonly hasUnloggedVariables: boolean;
  /** The node crashed during the step. Only its sent messages are known, and the model may have progressed further. */
  readonly isCut?: boolean;
}

const maxFollowUps = 3;

interface LoggedStep {
  readonly set: EventLine["set"];
  readonly sent: readonly unknown[] | undefined;
  readonly received: Message | undefined;
  /** The variables that the node logs whenever they change. */
  readonly loggedVariables: ReadonlySet<string> | undefined;
}

export function followUpsOf(
  model: Model,
  kind: ProcessKind,
  { set = {}, sent = [], received, loggedVariables }: LoggedStep,
): FollowUps {
  return {
    actions: model.actions.filter((one) => one.process === kind && (one.kind === "action" || one.kind === "step")),
    mayBeIgnored: received !== undefined && model.networks[received.network]?.discipline === "set",
    isIdle: received !== undefined && Object.keys(set).length === 0 && sent.length === 0,
    hasUnloggedVariables: model.variables.some(
      ({ process, storage, role, name }) =>
        process === kind && storage !== "ghost" && role !== "up" && role !== "budget" && !loggedVariables?.has(name),
    ),
  };
}

interface EventContext {
  readonly self: string;
  readonly start: State;
  /** The ways in which the model can handle the received message. */
  readonly opened: readonly Explanation[];
  readonly sent: readonly LoggedMessage[] | undefined;
  readonly received: LoggedMessage | undefined;
  readonly isNewMessage: (envelope: Envelope) => boolean;
  /** Collects the reasons why follow-up steps failed, since a bound may have to grow. */
  readonly refusals: Refusal[];
  /** The action that the input requested. */
  readonly asked: RequestedAction | undefined;
  /** The input's arguments that have the same names as the action's parameters. */
  readonly parametersOf: (action: Action) => ReadonlyMap<string, Value>;
  /**
   * Whether the variables that the event does not mention are unchanged. This usually holds in intermediate states too,
   * but it need not.
   */
  readonly preservesUnmentioned: (target: State) => boolean;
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

type ExplanationFilter = (some: readonly Explanation[]) => readonly Explanation[];

/** Returns the step sequences that are consistent with the logged event. */
export function matchImplementationStep(
  machine: Machine,
  followUps: FollowUps,
  opened: EventContext,
  filterMatching: ExplanationFilter,
): readonly Explanation[] {
  const { isIdle, isCut: isInterrupted, hasUnloggedVariables } = followUps;
  if (isIdle && !isInterrupted && opened.opened.length === 0 && !opened.refusals.some(({ failure }) => failure))
    return [{ steps: [], target: opened.start }];
  if (!isInterrupted && !hasUnloggedVariables && followUps.actions.some(isWorthGuessing)) {
    const actions = followUps.actions.filter((action) => !opened.sent || isLikely(action, opened.sent));
    const guessed = follow(machine, { ...followUps, actions }, { ...opened, refusals: [] }, filterMatching, manyValues);
    if (guessed.length > 0) return guessed;
  }
  // Without pruning by parameter values and changed variables, there may be many thousands of sequences.
  const all = { ...opened, preservesUnmentioned: () => true };
  const found = isInterrupted ? [] : follow(machine, followUps, hasUnloggedVariables ? all : opened, filterMatching);
  return found.length > 0
    ? found
    : follow(machine, followUps, { ...all, parametersOf: () => new Map() }, filterMatching);
}

function follow(
  machine: Machine,
  { actions, mayBeIgnored, hasUnloggedVariables, isCut: isInterrupted }: FollowUps,
  {
    self,
    start,
    opened,
    sent,
    received,
    isNewMessage,
    refusals,
    asked,
    parametersOf,
    preservesUnmentioned,
  }: EventContext,
  filterMatching: ExplanationFilter,
  guessedBeyond = sent && !isInterrupted ? tooManyValues : Infinity,
): readonly Explanation[] {
  const nothing: Explanation = { steps: [], target: start };
  const sendsOnlyLogged = ({ sent: some }: Step) =>
    !sent ||
    isInterrupted ||
    some.every(({ envelope }) => !isNewMessage(envelope) || sent.some((message) => message.fits(envelope)));
  const messages = [received ?? [], sent ?? []].flat();
  const refused: Refusal[] = [];
  const found: Explanation[] = [];
  let layer = mayBeIgnored ? [nothing, ...opened] : opened;
  for (let count = 0; layer.length > 0; count++) {
    found.push(...filterMatching(layer));
    if (count === maxFollowUps || (found.length > 0 && !hasUnloggedVariables && !isInterrupted)) break;
    const wanted = actions.flatMap((action) =>
      guessesOf(action, parametersOf(action), messages, guessedBeyond).map((parameters) => ({
        action,
        self,
        parameters,
      })),
    );
    const next = layer.flatMap(({ steps, target }) =>
      wanted.flatMap((one) => {
        const attempt = machine.take(target, one);
        refused.push(...attempt.refusals.filter(({ failure }) => failure));
        return attempt.steps
          .filter(
            (step) =>
              sendsOnlyLogged(step) && preservesUnmentioned(step.target) && (!asked || matchesRequest(step, asked)),
          )
          .map((step): Explanation => ({ steps: [...steps, step], target: step.target }));
      }),
    );
    // Skip deduplication if possible: a state's key grows with the logs that the state contains.
    layer =
      next.length < 2
        ? next
        : [...new Map(next.map((explanation) => [machine.key(explanation.target), explanation])).values()];
  }
  if (found.length === 0) for (const action of actions) refused.push(...outOfRangeParameters(action, self, asked));
  if (found.length === 0 || hasUnloggedVariables) refusals.push(...refused);
  return found;
}
