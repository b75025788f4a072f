/**
 * Lays out a model for guided walks. They store few states, so they can afford larger ones than a search. They also go
 * deep, so networks soon fill, and each overflow costs a compilation and all walks so far.
 */
import type { Model } from "../../../language/ir/index.ts";
import type { CapacityOverflow } from "./capacities.ts";
import { type Layout, layOut, withDoubledCapacity } from "./layout.ts";
import type { PlanOptions } from "./plan.ts";

const initialOptions: PlanOptions = { guessedSlots: 16 };
/** A bitset is faster to query than slots, so it may take eight times their room, up to this size. */
const bitset = { bitsPerSlot: 8 * 32, maxBits: 2 ** 17 };

/** The options that earlier walks of each model turned out to need. */
const needed = new WeakMap<Model, PlanOptions>();

/** Like `withSufficientCapacity`. The capacities of the model's searches stay as they are. */
export async function withCapacityForWalks<Result extends object>(
  model: Model,
  attempt: (layout: Layout) => Promise<Result | CapacityOverflow>,
): Promise<Exclude<Result, CapacityOverflow>> {
  for (;;) {
    const options = needed.get(model) ?? initialOptions;
    const layout = layOut(model, options);
    const result = await attempt(layout);
    if (!("crowded" in result)) return result as Exclude<Result, CapacityOverflow>;
    needed.set(model, { ...options, ...enlarged(layout, options, result.crowded) });
  }
}

function enlarged(layout: Layout, options: PlanOptions, crowded: number): PlanOptions {
  const doubled = withDoubledCapacity(layout, crowded);
  if (layout.model.networks[crowded]?.discipline !== "set") return { slots: doubled.slots };
  // No envelope leaves a `set` network, so it grows faster, and then may become a bitset.
  const slots = doubled.slots.with(crowded, 4 * doubled.slots[crowded]!);
  const bits = Math.min(bitset.maxBits, bitset.bitsPerSlot * slots[crowded]!);
  return { slots, maxEnvelopeBits: Math.max(options.maxEnvelopeBits ?? 0, bits) };
}
