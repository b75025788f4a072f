/** The bytes of a log or history, as every reader receives them. */
import { ReadingStopped } from "./limits.ts";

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

/** The same source, which throws `ReadingStopped` between two blocks once `stop` gives a reason. */
export function stoppable(open: ByteSource, stop: StopCheck | undefined): ByteSource {
  if (!stop) return open;
  return function* () {
    for (const block of blocksOf(open)) {
      const reason = stop();
      if (reason !== undefined) throw new ReadingStopped(reason);
      yield block;
    }
  };
}
