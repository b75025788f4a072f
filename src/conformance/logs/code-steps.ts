/**
 * Events that are steps of code, which has no names for what the model does: a message is taken by its handler, and up to three
 * more actions of the node follow, as few as possible. Lock-step finds the model's part of a step in the same way.
 */

import type { EventLine } from "../../base/log/index.ts";
import type { Envelope, Machine, Refusal, State, Step, Value } from "../../checker/interpreter/index.ts";
import type { Action, Message, Model, ProcessKind } from "../../language/ir/index.ts";
import { type AskedAction, beyondTheirTypes, isAsked } from "./asked-action.ts";
import type { LoggedMessage } from "./message-views.ts";
import { guessesOf, isLikely, isWorthGuessing, manyValues, tooManyValues } from "./model/guesses.ts";

/** The steps that explain an event, one after the other, and where they lead. */
export interface Explanation {
  readonly steps: readonly Step[];
  readonly target: State;
}

/** What may follow as a part of the same event. */
export interface Further {
  readonly actions: readonly Action[];
  /** The network has the message still, which may have come without any effect. */
  readonly isFree: boolean;
  /** Nothing has changed or was sent: where the model can't take the message, nothing has happened. */
  readonly isIdle: boolean;
  /** The model has variables that no line tells of, and what comes later may depend on them. */
  readonly hidesSome: boolean;
  /** The node has died amidst the step: only what it sent is known, and the model may have gone further. */
  readonly isCut?: boolean;
}

const mostFurther = 3;

interface ToldStep {
  readonly set: EventLine["set"];
  readonly sent: readonly unknown[] | undefined;
  readonly received: Message | undefined;
  /** Variables that the node mentions whenever they change. */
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
  /** How the message can be taken. */
  readonly opened: readonly Explanation[];
  readonly sent: readonly LoggedMessage[] | undefined;
  readonly received: LoggedMessage | undefined;
  readonly isNews: (envelope: Envelope) => boolean;
  /** Takes what stands against further steps: it may be a bound that has to grow. */
  readonly refusals: Refusal[];
  /** What the input has asked for. */
  readonly asked: AskedAction | undefined;
  /** Arguments of the input, for parameters that are called alike. */
  readonly parametersOf: (action: Action) => ReadonlyMap<string, Value>;
  /** Whether what the event does not mention is as before. On the way to the end it need not be, but most often is. */
  readonly isCalm: (target: State) => boolean;
}

/** Whether the network has such a message for ever: code may send it again, which makes no difference. */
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

/** The ways that agree with what is told. */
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
  // With all values of all parameters, and whatever they change, there may be many thousands of ways.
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
    // The key of a state is as long as all its logs.
    layer = next.length < 2 ? next : [...new Map(next.map((way) => [machine.key(way.target), way])).values()];
  }
  if (found.length === 0) for (const action of actions) refused.push(...beyondTheirTypes(action, self, asked));
  if (found.length === 0 || hidesSome) refusals.push(...refused);
  return found;
}
