/**
 * Matches events from an implementation that does not name model actions. Such an event corresponds to the handler of
 * the received message, followed by as few further actions of the same node as possible (at most three). Lock-step
 * matches implementation steps to model steps in the same way.
 */

import type { EventLine } from "../../base/log/index.ts";
import type { Envelope, Machine, Refusal, State, Step, Value } from "../../checker/interpreter/index.ts";
import type { Action, Message, Model, ProcessKind } from "../../language/ir/index.ts";
import { type AskedAction, beyondTheirTypes, isAsked } from "./asked-action.ts";
import type { LoggedMessage } from "./message-views.ts";
import { guessesOf, isLikely, isWorthGuessing, manyValues, tooManyValues } from "./model/guesses.ts";

/** A sequence of model steps that explains an event, and the state that it reaches. */
export interface Explanation {
  readonly steps: readonly Step[];
  readonly target: State;
}

/** Describes the follow-up actions that may be part of the same event. */
export interface Further {
  readonly actions: readonly Action[];
  /** The network never discards the received message, so the delivery may have had no effect. */
  readonly isFree: boolean;
  /**
   * A message was received, but nothing changed and nothing was sent. If the model cannot handle the message, the event
   * is a no-op.
   */
  readonly isIdle: boolean;
  /** The process has variables that are not logged, and later events may depend on them. */
  readonly hidesSome: boolean;
  /** The node crashed during the step. Only its sent messages are known, and the model may have progressed further. */
  readonly isCut?: boolean;
}

const mostFurther = 3;

interface ToldStep {
  readonly set: EventLine["set"];
  readonly sent: readonly unknown[] | undefined;
  readonly received: Message | undefined;
  /** The variables that the node logs whenever they change. */
  readonly told: ReadonlySet<string> | undefined;
}

export function furtherOf(model: Model, kind: ProcessKind, { set = {}, sent = [], received, told }: ToldStep): Further {
  return {
    actions: model.actions.filter((one) => one.process === kind && (one.kind === "action" || one.kind === "step")),
    isFree: received !== undefined && model.networks[received.network]?.discipline === "set",
    isIdle: received !== undefined && Object.keys(set).length === 0 && sent.length === 0,
    hidesSome: model.variables.some(
      ({ process, storage, role, name }) =>
        process === kind && storage !== "ghost" && role !== "up" && role !== "budget" && !told?.has(name),
    ),
  };
}

interface Opened {
  readonly self: string;
  readonly start: State;
  /** The ways in which the model can handle the received message. */
  readonly opened: readonly Explanation[];
  readonly sent: readonly LoggedMessage[] | undefined;
  readonly received: LoggedMessage | undefined;
  readonly isNews: (envelope: Envelope) => boolean;
  /** Collects the reasons why follow-up steps failed, since a bound may have to grow. */
  readonly refusals: Refusal[];
  /** The action that the input requested. */
  readonly asked: AskedAction | undefined;
  /** The input's arguments that have the same names as the action's parameters. */
  readonly parametersOf: (action: Action) => ReadonlyMap<string, Value>;
  /**
   * Whether the variables that the event does not mention are unchanged. This usually holds in intermediate states too,
   * but it need not.
   */
  readonly isCalm: (target: State) => boolean;
}

/** Tests whether the network retains such a message forever, in which case resending it has no effect. */
export type Keeps = (wanted: Envelope | Pick<LoggedMessage, "message" | "fits">) => boolean;

export const keptIn =
  ({ networks }: Model, state: State): Keeps =>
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

type Agreeing = (some: readonly Explanation[]) => readonly Explanation[];

/** Returns the step sequences that are consistent with the logged event. */
export function followCode(
  machine: Machine,
  further: Further,
  opened: Opened,
  agreeing: Agreeing,
): readonly Explanation[] {
  const { isIdle, isCut, hidesSome } = further;
  if (isIdle && !isCut && opened.opened.length === 0 && !opened.refusals.some(({ failure }) => failure))
    return [{ steps: [], target: opened.start }];
  if (!isCut && !hidesSome && further.actions.some(isWorthGuessing)) {
    const actions = further.actions.filter((action) => !opened.sent || isLikely(action, opened.sent));
    const guessed = follow(machine, { ...further, actions }, { ...opened, refusals: [] }, agreeing, manyValues);
    if (guessed.length > 0) return guessed;
  }
  // Without pruning by parameter values and changed variables, there may be many thousands of sequences.
  const all = { ...opened, isCalm: () => true };
  const found = isCut ? [] : follow(machine, further, hidesSome ? all : opened, agreeing);
  return found.length > 0 ? found : follow(machine, further, { ...all, parametersOf: () => new Map() }, agreeing);
}

function follow(
  machine: Machine,
  { actions, isFree, hidesSome, isCut }: Further,
  { self, start, opened, sent, received, isNews, refusals, asked, parametersOf, isCalm }: Opened,
  agreeing: Agreeing,
  guessedBeyond = sent && !isCut ? tooManyValues : Infinity,
): readonly Explanation[] {
  const nothing: Explanation = { steps: [], target: start };
  const isTold = ({ sent: some }: Step) =>
    !sent || isCut || some.every(({ envelope }) => !isNews(envelope) || sent.some((message) => message.fits(envelope)));
  const messages = [received ?? [], sent ?? []].flat();
  const refused: Refusal[] = [];
  const found: Explanation[] = [];
  let layer = isFree ? [nothing, ...opened] : opened;
  for (let count = 0; layer.length > 0; count++) {
    found.push(...agreeing(layer));
    if (count === mostFurther || (found.length > 0 && !hidesSome && !isCut)) break;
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
          .filter((step) => isTold(step) && isCalm(step.target) && (!asked || isAsked(step, asked)))
          .map((step): Explanation => ({ steps: [...steps, step], target: step.target }));
      }),
    );
    // Skip deduplication if possible: a state's key grows with the logs that the state contains.
    layer = next.length < 2 ? next : [...new Map(next.map((way) => [machine.key(way.target), way])).values()];
  }
  if (found.length === 0) for (const action of actions) refused.push(...beyondTheirTypes(action, self, asked));
  if (found.length === 0 || hidesSome) refusals.push(...refused);
  return found;
}
