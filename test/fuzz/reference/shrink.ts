/** Shrinks a reference model by switching off one part at a time while the discrepancy persists. */
import type { TwinModel } from "./twin-model.ts";

/** `keeps` returns whether the model, with its current switches, still reproduces the discrepancy. */
export async function shrinkTwin(
  { twin }: TwinModel,
  keeps: () => Promise<boolean>,
  seconds: number,
  now: () => number,
): Promise<void> {
  const end = now() + seconds * 1000;
  const { switches } = twin.gen;
  for (let before = -1, left = switches.length; before !== left && now() < end; ) {
    before = left;
    // Go in reverse, because later parts contain earlier ones.
    for (const one of switches.toReversed()) {
      if (!one.on || now() >= end) continue;
      one.on = false;
      if (!(await keeps().catch(() => false))) one.on = true;
    }
    left = switches.filter(({ on }) => on).length;
  }
}
