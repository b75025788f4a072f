/**
 * Computes a 106-bit fingerprint of a string, for sets of millions of strings. Collisions within one search are
 * negligible.
 */
export function fingerprint(text: string): string {
  return `${hash(text, seeds[0]).toString(36)}${hash(text, seeds[1]).toString(36)}`;
}

/** The seeds of the two halves of a fingerprint. */
export const seeds = [0x9e3779b9, 0x7f4a7c15] as const;

/** A 53-bit hash, computed in two 32-bit halves with MurmurHash3-style mixing. */
export function hash(text: string, seed: number): number {
  let low = 0xdeadbeef ^ seed;
  let high = 0x41c6ce57 ^ seed;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    low = Math.imul(low ^ code, 2654435761);
    high = Math.imul(high ^ code, 1597334677);
  }
  low = Math.imul(low ^ (low >>> 16), 2246822507) ^ Math.imul(high ^ (high >>> 13), 3266489909);
  high = Math.imul(high ^ (high >>> 16), 2246822507) ^ Math.imul(low ^ (low >>> 13), 3266489909);
  return (high >>> 0) * 0x200000 + ((low >>> 0) & 0x1fffff);
}
