/** Finds the steps that a long run keeps repeating. */

const maxPeriod = 100;
const minRepeats = 5;

/** Returns the first round of the shortest cycle that fills at least half of the run, as indexes of `labels`. */
export function repetitionIn(labels: readonly string[]): { readonly start: number; readonly end: number } | undefined {
  const kinds = labels.map((label) => label.replace(/ #\d+| with random .*/g, ""));
  for (let period = 1; period <= maxPeriod; period++)
    for (let at = period, start = 0; at < kinds.length; at++) {
      if (kinds[at] !== kinds[at - period]) start = at - period + 1;
      else if (at - start >= Math.max(minRepeats * period, kinds.length / 2)) return { start, end: start + period };
    }
  return undefined;
}
