/**
 * Decides which entries are copies in a cache. A concurrent run may lack such an entry although the serial runs have it,
 * because the next request fills it again. Locks and sessions have a time to live too, but losing one is a race.
 */

/** Where an entry is kept. */
interface EntryPlace {
  readonly store: string;
  readonly key: string;
  readonly hasExpiry: boolean;
  /** Whether the system has data of which the entry could be a copy: another store, or a key that never expires. */
  readonly hasOriginals: boolean;
}

/** Matches `lock:7`, `jobLock` and `rate-limit`, but not `block` or `limit=10`. */
const primaryData =
  /(?<![a-z])(?:(?:red)?lock|mutex|lease|semaphore|sess|session|rate.?limit|throttle|idempotency)s?(?![a-z])/;

/** The first test, by the name and the expiry. The comparison then applies `hasOwnToken`. */
export function mayBeCached({ store, key, hasExpiry, hasOriginals }: EntryPlace): boolean {
  const words = `${store} ${key}`.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase();
  return !primaryData.test(words) && (words.includes("cache") || (hasExpiry && hasOriginals));
}

/**
 * Whether one of an entry's random values occurs in none of the `originals`, which are the texts of the other entries.
 * Nothing could then restore it, as with the token of a lock. The id of a cached row also occurs in that row.
 */
export const hasOwnToken = (randomValues: readonly string[], originals: readonly string[]): boolean =>
  randomValues.some((value) => !originals.some((text) => text.includes(JSON.stringify(value).slice(1, -1))));
