/** The byte source from which logs and histories are read. */

/** Each call starts a new pass, and every pass yields the same bytes. */
export type ByteSource = () => Iterable<Uint8Array>;

/** Returns the reason to stop now, if there is one. */
export type StopCheck = () => string | undefined;

const blockSize = 64 * 1024;

/** One pass over the source, in blocks of at most 64 KB. */
export function* blocksOf(open: ByteSource): Generator<Uint8Array> {
  for (const chunk of open())
    for (let at = 0; at < chunk.length; at += blockSize) yield chunk.subarray(at, at + blockSize);
}
