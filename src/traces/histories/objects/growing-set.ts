/**
 * A set that is only inserted into and read, each element being inserted once. Its reads must form a chain under inclusion, and an
 * element is inserted after the last read that lacks it. Then the size of the set decides which reads fit, so the search keeps
 * only that, and all insertions between the same two reads are interchangeable.
 */
import type { Datum } from "../datum.ts";
import type { Operation } from "../operation.ts";
import type { Narrowing } from "../sequential-object.ts";

/** What an operation does to a set whose elements are bits. */
export type SetStep =
  | { readonly kind: "insert" | "remove"; readonly bit: number }
  | { readonly kind: "contains"; readonly bit: number; readonly isIn: boolean }
  | { readonly kind: "read"; readonly mask: bigint }
  | { readonly kind: "nothing" };

function* bitsOf(mask: bigint): Generator<number> {
  const digits = mask.toString(2);
  for (let at = digits.indexOf("1"); at >= 0; at = digits.indexOf("1", at + 1)) yield digits.length - 1 - at;
}

export function narrowGrowingSet(happened: ReadonlyMap<Operation, SetStep>, initial: bigint): Narrowing | undefined {
  const inserted = new Set(bitsOf(initial));
  const seen: { readonly mask: bigint; readonly operation: Operation }[] = [];
  for (const [operation, step] of happened) {
    if (step.kind === "read") seen.push({ mask: step.mask, operation });
    else if (step.kind === "insert" && !inserted.has(step.bit)) inserted.add(step.bit);
    else if (step.kind !== "nothing") return undefined;
  }
  // A subset's mask is never greater than its superset's.
  seen.sort((a, b) => (a.mask < b.mask ? -1 : a.mask > b.mask ? 1 : 0));

  /** For each element that is read: the number of insertions that the last read without it has seen. */
  const insertedAfter = new Map<number, number>();
  /** For each read: the number of insertions that it has seen. */
  const sizes = new Map<Operation, number>();
  let isPossible = true;
  let before = initial;
  for (const { mask, operation } of seen) {
    if ((before & ~mask) !== 0n) isPossible = false;
    const { size } = insertedAfter;
    for (const bit of bitsOf(mask & ~before)) {
      if (!inserted.has(bit)) isPossible = false;
      insertedAfter.set(bit, size);
    }
    sizes.set(operation, insertedAfter.size);
    before |= mask;
  }

  // The search starts from the mask. After that, a state is the number of insertions, negated to differ from every mask.
  const sizeOf = (state: Datum): number => (typeof state === "number" ? -state : 0);
  return {
    effect(operation, plain) {
      const step = happened.get(operation)!;
      if (step.kind === "read") {
        const size = sizes.get(operation)!;
        return {
          ...plain,
          identity: () => `read ${size}`,
          apply: (state) => (sizeOf(state) === size ? state : undefined),
        };
      }
      if (step.kind !== "insert") return plain;
      if (operation.outcome === "pending" && !insertedAfter.has(step.bit)) return undefined;
      const least = insertedAfter.get(step.bit) ?? insertedAfter.size;
      const apply = (state: Datum) => (sizeOf(state) >= least ? -(sizeOf(state) + 1) : undefined);
      return { ...plain, identity: () => `insert ${least}`, apply };
    },
    deadline: () => Number.POSITIVE_INFINITY,
    isViable: () => isPossible,
  };
}
