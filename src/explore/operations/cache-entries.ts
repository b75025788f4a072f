/**
 * Decides which entries are copies in a cache. A concurrent run may lack such an entry although the serial runs have it,
 * because the next request fills it again. Locks and sessions have a time to live too, but losing one is a race.
 */

/**
 * `declared` if the option `caches` lists the entry. Without that option, `named` if the entry's own keys call it a cache,
 * and `likely` if only its store or its time to live suggest that.
 */
export type CacheHint = "declared" | "named" | "likely" | undefined;

/** Where an entry is kept. */
interface EntryPlace {
  readonly store: string;
  readonly keys: readonly string[];
  readonly hasExpiry: boolean;
  /** Whether the system has data of which the entry could be a copy: another store, or a key that never expires. */
  readonly hasOriginals: boolean;
}

/** Matches `lock:7`, `jobLock` and `rate-limiter`, but not `block` or `limit=10`. */
const primaryData =
  /(?<![a-z])(?:(?:(?:red)?lock|mutex|lease|semaphore|sess|session)s?(?![a-z])|rate.?limit|limiter|rlflx|throttl|idempoten)/;

const wordsOf = (...names: readonly string[]): string =>
  names
    .join(" ")
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .toLowerCase();

export function cacheHintOf({ store, keys, hasExpiry, hasOriginals }: EntryPlace): CacheHint {
  if (primaryData.test(wordsOf(store, ...keys))) return undefined;
  if (wordsOf(...keys).includes("cache")) return "named";
  return wordsOf(store).includes("cache") || (hasExpiry && hasOriginals) ? "likely" : undefined;
}

/**
 * Whether one of an entry's random values occurs in none of the `originals`, which are the texts of the other stored data.
 * Nothing could then restore it, as with the token of a lock. The id of a cached row also occurs in that row.
 */
export const hasOwnToken = (randomValues: readonly string[], originals: readonly string[]): boolean =>
  randomValues.some((value) => !originals.some((text) => text.includes(JSON.stringify(value).slice(1, -1))));
