/** Makes a twin smaller: leaves out one piece after the other as long as what is wrong stays wrong. */
import type { TwinModel } from "./twin-model.ts";

/** `keeps`: whether the twin, as its switches stand, still shows what it is about. */
export async function shrinkTwin(
  { twin }: TwinModel,
  keeps: () => Promise<boolean>,
  seconds: number,
  now: () => number,
): Promise<void> {
  const end = now() + seconds * 1000;
  const { switches } = twin.hand;
  for (let before = -1, left = switches.length; before !== left && now() < end; ) {
    before = left;
    // What was declared last holds what was declared before it.
    for (const one of switches.toReversed()) {
      if (!one.on || now() >= end) continue;
      one.on = false;
      if (!(await keeps().catch(() => false))) one.on = true;
    }
    left = switches.filter(({ on }) => on).length;
  }
}
