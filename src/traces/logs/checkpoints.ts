/** Wraps a byte source so that the time limit is checked for every chunk read. */
import type { ByteSource } from "../input/index.ts";

export function withCheckpoints(open: ByteSource, checkpoint: (() => void) | undefined): ByteSource {
  if (!checkpoint) return open;
  return function* () {
    for (const chunk of open()) {
      checkpoint();
      yield chunk;
    }
  };
}
