/**
 * Tracks the messages that a running node holds, and lists them in its trace events. The node cannot know in which step
 * the model handles such a message, so each event names the candidates, and log validation chooses among them.
 */
import { areListed, type HoldingCode } from "./held-messages.ts";
import type { Projections } from "./projections.ts";
import type { TypedData } from "./step-parts.ts";
import { type ModelNames, type Outgoing, type TraceNote, viewOf } from "./trace-note.ts";

export interface HeldMessage extends Outgoing {
  /** The message as the code received it. */
  readonly input: TypedData;
  /** Whether the code is done with it. It stays held while an earlier message of its sender is unfinished. */
  isFinished: boolean;
  /** Whether an event has listed it, so that the model may have handled it. */
  isLogged: boolean;
}

/** The held messages during one call of `step`, in order of arrival. */
export interface HeldDuringCall {
  readonly finished: readonly HeldMessage[];
  readonly remaining: readonly HeldMessage[];
}

export class HeldLog {
  messages: readonly HeldMessage[] = [];
  readonly #code: HoldingCode;
  readonly #node: string;
  readonly #hasSeveralRoles: boolean;

  constructor(code: HoldingCode, node: string, hasSeveralRoles: boolean) {
    this.#code = code;
    this.#node = node;
    this.#hasSeveralRoles = hasSeveralRoles;
  }

  /** Records a call. Returns undefined if it deals with no message but the one that has `arrived`, and finishes that. */
  advance(arrived: TypedData | undefined, after: unknown): HeldDuringCall | undefined {
    const before = this.messages;
    const all = arrived ? [...before, this.#messageOf(arrived)] : before;
    const open = all.filter(({ isFinished }) => !isFinished);
    const inputs = open.map(({ input }) => input);
    for (const [at, isListed] of areListed(this.#code, this.#node, after, inputs).entries())
      open[at]!.isFinished = !isListed;
    const busySenders = new Set<string>();
    const [finished, remaining]: [HeldMessage[], HeldMessage[]] = [[], []];
    for (const one of all) {
      if (!one.isFinished) busySenders.add(one.message.from);
      (busySenders.has(one.message.from) ? remaining : finished).push(one);
    }
    this.messages = remaining;
    return before.length + remaining.length === 0 ? undefined : { finished, remaining };
  }

  #messageOf(input: TypedData): HeldMessage {
    const { to, ...rest } = input;
    const address = this.#hasSeveralRoles ? { to: to as string, message: rest } : { to: this.#node, message: input };
    return { ...(address as Outgoing), input, isFinished: false, isLogged: false };
  }
}

/**
 * Returns the events of a call's first step, with the held messages of each process that has an event in any step of
 * the call or has finished a message.
 */
export function withHeldMessages(
  { parts, messages, views }: ModelNames,
  [first = [], ...later]: readonly (readonly TraceNote[])[],
  held: HeldDuringCall,
): readonly TraceNote[] {
  return parts.flatMap(({ process }): readonly TraceNote[] => {
    const isOwn = ({ to, message }: HeldMessage) => to === process && messages.has(message.type);
    const [finished, remaining] = [held.finished.filter(isOwn), held.remaining.filter(isOwn)];
    const note = first.find(({ node }) => node === process);
    const hasEvent = note !== undefined || later.flat().some(({ node }) => node === process);
    if (finished.length === 0 && (!hasEvent || remaining.length === 0)) return note ? [note] : [];
    const msg = { ...listsOf(finished, remaining, views), ...note?.msg };
    for (const one of remaining) one.isLogged = true;
    return [{ ...(note ?? { node: process, action: null }), msg }];
  });
}

function listsOf(finished: readonly HeldMessage[], remaining: readonly HeldMessage[], views: Projections | undefined) {
  const [received, ...others] = finished.filter(({ isLogged }) => !isLogged);
  const released = finished.filter(({ isLogged }) => isLogged);
  return {
    ...(received ? { received: viewOf(received, views) } : {}),
    ...(others.length > 0 ? { finished: others.map((one) => viewOf(one, views)) } : {}),
    ...(released.length > 0 ? { released: released.map((one) => viewOf(one, views)) } : {}),
    held: remaining.map((one) => viewOf(one, views)),
  };
}
