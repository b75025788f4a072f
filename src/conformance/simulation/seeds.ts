/**
 * The order of a campaign's seeds. A seed of 0 or more selects the run that it did in every release, and such seeds count
 * up. Negative seeds count down, and select the walks that choose each event before they run it.
 */

/** Whether the model-driven run of a seed runs only the events that it chooses, rather than all that are possible. */
export const choosesEventFirst = (seed: number): boolean => seed < 0;

/** The first seed of a campaign that names none. */
export const defaultSeedOf = ({ isModelDriven }: { readonly isModelDriven: boolean }): number =>
  isModelDriven ? -1 : 1;

/** Returns the seed that comes `count` places after `from`. */
export const seedAfter = (from: number, count: number): number => (from < 0 ? from - count : from + count);

/** Returns the number of places by which `seed` comes after `from`. */
export const seedsBetween = (from: number, seed: number): number => (from < 0 ? from - seed : seed - from);
