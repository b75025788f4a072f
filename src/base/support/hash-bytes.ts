/** A 64-bit hash that needs no platform library. Stored files contain it, so it must not change. */

/** Combines two 32-bit multiplicative hashes, as 16 hexadecimal digits. */
export function hashBytes(parts: readonly Uint8Array[]): string {
  let [one, other] = [0x811c9dc5, 0];
  for (const bytes of parts)
    for (let at = 0; at < bytes.length; at++) {
      one = Math.imul(one ^ bytes[at]!, 0x01000193);
      other = Math.imul(other + (other >>> 15) + bytes[at]! + 1, 0x9e3779b1);
    }
  return [one, other].map((half) => (half >>> 0).toString(16).padStart(8, "0")).join("");
}
