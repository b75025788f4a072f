/**
 * Where each value is written by one operation only, as careful tests do, it is known which write each read saw. So a read
 * whose write has been placed must come before anything else is written; a write that nobody answered, and somebody read, must
 * have happened before that read was over; and one that nobody read may as well not have happened. What is said of values
 * that nobody read holds however often they are written.
 */
import { canonical, type Datum } from "../datum.ts";
import type { Operation } from "../operation.ts";
import type { Effect, Narrowing } from "../sequential-object.ts";
import { needed, needsText, type Primitive } from "./primitive.ts";

/** Nothing where a state is made of the one before, or looked into. */
export function narrowValues(happened: ReadonlyMap<Operation, Primitive>, initial: Datum): Narrowing | undefined {
  for (const primitive of happened.values())
    if (!["keep", "set"].includes(primitive.update.kind) || needed(primitive, "head") !== undefined) return undefined;
  const writtenBy = (operation: Operation): string | undefined => {
    const { update } = happened.get(operation)!;
    return update.kind === "set" ? canonical(update.value) : undefined;
  };
  const seenBy = (operation: Operation): string | undefined => {
    const seen = needed(happened.get(operation)!, "is");
    return seen === undefined ? undefined : canonical(seen);
  };
  const writers = new Map<string, Operation | "several">();
  const readers = new Map<string, Operation[]>();
  /** Values that some operation did not find. */
  const missed = new Set<string>();
  for (const [operation, { needs }] of happened) {
    const written = writtenBy(operation);
    if (written !== undefined) writers.set(written, writers.has(written) ? "several" : operation);
    const seen = seenBy(operation);
    if (seen !== undefined) (readers.get(seen) ?? readers.set(seen, []).get(seen)!).push(operation);
    for (const { kind, value } of needs) if (kind === "isNot") missed.add(canonical(value));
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
      return leaving(happened.get(operation)!, plain);
    },
    deadline(operation) {
      const written = writtenBy(operation) ?? "";
      if (writers.get(written) !== operation) return Number.POSITIVE_INFINITY;
      // Between two events, so that no two moments are the same.
      return (
        (readers.get(written) ?? []).reduce((first, { end }) => Math.min(first, end), Number.POSITIVE_INFINITY) - 0.5
      );
    },
    source,
    outlook: () => !impossible,
  };
}

/** Stands for every value that nobody looks for: they are all the same to whoever finds them. */
const unseen: Datum = { "#unseen": true };

/** The same effect, but for the value that it leaves. */
const leaving = ({ needs }: Primitive, plain: Effect): Effect => ({
  ...plain,
  identity: () => `${needsText(needs)} unseen`,
  apply: (state) => (plain.apply(state) === undefined ? undefined : unseen),
});
