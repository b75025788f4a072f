/**
 * Pruning for registers in which each value is written by only one operation, so that the write that each read saw is
 * known:
 * - Once a write is linearized, its reads must come before the next write.
 * - A pending write whose value was read must take effect before that read completes.
 * - A pending write whose value was never read can be omitted.
 *
 * The rules for values that are never read hold no matter how often they are written.
 */
import { canonical, type Datum } from "../datum.ts";
import type { Operation } from "../operation.ts";
import type { Effect, Narrowing } from "../sequential-object.ts";
import { type Primitive, preconditionsKey, requiredValue } from "./primitive.ts";

/** Returns undefined if any operation derives the state from the previous one or inspects part of it. */
export function narrowValues(happened: ReadonlyMap<Operation, Primitive>, initial: Datum): Narrowing | undefined {
  for (const primitive of happened.values())
    if (!["keep", "set"].includes(primitive.update.kind) || requiredValue(primitive, "head") !== undefined)
      return undefined;
  const writtenBy = (operation: Operation): string | undefined => {
    const { update } = happened.get(operation)!;
    return update.kind === "set" ? canonical(update.value) : undefined;
  };
  const seenBy = (operation: Operation): string | undefined => {
    const seen = requiredValue(happened.get(operation)!, "is");
    return seen === undefined ? undefined : canonical(seen);
  };
  const writers = new Map<string, Operation | "several">();
  const readers = new Map<string, Operation[]>();
  /** Values that some operation requires the state to differ from. */
  const missed = new Set<string>();
  for (const [operation, { preconditions }] of happened) {
    const written = writtenBy(operation);
    if (written !== undefined) writers.set(written, writers.has(written) ? "several" : operation);
    const seen = seenBy(operation);
    if (seen !== undefined) (readers.get(seen) ?? readers.set(seen, []).get(seen)!).push(operation);
    for (const { kind, value } of preconditions) if (kind === "isNot") missed.add(canonical(value));
  }
  const first = canonical(initial);
  if (writers.has(first)) writers.set(first, "several");
  const impossible = [...readers].some(
    ([seen, some]) => seen !== first && !writers.has(seen) && some.some(({ outcome }) => outcome === "ok"),
  );
  const source = (operation: Operation): Operation | "start" | undefined => {
    const seen = seenBy(operation);
    if (seen === undefined) return undefined;
    const writer = writers.get(seen);
    return writer === "several" ? undefined : (writer ?? (seen === first ? "start" : undefined));
  };
  return {
    effect(operation, plain) {
      const written = writtenBy(operation);
      if (written === undefined || readers.has(written) || missed.has(written) || written === first) return plain;
      if (operation.outcome === "pending" && missed.size === 0) return undefined;
      return writingUnseen(happened.get(operation)!, plain);
    },
    deadline(operation) {
      const written = writtenBy(operation) ?? "";
      if (writers.get(written) !== operation) return Number.POSITIVE_INFINITY;
      // Subtract 0.5 so that the deadline does not coincide with an event.
      return (
        (readers.get(written) ?? []).reduce((first, { end }) => Math.min(first, end), Number.POSITIVE_INFINITY) - 0.5
      );
    },
    source,
    isViable: () => !impossible,
  };
}

/** Represents every value that no operation tests for, since such values are indistinguishable. */
const unseen: Datum = { "#unseen": true };

/** Returns the same effect, except that it writes `unseen`. */
const writingUnseen = ({ preconditions }: Primitive, plain: Effect): Effect => ({
  ...plain,
  identity: () => `${preconditionsKey(preconditions)} unseen`,
  apply: (state) => (plain.apply(state) === undefined ? undefined : unseen),
});
