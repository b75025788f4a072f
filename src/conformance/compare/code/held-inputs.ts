/**
 * The messages that an implemented node holds, as part of its state, and how a step of its code changes them.
 *
 * Async context cannot tell which message an effect belongs to, so a step may handle any held message, and takes the
 * shortest match. Held messages stay in the model's network, where capacities and guards see them. If two explain a
 * step equally well, correct code can be rejected later. Wrong code is not accepted, since every match is a behaviour
 * of the model.
 */
import { cached } from "../../../base/support/index.ts";
import type { Envelope } from "../../../checker/interpreter/index.ts";
import type { Bound } from "../model/bound.ts";
import type { Fate, UnhandledMessage } from "../model/held-messages.ts";

export interface HeldInput extends UnhandledMessage {
  /** The message as the code received it. */
  readonly input: object;
  /** Whether the model has handled it already, although the code is not finished with it. */
  readonly isHandled: boolean;
}

export const defaultMaxHeld = 4;

export const unhandledOf = (held: readonly HeldInput[] = []): readonly HeldInput[] =>
  held.filter(({ isHandled }) => !isHandled);

export const unhandledEnvelopesOf = (held: readonly HeldInput[] | undefined): readonly Envelope[] =>
  unhandledOf(held).map(({ envelope }) => envelope);

/** Returns what remains held after a step. `fates` are those of the unhandled messages. */
export function remainingOf(held: readonly HeldInput[], fates: readonly Fate[]): readonly HeldInput[] {
  let next = 0;
  return held.flatMap((one) => {
    const fate = one.isHandled ? "handled" : fates[next++];
    if (fate === "held") return [one];
    return one.isFinished ? [] : [{ ...one, isHandled: true }];
  });
}

/** Bounds are compared by identity, and nodes with the same limit share one. */
const bounds = new Map<number, Bound>();

export const heldBound = (limit: number): Bound =>
  cached(bounds, limit, () => ({ text: `\`maxHeld: ${limit}\``, settings: [] }));
