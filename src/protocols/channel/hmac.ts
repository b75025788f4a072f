/** HMAC-SHA-256 (RFC 2104, FIPS 180-4). A protocol's code runs without Node's modules, so it cannot use `node:crypto`. */

const blockSize = 64;

function firstPrimes(count: number): readonly number[] {
  const found: number[] = [];
  for (let candidate = 2; found.length < count; candidate++)
    if (found.every((prime) => candidate % prime !== 0)) found.push(candidate);
  return found;
}

const primes = firstPrimes(64);

/** The first 32 bits of a number's fractional part. */
const fractionOf = (root: number): number => ((root % 1) * 2 ** 32) | 0;
const initialHash = primes.slice(0, 8).map((prime) => fractionOf(Math.sqrt(prime)));
const roundConstants = primes.map((prime) => fractionOf(Math.cbrt(prime)));

const rotate = (word: number, bits: number): number => (word >>> bits) | (word << (32 - bits));

function sha256(bytes: readonly number[]): number[] {
  const padded = new Uint8Array(Math.ceil((bytes.length + 9) / blockSize) * blockSize);
  padded.set([...bytes, 0x80]);
  const view = new DataView(padded.buffer);
  view.setUint32(padded.length - 4, bytes.length * 8);
  let hash = initialHash;
  for (let offset = 0; offset < padded.length; offset += blockSize) {
    const words: number[] = [];
    for (let at = 0; at < 16; at++) words.push(view.getInt32(offset + 4 * at));
    for (let at = 16; at < 64; at++) {
      const [x, y] = [words[at - 15]!, words[at - 2]!];
      const mixed = (rotate(x, 7) ^ rotate(x, 18) ^ (x >>> 3)) + (rotate(y, 17) ^ rotate(y, 19) ^ (y >>> 10));
      words.push((words[at - 16]! + words[at - 7]! + mixed) | 0);
    }
    let [a, b, c, d, e, f, g, h] = hash as [number, number, number, number, number, number, number, number];
    for (let at = 0; at < 64; at++) {
      const first =
        h + (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + ((e & f) ^ (~e & g)) + roundConstants[at]! + words[at]!;
      const second = (rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
      [h, g, f, e, d, c, b, a] = [g, f, e, (d + first) | 0, c, b, a, (first + second) | 0];
    }
    const before = hash;
    hash = [a, b, c, d, e, f, g, h].map((word, at) => (word + before[at]!) | 0);
  }
  return hash.flatMap((word) => [word >>> 24, (word >>> 16) & 255, (word >>> 8) & 255, word & 255]);
}

const bytesOf = (text: string): number[] => [...new TextEncoder().encode(text)];

/** Returns the MAC in hexadecimal. The key is hashed first, so it may have any length. */
export function hmac(key: string, text: string): string {
  const block = [...sha256(bytesOf(key)), ...Array<number>(blockSize / 2).fill(0)];
  const inner = sha256([...block.map((byte) => byte ^ 0x36), ...bytesOf(text)]);
  const outer = sha256([...block.map((byte) => byte ^ 0x5c), ...inner]);
  return outer.map((byte) => byte.toString(16).padStart(2, "0")).join("");
}
