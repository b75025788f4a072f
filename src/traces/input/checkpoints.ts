/** Wraps a byte source so that the limits on time and memory are checked for every block read. */
import { type ByteSource, blocksOf } from "./source.ts";

export function withCheckpoints(open: ByteSource, checkpoint: (() => void) | undefined): ByteSource {
  if (!checkpoint) return open;
  return function* () {
    for (const block of blocksOf(open)) {
      checkpoint();
      yield block;
    }
  };
}
