/** Repeats a serial run with other random values, a later clock and advanced sequences, to find what it generates. */

import type { Variant } from "./derived-systems.ts";
import { orderText } from "./race-text.ts";
import { type RunOutcome, treeOfEntry } from "./run-outcome.ts";
import type { Sequence } from "./sequences.ts";
import { hasRandomHole, timeShift } from "./templates.ts";
import { leavesOf } from "./trees.ts";
import { align, type Variation } from "./variations.ts";

export interface Repetition {
  readonly variations: readonly Variation[];
  /** The texts that runs with different random values have in common, and that are therefore not random. */
  readonly constants: readonly string[];
  /** Set if the runs differ in more than their generated values. */
  readonly note?: string;
}

const isRandom = ({ template }: Variation): boolean => hasRandomHole(template);

const textsOf = ({ entries }: RunOutcome): readonly string[] =>
  entries.flatMap((entry) => leavesOf(treeOfEntry(entry))).filter((leaf) => typeof leaf === "string");

/**
 * `first` is the outcome of a run that began at the time `start`. `run` makes that run again, and returns undefined if
 * it fails.
 *
 * Code that names an id, as in `/orders/1`, behaves differently with shifted sequences. So what looks random in that run
 * counts only if it also varies without the shift.
 */
export async function repeat(
  first: RunOutcome,
  start: number,
  sequences: readonly Sequence[],
  run: (variant: Variant) => Promise<RunOutcome | undefined>,
): Promise<Repetition> {
  const now = start + timeShift;
  const shifted = sequences.length > 0 ? await run({ seed: 1, now, shifted: sequences }) : undefined;
  const withIds = shifted && align(first, shifted, sequences);
  const idsAndTimes = withIds?.variations.filter((one) => !isRandom(one)) ?? [];
  if (withIds?.isComplete && !withIds.variations.some(isRandom)) return { variations: idsAndTimes, constants: [] };
  const second = await run({ seed: 1, now, shifted: [] });
  const plain = second && align(first, second, []);
  if (!second || !plain?.isComplete) {
    const note = `the serial run of ${orderText(first.order)} behaves differently with other random values and times, so its generated values are known only from the schema`;
    return { variations: idsAndTimes, constants: [], note };
  }
  const varying = new Set(plain.variations.map(({ value }) => value));
  const confirmed = withIds?.isComplete ? withIds.variations.filter(({ value }) => varying.has(value)) : [];
  const others = new Set(textsOf(second));
  return {
    variations: [...idsAndTimes, ...confirmed, ...plain.variations],
    constants: textsOf(first).filter((text) => others.has(text)),
  };
}
