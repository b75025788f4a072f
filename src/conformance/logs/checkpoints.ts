/** Puts checkpoints, at which a time limit is noticed, into reading the log. */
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
