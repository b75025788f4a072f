/**
 * Chris Doty-Humphrey's "small fast counting" generator, sfc32. It has 128 bits of state, passes PractRand, and uses
 * only 32-bit integer arithmetic, so every JavaScript engine produces the same sequence. It is not cryptographically
 * secure.
 *
 * A saved failure of `explore` gets the values of `Math.random` from its seed, so the step function must not change.
 */

/**
 * Creates a generator of unsigned 32-bit integers.
 *
 * @param seed The three data words of the initial state, each taken modulo 2³². The fourth word is a counter that
 * starts at 1.
 * @param warmUp The number of initial outputs to discard, so that similar seeds give unrelated sequences.
 */
export function sfc32(seed: readonly [number, number, number], warmUp: number): () => number {
  let [a, b, c, counter] = [seed[0] | 0, seed[1] | 0, seed[2] | 0, 1];
  const next = (): number => {
    const result = (a + b + counter) | 0;
    counter = (counter + 1) | 0;
    a = b ^ (b >>> 9);
    b = (c + (c << 3)) | 0;
    c = (((c << 21) | (c >>> 11)) + result) | 0;
    return result >>> 0;
  };
  for (let round = 0; round < warmUp; round++) next();
  return next;
}
